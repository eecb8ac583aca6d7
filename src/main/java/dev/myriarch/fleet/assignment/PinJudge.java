package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.assignment.settings.RevertedSettings;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides whether a commit ends a pin, for the leader and for the preview of a revision. It
 * compares every agent, without a timeout. Thread-safe.
 */
public record PinJudge(
        RevisionCache revisions,
        FleetRenderer renderer,
        HeldChanges holds,
        MaskingComparer masking) {
    private static final int MAX_PATHS = 20;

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
     * <p>The pin of an undo also ends with the other commits that it took back still in Git, once
     * it has no {@link PinObstacle}.
     *
     * <p>A withdrawn promotion is no fix: the earlier revision can have other values that the
     * operator has reverted too. During a withdrawal, the pin ends only if that changes no setting,
     * and the fleet still has the upstream fleets that hold the change.
     *
     * @param membersOf the fleet that the pin's agents are stored in, which in the preview of a
     *     rename is not the pin's
     * @param isWithdrawn whether a fleet's promotion of a revision is withdrawn
     */
    public Verdict judge(
            Pin pin, Snapshot commit, String membersOf, BiPredicate<String, String> isWithdrawn) {
        AssignmentHistory history = revisions.before(commit);
        Optional<Fleet> declared = commit.fleet(pin.fleet());
        if (declared.isEmpty()) {
            // A later commit may give these agents a fleet with the reverted change.
            boolean leavesAgents =
                    renderer.configuredBy(pin)
                            .anyMatch(agent -> !FleetRenderer.hasFleet(commit, agent));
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
                                                renderer.members(membersOf))))
                .filter(Verdict.Stays.class::isInstance)
                .findFirst()
                .filter(_ ->
                        awaitsPromotion.getAsBoolean()
                                || pin.request().undoneCommit().isEmpty()
                                || obstacle(pin, commit, membersOf).isPresent())
                .orElseGet(() ->
                        awaitsPromotion.getAsBoolean()
                                ? compareAll(good.get(), next.get(), membersOf)
                                : new Verdict.Ends());
    }

    /**
     * Why the pin of an undo stays in a fleet of the active revision; empty if nothing keeps it.
     */
    public Optional<PinObstacle> explain(Pin pin, Snapshot active) {
        boolean isBehindGit = !active.revisionOf(pin.fleet()).equals(active.revision());
        List<ChangeHold> own = holdsOf(pin, revisions.before(active).of(pin.fleet()));
        if (!isBehindGit) {
            return obstacle(pin, active, pin.fleet());
        }
        if (matches(own, active.declared())) {
            return Optional.of(PinObstacle.CHANGE_IN_GIT);
        }
        return obstacle(pin, active, pin.fleet())
                .filter(each -> each != PinObstacle.CHANGE_IN_GIT)
                .or(() -> Optional.of(PinObstacle.FIX_AWAITS_PROMOTION));
    }

    /**
     * Empty if the undo's hold does not match, and an unpin would ask no question. A suspended pin
     * skips that last test: restoring it would take the later commits back again.
     */
    private Optional<PinObstacle> obstacle(Pin pin, Snapshot commit, String membersOf) {
        AssignmentHistory history = revisions.before(commit);
        FleetRevisions fleet = history.of(membersOf);
        List<ChangeHold> own = holdsOf(pin, fleet);
        Optional<FleetSource> next = commit.fleet(pin.fleet()).flatMap(history::followed);
        if (next.isEmpty() || matches(own, commit)) {
            return Optional.of(PinObstacle.CHANGE_IN_GIT);
        }
        if (fleet.fixesOf(pin).stream()
                .anyMatch(fix ->
                        isUnchangedAfterRollback(fix, pin, history, next.get(), membersOf))) {
            return Optional.of(PinObstacle.ROLLED_BACK_FIX);
        }
        List<ChangeHold> others =
                fleet.undoHolds(holds.store().open()).stream()
                        .filter(each -> !each.isOf(pin))
                        .toList();
        if (pin.holds() && !holds.matching(commit, others).isEmpty()) {
            return Optional.of(PinObstacle.OTHER_UNDO);
        }
        if (Stream.concat(
                        history.reverted(pin).stream(),
                        fleet.fixesOf(pin).stream().flatMap(each -> history.source(each).stream()))
                .noneMatch(undone -> matches(own, undone.revision().declared()))) {
            return Optional.of(PinObstacle.REPLACED_BEFORE_UNDO);
        }
        return Optional.of(PinObstacle.LOST_MASKING)
                .filter(_ ->
                        pin.holds()
                                && renderer.members(membersOf)
                                        .anyMatch(agent -> losesMasking(agent, next.get())));
    }

    /**
     * Also a released one: the resume of another fleet's rollout can release it for a moved host.
     */
    private List<ChangeHold> holdsOf(Pin pin, FleetRevisions fleet) {
        return fleet.undoHolds(holds.store().all()).stream()
                .filter(each -> each.isOf(pin))
                .toList();
    }

    /** True without a hold, as before the leader has converted the pin of an earlier release. */
    private boolean matches(List<ChangeHold> own, Snapshot revision) {
        return own.isEmpty() || !holds.matching(revision, own).isEmpty();
    }

    private boolean losesMasking(Agent agent, FleetSource next) {
        return renderer.render(next, agent) instanceof RenderResult.Rendered rendered
                && agent.assignment()
                        .desired()
                        .filter(had -> masking.between(had, rendered).loses())
                        .isPresent();
    }

    /** Whether the rollout of this fix was rolled back, and {@code next} still renders the same. */
    private boolean isUnchangedAfterRollback(
            FleetRevisions.Entry fix,
            Pin pin,
            AssignmentHistory history,
            FleetSource next,
            String membersOf) {
        return renderer.isRolledBack(fix)
                && history.pinned(pin.reverted(), fix.revision(), fix.declaredAs())
                        .filter(source -> rendersSame(source, next, membersOf))
                        .isPresent();
    }

    /**
     * Whether the fleet no longer follows an upstream fleet of the reverted revision. A renamed one
     * is known by its selector.
     */
    private boolean losesUpstream(Pin pin, Snapshot commit) {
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
        return compare(good, next, next, next.fleet().name(), renderer.members(membersOf));
    }

    private boolean rendersSame(FleetSource fix, FleetSource next, String membersOf) {
        return renderer.members(membersOf)
                .allMatch(agent ->
                        !(renderer.render(fix, agent) instanceof RenderResult.Rendered failed)
                                || (renderer.renderAs(fix.fleet().name(), next, agent)
                                                instanceof RenderResult.Rendered later
                                        && later.hash().equals(failed.hash())));
    }

    /**
     * Whether {@code next} gives one of the agents a setting of the change from {@code good} to
     * {@code bad}.
     *
     * @param name the fleet's name with which {@code next} is rendered
     */
    private Verdict compare(
            FleetSource good,
            FleetSource bad,
            FleetSource next,
            String name,
            Stream<Agent> affected) {
        Set<List<ConfigHash>> compared = new HashSet<>();
        for (Iterator<Agent> members = affected.iterator(); members.hasNext(); ) {
            Agent agent = members.next();
            if (!(renderer.render(good, agent) instanceof RenderResult.Rendered before)
                    || !(renderer.render(bad, agent) instanceof RenderResult.Rendered reverted)) {
                continue;
            }
            if (!(renderer.renderAs(name, next, agent) instanceof RenderResult.Rendered later)) {
                return new Verdict.Stays(List.of());
            }
            if (compared.add(List.of(before.hash(), reverted.hash(), later.hash()))) {
                List<String> remaining =
                        RevertedSettings.remaining(
                                FleetRenderer.tree(before),
                                FleetRenderer.tree(reverted),
                                FleetRenderer.tree(later));
                if (!remaining.isEmpty()) {
                    return new Verdict.Stays(remaining.stream().limit(MAX_PATHS).toList());
                }
            }
        }
        return compared.isEmpty() ? new Verdict.Stays(List.of()) : new Verdict.Ends();
    }
}
