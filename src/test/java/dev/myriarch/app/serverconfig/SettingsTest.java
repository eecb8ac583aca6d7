package dev.myriarch.app.serverconfig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.myriarch.lib.settings.Decoding;
import dev.myriarch.lib.settings.Environment;
import dev.myriarch.lib.settings.ListenAddress;
import dev.myriarch.lib.settings.Section;
import dev.myriarch.lib.settings.Setting;
import dev.myriarch.lib.settings.SettingProblems;
import dev.myriarch.lib.settings.SettingsYaml;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlNode.MappingNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every key, one by one. */
class SettingsTest {
    /** Where adding one or a letter to the default gives nothing valid. */
    private static final Map<String, String> OTHERS =
            Map.ofEntries(
                    Map.entry("hosts.connection.url", "https://new.example.com"),
                    Map.entry("server.listenAddr", "\"127.0.0.1:1\""),
                    Map.entry("server.metricsListenAddr", "\"[::1]:1\""),
                    Map.entry("opamp.listenAddr", "\"127.0.0.1:2\""),
                    Map.entry("server.tls.minVersion", "\"1.3\""),
                    Map.entry("ha.heartbeatInterval", "9s"),
                    Map.entry("auth.oidc.defaultRole", "viewer"),
                    Map.entry("auth.oidc.fleetScopes", "[{group: x}]"),
                    Map.entry("auth.devLogin.users", "[{username: x}]"),
                    Map.entry("opamp.enrollmentTokens", "[{name: x}]"),
                    Map.entry("auth.oidc.clientAuthMethod", "client_secret_post"),
                    Map.entry("artifacts.relays", "off"),
                    Map.entry("rollouts.authorAliases", "{a@example.com: [b@example.com]}"),
                    Map.entry("executors.secrets", "{a: {env: x}}"),
                    Map.entry("executors.secretEnvHosts", "{a: [x]}"),
                    Map.entry("executors.secretFileHosts", "{a: [x]}"),
                    Map.entry(
                            "distributions", "[{name: x, baseUrl: 'https://x', publicKeyFile: x}]"),
                    Map.entry("hosts.secrets", "[{name: x, file: x, fleets: [x]}]"),
                    Map.entry("notifications.channels", "[{name: x}]"),
                    Map.entry("telemetry.logLevel", "warn"),
                    Map.entry("telemetry.logFormat", "text"),
                    Map.entry("ui.accent", "red"));

    @Test
    void defaultsEqualTheShippedFile() {
        assertThat(decode(ConfigLoader.defaultFile(), Map.of())).isEqualTo(decode("", Map.of()));
    }

    @Test
    void shippedFileHasEveryKeyAndNoOther() {
        MappingNode file = SettingsYaml.parse(ConfigLoader.defaultFile()).orElseThrow();
        List<String> paths = ConfigLoader.settings().stream().map(Setting::path).toList();
        List<String> inFile = new ArrayList<>();
        collect("", file, paths, inFile);
        assertThat(inFile).containsExactlyInAnyOrderElementsOf(paths);
    }

    private static void collect(
            String prefix, MappingNode mapping, List<String> settings, List<String> found) {
        for (YamlNode.Entry entry : mapping.entries()) {
            String path = prefix + entry.name();
            if (entry.value() instanceof MappingNode below && !settings.contains(path)) {
                collect(path + ".", below, settings, found);
            } else {
                found.add(path);
            }
        }
    }

    @Test
    void developmentDefaultsAreAccepted() {
        Config config = new ConfigLoader(Mode.DEVELOPMENT, Map.of()).load();
        assertThat(config.server().listenAddr()).isEqualTo(new ListenAddress("127.0.0.1", 8080));
        assertThat(config.server().metricsListenAddr()).isEmpty();
        assertThat(config.server().publicUrl()).isEqualTo("http://localhost:8080");
        assertThat(config.auth().devLogin().enabled()).isTrue();
        assertThat(config.opamp().admission().requireEnrollmentToken()).isTrue();
        assertThat(config.telemetry().logFormat()).isEqualTo("text");
        assertThat(config.database().readDsn()).isEmpty();
    }

    @Test
    void everyUnusedSettingOrSectionIsThere() {
        List<String> paths = ConfigLoader.settings().stream().map(Setting::path).toList();
        assertThat(UnusedSettings.names())
                .allSatisfy(name ->
                        assertThat(paths)
                                .as(name)
                                .anyMatch(
                                        path -> path.equals(name) || path.startsWith(name + ".")));
    }

    @Test
    void noTwoSettingsHaveTheSameVariable() {
        assertThat(settingsWithVariable().map(setting -> setting.variable().replace("_", "")))
                .doesNotHaveDuplicates();
    }

    static Stream<Setting> settings() {
        return ConfigLoader.settings().stream();
    }

    static Stream<Setting> settingsWithVariable() {
        return settings().filter(setting -> !setting.variable().isEmpty());
    }

    @ParameterizedTest
    @MethodSource("settings")
    void valueOfTheFileArrives(Setting setting) {
        assertThat(decode(yaml(setting.path(), other(setting)), Map.of()))
                .isNotEqualTo(decode("", Map.of()));
    }

    @ParameterizedTest
    @MethodSource("settingsWithVariable")
    void variableArrivesAndBeatsTheFile(Setting setting) {
        String value = other(setting).replaceAll("[\\[\\]\"]", "");
        String text = setting.path().endsWith("etricsListenAddr") ? "127.0.0.1:1" : value;
        Config expected = decode(yaml(setting.path(), inYaml(setting, text)), Map.of());
        assertThat(decode("", Map.of(setting.variable(), text))).isEqualTo(expected);
        assertThat(decode(ConfigLoader.defaultFile(), Map.of(setting.variable(), text)))
                .isEqualTo(expected);
    }

    private static String inYaml(Setting setting, String text) {
        return switch (setting.type()) {
            case "text" -> '"' + text + '"';
            case "list" -> "[" + text + "]";
            default -> text;
        };
    }

    private static String other(Setting setting) {
        String own = OTHERS.get(setting.path());
        if (own != null) {
            return own;
        }
        return switch (setting.type()) {
            case "text" -> "\"other\"";
            case "integer" -> Long.toString(Long.parseLong(setting.fallback()) + 1);
            case "boolean" -> Boolean.toString(!Boolean.parseBoolean(setting.fallback()));
            case "duration" -> setting.fallback() + "1s";
            case "list" -> "[other]";
            case "map" -> "{a: other}";
            default -> throw new AssertionError("unknown type " + setting.type());
        };
    }

    private static String yaml(String path, String value) {
        StringBuilder yaml = new StringBuilder();
        String indent = "";
        for (String key : path.split("\\.")) {
            yaml.append(yaml.isEmpty() ? "" : "\n").append(indent).append(key).append(':');
            indent += "  ";
        }
        return yaml.append(' ').append(value).append('\n').toString();
    }

    /** Without the rules between settings. */
    private static Config decode(String yaml, Map<String, String> variables) {
        SettingProblems problems = new SettingProblems();
        Environment environment = ServerEnvironment.of(variables);
        Optional<MappingNode> file = SettingsYaml.parse(yaml);
        Section root = Section.root(new Decoding(environment, problems), file.stream().toList());
        Config config = Config.decode(Mode.PRODUCTION, root);
        root.reportUnknown();
        environment.reportUnknown(ServerEnvironment.PREFIX, problems);
        assertThatCode(problems::throwIfAny).doesNotThrowAnyException();
        return config;
    }
}
