package dev.myriarch.fleet.gitops.api;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.FleetMembers;
import dev.myriarch.fleet.gitops.sync.FleetMembers.Members;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.FleetCountsDto;
import dev.myriarch.platform.gen.FleetDetailDto;
import dev.myriarch.platform.gen.FleetPinDto;
import dev.myriarch.platform.gen.FleetStatusDto;
import dev.myriarch.platform.gen.FleetSummaryDto;
import dev.myriarch.platform.gen.FleetSummaryListDto;
import dev.myriarch.platform.gen.FleetVersionTargetDto;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.RevisionStatusDto;
import dev.myriarch.platform.gen.RolloutPolicyDto;
import dev.myriarch.platform.gen.RolloutSummaryDto;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** Fleets of the active revision with their agents. Thread-safe. */
public final class FleetHandlers {
    /** Names that an error message lists at most. */
    private static final int NAMES = 20;

    private final Supplier<Optional<Snapshot>> active;
    private final FleetMembers members;
    private final Supplier<List<Issue>> issues;
    private final Others others;

    /**
     * What other capabilities know.
     *
     * @param target the version that a fleet is to have
     * @param newest the newest stable release of a distribution, when one is known
     * @param rollouts those that are under way
     */
    public record Others(
            Function<Fleet, FleetVersionTargetDto> target,
            Function<String, Optional<SemanticVersion>> newest,
            Function<FleetScope, List<RolloutSummaryDto>> rollouts,
            Function<FleetScope, Map<String, RevisionStatusDto>> revisions,
            BiFunction<Fleet, FleetScope, Policies> policies,
            BiFunction<Snapshot, FleetScope, Map<String, FleetPinDto>> pins) {}

    /** How changes come to a fleet. */
    public record Policies(RolloutPolicyDto config, RolloutPolicyDto version) {}

    /**
     * @param active the snapshot that rules now
     * @param issues of the newest revision
     */
    public FleetHandlers(
            Supplier<Optional<Snapshot>> active,
            FleetMembers members,
            Supplier<List<Issue>> issues,
            Others others) {
        this.active = active;
        this.members = members;
        this.issues = issues;
        this.others = others;
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(Operation.LIST_FLEETS, this::list, Operation.GET_FLEET, this::get);
    }

    /**
     * Members of every fleet for the overview: fleets of the snapshot without any, fleets that are
     * gone but still have some, and under the empty name the agents without a fleet.
     */
    public List<FleetCountsDto> counts(FleetScope scope) {
        Map<String, Members> counts = new TreeMap<>(members.counts());
        Map<String, Optional<String>> targets = new TreeMap<>();
        for (Fleet fleet : fleets()) {
            counts.putIfAbsent(fleet.name(), Members.NONE);
            targets.put(fleet.name(), others.target().apply(fleet).version());
        }
        List<FleetCountsDto> bodies = new ArrayList<>();
        counts.forEach((name, count) -> {
            if (scope.sees(name)) {
                bodies.add(
                        FleetBodies.counts(
                                name, count, targets.getOrDefault(name, Optional.empty())));
            }
        });
        return bodies;
    }

    private List<Fleet> fleets() {
        return active.get().map(Snapshot::fleets).orElse(List.of());
    }

    private ApiResponse list(ApiRequest request) {
        FleetScope scope = request.required(Principal.class).fleets();
        Surroundings now = surroundings(scope);
        List<FleetSummaryDto> fleets =
                active.get().stream()
                        .flatMap(snapshot ->
                                snapshot.fleets().stream()
                                        .filter(fleet -> scope.sees(fleet.name()))
                                        .map(fleet ->
                                                new FleetSummaryDto(
                                                        FleetBodies.fleet(
                                                                fleet, snapshot.revision()),
                                                        status(fleet, now))))
                        .toList();
        return ApiResponse.json(new FleetSummaryListDto(fleets).toValue());
    }

    private ApiResponse get(ApiRequest request) {
        FleetScope scope = request.required(Principal.class).fleets();
        String name = request.path("name");
        Snapshot snapshot = active.get().orElseThrow(() -> notFound(name, scope));
        Fleet fleet =
                snapshot.fleet(name)
                        .filter(each -> scope.sees(each.name()))
                        .orElseThrow(() -> notFound(name, scope));
        Policies policies = others.policies().apply(fleet, scope);
        return ApiResponse.json(
                FleetDetailDto.withFleet(FleetBodies.fleet(fleet, snapshot.revision()))
                        .status(status(fleet, surroundings(scope)))
                        .blueprintChain(
                                snapshot.blueprints().chain(fleet.blueprint()).stream()
                                        .flatMap(chain -> chain.layers().stream())
                                        .map(Blueprint::name)
                                        .toList())
                        .configPolicy(policies.config())
                        .versionPolicy(policies.version())
                        .issues(
                                issues.get().stream()
                                        .filter(issue ->
                                                issue.object().equals(fleet.meta().key())
                                                        && issue.severity() != Issue.Severity.INFO)
                                        .map(GitopsBodies::issue)
                                        .toList())
                        .toValue());
    }

    /** Data that is read once for all fleets. */
    private record Surroundings(
            Map<String, Members> members,
            Map<String, FleetPinDto> pins,
            List<RolloutSummaryDto> rollouts,
            Map<String, RevisionStatusDto> revisions,
            Function<String, Optional<SemanticVersion>> newest) {}

    private Surroundings surroundings(FleetScope scope) {
        Map<String, Optional<SemanticVersion>> newest = new HashMap<>();
        return new Surroundings(
                members.counts(),
                active.get().map(snapshot -> others.pins().apply(snapshot, scope)).orElse(Map.of()),
                others.rollouts().apply(scope),
                others.revisions().apply(scope),
                distribution -> newest.computeIfAbsent(distribution, others.newest()));
    }

    private FleetStatusDto status(Fleet fleet, Surroundings now) {
        Members own = now.members().getOrDefault(fleet.name(), Members.NONE);
        FleetVersionTargetDto target = others.target().apply(fleet);
        Optional<SemanticVersion> newest = now.newest().apply(fleet.collector().distribution());
        return FleetStatusDto.withAgents(FleetBodies.counts(fleet.name(), own, target.version()))
                .versions(FleetBodies.versions(own, newest))
                .activeRollouts(
                        now.rollouts().stream()
                                .filter(rollout -> rollout.fleetName().equals(fleet.name()))
                                .toList())
                .behindLatest(
                        newest.filter(release ->
                                        target.version().filter(release::outdates).isPresent())
                                .isPresent())
                .latestVersion(newest.map(SemanticVersion::toString))
                .versionTarget(target)
                .pin(Optional.ofNullable(now.pins().get(fleet.name())))
                .revisionStatus(Optional.ofNullable(now.revisions().get(fleet.name())));
    }

    /** Where a name is wrong, the right ones help; few enough to read. */
    private MyriarchException notFound(String name, FleetScope scope) {
        List<String> known =
                fleets().stream().map(Fleet::name).filter(scope::sees).limit(NAMES).toList();
        return new MyriarchException(
                ErrorCode.NOT_FOUND,
                "the active revision has no fleet "
                        + name
                        + (known.isEmpty()
                                ? ", or any other fleet"
                                : "; there are " + String.join(", ", known)));
    }
}
