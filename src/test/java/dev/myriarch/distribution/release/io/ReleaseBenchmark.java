package dev.myriarch.distribution.release.io;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.OperatingSystemMXBean;
import dev.myriarch.distribution.release.ReleaseTracker;
import dev.myriarch.distribution.release.pg.ReleaseStorePg;
import dev.myriarch.distribution.release.pg.SourceStatePg;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** The command behind {@code scripts/bench/releases}. */
final class ReleaseBenchmark {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final int FILES = 120;
    private static final int CHANGES = 40;

    private ReleaseBenchmark() {}

    /**
     * @param arguments a folder to write to, and the number of releases
     */
    public static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[0]);
        int releases = Integer.parseInt(arguments[1]);
        write(folder, releases);
        try (TestDatabase database = TestDatabase.create()) {
            ReleaseStorePg store = new ReleaseStorePg(database.database());
            InstantSource clock = InstantSource.system();
            ReleaseTracker tracker =
                    new ReleaseTracker(
                            new FolderReleases(folder, "o/core", "o/contrib"),
                            new ReleaseTracker.Rules(
                                    List.of("otelcol-contrib"),
                                    false,
                                    Optional.empty(),
                                    Duration.ofHours(1)),
                            store,
                            database.database()
                                    .transactions(transaction ->
                                            new ReleaseTracker.Writing(
                                                    new ReleaseStorePg(transaction), (_, _) -> {})),
                            new SourceStatePg(new KeyValueStorePg(database.database(), clock)),
                            clock,
                            _ -> {});
            Instant start = clock.instant();
            long before = processorTime();
            long thread = THREADS.getCurrentThreadCpuTime();
            ReleaseTracker.Outcome outcome = tracker.look(false);
            System.out.printf(
                    "%s %d releases, %d MiB of JSON, %d KiB of changelogs: %d ms of processor time, %d ms with the compilers of the JVM, %d ms in all%n",
                    outcome,
                    store.list("otelcol-contrib").size(),
                    Files.size(folder.resolve("releases.json")) >> 20,
                    Files.size(folder.resolve("changelogs/core.md")) >> 9,
                    (THREADS.getCurrentThreadCpuTime() - thread) / 1_000_000,
                    (processorTime() - before) / 1_000_000,
                    Duration.between(start, clock.instant()).toMillis());
            assertThat(outcome).isEqualTo(ReleaseTracker.Outcome.READ);
            assertThat(store.list("otelcol-contrib")).as("the imported releases").isNotEmpty();
        }
    }

    /** Of this process, with its compilers and the collection of garbage. */
    private static long processorTime() {
        return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
                .getProcessCpuTime();
    }

    private static void write(Path folder, int releases) throws IOException {
        Path changelogs = Files.createDirectories(folder.resolve("changelogs"));
        StringBuilder changelog = new StringBuilder();
        try (Writer list = Files.newBufferedWriter(folder.resolve("releases.json"))) {
            for (int minor = releases; minor > 0; minor--) {
                list.write(minor == releases ? "[" : ",");
                list.write(
                        """
                        {"tag_name": "v0.%d.0", "published_at": "2026-09-01T10:00:00Z", "assets": [
                        """
                                .formatted(minor));
                for (int file = 0; file < FILES; file++) {
                    String ending = List.of("", ".sha256", ".sigstore.json").get(file % 3);
                    String name =
                            "otelcol-contrib_0.%d.0_linux_a%d.tar.gz%s"
                                    .formatted(minor, file / 3, ending);
                    list.write(file == 0 ? "" : ",");
                    list.write(file(name));
                }
                list.write("]}");
                changelog.append("## v0.%d.0\n\n### Breaking changes\n\n".formatted(minor));
                for (int change = 0; change < CHANGES; change++) {
                    changelog.append(
                            "- `receiver/r%d`: Does something else now (#%d)\n  %s\n"
                                    .formatted(change, change, "More about it. ".repeat(5)));
                }
            }
            list.write("]");
        }
        Files.writeString(changelogs.resolve("core.md"), changelog);
        Files.writeString(changelogs.resolve("contrib.md"), changelog);
    }

    /** As long as GitHub describes a file, with who uploaded it. */
    private static String file(String name) {
        return """
        {"url": "https://api.github.com/repos/o/r/releases/assets/1", "id": 1, "node_id": "x",
         "name": "%s", "label": "", "uploader": {"login": "bot", "id": 1, "type": "Bot", "urls": "%s"},
         "content_type": "application/gzip", "state": "uploaded", "size": 112000000,
         "download_count": 1, "created_at": "2026-09-01T10:00:00Z",
         "browser_download_url": "https://github.com/o/r/releases/download/v/%s"}
        """
                .formatted(name, "u".repeat(900), name);
    }
}
