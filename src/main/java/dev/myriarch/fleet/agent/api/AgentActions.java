package dev.myriarch.fleet.agent.api;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentAction;
import dev.myriarch.fleet.agent.AgentEvent;
import dev.myriarch.fleet.agent.AgentEventType;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.agent.host.HostRevocation;
import dev.myriarch.fleet.agent.host.RevocationCause;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Transactions;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.auth.token.EnrolledHost;
import dev.myriarch.platform.auth.token.HostCredentialStore;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.EventBus;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.ActionAcceptedDto;
import dev.myriarch.platform.gen.ActionDto;
import dev.myriarch.platform.gen.AgentActionRequestDto;
import dev.myriarch.platform.gen.Query;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * What operators do to agents. The request is stored with its event and its audit record before any
 * replica is told, so that the replica that holds the connection finds it also when it hears
 * nothing. Thread-safe.
 */
final class AgentActions {
    private final Transactions<AgentHandlers.ActionStores> transactions;
    private final EventBus bus;
    private final InstantSource clock;
    private final Supplier<Optional<String>> stopped;

    /**
     * @param stopped why an administrator has stopped all changes; empty while they are allowed
     */
    AgentActions(
            Transactions<AgentHandlers.ActionStores> transactions,
            EventBus bus,
            InstantSource clock,
            Supplier<Optional<String>> stopped) {
        this.stopped = stopped;
        this.transactions = transactions;
        this.bus = bus;
        this.clock = clock;
    }

    List<ActionDto> of(Agent agent) {
        Optional<String> reason = stopped.get();
        return Arrays.stream(AgentAction.values())
                .map(action -> {
                    Optional<AgentAction.Obstacle> obstacle = action.obstacle(agent, reason);
                    return new ActionDto(
                            action.text(),
                            obstacle.isEmpty(),
                            obstacle.map(AgentAction.Obstacle::code),
                            obstacle.map(AgentAction.Obstacle::reason),
                            action.permission());
                })
                .toList();
    }

    /** Does it, or says why not; both are audited. */
    ApiResponse run(AgentAction action, Agent agent, ApiRequest request) throws IOException {
        Principal principal = request.required(Principal.class);
        String reason = reason(request);
        Instant now = clock.instant();
        boolean isWholeHost =
                action == AgentAction.REENROLL
                        && (agent.isRevoked()
                                || AgentQueries.flag(request.required(Query.class), "wholeHost")
                                        .orElse(false));
        boolean sendsBackup =
                action == AgentAction.RESYNC
                        && AgentQueries.flag(request.required(Query.class), "backupConfig")
                                .orElse(false);
        // The host's other agent may still be bound, and scripts name the two one after the other.
        AuditEvent audited =
                isWholeHost && agent.credential().isEmpty()
                        ? audited(action, agent, principal, reason, now, Optional.empty())
                        : permitted(action, agent, principal, reason, now);
        Map<String, Value> details = new TreeMap<>(audited.details().entries());
        if (sendsBackup) {
            details.put("backupConfig", Value.of("true"));
        }
        List<AgentId> agents =
                isWholeHost
                        ? transactions.run(stores -> wholeHost(agent, stores.credentials()))
                        : List.of(agent.id());
        boolean _ =
                transactions.run(stores -> {
                    for (AgentId id : agents) {
                        if (request(action, id, stores.agents(), now)) {
                            stores.agents().addEvent(event(action, id, principal, reason, now));
                            stores.audit()
                                    .record(
                                            auditAction(action)
                                                    .event(
                                                            now,
                                                            audited.actor(),
                                                            id.toString(),
                                                            true,
                                                            new Value.Mapping(details)));
                        } else if (id.equals(agent.id())) {
                            throw new MyriarchException(
                                    ErrorCode.NOT_FOUND, "there is no agent " + id);
                        }
                    }
                    if (sendsBackup) {
                        stores.agents().confirmRestoredOffer(agent.id(), now);
                    }
                    return true;
                });
        bus.publish(new BusEvent.AgentCommanded(agents));
        String done = event(action, agent.id(), principal, reason, now).text();
        if (action != AgentAction.RESYNC || !agent.keepsConfig()) {
            return accepted(done);
        }
        return accepted(
                done
                        + (sendsBackup
                                ? "; the agent gets the restored backup's configuration, without later commits and their masking"
                                : "; the agent keeps its configuration after a restore, until a new commit rolls out"));
    }

    /** Also by the host's credentials, because the link ends when only one agent is re-enrolled. */
    private static List<AgentId> wholeHost(Agent agent, HostCredentialStore store) {
        Set<AgentId> agents = new LinkedHashSet<>(List.of(agent.id()));
        agent.links().collector().ifPresent(agents::add);
        agent.links().updater().ifPresent(agents::add);
        for (EnrolledHost host : store.hostsOf(agent.id())) {
            store.ofAgents(host.agents())
                    .forEach((member, bound) -> {
                        if (bound.host().filter(each -> each.id().equals(host.id())).isPresent()) {
                            agents.add(member);
                        }
                    });
        }
        return List.copyOf(agents);
    }

    /** Revokes or decommissions the agent's host. */
    ApiResponse revoke(AgentAction action, Agent agent, ApiRequest request) throws IOException {
        Principal principal = request.required(Principal.class);
        String reason = reason(request);
        Instant now = clock.instant();
        AuditEvent audited = permitted(action, agent, principal, reason, now);
        RevocationCause cause =
                action == AgentAction.REVOKE
                        ? RevocationCause.REVOKED
                        : RevocationCause.DECOMMISSIONED;
        Revoked done =
                transactions.run(stores -> {
                    List<Agent> revoked = stores.revocation().ofAgent(agent, cause, now);
                    if (revoked.isEmpty()) {
                        throw new MyriarchException(
                                ErrorCode.NOT_FOUND, "there is no agent " + agent.id());
                    }
                    for (Agent each : revoked) {
                        if (action == AgentAction.REVOKE) {
                            stores.agents()
                                    .addEvent(event(action, each.id(), principal, reason, now));
                        }
                        stores.audit()
                                .record(
                                        auditAction(action)
                                                .event(
                                                        now,
                                                        audited.actor(),
                                                        each.id().toString(),
                                                        true,
                                                        audited.details()));
                    }
                    return new Revoked(
                            revoked,
                            stores.remainingAccess(now).afterRevocation(cause.text(), revoked));
                });
        HostRevocation.publish(bus, done.agents());
        if (action == AgentAction.DECOMMISSION) {
            bus.publish(new BusEvent.AgentRemoved(done.agents().stream().map(Agent::id).toList()));
        }
        return accepted(done.message());
    }

    record Revoked(List<Agent> agents, String message) {}

    static ApiResponse accepted(String message) {
        return ApiResponse.json(202, new ActionAcceptedDto(true, Optional.of(message)).toValue());
    }

    /** The body is optional. */
    static String reason(ApiRequest request) throws IOException {
        return request.body().length == 0
                ? ""
                : AgentActionRequestDto.read(request.json()).reason().orElse("").strip();
    }

    /** Forgets the agent; its events go with it, so only the audit log tells of it. */
    ApiResponse delete(Agent agent, ApiRequest request) {
        AuditEvent audited =
                permitted(
                        AgentAction.DELETE,
                        agent,
                        request.required(Principal.class),
                        "",
                        clock.instant());
        boolean gone =
                transactions.run(stores -> {
                    boolean hit = stores.agents().delete(agent.id());
                    if (hit) {
                        stores.audit().record(audited);
                    }
                    return hit;
                });
        if (!gone) {
            throw new MyriarchException(
                    ErrorCode.PRECONDITION_FAILED,
                    "agent %s just reconnected, or someone else deleted it".formatted(agent.id()));
        }
        bus.publish(new BusEvent.AgentRemoved(List.of(agent.id())));
        return ApiResponse.noContent();
    }

    /**
     * What the audit log is to have when the action is done.
     *
     * @throws MyriarchException when it cannot be done now, which is in the audit log then
     */
    private AuditEvent permitted(
            AgentAction action, Agent agent, Principal principal, String reason, Instant now) {
        Optional<AgentAction.Obstacle> obstacle = action.obstacle(agent, stopped.get());
        AuditEvent audited = audited(action, agent, principal, reason, now, obstacle);
        if (obstacle.isPresent()) {
            transactions.run(stores -> {
                stores.audit().record(audited);
                return audited;
            });
            throw new MyriarchException(
                    ErrorCode.PRECONDITION_FAILED,
                    "agent %s: %s".formatted(agent.id(), obstacle.get().reason()));
        }
        return audited;
    }

    /** False when the agent was deleted meanwhile. */
    private static boolean request(AgentAction action, AgentId id, AgentStore agents, Instant now) {
        return switch (action) {
            case RESTART -> agents.requestRestart(id, now);
            case RESYNC -> agents.requestResync(id, now);
            case REENROLL -> agents.releaseCredential(id, now);
            case REVOKE, DECOMMISSION, DELETE ->
                    throw new IllegalArgumentException(action + " is no request");
        };
    }

    private static AuditAction auditAction(AgentAction action) {
        return switch (action) {
            case RESTART -> AuditAction.RESTART_AGENT;
            case RESYNC -> AuditAction.RESYNC_AGENT;
            case REENROLL -> AuditAction.REENROLL_AGENT;
            case REVOKE -> AuditAction.REVOKE_AGENT;
            case DECOMMISSION -> AuditAction.DECOMMISSION_AGENT;
            case DELETE -> AuditAction.DELETE_AGENT;
        };
    }

    private static AuditEvent audited(
            AgentAction action,
            Agent agent,
            Principal principal,
            String reason,
            Instant now,
            Optional<AgentAction.Obstacle> obstacle) {
        Map<String, String> details = new TreeMap<>();
        // Why it was refused counts more than why it was asked for.
        Optional.of(obstacle.map(AgentAction.Obstacle::code).orElse(reason))
                .filter(text -> !text.isEmpty())
                .ifPresent(text -> details.put("reason", text));
        if (action == AgentAction.DELETE
                || action == AgentAction.REVOKE
                || action == AgentAction.DECOMMISSION) {
            // Once the agent is deleted, nothing else says which host it was.
            details.put("hostname", agent.description().hostName());
            agent.assignment().fleet().ifPresent(fleet -> details.put("fleet", fleet));
        }
        return auditAction(action)
                .event(
                        now,
                        principal.reference(),
                        agent.id().toString(),
                        obstacle.isEmpty(),
                        Value.ofTexts(details));
    }

    static AgentEvent event(
            AgentAction action, AgentId id, Principal principal, String reason, Instant now) {
        Map<String, String> by = new TreeMap<>();
        by.put("by", principal.displayName());
        by.put("actor", principal.reference());
        if (!reason.isEmpty()) {
            by.put("reason", reason);
        }
        return switch (action) {
            case RESTART ->
                    AgentEventType.RESTART_REQUESTED.event(id, now, "restart requested", by);
            case RESYNC ->
                    AgentEventType.RESYNC_REQUESTED.event(id, now, "full state requested", by);
            case REENROLL ->
                    AgentEventType.CREDENTIAL_RELEASED.event(
                            id, now, "another credential may enroll as this agent", by);
            case REVOKE -> AgentEventType.CREDENTIAL_REVOKED.event(id, now, "access revoked", by);
            case DECOMMISSION, DELETE ->
                    throw new IllegalArgumentException("events go with their agent");
        };
    }
}
