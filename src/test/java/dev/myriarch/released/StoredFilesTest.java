package dev.myriarch.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.myrctl.pipeline.PipelineCase;
import dev.myriarch.myrctl.pipeline.PipelineCaseFiles;
import dev.myriarch.myrctl.pipeline.SampleReplay;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.updater.OfferingServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The current build opens the files that a release wrote, and has its migrations unchanged. */
class StoredFilesTest {
    private static final Path HERE = Path.of("").toAbsolutePath();

    @TempDir private Path directory;

    static List<Release> withUpdater() {
        return Release.all().stream().filter(Release::hasUpdater).toList();
    }

    static List<Release> withRollouts() {
        return Release.all().stream().filter(Release::hasRollouts).toList();
    }

    /** The tests find their releases by these files, so a lost recording would pass them. */
    @Test
    void everyReleaseKeepsTheRecordingsThatItsPredecessorHas() {
        List<Predicate<Release>> kinds =
                List.of(
                        Release::hasUpdater,
                        Release::hasRollouts,
                        Release::hasRevertsAndDataFlow,
                        Release::hasPromotionAndHostPackages,
                        Release::hasFleetHistory,
                        Release::hasStepsAndCommitActions);
        assertThat(kinds)
                .map(kind -> Release.all().stream().filter(kind.negate()).count())
                .as("releases without each kind of recording")
                .containsExactly(1L, 1L, 2L, 3L, 4L, 5L);
    }

    /** The other tests run for each listed release, so they pass for one that is not listed. */
    @Test
    void everyRecordedReleaseIsListed() throws IOException {
        try (Stream<Path> recordings = Files.list(Release.RECORDINGS)) {
            assertThat(Release.all().stream().map(Release::directory))
                    .as("the releases in .previous-release")
                    .containsExactlyInAnyOrderElementsOf(
                            recordings.filter(Files::isDirectory).toList());
        }
    }

    @ParameterizedTest
    @MethodSource("dev.myriarch.released.Release#all")
    void releasedMigrationsAreNeitherEditedNorSquashed(Release release) throws IOException {
        List<String> released = Files.readAllLines(release.migrationChecksums());
        List<String> current = MigrationChecksums.of(Path.of("src/main/resources"));
        assertThat(released).isNotEmpty();
        assertThat(released.stream().filter(line -> !current.contains(line)))
                .as("migrations of %s that changed; undo that and add a new migration", release)
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("withRollouts")
    void auditExportVerifiesUnlessItIsChanged(Release release) throws IOException {
        Path export = ServerRecording.of(release).auditExport();
        assertThat(Files.readString(export)).contains("rollout.approve");
        assertThat(myrctl("audit", "verify", export.toString())).isZero();
        Path changed = changed(export, "rollout.approve", "rollout.abort");
        assertThat(myrctl("audit", "verify", changed.toString())).isEqualTo(1);
    }

    @ParameterizedTest
    @MethodSource("withRollouts")
    void evidenceVerifiesUnlessItIsChanged(Release release) throws IOException {
        ServerRecording recording = ServerRecording.of(release);
        String key = "--key=" + recording.publicKey();
        String evidence = recording.evidence().toString();
        CommandRun verified = CommandRun.in(HERE, "verify", "evidence", evidence, key);
        assertThat(verified.exitCode()).as(verified.err()).isZero();
        assertThat(verified.out()).contains(ServerRecording.STORES, "completed");
        String payload =
                ((Value.Text) Json.read(Files.readString(recording.evidence())).at("payload"))
                        .value();
        // Base64 of three spaces: the statement stays valid JSON.
        Path changed = changed(recording.evidence(), payload, "ICAg" + payload);
        assertThat(myrctl("verify", "evidence", changed.toString(), key)).isEqualTo(1);
    }

    @ParameterizedTest
    @MethodSource("withUpdater")
    void updaterKeepsItsIdentityItsCollectorAndItsLastAttempt(Release release) throws IOException {
        Path recording = UpdaterHost.recordingOf(release);
        UpdaterHost host = new UpdaterHost(Build.CURRENT, directory.toRealPath());
        HostFiles.restore(recording, directory);
        try (OfferingServer server = new OfferingServer(directory);
                ProcessUnderTest updater = host.start(server)) {
            assertThat(UpdaterHost.storedParts(server)).isEqualTo(firstMessage(recording));
            assertThat(updater.terminate(Build.TIMEOUT)).as("%s", updater.errors()).isZero();
        }
        assertContains(
                host.status().at("installed"),
                Json.read(Files.readString(recording.resolve(UpdaterHost.STATUS))));
        assertThat(Files.readSymbolicLink(directory.resolve("collector/current")))
                .hasFileName(UpdaterHost.INSTALLED_VERSION);
    }

    @ParameterizedTest
    @MethodSource("dev.myriarch.released.Release#withPromotionAndHostPackages")
    void signedAuditExportVerifiesUnlessItIsCutOrHasAnotherName(Release release)
            throws IOException {
        ServerRecording recording = ServerRecording.ofPromotion(release);
        Path export = recording.auditExport();
        String key = "--key=" + recording.publicKey();
        List<String> lines = Files.readAllLines(export);
        CommandRun verified = CommandRun.in(HERE, "audit", "verify", export.toString(), key);
        assertThat(verified.exitCode()).as(verified.transcript()).isZero();
        assertThat(verified.out())
                .contains("entries: %d, the whole log".formatted(lines.size() - 1));
        // The hash chain reveals neither change.
        Path cut = changed(export, lines.getFirst() + "\n", "");
        assertThat(myrctl("audit", "verify", cut.toString(), key)).isEqualTo(1);
        Path renamed = changed(export, "\"actorName\":\"", "\"actorName\":\"other ");
        assertThat(myrctl("audit", "verify", renamed.toString(), key)).isEqualTo(1);
    }

    @ParameterizedTest
    @MethodSource("dev.myriarch.released.Release#withPromotionAndHostPackages")
    void savedSampleKeepsItsRecordsAndIsNotProcessedTwice(Release release) throws IOException {
        Path tests = SampleRecorder.recordingOf(release);
        PipelineCase test = new PipelineCaseFiles(tests, "tests", "").read("saved.yaml");
        assertThat(test.warnings()).isEmpty();
        assertThat(test.setup().sample()).isEqualTo("lab");
        assertThat(test.inputs()).hasSize(1);
        var sample = (PipelineCase.Input.Tapped) test.inputs().getFirst();
        assertThat(sample.host()).isEqualTo(SampleRecorder.HOST);
        assertThat(sample.pipeline()).isEqualTo("logs");
        assertThat(sample.isProcessed()).isTrue();
        assertThat(sample.recordsPerSecond()).isPresent();
        assertThat(sample.requests())
                .containsExactly(Json.read(Files.readString(tests.resolve("saved.json"))));
        assertThat(sample.requests().toString()).contains("order placed in Zürich", "REDACTED");

        String rendered =
                Files.readString(
                        ServerRecording.ofPromotion(release).finalConfig(SampleRecorder.HOST));
        Value config = yaml(rendered);
        Value replayed = new SampleReplay(sample, config, config, Set.of()).withoutApplied(config);
        assertThat(ApiClient.at(replayed, "service.pipelines.logs.processors"))
                .contains(Value.ofTexts(List.of("batch")));
    }

    @ParameterizedTest
    @MethodSource("dev.myriarch.released.Release#withPromotionAndHostPackages")
    void updaterKeepsItsHostPackagesAndRollsBackWithoutADownload(Release release)
            throws IOException {
        Path recording = PackageHost.recordingOf(release);
        PackageHost host = new PackageHost(Build.CURRENT, directory.toRealPath());
        host.restoreFrom(recording);
        try (OfferingServer server = new OfferingServer(directory);
                ProcessUnderTest updater = host.start(server)) {
            assertThat(UpdaterHost.storedParts(server)).isEqualTo(firstMessage(recording));
            assertContains(
                    host.attempts(),
                    Json.read(Files.readString(recording.resolve(UpdaterHost.STATUS))));
            assertThat(directory.resolve("connection/current/credential"))
                    .hasContent(PackageHost.RENEWED_CREDENTIAL);
            assertThat(directory.resolve("secrets/current/key")).hasContent("test-1.2.0");
            for (String name : List.of("secrets", "supervisor")) {
                PackageHost.awaitInstalled(server, name, server.offerKept(name, "1.1.0"));
            }
            server.offerKept("updater", "1.1.0");
            assertThat(updater.awaitEnd(Build.TIMEOUT)).as("%s", updater.errors()).isZero();
        }
        for (String file :
                List.of(
                        "secrets/current/key",
                        "supervisor/current/opampsupervisor",
                        "updater/bin/myriarch-updater")) {
            assertThat(directory.resolve(file)).content(UTF_8).contains("1.1.0");
        }
    }

    @ParameterizedTest
    @MethodSource("dev.myriarch.released.Release#withStepsAndCommitActions")
    void settingsThatInitWroteStayValidAndKeepTheirValues(Release release) throws IOException {
        Path settings = InstallationRecorder.settings(release).toAbsolutePath();
        List<String> _ =
                Build.CURRENT.run(
                        directory,
                        ServerProcess.MAIN,
                        "config",
                        "validate",
                        "--skip-files",
                        "--config",
                        settings.toString());
        Value written = yaml(Files.readString(settings));
        Value recorded = yaml(Files.readString(InstallationRecorder.printedSettings(release)));

        List<String> printed = new InstallationRecorder(release, Build.CURRENT, directory).print();

        assertContains(yaml(String.join("\n", printed)), withKeysOf(written, recorded));
    }

    private static Value withKeysOf(Value keys, Value values) {
        if (!(keys instanceof Value.Mapping mapping)) {
            return values;
        }
        Map<String, Value> kept = new HashMap<>();
        mapping.entries().forEach((key, inner) -> kept.put(key, withKeysOf(inner, values.at(key))));
        return new Value.Mapping(kept);
    }

    private static Value yaml(String text) {
        return YamlReader.read(text, YamlLimits.defaults()).getFirst().toValue();
    }

    private static AgentToServer firstMessage(Path recording) throws IOException {
        return TextFormat.parse(
                Files.readString(recording.resolve(UpdaterHost.FIRST_MESSAGE)),
                AgentToServer.class);
    }

    /** Objects may have gained fields. */
    private static void assertContains(Value actual, Value expected) {
        if (expected instanceof Value.Mapping mapping) {
            mapping.entries().forEach((key, value) -> assertContains(actual.at(key), value));
        } else {
            assertThat(actual).isEqualTo(expected);
        }
    }

    private Path changed(Path file, String before, String after) throws IOException {
        return Files.writeString(
                directory.resolve(file.getFileName()),
                Files.readString(file).replace(before, after));
    }

    private static int myrctl(String... arguments) {
        return CommandRun.in(HERE, arguments).exitCode();
    }
}
