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
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Renders other revisions than the assigned one for the agents of a fleet. Thread-safe. */
public final class FleetRenderer {
    private static final int CHUNK = 500;
    private static final int MAX_PATHS = 20;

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

    Stream<Agent> load(List<AgentId> all) {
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

    private static boolean hasFleet(Snapshot revision, Agent agent) {
        return revision.match(AgentFacts.of(revision, agent).view())
                instanceof FleetMatcher.Match.Member;
    }

    private Stream<Agent> configuredBy(Pin pin) {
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

    /** What a commit means for a pin. */
    public sealed interface Verdict {
        /** No agent would get a reverted setting back. */
        record Ends() implements Verdict {}

        /**
         * @param remaining reverted settings that one agent would get back; empty when the commit
         *     could not be compared, because the fleet has no agent or it does not render
         */
        record Stays(List<String> remaining) implements Verdict {}
    }

    /**
     * A pin withholds every change that an operator has reverted since the pinned revision, also
     * that of a fix. A fix that was rolled back is withheld only while it is unchanged, because the
     * next one usually keeps a part of it.
     *
     * <p>A withdrawn promotion is no fix: the earlier revision can have other values that the
     * operator has reverted too. During a withdrawal, the pin ends only if that changes no setting,
     * and the fleet still has the upstream fleets that hold the change.
     *
     * @param membersOf the fleet that the pin's agents are stored in, which in the preview of a
     *     rename is not the pin's
     * @param isWithdrawn whether a fleet's promotion of a revision is withdrawn
     * @param isRepaired whether the settings that remain are only those of commits that an undo
     *     took back together with a bad one
     */
    public Verdict judge(
            Pin pin,
            Snapshot commit,
            String membersOf,
            BiPredicate<String, String> isWithdrawn,
            BiPredicate<Pin, Snapshot> isRepaired) {
        AssignmentHistory history = revisions.before(commit);
        Optional<Fleet> declared = commit.fleet(pin.fleet());
        if (declared.isEmpty()) {
            // A later commit may give these agents a fleet with the reverted change.
            boolean leavesAgents = configuredBy(pin).anyMatch(agent -> !hasFleet(commit, agent));
            return leavesAgents ? new Verdict.Stays(List.of()) : new Verdict.Ends();
        }
        Optional<FleetSource> good = history.pinned(pin);
        Optional<FleetSource> bad = history.reverted(pin);
        Optional<FleetSource> next = history.followed(declared.get());
        if (good.isEmpty() || bad.isEmpty() || next.isEmpty()) {
            return new Verdict.Stays(List.of());
        }
        List<FleetSource> withheld = new ArrayList<>(List.of(bad.get()));
        for (FleetRevisions.Entry earlier : history.of(membersOf).revertedBefore(pin)) {
            // Keep the pin: the upstream fleet may not block this reverted change.
            if (pin.holds() && isWithdrawn.test(pin.fleet(), earlier.revision())) {
                return new Verdict.Stays(List.of());
            }
            history.pinned(pin.reverted(), earlier.revision(), earlier.declaredAs())
                    .ifPresent(withheld::add);
        }
        for (FleetRevisions.Entry fix : history.of(membersOf).fixesOf(pin)) {
            boolean isReverted = fix.rollout().isEmpty();
            if (isReverted || isUnchangedAfterRollback(fix, pin, history, next.get(), membersOf)) {
                history.pinned(pin.reverted(), fix.revision(), fix.declaredAs())
                        .ifPresent(withheld::add);
            }
        }
        BooleanSupplier awaitsPromotion =
                () -> pin.holds() && isWithdrawn.test(pin.fleet(), pin.reverted().revision());
        if (losesUpstream(pin, commit) && awaitsPromotion.getAsBoolean()) {
            return new Verdict.Stays(List.of());
        }
        // A template can put the fleet's name into a bad value, and a rename does not fix that.
        return withheld.stream()
                .flatMap(change ->
                        Stream.of(pin.fleet(), change.fleet().name())
                                .distinct()
                                .map(name ->
                                        compare(
                                                good.get(),
                                                change,
                                                next.get(),
                                                name,
                                                members(membersOf))))
                .filter(Verdict.Stays.class::isInstance)
                .findFirst()
                .filter(_ -> awaitsPromotion.getAsBoolean() || !isRepaired.test(pin, commit))
                .orElseGet(() ->
                        awaitsPromotion.getAsBoolean()
                                ? compareAll(good.get(), next.get(), membersOf)
                                : new Verdict.Ends());
    }

    /** Whether the rollout of this fix was rolled back, and {@code next} still renders the same. */
    public boolean isUnchangedAfterRollback(
            FleetRevisions.Entry fix,
            Pin pin,
            AssignmentHistory history,
            FleetSource next,
            String membersOf) {
        return isRolledBack(fix)
                && history.pinned(pin.reverted(), fix.revision(), fix.declaredAs())
                        .filter(source -> rendersSame(source, next, membersOf))
                        .isPresent();
    }

    /**
     * Whether the fleet no longer follows an upstream fleet of the reverted revision. A renamed one
     * is known by its selector.
     */
    public boolean losesUpstream(Pin pin, Snapshot commit) {
        List<Fleet> present =
                commit.fleet(pin.fleet()).stream()
                        .flatMap(each -> upstreams(commit, each))
                        .toList();
        Predicate<Fleet> remains =
                earlier ->
                        present.stream()
                                .anyMatch(each ->
                                        each.name().equals(earlier.name())
                                                || each.match()
                                                        .selector()
                                                        .equals(earlier.match().selector()));
        return !revisions.before(commit).reverted(pin).stream()
                .flatMap(source -> upstreams(source.revision(), source.fleet()))
                .allMatch(remains);
    }

    private static Stream<Fleet> upstreams(Snapshot revision, Fleet fleet) {
        return fleet.upstreams().stream().flatMap(name -> revision.fleet(name).stream());
    }

    private Verdict compareAll(FleetSource good, FleetSource next, String membersOf) {
        return compare(good, next, next, next.fleet().name(), members(membersOf));
    }

    public boolean isRolledBack(FleetRevisions.Entry fix) {
        return fix.state() == FleetRevisions.State.STOPPED
                && fix.rollout().filter(revisions.store()::isRolledBack).isPresent();
    }

    private boolean rendersSame(FleetSource fix, FleetSource next, String membersOf) {
        return members(membersOf)
                .allMatch(agent ->
                        !(render(fix, agent) instanceof RenderResult.Rendered failed)
                                || (renderAs(fix.fleet().name(), next, agent)
                                                instanceof RenderResult.Rendered later
                                        && later.hash().equals(failed.hash())));
    }

    RenderResult renderAs(String name, FleetSource source, Agent agent) {
        return source.revision()
                .renderAs(name, source.fleet(), source.context(agent, components.of(agent)));
    }

    /**
     * Whether {@code next} gives one of the agents a setting of the change from {@code good} to
     * {@code bad}.
     *
     * @param name the fleet's name with which {@code next} is rendered
     */
    public Verdict compare(
            FleetSource good,
            FleetSource bad,
            FleetSource next,
            String name,
            Stream<Agent> affected) {
        Set<List<ConfigHash>> compared = new HashSet<>();
        for (Iterator<Agent> members = affected.iterator(); members.hasNext(); ) {
            Agent agent = members.next();
            if (!(render(good, agent) instanceof RenderResult.Rendered before)
                    || !(render(bad, agent) instanceof RenderResult.Rendered reverted)) {
                continue;
            }
            if (!(renderAs(name, next, agent) instanceof RenderResult.Rendered later)) {
                return new Verdict.Stays(List.of());
            }
            if (compared.add(List.of(before.hash(), reverted.hash(), later.hash()))) {
                List<String> remaining =
                        RevertedSettings.remaining(tree(before), tree(reverted), tree(later));
                if (!remaining.isEmpty()) {
                    return new Verdict.Stays(remaining.stream().limit(MAX_PATHS).toList());
                }
            }
        }
        return compared.isEmpty() ? new Verdict.Stays(List.of()) : new Verdict.Ends();
    }

    public static Value tree(RenderResult.Rendered config) {
        return YamlReader.read(config.body(), YamlLimits.defaults()).getFirst().toValue();
    }
}
