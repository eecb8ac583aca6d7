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
        return ChangeProblemDto.withKey(problem.key())
                .severity(problem.isFailure() ? "failed" : "attention")
                .title(problem.title())
                .error(HistoryBodies.present(fault.error()))
                .fleet(problem.fleet())
                .hosts(fault.hosts())
                .hostCount(fault.hostCount())
                .commits(
                        problem.suspects().stream()
                                .map(each -> HistoryBodies.commit(each, scope))
                                .toList())
                .evidence(HistoryBodies.present(fault.evidence().text()))
                .rolloutId(problem.rollout().map(RolloutId::uuid));
    }

    private static NextAnswerDto answer(NextAnswer answer, NextStep step, FleetScope scope) {
        Optional<NextAnswer> recommended = step.recommended().filter(answer::equals);
        NextAnswer.Arguments arguments = answer.arguments();
        return NextAnswerDto.withKind(HistoryBodies.text(answer.kind()))
                .when(HistoryBodies.present(answer.when()))
                .text(answer.text())
                .command(HistoryBodies.present(answer.command()))
                .fleet(HistoryBodies.present(arguments.fleet()))
                .fleets(Optional.of(answer.fleets()).filter(fleets -> !fleets.isEmpty()))
                .commit(arguments.commit().map(each -> HistoryBodies.commit(each, scope)))
                .revision(HistoryBodies.present(arguments.revision()))
                .rolloutId(arguments.rollout().map(RolloutId::uuid))
                .recommended(recommended.map(_ -> true))
                .consequence(
                        recommended
                                .flatMap(_ -> step.problem())
                                .flatMap(each -> each.consequenceOf(answer)));
    }
}
