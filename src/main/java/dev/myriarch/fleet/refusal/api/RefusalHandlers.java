package dev.myriarch.fleet.refusal.api;

import dev.myriarch.fleet.refusal.AdmissionRules;
import dev.myriarch.fleet.refusal.HostAdmissions;
import dev.myriarch.fleet.refusal.RefusedHost;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Transactions;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.EventBus;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.ActionAcceptedDto;
import dev.myriarch.platform.gen.AdmitHostsRequestDto;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.Query;
import dev.myriarch.platform.gen.RefusedHostDto;
import dev.myriarch.platform.gen.RefusedHostListDto;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Lists refused hosts, and admits them. Thread-safe. */
public record RefusalHandlers(
        Transactions<HostAdmissions.Stores> transactions, EventBus bus, InstantSource clock) {
    /** A request blocks other changes of credentials while it runs. */
    private static final int MAX_IDS = 200;

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(Operation.LIST_REFUSED_HOSTS, this::list, Operation.ADMIT_HOSTS, this::admit);
    }

    private ApiResponse list(ApiRequest request) {
        Query query = request.required(Query.class);
        List<RefusedHost> all = transactions.run(stores -> stores.refusals().list(clock.instant()));
        List<RefusedHostDto> page =
                all.stream()
                        .skip(query.integer("offset"))
                        .limit(query.integer("limit"))
                        .map(RefusalHandlers::body)
                        .toList();
        return ApiResponse.json(new RefusedHostListDto(page, all.size()).toValue());
    }

    private static RefusedHostDto body(RefusedHost host) {
        AdmissionRules.Assessment assessment = AdmissionRules.assess(host);
        return RefusedHostDto.withId(host.id())
                .cause(host.cause().text())
                .admission(assessment.eligibility().text())
                .detail(assessment.detail())
                .hostName(host.hostName())
                .agentId(host.collector().map(AgentId::uuid))
                .fleet(host.stored().flatMap(RefusedHost.StoredHost::fleet))
                .address(host.attempts().client())
                .firstRefusedAt(host.attempts().first())
                .lastRefusedAt(host.attempts().last());
    }

    private ApiResponse admit(ApiRequest request) throws IOException {
        AdmitHostsRequestDto body = AdmitHostsRequestDto.read(request.json());
        if (body.ids().isEmpty() || body.ids().size() > MAX_IDS) {
            throw new MyriarchException(
                    ErrorCode.BAD_REQUEST, "ids must have 1 to %d entries".formatted(MAX_IDS));
        }
        HostAdmissions.Request wanted =
                new HostAdmissions.Request(
                        body.ids().stream().map(id -> uuid("each of ids", id)).distinct().toList(),
                        body.token().map(id -> uuid("token", id)),
                        body.asToken().orElse(false),
                        request.required(Principal.class).reference(),
                        body.reason().orElse("").strip(),
                        clock.instant());
        int admitted = transactions.run(stores -> new HostAdmissions(stores, wanted).admit());
        bus.publish(new BusEvent.EnrollmentTokensChanged());
        String message =
                "admitted %s; agents connect at their next attempt"
                        .formatted(Plural.of(admitted, "credential"));
        return ApiResponse.json(new ActionAcceptedDto(true, Optional.of(message)).toValue());
    }

    private static UUID uuid(String field, String text) {
        return AgentId.parse(text)
                .map(AgentId::uuid)
                .orElseThrow(() ->
                        new MyriarchException(ErrorCode.BAD_REQUEST, field + " must be a UUID"));
    }
}
