package dev.myriarch.updater.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.settings.ConfigException;
import dev.myriarch.lib.settings.IdentityPattern;
import dev.myriarch.lib.settings.Setting;
import dev.myriarch.testing.GoldenFiles;
import dev.myriarch.testing.SettingsPage;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class UpdaterSettingsTest {
    private static final String ENDPOINT = "MYRIARCH_UPDATER_SERVER_ENDPOINT";
    private static final String ADDRESS = "wss://fleet.example.com/v1/opamp";
    private static final Map<String, String> SERVER = Map.of(ENDPOINT, ADDRESS);

    private static final String INTRODUCTION =
            """
            # Configuration of the updater

            Every setting of `myriarch-updater`, with its type, its default and the variable that overrides
            it. What they are for is in [operate/updater.md](../operate/updater.md). This page is generated
            from the program; a test compares it.
            """;

    /** Where no letter or one more than the default is valid. */
    private static final Map<String, String> OTHERS =
            Map.ofEntries(
                    Map.entry("server.endpoint", "ws://10.0.0.1/v1/opamp"),
                    Map.entry("server.proxyUrl", "http://proxy:3128"),
                    Map.entry("stateDir", "/other"),
                    Map.entry("host.allow", "secrets"),
                    Map.entry("host.connectionDir", "/other"),
                    Map.entry("host.secretsDir", "/other"),
                    Map.entry("host.supervisorDir", "/other"),
                    Map.entry("host.updaterDir", "/other"),
                    Map.entry("update.installDir", "/other"),
                    Map.entry("update.supervisorStateDir", "/other"),
                    Map.entry("update.activation", "copy"),
                    Map.entry("update.minimumVersion", "0.149.0"),
                    Map.entry("host.minimumSupervisorVersion", "0.149.0"),
                    Map.entry("host.minimumUpdaterVersion", "1.2.0"),
                    Map.entry("host.updaterRepository", "https://github.com/example/myriarch"),
                    Map.entry("update.allowedUrlPrefixes", "https://mirror.example.com/a"),
                    Map.entry("update.certificateIdentityRegexp", "^other$"),
                    Map.entry("update.tufRepositoryUrl", "https://tuf.example.com"),
                    Map.entry("update.supervisorHealthUrl", "http://127.0.0.1:1/"),
                    Map.entry("update.collectorHealthUrl", "http://127.0.0.1:1/"),
                    Map.entry("container.seedPolicy", "image"),
                    Map.entry("container.healthListen", "127.0.0.1:1"),
                    Map.entry("relay.url", "http://10.0.0.1:1"),
                    Map.entry("relay.maxBytesPerSecond", "100000000"),
                    Map.entry("relay.listen", "127.0.0.1:1"));

    /** They are valid only together. */
    private static final Map<String, String> PARTNERS =
            Map.of(
                    "server.clientCertFile", "MYRIARCH_UPDATER_SERVER_CLIENT_KEY_FILE",
                    "server.clientKeyFile", "MYRIARCH_UPDATER_SERVER_CLIENT_CERT_FILE",
                    "container.seedBinary", "MYRIARCH_UPDATER_CONTAINER_SUPERVISOR_COMMAND",
                    "container.supervisorCommand", "MYRIARCH_UPDATER_CONTAINER_SEED_BINARY",
                    "relay.site", "MYRIARCH_UPDATER_RELAY_URL",
                    "relay.url", "MYRIARCH_UPDATER_RELAY_SITE");

    @Test
    void defaultsEqualTheShippedFile() {
        assertThat(read(UpdaterSettings.defaultFile(), SERVER)).isEqualTo(read("", SERVER));
    }

    static Stream<Setting> settings() {
        // A list of maps has no variable; OffersTest reads update.distributions.
        return UpdaterSettings.READER.settings().stream()
                .filter(each -> !each.variable().isEmpty())
                // It has no effect beside server.endpoint, and a test of its own.
                .filter(each -> !each.path().equals("server.endpointFile"));
    }

    @Test
    void theEndpointAndThePackageUrlsFollowTheEndpointFile(@TempDir Path folder)
            throws IOException {
        Path file = Files.writeString(folder.resolve("endpoint"), "wss://old.test/v1/opamp\n");
        Map<String, String> variables = Map.of(ENDPOINT + "_FILE", file.toString());
        ServerAccess server = read("", variables).server();
        Files.writeString(file, "wss://new.test:8443/v1/opamp");

        assertThat(server.current().route("/status"))
                .hasToString("https://new.test:8443/v1/opamp/status");
        assertThat(read("", variables).update().downloads().allowedUrlPrefixes())
                .containsExactly("https://new.test:8443/api/v1/artifacts/");
        assertThat(read("", with(variables, ENDPOINT, ADDRESS)).server().current().endpoint())
                .hasToString(ADDRESS);
        Files.writeString(file, "https://new.test");
        assertThatThrownBy(() -> read("", variables)).hasMessageContaining("server.endpointFile");
    }

    /** scripts/checks/windows shows that the defaults are accepted there. */
    @Test
    void aRelativeHostDirectoryIsRejectedAlsoWithoutAllowedPackages() {
        assertThatThrownBy(() -> read("host: {secretsDir: secrets}", SERVER))
                .hasMessageContaining("host.secretsDir: must be an absolute path");
    }

    @Test
    void anUnknownHostPackageIsRejected() {
        assertThatThrownBy(() -> read("host: {allow: [secrets, shell]}", SERVER))
                .hasMessageContaining("shell is not a host package");
    }

    @ParameterizedTest
    @MethodSource("settings")
    void everyVariableArrivesAndBeatsTheFile(Setting setting) {
        String value = OTHERS.getOrDefault(setting.path(), other(setting));
        Map<String, String> partner =
                PARTNERS.containsKey(setting.path())
                        ? Map.of(
                                PARTNERS.get(setting.path()),
                                setting.path().equals("relay.site") ? "http://partner" : "partner")
                        : Map.of();
        assertThat(read(UpdaterSettings.defaultFile(), with(partner, setting.variable(), value)))
                .isNotEqualTo(readLoosely(partner));
    }

    private static String other(Setting setting) {
        return switch (setting.type()) {
            case "text", "list" -> "other";
            case "integer" -> Long.toString(Long.parseLong(setting.fallback()) + 1);
            case "boolean" -> Boolean.toString(!Boolean.parseBoolean(setting.fallback()));
            case "duration" -> setting.fallback() + "1ms";
            default -> throw new AssertionError("unknown type " + setting.type());
        };
    }

    /** What a partner alone gives is an error, which differs from everything. */
    private static Object readLoosely(Map<String, String> variables) {
        try {
            return read("", with(variables, ENDPOINT, ADDRESS));
        } catch (ConfigException incomplete) {
            return incomplete;
        }
    }

    private static Map<String, String> with(
            Map<String, String> variables, String name, String value) {
        Map<String, String> all = new HashMap<>(SERVER);
        all.putAll(variables);
        all.put(name, value);
        return all;
    }

    @Test
    void packagesComeFromTheHostOfTheServerUnlessOthersAreNamed() {
        UpdaterSettings settings = read("", SERVER);
        assertThat(settings.update().downloads().allowedUrlPrefixes())
                .containsExactly("https://fleet.example.com:443/api/v1/artifacts/");
        assertThat(settings.server().origin()).isEqualTo("wss://fleet.example.com:443");
        assertThat(
                        read("server: {endpoint: 'ws://[::1]:8080/x'}", Map.of())
                                .update()
                                .downloads()
                                .allowedUrlPrefixes())
                .containsExactly("http://[::1]:8080/api/v1/artifacts/");
    }

    @Test
    void everythingThatIsWrongIsToldAtOnce() {
        assertThatThrownBy(() ->
                        read(
                                """
                                server: {endpoint: 'https://x', token: a, tokenFile: b}
                                stateDir: here
                                updat: {}
                                update: {binary: ../x, healthTimeout: 10s}
                                container: {seedBinary: /x}
                                relay: {site: a b, url: 'https://10.0.0.5:8485/x', maxBytesPerSecond: 9}
                                """,
                                Map.of("MYRIARCH_UPDATER_STATEDIRR", "x")))
                .hasMessageContaining("server.endpoint: must be a URL such as wss://")
                .hasMessageContaining("server.token: conflicts with server.tokenFile")
                .hasMessageContaining("stateDir: must be an absolute path, and not here")
                .hasMessageContaining("did you mean update?")
                .hasMessageContaining("update.binary: must be a file name")
                .hasMessageContaining(
                        "update.healthTimeout: is too short for 3 checks, one every 5s")
                .hasMessageContaining("container.supervisorCommand: is missing")
                .hasMessageContaining("relay.site: must be a site.id")
                .hasMessageContaining("relay.url: must have no path")
                .hasMessageContaining("relay.maxBytesPerSecond: is too low for 100 hosts")
                .hasMessageContaining("did you mean MYRIARCH_UPDATER_STATE_DIR?");
    }

    @ParameterizedTest
    @CsvSource({
        "^a$, ''",
        "^(a|b)$, ''",
        "^[|]$, ''",
        "a$, must begin",
        "^a, must begin",
        "^a|b$, the whole identity",
        "^a\\$, the whole identity",
        "^(?m)a$, must not have",
        "^(a$, not a valid regular expression",
    })
    void theIdentityOfSignersIsAWholePattern(String pattern, String problem) {
        assertThat(IdentityPattern.problem(pattern).orElse("")).contains(problem);
        assertThat(IdentityPattern.problem(pattern).isEmpty()).isEqualTo(problem.isEmpty());
    }

    @Test
    void nothingOfTheServersAddressCanCarryASecret() {
        for (String endpoint : List.of("wss://a:b@x/", "wss://x/?token=a", "wss://x/#a", "wss:x")) {
            assertThatThrownBy(() -> read("", Map.of(ENDPOINT, endpoint)))
                    .isInstanceOf(ConfigException.class);
        }
        assertThat(read("", SERVER).server().endpoint()).isEqualTo(URI.create(ADDRESS));
    }

    @Test
    void referencePageIsCurrent() {
        GoldenFiles.checkFile(
                Path.of("docs/reference/updater.md"),
                SettingsPage.of(
                        INTRODUCTION,
                        UpdaterSettings.READER.settings(),
                        UpdaterSettings.defaultFile()));
    }

    private static UpdaterSettings read(String yaml, Map<String, String> variables) {
        return UpdaterSettings.READER.parse(yaml, variables).settings();
    }
}
