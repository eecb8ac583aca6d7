package dev.myriarch.delivery.rollout.api;

import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.policy.PolicyJson;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.RolloutPolicy;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.RolloutPolicyDto;
import dev.myriarch.platform.gen.RolloutPolicyListDto;
import dev.myriarch.platform.gen.SourceRefDto;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The policies of the active revision as a rollout would take them now. Thread-safe. */
public final class PolicyHandlers {
    private final Supplier<Optional<Snapshot>> active;
    private final String serverTimezone;

    /**
     * @param active the snapshot that rules now
     * @param serverTimezone IANA zone of policies without one
     */
    public PolicyHandlers(Supplier<Optional<Snapshot>> active, String serverTimezone) {
        this.active = active;
        this.serverTimezone = serverTimezone;
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(
                Operation.LIST_ROLLOUT_POLICIES,
                request ->
                        ApiResponse.json(
                                new RolloutPolicyListDto(
                                                policies(RolloutKind.CONFIG, fleets(request)))
                                        .toValue()),
                Operation.GET_ROLLOUT_POLICY,
                request ->
                        ApiResponse.json(
                                policy(
                                                request.path("name"),
                                                policies(RolloutKind.CONFIG, fleets(request)))
                                        .toValue()));
    }

    private static FleetScope fleets(ApiRequest request) {
        return request.required(Principal.class).fleets();
    }

    /** The policy by which changes of this kind come to a fleet that the caller sees. */
    public RolloutPolicyDto ofFleet(Fleet fleet, RolloutKind kind, FleetScope scope) {
        String name =
                kind == RolloutKind.CONFIG
                        ? fleet.updates().configPolicy()
                        : fleet.updates().versionPolicy();
        // Also when nothing follows it yet, as that for versions of a fleet without an executor.
        return policy(
                name,
                active.get().stream()
                        .flatMap(snapshot ->
                                PolicyInUse.all(snapshot, kind, serverTimezone).stream()
                                        .map(each -> body(snapshot, each.tellingOf(scope))))
                        .toList());
    }

    private static RolloutPolicyDto policy(String name, List<RolloutPolicyDto> policies) {
        return policies.stream()
                .filter(policy -> policy.name().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new MyriarchException(
                                ErrorCode.NOT_FOUND,
                                "the active revision has no rollout policy " + name));
    }

    private List<RolloutPolicyDto> policies(RolloutKind kind, FleetScope scope) {
        return active.get().map(snapshot -> policies(snapshot, kind, scope)).orElse(List.of());
    }

    private List<RolloutPolicyDto> policies(Snapshot snapshot, RolloutKind kind, FleetScope scope) {
        return PolicyInUse.all(snapshot, kind, serverTimezone).stream()
                .flatMap(each -> each.within(scope).stream())
                .map(each -> body(snapshot, each))
                .toList();
    }

    private static RolloutPolicyDto body(Snapshot snapshot, PolicyInUse use) {
        return body(use.policy(), use.fleets(), snapshot.policy(use.policy().source().name()));
    }

    private static RolloutPolicyDto body(
            PolicySnapshot policy, List<String> fleets, Optional<RolloutPolicy> declared) {
        PolicySnapshot.Source source = policy.source();
        JsonObject fields = JsonObject.ofStored(PolicyJson.write(policy), "a rollout policy");
        return RolloutPolicyDto.withName(source.name())
                .description(
                        declared.map(each -> each.meta().description())
                                .filter(text -> !text.isEmpty()))
                .labels(declared.map(each -> each.meta().labels()))
                .source(
                        source.isBuiltIn()
                                ? Optional.empty()
                                : Optional.of(
                                        new SourceRefDto(
                                                source.path(), Optional.empty(), source.commit())))
                .fleets(fleets)
                .waves(mappings(fields, "waves"))
                .maxConcurrent(policy.maxConcurrent())
                .maxConcurrentPer(
                        fields.optionalObject("maxConcurrentPer").map(PolicyHandlers::mapping))
                .differentPerson(policy.gates().differentPerson())
                .healthWait(fields.text("healthWait"))
                .applyTimeout(fields.text("applyTimeout"))
                .offlineGracePeriod(fields.text("offlineGracePeriod"))
                .requireRunningProof(policy.gates().runningProof())
                .failureThreshold(mapping(fields.object("failureThreshold")))
                .onFailure(fields.text("onFailure"))
                .timezoneAttribute(fields.text("timezoneAttribute"))
                .defaultTimezone(fields.text("defaultTimezone"))
                .maintenanceWindows(mappings(fields, "maintenanceWindows"))
                .freezes(mappings(fields, "freezes"))
                .rollbackFailedAgents(fields.optionalFlag("rollbackFailedAgents"))
                .oneAtATime(fields.optionalFlag("oneAtATime"))
                .joining(fields.optionalText("joining"))
                .dataFlow(fields.optionalObject("dataFlow").map(PolicyHandlers::mapping));
    }

    private static List<Value.Mapping> mappings(JsonObject fields, String key) {
        return fields.objects(key).stream().map(PolicyHandlers::mapping).toList();
    }

    private static Value.Mapping mapping(JsonObject object) {
        return new Value.Mapping(object.entries());
    }
}
