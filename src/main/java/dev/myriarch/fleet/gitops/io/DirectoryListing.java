package dev.myriarch.fleet.gitops.io;

import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.platform.domain.IssueCode;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

/**
 * The files of a repository folder that count, found without reading them: {@code *.yaml} and
 * {@code *.yml}, except files and folders that begin with a dot, and below {@code samples/} only
 * those of {@code samples/agents/}. The folder itself may be a symbolic link, and any folder may be
 * a Kubernetes volume; no other link is followed.
 *
 * @param found sorted by path
 * @param issues what is no regular file, what exceeds a limit, and what is ignored unexpectedly
 */
record DirectoryListing(List<Found> found, List<Issue> issues) {
    static final int MAX_DEPTH = 32;

    /** Other things in the folder that are looked at, such as pictures; a bound for the walk. */
    static final int MAX_VISITS = 100_000;

    DirectoryListing {
        found = List.copyOf(found);
        issues = List.copyOf(issues);
    }

    /** A file as the walk saw it. */
    record Found(String path, Path file, long size, Instant modified, String identity) {}

    /**
     * @param root a real path
     */
    static DirectoryListing of(Path root, RepositoryLimits limits, ResolvedLinks links)
            throws IOException {
        Walk walk = new Walk(root, limits, links);
        Files.walkFileTree(root, Set.of(), MAX_DEPTH, walk);
        walk.found.sort(Comparator.comparing(Found::path));
        walk.issues.addAll(walk.ignored.warnings(walk.found.stream().map(Found::path).toList()));
        return new DirectoryListing(walk.found, walk.issues);
    }

    /** Whether a file of this path, from the folder, is read. */
    static boolean counts(String path) {
        return isYaml(path) && isInScope(path);
    }

    /** Whether a file at this path would be read if it had the right extension. */
    static boolean isInScope(String path) {
        boolean otherSample = path.startsWith("samples/") && !path.startsWith("samples/agents/");
        return !otherSample && !path.startsWith(".") && !path.contains("/.");
    }

    /** Whether a folder of this path may hold files that are read. */
    static boolean entersFolder(String path) {
        String name = path.substring(path.lastIndexOf('/') + 1);
        boolean otherSample =
                path.startsWith("samples/")
                        && !path.equals("samples/agents")
                        && !path.startsWith("samples/agents/");
        return !name.startsWith(".") && !otherSample;
    }

    private static boolean isYaml(String path) {
        String lower = path.toLowerCase(Locale.ROOT);
        return lower.endsWith(".yaml") || lower.endsWith(".yml");
    }

    static Issue notRegular(String path) {
        return Issue.error(
                IssueCode.NOT_REGULAR_FILE,
                path,
                "symbolic links, submodules and special files are not supported; put the file itself here");
    }

    static Issue tooLarge(String path, long size, RepositoryLimits limits) {
        return Issue.error(
                IssueCode.FILE_TOO_LARGE,
                path,
                "the file has %d bytes; the limit is %d, so split it into several files"
                        .formatted(size, limits.fileBytes()));
    }

    static Issue tooMany(RepositoryLimits limits) {
        return Issue.error(
                IssueCode.TOO_MANY_FILES,
                "",
                "there are more than %d YAML files (gitops.maxFiles); put several objects into one file, separated by ---"
                        .formatted(limits.files()));
    }

    static Issue tooManyEntries() {
        return Issue.error(
                IssueCode.TOO_MANY_FILES,
                "",
                "there are more than %d files of any kind; move the objects to a directory of their own (gitops.path)"
                        .formatted(MAX_VISITS));
    }

    static Issue tooDeep(String path) {
        return Issue.error(
                IssueCode.REPOSITORY_TOO_COMPLEX,
                path,
                "directories are nested more than %d deep; move the files up".formatted(MAX_DEPTH));
    }

    static Issue tooLargeTogether(long total, RepositoryLimits limits) {
        return Issue.error(
                IssueCode.REPOSITORY_TOO_LARGE,
                "",
                "the YAML files have %d bytes in total; the limit is %d (gitops.maxYamlBytes), so remove files or move the objects to a directory of their own (gitops.path)"
                        .formatted(total, limits.totalBytes()));
    }

    private static final class Walk extends SimpleFileVisitor<Path> {
        private final Path root;
        private final RepositoryLimits limits;
        private final List<Found> found = new ArrayList<>();
        private final List<Issue> issues = new ArrayList<>();
        private final IgnoredFiles ignored = new IgnoredFiles();
        private final ResolvedLinks links;

        /** By mount point, the directory with the current files of a volume. */
        private final Map<Path, Path> volumes = new HashMap<>();

        private int visits;

        Walk(Path root, RepositoryLimits limits, ResolvedLinks links) {
            this.links = links;
            this.root = root;
            this.limits = limits;
        }

        @Override
        public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes)
                throws IOException {
            if (isData(folder)) {
                return proceed();
            }
            if (isReplaced(folder) || !entersFolder(path(folder))) {
                return FileVisitResult.SKIP_SUBTREE;
            }
            links.volumeData(folder).ifPresent(data -> volumes.put(folder, data));
            return proceed();
        }

        private boolean isData(Path folder) {
            return folder.equals(volumes.get(folder.getParent()));
        }

        /** Whether an entry of a volume has something else than its link, such as another mount. */
        private boolean isReplaced(Path entry) throws IOException {
            Path parent = entry.getParent();
            if (parent == null || !isData(parent)) {
                return false;
            }
            Path visible = parent.resolveSibling(entry.getFileName());
            return Files.exists(visible, LinkOption.NOFOLLOW_LINKS)
                    && !ResolvedLinks.isVolumeEntry(visible);
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
                throws IOException {
            // The kubelet adds and removes these links only after it has replaced the data.
            if (isReplaced(file)
                    || (volumes.containsKey(file.getParent())
                            && ResolvedLinks.isVolumeEntry(file))) {
                return proceed();
            }
            String path = path(file);
            boolean inSamples = path.startsWith("samples/") && !path.startsWith("samples/agents/");
            boolean hidden = file.getFileName().toString().startsWith(".");
            if (attributes.isDirectory()) {
                issues.add(tooDeep(path));
                return proceed();
            }
            // Hidden files belong to tools: .gitlab-ci.yml, and the locks of editors.
            if (inSamples || hidden) {
                return proceed();
            }
            if (!attributes.isRegularFile() && (isYaml(path) || Files.isDirectory(file))) {
                issues.add(notRegular(path));
            } else if (isYaml(path)) {
                add(file, path, attributes);
            } else {
                ignored.consider(path);
            }
            return proceed();
        }

        private void add(Path file, String path, BasicFileAttributes attributes) {
            if (attributes.size() > limits.fileBytes()) {
                issues.add(tooLarge(path, attributes.size(), limits));
            }
            found.add(
                    new Found(
                            path,
                            file,
                            attributes.size(),
                            attributes.lastModifiedTime().toInstant(),
                            String.valueOf(attributes.fileKey())));
        }

        private FileVisitResult proceed() {
            visits++;
            if (found.size() > limits.files()) {
                issues.add(tooMany(limits));
                return FileVisitResult.TERMINATE;
            }
            if (visits > MAX_VISITS) {
                issues.add(tooManyEntries());
                return FileVisitResult.TERMINATE;
            }
            return FileVisitResult.CONTINUE;
        }

        private String path(Path file) {
            StringJoiner path = new StringJoiner("/");
            Path current = root;
            for (Path name : root.relativize(file)) {
                current = current.resolve(name);
                if (!isData(current)) {
                    path.add(name.toString());
                }
            }
            return path.toString().replace('\\', '/');
        }
    }
}
