package dev.myriarch.delivery.history.api;

import dev.myriarch.delivery.history.advice.NextAnswer;
import dev.myriarch.delivery.history.advice.NextStep;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.gen.NextAnswerDto;
import dev.myriarch.platform.gen.NextStepDto;
import java.util.Optional;

/** Turns a next step into its body of the API. Pure. */
public final class NextStepBodies {
    private NextStepBodies() {}

    public static NextStepDto of(NextStep step, FleetScope scope) {
        return new NextStepDto(
                HistoryBodies.text(step.kind()),
                step.text(),
                step.answers().stream().map(each -> answer(each, scope)).toList());
    }

    private static NextAnswerDto answer(NextAnswer answer, FleetScope scope) {
        NextAnswer.Arguments arguments = answer.arguments();
        return new NextAnswerDto(
                HistoryBodies.text(answer.kind()),
                HistoryBodies.present(answer.when()),
                answer.text(),
                HistoryBodies.present(answer.command()),
                HistoryBodies.present(arguments.fleet()),
                Optional.of(answer.fleets()).filter(fleets -> !fleets.isEmpty()),
                arguments.commit().map(each -> HistoryBodies.commit(each, scope)),
                HistoryBodies.present(arguments.revision()),
                arguments.rollout().map(RolloutId::uuid));
    }
}
