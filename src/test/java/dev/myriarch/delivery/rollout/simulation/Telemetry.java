package dev.myriarch.delivery.rollout.simulation;

import static dev.myriarch.delivery.rollout.simulation.BrokenRule.unless;

import dev.myriarch.delivery.rollout.CheckReply;
import dev.myriarch.delivery.rollout.CheckState;
import dev.myriarch.delivery.rollout.CheckState.Standing;
import dev.myriarch.delivery.rollout.KeptRollout;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.WaveStatus;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.EngineEvent.CheckAnswered;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.WaveCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Knows how the data of a wave is, and says so late, twice or never. It remembers what it has said,
 * and no wave may be over without that. Confined to one run.
 */
final class Telemetry {
    private final World world;
    private final Chance chance;
    private final Map<Check, Set<Instant>> passes = new HashMap<>();

    private record Check(RolloutId rollout, int wave, String name) {}

    Telemetry(World world) {
        this.world = world;
        this.chance = Chance.of(world.seed(), 900);
    }

    /**
     * @param answered may hear of it several times, or never
     */
    void ask(Effect.AskCheck question, Consumer<CheckAnswered> answered) {
        int kind = chance.below(100);
        if (kind < 8) {
            return;
        }
        CheckReply reply = reply(question);
        if (reply instanceof CheckReply.Measured(double value, String _) && value == 0) {
            passes.computeIfAbsent(
                            new Check(question.rollout(), question.wave(), question.check()),
                            _ -> new HashSet<>())
                    .add(question.due());
        }
        CheckAnswered answer =
                new CheckAnswered(
                        question.wave(),
                        question.check(),
                        question.due(),
                        reply,
                        Optional.empty(),
                        "");
        Duration time = chance.upTo(Duration.ofSeconds(kind < 80 ? 2 : 200));
        world.after(time, () -> answered.accept(answer));
        if (kind > 85) {
            world.after(
                    time.plus(chance.upTo(Duration.ofMinutes(3))), () -> answered.accept(answer));
        }
    }

    /** A wave that loses data loses it most of the time, and so does one that is well. */
    private CheckReply reply(Effect.AskCheck question) {
        boolean isWell =
                Chance.of(world.seed(), question.rollout().hashCode() + 31L * question.wave())
                        .percent(70);
        int kind = chance.below(100);
        if (kind < 15) {
            return new CheckReply.Trouble("nobody there");
        }
        return kind < 20
                ? new CheckReply.Nothing("no data")
                : new CheckReply.Measured(isWell == kind < 95 ? 0 : 1, "");
    }

    /**
     * @param declared the checks of each wave
     */
    void check(
            KeptRollout before,
            KeptRollout after,
            List<List<WaveCheck>> declared,
            Optional<EngineEvent> event) {
        for (int index = 0; index < declared.size(); index++) {
            Rollout.Wave was = before.rollout().waves().get(index);
            Rollout.Wave wave = after.rollout().waves().get(index);
            boolean ends =
                    wave.status() == WaveStatus.COMPLETED && was.status() != WaveStatus.COMPLETED;
            for (WaveCheck check : declared.get(index)) {
                boolean isOverridden = stands(wave, check, Standing.OVERRIDDEN);
                unless(
                        !isOverridden
                                || stands(was, check, Standing.OVERRIDDEN)
                                || isResumed(event),
                        "nobody went on without the check %s",
                        check.name());
                int said =
                        passes.getOrDefault(
                                        new Check(after.rollout().id(), index, check.name()),
                                        Set.of())
                                .size();
                unless(
                        !ends || !isTried(wave) || isOverridden || said >= check.passes(),
                        "the wave %s is over, and %s has passed %d times instead of %d",
                        wave.name(),
                        check.name(),
                        said,
                        check.passes());
            }
        }
    }

    private static boolean stands(Rollout.Wave wave, WaveCheck check, Standing standing) {
        return wave.checks().stream()
                .filter(state -> state.name().equals(check.name()))
                .map(CheckState::standing)
                .anyMatch(standing::equals);
    }

    private static boolean isResumed(Optional<EngineEvent> event) {
        return event.filter(EngineEvent.Requested.class::isInstance)
                .map(EngineEvent.Requested.class::cast)
                .filter(request -> request.action() == OperatorAction.RESUME)
                .filter(request -> !request.reason().isBlank())
                .isPresent();
    }

    private static boolean isTried(Rollout.Wave wave) {
        return wave.counts().unhealthyBefore() > 0
                || wave.counts().of(TargetStatus.SUCCEEDED) + wave.counts().of(TargetStatus.FAILED)
                        > 0;
    }
}
