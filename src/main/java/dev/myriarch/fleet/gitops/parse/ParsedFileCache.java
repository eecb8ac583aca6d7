package dev.myriarch.fleet.gitops.parse;

import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.RepositoryObject;
import dev.myriarch.lib.base.Sha256;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A cache of parsed files that had no issues: most revisions change few files, and the rest need
 * not be parsed again. Thread-safe: an abandoned check may still run concurrently with the next
 * check, but adds only correct entries.
 */
public final class ParsedFileCache {
    private final Map<String, Known> files = new ConcurrentHashMap<>();

    /**
     * @param hash of the file
     * @param nodes its keys and values, without those of inventories
     */
    record Known(String hash, List<RepositoryObject> objects, long nodes, long inventoryNodes) {
        Known {
            objects = List.copyOf(objects);
        }
    }

    /** Empty when the file is new, was changed or had an issue. */
    Optional<Known> find(RepositoryFile file) {
        return Optional.ofNullable(files.get(file.path()))
                .filter(known -> known.hash().equals(Sha256.hex(file.content())));
    }

    void remember(
            RepositoryFile file, List<RepositoryObject> objects, long nodes, long inventoryNodes) {
        files.put(
                file.path(), new Known(Sha256.hex(file.content()), objects, nodes, inventoryNodes));
    }

    /** For a caller that has its own copy of the inventories, which can be large. */
    public void forgetInventories() {
        files.values().removeIf(known -> known.inventoryNodes() > 0);
    }

    /** Forgets files that are not there any more. */
    void retain(List<RepositoryFile> current) {
        Set<String> paths = new HashSet<>();
        current.forEach(file -> paths.add(file.path()));
        files.keySet().retainAll(paths);
    }
}
