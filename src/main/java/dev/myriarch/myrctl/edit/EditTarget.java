package dev.myriarch.myrctl.edit;

import dev.myriarch.delivery.edit.draft.Draft;
import dev.myriarch.delivery.edit.draft.FleetRendering;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.FleetMatcher;
import dev.myriarch.fleet.gitops.model.SampleAgent;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ExportNames;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.myrctl.edit.preview.TextSamples;
import dev.myriarch.myrctl.pipeline.PipelineException;
import dev.myriarch.platform.gen.view.ViewValues;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A draft, and the pipeline of it that the page shows.
 *
 * @param view {@link Draft#toValue}, which each response has
 */
record EditTarget(Draft draft, Value view, String fleet, String pipeline) {
    /** If the draft lacks the pipeline, it prefers one of logs, and one with an exporter. */
    static EditTarget of(Draft draft, String fleet, String pipeline) {
        Pipelines topology = topology(draft);
        Comparator<String> preference =
                Comparator.<String, Boolean>comparing(each -> !each.equals(pipeline))
                        .thenComparing(each -> !each.startsWith("logs"))
                        .thenComparing(each -> each.endsWith(ExportNames.SUFFIX))
                        .thenComparing(each ->
                                topology.get(each).exporters().stream()
                                        .allMatch(id ->
                                                topology.isConnector(id)
                                                        && !id.endsWith(ExportNames.SUFFIX)))
                        .thenComparing(Comparator.naturalOrder());
        return new EditTarget(
                draft,
                draft.toValue(),
                fleet,
                topology.ids().stream().min(preference).orElse(pipeline));
    }

    EditTarget with(Draft other) {
        return other.equals(draft) ? this : of(other, fleet, pipeline);
    }

    EditTarget select(String other) {
        requireAmong("the fleet %s has no pipeline".formatted(fleet), other, topology(draft).ids());
        return new EditTarget(draft, view, fleet, other);
    }

    /** Stays in its pipeline if an edit has removed the other. */
    EditTarget preferring(String other) {
        return topology(draft).ids().contains(other) ? select(other) : this;
    }

    FleetRendering rendering() {
        if (draft.after().isEmpty()) {
            String problems =
                    view.at("problems").elementsOrEmpty().stream()
                            .limit(3)
                            .map(each -> ViewValues.text(each.at("message")))
                            .collect(Collectors.joining("; "));
            throw new PipelineException(
                    "the fleet %s does not render: %s".formatted(fleet, problems));
        }
        return draft.after().get();
    }

    Optional<String> sampleAgent() {
        return draft.after().flatMap(FleetRendering::sample).map(SampleAgent::name);
    }

    TextSamples texts() {
        return new TextSamples(rendering().config(), pipeline);
    }

    int unsavedEdits() {
        return view.at("operations").elementsOrEmpty().size();
    }

    /** The file and line of each component that an error of the collector names. */
    List<Value> locate(String error) {
        return view.at("pipelines").elementsOrEmpty().stream()
                .flatMap(each ->
                        Stream.of("receivers", "processors", "exporters")
                                .flatMap(section -> each.at(section).elementsOrEmpty().stream()))
                .filter(step ->
                        step.at("components").textsOrEmpty().stream()
                                .anyMatch(id ->
                                        error.contains("::" + id + ":")
                                                || error.contains("\"" + id + "\"")))
                .<Value>map(step ->
                        new Value.Mapping(
                                Map.of(
                                        "message",
                                        Value.of(
                                                "the collector rejects "
                                                        + ViewValues.text(step.at("id"))),
                                        "file",
                                        step.at("file"),
                                        "line",
                                        step.at("line"))))
                .distinct()
                .toList();
    }

    /** Its part of the page's state. */
    Map<String, Value> fields() {
        Optional<Snapshot> snapshot = draft.after().map(FleetRendering::snapshot);
        return Map.of(
                "draft", view,
                "fleet", Value.of(fleet),
                "fleets", Value.ofTexts(snapshot.map(EditTarget::fleets).orElse(List.of(fleet))),
                "sampleAgent", Value.of(sampleAgent().orElse("")),
                "sampleAgents",
                        Value.ofTexts(
                                snapshot.map(each -> sampleAgents(each, fleet)).orElse(List.of())),
                "pipeline", Value.of(pipeline),
                "pipelines", Value.ofTexts(List.copyOf(topology(draft).ids())));
    }

    private static Pipelines topology(Draft draft) {
        return Pipelines.forReplay(
                draft.after().map(FleetRendering::config).orElse(Value.ofNull()));
    }

    static List<String> fleets(Snapshot snapshot) {
        return snapshot.fleets().stream().map(Fleet::name).sorted().toList();
    }

    static List<String> sampleAgents(Snapshot snapshot, String fleet) {
        return snapshot.samples().stream()
                .filter(each -> isMember(snapshot, each, fleet))
                .map(SampleAgent::name)
                .sorted()
                .toList();
    }

    private static boolean isMember(Snapshot snapshot, SampleAgent sample, String fleet) {
        Map<String, String> view =
                snapshot.hypothetical(sample.attributes(), sample.labels(), Optional.empty())
                        .attributes();
        return snapshot.match(view) instanceof FleetMatcher.Match.Member(Fleet own)
                && own.name().equals(fleet);
    }

    static void requireAmong(String lack, String name, Collection<String> known) {
        if (!known.contains(name)) {
            throw new MyriarchException(
                    ErrorCode.NOT_FOUND,
                    "%s \"%s\"; it has: %s"
                            .formatted(
                                    lack,
                                    name,
                                    known.isEmpty() ? "none" : String.join(", ", known)));
        }
    }
}
