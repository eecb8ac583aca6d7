package dev.myriarch.delivery.rollout.api;

import static dev.myriarch.delivery.rollout.api.RolloutBodies.present;

import dev.myriarch.delivery.rollout.CheckSample;
import dev.myriarch.delivery.rollout.CheckState;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.decision.CheckTexts;
import dev.myriarch.fleet.gitops.model.CheckCondition;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Question;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.WaveCheck;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.platform.gen.CheckSampleDto;
import dev.myriarch.platform.gen.WaveCheckDto;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The checks of waves as the API shows them. */
final class CheckBodies {
    private CheckBodies() {}

    /**
     * Empty for a wave without checks.
     *
     * @param now for the time that is left; empty: nothing in the answer depends on when it is made
     */
    static Optional<List<WaveCheckDto>> of(
            Rollout rollout, Rollout.Wave wave, List<WaveCheck> declared, Optional<Instant> now) {
        boolean isLive = rollout.state().status().isLive();
        return declared.isEmpty() || !hasChecks(rollout, wave)
                ? Optional.empty()
                : Optional.of(
                        declared.stream().map(check -> check(check, wave, isLive, now)).toList());
    }

    /** No check runs in a wave without agents, but a live rollout may still gain some. */
    static boolean hasChecks(Rollout rollout, Rollout.Wave wave) {
        return wave.counts().total() > 0 || rollout.state().status().isLive();
    }

    private static WaveCheckDto check(
            WaveCheck check, Rollout.Wave wave, boolean isLive, Optional<Instant> now) {
        Optional<CheckState> state =
                wave.checks().stream().filter(each -> each.name().equals(check.name())).findFirst();
        Optional<CheckState> open =
                state.filter(each -> isLive && each.standing() == CheckState.Standing.CHECKING);
        Optional<Question.Metrics> metrics =
                check.question() instanceof Question.Metrics asked
                        ? Optional.of(asked)
                        : Optional.empty();
        Optional<CheckCondition> condition = metrics.map(Question.Metrics::passWhen);
        return WaveCheckDto.withName(check.name())
                .kind(metrics.isPresent() ? "prometheus" : "pipeline")
                .state(
                        state.filter(each ->
                                        isLive || each.standing() != CheckState.Standing.CHECKING)
                                .map(each -> each.standing().text())
                                .orElse("pending"))
                .condition(CheckTexts.condition(check))
                .of(condition.map(each -> each.subject().text()))
                .comparison(condition.map(each -> each.comparison().text()))
                .threshold(condition.map(each -> each.threshold().doubleValue()))
                .query(
                        state.flatMap(each -> present(each.query()))
                                .or(() -> metrics.map(each -> shown(each.query().text()))))
                .passes(state.map(CheckState::passes).orElse(0))
                .passesNeeded(check.passes())
                .before(state.flatMap(CheckState::before))
                .nextAt(open.map(CheckState::nextAt))
                .timeoutAt(open.map(each -> each.timeoutAt(check)))
                .text(
                        state.map(each -> CheckTexts.progress(check, each, open.flatMap(_ -> now)))
                                .orElse("starts when the wave's agents are ready"))
                .samples(
                        state.map(CheckState::samples).orElse(List.of()).stream()
                                .map(CheckBodies::sample)
                                .toList());
    }

    private static String shown(String query) {
        return Ellipsis.atEnd(query, 500);
    }

    private static CheckSampleDto sample(CheckSample sample) {
        return new CheckSampleDto(
                sample.at(),
                sample.value(),
                sample.ratio(),
                sample.outcome().text(),
                present(sample.text()));
    }
}
