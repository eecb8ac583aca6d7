package dev.myriarch.delivery.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.install.LinuxInstaller.Result;
import dev.myriarch.lib.files.FileTrees;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.Skip;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The uninstaller that the Linux installer leaves on a host. */
class LinuxUninstallerServerTest {
    private static final String SERVER_SETTINGS =
            "artifacts:\n  verify: {trustedRootFile: /etc/myriarch/trusted_root.json}\n# caFile: /etc/myriarch/ca.pem\n";

    @TempDir private Path folder;
    private InstallServer server;
    private LinuxInstaller installer;
    private Path settings;

    @BeforeAll
    static void needShell() {
        Skip.unlessInstalled("dash", LinuxUninstallerServerTest.class);
    }

    @BeforeEach
    void start() throws IOException {
        server = new InstallServer();
        installer = new LinuxInstaller(folder, server);
        installer.acceptAnySignature();
        settings = Files.createDirectories(installer.root.resolve("etc/myriarch"));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void install(String... options) {
        Result result = installer.install("dash", options);
        assertThat(result.status()).as(result.text()).isZero();
    }

    /** The second --root protects this machine if the uninstaller does not find its own. */
    private List<String> uninstall(String... options) {
        List<String> command =
                Stream.concat(
                                Stream.of(
                                        "dash",
                                        settings + "/uninstall.sh",
                                        "--root",
                                        installer.root.toString()),
                                Stream.of(options))
                        .toList();
        return run(command);
    }

    private List<String> run(List<String> command) {
        try (ProcessUnderTest process = ProcessUnderTest.start(command, folder, Map.of())) {
            assertThat(process.awaitEnd(Duration.ofMinutes(1))).as("%s", process.errors()).isZero();
            return process.output();
        }
    }

    @Test
    void uninstallsAndLaterPurgesWithoutTheArchive() throws IOException {
        install("--allow", "all");
        FileTrees.delete(folder.resolve("bundle"));

        assertThat(run(List.of("dash", settings + "/uninstall.sh", "--dry-run")))
                .contains("would remove " + installer.root + "/opt/myriarch/collector");
        uninstall();
        assertThat(installer.root.resolve("opt")).isEmptyDirectory();
        assertThat(settings.resolve("enrollment-token")).exists();

        uninstall("--purge");
        try (Stream<Path> left = Files.walk(installer.root)) {
            assertThat(left.filter(path -> !Files.isDirectory(path))).isEmpty();
        }
        assertThat(settings).doesNotExist();
    }

    @Test
    void purgeKeepsFilesThatWereThereBefore() throws IOException {
        Files.copy(folder.resolve("trusted_root.json"), settings.resolve("trusted_root.json"));
        Files.writeString(settings.resolve("client.key"), "of another program");
        Files.writeString(settings.resolve("ca.pem.old"), "a backup");
        install();

        assertThat(uninstall("--purge"))
                .contains(
                        settings
                                + "/trusted_root.json stays, because the installer did not write it");
        assertThat(settings.toFile().list())
                .containsExactlyInAnyOrder("trusted_root.json", "client.key", "ca.pem.old");
    }

    /** An earlier release wrote the same files, but no record of them. */
    @ParameterizedTest
    @ValueSource(strings = {"this release", "earlier release", "upgraded"})
    void purgeKeepsWhatAServerOnTheSameMachineUses(String origin) throws IOException {
        install();
        Files.writeString(settings.resolve("myriarch.yaml"), SERVER_SETTINGS);
        Files.writeString(settings.resolve("updater.pub"), "of the operator");
        if (!origin.equals("this release")) {
            Files.delete(settings.resolve("installed-files"));
        }
        if (origin.equals("upgraded")) {
            install();
        }

        uninstall("--purge");

        assertThat(settings.toFile().list())
                .containsExactlyInAnyOrder("myriarch.yaml", "trusted_root.json", "updater.pub");
    }

    @Test
    void relayKeepsTheContentOfALinkedCaFile() throws IOException {
        install("--allow", "connection");
        Files.writeString(settings.resolve("relay.yaml"), "server: {caFile: /etc/myriarch/ca.pem}");

        uninstall("--purge");

        assertThat(settings.resolve("ca.pem")).hasSameTextualContentAs(folder.resolve("ca.crt"));
    }
}
