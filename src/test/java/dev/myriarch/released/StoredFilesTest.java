package dev.myriarch.released;

import static dev.myriarch.released.Build.MYRCTL;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.updater.OfferingServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
        assertThat(
                        String.join(
                                "\n",
                                Build.CURRENT.run(
                                        HERE, MYRCTL, "verify", "evidence", evidence, key)))
                .contains(ServerRecording.STORES, "completed");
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
        host.restoreFrom(recording);
        try (OfferingServer server = new OfferingServer(directory);
                ProcessUnderTest updater = host.start(server)) {
            assertThat(UpdaterHost.storedParts(server))
                    .isEqualTo(
                            TextFormat.parse(
                                    Files.readString(recording.resolve(UpdaterHost.FIRST_MESSAGE)),
                                    AgentToServer.class));
            assertThat(updater.terminate(Build.TIMEOUT)).as("%s", updater.errors()).isZero();
        }
        assertContains(
                host.installed(),
                Json.read(Files.readString(recording.resolve(UpdaterHost.STATUS))));
        assertThat(Files.readSymbolicLink(directory.resolve("collector/current")))
                .hasFileName(UpdaterHost.INSTALLED_VERSION);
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
        try (ProcessUnderTest process = Build.CURRENT.start(HERE, MYRCTL, arguments)) {
            return process.awaitEnd(Build.TIMEOUT);
        }
    }
}
