package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.FleetMatcher;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Renders other revisions than the assigned one for the agents of a fleet. Thread-safe. */
public final class FleetRenderer {
    private static final int CHUNK = 500;

    private final AgentStore agents;
    private final RevisionCache revisions;
    private final ComponentSets components;

    public FleetRenderer(AgentStore agents, RevisionCache revisions) {
        this.agents = agents;
        this.revisions = revisions;
        this.components = new ComponentSets(agents);
    }

    /** The agents that the fleet configures, loaded in batches as the stream is consumed. */
    public Stream<Agent> members(String fleet) {
        return load(revisions.store().members(fleet));
    }

    /** Those that still exist, in batches as the stream is consumed. */
    public Stream<Agent> load(List<AgentId> all) {
        return all.stream()
                .gather(Gatherers.windowFixed(CHUNK))
                .flatMap(ids -> agents.findBriefly(ids).stream())
                .filter(agent ->
                        agent.kind() != AgentKind.BRIDGE
                                || agent.assignment().assigned().isPresent());
    }

    public RenderResult render(FleetSource source, Agent agent) {
        return source.render(agent, components.of(agent));
    }

    /**
     * The fleets that inherit a pin when a commit renames or splits its fleet: those that are new,
     * and have its selector or one of its agents. An agent that had moved to another fleet before
     * the commit does not count, even if it still runs the pinned fleet's configuration.
     */
    public List<String> successors(Pin pin, Snapshot commit) {
        if (pin.reverted().checked().equals(commit.revision())) {
            return List.of();
        }
        AssignmentHistory history = revisions.before(commit);
        Optional<Snapshot> before =
                history.revision(pin.reverted().checked())
                        .or(() -> history.revision(pin.reverted().revision()));
        Optional<FleetSource> pinned = history.lastDeclared(pin);
        boolean isDeleted = commit.fleet(pin.fleet()).isEmpty();
        // A requested pin can be inherited, and last checked under the fleet's earlier name.
        boolean wasDeleted =
                pin.state() != Pin.State.REQUESTED
                        && history.revision(pin.reverted().checked())
                                .filter(each -> each.fleet(pin.fleet()).isEmpty())
                                .isPresent();
        Predicate<Agent> hadMoved =
                agent ->
                        before.filter(each -> hasFleet(each, agent)).isPresent()
                                && (wasDeleted
                                        || pinned.filter(each -> !each.selects(agent)).isPresent());
        return commit.fleets().stream()
                .filter(fleet -> before.flatMap(each -> each.fleet(fleet.name())).isEmpty())
                .filter(fleet -> isDeleted || history.of(fleet.name()).entries().isEmpty())
                .filter(fleet -> !history.restoresBeside(pin, fleet.name()))
                .filter(fleet ->
                        pinned.filter(each -> replaces(fleet, each, hadMoved)).isPresent()
                                || configuredBy(pin)
                                        .filter(hadMoved.negate())
                                        .anyMatch(new FleetSource(commit, fleet)::selects))
                .map(Fleet::name)
                .toList();
    }

    /**
     * The deleted fleet whose revisions a fleet inherits: the latest one that had its selector or
     * one of its agents. Empty once the fleet has revisions of its own. The revisions of a pinned
     * fleet go only to its {@link #successors}.
     */
    public Optional<FleetRevisions> predecessor(
            Snapshot active, Fleet fleet, FleetRevisions own, List<FleetRevisions> deleted) {
        AssignmentHistory history = revisions.before(active);
        return deleted.stream()
                .filter(each -> each.pin().filter(Pin::holds).isEmpty())
                .filter(each -> own.pin().isEmpty() && each.continues(own))
                .filter(each ->
                        each.entries().reversed().stream()
                                .flatMap(entry -> history.source(entry).stream())
                                .limit(1)
                                .anyMatch(then -> replaces(fleet, then, _ -> false)))
                .max(
                        Comparator.comparing((FleetRevisions each) -> each.entries().getLast().at())
                                .thenComparingInt(each -> each.entries().size())
                                .thenComparing(FleetRevisions::fleet));
    }

    private boolean replaces(Fleet fleet, FleetSource earlier, Predicate<Agent> hadMoved) {
        return fleet.match().selector().equals(earlier.fleet().match().selector())
                || members(fleet.name()).filter(earlier::selects).anyMatch(hadMoved.negate());
    }

    static boolean hasFleet(Snapshot revision, Agent agent) {
        return revision.match(AgentFacts.of(revision, agent).view())
                instanceof FleetMatcher.Match.Member;
    }

    Stream<Agent> configuredBy(Pin pin) {
        return Stream.concat(
                members(pin.fleet()), load(revisions.store().formerMembers(pin.fleet())));
    }

    /**
     * Whether commits have undone the fleet's stopped changes: every agent that they change is
     * assigned the last good revision. An attempt at a fix is not enough, even for some agents,
     * because its {@code git revert} would release the change.
     */
    public boolean isStoppedChangeUndone(Snapshot active, FleetRevisions own) {
        AssignmentHistory history = revisions.before(active);
        List<FleetSource> stopped =
                own.withheld().stream().flatMap(each -> history.source(each).stream()).toList();
        Optional<FleetSource> good = own.good().flatMap(history::source);
        if (stopped.size() < own.withheld().size() || good.isEmpty()) {
            return false;
        }
        boolean isRestored = false;
        for (Iterator<Agent> members = members(own.fleet()).iterator(); members.hasNext(); ) {
            Agent agent = members.next();
            Optional<ConfigHash> before = hash(good.get(), agent);
            if (stopped.stream().anyMatch(each -> !before.equals(hash(each, agent)))) {
                if (!before.equals(agent.assignment().assigned())) {
                    return false;
                }
                // With an error, an agent keeps the assignment of an earlier revision.
                isRestored |= agent.assignment().error().isEmpty();
            }
        }
        return isRestored;
    }

    /**
     * Whether a revision renders for every agent exactly what an unmarked one did. For one of them
     * the failed revision must render something else: deleting the agents that it changed restores
     * nothing.
     */
    public boolean restoresGood(
            Snapshot active, FleetRevisions own, String revision, String failed) {
        AssignmentHistory history = revisions.before(active);
        Optional<FleetSource> next = history.source(revision, own.nameIn(revision));
        Optional<FleetSource> bad =
                own.entries().stream()
                        .filter(each -> each.revision().equals(failed))
                        .findFirst()
                        .flatMap(history::source);
        return !revision.equals(failed)
                && next.isPresent()
                && bad.isPresent()
                && own.entries().reversed().stream()
                        .filter(own::isKnownGood)
                        .flatMap(each -> history.source(each).stream())
                        .anyMatch(good ->
                                members(own.fleet())
                                        .allMatch(agent -> hasSameHash(good, next.get(), agent)))
                && members(own.fleet())
                        .anyMatch(agent -> !hasSameHash(bad.get(), next.get(), agent));
    }

    /** False for a fleet without agents, and if the files of a revision are gone. */
    public boolean rendersSame(
            Snapshot active,
            String fleet,
            FleetRevisions.Entry earlier,
            FleetRevisions.Entry later) {
        AssignmentHistory history = revisions.before(active);
        Optional<FleetSource> one = history.source(earlier);
        Optional<FleetSource> other = history.source(later);
        return one.isPresent()
                && other.isPresent()
                && revisions.store().hasMembers(fleet)
                && members(fleet).allMatch(agent -> hasSameHash(one.get(), other.get(), agent));
    }

    private boolean hasSameHash(FleetSource earlier, FleetSource next, Agent agent) {
        return hash(earlier, agent)
                .equals(
                        renderAs(earlier.fleet().name(), next, agent)
                                        instanceof RenderResult.Rendered later
                                ? Optional.of(later.hash())
                                : Optional.empty());
    }

    public Optional<ConfigHash> hash(FleetSource source, Agent agent) {
        return render(source, agent) instanceof RenderResult.Rendered rendered
                ? Optional.of(rendered.hash())
                : Optional.empty();
    }

    public boolean isRolledBack(FleetRevisions.Entry fix) {
        return fix.state() == FleetRevisions.State.STOPPED
                && fix.rollout().filter(revisions.store()::isRolledBack).isPresent();
    }

    RenderResult renderAs(String name, FleetSource source, Agent agent) {
        return source.revision()
                .renderAs(name, source.fleet(), source.context(agent, components.of(agent)));
    }

    public static Value tree(RenderResult.Rendered config) {
        return YamlReader.read(config.body(), YamlLimits.defaults()).getFirst().toValue();
    }
}
