package dev.myriarch.myrctl.fix;

import dev.myriarch.delivery.edit.blueprint.FragmentLines;
import dev.myriarch.delivery.edit.yaml.Documents;
import dev.myriarch.delivery.edit.yaml.Documents.Document;
import dev.myriarch.delivery.edit.yaml.SourceFile;
import dev.myriarch.delivery.edit.yaml.YamlEditor;
import dev.myriarch.delivery.edit.yaml.YamlLocation;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.format.FormatException;
import dev.myriarch.lib.yaml.format.YamlListAppender;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A defect in the blueprints that an earlier {@code myrctl init} wrote. Each is recognized by the
 * generated values, so a setting that the user chose stays.
 */
public enum StarterCorrection {
    LISTEN_ON_IPV6("brackets around ${env:POD_IP}, which an IPv6 address needs"),
    ORDERED_QUEUE(
            "num_consumers: 1, which keeps metrics in order; under load, each signal sends one request of 3 to 4 MB at a time, instead of ten of 256 KiB or more"),
    APPLICATION_INSTANCE(
            "the processor transform/instance, which gives an application separate series for each host");

    private static final String QUEUE_SIZE = "[[ mul .params.queueMiB 1048576 ]]";
    private static final String INSTANCE =
            """
            # Backends such as Prometheus identify an application by service.instance.id. Without one, its metrics
            # from all hosts would be one series.
            - name: application-instance
              config:
                processors:
                  transform/instance:
                    error_mode: ignore
                    metric_statements:
                      - context: resource
                        conditions:
                          - resource.attributes["service.instance.id"] == nil and resource.attributes["service.name"] != nil
                        statements:
                          - set(resource.attributes["service.instance.id"], resource.attributes["host.name"])
              lists:
                - path: service::pipelines::metrics::processors
                  add: [transform/instance]
            """;

    private final String text;

    StarterCorrection(String text) {
        this.text = text;
    }

    /** What the blueprint gains, and why. */
    public String text() {
        return text;
    }

    /** What a correction does to one blueprint. */
    public sealed interface Result {
        record NotNeeded() implements Result {}

        /** The YAML is written in a style that cannot be edited line by line. */
        record NotEditable() implements Result {}

        record Corrected(RepositoryFile file) implements Result {}
    }

    /**
     * @param files those of a valid repository
     */
    public Result plan(Collection<RepositoryFile> files, ObjectMeta blueprint) {
        Document document = new Documents(files).of(blueprint);
        return YamlLocation.of(document)
                .at("spec")
                .map(spec -> plan(document, spec))
                .orElse(new Result.NotNeeded());
    }

    private Result plan(Document document, YamlLocation spec) {
        return switch (this) {
            case LISTEN_ON_IPV6 ->
                    set(
                            below(spec, "config", "receivers", "otlp", "protocols")
                                    .filter(each ->
                                            endpoint(each).matches("\\$\\{env:POD_IP}:\\d+")),
                            "endpoint",
                            each -> "\"[" + endpoint(each).replace("}:", "}]:") + "\"");
            case ORDERED_QUEUE -> edit(unorderedQueues(spec), StarterCorrection::order);
            case APPLICATION_INSTANCE ->
                    lacksInstance(spec) ? addInstance(document) : new Result.NotNeeded();
        };
    }

    private static String endpoint(YamlLocation protocol) {
        return Documents.text(protocol.node(), "endpoint");
    }

    private static Stream<YamlLocation> unorderedQueues(YamlLocation spec) {
        return below(spec, "config", "exporters")
                .filter(exporter -> ofMetrics(spec, "exporters").contains(exporter.step()))
                .flatMap(exporter -> exporter.at("sending_queue").stream())
                .filter(queue -> Documents.text(queue.node(), "queue_size").equals(QUEUE_SIZE))
                .filter(queue -> queue.at("num_consumers").isEmpty())
                .filter(queue ->
                        queue.at("batch").filter(StarterCorrection::hasGeneratedSizes).isPresent());
    }

    private static boolean hasGeneratedSizes(YamlLocation batch) {
        Value settings = batch.node().toValue();
        return settings.at("min_size").equals(Value.of(262_144))
                && settings.at("max_size").equals(Value.of(4_000_000));
    }

    /** Without the larger batch, logs and traces would keep a tenth of their throughput. */
    private static void order(YamlEditor editor, YamlLocation queue) {
        editor.set(queue, Map.of("num_consumers", "1"));
        editor.set(queue.at("batch").orElseThrow(), Map.of("min_size", "3000000"));
    }

    private static boolean lacksInstance(YamlLocation spec) {
        return ofMetrics(spec, "processors").equals(List.of("memory_limiter", "resource/host"))
                && below(spec, "config", "processors", "resource/host", "attributes")
                        .anyMatch(action -> Documents.text(action.node(), "key").equals("own_host"))
                && spec.tree().noneMatch(each -> each.step().equals("transform/instance"));
    }

    private static Result addInstance(Document document) {
        SourceFile file = document.file();
        try {
            return new Result.Corrected(
                    file.with(
                            YamlListAppender.append(
                                    file.text(),
                                    FragmentLines.target(document, "fragments"),
                                    INSTANCE)));
        } catch (FormatException _) {
            return new Result.NotEditable();
        }
    }

    private static Result set(
            Stream<YamlLocation> found, String key, Function<YamlLocation, String> yaml) {
        return edit(found, (editor, map) -> editor.set(map, Map.of(key, yaml.apply(map))));
    }

    private static Result edit(
            Stream<YamlLocation> found, BiConsumer<YamlEditor, YamlLocation> change) {
        List<YamlLocation> maps = found.toList();
        if (maps.isEmpty()) {
            return new Result.NotNeeded();
        }
        YamlEditor editor = new YamlEditor(maps.getFirst().file());
        maps.forEach(map -> change.accept(editor, map));
        return editor.result().<Result>map(Result.Corrected::new).orElse(new Result.NotEditable());
    }

    private static List<String> ofMetrics(YamlLocation spec, String role) {
        return below(spec, "config", "service", "pipelines", "metrics", role)
                .map(YamlLocation::text)
                .toList();
    }

    private static Stream<YamlLocation> below(YamlLocation start, String... keys) {
        Optional<YamlLocation> found = Optional.of(start);
        for (String key : keys) {
            found = found.flatMap(each -> each.at(key));
        }
        return found.stream().flatMap(YamlLocation::children);
    }
}
