package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.blueprint.collector.ComponentAliases;
import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import dev.myriarch.fleet.blueprint.entry.StepEntries;
import dev.myriarch.platform.domain.IssueCode;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A processor that a boundary requires between every receiver and every exporter.
 *
 * @param directory that the boundary limits
 * @param blueprint defines the settings, with the defaults of its parameters
 * @param allowHostReferences whether those settings may contain <code>${…}</code>
 */
public record RequiredProcessor(
        String boundary,
        String directory,
        String id,
        String blueprint,
        Set<String> signals,
        boolean allowHostReferences,
        Origin origin) {
    public static final List<String> SIGNALS = List.of("logs", "metrics", "traces", "profiles");

    public RequiredProcessor {
        signals = Set.copyOf(signals);
    }

    /** Whether the pipeline has one of the signals. */
    public boolean appliesTo(String pipeline) {
        return signals.contains(pipeline.split("/", 2)[0]);
    }

    /** Whether it requires the same processor for at least the same signals. */
    public boolean covers(RequiredProcessor other) {
        return ids().contains(other.id) && signals.containsAll(other.signals);
    }

    /** Equal in two revisions that only move the declaration. */
    public RequiredProcessor withoutOrigin() {
        return new RequiredProcessor(
                boundary, directory, id, blueprint, signals, allowHostReferences, Origin.NONE);
    }

    /** With the old and the new name of a renamed type, so that a rename keeps the requirement. */
    public List<String> ids() {
        String type = id.split("/", 2)[0];
        return ComponentAliases.names(ComponentKind.PROCESSOR, type).stream()
                .map(name -> name + id.substring(type.length()))
                .toList();
    }

    public boolean isDefinedBy(Step step) {
        return !Collections.disjoint(StepEntries.bundled().processors(step), ids());
    }

    List<List<String>> settingsPaths() {
        return ids().stream().map(each -> List.of("processors", each)).toList();
    }

    Optional<ConfigNode> settingsIn(MapNode config) {
        return settingsPaths().stream().flatMap(path -> config.find(path).stream()).findFirst();
    }

    Finding violation(Origin at, String problem) {
        return Finding.error(
                IssueCode.REQUIRED_PROCESSOR,
                at,
                "boundary %s requires the processor %s, but %s"
                        .formatted(boundary, Quote.of(id), problem));
    }
}
