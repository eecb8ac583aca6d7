package dev.myriarch.delivery.recovery.api;

import dev.myriarch.delivery.history.CommitStates;
import dev.myriarch.delivery.history.HistoryReader;
import dev.myriarch.delivery.history.api.HistoryBodies;
import dev.myriarch.delivery.promotion.PromotionStore;
import dev.myriarch.delivery.rollout.ActionPrecondition;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.api.CommitLookup;
import dev.myriarch.delivery.rollout.api.RolloutHandlers;
import dev.myriarch.delivery.rollout.decision.EngineEvent.Requested;
import dev.myriarch.delivery.rollout.engine.ActionRecord;
import dev.myriarch.fleet.gitops.api.VisibleCommits;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.audit.AuditLog;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.CommitApprovalDto;
import dev.myriarch.platform.gen.CommitApprovalResultDto;
import dev.myriarch.platform.gen.CommitApprovalResultListDto;
import dev.myriarch.platform.gen.CommitDetailDto;
import dev.myriarch.platform.gen.CommitFleetStateDto;
import dev.myriarch.platform.gen.CommitStageDto;
import dev.myriarch.platform.gen.CommitSummaryDto;
import dev.myriarch.platform.gen.CommitWaveDto;
import dev.myriarch.platform.gen.MissingRolloutDto;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.Query;
import dev.myriarch.platform.gen.RolloutSummaryDto;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Commits with their rollouts, and one approval for all of them. Thread-safe. */
public final class CommitHandlers {
    private static final int MAX_EXPLAINED_FLEETS = 200;

    private final CommitLookup commits;
    private final CommitResults results;
    private final HistoryReader histories;
    private final PromotionStore promotions;
    private final RolloutStore rollouts;
    private final RolloutHandlers rolloutHandlers;
    private final RolloutHandlers.Actor actor;
    private final AuditLog audit;
    private final InstantSource clock;

    public CommitHandlers(
            CommitLookup commits,
            HistoryReader histories,
            PromotionStore promotions,
            RolloutStore rollouts,
            RolloutHandlers rolloutHandlers,
            RolloutHandlers.Actor actor,
            AuditLog audit,
            InstantSource clock) {
        this.commits = commits;
        this.results = new CommitResults(commits.links(), histories, promotions);
        this.histories = histories;
        this.promotions = promotions;
        this.rollouts = rollouts;
        this.rolloutHandlers = rolloutHandlers;
        this.actor = actor;
        this.audit = audit;
        this.clock = clock;
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(
                Operation.LIST_COMMITS,
                this::list,
                Operation.GET_COMMIT,
                this::get,
                Operation.APPROVE_COMMIT,
                this::approve);
    }

    private static FleetScope scope(ApiRequest request) {
        return request.required(Principal.class).fleets();
    }

    private ApiResponse list(ApiRequest request) {
        Query query = request.required(Query.class);
        return ApiResponse.json(
                commits.visible()
                        .apply(scope(request))
                        .page(
                                query.text("q").orElse("").strip(),
                                query.text("object").orElse(""),
                                query.integer("limit"),
                                query.integer("offset"),
                                shas -> results.of(shas, scope(request)))
                        .toValue());
    }

    private ApiResponse get(ApiRequest request) {
        FleetScope scope = scope(request);
        VisibleCommits visible = commits.visible().apply(scope);
        CommitSummaryDto commit = visible.find(request.path("sha"));
        MissingRollouts missing = MissingRollouts.of(histories, List.of(commit.sha()));
        CommitStages stages = new CommitStages(commit.sha(), promotions.all(), scope);
        List<RolloutSummaryDto> own = rolloutHandlers.summaries(rolloutsOf(commit, scope), scope);
        Function<String, MissingRolloutDto> explain =
                fleet ->
                        stages.missing(fleet).orElseGet(() -> missing.explain(fleet, commit.sha()));
        List<MissingRolloutDto> without = withoutRollout(commit, own, explain);
        List<CommitStageDto> shown = stages.list(missing::fleetsBefore, own, without, explain);
        return ApiResponse.json(
                CommitDetailDto.withCommit(commit)
                        .issues(visible.issues(commit.sha()))
                        .rollouts(own)
                        .contains(
                                request.required(Query.class)
                                        .text("contains")
                                        .map(hash -> visible.contains(commit.sha(), hash)))
                        .withoutRollout(Optional.of(without))
                        .stages(Optional.of(shown).filter(list -> !list.isEmpty()))
                        .fleetStates(
                                Optional.of(
                                        fleetStates(
                                                missing,
                                                scope,
                                                request.path("sha").toLowerCase(Locale.ROOT),
                                                commit)))
                        .toValue());
    }

    /**
     * @param prefix of any commit of the sync; the last one also stands for each fleet's own
     */
    private static List<CommitFleetStateDto> fleetStates(
            MissingRollouts missing, FleetScope scope, String prefix, CommitSummaryDto sync) {
        HistoryReader.View view = missing.histories();
        return view.fleets().stream()
                .map(Fleet::name)
                .filter(scope::sees)
                .sorted()
                .flatMap(fleet -> {
                    String own =
                            view.of(fleet).entries().stream()
                                    .filter(each ->
                                            each.revision().equals(sync.sha())
                                                    && sync.sha().startsWith(prefix))
                                    .map(each -> CommitStates.of(each).getFirst().sha())
                                    .findFirst()
                                    .orElse(prefix);
                    HistoryBodies bodies = HistoryBodies.of(view, fleet, scope);
                    return bodies
                            .commitState(own)
                            .or(() ->
                                    missing.isUnrecorded(fleet, sync.sha())
                                            ? bodies.unrecordedState(sync, prefix)
                                            : Optional.empty())
                            .stream();
                })
                .limit(MAX_EXPLAINED_FLEETS)
                .toList();
    }

    private static List<MissingRolloutDto> withoutRollout(
            CommitSummaryDto commit,
            List<RolloutSummaryDto> own,
            Function<String, MissingRolloutDto> explain) {
        return commit.fleets().stream()
                .filter(fleet -> own.stream().noneMatch(each -> each.fleetName().equals(fleet)))
                .limit(MAX_EXPLAINED_FLEETS)
                .map(explain)
                .toList();
    }

    /** A rejected revision has those of the one that shipped it, in the fleets that it touches. */
    private List<Rollout> rolloutsOf(CommitSummaryDto commit, FleetScope scope) {
        List<String> touched =
                commit.commits().orElse(List.of()).stream()
                        .flatMap(each -> each.fleets().stream())
                        .toList();
        return commits.links().rolloutsOf(commit.shippedWith().orElse(commit.sha())).stream()
                .flatMap(id -> rollouts.find(id).stream())
                .filter(rollout ->
                        commit.shippedWith().isEmpty()
                                || touched.contains(rollout.change().fleet()))
                .filter(rollout -> scope.sees(rollout.change().fleet()))
                .toList();
    }

    private ApiResponse approve(ApiRequest request) throws IOException {
        FleetScope scope = scope(request);
        CommitSummaryDto commit = commits.visible().apply(scope).find(request.path("sha"));
        CommitApprovalDto body = CommitApprovalDto.read(request.json());
        Requested requested =
                new Requested(
                        OperatorAction.APPROVE,
                        RolloutHandlers.person(request),
                        body.reason().orElse("").strip());
        List<Rollout> own = rolloutsOf(commit, scope);
        List<Wave> waves =
                body.waves().map(named -> named(own, named)).orElseGet(() -> waiting(own));
        if (waves.isEmpty()) {
            throw new MyriarchException(
                    ErrorCode.PRECONDITION_FAILED, "no wave of this commit is awaiting approval");
        }
        List<Result> results =
                waves.stream()
                        .map(wave -> new Result(wave, approve(wave, requested, scope)))
                        .toList();
        if (results.stream().allMatch(result -> result.rejection().isPresent())) {
            throw new MyriarchException(
                    results.getFirst().rejection().orElseThrow().code(),
                    results.stream()
                            .map(Result::line)
                            .collect(Collectors.joining("; ", "no wave was approved: ", "")));
        }
        return ApiResponse.json(
                new CommitApprovalResultListDto(results.stream().map(Result::body).toList())
                        .toValue());
    }

    private record Wave(Rollout rollout, int index) {}

    private record Result(Wave wave, Optional<MyriarchException> rejection) {
        String line() {
            return wave.rollout().change().fleet()
                    + ": "
                    + rejection.map(Throwable::getMessage).orElse("approved");
        }

        CommitApprovalResultDto body() {
            return new CommitApprovalResultDto(
                    wave.rollout().id().uuid(),
                    wave.rollout().change().fleet(),
                    wave.index(),
                    rejection.isEmpty(),
                    rejection.map(Throwable::getMessage));
        }
    }

    private static List<Wave> waiting(List<Rollout> rollouts) {
        return rollouts.stream()
                .filter(rollout -> rollout.state().status() == RolloutStatus.WAITING_APPROVAL)
                .map(rollout -> new Wave(rollout, rollout.state().currentWave()))
                .toList();
    }

    /** Checks the whole request before the first approval. */
    private static List<Wave> named(List<Rollout> rollouts, List<CommitWaveDto> named) {
        Map<UUID, Rollout> left = new HashMap<>();
        rollouts.forEach(rollout -> left.put(rollout.id().uuid(), rollout));
        List<Wave> waves = new ArrayList<>();
        for (CommitWaveDto wave : named) {
            Rollout rollout = left.remove(wave.rolloutId());
            if (rollout == null) {
                throw new MyriarchException(
                        ErrorCode.BAD_REQUEST,
                        "rollout %s does not belong to this commit, or is listed twice"
                                .formatted(wave.rolloutId()));
            }
            waves.add(new Wave(rollout, wave.wave()));
        }
        return waves;
    }

    /** Returns why the approval was rejected. The actor audits its own decisions. */
    private Optional<MyriarchException> approve(Wave wave, Requested requested, FleetScope scope) {
        RolloutId id = wave.rollout().id();
        if (!scope.changes(wave.rollout().change().fleet())) {
            MyriarchException denied = scope.refusal("the rollout " + id);
            audit.record(ActionRecord.refused(id, requested, denied, clock.instant()));
            return Optional.of(denied);
        }
        try {
            actor.act(
                    id,
                    requested,
                    new ActionPrecondition(Optional.empty(), Optional.of(wave.index())));
            return Optional.empty();
        } catch (MyriarchException e) {
            return Optional.of(e);
        }
    }
}
