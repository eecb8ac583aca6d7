package dev.myriarch.fleet.agent.api;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentAction;
import dev.myriarch.fleet.agent.host.HostRevocation;
import dev.myriarch.fleet.agent.host.HostStore;
import dev.myriarch.fleet.agent.host.RevocationCause;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Transactions;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.auth.token.Credential;
import dev.myriarch.platform.auth.token.HostCredentialStore;
import dev.myriarch.platform.cluster.EventBus;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.HostCredentialDto;
import dev.myriarch.platform.gen.HostCredentialPageDto;
import dev.myriarch.platform.gen.Query;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * What remains of a host without its agents: credentials, and revoked instance UIDs. Neither
 * belongs to a fleet, so callers who are limited to fleets cannot list or change them. Thread-safe.
 */
record HostCredentialHandlers(
        Transactions<AgentHandlers.ActionStores> transactions, EventBus bus, InstantSource clock) {
    ApiResponse list(ApiRequest request) {
        Query query = request.required(Query.class);
        HostStore.Filter filter =
                new HostStore.Filter(
                        query.text("q").orElse(""),
                        AgentQueries.flag(query, "revoked").orElse(false),
                        AgentQueries.flag(query, "orphaned").orElse(false));
        int limit = query.integer("limit");
        int offset = query.integer("offset");
        HostCredentialPageDto page =
                transactions.run(stores ->
                        new HostCredentialPageDto(
                                stores.hosts().list(filter, limit, offset).stream()
                                        .map(HostCredentialHandlers::body)
                                        .toList(),
                                stores.hosts().count(filter),
                                limit,
                                offset));
        return ApiResponse.json(page.toValue());
    }

    private static HostCredentialDto body(HostStore.Listed listed) {
        return HostCredentialDto.withId(listed.id())
                .hostname(listed.host().name())
                .status(listed.status())
                .tokenName(listed.tokenName())
                .fleet(listed.fleet())
                .agentId(listed.host().agent().map(AgentId::uuid))
                .issuedAt(listed.issuedAt())
                .lastSeenAt(listed.host().lastSeenAt())
                .revokedAt(listed.revokedAt());
    }

    ApiResponse revoke(ApiRequest request) throws IOException {
        Principal principal = request.required(Principal.class);
        String reason = AgentActions.reason(request);
        Instant now = clock.instant();
        AgentActions.Revoked done =
                transactions.run(stores -> {
                    Credential credential = valid(stores.credentials(), request.path("id"));
                    UUID host = credential.host().orElseThrow().id();
                    List<Agent> revoked =
                            stores.revocation().ofHost(host, RevocationCause.REVOKED, now);
                    revoked.forEach(agent ->
                            stores.agents()
                                    .addEvent(
                                            AgentActions.event(
                                                    AgentAction.REVOKE,
                                                    agent.id(),
                                                    principal,
                                                    reason,
                                                    now)));
                    stores.audit()
                            .record(
                                    AuditAction.REVOKE_HOST_CREDENTIAL.event(
                                            now,
                                            principal.reference(),
                                            credential.id().toString(),
                                            true,
                                            Value.ofTexts(
                                                    Map.of(
                                                            "hostname",
                                                            stores.hosts().nameOf(host),
                                                            "reason",
                                                            reason))));
                    return new AgentActions.Revoked(
                            revoked,
                            stores.remainingAccess(now)
                                    .afterRevocationOf("revoked", List.of(credential)));
                });
        HostRevocation.publish(bus, done.agents());
        return AgentActions.accepted(done.message());
    }

    /** A credential that a renewal has replaced still stands for its host. */
    private static Credential valid(HostCredentialStore store, String id) {
        Credential named =
                AgentId.parse(id)
                        .map(AgentId::uuid)
                        .flatMap(store::find)
                        .filter(each -> each.host().isPresent())
                        .orElseThrow(() ->
                                new MyriarchException(
                                        ErrorCode.NOT_FOUND,
                                        "there is no host credential %s; \"myrctl get host-credentials\" lists them"
                                                .formatted(id)));
        return Stream.concat(
                        Stream.of(named), store.ofHost(named.host().orElseThrow().id()).stream())
                .filter(each -> !each.revoked())
                .findFirst()
                .orElseThrow(() ->
                        new MyriarchException(
                                ErrorCode.PRECONDITION_FAILED,
                                "all credentials of this host are already revoked"));
    }

    /** Empty for an agent that is connected, and so cannot be deleted. */
    Optional<String> afterDeletion(Agent agent) {
        return agent.connection().online()
                ? Optional.empty()
                : Optional.of(
                        transactions.run(stores ->
                                stores.remainingAccess(clock.instant()).afterDeletion(agent)));
    }

    /**
     * Re-enrolls an agent that was revoked and deleted, for a host that cannot change its instance
     * UID; empty for any other agent.
     */
    Optional<ApiResponse> reenrollDeleted(ApiRequest request) throws IOException {
        Principal principal = request.required(Principal.class);
        Optional<AgentId> id = AgentId.parse(request.path("id"));
        if (id.isEmpty() || principal.fleets().isLimited()) {
            return Optional.empty();
        }
        String reason = AgentActions.reason(request);
        return transactions.run(stores -> {
            if (!stores.hosts().releaseDeleted(id.get())) {
                return Optional.empty();
            }
            stores.audit()
                    .record(
                            AuditAction.REENROLL_AGENT.event(
                                    clock.instant(),
                                    principal.reference(),
                                    id.get().toString(),
                                    true,
                                    Value.ofTexts(Map.of("reason", reason))));
            return Optional.of(
                    AgentActions.accepted(
                            "this instance UID may register again; revoked credentials stay revoked"));
        });
    }
}
