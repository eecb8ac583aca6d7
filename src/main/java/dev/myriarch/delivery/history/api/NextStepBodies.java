package dev.myriarch.delivery.history.api;

import dev.myriarch.delivery.history.HostFault;
import dev.myriarch.delivery.history.advice.ChangeProblem;
import dev.myriarch.delivery.history.advice.NextAnswer;
import dev.myriarch.delivery.history.advice.NextStep;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.gen.ChangeProblemDto;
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
                step.answers().stream().map(each -> answer(each, step, scope)).toList(),
                step.problem().map(each -> problem(each, scope)));
    }

    private static ChangeProblemDto problem(ChangeProblem problem, FleetScope scope) {
        HostFault fault = problem.fault();
        return new ChangeProblemDto(
                problem.key(),
                problem.isFailure() ? "failed" : "attention",
                problem.title(),
                HistoryBodies.present(fault.error()),
                problem.fleet(),
                fault.hosts(),
                fault.hostCount(),
                problem.suspects().stream().map(each -> HistoryBodies.commit(each, scope)).toList(),
                HistoryBodies.present(fault.evidence().text()),
                problem.rollout().map(RolloutId::uuid));
    }

    private static NextAnswerDto answer(NextAnswer answer, NextStep step, FleetScope scope) {
        Optional<NextAnswer> recommended = step.recommended().filter(answer::equals);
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
                arguments.rollout().map(RolloutId::uuid),
                recommended.map(_ -> true),
                recommended
                        .flatMap(_ -> step.problem())
                        .flatMap(each -> each.consequenceOf(answer)));
    }
}
