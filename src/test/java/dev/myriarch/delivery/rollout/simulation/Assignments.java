package dev.myriarch.delivery.rollout.simulation;

import dev.myriarch.delivery.recovery.RevisionReconciler;
import dev.myriarch.fleet.assignment.AssignmentChange;
import dev.myriarch.fleet.assignment.AssignmentDecider;
import dev.myriarch.fleet.assignment.TestRevisions;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.platform.domain.AgentId;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Evaluates agents with the real {@link AssignmentDecider}, and reconciles pins. One run. */
final class Assignments {
    private final World world;
    private int pending;

    Assignments(World world) {
        this.world = world;
    }

    /** A commit reaches some agents a little later than others. */
    void followCommit(Chance by, Predicate<AgentRow> isAffected) {
        for (AgentRow row : world.store().agents().values().stream().filter(isAffected).toList()) {
            if (by.percent(80)) {
                evaluate(row.id());
            } else {
                pending++;
                world.after(
                        by.upTo(Duration.ofSeconds(5)),
                        () -> {
                            pending--;
                            evaluate(row.id());
                            world.stir();
                        });
            }
        }
        world.stir();
    }

    /** The leader's work before a plan. Returns false when it must not plan yet. */
    boolean reconcile() {
        RevisionReconciler reconciler =
                new RevisionReconciler(
                        world.services().context(),
                        (_, _) -> false,
                        ids -> ids.forEach(this::evaluate));
        Optional<Snapshot> active =
                pending > 0
                        ? Optional.empty()
                        : world.promotions()
                                .reconcile(reconciler::record, ids -> ids.forEach(this::evaluate));
        active.ifPresent(reconciler::reconcilePins);
        return active.isPresent();
    }

    void evaluate(AgentId id) {
        world.change(id, this::evaluated);
    }

    private AgentRow evaluated(AgentRow row) {
        Snapshot active = world.promotions().active();
        AssignmentDecider.Decision decision =
                AssignmentDecider.decide(
                        row.toAgent(),
                        Optional.empty(),
                        _ -> Optional.empty(),
                        world.mind().history(world.revisions().cache().before(active)),
                        TestRevisions.NO_MASKS);
        decision.renderings()
                .forEach(each -> world.store().put(each.hash(), each.body(), each.fleet()));
        AssignmentChange change = decision.change();
        world.promotions().check(row, change);
        JoiningRules.check(world, row, change);
        world.approvalRules().noteAssignment(row, change);
        Host host = world.host(row.id());
        if (!change.assigned().equals(row.view().wanted().assigned())
                || !change.fleet().equals(row.view().fleet())) {
            change.assigned().ifPresent(host.refused()::remove);
        }
        if (!change.desired().equals(row.desired())) {
            host.listenSoon();
        }
        return row.after(change);
    }

    /** The agents for which Git still renders the change of a stopped rollout. */
    Set<AgentId> stopped(String fleet) {
        return world.services()
                .stopped()
                .among(
                        world.promotions().active(),
                        fleet,
                        world.store().members(fleet).stream()
                                .filter(AgentRow::isWaiting)
                                .collect(
                                        Collectors.toMap(
                                                AgentRow::id,
                                                row ->
                                                        row.view()
                                                                .wanted()
                                                                .assigned()
                                                                .orElseThrow())));
    }
}
