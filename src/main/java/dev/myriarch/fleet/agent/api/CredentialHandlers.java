package dev.myriarch.fleet.agent.api;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Transactions;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.auth.token.Credential;
import dev.myriarch.platform.auth.token.FleetLimit;
import dev.myriarch.platform.auth.token.HostCredentialStore;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.EventBus;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.AgentCredentialDto;
import dev.myriarch.platform.gen.HostLimitRequestDto;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Shows an agent's credential, and limits a host credential to a fleet. Thread-safe. */
final class CredentialHandlers {
    private final VisibleAgents visible;
    private final Transactions<AgentHandlers.ActionStores> transactions;
    private final EventBus bus;
    private final InstantSource clock;

    CredentialHandlers(
            VisibleAgents visible,
            Transactions<AgentHandlers.ActionStores> transactions,
            EventBus bus,
            InstantSource clock) {
        this.visible = visible;
        this.transactions = transactions;
        this.bus = bus;
        this.clock = clock;
    }

    ApiResponse get(ApiRequest request) {
        Agent agent = visible.agent(request);
        return ApiResponse.json(
                transactions.run(stores -> body(stores.credentials(), agent, request)).toValue());
    }

    /** The route is closed to users who are limited to fleets: a host chooses its own fleet. */
    ApiResponse limit(ApiRequest request) throws IOException {
        Agent agent = visible.changeable(request);
        HostLimitRequestDto wanted = HostLimitRequestDto.read(request.json());
        boolean inherits = wanted.inherit().orElse(false);
        if (inherits == wanted.fleet().isPresent()) {
            throw new MyriarchException(
                    ErrorCode.VALIDATION_FAILED, "send either fleet or inherit: true");
        }
        Optional<String> fleet = wanted.fleet().flatMap(FleetLimit::parse);
        AgentCredentialDto changed =
                transactions.run(stores -> {
                    HostCredentialStore store = stores.credentials();
                    store.lock();
                    UUID host = hostOf(store, agent);
                    if (inherits) {
                        store.inheritLimit(host);
                    } else {
                        store.limit(host, fleet);
                    }
                    AgentCredentialDto body = body(store, agent, request);
                    stores.audit()
                            .record(
                                    AuditAction.LIMIT_AGENT.event(
                                            clock.instant(),
                                            request.required(Principal.class).reference(),
                                            agent.id().toString(),
                                            true,
                                            Value.ofTexts(
                                                    Map.of(
                                                            "fleet",
                                                            body.fleet().orElse(""),
                                                            "inherited",
                                                            Boolean.toString(inherits)))));
                    return body;
                });
        bus.publish(new BusEvent.EnrollmentTokensChanged());
        return ApiResponse.json(changed.toValue());
    }

    private static UUID hostOf(HostCredentialStore store, Agent agent) {
        return bound(store, agent)
                .flatMap(Credential::host)
                .orElseThrow(() ->
                        new MyriarchException(
                                ErrorCode.PRECONDITION_FAILED,
                                "agent %s has no host credential; limit its enrollment token, or run the installer on the host again"
                                        .formatted(agent.id())))
                .id();
    }

    private static Optional<Credential> bound(HostCredentialStore store, Agent agent) {
        return Credential.parse(agent.credential()).flatMap(store::find);
    }

    private static AgentCredentialDto body(
            HostCredentialStore store, Agent agent, ApiRequest request) {
        Optional<Credential> bound = bound(store, agent);
        return AgentCredentialDto.withType(
                        bound.map(each -> each.host().isPresent() ? "host" : "shared_token")
                                .orElse(
                                        agent.credential().isEmpty()
                                                ? "released"
                                                : agent.credential().split(":", 2)[0]))
                .tokenId(bound.map(each -> each.token().toString()))
                .tokenName(bound.map(each -> store.chain(each.token()).getFirst().name()))
                .issuedAt(bound.map(Credential::issuedAt))
                .revoked(bound.map(Credential::revoked))
                .fleet(bound.flatMap(Credential::fleet).filter(VisibleAgents.fleets(request)::sees))
                .fleetInherited(bound.map(each -> !each.ownFleet()));
    }
}
