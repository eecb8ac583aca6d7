package dev.myriarch.fleet.gitops.io;

import dev.myriarch.fleet.gitops.model.Issue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Chooses the files of a commit that are read, by the rules for folders, without their contents.
 * Confined to one thread.
 */
public final class CommitFiles {
    private final RepositoryLimits limits;
    private final List<Entry> chosen = new ArrayList<>();
    private final List<Issue> issues = new ArrayList<>();
    private final IgnoredFiles ignored = new IgnoredFiles();
    private long total;
    private int visits;

    /**
     * A file.
     *
     * @param path from the folder that is read
     * @param id of its content
     */
    public record Entry(String path, String id, long size) {}

    public CommitFiles(RepositoryLimits limits) {
        this.limits = limits;
    }

    /** Whether a file of this path matters at all; ask before its size is looked up. */
    public static boolean counts(String path) {
        return DirectoryListing.counts(path);
    }

    /** Counts an entry of any kind; false when the rest need not be looked at. */
    public boolean visit() {
        visits++;
        if (visits > DirectoryListing.MAX_VISITS) {
            issues.add(DirectoryListing.tooManyEntries());
            return false;
        }
        return !isFull();
    }

    /**
     * Whether a folder has to be looked into.
     *
     * @param depth of its entries; 0 is the root
     */
    public boolean enters(String folder, int depth) {
        boolean enters = DirectoryListing.entersFolder(folder);
        if (enters && depth > DirectoryListing.MAX_DEPTH) {
            issues.add(DirectoryListing.tooDeep(folder));
            return false;
        }
        return enters;
    }

    /** A regular file that counts. */
    public void add(Entry file) {
        total += file.size();
        if (file.size() > limits.fileBytes()) {
            issues.add(DirectoryListing.tooLarge(file.path(), file.size(), limits));
        } else {
            chosen.add(file);
        }
    }

    /** A file that does not count. */
    public void addIgnored(String path) {
        ignored.consider(path);
    }

    /** A link that counts, or a submodule. */
    public void addNotRegular(String path) {
        issues.add(DirectoryListing.notRegular(path));
    }

    private boolean isFull() {
        return chosen.size() > limits.files();
    }

    /** Sorted by path; none when there are too many or they are too large together. */
    public List<Entry> chosen() {
        if (isFull() || total > limits.totalBytes()) {
            return List.of();
        }
        return chosen.stream().sorted(Comparator.comparing(Entry::path)).toList();
    }

    /** What was left out, and why. */
    public List<Issue> issues() {
        List<Issue> all = new ArrayList<>(issues);
        all.addAll(ignored.warnings(chosen.stream().map(Entry::path).toList()));
        if (isFull()) {
            all.add(DirectoryListing.tooMany(limits));
        } else if (total > limits.totalBytes()) {
            all.add(DirectoryListing.tooLargeTogether(total, limits));
        }
        return all;
    }
}
