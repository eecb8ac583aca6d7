package dev.myriarch.updater;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.base.GracefulShutdown;
import dev.myriarch.lib.files.DirectoryLock;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.settings.ConfigException;
import dev.myriarch.testing.HelpOptions;
import dev.myriarch.testing.SigningAuthority;
import dev.myriarch.updater.install.Progress;
import dev.myriarch.updater.install.StoredState;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The commands for people. */
class MyriarchUpdaterTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir private Path folder;

    private int run(String... arguments) {
        CommandLine line = MyriarchUpdater.commandLine(new GracefulShutdown(Duration.ZERO));
        line.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));
        return line.execute(arguments);
    }

    private String settings(String more) throws IOException {
        return Files.writeString(
                        folder.resolve("updater.yaml"),
                        """
                        server: {endpoint: "ws://10.0.0.1/v1/opamp"%s}
                        stateDir: %s
                        update: {installDir: %s}
                        """
                                .formatted(more, folder.resolve("state"), folder.resolve("bin")))
                .toString();
    }

    @Test
    void everyCommandHasHelp() {
        assertThat(
                        HelpOptions.missing(
                                MyriarchUpdater.commandLine(new GracefulShutdown(Duration.ZERO))))
                .isEmpty();
    }

    @Test
    void validatesSettingsAndTheFilesThatTheyName() throws IOException {
        assertThat(run("config", "validate", "-c", settings(""))).isZero();
        assertThat(out.toString())
                .startsWith("WARNING: server.endpoint: does not use TLS")
                .contains("OK: ");

        assertThat(run("config", "validate", "-c", settings(", tokenFile: /nowhere/token")))
                .isEqualTo(1);
        assertThat(err.toString())
                .isEqualTo(
                        "ERROR: server.tokenFile: the file /nowhere/token does not exist%n"
                                .formatted());
    }

    @Test
    void verifiesADownloadedFileForItsVersionOnly() throws IOException {
        SigningAuthority signer = new SigningAuthority();
        byte[] content = {1, 2, 3};
        Path file = Files.write(folder.resolve("file"), content);
        Path bundle = Files.write(folder.resolve("bundle"), signer.sign(content, "0.162.0"));
        String root = signer.writeRoot(folder.resolve("root.json")).toString();

        assertThat(verify(file, bundle, "0.162.0", "--trusted-root", root)).isZero();
        assertThat(verify(file, bundle, "0.162.1", "--trusted-root", root)).isEqualTo(1);
        assertThat(verify(bundle, bundle, "0.162.0", "--trusted-root", root)).isEqualTo(1);
        // The public Sigstore knows nothing of it.
        assertThat(verify(file, bundle, "0.162.0")).isEqualTo(1);
        assertThat(err.toString().lines())
                .hasSize(3)
                .allMatch(line -> line.startsWith("refused: "));
        assertThat(verify(file, bundle, "0.162.0", "--identity-regexp", "github")).isEqualTo(2);
    }

    @Test
    void saysWhyAFileCannotBeRead() {
        Path missing = folder.resolve("nowhere");

        assertThat(verify(missing, missing, "0.162.0")).isEqualTo(1);
        assertThat(err.toString()).contains(missing + " is missing");
    }

    private int verify(Path file, Path bundle, String version, String... more) {
        List<String> arguments = new ArrayList<>();
        arguments.addAll(
                List.of("verify-bundle", "--artifact", file.toString(), "--version", version));
        arguments.addAll(List.of("--bundle", bundle.toString()));
        arguments.addAll(List.of(more));
        return run(arguments.toArray(String[]::new));
    }

    /** It would take a swap of the first one for one that was cut off. */
    @Test
    void aSecondUpdaterDoesNotStart() throws IOException {
        Path settings = Path.of(settings(""));
        Path collectors = Files.createDirectory(folder.resolve("bin"));
        try (DirectoryLock _ = DirectoryLock.tryLock(collectors).orElseThrow()) {
            assertThat(Files.getPosixFilePermissions(collectors.resolve("lock")))
                    .as("another user could lock the updater out")
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
            assertThatThrownBy(() -> UpdaterRunCommand.run(settings, Runnable::run))
                    .isInstanceOf(ConfigException.class)
                    .hasMessageContaining("another updater is using " + collectors);
        }
        // Ends at once, because it is told to.
        UpdaterRunCommand.run(settings, Runnable::run);
    }

    @Test
    void statusFailsWhileTheCollectorIsDown() throws IOException {
        Path settings = Path.of(settings(""));
        Files.writeString(
                settings,
                Files.readString(settings)
                        .replace(
                                "update: {",
                                "update: {collectorHealthUrl: 'http://127.0.0.1:1/', "));
        new StateFolder(folder.resolve("state"))
                .tellConnection("ws://10.0.0.1:80", "", Instant.EPOCH);

        assertThat(run("status", "-c", settings.toString())).isEqualTo(1);
        assertThat(out.toString())
                .contains("unhealthy:  the collector is not responding at http://127.0.0.1:1/");
    }

    @Test
    void statusCountsTheUpdateOfAHostPackageAsAnUpdate() throws IOException {
        Path settings = Path.of(settings(""));
        Files.writeString(settings, Files.readString(settings) + "host: {allow: [updater]}\n");
        Progress attempt =
                new Progress(
                        "1.2.0",
                        "1.1.0",
                        Instant.EPOCH,
                        Instant.EPOCH,
                        Map.of(),
                        Optional.empty(),
                        OptionalInt.empty());
        Files.writeString(
                Files.createDirectories(folder.resolve("state/packages/updater"))
                        .resolve("attempts.json"),
                "{\"format\": 1, \"failed\": [], \"attempt\": %s}"
                        .formatted(Json.write(StoredState.toValue(attempt))));

        assertThat(run("status", "-c", settings.toString())).isEqualTo(1);
        assertThat(out.toString())
                .as(err.toString())
                .contains("update:     updater 1.1.0 → 1.2.0")
                .doesNotContain("none yet");
    }

    @Test
    void saysHowItStands() throws IOException {
        String settings = settings("");
        assertThat(run("status", "-c", settings)).isEqualTo(1);
        assertThat(out.toString())
                .isEqualTo(
                        """
                        collector:  none
                        connection: none: the updater is not running
                        update:     none yet
                        """);

        new StateFolder(folder.resolve("state"))
                .tellConnection("ws://10.0.0.1:80", "", Instant.EPOCH);
        assertThat(run("status", "--json", "-c", settings)).isZero();
        assertThat(out.toString())
                .endsWith(
                        """
                        {"installed":{"version":"","archiveSha256":""},"connection":{"open":true,\
                        "server":"ws://10.0.0.1:80","trouble":"","since":"1970-01-01T00:00:00Z"}}
                        """);
    }
}
