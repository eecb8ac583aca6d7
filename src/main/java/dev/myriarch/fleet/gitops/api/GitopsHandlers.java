package dev.myriarch.fleet.gitops.api;

import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.ObjectKind;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.fleet.gitops.model.RepositoryObject;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.model.VisibleObjects;
import dev.myriarch.fleet.gitops.sync.AgentMoves;
import dev.myriarch.fleet.gitops.sync.GitopsStatus;
import dev.myriarch.fleet.gitops.sync.GitopsStore;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Transactions;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.audit.AuditLog;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.EventBus;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.ActionAcceptedDto;
import dev.myriarch.platform.gen.GitOpsConfirmationDto;
import dev.myriarch.platform.gen.GitOpsObjectRefListDto;
import dev.myriarch.platform.gen.GitOpsSyncPageDto;
import dev.myriarch.platform.gen.GitOpsSyncStatusDto;
import dev.myriarch.platform.gen.MoveApprovalRequestDto;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.Query;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Fleets and the state of the repository. Thread-safe. */
public final class GitopsHandlers {
    /** Longer texts are no revision, and need not be kept whole. */
    private static final int LONGEST = 100;

    private static final Pattern REVISION = Pattern.compile("[0-9a-z-]{1,100}");

    private final Supplier<Optional<Snapshot>> active;
    private final GitopsStore gitops;
    private final Source source;
    private final EventBus bus;
    private final Transactions<Stores> transactions;
    private final InstantSource clock;
    private final BiFunction<FleetScope, Commit, Commit> shown;

    /** The stores of one transaction. */
    public record Stores(GitopsStore gitops, AuditLog audit) {}

    /**
     * The repository that is synced.
     *
     * @param description where it is, without credentials
     * @param branch empty for a folder
     * @param path of the folder that is read; empty: the root
     * @param fileUrl where people see a file of it; see {@link FileUrlTemplate}
     * @param longestPause from the end of a sync to that of the next, when all is well; empty: the
     *     settings want no syncs
     * @param isOnHold whether syncs wait for the review of a restore, so that none is overdue
     */
    public record Source(
            String description,
            Optional<String> branch,
            Optional<String> path,
            Optional<String> fileUrl,
            Optional<Duration> longestPause,
            BooleanSupplier isOnHold) {}

    /**
     * @param active the snapshot that rules now
     * @param shown a commit as a caller with this scope may see it
     */
    public GitopsHandlers(
            Supplier<Optional<Snapshot>> active,
            GitopsStore gitops,
            Source source,
            EventBus bus,
            Transactions<Stores> transactions,
            InstantSource clock,
            BiFunction<FleetScope, Commit, Commit> shown) {
        this.shown = shown;
        this.active = active;
        this.gitops = gitops;
        this.source = source;
        this.bus = bus;
        this.transactions = transactions;
        this.clock = clock;
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(
                Operation.GET_GIT_OPS_STATUS,
                this::status,
                Operation.LIST_GIT_OPS_SYNCS,
                this::syncs,
                Operation.LIST_GIT_OPS_OBJECTS,
                this::listObjects,
                Operation.TRIGGER_GIT_OPS_SYNC,
                this::sync,
                Operation.CONFIRM_GIT_OPS_REVISION,
                this::confirm,
                Operation.APPROVE_AGENT_MOVES,
                this::approveMoves);
    }

    private ApiResponse status(ApiRequest request) {
        Issue.Severity least =
                request.attribute(Query.class)
                        .flatMap(query -> query.text("severity"))
                        .flatMap(Issue.Severity::of)
                        .orElse(Issue.Severity.WARNING);
        return ApiResponse.json(status(least, scope(request)).toValue());
    }

    /** The state of the repository with errors and warnings, for the overview. */
    public GitOpsSyncStatusDto status(FleetScope scope) {
        return status(Issue.Severity.WARNING, scope);
    }

    private static FleetScope scope(ApiRequest request) {
        return request.required(Principal.class).fleets();
    }

    private GitOpsSyncStatusDto status(Issue.Severity least, FleetScope scope) {
        GitopsStatus all = gitops.status();
        GitopsStatus status =
                scope.seesAll() ? all : all.of(known(scope), commit -> shown.apply(scope, commit));
        return GitopsBodies.status(
                source.longestPause()
                        .filter(_ -> !source.isOnHold().getAsBoolean())
                        .map(allowed -> status.at(clock.instant(), allowed))
                        .orElse(status),
                source,
                objects(scope),
                least);
    }

    /** Of the active revision, by kind and name; samples are no objects of the server. */
    private List<ObjectMeta> objects(FleetScope scope) {
        Set<String> known = known(scope);
        return active.get().stream()
                .flatMap(snapshot -> snapshot.objects().stream())
                .map(RepositoryObject::meta)
                .filter(meta -> meta.kind() != ObjectKind.SAMPLE_AGENT)
                .filter(meta -> scope.seesAll() || known.contains(meta.key()))
                .sorted(Comparator.comparing(ObjectMeta::key))
                .toList();
    }

    private Set<String> known(FleetScope scope) {
        return active.get().map(snapshot -> VisibleObjects.keys(snapshot, scope)).orElse(Set.of());
    }

    private ApiResponse listObjects(ApiRequest request) {
        return ApiResponse.json(
                new GitOpsObjectRefListDto(
                                objects(scope(request)).stream()
                                        .map(GitopsBodies::reference)
                                        .toList())
                        .toValue());
    }

    private ApiResponse syncs(ApiRequest request) {
        Query query = request.required(Query.class);
        int limit = query.integer("limit");
        int offset = query.integer("offset");
        GitopsStore.SyncPage page =
                gitops.syncs(
                        query.text("object").stream().toList(),
                        query.text("after").map(Long::valueOf),
                        limit,
                        offset);
        return ApiResponse.json(
                new GitOpsSyncPageDto(
                                page.items().stream().map(GitopsBodies::sync).toList(),
                                page.total(),
                                limit,
                                offset)
                        .toValue());
    }

    /** The leader syncs, wherever it is; the answer does not wait for it. */
    private ApiResponse sync(ApiRequest request) {
        requireSyncs();
        AuditEvent event = event(request, AuditAction.SYNC, true, Value.emptyMapping());
        transactions.run(stores -> {
            stores.audit().record(event);
            return event;
        });
        return askForSync();
    }

    private void requireSyncs() {
        if (source.longestPause().isEmpty()) {
            throw new MyriarchException(
                    ErrorCode.CONFLICT,
                    "this server has no repository: gitops.enabled is false in its settings");
        }
    }

    private ApiResponse confirm(ApiRequest request) throws IOException {
        requireSyncs();
        String revision = GitOpsConfirmationDto.read(request.json()).revision();
        Value.Mapping details =
                Value.ofTexts(Map.of("revision", Ellipsis.prefix(revision, LONGEST)));
        boolean confirmed =
                transactions.run(stores -> {
                    boolean waited = stores.gitops().confirm(revision, clock.instant());
                    stores.audit()
                            .record(event(request, AuditAction.CONFIRM_REVISION, waited, details));
                    return waited;
                });
        if (!confirmed) {
            throw new MyriarchException(
                    ErrorCode.CONFLICT,
                    "this revision is not waiting for confirmation; check the latest one, and give its full hash");
        }
        return askForSync();
    }

    private ApiResponse approveMoves(ApiRequest request) throws IOException {
        requireSyncs();
        MoveApprovalRequestDto body = MoveApprovalRequestDto.read(request.json());
        if (!ObjectMeta.isName(body.fleet()) || !REVISION.matcher(body.revision()).matches()) {
            throw new MyriarchException(
                    ErrorCode.BAD_REQUEST, "give the name of a fleet and the hash of a revision");
        }
        Principal principal = request.required(Principal.class);
        principal.fleets().requireChange(body.fleet());
        if (!transactions.run(stores -> approveMoves(stores, body, principal))) {
            throw new MyriarchException(
                    ErrorCode.CONFLICT,
                    "this revision is not awaiting the approval of fleet %s; check the latest one, and give its full hash"
                            .formatted(body.fleet()));
        }
        bus.publish(new BusEvent.GitopsSyncRequested());
        return ApiResponse.json(
                202,
                new ActionAcceptedDto(true, Optional.of("approved for fleet " + body.fleet()))
                        .toValue());
    }

    private boolean approveMoves(Stores stores, MoveApprovalRequestDto body, Principal principal) {
        Instant now = clock.instant();
        String revision = stores.gitops().expand(body.revision());
        Optional<String> change =
                stores.gitops()
                        .approveMoves(
                                revision,
                                body.fleet(),
                                new AgentMoves.Approver(principal.displayName(), now));
        Map<String, String> details = new TreeMap<>(Map.of("revision", revision));
        change.ifPresent(text -> details.put("change", text));
        body.reason()
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .ifPresent(text -> details.put("reason", text));
        stores.audit()
                .record(
                        AuditAction.APPROVE_MOVES.event(
                                now,
                                principal.reference(),
                                body.fleet(),
                                change.isPresent(),
                                Value.ofTexts(details)));
        return change.isPresent();
    }

    private AuditEvent event(
            ApiRequest request, AuditAction action, boolean success, Value.Mapping details) {
        Principal principal = request.required(Principal.class);
        return action.event(
                clock.instant(), principal.reference(), source.description(), success, details);
    }

    private ApiResponse askForSync() {
        bus.publish(new BusEvent.GitopsSyncRequested());
        return ApiResponse.json(
                202, new ActionAcceptedDto(true, Optional.of("sync requested")).toValue());
    }
}
