package dev.myriarch.delivery.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.DefaultCollector;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.SupervisorFile;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** deploy/templates/supervisor.yaml is the source of every supervisor file that users get. */
class SupervisorFilesTest {
    /** The oldest supervisor that accepts the file of the web UI and the manual. */
    static final String OLDEST_VERSION = "0.161.0";

    /** Keys that depend on where the supervisor runs. */
    private static final List<String> LOCAL_KEYS =
            List.of(
                    "/server/endpoint",
                    "/agent/executable",
                    "/agent/args",
                    "/agent/passthrough_logs",
                    "/agent/description",
                    "/storage",
                    "/healthcheck");

    @Test
    void webUiAndManualMatchTheTemplateForTheDefaultVersion() throws IOException {
        for (String file :
                List.of(PublishedSupervisorFiles.ofWebUi(), PublishedSupervisorFiles.ofManual())) {
            assertThat(file).startsWith("# For supervisor " + OLDEST_VERSION + " or newer.");
            assertThat(settings(file))
                    .isEqualTo(template(OLDEST_VERSION))
                    .isEqualTo(template(DefaultCollector.VERSION));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "/capabilities/reports_remote_config, 0.160.0, 0.161.0",
        "/agent/collector_crash_log_snippet_kib, 0.157.0, 0.156.0",
        "/agent/automatic_config_rollback, 0.159.0, 0.158.0",
        "/agent/stop_grace_period, 0.164.1, 0.164.0"
    })
    void templateHasAKeyOnlyForVersionsThatKnowIt(String key, String with, String without) {
        assertThat(template(with)).containsKey(key);
        assertThat(template(without)).doesNotContainKey(key);
    }

    /**
     * The apply timer also runs while the previous collector stops, which a dead backend delays.
     */
    @Test
    void applyTimeoutCoversTheSlowestStopAndTheSlowestStart() {
        Value file = parse(SupervisorFile.render("0.164.1", Map.of("SITE_ID", "1")));

        assertThat(duration(file, "stop_grace_period").plus(duration(file, "bootstrap_timeout")))
                .isLessThanOrEqualTo(duration(file, "config_apply_timeout"));
    }

    private static Duration duration(Value file, String key) {
        return Duration.parse("PT" + ApiClient.text(file, "agent." + key));
    }

    static Map<String, Value> template(String version) {
        return settings(SupervisorFile.render(version, Map.of("ENDPOINT", "wss://example.com")));
    }

    /** The leaves of a file by path, without the local ones. */
    static Map<String, Value> settings(String file) {
        Map<String, Value> leaves = new TreeMap<>();
        collect("", parse(file), leaves);
        return leaves;
    }

    private static void collect(String path, Value value, Map<String, Value> leaves) {
        if (LOCAL_KEYS.contains(path)) {
            return;
        }
        if (value instanceof Value.Mapping(Map<String, Value> entries)) {
            entries.forEach((key, child) -> collect(path + "/" + key, child, leaves));
        } else {
            leaves.put(path, value);
        }
    }

    private static Value parse(String file) {
        return YamlReader.read(file, YamlLimits.defaults()).getFirst().toValue();
    }
}
