package dev.myriarch.fleet.agent.api;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.fleet.agent.UpdateAttempt;
import dev.myriarch.fleet.agent.UpdateAttempts;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.gen.UpdateAttemptDto;
import dev.myriarch.platform.gen.UpdateStepDto;
import dev.myriarch.platform.gen.UpdaterLinkDto;
import java.util.Optional;

/** Turns collectors and their updaters into bodies of the API. */
final class UpdaterBodies {
    private UpdaterBodies() {}

    /** The updater of a collector. */
    static Optional<UpdaterLinkDto> updater(Agent collector, Optional<Agent> partner) {
        return partner(collector.links().updater(), partner)
                .map(updater ->
                        new UpdaterLinkDto(updater.id().uuid(), updater.connection().online()));
    }

    /** Whether the collector of an updater is offered its packages through this very updater. */
    static Optional<Boolean> isActive(Agent updater, Optional<Agent> partner) {
        return partner(updater.links().collector(), partner)
                .map(collector ->
                        collector.links().updater().filter(updater.id()::equals).isPresent());
    }

    private static Optional<Agent> partner(Optional<AgentId> id, Optional<Agent> partner) {
        return partner.filter(agent -> id.filter(agent.id()::equals).isPresent());
    }

    /** The report of the updater; that of a collector comes from its updater. */
    static Optional<UpdateAttemptDto> attempt(Agent agent, Optional<Agent> partner) {
        Optional<Agent> updater =
                agent.kind() == AgentKind.UPDATER
                        ? Optional.of(agent)
                        : partner(agent.links().updater(), partner);
        return updater.map(Agent::reported)
                .flatMap(Reported::health)
                .flatMap(UpdateAttempts::of)
                .map(UpdaterBodies::attempt);
    }

    private static UpdateAttemptDto attempt(UpdateAttempt attempt) {
        return UpdateAttemptDto.withPhase(attempt.phase().text())
                .version(attempt.version())
                .from(attempt.from())
                .broken(attempt.broken())
                .error(attempt.error())
                .startedAt(attempt.startedAt())
                .changedAt(attempt.changedAt())
                .steps(attempt.steps().stream().map(UpdaterBodies::step).toList());
    }

    private static UpdateStepDto step(UpdateAttempt.Step step) {
        return new UpdateStepDto(
                step.phase().text(),
                step.state().text(),
                step.startedAt(),
                step.changedAt(),
                step.error());
    }
}
