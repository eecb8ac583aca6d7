package dev.myriarch.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.TestCertificate;
import dev.myriarch.testing.TestPassword;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerConfigCommandTest {
    @TempDir private Path folder;

    private Path config = Path.of("");

    @BeforeEach
    void writeConfig() throws IOException {
        config =
                Files.writeString(
                        folder.resolve("myriarchd.yaml"),
                        """
                        server:
                          publicUrl: https://myriarch.example/
                          tls: {terminatedUpstream: true}
                        database: {dsn: "postgres://u:hunter2@h/d"}
                        gitops: {repoUrl: "dir:/srv/fleet"}
                        auth:
                          bootstrapAdmin:
                            enabled: true
                            passwordHashFile: %1$s/hash
                            apiTokenFile: %1$s/token
                        """
                                .formatted(folder));
    }

    private CommandRun validate(String... more) {
        String[] all = new String[more.length + 4];
        all[0] = "config";
        all[1] = "validate";
        all[2] = "--config";
        all[3] = config.toString();
        System.arraycopy(more, 0, all, 4, more.length);
        return CommandRun.of(all);
    }

    @Test
    void validatesTheInstalledSettingsUnlessVariablesGiveOthers() {
        Optional<Path> installed = Optional.of(Path.of("/etc/myriarch/myriarch.yaml"));

        assertThat(ServerConfigCommand.Validate.defaultFile(Map.of("HOME", "/root"), installed))
                .isEqualTo(installed);
        assertThat(
                        ServerConfigCommand.Validate.defaultFile(
                                Map.of("MYRIARCH_DATABASE_DSN", "x"), installed))
                .isEmpty();
    }

    @Test
    void aKeyOfDownloadTokensThatIsTooShortIsRefused() throws IOException {
        Files.writeString(folder.resolve("hash"), TestPassword.HASH);
        Files.writeString(folder.resolve("token"), "myra_" + "a".repeat(32));
        Files.writeString(folder.resolve("key"), "hunter2hunter2hunter2hunter2hun");
        Files.writeString(
                config,
                "  downloadTokenSecretFile: %s\n".formatted(folder.resolve("key")),
                StandardOpenOption.APPEND);
        assertThat(validate("--skip-files").code()).isZero();
        assertThat(validate().err())
                .contains("auth.downloadTokenSecretFile: the content of")
                .contains("has 31 bytes and needs at least 32")
                .doesNotContain("hunter2");
        Files.writeString(folder.resolve("key"), "0123456789abcdef0123456789abcdef\n");
        assertThat(validate().code()).as(validate().err()).isZero();
    }

    @Test
    void certificatesAndKeysAreLoadedAsServeLoadsThem() throws IOException {
        Files.writeString(folder.resolve("hash"), TestPassword.HASH);
        Files.writeString(folder.resolve("token"), "\uFEFFmyra_" + "a".repeat(32) + "\r\n");
        TestCertificate authority = TestCertificate.authority("ca");
        TestCertificate own = authority.issue("server");
        Path key = own.writeKey(folder, "server");
        Path bundle = Files.writeString(folder.resolve("bundle"), authority.pem().repeat(300));
        Files.writeString(
                config,
                Files.readString(config)
                                .replace(
                                        "terminatedUpstream: true",
                                        "certFile: %s, keyFile: %s"
                                                .formatted(
                                                        own.writeCertificate(folder, "server"),
                                                        key))
                                .replace("@h/d", "@h/d?sslmode=verify-full&sslrootcert=" + bundle)
                        + "outbound: {caFile: %s}\n".formatted(bundle));
        assertThat(validate().code()).as(validate().err()).isZero();

        authority.issue("other").writeKey(folder, "server");
        Files.writeString(bundle, "<html>");
        assertThat(validate().err().lines().map(line -> line.split("; save the file")[0]))
                .containsExactly(
                        "ERROR: server.tls: %s: the key does not belong to any certificate in %s"
                                .formatted(key, folder.resolve("server.crt")),
                        "ERROR: outbound.caFile: %s: has no -----BEGIN CERTIFICATE----- block"
                                .formatted(bundle),
                        "ERROR: database.dsn: %s: has no -----BEGIN CERTIFICATE----- block"
                                .formatted(bundle));
        assertThat(validate("--skip-files").code()).isZero();
    }

    @Test
    void leadingZeroIsAWarningAndAnInlineSecretIsNeverQuoted() throws IOException {
        String clean = Files.readString(config);
        Files.writeString(
                config,
                clean.replace("database: {", "database: {maxConns: 020, ") + "---\n",
                StandardCharsets.UTF_16);
        CommandRun run = validate("--skip-files");
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(run.out())
                .anyMatch(line -> line.startsWith("WARNING: database.maxConns: 020 is read as 16"));

        for (String secret : new String[] {"*hunter2", "\"a\\Uhunter2\"", "07654321"}) {
            Files.writeString(
                    config, clean.replace("gitops: {", "gitops: {webhookSecret: " + secret + ", "));
            run = validate("--skip-files");
            assertThat(run.code()).isEqualTo(1);
            assertThat(run.err() + run.out()).doesNotContain("hunter", "7654321");
        }
    }

    @Test
    void unknownSettingFailsWithTheFileAndTheKey() throws IOException {
        Files.writeString(config, "opamp: {maxMessageBytes: 2097152}\n", StandardOpenOption.APPEND);
        String problem = "opamp.maxMessageBytes: unknown key; did you mean maxMessageSize?";

        CommandRun start = CommandRun.of("serve", "--config", config.toString());
        assertThat(start.code()).isEqualTo(1);
        assertThat(start.err()).contains("the settings in " + config, problem, "line 11");

        CommandRun check = validate("--skip-files");
        assertThat(check.code()).isEqualTo(1);
        assertThat(check.err()).contains("ERROR: " + problem);
        assertThat(check.out()).endsWith("FAILED: " + config + " is not valid");
    }

    @Test
    void filesAreReadUnlessTheyAreSkipped() throws IOException {
        assertThat(validate("--skip-files").code()).isZero();
        assertThat(validate("--skip-files").out()).endsWith("OK: " + config + " is valid");

        CommandRun missing = validate();
        assertThat(missing.code()).isEqualTo(1);
        assertThat(missing.err().lines())
                .hasSize(2)
                .anyMatch(line ->
                        line.startsWith("ERROR: auth.bootstrapAdmin.passwordHashFile: the file"))
                .anyMatch(line ->
                        line.startsWith("ERROR: auth.bootstrapAdmin.apiTokenFile: the file"));

        Files.writeString(folder.resolve("hash"), "a plain password");
        Files.writeString(folder.resolve("token"), "myre_" + "a".repeat(32));
        assertThat(validate().err())
                .contains("hash-password")
                .contains("not an API token")
                .doesNotContain("a plain password");

        Files.writeString(folder.resolve("hash"), TestPassword.HASH);
        Files.writeString(folder.resolve("token"), "myra_" + "a".repeat(32) + "\n");
        assertThat(validate().code()).as(validate().err()).isZero();
    }

    @Test
    void settingThatWeakensAControlIsAWarning() throws IOException {
        Files.writeString(folder.resolve("hash"), "x");
        Files.setPosixFilePermissions(
                folder.resolve("hash"), PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(warned(validate())).contains("auth.bootstrapAdmin.passwordHashFile");
        Files.setPosixFilePermissions(
                folder.resolve("hash"), PosixFilePermissions.fromString("rw-------"));
        assertThat(warned(validate())).doesNotContain("auth.bootstrapAdmin.passwordHashFile");
        assertThat(warned(validate("--skip-files")))
                .containsExactly("server.trustedProxies", "database.dsn", "database.dsn");
        Files.writeString(
                config,
                """
                server:
                  publicUrl: https://myriarch.example/
                  tls: {terminatedUpstream: true}
                  trustedProxies: [10.0.0.0/8]
                  metricsListenAddr: ""
                database: {dsnFile: /run/secrets/dsn}
                gitops: {repoUrl: "dir:/srv/fleet"}
                auth:
                  apiTokenMaxTtl: 0s
                  bootstrapAdmin: {enabled: true, apiTokenFile: /run/secrets/token}
                opamp:
                  enableCompression: true
                  allowUnboundedCompression: true
                  autoRebindOnTokenRotation: true
                artifacts:
                  agentBaseUrls: ["http://internal"]
                  allowInsecureAgentBaseUrls: true
                  downloadTokenTtl: 0s
                """);
        assertThat(warned(validate("--skip-files")))
                .containsExactly(
                        "server.metricsListenAddr",
                        "auth.apiTokenMaxTtl",
                        "opamp.enableCompression",
                        "opamp.autoRebindOnTokenRotation",
                        "artifacts.agentBaseUrls",
                        "artifacts.downloadTokenTtl");
    }

    @ParameterizedTest
    @CsvSource({
        "https://myriarch.example/, false, true",
        "https://myriarch.example, true, false",
        "https://myriarch.example:4320, false, false"
    })
    void sendingHostsToAMainListenerWithoutAgentsIsAWarning(
            String url, boolean onMainListener, boolean expected) throws IOException {
        Files.writeString(
                config,
                "opamp: {listenAddr: ':4320', publicUrl: '%s', onMainListener: %s}\n"
                        .formatted(url, onMainListener),
                StandardOpenOption.APPEND);

        CommandRun run = validate("--skip-files");

        assertThat(run.code()).as(run.err()).isZero();
        assertThat(warned(run).contains("opamp.publicUrl")).isEqualTo(expected);
    }

    private static List<String> warned(CommandRun run) {
        return run.out().stream()
                .filter(line -> line.startsWith("WARNING: "))
                .map(line -> line.split(": ", 3)[1])
                .toList();
    }

    @Test
    void settingWithoutEffectIsRefused() throws IOException {
        Files.writeString(config, Files.readString(config) + "rollouts: {autoStart: false}\n");
        CommandRun run = validate("--skip-files");
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err())
                .startsWith("ERROR: rollouts.autoStart: has no effect in this version");
    }

    @Test
    void everyProblemIsListed() throws IOException {
        Files.writeString(config, "server: {publicUrl: \"http://x\"}\nnope: 1\n");
        CommandRun run = validate();
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err().lines()).hasSizeGreaterThan(4);
        assertThat(run.err()).contains("ERROR: nope: unknown key");
    }

    @Test
    void printedSettingsAreWhatCountsWithoutSecrets() {
        CommandRun run = CommandRun.of("config", "print", "--config", config.toString());
        assertThat(run.code()).as(run.err()).isZero();
        String text = String.join("\n", run.out());
        assertThat(text)
                .doesNotContain("hunter2")
                .contains("dsn: '***'")
                .contains("publicUrl: https://myriarch.example/")
                .contains("terminatedUpstream: true")
                .contains("leaderLockKey: 7012024")
                .contains("statementTimeout: 15s");
    }

    @Test
    void wrongSettingsAreNotPrinted() throws IOException {
        Files.writeString(config, "nope: 1\n");
        CommandRun run = CommandRun.of("config", "print", "--config", config.toString());
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).startsWith("myriarchd: the settings in ");
    }
}
