package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.MaskingConsent;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutFailures;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.backlog.UncheckedQueues;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.expectation.RolloutDeclarations;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Parameters;
import dev.myriarch.lib.db.Row;
import dev.myriarch.platform.domain.AgentId;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Rollouts in PostgreSQL. Thread-safe. */
public final class RolloutStorePg implements RolloutStore {
    /** Bounds the search. The leader closes a regression after a day, or when it is up again. */
    private static final Duration MAX_REGRESSION_AGE = Duration.ofDays(7);

    private final Database database;

    public RolloutStorePg(Database database) {
        this.database = database;
    }

    @Override
    public void addConsent(String fleet, MaskingConsent consent) {
        new MaskingConsentsPg(database).add(fleet, consent);
    }

    @Override
    public List<MaskingConsent> consents(String fleet, Instant now) {
        return new MaskingConsentsPg(database).of(fleet, now);
    }

    @Override
    public Set<String> commits(Rollout rollout) {
        return new MaskingConsentsPg(database).commits(rollout);
    }

    @Override
    public boolean create(Rollout rollout, List<RolloutTarget> targets) {
        return database.inTransaction(jdbc -> {
            RolloutWriter writer =
                    new RolloutWriter(jdbc, rollout.id(), rollout.request().createdAt());
            if (!writer.insert(rollout)) {
                return false;
            }
            if (!writer.addTargets(targets)) {
                throw new IllegalArgumentException("an agent appears twice among the targets");
            }
            return true;
        });
    }

    @Override
    public Optional<Rollout> find(RolloutId id) {
        return database.one(
                RolloutSql.FIND, parameters -> parameters.uuid(id.uuid()), RolloutRows::rollout);
    }

    @Override
    public RolloutFailures failures(Rollout rollout) {
        if (!RolloutFailures.arePossible(rollout)) {
            return RolloutFailures.NONE;
        }
        UUID id = rollout.id().uuid();
        List<Map.Entry<Integer, String>> rows =
                database.list(
                        TargetSql.FAILURES,
                        parameters ->
                                parameters.uuid(id).uuid(id).integer(RolloutFailures.MAX_MESSAGES),
                        row -> Map.entry(row.integer("agents"), row.text("message")));
        return rows.isEmpty()
                ? RolloutFailures.NONE
                : RolloutFailures.of(
                        rows.getFirst().getKey(), rows.stream().map(Map.Entry::getValue).toList());
    }

    @Override
    public Optional<Rollout> findLive(String fleet, RolloutKind kind) {
        return database.one(
                RolloutSql.FIND_LIVE, StoredKey.of(fleet, kind)::bind, RolloutRows::rollout);
    }

    @Override
    public Map<String, RolloutId> liveByFleet(RolloutKind kind) {
        Map<String, RolloutId> live = new HashMap<>();
        database.list(
                        RolloutSql.LIVE_BY_FLEET,
                        parameters -> parameters.text(kind.text()),
                        row -> Map.entry(row.text("fleet"), new RolloutId(row.uuid("id"))))
                .forEach(entry -> live.put(entry.getKey(), entry.getValue()));
        return live;
    }

    @Override
    public List<Rollout> live() {
        return database.list(RolloutSql.ALL_LIVE, Jdbc.Binder.NONE, RolloutRows.rollouts());
    }

    @Override
    public List<Rollout> liveBriefly() {
        return database.list(RolloutSql.ALL_LIVE_BRIEFLY, Jdbc.Binder.NONE, RolloutRows.rollouts());
    }

    @Override
    public List<Rollout> live(String fleet) {
        return database
                .list(
                        RolloutSql.LIVE_OF_FLEET,
                        parameters -> parameters.texts(StoredKey.fleets(List.of(fleet))),
                        RolloutRows::rollout)
                .stream()
                .sorted(Comparator.comparing(each -> each.change().kind()))
                .toList();
    }

    @Override
    public List<Watched> watched(Instant now, Set<RolloutId> soaking) {
        return database.list(
                RolloutSql.WATCHED,
                parameters ->
                        parameters
                                .instant(now.minus(Analysis.WATCH))
                                .uuids(soaking.stream().map(RolloutId::uuid).toList())
                                .instant(now.minus(MAX_REGRESSION_AGE)),
                row ->
                        new Watched(
                                new RolloutId(row.uuid("id")),
                                row.integer("current_wave"),
                                Instant.parse(row.text("round"))));
    }

    @Override
    public List<Rollout> regressed(Instant now) {
        return database.list(
                RolloutSql.REGRESSED,
                parameters -> parameters.instant(now.minus(MAX_REGRESSION_AGE)),
                RolloutRows::rollout);
    }

    @Override
    public ChangedHosts stillChanged(Rollout rollout) {
        return hosts(
                TargetSql.stillChanged(rollout.change().kind()),
                parameters ->
                        parameters
                                .uuid(rollout.id().uuid())
                                .bool(rollout.state().status().isStopped()));
    }

    @Override
    public ChangedHosts rolledBackAfterFailure(Rollout rollout) {
        return hosts(
                TargetSql.rolledBackAfterFailure(rollout.change().kind()),
                parameters -> parameters.uuid(rollout.id().uuid()));
    }

    @Override
    public Optional<DroppedData> droppedByRestarts(RolloutId id) {
        return new BacklogsPg(database).dropped(id);
    }

    @Override
    public Optional<UncheckedQueues> uncheckedQueues(RolloutId id) {
        return new BacklogsPg(database).unchecked(id);
    }

    private ChangedHosts hosts(String sql, Jdbc.Binder binder) {
        List<ChangedHosts> rows =
                database.list(
                        sql,
                        binder,
                        row ->
                                new ChangedHosts(
                                        row.integer("agents"),
                                        row.integer("failed"),
                                        List.of(row.text("host_name"))));
        return rows.isEmpty()
                ? new ChangedHosts(0, 0, List.of())
                : new ChangedHosts(
                        rows.getFirst().agents(),
                        rows.getFirst().failed(),
                        rows.stream().flatMap(each -> each.hosts().stream()).toList());
    }

    @Override
    public RolloutPage list(RolloutQuery query) {
        return page(RolloutSql.LIST, query);
    }

    @Override
    public RolloutPage listBriefly(RolloutQuery query) {
        return page(RolloutSql.LIST_BRIEFLY, query);
    }

    private RolloutPage page(String sql, RolloutQuery query) {
        List<Rollout> items =
                database.list(
                        sql,
                        parameters -> {
                            bind(query, parameters);
                            parameters
                                    .uuid(query.after().orElse(null))
                                    .uuid(query.after().orElse(null))
                                    .integer(query.limit())
                                    .integer(query.offset());
                        },
                        RolloutRows.rollouts());
        return new RolloutPage(
                items, total(RolloutSql.COUNT, parameters -> bind(query, parameters)));
    }

    @Override
    public List<Rollout> newest(String fleet, List<RolloutKind> kinds, int limit) {
        return database.list(
                RolloutSql.NEWEST,
                parameters ->
                        parameters
                                .texts(
                                        kinds.stream()
                                                .map(kind -> StoredKey.of(fleet, kind).fleet())
                                                .distinct()
                                                .toList())
                                .texts(kinds.stream().map(RolloutKind::text).toList())
                                .integer(limit)
                                .integer(limit),
                RolloutRows::rollout);
    }

    private static void bind(RolloutQuery query, Parameters parameters) {
        List<String> kinds = query.kinds().stream().map(RolloutKind::text).toList();
        List<String> statuses = query.statuses().stream().map(RolloutStatus::text).toList();
        List<String> fleets = StoredKey.fleets(query.fleets());
        parameters
                .texts(fleets)
                .texts(fleets)
                .texts(kinds)
                .texts(kinds)
                .texts(statuses)
                .texts(statuses);
    }

    @Override
    public RefChangePage changes(RolloutId id, int limit, int offset) {
        List<RefChange> items =
                database.list(
                        TargetSql.CHANGES,
                        parameters -> parameters.uuid(id.uuid()).integer(limit).integer(offset),
                        row ->
                                new RefChange(
                                        new RolloutTarget.Refs(
                                                row.text("from_ref"), row.text("to_ref")),
                                        row.integer("agents"),
                                        new AgentId(row.uuid("example"))));
        return new RefChangePage(
                items, total(TargetSql.COUNT_CHANGES, parameters -> parameters.uuid(id.uuid())));
    }

    @Override
    public List<RolloutTarget> targets(RolloutId id) {
        return database.list(
                TargetSql.ALL, parameters -> parameters.uuid(id.uuid()), RolloutRows::target);
    }

    @Override
    public List<RolloutTarget> outcomes(RolloutId id) {
        ValueInterner interner = new ValueInterner();
        return database.list(
                TargetSql.OUTCOMES,
                parameters -> parameters.uuid(id.uuid()),
                row -> interner.target(RolloutRows.target(row)));
    }

    @Override
    public TargetPage targets(RolloutId id, TargetQuery query) {
        List<RolloutTarget> items =
                database.list(
                        TargetSql.page(query.sort()),
                        parameters -> {
                            bind(id, query, parameters);
                            parameters.integer(query.limit()).integer(query.offset());
                        },
                        RolloutRows::target);
        return new TargetPage(
                items, total(TargetSql.COUNT, parameters -> bind(id, query, parameters)));
    }

    private static void bind(RolloutId id, TargetQuery query, Parameters parameters) {
        UUID agent = query.agent().map(AgentId::uuid).orElse(null);
        Integer wave = query.wave().orElse(null);
        List<String> statuses = query.statuses().stream().map(TargetStatus::text).toList();
        parameters
                .uuid(id.uuid())
                .uuid(agent)
                .uuid(agent)
                .optionalInteger(wave)
                .optionalInteger(wave)
                .texts(statuses)
                .texts(statuses);
    }

    @Override
    public List<AgentId> matching(RolloutId id, TargetQuery query) {
        return database.list(
                TargetSql.matching("t.agent_id", query.sort()),
                parameters -> bind(id, query, parameters),
                row -> new AgentId(row.uuid("agent_id")));
    }

    @Override
    public List<RolloutTarget> targetsOf(RolloutId id, Collection<AgentId> agents) {
        List<UUID> ids = agents.stream().map(AgentId::uuid).toList();
        return database.list(
                TargetSql.OF_AGENTS,
                parameters -> parameters.uuid(id.uuid()).uuids(ids),
                RolloutRows::target);
    }

    @Override
    public Map<AgentId, LatestTarget> latestTargets(
            String fleet, RolloutKind kind, Collection<AgentId> agents) {
        List<UUID> ids = agents.stream().map(AgentId::uuid).toList();
        Map<AgentId, LatestTarget> latest = new HashMap<>();
        ValueInterner interner = new ValueInterner();
        database.list(
                        TargetSql.LATEST,
                        parameters -> StoredKey.of(fleet, kind).bind(parameters).uuids(ids),
                        row -> latest(row, interner))
                .forEach(each -> latest.put(each.target().agent(), each));
        return latest;
    }

    @Override
    public Set<AgentId> inLiveConfigRollout(Collection<AgentId> agents) {
        List<UUID> ids = agents.stream().map(AgentId::uuid).toList();
        return Set.copyOf(
                database.list(
                        TargetSql.IN_LIVE_CONFIG_ROLLOUT,
                        parameters -> parameters.uuids(ids),
                        row -> new AgentId(row.uuid("id"))));
    }

    private static LatestTarget latest(Row row, ValueInterner interner) {
        return new LatestTarget(
                interner.of(new RolloutId(row.uuid("rollout_id"))),
                RolloutStatus.of(row.text("rollout_status")),
                row.bool("is_revert"),
                interner.target(RolloutRows.target(row)),
                row.bool("skipped_unproven"));
    }

    @Override
    public List<NumberedEvent> events(RolloutId id, long before, int limit) {
        return database.list(
                RolloutSql.EVENTS,
                parameters -> parameters.uuid(id.uuid()).bigint(before).integer(limit),
                row -> new NumberedEvent(row.bigint("id"), RolloutRows.event(row)));
    }

    private long total(String sql, Jdbc.Binder binder) {
        return database.one(sql, binder, row -> row.bigint("total")).orElse(0L);
    }

    @Override
    public Optional<RolloutDeclarations> declarations(RolloutId id) {
        return DeclarationsPg.find(database, id);
    }

    @Override
    public boolean replaceDeclarations(
            RolloutId id, RolloutDeclarations expected, RolloutDeclarations next) {
        return DeclarationsPg.replace(database, id, expected, next);
    }
}
