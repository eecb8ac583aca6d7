package dev.myriarch.delivery.promotion.hotfix;

import dev.myriarch.fleet.gitops.model.DirectoryHash;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The files of one revision, by path. Immutable. */
final class FileTree {
    private final Map<String, RepositoryFile> files = new TreeMap<>();

    FileTree(List<RepositoryFile> all) {
        all.forEach(file -> files.put(file.path(), file));
    }

    /** By path. */
    List<RepositoryFile> files() {
        return List.copyOf(files.values());
    }

    /** The paths that are added, edited or deleted in the other one, sorted. */
    List<String> differences(FileTree other) {
        return Stream.concat(files.keySet().stream(), other.files.keySet().stream())
                .distinct()
                .filter(path -> !hasSame(path, other))
                .sorted()
                .toList();
    }

    /** Also true if neither has the file. */
    boolean hasSame(String path, FileTree other) {
        RepositoryFile own = files.get(path);
        RepositoryFile theirs = other.files.get(path);
        if (own == null || theirs == null) {
            return own == null && theirs == null;
        }
        return Arrays.equals(own.content(), theirs.content());
    }

    /** With these paths as the other one has them, or lacks them. */
    FileTree taking(List<String> paths, FileTree other) {
        Map<String, RepositoryFile> next = new HashMap<>(files);
        paths.forEach(path -> next.compute(path, (_, _) -> other.files.get(path)));
        return new FileTree(List.copyOf(next.values()));
    }

    /** The revision that a directory with these files has. */
    String hash() {
        DirectoryHash hash = new DirectoryHash();
        files.forEach((path, file) -> {
            hash.add(path);
            hash.add(file.content());
        });
        return hash.hex();
    }
}
