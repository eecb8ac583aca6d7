package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.assignment.HoldComparison.Config;
import dev.myriarch.fleet.assignment.HoldComparison.HostChange;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.FleetMatcher;
import dev.myriarch.fleet.gitops.model.Lazy;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The one comparison of configurations with {@link ChangeHold}s. It renders both revisions of a
 * hold for each host, so call it outside transactions. Thread-safe.
 */
public final class HeldChanges {
    /** The distinct configurations that are compared with a hold that has stopped matching. */
    private static final int MAX_SAMPLES = 200;

    private static final int MAX_PATHS = 20;

    private final AgentStore agents;
    private final RevisionCache revisions;
    private final RenderedConfigs configs;
    private final FleetRenderer renderer;

    public HeldChanges(AgentStore agents, RevisionCache revisions, RenderedConfigs configs) {
        this.agents = agents;
        this.revisions = revisions;
        this.configs = configs;
        this.renderer = new FleetRenderer(agents, revisions);
    }

    /**
     * A configuration that a host is about to get.
     *
     * @param running held settings that this one has do not count; empty to count all
     */
    public record Move(AgentId agent, Optional<ConfigHash> running, ConfigHash next) {}

    /**
     * @param agents those that would get the held change
     * @param settings some of its paths; empty if the hold could not be compared
     */
    public record Held(ChangeHold hold, Set<AgentId> agents, List<String> settings) {}

    /** How many of the agents that would get a held change the caller needs. */
    public enum Extent {
        /** At least one. This is much faster if hosts have values of their own. */
        ANY,
        ALL
    }

    /** The same with the configurations of a preview, which are not stored. */
    public HeldChanges with(Map<ConfigHash, byte[]> texts) {
        return new HeldChanges(
                agents,
                revisions,
                hash -> Optional.ofNullable(texts.get(hash)).or(() -> configs.find(hash)));
    }

    public FleetRevisions revisions(Snapshot evaluated, String fleet) {
        return revisions.of(evaluated, fleet);
    }

    public ChangeHoldStore store() {
        return revisions.store().holds();
    }

    /** The open holds whose change these moves would bring to a host, the oldest first. */
    public List<Held> compare(Snapshot evaluated, String fleet, List<Move> moves, Extent extent) {
        return compare(evaluated, store().open(), fleet, moves, extent);
    }

    /** The same for a list of all open holds that includes some which are not stored yet. */
    public List<Held> compare(
            Snapshot evaluated,
            List<ChangeHold> holds,
            String fleet,
            List<Move> moves,
            Extent extent) {
        Map<AgentId, Move> changing = new LinkedHashMap<>();
        moves.stream()
                .filter(move -> !move.running().equals(Optional.of(move.next())))
                .forEach(move -> changing.put(move.agent(), move));
        if (changing.isEmpty() || holds.isEmpty()) {
            return List.of();
        }
        revisions.keepParsed(holds);
        Function<Agent, Optional<Next>> next =
                agent ->
                        Optional.ofNullable(changing.get(agent.id()))
                                .map(move ->
                                        new Next(
                                                fleet,
                                                move.running().map(this::stored),
                                                () -> Optional.of(stored(move.next()))));
        AssignmentHistory history = revisions.before(evaluated).readingOnce();
        return search(history, holds, changing::keySet, next, extent).stream()
                .flatMap(search -> search.result(search.hold().match().isMatching()).stream())
                .toList();
    }

    /**
     * Those of the holds that match: a host would get their change from what Git has for its fleet,
     * whatever the host runs and whether or not the fleet is pinned. A hold also matches if no host
     * can be compared. The holds of versions are left out.
     */
    public List<Held> matching(Snapshot evaluated, List<ChangeHold> holds) {
        AssignmentHistory history = revisions.before(evaluated).readingOnce();
        Map<String, Optional<FleetSource>> sources = new HashMap<>();
        Function<Fleet, Next> none =
                fleet -> new Next(fleet.name(), Optional.empty(), Optional::empty);
        Function<Agent, Optional<Next>> next =
                agent ->
                        fleetOf(evaluated, agent)
                                .map(fleet ->
                                        sources.computeIfAbsent(
                                                        fleet.name(), _ -> history.followed(fleet))
                                                .map(source -> rendered(fleet, source, agent))
                                                .orElseGet(() -> none.apply(fleet)));
        Map<Boolean, List<ChangeHold>> byAnyChange =
                holds.stream()
                        .collect(
                                Collectors.groupingBy(
                                        hold -> hold.subject() instanceof ChangeHold.AnyChange));
        List<ChangeHold> compared = byAnyChange.getOrDefault(false, List.of());
        return Stream.concat(
                        byAnyChange.getOrDefault(true, List.of()).stream()
                                .map(hold -> new Held(hold, Set.of(), List.of())),
                        search(
                                        history,
                                        compared,
                                        () -> members(history, compared),
                                        next,
                                        Extent.ANY)
                                .stream()
                                .flatMap(search ->
                                        search.result(true).or(search::withoutHosts).stream()))
                .toList();
    }

    private static Optional<Fleet> fleetOf(Snapshot evaluated, Agent agent) {
        return evaluated.match(AgentFacts.of(evaluated, agent).view())
                        instanceof FleetMatcher.Match.Member(Fleet fleet)
                ? Optional.of(fleet)
                : Optional.empty();
    }

    private Next rendered(Fleet fleet, FleetSource source, Agent agent) {
        return new Next(
                fleet.name(),
                Optional.empty(),
                new Lazy<>(() ->
                        renderer.render(source, agent) instanceof RenderResult.Rendered rendered
                                ? Optional.of(Config.of(rendered))
                                : Optional.empty()));
    }

    /** The members of all fleets, first those of the holds' fleets. */
    private Collection<AgentId> members(AssignmentHistory history, List<ChangeHold> holds) {
        Set<String> fleets = new LinkedHashSet<>();
        holds.forEach(hold -> fleets.add(hold.fleet()));
        history.evaluated().fleets().forEach(fleet -> fleets.add(fleet.name()));
        fleets.addAll(history.state().get().fleets().keySet());
        return fleets.stream().flatMap(fleet -> revisions.store().members(fleet).stream()).toList();
    }

    private Config stored(ConfigHash hash) {
        return Config.stored(hash, configs);
    }

    /** Loads each host at most once for all holds, and stops when every search has ended. */
    private List<Search> search(
            AssignmentHistory history,
            List<ChangeHold> holds,
            Supplier<Collection<AgentId>> hosts,
            Function<Agent, Optional<Next>> next,
            Extent extent) {
        List<Search> searches =
                holds.stream()
                        .filter(hold -> !(hold.subject() instanceof ChangeHold.Version))
                        .map(hold -> new HoldComparison(hold, history, renderer, configs, store()))
                        .map(comparison -> new Search(comparison, extent))
                        .toList();
        if (searches.isEmpty()) {
            return searches;
        }
        Set<AgentId> all = new LinkedHashSet<>(hosts.get());
        if (all.size() > MAX_SAMPLES) {
            for (Search search : searches) {
                if (!search.hold().match().isMatching()) {
                    Stream<AgentId> changed = search.comparison.targets().keySet().stream();
                    visit(changed.filter(all::contains).toList(), List.of(search), next);
                }
            }
        }
        visit(List.copyOf(all), searches, next);
        return searches;
    }

    private void visit(
            List<AgentId> ids, List<Search> searches, Function<Agent, Optional<Next>> next) {
        for (Iterator<Agent> hosts = renderer.load(ids).iterator();
                !searches.stream().allMatch(Search::hasEnded) && hosts.hasNext(); ) {
            Agent agent = hosts.next();
            next.apply(agent).ifPresent(each -> searches.forEach(one -> one.visit(agent, each)));
        }
    }

    /**
     * @param config empty if it does not render
     */
    private record Next(
            String fleet, Optional<Config> running, Supplier<Optional<Config>> config) {}

    /** What the hosts so far show about one hold. */
    private static final class Search {
        private final HoldComparison comparison;
        private final Extent extent;
        private final Set<AgentId> held = new LinkedHashSet<>();
        private final Set<AgentId> skipped = new LinkedHashSet<>();
        private final Set<String> settings = new LinkedHashSet<>();
        private final Set<ConfigHash> samples = new HashSet<>();

        Search(HoldComparison comparison, Extent extent) {
            this.comparison = comparison;
            this.extent = extent;
        }

        ChangeHold hold() {
            return comparison.hold();
        }

        boolean hasEnded() {
            return held.isEmpty()
                    ? !hold().match().isMatching() && samples.size() >= MAX_SAMPLES
                    : extent == Extent.ANY;
        }

        void visit(Agent agent, Next next) {
            if (hasEnded() || !comparison.covers(agent, next.fleet())) {
                return;
            }
            Optional<HostChange> change = comparison.changeOf(agent, next.fleet());
            Optional<Config> config = change.flatMap(_ -> next.config().get());
            Optional<List<String>> found =
                    config.flatMap(each -> comparison.settingsIn(change.orElseThrow(), each));
            if (found.isEmpty()) {
                skipped.add(agent.id());
                return;
            }
            samples.add(config.orElseThrow().hash());
            List<String> added = new ArrayList<>(found.get());
            if (!added.isEmpty()) {
                next.running()
                        .flatMap(each -> comparison.settingsIn(change.orElseThrow(), each))
                        .ifPresent(added::removeAll);
            }
            if (!added.isEmpty()) {
                held.add(agent.id());
                settings.addAll(added);
            }
        }

        /**
         * @param holdsSkipped whether the hold applies if none of its hosts could be compared
         */
        Optional<Held> result(boolean holdsSkipped) {
            if (!held.isEmpty()) {
                List<String> paths = settings.stream().limit(MAX_PATHS).toList();
                return Optional.of(new Held(hold(), Set.copyOf(held), paths));
            }
            return holdsSkipped && samples.isEmpty() && !skipped.isEmpty()
                    ? Optional.of(new Held(hold(), Set.copyOf(skipped), List.of()))
                    : Optional.empty();
        }

        Optional<Held> withoutHosts() {
            return Optional.of(new Held(hold(), Set.of(), List.of()))
                    .filter(_ -> samples.isEmpty());
        }
    }
}
