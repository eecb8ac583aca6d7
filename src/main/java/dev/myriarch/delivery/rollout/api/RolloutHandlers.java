package dev.myriarch.delivery.rollout.api;

import dev.myriarch.delivery.rollout.ActionPrecondition;
import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutFailures;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.RolloutStore.NumberedEvent;
import dev.myriarch.delivery.rollout.RolloutStore.RefChangePage;
import dev.myriarch.delivery.rollout.RolloutStore.RolloutPage;
import dev.myriarch.delivery.rollout.RolloutStore.TargetPage;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.Waiting;
import dev.myriarch.delivery.rollout.controller.EstimateCache;
import dev.myriarch.delivery.rollout.controller.MaskingConsents;
import dev.myriarch.delivery.rollout.decision.EngineEvent.Requested;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.RolloutViews;
import dev.myriarch.delivery.rollout.engine.RolloutWaiting;
import dev.myriarch.delivery.rollout.expectation.RolloutDeclarations;
import dev.myriarch.lib.base.CoalescedByKey;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.Feed;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.lib.http.rest.ListFile;
import dev.myriarch.lib.http.rest.ListFormat;
import dev.myriarch.platform.auth.Caller;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.FindingAcceptanceDto;
import dev.myriarch.platform.gen.HoldDto;
import dev.myriarch.platform.gen.NextStepDto;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.Query;
import dev.myriarch.platform.gen.RolloutActionRequestDto;
import dev.myriarch.platform.gen.RolloutApprovalDto;
import dev.myriarch.platform.gen.RolloutChangePageDto;
import dev.myriarch.platform.gen.RolloutEventPageDto;
import dev.myriarch.platform.gen.RolloutPageDto;
import dev.myriarch.platform.gen.RolloutSummaryDto;
import dev.myriarch.platform.gen.RolloutTargetDto;
import dev.myriarch.platform.gen.RolloutTargetPageDto;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Rollouts as the API shows them, and what operators do with them. Thread-safe. */
public final class RolloutHandlers {
    private final RolloutStore rollouts;
    private final RolloutViews views;
    private final EstimateCache estimates;
    private final Supplier<RolloutView.Surroundings> surroundings;
    private final InstantSource clock;
    private final RolloutChanges changes;
    private final CommitLookup commits;
    private final Actor actor;
    private final Adviser adviser;
    private final Function<Set<String>, Map<String, String>> names;
    private final Function<FleetScope, List<RolloutSummaryDto>> live =
            new CoalescedByKey<>(this::readLive);

    /**
     * Does what operators ask for, as {@link
     * dev.myriarch.delivery.rollout.controller.RolloutRunner#act} says.
     */
    @FunctionalInterface
    public interface Actor {
        Rollout act(RolloutId id, Requested request, ActionPrecondition precondition);
    }

    /** Tells what depends on the fleet's history. */
    @FunctionalInterface
    public interface Adviser {
        Advice of(Rollout rollout, Optional<Waiting> wait, FleetScope scope);
    }

    /**
     * @param holds those that a resume or retry releases
     */
    public record Advice(Optional<NextStepDto> next, Optional<List<HoldDto>> holds) {
        public static final Advice NONE = new Advice(Optional.empty(), Optional.empty());
    }

    /**
     * @param names of people by reference, without those who are gone
     */
    public RolloutHandlers(
            RolloutStore rollouts,
            RolloutViews views,
            Supplier<RolloutView.Surroundings> surroundings,
            InstantSource clock,
            RolloutChanges changes,
            CommitLookup commits,
            Actor actor,
            Adviser adviser,
            Function<Set<String>, Map<String, String>> names) {
        this.rollouts = rollouts;
        this.views = views;
        this.estimates = new EstimateCache(views, rollouts);
        this.surroundings = surroundings;
        this.clock = clock;
        this.changes = changes;
        this.commits = commits;
        this.actor = actor;
        this.adviser = adviser;
        this.names = names;
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.ofEntries(
                Map.entry(Operation.LIST_ROLLOUTS, this::list),
                Map.entry(Operation.GET_ROLLOUT, request -> rollout(seen(request).id(), request)),
                Map.entry(Operation.LIST_ROLLOUT_TARGETS, this::targets),
                Map.entry(Operation.LIST_ROLLOUT_TIMELINE, this::timeline),
                Map.entry(Operation.LIST_ROLLOUT_CHANGES, this::changes),
                Map.entry(Operation.APPROVE_ROLLOUT_WAVE, this::approve),
                Map.entry(Operation.ACCEPT_ROLLOUT_FINDING, this::acceptFinding),
                Map.entry(Operation.PAUSE_ROLLOUT, action(OperatorAction.PAUSE)),
                Map.entry(Operation.RESUME_ROLLOUT, action(OperatorAction.RESUME)),
                Map.entry(Operation.ABORT_ROLLOUT, action(OperatorAction.ABORT)),
                Map.entry(Operation.ROLLBACK_ROLLOUT, action(OperatorAction.ROLLBACK)),
                Map.entry(
                        Operation.RETRY_FAILED_ROLLOUT_TARGETS,
                        action(OperatorAction.RETRY_FAILED)),
                Map.entry(
                        Operation.ACCEPT_ROLLOUT_VOLUME_DROP,
                        action(OperatorAction.ACCEPT_VOLUME_DROP)),
                Map.entry(
                        Operation.OVERRIDE_ROLLOUT_BACKLOG,
                        action(OperatorAction.OVERRIDE_BACKLOG)),
                Map.entry(
                        Operation.OVERRIDE_ROLLOUT_FREEZE, action(OperatorAction.OVERRIDE_FREEZE)));
    }

    private ApiResponse list(ApiRequest request) {
        Query query = request.required(Query.class);
        RolloutPage page =
                RolloutQueries.rollouts(query, request.required(Principal.class).fleets())
                        .map(rollouts::listBriefly)
                        .orElseGet(() -> new RolloutPage(List.of(), 0));
        return ApiResponse.json(
                new RolloutPageDto(
                                summaries(page.items(), request.required(Principal.class).fleets()),
                                page.total(),
                                query.integer("limit"),
                                query.integer("offset"))
                        .toValue());
    }

    /** A rollout as lists show it, without its commit's title. */
    public RolloutSummaryDto summary(Rollout rollout) {
        return summary(rollout, surroundings.get(), CommitLookup.Title.NONE);
    }

    public List<RolloutSummaryDto> summaries(List<Rollout> listed, FleetScope scope) {
        RolloutView.Surroundings around = surroundings.get();
        Map<RolloutId, CommitLookup.Title> titles = commits.titles(listed, scope);
        return listed.stream()
                .map(each ->
                        summary(
                                each,
                                around,
                                titles.getOrDefault(each.id(), CommitLookup.Title.NONE)))
                .toList();
    }

    private RolloutSummaryDto summary(
            Rollout rollout, RolloutView.Surroundings around, CommitLookup.Title title) {
        RolloutView view = views.listed(rollout, around);
        // A list may hold hundreds of rollouts; only those that wait for an operator are searched.
        RolloutStatus status = rollout.state().status();
        boolean isStopped = status == RolloutStatus.PAUSED || status == RolloutStatus.FAILED;
        return RolloutBodies.summary(
                view,
                RolloutWaiting.of(view, clock.instant()),
                isStopped ? rollouts.failures(rollout) : RolloutFailures.NONE,
                title);
    }

    /** Every rollout that is under way, the oldest first. Concurrent callers share one read. */
    public List<RolloutSummaryDto> live(FleetScope scope) {
        return live.apply(scope);
    }

    private List<RolloutSummaryDto> readLive(FleetScope scope) {
        return summaries(rollouts.liveBriefly(), scope);
    }

    /** Every completed rollout with an open regression, the oldest first. */
    public List<RolloutSummaryDto> regressed(FleetScope scope) {
        return summaries(rollouts.regressed(clock.instant()), scope);
    }

    private ApiHandler action(OperatorAction action) {
        return request -> {
            // The body is optional.
            RolloutActionRequestDto body =
                    RolloutActionRequestDto.read(
                            request.body().length == 0 ? Value.emptyMapping() : request.json());
            ActionPrecondition precondition =
                    new ActionPrecondition(
                            body.expectedStatus().map(RolloutStatus::of), Optional.empty());
            return act(
                    request,
                    action,
                    body.reason(),
                    body.allowUnmasked().orElse(false),
                    precondition);
        };
    }

    private ApiResponse approve(ApiRequest request) throws IOException {
        RolloutApprovalDto body = RolloutApprovalDto.read(request.json());
        ActionPrecondition precondition =
                new ActionPrecondition(
                        body.expectedStatus().map(RolloutStatus::of), Optional.of(body.wave()));
        return act(request, OperatorAction.APPROVE, body.reason(), false, precondition);
    }

    private ApiResponse acceptFinding(ApiRequest request) throws IOException {
        FindingAcceptanceDto body = FindingAcceptanceDto.read(request.json());
        if (body.finding().isEmpty()) {
            throw RolloutQueries.badRequest("finding must be the ID of an open finding");
        }
        requireChange(request);
        Requested requested =
                new Requested(
                        OperatorAction.ACCEPT_FINDING,
                        person(request),
                        body.reason().orElse("").strip(),
                        body.finding());
        return act(request, requested, ActionPrecondition.NONE);
    }

    private ApiResponse act(
            ApiRequest request,
            OperatorAction action,
            Optional<String> reason,
            boolean allowUnmasked,
            ActionPrecondition precondition) {
        requireChange(request);
        Person person = person(request);
        Requested requested =
                new Requested(action, person, reason.orElse("").strip(), "", allowUnmasked);
        return act(request, requested, precondition);
    }

    private ApiResponse act(
            ApiRequest request, Requested requested, ActionPrecondition precondition) {
        Rollout after = actor.act(id(request), requested, precondition);
        if (requested.action() == OperatorAction.ACCEPT_FINDING
                || (requested.action() == OperatorAction.RESUME && requested.allowUnmasked())) {
            FleetScope scope = request.required(Principal.class).fleets();
            commits.active()
                    .get()
                    .ifPresent(active ->
                            new MaskingConsents(rollouts, active, scope::changes)
                                    .passOn(after, requested.by()));
        }
        return rollout(after.id(), request);
    }

    public static Person person(ApiRequest request) {
        Caller caller = request.required(Caller.class);
        return new Person(
                caller.principal().reference(),
                caller.session().flatMap(session -> session.user().email()));
    }

    private ApiResponse rollout(RolloutId id, ApiRequest request) {
        RolloutView view = views.shown(id, surroundings.get()).orElseThrow(() -> unknown(id));
        Instant now = clock.instant();
        RolloutWaiting waiting = RolloutWaiting.of(view, now);
        return ApiResponse.json(
                RolloutBodies.rollout(
                                view,
                                waiting,
                                adviser.of(
                                        view.rollout(),
                                        waiting.rollout(),
                                        request.required(Principal.class).fleets()),
                                rollouts.failures(view.rollout()),
                                new RolloutBodies.Hosts(
                                        stillChanged(view.rollout()),
                                        rolledBack(view.rollout()),
                                        dropped(view.rollout()),
                                        DataFlowNotes.interval(view.rollout())
                                                .flatMap(_ -> rollouts.uncheckedQueues(id))),
                                estimates.of(view, now),
                                commits.cause(
                                        view.rollout(), request.required(Principal.class).fleets()),
                                rollouts.declarations(id)
                                        .map(RolloutDeclarations::holding)
                                        .orElse(List.of()),
                                person(request),
                                request.required(Principal.class).fleets()::sees,
                                names.apply(RolloutBodies.references(view.rollout())),
                                now)
                        .toValue());
    }

    /** A rollout that has not stopped has this only while a failed agent keeps the change. */
    private Optional<RolloutStore.ChangedHosts> stillChanged(Rollout rollout) {
        // One that started paused has changed no host, but a host can still run its held change.
        boolean isStopped =
                rollout.state().status().isStopped() && rollout.state().startedAt().isPresent();
        return rollout.isRestart() || (!isStopped && rollout.counts().of(TargetStatus.FAILED) == 0)
                ? Optional.empty()
                : Optional.of(rollouts.stillChanged(rollout))
                        .filter(hosts -> isStopped || hosts.agents() > 0);
    }

    private Optional<RolloutStore.DroppedData> dropped(Rollout rollout) {
        return DataFlowNotes.interval(rollout)
                .flatMap(_ -> rollouts.droppedByRestarts(rollout.id()));
    }

    private Optional<RolloutStore.ChangedHosts> rolledBack(Rollout rollout) {
        return rollout.counts().of(TargetStatus.FAILED) == 0
                ? Optional.empty()
                : Optional.of(rollouts.rolledBackAfterFailure(rollout))
                        .filter(hosts -> hosts.agents() > 0);
    }

    private ApiResponse targets(ApiRequest request) {
        RolloutId id = seen(request).id();
        Query query = request.required(Query.class);
        ListFormat format = ListFormat.of(query.text("format"), request.header("Accept"));
        if (format != ListFormat.JSON) {
            List<AgentId> agents = rollouts.matching(id, RolloutQueries.targets(query));
            return ListFile.of(
                    format,
                    "rollout-%s-agents-%s".formatted(id, agents.size()),
                    TargetBodies.COLUMNS,
                    ListFile.byKeys(
                            agents,
                            request.attribute(Caller.class)
                                    .map(Caller::stillValid)
                                    .orElse(() -> true),
                            piece -> rows(id, piece)));
        }
        TargetPage page = rollouts.targets(id, RolloutQueries.targets(query));
        return ApiResponse.json(
                new RolloutTargetPageDto(
                                bodies(id, page.items()),
                                page.total(),
                                query.integer("limit"),
                                query.integer("offset"))
                        .toValue());
    }

    private Map<AgentId, Value.Mapping> rows(RolloutId id, List<AgentId> agents) {
        return bodies(id, rollouts.targetsOf(id, agents)).stream()
                .collect(
                        Collectors.toMap(
                                row -> new AgentId(row.agentId()), RolloutTargetDto::toValue));
    }

    private List<RolloutTargetDto> bodies(RolloutId id, List<RolloutTarget> targets) {
        List<AgentId> agents = targets.stream().map(RolloutTarget::agent).toList();
        RolloutView view =
                views.view(id, agents, surroundings.get()).orElseThrow(() -> unknown(id));
        Map<AgentId, Waiting> waiting = RolloutWaiting.of(view, clock.instant()).targets();
        return targets.stream()
                .map(each ->
                        TargetBodies.target(
                                id, each, Optional.ofNullable(waiting.get(each.agent()))))
                .toList();
    }

    /** An agent in the rollouts of a fleet that are under way. */
    public List<RolloutTargetDto> liveTargets(String fleet, AgentId agent) {
        return rollouts.live(fleet).stream()
                .flatMap(rollout ->
                        bodies(
                                rollout.id(),
                                rollouts.targets(rollout.id(), RolloutQueries.of(agent)).items())
                                .stream())
                .toList();
    }

    private ApiResponse timeline(ApiRequest request) {
        RolloutId id = seen(request).id();
        Query query = request.required(Query.class);
        int limit = query.integer("limit");
        long before =
                query.text("before")
                        .map(Long::parseLong)
                        .filter(event -> event > 0)
                        .orElse(Long.MAX_VALUE);
        Feed<NumberedEvent> events =
                Feed.of(rollouts.events(id, before, limit + 1), limit, NumberedEvent::number);
        Map<String, String> names =
                this.names.apply(
                        events.items().stream()
                                .map(each -> each.event().actor())
                                .collect(Collectors.toSet()));
        return ApiResponse.json(
                new RolloutEventPageDto(
                                events.items().stream()
                                        .map(each -> TargetBodies.event(each, names))
                                        .toList(),
                                events.nextBefore())
                        .toValue());
    }

    private ApiResponse changes(ApiRequest request) {
        Rollout rollout = seen(request);
        RolloutId id = rollout.id();
        int limit = request.required(Query.class).integer("limit");
        int offset = request.required(Query.class).integer("offset");
        RolloutKind kind = rollout.change().kind();
        RefChangePage page = rollouts.changes(id, limit, offset);
        return ApiResponse.json(
                new RolloutChangePageDto(
                                changes.compare(kind, page.items()), page.total(), limit, offset)
                        .toValue());
    }

    private Rollout seen(ApiRequest request) {
        return seen(rollouts, request);
    }

    /** The rollout of the path; others cannot tell one that they must not see from none. */
    public static Rollout seen(RolloutStore rollouts, ApiRequest request) {
        FleetScope fleets = request.required(Principal.class).fleets();
        RolloutId id = id(request);
        return rollouts.find(id)
                .filter(rollout -> fleets.sees(rollout.change().fleet()))
                .orElseThrow(() -> unknown(id));
    }

    /** Nobody finds out by asking which rollouts others have. */
    private void requireChange(ApiRequest request) {
        FleetScope fleets = request.required(Principal.class).fleets();
        RolloutId id = id(request);
        boolean isOwn =
                !fleets.isLimited()
                        || rollouts.find(id)
                                .filter(rollout -> fleets.changes(rollout.change().fleet()))
                                .isPresent();
        if (!isOwn) {
            throw fleets.refusal("the rollout " + id);
        }
    }

    private static RolloutId id(ApiRequest request) {
        return RolloutId.parse(request.path("id"))
                .orElseThrow(() -> RolloutQueries.badRequest("the rollout ID must be a UUID"));
    }

    private static MyriarchException unknown(RolloutId id) {
        return new MyriarchException(ErrorCode.NOT_FOUND, "there is no rollout " + id);
    }
}
