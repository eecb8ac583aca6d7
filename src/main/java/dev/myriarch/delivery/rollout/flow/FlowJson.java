package dev.myriarch.delivery.rollout.flow;

import dev.myriarch.delivery.rollout.flow.FlowSummary.Comparison;
import dev.myriarch.delivery.rollout.flow.FlowSummary.Figures;
import dev.myriarch.delivery.rollout.flow.FlowSummary.Group;
import dev.myriarch.delivery.rollout.flow.FlowSummary.Volume;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** The stored form of the results of targets and waves. */
public final class FlowJson {
    private FlowJson() {}

    public static Value write(WaveFlow flow) {
        return new Value.Mapping(
                Map.of(
                        "volumeDrop",
                        Value.of(flow.volumeDrop().orElse("")),
                        "failed",
                        Value.of(flow.failed()),
                        "summary",
                        write(flow.summary())));
    }

    public static WaveFlow readWave(JsonObject flow) {
        return new WaveFlow(
                flow.optionalText("volumeDrop").filter(text -> !text.isEmpty()),
                summary(flow.object("summary")),
                flow.has("failed") ? count(flow, "failed") : 0);
    }

    public static Value write(FlowSummary summary) {
        Map<String, Value> entries = new HashMap<>();
        entries.put("findings", list(summary.findings(), FlowJson::write));
        entries.put("components", list(summary.components(), FlowJson::write));
        entries.put("volumes", list(summary.volumes(), FlowJson::write));
        if (summary.bytes().agents() > 0) {
            entries.put("bytes", write(summary.bytes()));
        }
        return new Value.Mapping(entries);
    }

    private static Value write(ByteChange bytes) {
        return new Value.Mapping(
                Map.of(
                        "agents",
                        Value.of(bytes.agents()),
                        "before",
                        Value.of(bytes.before()),
                        "after",
                        Value.of(bytes.after()),
                        "variance",
                        Value.of(bytes.variance()),
                        "mixError",
                        Value.of(bytes.mixError()),
                        "unmeasured",
                        Value.ofTexts(List.copyOf(bytes.unmeasured())),
                        "inputs",
                        list(
                                List.copyOf(new TreeMap<>(bytes.inputs()).entrySet()),
                                each -> write(each.getKey(), each.getValue()))));
    }

    private static Value write(String signal, InputChange input) {
        return new Value.Mapping(
                Map.of(
                        "signal",
                        Value.of(signal),
                        "before",
                        Value.of(input.before()),
                        "after",
                        Value.of(input.after()),
                        "variance",
                        Value.of(input.variance())));
    }

    private static ByteChange bytes(JsonObject bytes) {
        Map<String, InputChange> inputs = new HashMap<>();
        if (bytes.has("inputs")) {
            bytes.objects("inputs")
                    .forEach(each ->
                            inputs.put(
                                    each.text("signal"),
                                    new InputChange(
                                            each.number("before"),
                                            each.number("after"),
                                            each.number("variance"))));
        }
        return new ByteChange(
                count(bytes, "agents"),
                bytes.number("before"),
                bytes.number("after"),
                bytes.number("variance"),
                bytes.number("mixError"),
                Set.copyOf(bytes.texts("unmeasured")),
                inputs);
    }

    public static FlowSummary readSummary(String json) {
        return summary(JsonObject.readStored(json, "the data flow of a target"));
    }

    private static FlowSummary summary(JsonObject summary) {
        return new FlowSummary(
                summary.objects("findings").stream().map(FlowJson::group).toList(),
                summary.objects("components").stream()
                        .map(each ->
                                new Comparison(
                                        key(each),
                                        figures(each.object("before")),
                                        figures(each.object("after"))))
                        .toList(),
                summary.objects("volumes").stream()
                        .map(each ->
                                new Volume(
                                        each.text("signal"),
                                        each.text("exporter"),
                                        each.number("before"),
                                        each.number("after")))
                        .toList(),
                summary.optionalObject("bytes").map(FlowJson::bytes).orElse(ByteChange.NONE));
    }

    private static Value write(Group group) {
        return new Value.Mapping(
                Map.of(
                        "finding", Value.of(group.finding().text()),
                        "agents", Value.of(group.agents()),
                        "hosts", list(group.hosts(), Value::of),
                        "text", Value.of(group.text())));
    }

    private static Group group(JsonObject group) {
        return new Group(
                FlowFinding.of(group.text("finding")),
                count(group, "agents"),
                group.texts("hosts"),
                group.text("text"));
    }

    private static Value write(Comparison comparison) {
        return keyed(
                comparison.key(),
                Map.of("before", write(comparison.before()), "after", write(comparison.after())));
    }

    private static Value write(Figures figures) {
        return new Value.Mapping(
                Map.of(
                        "agents", Value.of(figures.agents()),
                        "items", Value.of(figures.items()),
                        "lost", Value.of(figures.lost()),
                        "queue", Value.of(figures.queueSize())));
    }

    private static Figures figures(JsonObject figures) {
        return new Figures(
                count(figures, "agents"),
                figures.number("items"),
                figures.number("lost"),
                (long) figures.number("queue"));
    }

    private static Value write(Volume volume) {
        return new Value.Mapping(
                Map.of(
                        "signal", Value.of(volume.signal()),
                        "exporter", Value.of(volume.exporter()),
                        "before", Value.of(volume.before()),
                        "after", Value.of(volume.after())));
    }

    private static Value keyed(ComponentSignal key, Map<String, Value> fields) {
        Map<String, Value> entries = new HashMap<>(fields);
        entries.put("kind", Value.of(key.component().kind().text()));
        entries.put("id", Value.of(key.component().id()));
        entries.put("signal", Value.of(key.signal().text()));
        return new Value.Mapping(entries);
    }

    public static ComponentSignal key(JsonObject object) {
        return new ComponentSignal(
                new ComponentRef(
                        FlowComponentKind.parse(object.text("kind")).orElseThrow(),
                        object.text("id")),
                FlowSignal.parse(object.text("signal")).orElseThrow());
    }

    private static <T> Value list(List<T> items, Function<T, Value> write) {
        return new Value.Sequence(items.stream().map(write).toList());
    }

    private static int count(JsonObject object, String key) {
        return (int) object.integer(key, 0, Integer.MAX_VALUE);
    }
}
