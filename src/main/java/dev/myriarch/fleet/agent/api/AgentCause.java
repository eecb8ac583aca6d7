package dev.myriarch.fleet.agent.api;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentStanding;
import dev.myriarch.fleet.agent.AgentState;
import dev.myriarch.fleet.agent.Assignment;
import dev.myriarch.fleet.agent.ConfigFailure;
import dev.myriarch.fleet.agent.ConfigProof;
import dev.myriarch.fleet.agent.Connection;
import dev.myriarch.fleet.agent.HealthState;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.fleet.agent.ShortCause;
import dev.myriarch.fleet.agent.StoppedRollout;
import dev.myriarch.fleet.agent.Upkeep;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import dev.myriarch.platform.gen.RevisionStatusDto;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The single most important thing to know about an agent, in one line. What needs a person comes
 * before what will pass by itself; an agent without a cause is as it should be.
 */
final class AgentCause {
    private static final int MAX_LENGTH = 300;

    private AgentCause() {}

    /**
     * @param stopped present if the rollout of its rendered configuration has stopped for good
     * @param nearest the fleet that an agent without one nearly belongs to, in words
     */
    static Optional<String> of(
            Agent agent,
            AgentStanding standing,
            Optional<StoppedRollout> stopped,
            Function<Agent, Optional<String>> nearest,
            Optional<String> secretWait) {
        if (agent.isRevoked()) {
            return Optional.of(
                    "revoked: it belongs to no fleet, and cannot connect until it is re-enrolled");
        }
        // A missing secret explains a failure better than the error of the collector.
        return failed(agent)
                .map(secretWait::orElse)
                .or(() -> quarantine(agent))
                .or(() -> assignmentError(agent))
                .or(() -> offline(agent, stopped))
                .or(() -> unassigned(agent, nearest))
                .or(() -> unhealthy(agent, standing))
                .or(() -> secretWait.filter(_ -> stopped.isEmpty()))
                .or(() -> update(standing))
                .or(() -> refusedLink(agent))
                .or(() -> differs(agent))
                .or(() -> restored(agent))
                .or(() -> drift(agent.assignment(), stopped))
                .or(() -> pending(agent))
                .or(() ->
                        Optional.of("the collector is starting")
                                .filter(_ -> standing.health() == HealthState.STARTING))
                .map(AgentCause::oneLine);
    }

    /** For an agent without another cause: it runs what it is assigned, and that lacks commits. */
    static Optional<String> behind(RevisionStatusDto status) {
        return status.commitsBehind() > 0 ? Optional.of(oneLine(status.text())) : Optional.empty();
    }

    private static Optional<String> failed(Agent agent) {
        if (!agent.assignment().sync().equals("failed")) {
            return Optional.empty();
        }
        String cause = agent.assignment().offer().failure().map(ConfigFailure::cause).orElse("");
        return Optional.of(
                (isRolledBack(agent)
                                ? "configuration failed and the supervisor rolled back: "
                                : "configuration failed: ")
                        + (cause.isBlank() ? "no error reported" : cause));
    }

    /** Whether the agent reports another configuration as applied than the one that failed. */
    static boolean isRolledBack(Agent agent) {
        Optional<ConfigHash> failed = agent.assignment().failed();
        return failed.isPresent()
                && agent.reported()
                        .remoteConfig()
                        .filter(status -> status.status() == RemoteConfigStatus.APPLIED)
                        .flatMap(Reported.RemoteConfig::hash)
                        .filter(applied -> !applied.equals(failed.get()))
                        .isPresent();
    }

    private static Optional<String> quarantine(Agent agent) {
        return agent.upkeep()
                .conflict()
                .filter(Upkeep.Conflict::isQuarantine)
                .map(conflict ->
                        "quarantined: another machine uses its instance id: " + conflict.reason());
    }

    private static Optional<String> assignmentError(Agent agent) {
        Assignment assignment = agent.assignment();
        if (assignment.error().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                assignment.desired().isPresent()
                        ? "keeps its last configuration: " + assignment.error()
                        : "no configuration: " + assignment.error());
    }

    private static Optional<String> offline(Agent agent, Optional<StoppedRollout> stopped) {
        if (agent.connection().online()) {
            return Optional.empty();
        }
        String why =
                agent.connection().reason().isEmpty()
                        ? agent.connection().cause().map(AgentCause::describe).orElse("")
                        : ": " + agent.connection().reason();
        if (agent.connection().reason().startsWith(Connection.REFUSED)) {
            return Optional.of("offline" + why + "; see \"myrctl host refused\"");
        }
        if (!agent.connection().reason().isEmpty()) {
            // Its token or certificate has ended, and no waiting brings another one.
            return Optional.of("offline" + why + "; it needs a new one to come back");
        }
        if (agent.connection().isCrashLooping()) {
            return Optional.of(
                    "offline%s; may be in a crash loop: its last %d connections each ended within %d minutes"
                            .formatted(
                                    why,
                                    agent.connection().shortRuns(),
                                    Connection.SHORT_RUN.toMinutes()));
        }
        if (stopped.isPresent()) {
            return Optional.of(
                    "offline" + why + "; " + ofStopped(stopped.get(), agent.assignment()));
        }
        boolean behind = List.of("pending", "drift").contains(agent.assignment().sync());
        return Optional.of("offline" + why + (behind ? "; will catch up when it reconnects" : ""));
    }

    private static String describe(DisconnectCause cause) {
        return switch (cause) {
            case AGENT -> ": disconnected cleanly";
            case NETWORK -> ": connection lost";
            // Released tables have this text, so only the agent's event names rebalancing.
            case REPLICA_STOPPED -> ": its server replica was stopped";
            case REPLICA_LOST -> ": its server replica was lost";
        };
    }

    private static Optional<String> unhealthy(Agent agent, AgentStanding standing) {
        if (standing.health() == HealthState.DROPPING_DATA) {
            return Optional.of(
                    standing.isQueued()
                            ? standing.cause() + "; nothing is lost so far"
                            : "dropping data: " + standing.cause());
        }
        if (standing.health() == HealthState.STARTING || agent.reported().healthy().orElse(true)) {
            return Optional.empty();
        }
        // What is stored outlasts the next start of a collector that crashes all the time.
        String detail =
                standing.state() == AgentState.UNHEALTHY
                        ? standing.cause()
                        : agent.reported().health().map(ShortCause::ofHealth).orElse("");
        return Optional.of(
                detail.isEmpty() ? "unhealthy (no error reported)" : "unhealthy: " + detail);
    }

    /** Of a collector, what became of the last update. */
    private static Optional<String> update(AgentStanding standing) {
        String cause = standing.cause().isEmpty() ? "no error reported" : standing.cause();
        if (standing.state() != AgentState.UPDATE_FAILED) {
            return Optional.empty();
        }
        return Optional.of(
                (standing.updater().equals("rolled_back")
                                ? "update rolled back: "
                                : "update failed: ")
                        + cause);
    }

    private static Optional<String> refusedLink(Agent agent) {
        String refusal = agent.links().refusal();
        return refusal.isEmpty()
                ? Optional.empty()
                : Optional.of("not linked to the collector it names: " + refusal);
    }

    private static Optional<String> differs(Agent agent) {
        return agent.reported()
                .proofOf(agent.assignment().desired())
                .filter(proof -> proof.result() == ConfigProof.Result.DIFFERS)
                .map(proof -> proof.differences().getFirst().path())
                .map(path -> "running configuration differs at " + path);
    }

    private static Optional<String> restored(Agent agent) {
        return Optional.of(agent)
                .filter(Agent::keepsConfig)
                .map(_ -> "keeps its configuration after a restore, until a new commit rolls out");
    }

    private static Optional<String> drift(Assignment assignment, Optional<StoppedRollout> stopped) {
        if (!assignment.sync().equals("drift")) {
            return Optional.empty();
        }
        if (stopped.isPresent()) {
            return Optional.of(ofStopped(stopped.get(), assignment));
        }
        return Optional.of(
                assignment
                        .assigned()
                        .map(_ -> "a new configuration is waiting for rollout")
                        .orElse("no longer configured by Git; keeps its last configuration"));
    }

    private static String ofStopped(StoppedRollout stopped, Assignment assignment) {
        String subject =
                switch (stopped) {
                    case CHANGE -> "its rollout";
                    case REVERT -> "an undo in its fleet";
                };
        return "%s was aborted or rolled back; for the next step, run \"myrctl status %s\""
                .formatted(subject, assignment.fleet().orElse("FLEET"));
    }

    private static Optional<String> pending(Agent agent) {
        Assignment assignment = agent.assignment();
        if (!assignment.sync().equals("pending")) {
            return Optional.empty();
        }
        if (!Capabilities.ACCEPTS_REMOTE_CONFIG.isIn(agent.description().capabilities())) {
            return Optional.of(
                    "cannot be configured: it lacks the capability "
                            + Capabilities.ACCEPTS_REMOTE_CONFIG.text());
        }
        if (agent.hasForeignConfigMap()) {
            return Optional.of(
                    "its ConfigMap has another configuration; restart the Bridge to overwrite it");
        }
        boolean applying =
                agent.reported()
                        .remoteConfig()
                        .map(status ->
                                status.status() == RemoteConfigStatus.APPLYING
                                        && status.hash().equals(assignment.desired()))
                        .orElse(false);
        return Optional.of(
                applying
                        ? "applying a new configuration"
                        : "was sent a new configuration, no response yet");
    }

    private static Optional<String> unassigned(
            Agent agent, Function<Agent, Optional<String>> nearest) {
        return agent.kind() == AgentKind.COLLECTOR && agent.assignment().fleet().isEmpty()
                ? Optional.of(
                        "matches no fleet" + nearest.apply(agent).map(": "::concat).orElse(""))
                : Optional.empty();
    }

    private static String oneLine(String text) {
        return Ellipsis.inMiddle(text.strip().replaceAll("\\s+", " "), MAX_LENGTH);
    }
}
