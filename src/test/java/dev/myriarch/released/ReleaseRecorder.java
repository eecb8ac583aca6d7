package dev.myriarch.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import dev.myriarch.lib.files.FileTrees;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.TestDatabase;
import dev.myriarch.updater.OfferingServer;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Records the snapshot, the stored data and the results of a release; {@code
 * scripts/tools/record-release} runs it.
 */
record ReleaseRecorder(Release release, Build build, Path work) {
    /**
     * Arguments: the commit, the directory in which it is built, and an empty working directory.
     * The stored data of a listed release is kept. With {@code --check} alone, it only dumps an
     * empty database.
     */
    public static void main(String[] arguments) throws IOException, SQLException {
        if (arguments[0].equals("--check")) {
            try (TestDatabase database = TestDatabase.createEmpty()) {
                String _ = DatabaseDump.dump(database);
            }
            return;
        }
        Release release = new Release(arguments[0]);
        Path checkout = Path.of(arguments[1]).toAbsolutePath();
        Path jar = checkout.resolve("target/myriarch.jar");
        Build build = new Build(jar.toString());
        Path work = Path.of(arguments[2]).toRealPath();
        ReleaseRecorder recorder = new ReleaseRecorder(release, build, work);
        boolean isListed = Release.all().contains(release);
        prepare(release.directory(), isListed);
        recorder.recordSnapshot(UserDocs.in(checkout));
        if (!isListed) {
            recorder.recordStoredData(jar);
        }
        recorder.recordResults();
        recorder.requireNoTraceOfThisMachine();
    }

    /** Files of an unlisted release are from a failed run, and some have names that vary. */
    static void prepare(Path directory, boolean isListed) throws IOException {
        if (!isListed) {
            FileTrees.delete(directory);
        }
        Files.createDirectories(directory);
    }

    private void recordStoredData(Path jar) throws IOException, SQLException {
        try (FileSystem content = FileSystems.newFileSystem(jar)) {
            Files.write(release.migrationChecksums(), MigrationChecksums.of(content.getPath("/")));
        }
        new ServerRecorder(release, build, work.resolve("server")).record();
        recordUpdater();
        new PromotionRecorder(release, build, work.resolve("promotion")).record();
        new PackageHost(build, work.resolve("host")).record(PackageHost.recordingOf(release));
        new HistoryRecorder(release, build, work.resolve("history")).record();
        new GitRecorder(release, build, work.resolve("git")).recordStoredData();
        new RestoreStateRecorder(release, build, work.resolve("restore")).record();
        new InstallationRecorder(release, build, work.resolve("installation")).record();
        new CollectorStateRecorder(release, build, work.resolve("collector")).record();
    }

    /** Replays twice, because a result that the release itself does not repeat is of no use. */
    private void recordResults() throws IOException, SQLException {
        List<String> inputs = ReplayInputs.read(ReplayInputs.FILE);
        Replay replay = new Replay(ServerRecording.of(release), build, work);
        List<ReplayResult> results = replay.run(inputs);
        Files.writeString(release.resultsFile(), ReplayResult.text(results));
        assertThat(replay.differences(results))
                .as("results that vary; change %s or VaryingValues", ReplayInputs.FILE)
                .isEmpty();
        new GitRecorder(release, build, work.resolve("git")).recordResults();
    }

    private void recordSnapshot(UserDocs docs) throws IOException {
        Path directory = Files.createDirectory(work.resolve("snapshot"));
        Path extractor = Path.of("target/test-classes").toAbsolutePath();
        try (TestDatabase database = TestDatabase.createEmpty()) {
            new Build(build.classPath() + File.pathSeparator + extractor)
                    .run(
                            directory,
                            SnapshotExtractor.class.getName(),
                            directory.toString(),
                            Build.dsn(database),
                            release.snapshotFile().toAbsolutePath().toString());
        }
        Files.writeString(release.snapshotFile(), docs.shown(release.snapshot()).text());
    }

    /** One update succeeds and one fails; then the updater restarts and reports its state. */
    private void recordUpdater() throws IOException {
        UpdaterHost host = new UpdaterHost(build, Files.createDirectory(work.resolve("updater")));
        Path recording = UpdaterHost.recordingOf(release);
        try (OfferingServer server = new OfferingServer(host.directory());
                ProcessUnderTest updater = host.start(server)) {
            AgentToServer _ = UpdaterHost.firstMessage(server);
            String version = UpdaterHost.INSTALLED_VERSION;
            assertThat(server.offer(version, host.archive(version)).getStatus())
                    .as("%s", updater.errors())
                    .isEqualTo("succeeded");
            assertThat(server.offer("1.2.0", host.archive("1.3.0")).getStatus())
                    .isEqualTo("failed");
            assertThat(updater.terminate(Build.TIMEOUT)).isZero();
        }
        HostFiles.save(host.directory(), UpdaterHost.STORED, recording);
        Files.writeString(
                recording.resolve(UpdaterHost.STATUS),
                Json.write(host.status().at("installed")) + "\n");
        try (OfferingServer server = new OfferingServer(host.directory());
                ProcessUnderTest _ = host.start(server)) {
            Files.writeString(
                    recording.resolve(UpdaterHost.FIRST_MESSAGE),
                    TextFormat.printer().printToString(UpdaterHost.storedParts(server)));
        }
    }

    private void requireNoTraceOfThisMachine() throws IOException {
        List<String> traces =
                List.of(
                        work.toString(),
                        Path.of("").toAbsolutePath().toString(),
                        InetAddress.getLocalHost().getHostName());
        try (Stream<Path> files = Files.walk(release.directory())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String content = Files.readString(file, StandardCharsets.ISO_8859_1);
                // A loopback address says nothing about this machine.
                assertThat(traces)
                        .as("paths and host names in %s", file)
                        .filteredOn(trace -> !trace.equals("localhost"))
                        .noneMatch(trace ->
                                Pattern.compile("(?<![\\w-])" + Pattern.quote(trace) + "(?![\\w-])")
                                        .matcher(content)
                                        .find());
            }
        }
    }
}
