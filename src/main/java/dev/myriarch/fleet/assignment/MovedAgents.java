package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.assignment.RevisionStore.ConfigOrigin;
import dev.myriarch.fleet.assignment.settings.ConfigLeaf;
import dev.myriarch.fleet.assignment.settings.RevertedSettings;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.BoundedCache;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the agents that a revert leaves out, because they still have another fleet's configuration.
 * The pinned revision is new to them and may lack their masking, and a revert skips the guards that
 * would notice. They change in an ordinary rollout when the pin has ended. Thread-safe.
 */
public final class MovedAgents {
    private static final int MAX_CACHED = 100_000;

    private final FleetRenderer renderer;
    private final RevisionCache revisions;
    private final RenderedConfigs configs;

    /** Caches the results, because the planner checks the same agents until the pin ends. */
    private final BoundedCache<Question, Boolean> answers =
            BoundedCache.clearedWhenFull(MAX_CACHED);

    private record Question(UUID pin, AgentId agent, ConfigOrigin origin) {}

    /**
     * @param undone what the revert takes back; empty if that revision is unreadable
     */
    private record Revert(
            AssignmentHistory history,
            FleetRevisions own,
            FleetSource to,
            Optional<FleetSource> undone) {
        /**
         * The fleet's names in its revisions. A name that it got while pinned is not among them.
         */
        Set<String> names() {
            return Stream.concat(
                            own.entries().stream().map(FleetRevisions.Entry::declaredAs),
                            Stream.concat(Stream.of(to), undone.stream())
                                    .map(each -> each.fleet().name()))
                    .collect(Collectors.toSet());
        }
    }

    public MovedAgents(AgentStore agents, RevisionCache revisions, RenderedConfigs configs) {
        this.renderer = new FleetRenderer(agents, revisions);
        this.revisions = revisions;
        this.configs = configs;
    }

    /** The members of the pin's fleet that keep their configuration while it holds. */
    public Set<AgentId> heldBy(Snapshot active, Pin pin) {
        AssignmentHistory history = revisions.before(active).readingOnce();
        Optional<FleetSource> to = history.pinned(pin);
        if (to.isEmpty()) {
            return Set.of();
        }
        var revert = new Revert(history, history.of(pin.fleet()), to.get(), history.reverted(pin));
        Set<AgentId> held = new HashSet<>();
        Map<AgentId, Question> open = new HashMap<>();
        origins(revert)
                .forEach((agent, origin) -> {
                    var question = new Question(pin.id(), agent, origin);
                    Boolean known = answers.get(question);
                    if (known == null) {
                        open.put(agent, question);
                    } else if (known) {
                        held.add(agent);
                    }
                });
        renderer.load(List.copyOf(open.keySet()))
                .forEach(agent -> {
                    Question question = Objects.requireNonNull(open.get(agent.id()));
                    boolean isHeld = isHeld(revert, agent, question.origin());
                    answers.put(question, isHeld);
                    if (isHeld) {
                        held.add(agent.id());
                    }
                });
        return Collections.unmodifiableSet(held);
    }

    /** The same for the plan of a revert, which has no pin yet. */
    public Predicate<Agent> heldBy(
            AssignmentHistory history, FleetRevisions own, FleetSource to, Pin.Reverted change) {
        var revert =
                new Revert(
                        history,
                        own,
                        to,
                        history.pinned(
                                change, change.revision(), change.declaredAs(), own.fleet()));
        Map<AgentId, ConfigOrigin> origins = origins(revert);
        return agent ->
                Optional.ofNullable(origins.get(agent.id()))
                        .filter(origin -> isHeld(revert, agent, origin))
                        .isPresent();
    }

    /** The same for the plan of a revision, which may move further agents into the pin's fleet. */
    Predicate<Agent> heldAfter(AssignmentHistory history, Pin pin) {
        Optional<FleetSource> to = history.pinned(pin);
        if (to.isEmpty()) {
            return _ -> false;
        }
        var revert = new Revert(history, history.of(pin.fleet()), to.get(), history.reverted(pin));
        Map<AgentId, ConfigOrigin> origins = origins(revert);
        Set<String> names = new HashSet<>(revert.names());
        names.add(pin.fleet());
        return agent ->
                Optional.ofNullable(origins.get(agent.id()))
                        .or(() -> offerOf(agent).filter(offer -> !names.contains(offer.fleet())))
                        .filter(origin -> isHeld(revert, agent, origin))
                        .isPresent();
    }

    private static Optional<ConfigOrigin> offerOf(Agent agent) {
        return agent.assignment()
                .desiredFleet()
                .map(fleet ->
                        new ConfigOrigin(agent.assignment().desired().orElseThrow(), fleet, false));
    }

    /**
     * Whether a rollback would return any of these members to another fleet's configuration.
     *
     * @param previous what each one would return to
     * @param isUnderWay a rollout has begun a move, so that its agents may have this fleet's offer
     */
    public boolean isAnyAmong(
            Snapshot active, String fleet, Map<AgentId, ConfigHash> previous, boolean isUnderWay) {
        AssignmentHistory history = revisions.before(active).readingOnce();
        FleetRevisions own = revisions.of(active, fleet);
        Set<String> names = new HashSet<>(Set.of(fleet));
        own.entries().forEach(each -> names.add(each.declaredAs()));
        Map<AgentId, ConfigOrigin> origins = revisions.store().configuredElsewhere(fleet, names);
        Map<ConfigHash, AgentId> samples = new HashMap<>();
        previous.forEach((agent, config) -> {
            if (isUnderWay || origins.containsKey(agent)) {
                samples.putIfAbsent(config, agent);
            }
        });
        return renderer.load(List.copyOf(samples.values()))
                .anyMatch(agent -> {
                    ConfigOrigin origin = origins.get(agent.id());
                    List<FleetRevisions.Entry> entries =
                            origin == null || origin.isOwnOffer()
                                    ? own.entries()
                                    : own.good().stream().toList();
                    return entries.reversed().stream()
                            .flatMap(each -> history.source(each).stream())
                            .flatMap(source -> renderer.hash(source, agent).stream())
                            .noneMatch(hash -> hash.equals(previous.get(agent.id())));
                });
    }

    private Map<AgentId, ConfigOrigin> origins(Revert revert) {
        return revisions.store().configuredElsewhere(revert.own().fleet(), revert.names());
    }

    private boolean isHeld(Revert revert, Agent agent, ConfigOrigin origin) {
        return !isOwnConfig(revert, agent, origin) && !hasRevertedChange(revert, agent, origin);
    }

    /**
     * Whether a revision of this fleet renders the agent's configuration; two fleets can render the
     * same bytes. If another fleet made the offer, revisions before the pinned one do not count,
     * because the revert does not take them back.
     */
    private boolean isOwnConfig(Revert revert, Agent agent, ConfigOrigin origin) {
        String pinned = revert.to().revision().revision();
        List<FleetRevisions.Entry> entries =
                revert.own().entries().stream()
                        .dropWhile(each -> !origin.isOwnOffer() && !each.ran(pinned))
                        .toList();
        Predicate<FleetSource> renders =
                source -> renderer.hash(source, agent).equals(Optional.of(origin.config()));
        return revert.undone().filter(renders).isPresent()
                || entries.reversed().stream()
                        .anyMatch(
                                each -> revert.history().source(each).filter(renders).isPresent());
    }

    /**
     * Whether the agent got the reverted change in its previous fleet, as through a shared
     * blueprint. False if that fleet always had the added value, or never had the removed one.
     */
    private boolean hasRevertedChange(Revert revert, Agent agent, ConfigOrigin origin) {
        Optional<Value> good = tree(revert.to(), agent);
        Optional<Value> bad = revert.undone().flatMap(each -> tree(each, agent));
        Optional<Value> present =
                configs.find(origin.config())
                        .map(body ->
                                YamlReader.read(body, YamlLimits.defaults()).getFirst().toValue());
        if (good.isEmpty()
                || bad.isEmpty()
                || present.isEmpty()
                || RevertedSettings.remaining(good.get(), bad.get(), present.get()).isEmpty()) {
            return false;
        }
        if (origin.isOwnOffer() && revert.to().selects(agent)) {
            // A member whose attributes have changed, so that no revision renders its bytes now.
            return true;
        }
        Snapshot then = revert.to().revision();
        Value earlier =
                then.fleet(origin.fleet())
                        .flatMap(other -> tree(new FleetSource(then, other), agent))
                        .orElse(Value.emptyMapping());
        return !Collections.disjoint(added(good.get(), bad.get()), added(earlier, present.get()))
                || !Collections.disjoint(
                        added(bad.get(), good.get()), added(present.get(), earlier));
    }

    private static Set<ConfigLeaf> added(Value before, Value after) {
        Set<ConfigLeaf> leaves = new HashSet<>(ConfigLeaf.below(after));
        leaves.removeAll(ConfigLeaf.below(before));
        return leaves;
    }

    private Optional<Value> tree(FleetSource source, Agent agent) {
        return renderer.render(source, agent) instanceof RenderResult.Rendered rendered
                ? Optional.of(FleetRenderer.tree(rendered))
                : Optional.empty();
    }
}
