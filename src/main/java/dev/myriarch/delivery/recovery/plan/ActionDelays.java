package dev.myriarch.delivery.recovery.plan;

import dev.myriarch.delivery.recovery.FleetContext;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.assignment.ChangeHold;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.RolloutPolicy;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/** What a new rollout can wait for besides its own waves, as phrases that follow "waits for". */
final class ActionDelays {
    private ActionDelays() {}

    static List<String> ofPolicy(PolicySnapshot policy, Instant now) {
        List<String> delays = new ArrayList<>();
        if (policy.waves().stream().anyMatch(RolloutPolicy.Wave::requireApproval)) {
            delays.add("approvals");
        }
        if (!policy.windows().windows().isEmpty()) {
            delays.add("maintenance windows");
        }
        policy.gates().freezes().stream()
                .filter(each -> isNear(each.time(), LocalDateTime.ofInstant(now, ZoneOffset.UTC)))
                .forEach(each -> delays.add("the end of the freeze " + Quote.of(each.name())));
        return delays;
    }

    /** Whether the freeze may be in effect now. A day's margin covers all time zones. */
    private static boolean isNear(RolloutPolicy.FreezeTime time, LocalDateTime now) {
        return switch (time) {
            case RolloutPolicy.FreezeTime.Period period ->
                    period.from().isBefore(now.plusDays(1))
                            && period.to().isAfter(now.minusDays(1));
            case RolloutPolicy.FreezeTime.Weekly _ -> true;
        };
    }

    /** Unlike a revert, an unpin or a promotion rolls out like any commit. */
    static List<String> ofCommit(FleetContext context, Snapshot active, Fleet fleet) {
        List<String> delays =
                ofPolicy(context.requested().policy(active, fleet), context.clock().instant());
        context.rollouts()
                .findLive(fleet.name(), RolloutKind.CONFIG)
                .ifPresent(_ -> delays.add("its unfinished rollout"));
        fleet.selfTelemetry().ifPresent(_ -> delays.add("exporter backlogs"));
        FleetRevisions revisions = context.revisions().of(active, fleet.name());
        // An unpin releases the hold of the undo.
        if (context.revisions().store().holds().open().stream()
                .filter(hold -> hold.match().isMatching() && revisions.wasNamed(hold.fleet()))
                .filter(hold -> !(hold.subject() instanceof ChangeHold.Version))
                .anyMatch(hold -> hold.stop().kind() != ChangeHold.Kind.UNDO)) {
            delays.add("an operator to resume it, because an earlier change is held");
        }
        return delays;
    }
}
