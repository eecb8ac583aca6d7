package dev.myriarch.delivery.rollout.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutLab;
import dev.myriarch.delivery.rollout.RolloutOrigin;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.EngineEvent.Answer;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.pg.RolloutViewsPg;
import dev.myriarch.delivery.rollout.plan.RolloutPlanner;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Plans a version rollout for the fleet of a {@link FleetInDatabase}, and plays its executor. */
final class VersionRollouts {
    private VersionRollouts() {}

    static RolloutId plan(
            RolloutRunner runner, RolloutViewsPg views, PolicySnapshot policy, String executor) {
        FleetView.Goal goal =
                new FleetView.Goal(
                        "",
                        "0.163.0",
                        RolloutOrigin.GITOPS,
                        "gitops",
                        "",
                        policy,
                        RolloutLab.executedBy(executor));
        FleetView view =
                new FleetView(
                        "f",
                        RolloutKind.VERSION,
                        Optional.of(goal),
                        views.withOpenVersions("f", policy, Optional.empty()),
                        Optional.empty(),
                        Optional.empty(),
                        runner.planning().nextId());
        assertThat(
                        runner.planning()
                                .write(RolloutPlanner.plan(view, FleetInDatabase.NOW), "gitops"))
                .isTrue();
        return view.nextId();
    }

    static EngineEvent.ExecutorAnswered started(Instant now, List<Effect.Update> updates) {
        return new EngineEvent.ExecutorAnswered(
                now,
                updates.stream()
                        .collect(Collectors.toMap(each -> each, _ -> new Answer.Started(""))));
    }
}
