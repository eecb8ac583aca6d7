package dev.myriarch.myrctl.fix;

import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.collector.RestartCost;
import dev.myriarch.fleet.blueprint.render.RenderRequest.AgentContext;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.blueprint.render.RenderResult.Rendered;
import dev.myriarch.fleet.blueprint.render.RenderedStep;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ContentBranch;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * What a fleet renders for one agent before and after a fix. It judges the result alone, so it also
 * finds a reference that the search for names has missed.
 *
 * @param subject for messages
 */
public record RenderingPair(String fleet, String subject, Rendered before, RenderResult after) {
    /** For each fleet's sample agents, or else for an agent without attributes, if that renders. */
    public static List<RenderingPair> all(Snapshot before, Snapshot after) {
        List<RenderingPair> pairs = new ArrayList<>();
        for (Fleet fleet : before.fleets()) {
            int known = pairs.size();
            FleetCollectors.samples(before, fleet)
                    .forEach(sample ->
                            of(
                                            before,
                                            after,
                                            fleet,
                                            "the sample agent " + sample.name(),
                                            each -> FleetCollectors.agent(each, sample))
                                    .ifPresent(pairs::add));
            if (pairs.size() == known) {
                of(
                                before,
                                after,
                                fleet,
                                "an agent without attributes",
                                each -> each.hypothetical(Map.of(), Map.of(), Optional.empty()))
                        .ifPresent(pairs::add);
            }
        }
        return pairs;
    }

    private static Optional<RenderingPair> of(
            Snapshot before,
            Snapshot after,
            Fleet fleet,
            String agent,
            Function<Snapshot, AgentContext> context) {
        return before.render(fleet, context.apply(before)) instanceof Rendered old
                ? Optional.of(
                        new RenderingPair(
                                fleet.name(),
                                "%s in the fleet %s".formatted(agent, fleet.name()),
                                old,
                                after.render(
                                        after.fleet(fleet.name()).orElseThrow(),
                                        context.apply(after))))
                : Optional.empty();
    }

    /** An error, a warning of a kind that has become more frequent, or a step that has moved. */
    public Optional<String> newProblem() {
        return switch (after) {
            case RenderResult.Failed failed -> Optional.of(failed.summary());
            case Rendered rendered ->
                    rendered.warnings().stream()
                            .filter(each -> each.severity() == Finding.Severity.WARNING)
                            .filter(each -> count(rendered, each) > count(before, each))
                            .map(Finding::message)
                            .findFirst()
                            .or(() -> movedStep(rendered));
        };
    }

    /**
     * Reports a step whose position the fix changes. Steps run before the first batch processor, so
     * removing that processor can move them.
     */
    private Optional<String> movedStep(Rendered rendered) {
        if (before.steps().isEmpty()) {
            return Optional.empty();
        }
        Value old = value(before).at("service").at("pipelines");
        Value next = value(rendered).at("service").at("pipelines");
        for (RenderedStep each : before.steps()) {
            List<String> was = old.at(each.step().pipeline()).at("processors").textsOrEmpty();
            List<String> now = next.at(each.step().pipeline()).at("processors").textsOrEmpty();
            for (String id : each.processors()) {
                for (String later : was.subList(was.indexOf(id) + 1, was.size())) {
                    if (now.contains(later) && now.indexOf(later) < now.indexOf(id)) {
                        return Optional.of(
                                "%s would run before the step %s; list it under steps first"
                                        .formatted(later, each.step().name()));
                    }
                }
            }
        }
        return Optional.empty();
    }

    private static long count(Rendered rendered, Finding like) {
        return rendered.warnings().stream().filter(each -> each.code() == like.code()).count();
    }

    /** Whether the configurations are equal except for keys and texts that have a new name. */
    public boolean differsOnlyBy(List<ComponentRename> renames) {
        return after instanceof Rendered rendered && same(value(before), value(rendered), renames);
    }

    /** The stored queues and read positions that the agent would no longer open. */
    public List<RestartCost> abandoned() {
        return after instanceof Rendered rendered
                ? RestartCost.abandoned(value(before), value(rendered))
                : List.of();
    }

    static Value value(Rendered rendered) {
        return ContentBranch.without(
                YamlReader.read(rendered.body(), YamlLimits.defaults()).getFirst().toValue());
    }

    private static boolean same(Value old, Value next, List<ComponentRename> renames) {
        return switch (old) {
            case Value.Mapping(var entries) ->
                    next instanceof Value.Mapping(var others)
                            && entries.size() == others.size()
                            && entries.keySet().stream()
                                    .allMatch(key ->
                                            spellings(key, renames).stream()
                                                    .anyMatch(each ->
                                                            others.containsKey(each)
                                                                    && same(
                                                                            old.at(key),
                                                                            next.at(each),
                                                                            renames)));
            case Value.Sequence(var elements) ->
                    next instanceof Value.Sequence(var others)
                            && elements.size() == others.size()
                            && IntStream.range(0, elements.size())
                                    .allMatch(index ->
                                            same(elements.get(index), others.get(index), renames));
            case Value.Text(String text) ->
                    next instanceof Value.Text(String other)
                            && spellings(text, renames).contains(other);
            case Value.Int _, Value.Decimal _, Value.Bool _, Value.Null _ -> old.equals(next);
        };
    }

    private static List<String> spellings(String text, List<ComponentRename> renames) {
        List<String> spellings = new ArrayList<>(List.of(text));
        String type = ComponentMentions.type(text);
        renames.stream()
                .map(ComponentRename::alias)
                .filter(alias -> alias.oldName().equals(type))
                .distinct()
                .forEach(alias -> spellings.add(alias.rename(text)));
        return spellings;
    }
}
