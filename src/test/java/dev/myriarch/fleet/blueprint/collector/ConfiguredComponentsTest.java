package dev.myriarch.fleet.blueprint.collector;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.yaml.CanonicalYaml;
import org.junit.jupiter.api.Test;

class ConfiguredComponentsTest {
    @Test
    void everyTypeIsThereOnce() {
        byte[] canonical =
                CanonicalYaml.write(
                        Json.read(
                                """
                                {"exporters": {"otlp/a": {"endpoint": "a:1"}, "otlp/b": {}, "debug": null},
                                 "receivers": {
                                   "filelog/two words": {
                                     "include": ["/var/log/a"], "note": "receivers:\\n  hostmetrics:\\n"},
                                   "filelog/a: b": {}},
                                 "extensions": {},
                                 "service": {"pipelines": {"logs": {"receivers": ["filelog/a"]}}}}
                                """));
        assertThat(ConfiguredComponents.of(canonical))
                .containsExactly("exporter/debug", "exporter/otlp", "receiver/filelog");
    }
}
