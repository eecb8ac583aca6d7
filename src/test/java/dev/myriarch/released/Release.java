package dev.myriarch.released;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A released commit and the files recorded from it. Every release keeps its stored data. Only the
 * latest has its interfaces, results and chart values.
 *
 * @param commit the full hash
 */
record Release(String commit) {
    static final Path RECORDINGS = Path.of("src/test/resources/released");

    /** The releases in {@code .previous-release}, oldest first. */
    static List<Release> all() {
        return read(Path.of(".previous-release")).lines().map(Release::new).toList();
    }

    static Release latest() {
        return all().getLast();
    }

    static List<Release> withPromotionAndHostPackages() {
        return all().stream().filter(Release::hasPromotionAndHostPackages).toList();
    }

    static List<Release> withFleetHistory() {
        return all().stream().filter(Release::hasFleetHistory).toList();
    }

    static List<Release> withStepsAndCommitActions() {
        return all().stream().filter(Release::hasStepsAndCommitActions).toList();
    }

    boolean isLatest() {
        return equals(latest());
    }

    Path directory() {
        return RECORDINGS.resolve(toString());
    }

    Path snapshotFile() {
        return directory().resolve("interfaces.tsv");
    }

    Path migrationChecksums() {
        return directory().resolve("migrations.sha256");
    }

    Path resultsFile() {
        return directory().resolve("results.txt");
    }

    Snapshot snapshot() {
        return Snapshot.parse(read(snapshotFile()));
    }

    boolean hasUpdater() {
        return has("updater");
    }

    boolean hasRollouts() {
        return has("server/evidence.json");
    }

    /** Reverts, pins and the data flow check came in one release. */
    boolean hasRevertsAndDataFlow() {
        return has("server/agents/edge-1.txtpb");
    }

    /** Promotion, host packages and credentials, taps and signed exports came in one release. */
    boolean hasPromotionAndHostPackages() {
        return has("promotion");
    }

    /** Histories, failures, hotfixes, declarations and decommissioning came in one release. */
    boolean hasFleetHistory() {
        return has("history");
    }

    /**
     * Steps, the actions on commits, the restore hold and the Linux packages came in one release.
     */
    boolean hasStepsAndCommitActions() {
        return has("git");
    }

    private boolean has(String recording) {
        return Files.exists(directory().resolve(recording));
    }

    static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String toString() {
        return commit.substring(0, 8);
    }
}
