package dev.myriarch.app.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.app.setup.ServiceCheck.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The parts that need no systemd. {@code CertbotTasks} compares the check with the service. */
final class ServiceCheckTest {
    private static final String CREDENTIAL = "/run/credentials/myriarchd.service/secrets_";

    @Test
    void rejectsASystemdWithoutCredentials() {
        assertThatThrownBy(
                        () -> SystemdControl.requireSupported("systemd 245 (245.4-4ubuntu3)\n+PAM"))
                .hasMessageContainingAll("has systemd 245", "needs 247");
        assertThatCode(() -> SystemdControl.requireSupported("systemd 247 (247.3-7)\n+PAM"))
                .doesNotThrowAnyException();
    }

    @Test
    void unitHasTheServicesViewAndNothingThatAffectsTheRunningServer() throws IOException {
        String dropIn =
                """
                # /etc/systemd/system/myriarchd.service.d/own.conf
                [Unit]
                OnFailure=page.service
                [Service]
                LoadCredential=
                Environment=A=1 \\
                  # a comment
                  B=2
                RuntimeDirectory=myriarch
                ExecStartPre=/bin/migrate \\
                  Group=root
                """;

        String text =
                new CheckUnit(
                                "check.service",
                                "myriarchd",
                                List.of("/opt/a b/50%$", "config"),
                                Path.of("/run/out"))
                        .text(
                                Files.readString(Path.of("deploy/systemd/myriarchd.service"))
                                        + dropIn);

        assertThat(text)
                .containsSubsequence(
                        "LoadCredential=secrets:",
                        "DynamicUser=yes",
                        "ProtectHome=yes",
                        "PrivateTmp=yes",
                        "LoadCredential=\n")
                .containsPattern("Environment=A=1 +B=2\n")
                .contains("User=myriarchd\n", "ExecStart=\"/opt/a b/50%%$$\" \"config\"\n")
                .doesNotContain(
                        "serve",
                        "Restart",
                        "OnFailure",
                        "RuntimeDirectory",
                        "migrate",
                        "Group=root",
                        "WantedBy");
    }

    @Test
    void startsTheCredentialsUnitForThePackagedUnitButNotForAnOperatorsOwn() throws IOException {
        String packaged =
                Files.readAllLines(Path.of("deploy/systemd/myriarchd.service")).stream()
                        .filter(line -> line.startsWith("Wants="))
                        .map(line -> line.substring("Wants=".length()))
                        .collect(Collectors.joining(" "));

        assertThat(ServiceCheck.unitsToStartFirst(packaged))
                .containsExactly("myriarchd-credentials.service");
        assertThat(ServiceCheck.unitsToStartFirst("")).isEmpty();
        assertThat(ServiceCheck.unitsToStartFirst("tmp.mount own-myriarchd-credentials.service"))
                .isEmpty();
    }

    @Test
    void onlyAPrintedVerdictCounts() {
        assertThat(ServiceCheck.outcome("u", "0", "WARNING: weak\nOK: valid\n"))
                .isEqualTo(new Outcome.Checked(List.of("weak"), List.of()));
        assertThat(ServiceCheck.outcome("u", "1", "ERROR: a\nERROR: b\n"))
                .isEqualTo(new Outcome.Checked(List.of(), List.of("a", "b")));
        assertThat(ServiceCheck.outcome("u", "0", "")).isInstanceOf(Outcome.NotPossible.class);
        assertThat(ServiceCheck.outcome("u", "203", "")).isInstanceOf(Outcome.NotPossible.class);
        assertThat(ServiceCheck.outcome("u", "243", ""))
                .isInstanceOfSatisfying(
                        Outcome.Checked.class,
                        checked ->
                                assertThat(checked.errors())
                                        .singleElement()
                                        .asString()
                                        .contains("LoadCredential="));
    }

    @Test
    void adviceNamesTheStoredFileAndItsRepair(@TempDir Path etc) throws IOException {
        SettingsDirectory directory = new SettingsDirectory(etc, true);
        Path original = Files.createFile(etc.resolve("fullchain.pem"));
        Path link =
                Files.createSymbolicLink(
                        Files.createDirectory(directory.secrets()).resolve("tls.crt"), original);
        String absent =
                "outbound.caFile: the file %s does not exist".formatted(etc.resolve("absent"));

        assertThat(
                        ServiceAccessAdvice.addTo(
                                "server.tls: " + CREDENTIAL + "tls.crt: does not exist", directory))
                .contains(link + " is a symbolic link", "#renew-with-certbot");
        assertThat(
                        ServiceAccessAdvice.addTo(
                                "a: the file " + CREDENTIAL + "new does not exist", directory))
                .endsWith("create " + etc.resolve("secrets/new"));
        assertThat(ServiceAccessAdvice.addTo(absent, directory)).isEqualTo(absent);
    }

    @Test
    void adviceForAFileThatOnlyRootReadsDependsOnItsPlace(@TempDir Path folder) throws IOException {
        SettingsDirectory directory = new SettingsDirectory(folder.resolve("etc"), true);
        Files.createDirectories(directory.secrets());

        assertThat(adviceFor(folder.resolve("key"), directory))
                .contains("copy it to " + directory.root() + " with mode 644", CREDENTIAL + "key");
        assertThat(adviceFor(directory.root().resolve("ca.crt"), directory))
                .contains("chmod o+r " + directory.root().resolve("ca.crt"))
                .doesNotContain("copy it");
        assertThat(adviceFor(directory.secrets().resolve("key"), directory))
                .endsWith("own user: name it as " + CREDENTIAL + "key");
    }

    private static String adviceFor(Path file, SettingsDirectory directory) throws IOException {
        return ServiceAccessAdvice.addTo(
                "a: the file " + Files.createFile(file) + " cannot be read", directory);
    }
}
