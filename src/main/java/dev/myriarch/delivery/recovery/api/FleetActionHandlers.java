package dev.myriarch.delivery.recovery.api;

import dev.myriarch.delivery.preview.RenderLimiter;
import dev.myriarch.delivery.recovery.FleetContext;
import dev.myriarch.delivery.recovery.FleetRestarts;
import dev.myriarch.delivery.recovery.FleetReverts;
import dev.myriarch.delivery.recovery.RevertPlan;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.HotfixId;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.FleetActionResultDto;
import dev.myriarch.platform.gen.FleetPinDto;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.Query;
import dev.myriarch.platform.gen.RestartFleetRequestDto;
import dev.myriarch.platform.gen.RestartPlanDto;
import dev.myriarch.platform.gen.RevertFleetRequestDto;
import dev.myriarch.platform.gen.UnpinFleetRequestDto;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Reverts, unpins and restarts fleets. Thread-safe. */
public final class FleetActionHandlers {
    private static final String EXPEDITE = "rollouts:expedite";
    private static final String STOPPED =
            "an administrator has stopped all changes, so no agent changes until they are allowed again";

    /** In one warning. */
    private static final int MAX_VARIABLES = 10;

    /** How long a request waits for the leader to create the rollout. */
    private static final Duration PLAN_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final ActiveSnapshot snapshot;
    private final FleetContext context;
    private final FleetReverts reverts;
    private final RevertBodies bodies;
    private final RenderLimiter renderings;
    private final BooleanSupplier readOnly;

    /**
     * @param readOnly whether an administrator has stopped all changes
     */
    public FleetActionHandlers(
            ActiveSnapshot snapshot,
            FleetContext context,
            RevertBodies bodies,
            RenderLimiter renderings,
            BooleanSupplier readOnly) {
        this.snapshot = snapshot;
        this.context = context;
        this.reverts = new FleetReverts(context);
        this.bodies = bodies;
        this.renderings = renderings;
        this.readOnly = readOnly;
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(
                Operation.GET_FLEET_REVERT_PLAN,
                this::showPlan,
                Operation.REVERT_FLEET,
                this::revert,
                Operation.UNPIN_FLEET,
                this::unpin,
                Operation.GET_FLEET_RESTART_PLAN,
                this::showRestartPlan,
                Operation.RESTART_FLEET,
                this::restart);
    }

    private record Found(Snapshot active, Fleet fleet) {}

    private ApiResponse showPlan(ApiRequest request) {
        Found found = find(request);
        RevertPlan plan = plan(found, request.required(Query.class).text("to").orElse(""));
        return ApiResponse.json(
                bodies.plan(
                                found.fleet().name(),
                                plan,
                                found.active(),
                                request.required(Principal.class).fleets(),
                                withReadOnly(
                                        Stream.concat(
                                                        RevertBodies.warnings(plan).stream(),
                                                        plan.to().stream()
                                                                .flatMap(to ->
                                                                        droppedHotfixes(found, to)))
                                                .toList()))
                        .toValue());
    }

    private static Stream<String> droppedHotfixes(Found found, String to) {
        return HotfixId.parse(found.active().revisionOf(found.fleet().name())).stream()
                .flatMap(id -> id.fixes().stream())
                .filter(fix -> HotfixId.parse(to).filter(id -> id.hasFix(fix)).isEmpty())
                .map(fix ->
                        "the revert drops hotfix %s, and can undo a version that it sets; later commits wait until you revert it in Git too"
                                .formatted(fix));
    }

    private RevertPlan plan(Found found, String to) {
        String fleet = found.fleet().name();
        String revision =
                to.isBlank()
                        ? ""
                        : bodies.revisionNamed(fleet, to.strip(), reverts.earlierRevisions(fleet));
        UnaryOperator<String> labels = each -> bodies.labels().label(fleet, each);
        return renderings.take(
                isOver -> reverts.plan(found.active(), found.fleet(), revision, labels, isOver));
    }

    private ApiResponse revert(ApiRequest request) throws IOException {
        Principal caller = changing(request);
        RevertFleetRequestDto body = RevertFleetRequestDto.read(request.json());
        boolean expedite = body.expedite().orElse(false);
        if (expedite && !caller.role().permits(EXPEDITE)) {
            throw new MyriarchException(
                    ErrorCode.FORBIDDEN,
                    "expediting needs the permission %s, which administrators have; revert without it, or ask an administrator"
                            .formatted(EXPEDITE));
        }
        String reason = required(body.reason());
        Found found = find(request);
        Instant now = context.clock().instant();
        Pin pin =
                reverts.revert(
                        UuidV7.create(now),
                        found.active(),
                        found.fleet().name(),
                        plan(found, body.to().orElse("")),
                        new Pin.Request(caller.reference(), reason, expedite, now));
        boolean isPlanned = awaitLeader(pin);
        Optional<Rollout> rollout = context.rollouts().find(new RolloutId(pin.id()));
        String outcome =
                rollout.map(each -> "reverting " + Plural.of(each.counts().total(), "agent"))
                        .orElse(
                                isPlanned
                                        ? "no agent has to change"
                                        : "the rollout will start once the leader has planned it");
        return result(
                "fleet %s is pinned to %s; %s"
                        .formatted(pin.fleet(), name(pin.fleet(), pin.revision()), outcome),
                rollout.map(Rollout::id),
                Optional.ofNullable(
                        bodies.pins(List.of(pin), found.active(), caller.fleets())
                                .get(pin.fleet())),
                List.of());
    }

    private String name(String fleet, String revision) {
        return ShortRevision.withLabel(revision, bodies.labels().label(fleet, revision));
    }

    /** Polls the database, because the leader may be another replica and its event may be lost. */
    private boolean awaitLeader(Pin pin) {
        long end = System.nanoTime() + PLAN_TIMEOUT.toNanos();
        while (context.pin(pin.fleet())
                .filter(each -> each.id().equals(pin.id()) && each.state() == Pin.State.REQUESTED)
                .isPresent()) {
            if (System.nanoTime() - end >= 0) {
                return false;
            }
            try {
                Thread.sleep(POLL_INTERVAL);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
        return true;
    }

    private ApiResponse unpin(ApiRequest request) throws IOException {
        Principal caller = changing(request);
        UnpinFleetRequestDto body =
                UnpinFleetRequestDto.read(
                        request.body().length == 0 ? Value.emptyMapping() : request.json());
        Found found = find(request);
        Pin pin =
                reverts.unpin(
                        found.fleet().name(), caller.reference(), body.reason().orElse("").strip());
        return result(
                "fleet %s follows revision %s again, under its policy"
                        .formatted(
                                pin.fleet(),
                                name(pin.fleet(), found.active().revisionOf(pin.fleet()))),
                Optional.empty(),
                Optional.empty(),
                List.of());
    }

    private ApiResponse restart(ApiRequest request) throws IOException {
        Principal caller = changing(request);
        String reason = required(RestartFleetRequestDto.read(request.json()).reason());
        Found found = find(request);
        RolloutId id = new RolloutId(UuidV7.create(context.clock().instant()));
        FleetRestarts.Plan started =
                new FleetRestarts(context)
                        .restart(id, found.active(), found.fleet(), caller.reference(), reason);
        return result(
                "restarting %s of fleet %s"
                        .formatted(
                                Plural.of(started.agents().size(), "agent"), found.fleet().name()),
                Optional.of(id),
                Optional.empty(),
                warnings(started));
    }

    private ApiResponse showRestartPlan(ApiRequest request) {
        FleetRestarts.Plan plan = new FleetRestarts(context).plan(find(request).fleet());
        return ApiResponse.json(
                new RestartPlanDto(
                                plan.agents().size(),
                                plan.variables(),
                                withReadOnly(warnings(plan)))
                        .toValue());
    }

    private static List<String> warnings(FleetRestarts.Plan plan) {
        List<String> warnings = new ArrayList<>();
        plan.leftOut()
                .forEach((why, agents) ->
                        warnings.add("%s left out: %s".formatted(Plural.of(agents, "agent"), why)));
        List<String> variables = plan.variables();
        if (!variables.isEmpty()) {
            int named = Math.min(variables.size(), MAX_VARIABLES);
            warnings.add(
                    "a restart does not reload %s%s: a collector inherits the environment of its supervisor. Restart the supervisor on each host, or use a host secret"
                            .formatted(
                                    String.join(", ", variables.subList(0, named)),
                                    named < variables.size()
                                            ? " and %d more".formatted(variables.size() - named)
                                            : ""));
        }
        return warnings;
    }

    private ApiResponse result(
            String message,
            Optional<RolloutId> rollout,
            Optional<FleetPinDto> pin,
            List<String> warnings) {
        return ApiResponse.json(
                new FleetActionResultDto(
                                message, rollout.map(RolloutId::uuid), pin, withReadOnly(warnings))
                        .toValue());
    }

    private List<String> withReadOnly(List<String> warnings) {
        return readOnly.getAsBoolean()
                ? Stream.concat(Stream.of(STOPPED), warnings.stream()).toList()
                : warnings;
    }

    private static String required(String reason) {
        if (reason.isBlank()) {
            throw new MyriarchException(
                    ErrorCode.BAD_REQUEST,
                    "give a reason; it goes into the rollout and the audit log");
        }
        return reason.strip();
    }

    private static Principal changing(ApiRequest request) {
        Principal caller = request.required(Principal.class);
        caller.fleets().requireChange(request.path("name"));
        return caller;
    }

    private Found find(ApiRequest request) {
        String name = request.path("name");
        return snapshot.reload()
                .filter(_ -> request.required(Principal.class).fleets().sees(name))
                .flatMap(active -> active.fleet(name).map(fleet -> new Found(active, fleet)))
                .orElseThrow(() ->
                        new MyriarchException(
                                ErrorCode.NOT_FOUND, "the active revision has no fleet " + name));
    }
}
