package dev.myriarch.app.serverconfig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.myriarch.lib.settings.ConfigException;
import dev.myriarch.lib.settings.Problem;
import dev.myriarch.lib.settings.SecretFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigLoaderTest {
    private static final String PRODUCTION =
            """
            server:
              publicUrl: https://myriarch.example/
              tls: {terminatedUpstream: true}
            database:
              dsn: postgres://u:hunter2@h/d
            gitops:
              repoUrl: dir:/srv/fleet
            auth:
              bootstrapAdmin: {enabled: true, apiTokenFile: /run/secrets/token}
            """;

    @TempDir private Path folder;

    @Test
    void productionFileIsAccepted() {
        Config config = load(Mode.PRODUCTION, PRODUCTION, Map.of());
        assertThat(config.server().publicUrl()).isEqualTo("https://myriarch.example");
        assertThat(config.database().readDsn().orElseThrow().reveal())
                .isEqualTo("postgres://u:hunter2@h/d");
        assertThat(config.toString()).doesNotContain("hunter2");
        assertThat(config.opamp().timing().offlineAfter()).isEqualTo(Duration.ofSeconds(90));
    }

    /** These are settings of release 0.1.0. Ignoring one could turn off a control. */
    @ParameterizedTest
    @CsvSource({
        "artifacts.downloadTokenSecretFile",
        "artifacts.verify.oidcIssuer",
        "artifacts.verify.required",
        "auth.defaultRole",
        "auth.dev.enabled",
        "auth.dev.password",
        "auth.dev.username",
        "auth.oidc.issuer",
        "auth.oidc.roleMapping.sre",
        "auth.oidc.usernameClaim",
        "auth.sessionIdleTimeout",
        "auth.sessionLifetime",
        "executors.allowedUrls",
        "executors.secretHosts",
        "gitops.auth.sshKnownHostsFile",
        "gitops.caFile",
        "gitops.source",
        "opamp.acknowledgeCompression",
        "opamp.compression",
        "opamp.maxMessageBytes",
        "opamp.rebind",
        "releases.apiBaseUrl",
        "releases.changelogBaseUrl",
        "releases.repository"
    })
    void removedSettingIsRefusedAsKeyAndAsVariable(String setting) {
        String yaml =
                setting.replace(".", ": {")
                        + ": admin"
                        + setting.replaceAll("[^.]", "").replace('.', '}');
        assertThat(failure(Mode.DEVELOPMENT, yaml, Map.of()).problems())
                .singleElement()
                .satisfies(problem -> {
                    assertThat(setting).startsWith(problem.path());
                    assertThat(problem.message()).startsWith("unknown key");
                });

        String variable = ServerEnvironment.of(Map.of()).variable(setting);
        assertThat(failure(Mode.PRODUCTION, PRODUCTION, Map.of(variable, "admin")).problems())
                .singleElement()
                .asString()
                .startsWith(variable + ": no setting has this variable");
    }

    /** A variable that one of our programs, scripts or pages names may be exported in any shell. */
    @Test
    void noVariableOfTheProjectIsUnknownToTheServer() throws IOException {
        Pattern name = Pattern.compile("\\bMYRIARCH_[A-Z0-9_]*[A-Z0-9]\\b");
        Map<String, String> variables = new HashMap<>(Map.of("MYRIARCH_SERVER_TYPO", ""));
        for (String root : List.of("deploy", "docs", "examples", "scripts", "src/main")) {
            try (Stream<Path> files = Files.walk(Path.of(root))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    name.matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                            .results()
                            .forEach(found -> variables.put(found.group(), ""));
                }
            }
        }
        // The end of a here-document in the install command.
        variables.remove("MYRIARCH_TOKEN_END");
        // The Compose file reads it. On a server it is a mistake for server.listenAddr.
        variables.remove("MYRIARCH_PORT");

        assertThat(variables).containsKey("MYRIARCH_ENROLLMENT_TOKEN");
        assertThat(failure(Mode.DEVELOPMENT, "", variables).problems())
                .extracting(Problem::toString)
                .filteredOn(problem -> problem.contains("no setting has this variable"))
                .singleElement()
                .asString()
                .startsWith("MYRIARCH_SERVER_TYPO:");
    }

    @Test
    void everyProblemIsInOneError() {
        ConfigException failure =
                failure(
                        Mode.DEVELOPMENT,
                        """
                        server:
                          publicURL: https://x
                          maxBodyBytes: many
                        opamp: []
                        whatever: 1
                        """,
                        Map.of("MYRIARCH_SERVER_PUBLIC_URI", "x"));
        assertThat(failure.problems())
                .extracting(Problem::toString)
                .containsExactly(
                        "server.maxBodyBytes: must be an integer from 1024 to 67108864 (line 3,"
                                + " column 17)",
                        "server.publicURL: unknown key; did you mean publicUrl? (line 2, column 3)",
                        "opamp: must be a map of settings (line 4, column 8)",
                        "whatever: unknown key; known are artifacts, auth, database, dev, distributions,"
                                + " executors, gitops, ha, hosts, install, notifications, opamp,"
                                + " outbound, releases, retention, rollouts, server, telemetry, trust, ui"
                                + " (line 5, column 1)",
                        "MYRIARCH_SERVER_PUBLIC_URI: no setting has this variable; did you mean"
                                + " MYRIARCH_SERVER_PUBLIC_URL?");
        assertThat(failure)
                .hasMessageStartingWith("the configuration has 5 problems:\n  server.maxBodyBytes");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "server: {maxBodyBytes: \"4096\"} | server.maxBodyBytes",
                "server: {maxBodyBytes: 1.5} | server.maxBodyBytes",
                "server: {maxBodyBytes: 1} | server.maxBodyBytes",
                "server: {maxBodyBytes: 99999999999999999999} | server.maxBodyBytes",
                "server: {accessLog: yes please} | server.accessLog",
                "server: {accessLog: \"true\"} | server.accessLog",
                "server: {accessLog: 1} | server.accessLog",
                "server: {shutdownTimeout: 30} | server.shutdownTimeout",
                "server: {shutdownTimeout: 30 s} | server.shutdownTimeout",
                "server: {shutdownTimeout: -30s} | server.shutdownTimeout",
                "server: {shutdownTimeout: 0} | server.shutdownTimeout",
                "server: {listenAddr: 8080} | server.listenAddr",
                "server: {listenAddr: \"\"} | server.listenAddr",
                "server: {listenAddr: \":99999\"} | server.listenAddr",
                "server: {trustedProxies: 10.0.0.0/8} | server.trustedProxies",
                "server: {trustedProxies: [10]} | server.trustedProxies",
                "server: {trustedProxies: [10.0.0.0/33]} | server.trustedProxies",
                "server: {trustedProxies: [host/8]} | server.trustedProxies",
                "server: {publicUrl: ftp://x} | server.publicUrl",
                "server: {publicUrl: https://u:p@x} | server.publicUrl",
                "server: {publicUrl: https://x/?a=b} | server.publicUrl",
                "server: {publicUrl: [a]} | server.publicUrl",
                "server: {tls: {minVersion: \"1.1\"}} | server.tls.minVersion",
                "server: {tls: {certFile: a}} | server.tls",
                "server: {tls: {certFile: a, keyFile: b, terminatedUpstream: true}} |"
                        + " server.tls.terminatedUpstream",
                "server: {tls: {clientCaFile: a}} | server.tls.clientCaFile",
                "server: {metricsListenAddr: \"127.0.0.1:8080\"} | server.metricsListenAddr",
                "ha: {leaderSessionTimeout: 9s} | ha.leaderSessionTimeout",
                "ha: {heartbeatInterval: 11s} | ha.heartbeatInterval",
                "ha: {replicaTimeout: 15s} | ha.replicaTimeout",
                "ha: {replicaId: a b} | ha.replicaId",
                "retention: {audit: 59m} | retention.audit",
                "artifacts: {agentBaseUrls: [\"https://x\", \"https://x/y\"]} |"
                        + " artifacts.agentBaseUrls",
                "artifacts: {agentBaseUrls: [\"https://x//\"]} | artifacts.agentBaseUrls",
                "artifacts: {agentBaseUrls: [\"\"]} | artifacts.agentBaseUrls",
                "artifacts: {agentBaseUrls: [\"ws://x\"]} | artifacts.agentBaseUrls",
                "artifacts: {agentBaseUrls: [\"https://u@x\"]} | artifacts.agentBaseUrls",
                "retention: {unreferencedConfig: 1s} | retention.unreferencedConfig",
                "opamp: {listenAddr: 4320} | opamp.listenAddr",
                "opamp: {listenAddr: \":8080\"} | opamp.listenAddr",
                "{server: {metricsListenAddr: \":9090\"}, opamp: {listenAddr: \"127.0.0.1:9090\"}} | opamp.listenAddr",
                "opamp: {onMainListener: false} | opamp.onMainListener",
                "opamp: {trustedProxies: [10.0.0.0/8]} | opamp.trustedProxies",
                "opamp: {listenAddr: \":4320\", trustedProxies: [host]} | opamp.trustedProxies",
                "opamp: {publicUrl: wss://x} | opamp.publicUrl",
                "opamp: {publicUrl: https://x/v1/opamp} | opamp.publicUrl",
                "opamp: {path: v1} | opamp.path",
                "opamp: {path: /api/v1} | opamp.path",
                "opamp: {offlineAfter: 30s} | opamp.offlineAfter",
                "opamp: {enrollmentTokens: [{name: a}]} | opamp.enrollmentTokens[0].tokenFile",
                "opamp: {enrollmentTokens: [{name: A b}]} | opamp.enrollmentTokens[0].name",
                "opamp: {enrollmentTokens: [{name: a}, {name: a}]} |"
                        + " opamp.enrollmentTokens[1].name",
                "opamp: {enrollmentTokens: [{expiresAt: soon}]} |"
                        + " opamp.enrollmentTokens[0].expiresAt",
                "opamp: {requireClientCert: true} | opamp.requireClientCert",
                "{server: {trustedProxies: [10.0.0.0/8]}, opamp: {clientCertHeader: X-Cert}} |"
                        + " opamp.clientCertHeader",
                "{server: {tls: {clientCaFile: a}}, opamp: {clientCertHeader: X-Cert}} |"
                        + " opamp.clientCertHeader",
                "{server: {trustedProxies: [10.0.0.0/8], tls: {clientCaFile: a}},"
                        + " opamp: {clientCertHeader: X Cert}} | opamp.clientCertHeader",
                "gitops: {repoUrl: http://x} | gitops.repoUrl",
                "gitops: {repoUrl: https://u:p@x/y} | gitops.repoUrl",
                "gitops: {repoUrl: ssh://u:p@x/y, auth: {sshKeyFile: /k, knownHostsFile: /h}} |"
                        + " gitops.repoUrl",
                "gitops: {repoUrl: ssh://git@x/y} | gitops.auth",
                "gitops: {repoUrl: \"git@x:y\"} | gitops.auth",
                "gitops: {path: a/../../b} | gitops.path",
                "gitops: {branch: \" \"} | gitops.branch",
                "auth: {sessionTtl: 13h} | auth.sessionTtl",
                "auth: {bootstrapAdmin: {enabled: true}} | auth.bootstrapAdmin",
                "auth: {oidc: {defaultRole: root}} | auth.oidc.defaultRole",
                "auth: {oidc: {roleMapping: {root: [a]}}} | auth.oidc.roleMapping.root",
                "auth: {oidc: {enabled: true, clientId: x}} | auth.oidc.issuerUrl",
                "auth: {oidc: {enabled: true, clientId: x}} | auth.oidc",
                "auth: {devLogin: {users: [{username: a, password: b, role: root}]}} |"
                        + " auth.devLogin.users[0].role",
                "dev: {seedEnrollmentToken: myre_short} | dev.seedEnrollmentToken",
                "rollouts: {defaultTimezone: Mars} | rollouts.defaultTimezone",
                "rollouts: {authorAliases: {a@x: [ada]}} | rollouts.authorAliases",
                "rollouts: {authorAliases: {a@x: [c@x], b@x: [C@x]}} | rollouts.authorAliases",
                "install: {platforms: [linux]} | install.platforms",
                "gitops: {repoUrl: 'https://git_server/x'} | gitops.repoUrl",
                "executors: {secretEnvHosts: {a: b}} | executors.secretEnvHosts.a",
                "executors: {secrets: {a: b}} | executors.secrets.a",
                "executors: {allowedWebhookHosts: ['*']} | executors.allowedWebhookHosts",
                "executors: {allowedWebhookHosts: ['']} | executors.allowedWebhookHosts",
                "executors: {allowedWebhookHosts: ['https://x/y']} | executors.allowedWebhookHosts",
                "executors: {allowedWebhookHosts: ['*.x:80']} | executors.allowedWebhookHosts",
                "executors: {secretEnvHosts: {a: ['x/']}} | executors.secretEnvHosts.a",
                "executors: {secretFileHosts: {a: ['x y']}} | executors.secretFileHosts.a",
                "executors: {secrets: {a: {allowedHosts: ['']}}} | executors.secrets.a.allowedHosts",
                "auth: {oidc: {roleMapping: {admin: ['']}}} | auth.oidc.roleMapping.admin",
                "auth: {oidc: {roleMapping: {users: {viewer: [' ']}}}} |"
                        + " auth.oidc.roleMapping.users.viewer",
                "artifacts: {verify: {certificateIdentityRegexp: '^($'}} |"
                        + " artifacts.verify.certificateIdentityRegexp",
                "artifacts: {verify: {certificateIdentityRegexp: '^https://github.com/a/'}} |"
                        + " artifacts.verify.certificateIdentityRegexp",
                "executors: {secrets: {a: {host: b}}} | executors.secrets.a.host",
                "notifications: {channels: [{name: a}]} | notifications.channels[0].urlFile",
                "notifications: {channels: [{nam: a, urlFile: b}]} | notifications.channels[0].nam",
                "notifications: {channels: [a]} | notifications.channels[0]",
            })
    void wrongValueIsAProblemOfItsKey(String yaml, String path) {
        assertThat(failure(Mode.DEVELOPMENT, yaml, Map.of()).problems())
                .extracting(Problem::path)
                .contains(path);
    }

    @Test
    void mainListenerWithoutAgentsNeedsTheirUrl() {
        Map<String, String> variables =
                Map.of(
                        "MYRIARCH_OPAMP_LISTEN_ADDR",
                        ":4320",
                        "MYRIARCH_OPAMP_ON_MAIN_LISTENER",
                        "false");

        assertThat(failure(Mode.PRODUCTION, PRODUCTION, variables).problems())
                .extracting(Problem::path)
                .containsExactly("opamp.publicUrl");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "MYRIARCH_SERVER_PUBLIC_URL | http://x | server.publicUrl",
                "MYRIARCH_SERVER_TLS_TERMINATED_UPSTREAM | false | server.tls",
                "MYRIARCH_AUTH_DEV_LOGIN_ENABLED | true | auth.devLogin.enabled",
                "MYRIARCH_AUTH_COOKIE_SECURE | false | auth.cookieSecure",
                "MYRIARCH_DEV_INSTALL_BUNDLE_DIR | /tmp | dev.installBundleDir",
                "MYRIARCH_AUTH_BOOTSTRAP_ADMIN_ENABLED | false | auth",
                "MYRIARCH_OPAMP_REQUIRE_ENROLLMENT_TOKEN | false | opamp.requireEnrollmentToken",
                "MYRIARCH_OPAMP_PUBLIC_URL | http://x | opamp.publicUrl",
                "MYRIARCH_OPAMP_ENABLE_COMPRESSION | true | opamp.enableCompression",
                "MYRIARCH_GITOPS_REPO_URL | http://x/y | gitops.repoUrl",
                "MYRIARCH_ARTIFACTS_SOURCE_BASE_URL | http://x | artifacts.sourceBaseUrl",
                "MYRIARCH_ARTIFACTS_AGENT_BASE_URLS | https://x,http://y | artifacts.agentBaseUrls",
                "MYRIARCH_DATABASE_DSN | '' | database.dsn",
            })
    void productionRefusesWhatIsUnsafe(String variable, String value, String path) {
        assertThat(failure(Mode.PRODUCTION, PRODUCTION, Map.of(variable, value)).problems())
                .singleElement()
                .extracting(Problem::path)
                .isEqualTo(path);
    }

    @ParameterizedTest
    @CsvSource({
        "MYRIARCH_OPAMP_ENABLE_COMPRESSION, true, MYRIARCH_OPAMP_ALLOW_UNBOUNDED_COMPRESSION",
        "MYRIARCH_ARTIFACTS_AGENT_BASE_URLS, http://x,"
                + " MYRIARCH_ARTIFACTS_ALLOW_INSECURE_AGENT_BASE_URLS",
    })
    void acknowledgedRiskIsAccepted(String variable, String value, String acknowledgement) {
        Map<String, String> variables = Map.of(variable, value, acknowledgement, "true");
        assertThat(load(Mode.PRODUCTION, PRODUCTION, variables).mode()).isEqualTo(Mode.PRODUCTION);
    }

    @Test
    void emptyProductionConfigurationSaysAllThatIsMissing() {
        assertThat(failure(Mode.PRODUCTION, "", Map.of()).problems())
                .extracting(Problem::path)
                .containsExactly(
                        "server.publicUrl", "server.tls", "database.dsn", "gitops.repoUrl", "auth");
    }

    @Test
    void referencesArePutIn() {
        Config config =
                load(
                        Mode.DEVELOPMENT,
                        """
                        server:
                          maxBodyBytes: ${BYTES}
                          publicUrl: "http://${HOST:-localhost}:${PORT:-80}"
                          accessLog: "${LOG}"
                        gitops:
                          branch: "$${HOST}-$1-${EMPTY:-main}"
                        """,
                        Map.of("BYTES", "4096", "PORT", "81", "LOG", "false", "EMPTY", ""));
        assertThat(config.server().http().maxBodyBytes()).isEqualTo(4096);
        assertThat(config.server().publicUrl()).isEqualTo("http://localhost:81");
        assertThat(config.server().accessLog()).isFalse();
        assertThat(config.gitops().repository().branch()).isEqualTo("${HOST}-$1-main");
    }

    @Test
    void valueOfAVariableIsNotReadForReferences() {
        Config config =
                load(
                        Mode.DEVELOPMENT,
                        "gitops: {branch: \"${A}\"}",
                        Map.of("A", "${B}", "B", "wrong"));
        assertThat(config.gitops().repository().branch()).isEqualTo("${B}");
    }

    @Test
    void missingVariableIsOneProblem() {
        assertThat(
                        failure(Mode.DEVELOPMENT, "server: {maxBodyBytes: \"${NOPE}\"}", Map.of())
                                .problems())
                .singleElement()
                .hasToString(
                        "server.maxBodyBytes: the variable NOPE is not set; set it or write"
                                + " ${NOPE:-default}");
        assertThat(failure(Mode.DEVELOPMENT, "gitops: {branch: \"${a b}\"}", Map.of()).problems())
                .singleElement()
                .extracting(Problem::path)
                .isEqualTo("gitops.branch");
    }

    @Test
    void variablesOfOthersAreLeftAlone() {
        Map<String, String> variables = new HashMap<>();
        variables.put("MYRIARCH_DEV_POSTGRES_BIN", "/x");
        variables.put("MYRIARCH_EXEC_AWX_TOKEN", "x");
        variables.put("MYRIARCH_SERVICE_HOST", "10.0.0.1");
        variables.put("MYRIARCH_SERVICE_PORT", "8080");
        variables.put("MYRIARCH_SERVICE_PORT_HTTP", "8080");
        variables.put("MYRIARCH_PORT", "tcp://10.0.0.1:8080");
        variables.put("MYRIARCH_PORT_8080_TCP", "tcp://10.0.0.1:8080");
        variables.put("MYRIARCH_PORT_8080_TCP_ADDR", "10.0.0.1");
        variables.put("MYRIARCH_POSTGRES_SERVICE_HOST", "10.0.0.2");
        variables.put("MYRIARCH_POSTGRES_PORT_5432_TCP_PROTO", "tcp");
        variables.put("PATH", "/bin");
        assertThat(load(Mode.DEVELOPMENT, "", variables))
                .isEqualTo(load(Mode.DEVELOPMENT, "", Map.of()));
        variables.put("MYRIARCH_PORT", "8080");
        assertThat(failure(Mode.DEVELOPMENT, "", variables).problems())
                .singleElement()
                .extracting(Problem::path)
                .isEqualTo("MYRIARCH_PORT");
    }

    @Test
    void underscoresOfAVariableDoNotCount() {
        for (String name : List.of("MYRIARCH_SERVER_PUBLICURL", "MYRIARCH_SERVER_PUBLIC_URL")) {
            assertThat(load(Mode.DEVELOPMENT, "", Map.of(name, "http://x")).server().publicUrl())
                    .isEqualTo("http://x");
        }
        Map<String, String> both =
                Map.of("MYRIARCH_SERVER_PUBLICURL", "a", "MYRIARCH_SERVER_PUBLIC_URL", "b");
        assertThat(failure(Mode.DEVELOPMENT, "", both).problems())
                .extracting(Problem::toString)
                .contains(
                        "MYRIARCH_SERVER_PUBLICURL: is the same setting as"
                                + " MYRIARCH_SERVER_PUBLIC_URL; set one of them");
    }

    @Test
    void secretsThatStandInTheFileAreKnown() throws IOException {
        Path file =
                write(
                        "written.yaml",
                        """
                        database: {dsn: "postgres://u:${PASSWORD}@h/d"}
                        gitops: {webhookSecret: hunter2}
                        auth: {devLogin: {users: [{username: a, password: b}]}}
                        """);
        ConfigLoader loader = new ConfigLoader(Mode.DEVELOPMENT, Map.of("PASSWORD", "x"));
        assertThat(loader.secrets(Optional.of(file)).written())
                .containsExactly("gitops.webhookSecret", "auth.devLogin.users[0].password");
    }

    @Test
    void settingWithoutEffectIsRefusedInProduction() {
        String yaml = PRODUCTION + "ui: {languages: [en]}\n";
        assertThat(failure(Mode.PRODUCTION, yaml, Map.of()).problems())
                .singleElement()
                .hasToString(
                        "ui.languages: has no effect in this version, so leave it out: the pages are in"
                                + " English");
        assertThat(load(Mode.DEVELOPMENT, yaml, Map.of()).ui().languages()).containsExactly("en");
    }

    @Test
    void nothingBehindAKeyIsTheDefault() {
        assertThat(load(Mode.DEVELOPMENT, "server:\n  publicUrl:\nopamp:\n", Map.of()))
                .isEqualTo(load(Mode.DEVELOPMENT, "# empty\n", Map.of()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a: [", "- a", "text", "a: 1\n---\nb: 2", "server: {}\nserver: {}"})
    void textThatIsNoSingleMapIsRefused(String yaml) {
        assertThat(failure(Mode.DEVELOPMENT, yaml, Map.of()).problems()).hasSize(1);
    }

    @Test
    void databaseSectionLoadsAlone() throws IOException {
        Path file =
                write(
                        "myriarchd.yaml",
                        """
                        server: {publicUrl: "${NOT_HERE}", unknown: 1}
                        database: {dsn: "postgres://u:${PASSWORD}@h/d"}
                        """);
        Map<String, String> variables =
                Map.of(
                        "PASSWORD",
                        "pw",
                        "MYRIARCH_DATABASE_MAX_CONNS",
                        "7",
                        "MYRIARCH_SERVER_NOT_A_KEY",
                        "x");
        DatabaseConfig database =
                new ConfigLoader(Mode.PRODUCTION, variables).loadDatabase(Optional.of(file));
        assertThat(database.maxConns()).isEqualTo(7);
        assertThat(database.readDsn().orElseThrow().reveal()).isEqualTo("postgres://u:pw@h/d");
        ConfigLoader wrong =
                new ConfigLoader(Mode.PRODUCTION, Map.of("MYRIARCH_DATABASE_DNS", "x"));
        assertThat(
                        catchThrowableOfType(
                                ConfigException.class, () -> wrong.loadDatabase(Optional.empty())))
                .hasMessageContaining("did you mean MYRIARCH_DATABASE_DSN?");
    }

    @Test
    void variableThatSharesOnlyItsSectionWithASettingGetsNoSuggestion() {
        ConfigLoader wrong =
                new ConfigLoader(Mode.PRODUCTION, Map.of("MYRIARCH_DATABASE_HOST", "x"));

        assertThat(
                        catchThrowableOfType(
                                ConfigException.class, () -> wrong.loadDatabase(Optional.empty())))
                .hasMessageContaining("MYRIARCH_DATABASE_HOST")
                .hasMessageNotContaining("did you mean");
    }

    @Test
    void secretsComeFromTheirFiles() throws IOException {
        Path dsn = write("dsn", "  postgres://u:p@h/d\n");
        Path file = write("myriarchd.yaml", "database: {dsnFile: \"%s\"}\n".formatted(dsn));
        ConfigLoader loader = new ConfigLoader(Mode.DEVELOPMENT, Map.of());
        assertThat(loader.load(file).database().readDsn().orElseThrow().reveal())
                .isEqualTo("postgres://u:p@h/d");
        assertThat(loader.secrets(Optional.of(file)).files())
                .containsExactly(new SecretFile("database.dsnFile", dsn));
    }

    @Test
    void secretFileThatIsEmptyMissingOrLargeIsAProblemOfItsKey() throws IOException {
        List<Path> files =
                List.of(
                        write("empty", " \n"),
                        folder.resolve("missing"),
                        write("large", "x".repeat(70_000)),
                        folder);
        for (Path file : files) {
            SecretFile secret = new SecretFile("gitops.auth.tokenFile", file);
            assertThat(catchThrowableOfType(ConfigException.class, secret::read).problems())
                    .singleElement()
                    .satisfies(problem -> {
                        assertThat(problem.path()).isEqualTo("gitops.auth.tokenFile");
                        assertThat(problem.message()).contains(file.toString());
                    });
        }
    }

    @Test
    void fileThatIsNotThereIsNamed() {
        Path missing = folder.resolve("missing.yaml");
        ConfigLoader loader = new ConfigLoader(Mode.DEVELOPMENT, Map.of());
        assertThat(catchThrowableOfType(ConfigException.class, () -> loader.load(missing)))
                .hasMessageContaining(missing + " does not exist");
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    private static Config load(Mode mode, String yaml, Map<String, String> variables) {
        return new ConfigLoader(mode, variables).load(yaml);
    }

    private static ConfigException failure(Mode mode, String yaml, Map<String, String> variables) {
        return catchThrowableOfType(ConfigException.class, () -> load(mode, yaml, variables));
    }
}
