package dev.myriarch.fleet.blueprint.expansion;

import dev.myriarch.fleet.blueprint.entry.Condition;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.blueprint.entry.RecordMatch;
import dev.myriarch.fleet.blueprint.entry.SharedConfig;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ExportNames;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Connects a destination to the end of pipelines, so that it gets only what their processors have
 * masked. A destination with processors of its own gets a further pipeline for each signal, behind
 * a forward connector. Pure; confined to one addition.
 */
final class DestinationPlanner {
    private static final String COPY_GUARD =
            """
            # With this exporter, the collector copies the records for the pipeline below. Without it,
            # that pipeline can empty a request that a file receiver must retry for another exporter.
            %s: {}
            """
                    .formatted(ExportNames.COPY_GUARD);

    private final EntryInstance instance;
    private final Map<String, Value> values;
    private final BlueprintOutline outline;
    private final FragmentWriter writer;
    private final RecordMatch match;
    private final List<String> notes = new ArrayList<>();

    DestinationPlanner(EntryInstance instance, BlueprintOutline outline, FragmentWriter writer) {
        this.instance = instance;
        this.values = instance.values();
        this.outline = outline;
        this.writer = writer;
        this.match = RecordMatch.of(values);
    }

    /**
     * Returns what the user should check.
     *
     * @param config the entry's main configuration
     * @param metricProcessors a section {@code processors}, or nothing
     * @throws MyriarchException if the destination can't be connected safely
     */
    List<String> connect(Value config, String metricProcessors, Map<String, Condition> pipelines) {
        String section = instance.counts() ? "connectors" : "exporters";
        String end = config.at(section).entriesOrEmpty().keySet().iterator().next();
        boolean isPlain =
                config.at("processors").entriesOrEmpty().isEmpty()
                        && !dropsWhenFull()
                        && match.takesAll();
        Map<String, Condition> signals = new LinkedHashMap<>();
        pipelines.forEach((pipeline, when) -> {
            checkPosition(pipeline, isPlain);
            noteLaterDrops(pipeline);
            String signal = BlueprintOutline.type(pipeline);
            if (isPlain && (metricProcessors.isEmpty() || !signal.equals("metrics"))) {
                join(when, pipeline, "exporters", end);
                return;
            }
            signals.merge(signal, when, Condition::or);
            writer.connect(when, pipeline, "exporters", "forward/" + idName(signal));
            if (signal.equals("logs")) {
                join(when, pipeline, "exporters", ExportNames.COPY_GUARD);
            }
        });
        signals.forEach((signal, when) ->
                writer.addFragment(
                        signal.equals("metrics") ? "export" : "export-" + signal,
                        when,
                        ownPipeline(
                                signal,
                                config,
                                signal.equals("metrics") ? metricProcessors : "",
                                end),
                        List.of()));
        if (instance.counts()) {
            deliverCounts(signals.getOrDefault("logs", Condition.NEVER));
        } else {
            noteFullQueue(List.copyOf(pipelines.keySet()));
        }
        if (!match.minSeverity().isEmpty()) {
            notes.add(
                    "records without a severity are left out; lines of log files get one only from a parser, such as parse-json");
        }
        if (!match.takesAll() && signals.containsKey("traces")) {
            notes.add("each span is matched alone, so this destination can get incomplete traces");
        }
        return notes;
    }

    private boolean dropsWhenFull() {
        return ParameterValues.text(values, SharedConfig.WHEN_FULL.name()).equals("drop");
    }

    /**
     * Warns of or rejects a destination on a pipeline that feeds further pipelines. Masks are added
     * to the last pipeline, so the destination would get unmasked data.
     */
    private void checkPosition(String pipeline, boolean isPlain) {
        List<String> later =
                outline.downstream(pipeline).stream()
                        .filter(id -> !id.endsWith(ExportNames.SUFFIX))
                        .toList();
        if (later.isEmpty()) {
            return;
        }
        String problem =
                "the data of %s has not passed the processors of %s, so a mask there does not apply to this destination; to avoid this, "
                        .formatted(pipeline, String.join(", ", later));
        if (!isPlain) {
            throw invalid(problem + "choose the pipeline " + later.getLast());
        }
        notes.add(problem + "use --pipeline " + later.getLast());
    }

    private void noteLaterDrops(String pipeline) {
        outline.downstream(pipeline).reversed().stream()
                .filter(id -> id.endsWith(ExportNames.AFTER_COUNT) && !instance.counts())
                .findFirst()
                .ifPresent(id ->
                        notes.add(
                                "this destination also gets the records that %s drops after a count; to avoid this, use --pipeline %1$s"
                                        .formatted(id)));
    }

    private String ownPipeline(String signal, Value config, String entryProcessors, String end) {
        String id = idName(signal);
        String filter =
                match.filter(signal)
                        .map(each -> "filter/" + id + ":\n" + each.indent(2))
                        .orElse("");
        String batch = dropsWhenFull() ? isolatingBatch(id) : "";
        String definitions =
                filter.indent(2)
                        + entryProcessors.replaceFirst("^processors:\n", "")
                        + batch.indent(2);
        String processors = definitions.isEmpty() ? "" : "processors:\n" + definitions;
        List<String> ids = new ArrayList<>(processorIds(processors));
        config.at("processors").entriesOrEmpty().keySet().stream()
                .filter(each -> each.endsWith("/" + id))
                .forEach(ids::add);
        // Only logs need the copy guard: other receivers do not retry a request that they passed
        // on.
        String exporters = signal.equals("logs") ? COPY_GUARD : "";
        if (dropsWhenFull()
                && config.at("exporters").at(end).at("sending_queue") instanceof Value.Mapping) {
            exporters += end + ":\n  sending_queue: {block_on_overflow: false}\n";
        }
        return processors
                + (exporters.isEmpty() ? "" : "exporters:\n" + exporters.indent(2))
                + """
                connectors:
                  %1$s: {}
                service:
                  pipelines:
                    # A pipeline of its own, so that other exporters get the %2$s unchanged.
                    %2$s/%3$s:
                      receivers: [%1$s]
                      processors: [%4$s]
                      exporters: [%5$s]
                """
                        .formatted(
                                "forward/" + id,
                                signal,
                                instance.name().text() + ExportNames.SUFFIX,
                                String.join(", ", ids),
                                end);
    }

    /**
     * Sends the log counts to the start of a metrics pipeline, so that they pass its required
     * processors.
     */
    private void deliverCounts(Condition hasLogs) {
        Map<String, Condition> all = outline.pipelines();
        List<String> possible =
                all.keySet().stream()
                        .filter(id -> BlueprintOutline.type(id).equals("metrics"))
                        .filter(id ->
                                !PipelineChoice.isGenerated(id)
                                        && Condition.ALWAYS.equals(all.get(id)))
                        .toList();
        if (possible.isEmpty() || !hasLogs.equals(Condition.ALWAYS)) {
            throw invalid(
                    "counting needs a logs pipeline and a metrics pipeline that all agents of the blueprint have");
        }
        String into = ParameterValues.text(values, "into");
        if (!possible.contains(into)) {
            throw invalid(
                    "the value of into must name the pipeline for the metric: "
                            + String.join(", ", possible));
        }
        writer.connect(Condition.ALWAYS, into, "receivers", "forward/" + idName("metrics"));
        notes.add(
                "the exporters of %s get the new metric, so a pipeline test that counts their records can fail; run \"myrctl test\""
                        .formatted(into));
    }

    private void noteFullQueue(List<String> pipelines) {
        if (dropsWhenFull()) {
            notes.add(
                    "while this destination's queue is full, its new data is lost and its agents are reported as dropping data; a crash loses what has not reached that queue");
            return;
        }
        List<String> others =
                pipelines.stream()
                        .flatMap(each -> outline.possibleMembers(each, "exporters").stream())
                        .filter(id -> !id.equals(ExportNames.COPY_GUARD))
                        .distinct()
                        .toList();
        if (!others.isEmpty()) {
            notes.add(
                    "while this destination's queue is full, its pipelines refuse data; sources that retry then pause, and repeat data to %s; with whenFull=drop, this destination loses data instead"
                            .formatted(String.join(", ", others)));
        }
    }

    /**
     * Names a signal's connector. For metrics the name omits the signal, as in earlier releases.
     */
    private String idName(String signal) {
        return instance.name().text()
                + (signal.equals("metrics") ? "" : "." + signal)
                + ExportNames.SUFFIX;
    }

    private void join(Condition when, String pipeline, String role, String id) {
        writer.addToList(
                when, "service::pipelines::%s::%s".formatted(pipeline, role), id, Optional.empty());
    }

    private static List<String> processorIds(String section) {
        return YamlReader.read(section, YamlLimits.defaults()).stream()
                .flatMap(each -> each.toValue().at("processors").entriesOrEmpty().keySet().stream())
                .toList();
    }

    private static MyriarchException invalid(String message) {
        return new MyriarchException(ErrorCode.VALIDATION_FAILED, message);
    }

    private static String isolatingBatch(String id) {
        return """
        # Discards the error of a full queue. Sources would otherwise pause, and repeat data
        # to the other exporters.
        batch/%s:
          timeout: 0s
        """
                .formatted(id);
    }
}
