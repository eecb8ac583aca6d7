package dev.myriarch.delivery.rollout.api;

import static dev.myriarch.delivery.rollout.api.RolloutBodies.present;

import dev.myriarch.delivery.rollout.RolloutEvent;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutStore.NumberedEvent;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.Waiting;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.gen.RolloutEventDto;
import dev.myriarch.platform.gen.RolloutProgressDto;
import dev.myriarch.platform.gen.RolloutStepDto;
import dev.myriarch.platform.gen.RolloutTargetDto;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** The agents of a rollout and its timeline as the API shows them. */
final class TargetBodies {
    /** The columns of a CSV file. */
    static final List<String> COLUMNS =
            List.of(
                    "hostname",
                    "agentId",
                    "wave",
                    "status",
                    "reason",
                    "lastError",
                    "fromRef",
                    "toRef",
                    "attempts",
                    "startedAt",
                    "finishedAt");

    private TargetBodies() {}

    static RolloutTargetDto target(
            RolloutId rollout, RolloutTarget target, Optional<Waiting> waiting) {
        RolloutTarget.State state = target.state();
        return RolloutTargetDto.withRolloutId(rollout.uuid())
                .agentId(target.agent().uuid())
                .hostname(present(target.hostName()))
                .wave(target.wave())
                .status(state.status().text())
                .fromRef(present(target.refs().from()))
                .toRef(target.refs().to())
                .attempts(state.attempt())
                .startedAt(state.startedAt())
                .verifiedAt(state.verifiedAt())
                .finishedAt(state.finishedAt())
                .reason(present(state.reason()))
                .lastError(present(state.message()))
                .executorRef(state.executorReference())
                .updatedAt(target.updatedAt())
                .progress(progress(target.progress()))
                .waiting(waiting.map(RolloutBodies::waiting));
    }

    /** A replica of a newer version may have written more than this one knows. */
    private static Optional<RolloutProgressDto> progress(Value.Mapping stored) {
        if (stored.entries().isEmpty()) {
            return Optional.empty();
        }
        JsonObject progress = JsonObject.ofStored(stored, "the progress of a target");
        OptionalLong percent = progress.optionalInteger("downloadPercent", 0, 100);
        return Optional.of(
                RolloutProgressDto.withPhase(progress.text("phase"))
                        .source(progress.text("source"))
                        .fromVersion(progress.optionalText("fromVersion"))
                        .toVersion(progress.optionalText("toVersion"))
                        .downloadPercent(
                                percent.isPresent()
                                        ? Optional.of(Math.toIntExact(percent.getAsLong()))
                                        : Optional.empty())
                        .error(progress.optionalText("error"))
                        .attempt(Math.toIntExact(progress.integer("attempt", 0, Integer.MAX_VALUE)))
                        .updatedAt(Instant.parse(progress.text("updatedAt")))
                        .steps(
                                progress.objects("steps").stream()
                                        .map(TargetBodies::step)
                                        .toList()));
    }

    private static RolloutStepDto step(JsonObject step) {
        return new RolloutStepDto(
                step.text("name"),
                step.text("status"),
                step.optionalText("startedAt").map(Instant::parse),
                step.optionalText("finishedAt").map(Instant::parse),
                step.optionalText("detail"));
    }

    static RolloutEventDto event(NumberedEvent numbered, Map<String, String> names) {
        RolloutEvent event = numbered.event();
        return RolloutEventDto.withId(numbered.number())
                .time(event.at())
                .type(event.type())
                .severity(event.severity())
                .message(event.text())
                .actor(event.actor())
                .actorName(Optional.ofNullable(names.get(event.actor())))
                .wave(event.wave())
                .agentId(event.agent().map(AgentId::uuid))
                .details(
                        Optional.of(event.details())
                                .filter(details -> !details.entries().isEmpty()));
    }
}
