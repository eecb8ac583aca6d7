package dev.myriarch.delivery.promotion.pg;

import dev.myriarch.delivery.promotion.Promotion;
import dev.myriarch.delivery.promotion.PromotionEvent;
import dev.myriarch.delivery.promotion.PromotionStore;
import dev.myriarch.delivery.promotion.hotfix.HotfixSources;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.pg.AgentViewRow;
import dev.myriarch.fleet.agent.pg.HostPackageSql;
import dev.myriarch.fleet.dataflow.pg.OutageStorePg;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.HostPackage;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.audit.AuditLog;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The table {@code fleet_promotions}, and the agents of upstream fleets. Thread-safe. */
public final class PromotionStorePg implements PromotionStore {
    private static final String ALL =
            "SELECT fleet, state::text AS state, hotfixes::text AS hotfixes, details::text AS details FROM fleet_promotions";
    private static final String FIND = ALL + " WHERE fleet = ?";

    private static final String INSERT =
            """
            INSERT INTO fleet_promotions (promoted, kept, brought, state, hotfixes, details, fleet) VALUES (?, ?, ?, ?, ?, ?, ?)
            ON CONFLICT DO NOTHING
            """;

    private static final String UPDATE =
            "UPDATE fleet_promotions SET promoted = ?, kept = ?, brought = ?, state = ?, hotfixes = ?, details = ? WHERE fleet = ?";

    private static final String DELETE = "DELETE FROM fleet_promotions WHERE fleet = ?";

    private static final String AGENTS =
            """
            SELECT count(*) AS online, count(*) FILTER (WHERE in_sync) AS in_sync, count(*) FILTER (WHERE working) AS working,
              count(*) FILTER (WHERE working AND reporting) AS reporting, count(*) FILTER (WHERE unhealthy) AS unhealthy,
              count(*) FILTER (WHERE dropping AND NOT delayed) AS dropping, count(*) FILTER (WHERE dropping AND delayed) AS delayed,
              COALESCE(string_agg(DISTINCT version, ' '), '') AS versions
            FROM (SELECT a.config_sync = 'in_sync' AS in_sync, CASE a.kind WHEN 'collector' THEN ltrim(a.version, 'v') END AS version,
                a.healthy AND a.remote_config_hash = a.desired_config_hash AND a.remote_config_status = 'applied' AS working,
                a.kind <> 'collector' OR (SELECT expires_at > ? FROM agent_flows WHERE agent_id = a.id) AS reporting,
                a.config_sync = 'failed' OR a.assignment_error <> ''
                  OR (SELECT health = 'unhealthy' FROM agent_listing WHERE agent_id = a.id) AS unhealthy,
                (SELECT true FROM agent_dropping WHERE agent_id = a.id) AS dropping, a.id IN (%s) AS delayed
              FROM agents a WHERE a.fleet_name = ? AND a.online AND (a.kind = 'collector' OR a.assigned_config_hash IS NOT NULL)) member
            """
                    .formatted(OutageStorePg.DELAYED_AGENTS);

    private static final String IS_RUN =
            """
            SELECT 1 AS found FROM agents a WHERE a.fleet_name = ? AND a.online AND a.config_sync = 'in_sync'
              AND (a.id IN (SELECT agent_id FROM rollout_targets WHERE rollout_id = ?)
                OR a.remote_config_hash IN (SELECT to_ref FROM rollout_targets WHERE rollout_id = ?))
            LIMIT 1
            """;

    private final Database database;
    private final Function<Database, AuditLog> audit;
    private final Function<Database, PendingPromotionEvents> events;

    /**
     * @param audit creates the audit log on the database of a transaction
     * @param events creates the outbox there, so that a notification outlives the leader
     */
    public PromotionStorePg(
            Database database,
            Function<Database, AuditLog> audit,
            Function<Database, PendingPromotionEvents> events) {
        this.database = database;
        this.audit = audit;
        this.events = events;
    }

    @Override
    public Map<String, Promotion> all() {
        return database.list(ALL, Jdbc.Binder.NONE, PromotionStorePg::promotion).stream()
                .collect(Collectors.toMap(Promotion::fleet, Function.identity()));
    }

    @Override
    public Optional<Promotion> find(String fleet) {
        return database.one(
                FIND, parameters -> parameters.text(fleet), PromotionStorePg::promotion);
    }

    private static Promotion promotion(Row row) {
        return PromotionCodec.read(
                row.text("fleet"),
                row.text("state"),
                HotfixCodec.read(row.text("hotfixes")),
                PromotionDetailsCodec.read(row.text("details")));
    }

    @Override
    public boolean write(Optional<Promotion> expected, Promotion next, List<AuditEvent> records) {
        Jdbc.Binder binder =
                parameters ->
                        parameters
                                .json(Json.write(next.promoted().toValue()))
                                .texts(next.keptRevisions())
                                .texts(next.brought())
                                .json(PromotionCodec.write(next))
                                .json(HotfixCodec.write(next.hotfixes()))
                                .json(PromotionDetailsCodec.write(next))
                                .text(next.fleet());
        return database.inTransaction(transaction -> {
            boolean hit =
                    expected.map(each -> lockIfUnchanged(transaction, each)).orElse(true)
                            && transaction.update(expected.isPresent() ? UPDATE : INSERT, binder)
                                    == 1;
            if (hit) {
                records.forEach(audit.apply(transaction)::record);
                PromotionEvent.of(expected, next).forEach(events.apply(transaction)::add);
            }
            return hit;
        });
    }

    /** Encodes the row again to compare it, because that of an earlier release lacks fields. */
    private static boolean lockIfUnchanged(Jdbc transaction, Promotion expected) {
        return transaction
                .one(
                        FIND + " FOR UPDATE",
                        parameters -> parameters.text(expected.fleet()),
                        PromotionStorePg::promotion)
                .filter(stored -> comparedColumns(stored).equals(comparedColumns(expected)))
                .isPresent();
    }

    private static List<Value> comparedColumns(Promotion promotion) {
        return List.of(
                Json.read(PromotionCodec.write(promotion)),
                Json.read(HotfixCodec.write(promotion.hotfixes())));
    }

    @Override
    public void keep(String revision, HotfixSources sources, List<RepositoryFile> files) {
        HotfixRevisionsPg.keep(database, revision, sources, files);
    }

    @Override
    public void delete(String fleet) {
        database.update(DELETE, parameters -> parameters.text(fleet));
    }

    @Override
    public boolean isRun(String fleet, RolloutId rollout) {
        return database.one(
                        IS_RUN,
                        parameters ->
                                parameters.text(fleet).uuid(rollout.uuid()).uuid(rollout.uuid()),
                        row -> row.integer("found"))
                .isPresent();
    }

    @Override
    public boolean reports(String fleet, HostPackage hostPackage, String version) {
        return database.one(
                        """
                        SELECT 1 AS found FROM agents a
                        WHERE a.fleet_name = ? AND a.online AND a.kind = 'collector' AND %s = ANY (?) LIMIT 1
                        """
                                .formatted(HostPackageSql.ofCollector(hostPackage)),
                        parameters -> parameters.text(fleet).texts(HostPackage.reportsOf(version)),
                        row -> row.integer("found"))
                .isPresent();
    }

    @Override
    public boolean runsOnly(String fleet, String distribution) {
        return database.one(
                        """
                        SELECT 1 AS found FROM agents a LEFT JOIN agents u ON u.linked_collector = a.id AND u.online
                        WHERE a.fleet_name = ? AND a.online AND a.kind = 'collector'
                          AND COALESCE(%s, a.service_name) IS DISTINCT FROM ? LIMIT 1
                        """
                                .formatted(AgentViewRow.INSTALLED),
                        parameters -> parameters.text(fleet).text(distribution),
                        row -> row.integer("found"))
                .isEmpty();
    }

    @Override
    public boolean hasDisconnectedSince(String fleet, Instant time) {
        return database.one(
                        "SELECT 1 AS found FROM agents WHERE fleet_name = ? AND disconnected_at > ? LIMIT 1",
                        parameters -> parameters.text(fleet).instant(time),
                        row -> row.integer("found"))
                .isPresent();
    }

    @Override
    public Agents agents(String fleet, Instant now) {
        return database.one(
                        AGENTS,
                        parameters -> parameters.instant(now).instant(now).instant(now).text(fleet),
                        row ->
                                new Agents(
                                        row.integer("online"),
                                        row.integer("in_sync"),
                                        row.integer("working"),
                                        row.integer("reporting"),
                                        row.integer("unhealthy"),
                                        row.integer("dropping"),
                                        row.integer("delayed"),
                                        List.of(row.text("versions").split(" "))))
                .orElseThrow();
    }

    @Override
    public List<HostFault> dropping(String fleet, Instant changedAt) {
        return UpstreamHostsPg.dropping(database, fleet, changedAt);
    }

    @Override
    public List<HostFault> unhealthy(String fleet, Instant changedAt) {
        return UpstreamHostsPg.unhealthy(database, fleet, changedAt);
    }

    @Override
    public List<LostHost> lost(String fleet, Instant changedAt) {
        return UpstreamHostsPg.lost(database, fleet, changedAt);
    }
}
