package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.assignment.settings.RevertedSettings;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.FleetMatcher;
import dev.myriarch.fleet.gitops.model.Lazy;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.BoundedCache;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Compares the configurations of hosts with one {@link ChangeHold}. Confined to one caller. */
final class HoldComparison {
    private static final int MAX_TREES = 16;

    private final ChangeHold hold;
    private final AssignmentHistory history;
    private final FleetRenderer renderer;
    private final RenderedConfigs configs;
    private final Optional<FleetSource> stopped;
    private final Supplier<Optional<FleetSource>> good;
    private final Supplier<Map<AgentId, ChangeHoldStore.Target>> targets;
    private final BoundedCache<ConfigHash, Value> trees = BoundedCache.lru(MAX_TREES);
    private final Map<List<Object>, List<String>> results = new HashMap<>();
    private final Map<String, Boolean> ownFleets = new HashMap<>();

    /** A configuration whose text is read only if the hashes decide nothing. */
    record Config(ConfigHash hash, Supplier<Optional<byte[]>> text) {
        static Config of(RenderResult.Rendered rendered) {
            return new Config(rendered.hash(), () -> Optional.of(rendered.body()));
        }

        static Config stored(ConfigHash hash, RenderedConfigs configs) {
            return new Config(hash, () -> configs.find(hash));
        }
    }

    /**
     * The held change, as one host would get it.
     *
     * @param before empty for a first configuration
     */
    record HostChange(Optional<Config> before, Config after) {
        boolean isNone() {
            return before.filter(each -> each.hash().equals(after.hash())).isPresent();
        }
    }

    HoldComparison(
            ChangeHold hold,
            AssignmentHistory history,
            FleetRenderer renderer,
            RenderedConfigs configs,
            ChangeHoldStore store) {
        this.hold = hold;
        this.history = history;
        this.renderer = renderer;
        this.configs = configs;
        Optional<FleetSource> declared =
                hold.subject().stoppedRevision().flatMap(each -> source(history, hold, each));
        // Hosts that came later need their entries of the present inventory.
        Snapshot now = history.evaluated();
        Snapshot then = declared.map(FleetSource::revision).orElse(now);
        stopped = declared.map(each -> each.pinned(now, then, hold.stop().at()));
        good =
                new Lazy<>(() ->
                        hold.subject() instanceof ChangeHold.Revisions both
                                ? source(history, hold, both.lastGood())
                                        .map(each -> each.pinned(now, then, hold.stop().at()))
                                : Optional.empty());
        targets = new Lazy<>(() -> hold.stop().rollout().map(store::targets).orElse(Map.of()));
    }

    private static Optional<FleetSource> source(
            AssignmentHistory history, ChangeHold hold, ChangeHold.Revision revision) {
        return history.source(revision.id(), revision.declaredAs(), hold.fleet());
    }

    ChangeHold hold() {
        return hold;
    }

    /** Whether the hold applies to a host that is, or is about to be, in this fleet. */
    boolean covers(Agent agent, String fleet) {
        return ownFleets.computeIfAbsent(fleet, name -> history.of(name).wasNamed(hold.fleet()))
                || agent.assignment().desiredFleet().equals(Optional.of(hold.fleet()))
                || stopped.filter(each -> each.selects(agent)).isPresent()
                // Only its targets can show that it has stopped matching, wherever they are now.
                || (hold.subject() instanceof ChangeHold.Rendering
                        && targets().containsKey(agent.id()));
    }

    /** The hosts that the stopped rollout changed, or was to change. */
    Map<AgentId, ChangeHoldStore.Target> targets() {
        return targets.get();
    }

    /**
     * Empty if the host cannot be compared.
     *
     * @param fleet the name to render with, because a rename does not fix a value that has the name
     */
    Optional<HostChange> changeOf(Agent agent, String fleet) {
        if (hold.subject() instanceof ChangeHold.Rendering) {
            return ofTarget(agent);
        }
        // A rollout also changes hosts for which both revisions are equal, as after an upgrade.
        return rendered(agent, fleet)
                .map(change ->
                        change.isNone() && hold.stop().kind() != ChangeHold.Kind.UNDO
                                ? ofTarget(agent).orElse(change)
                                : change);
    }

    private Optional<HostChange> ofTarget(Agent agent) {
        return Optional.ofNullable(targets().get(agent.id()))
                .map(target ->
                        new HostChange(
                                target.before().map(hash -> Config.stored(hash, configs)),
                                Config.stored(new ConfigHash(target.to()), configs)));
    }

    private Optional<HostChange> rendered(Agent agent, String fleet) {
        Optional<FleetSource> earlier = good.get();
        return earlier.isPresent()
                        && stopped.isPresent()
                        && renderer.renderAs(fleet, stopped.get(), agent)
                                instanceof RenderResult.Rendered after
                        && before(earlier.get(), stopped.get(), agent, fleet)
                                instanceof RenderResult.Rendered before
                ? Optional.of(new HostChange(Optional.of(Config.of(before)), Config.of(after)))
                : Optional.empty();
    }

    /** If the stopped revision moved the host here, the move is part of the change. */
    private RenderResult before(FleetSource good, FleetSource stopped, Agent agent, String fleet) {
        Map<String, String> view = AgentFacts.of(good.inventory().apply(agent), agent).view();
        return good.revision().match(view) instanceof FleetMatcher.Match.Member(Fleet other)
                        && !other.name().equals(good.fleet().name())
                        && stopped.selects(agent)
                ? renderer.render(new FleetSource(good.revision(), other), agent)
                : renderer.renderAs(fleet, good, agent);
    }

    /** The paths of the held settings that a configuration has; empty if a text is missing. */
    Optional<List<String>> settingsIn(HostChange change, Config config) {
        Optional<ConfigHash> before = change.before().map(Config::hash);
        if (change.isNone() || before.equals(Optional.of(config.hash()))) {
            return Optional.of(List.of());
        }
        List<Object> key = List.of(before, change.after().hash(), config.hash());
        if (!results.containsKey(key)) {
            Optional<Value> from =
                    change.before().map(this::tree).orElse(Optional.of(Value.emptyMapping()));
            Optional<Value> to = tree(change.after());
            Optional<Value> later = tree(config);
            if (from.isPresent() && to.isPresent() && later.isPresent()) {
                results.put(key, remaining(from.get(), to.get(), later.get()));
            }
        }
        return Optional.ofNullable(results.get(key));
    }

    private List<String> remaining(Value from, Value to, Value later) {
        return hold.stop().kind().isOfCheck() && !RevertedSettings.remainsWhole(from, to, later)
                ? List.of()
                : RevertedSettings.remaining(from, to, later);
    }

    private Optional<Value> tree(Config config) {
        Optional<Value> tree =
                Optional.ofNullable(trees.get(config.hash()))
                        .or(() -> config.text().get().map(HoldComparison::parse));
        tree.ifPresent(each -> trees.put(config.hash(), each));
        return tree;
    }

    private static Value parse(byte[] text) {
        return YamlReader.read(text, YamlLimits.defaults()).getFirst().toValue();
    }
}
