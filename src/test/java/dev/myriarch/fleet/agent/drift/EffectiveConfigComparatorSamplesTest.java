package dev.myriarch.fleet.agent.drift;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.agent.ConfigProof;
import dev.myriarch.fleet.agent.ConfigProof.Result;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.redaction.ConfigText;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.lib.yaml.CanonicalYaml;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.testing.Samples;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.TestRedactor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares public collector configurations with what the real collector makes of them: each file as
 * it is, and reduced to the components of the test collector. The files name outside hosts and
 * directories, so they go through {@code print-config}, which starts no component. {@code
 * EffectiveConfigCollectorTest} shows that this prints what a collector reports.
 */
class EffectiveConfigComparatorSamplesTest {
    private static final SecretRedactor REDACTOR = TestRedactor.create();

    private static final Map<String, Set<String>> TYPES =
            Map.of(
                    "receivers",
                            Set.of(
                                    "otlp",
                                    "nop",
                                    "filelog",
                                    "file_log",
                                    "hostmetrics",
                                    "host_metrics"),
                    "processors",
                            Set.of(
                                    "batch",
                                    "memory_limiter",
                                    "attributes",
                                    "filter",
                                    "resource",
                                    "transform"),
                    "exporters",
                            Set.of("debug", "nop", "otlp", "otlp_grpc", "otlphttp", "otlp_http"),
                    "extensions", Set.of("health_check", "file_storage"));

    @TempDir Path directory;

    private final Map<String, Integer> counts = new TreeMap<>();
    private final List<String> differing = new ArrayList<>();

    @Test
    void noSampleDiffersFromWhatTheCollectorMakesOfIt() throws IOException {
        Skip.unless(
                Boolean.getBoolean("samples.collector"),
                getClass(),
                "it runs the collector several hundred times; set -Dsamples.collector=true");
        TestCollector collector = TestCollector.in(directory, getClass());
        List<Path> samples;
        try (Stream<Path> files = Files.list(Samples.folder("collector-configs", getClass()))) {
            samples = files.filter(file -> file.toString().endsWith(".yaml")).sorted().toList();
        }
        for (Path sample : samples) {
            String text = Files.readString(sample);
            check("whole", sample, text, collector);
            Optional<Value.Mapping> tree = ConfigText.parse(text);
            if (tree.isPresent() && !check("reduced", sample, reduced(tree.get()), collector)) {
                for (String single : singleComponents(tree.get())) {
                    check("single component", sample, single, collector);
                }
            }
        }
        System.out.println(samples.size() + " samples: " + counts);
        assertThat(differing).isEmpty();
        assertThat(counts.get("reduced verified")).isGreaterThan(samples.size() / 4);
    }

    /** False when the collector rejects the configuration. */
    private boolean check(String form, Path sample, String offer, TestCollector collector) {
        Optional<String> report = collector.print(offer);
        if (report.isEmpty()) {
            counts.merge(form + " rejected", 1, Integer::sum);
            return false;
        }
        ConfigProof proof =
                EffectiveConfigComparator.compare(
                        ConfigHash.of(new byte[] {1}),
                        OfferedConfig.of(offer, REDACTOR),
                        ConfigHash.of(new byte[] {2}),
                        REDACTOR.readConfig(report.get()).tree());
        counts.merge(form + " " + proof.result().text(), 1, Integer::sum);
        String line =
                "%s (%s): %s %s %s"
                        .formatted(
                                sample.getFileName(),
                                form,
                                proof.differences(),
                                proof.reason(),
                                proof.leftOut());
        if (proof.result() == Result.DIFFERS) {
            differing.add(line);
        } else if (proof.result() != Result.VERIFIED) {
            System.out.println(proof.result().text() + " " + line);
        }
        return true;
    }

    /** A pipeline that loses all receivers or exporters gets {@code nop}. */
    private static String reduced(Value config) {
        Map<String, Value> kept = new LinkedHashMap<>();
        for (String section : TYPES.keySet()) {
            Map<String, Value> components =
                    new LinkedHashMap<>(config.at(section).entriesOrEmpty());
            components.keySet().removeIf(id -> !isKnown(section, id));
            if (isKnown(section, "nop")) {
                components.put("nop", Value.emptyMapping());
            }
            kept.put(section, new Value.Mapping(components));
        }
        Value service = config.at("service");
        Map<String, Value> pipelines = new LinkedHashMap<>();
        service.at("pipelines")
                .entriesOrEmpty()
                .forEach((name, pipeline) ->
                        pipelines.put(
                                name,
                                new Value.Mapping(
                                        Map.of(
                                                "receivers", known(pipeline, "receivers"),
                                                "processors", known(pipeline, "processors"),
                                                "exporters", known(pipeline, "exporters")))));
        kept.put(
                "service",
                new Value.Mapping(
                        Map.of(
                                "pipelines", new Value.Mapping(pipelines),
                                "extensions", known(service, "extensions"),
                                "telemetry", service.at("telemetry"))));
        return new String(CanonicalYaml.write(new Value.Mapping(kept)), UTF_8);
    }

    private static List<String> singleComponents(Value config) {
        Value minimal = ConfigText.parse("service: {pipelines: {logs: {}}}").orElseThrow();
        List<String> configs = new ArrayList<>();
        for (String section : TYPES.keySet()) {
            config.at(section)
                    .entriesOrEmpty()
                    .forEach((id, settings) -> {
                        if (isKnown(section, id)) {
                            configs.add(
                                    reduced(
                                            new Value.Mapping(
                                                    Map.of(
                                                            section,
                                                            new Value.Mapping(Map.of(id, settings)),
                                                            "service",
                                                            minimal.at("service")))));
                        }
                    });
        }
        return configs;
    }

    private static Value known(Value parent, String section) {
        List<String> ids =
                parent.at(section).elementsOrEmpty().stream()
                        .map(ScalarComparator::text)
                        .filter(id -> isKnown(section, id))
                        .toList();
        return Value.ofTexts(ids.isEmpty() && isKnown(section, "nop") ? List.of("nop") : ids);
    }

    private static boolean isKnown(String section, String id) {
        return TYPES.getOrDefault(section, Set.of()).contains(id.split("/", 2)[0]);
    }
}
