package dev.myriarch.delivery.history.pg;

import dev.myriarch.delivery.history.FleetHistory;
import dev.myriarch.delivery.history.HistoryStore;
import dev.myriarch.delivery.history.HoldStatus;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.domain.ConfigHash;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The table {@code fleet_histories}. A replica reads and parses each version of a row once.
 * Thread-safe.
 */
public final class HistoryStorePg implements HistoryStore {
    private static final Logger LOG = System.getLogger("dev.myriarch.rollout");

    private static final String ALL =
            "SELECT fleet, version, CASE WHEN version <> ALL (?) THEN state END AS state FROM fleet_histories";

    private static final String WRITE =
            """
            INSERT INTO fleet_histories AS h (fleet, version, revision, state)
            SELECT ?, gen_random_uuid(), applied_revision, ? FROM gitops_status WHERE applied_revision = ?
            ON CONFLICT (fleet) DO UPDATE SET version = excluded.version, revision = excluded.revision, state = excluded.state
            WHERE h.version = ?
            """;

    private static final String DELETE = "DELETE FROM fleet_histories WHERE fleet = ?";

    /**
     * A retry can reopen and finish a rollout between two reads, so a finished one counts with its
     * time. {@code wake_at} shows that a wait has changed. A rollout that is changing a host does
     * not wait, and moves it with every round of the analysis.
     */
    private static final String FINGERPRINTS =
            """
            SELECT fleet, md5(string_agg(fact, ',' ORDER BY fact)) AS fingerprint FROM (
              SELECT fleet, concat_ws(' ', config_sync, version, status, state, sum(agents)) AS fact FROM agent_counts
              GROUP BY fleet, config_sync, version, status, state HAVING sum(agents) <> 0
              UNION ALL
              SELECT h.fleet, concat_ws(' ', r.id, r.status, r.current_wave, r.finished_at, COALESCE(
                CASE r.status WHEN 'running' THEN (SELECT string_agg(status || targets, ' ' ORDER BY wave, status) FROM rollout_counts
                  WHERE rollout_id = r.id AND targets > 0 HAVING bool_or(status IN ('in_progress', 'verifying'))) END, r.wake_at::text))
              FROM fleet_histories h, unnest(ARRAY['', '/supervisor', '/updater']) AS suffix,
                LATERAL (SELECT * FROM rollouts WHERE fleet = h.fleet || suffix ORDER BY created_at DESC, id DESC LIMIT 3) r
              UNION ALL
              SELECT split_part(fleet, '/', 1), concat_ws(' ', id, status) FROM rollouts
              WHERE status IN ('pending', 'running', 'waiting_approval', 'paused', 'failed', 'rolling_back')) facts
            GROUP BY fleet
            """;

    /** A hotfix has the position of its base, and each of its sources is returned too. */
    private static final String SYNCS =
            """
            WITH asked (revision) AS (
              SELECT unnest(?::text[]) UNION SELECT unnest(sources) FROM hotfix_revisions WHERE revision = ANY (?))
            SELECT DISTINCT ON (asked.revision) asked.revision, s.id, s.at, array_to_string(h.sources[2:], ' ') AS fixes
            FROM asked LEFT JOIN hotfix_revisions h USING (revision)
            JOIN gitops_syncs s ON s.revision = COALESCE(h.sources[1], asked.revision) AND s.result = 'applied'
            ORDER BY asked.revision, s.id DESC
            """;

    private static final String ORIGINS =
            "SELECT hash, revision FROM rendered_configs WHERE hash = ANY (?)";

    private static final String APPLIED =
            """
            SELECT bool_or(a.remote_config_hash = t.to_ref AND a.remote_config_status = 'applied') IS TRUE AS applied
            FROM rollout_targets t CROSS JOIN LATERAL (SELECT * FROM agents WHERE id = t.agent_id LIMIT 1) a
            WHERE t.rollout_id = ? GROUP BY a.online ORDER BY a.online DESC LIMIT 1
            """;

    /** No row as soon as one member runs something else, which is usually the first. */
    private static final String RUNS_ONLY_STOPPED =
            """
            WITH asked AS (SELECT ?::text AS fleet, ?::uuid[] AS current, ?::uuid[] AS stopped),
            members AS NOT MATERIALIZED (
              SELECT id, remote_config_hash AS hash, remote_config_status = 'applied' AS is_applied
              FROM agents WHERE fleet_name = (SELECT fleet FROM asked) AND remote_config_hash IS NOT NULL)
            SELECT true AS found FROM asked WHERE EXISTS (SELECT FROM members) AND NOT EXISTS (
              SELECT FROM members m WHERE (m.is_applied AND (
                SELECT bool_or(t.rollout_id = ANY (stopped) AND t.to_ref = m.hash AND t.from_ref <> t.to_ref)
                  AND NOT bool_or(t.rollout_id = ANY (current) AND t.to_ref = m.hash)
                FROM rollout_targets t WHERE t.agent_id = m.id)) IS NOT TRUE)
            """;

    private final Jdbc jdbc;
    private volatile Map<String, Stored> known = Map.of();

    /**
     * @param history empty if it cannot be read; the leader then replaces it
     */
    private record Stored(UUID version, Optional<FleetHistory> history) {}

    public HistoryStorePg(Jdbc jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public List<HoldStatus> holds() {
        return new HoldStatusPg(jdbc).matching();
    }

    @Override
    public Map<String, FleetHistory> all() {
        Map<String, Stored> before = known;
        Map<String, Stored> read =
                toMap(
                        jdbc.list(
                                ALL,
                                parameters ->
                                        parameters.uuids(
                                                before.values().stream()
                                                        .map(Stored::version)
                                                        .toList()),
                                row -> {
                                    String fleet = row.text("fleet");
                                    return Map.entry(
                                            fleet,
                                            row.optionalText("state")
                                                    .map(text ->
                                                            new Stored(
                                                                    row.uuid("version"),
                                                                    parse(fleet, text)))
                                                    .orElseGet(() ->
                                                            Objects.requireNonNull(
                                                                    before.get(fleet))));
                                }));
        known = read;
        return read.values().stream()
                .flatMap(each -> each.history().stream())
                .collect(Collectors.toMap(FleetHistory::fleet, Function.identity()));
    }

    private static Optional<FleetHistory> parse(String fleet, String text) {
        try {
            return Optional.of(HistoryCodec.read(fleet, text));
        } catch (RuntimeException e) {
            LOG.log(
                    Level.WARNING,
                    "could not read the history of fleet " + fleet + "; the leader rebuilds it",
                    e);
            return Optional.empty();
        }
    }

    @Override
    public boolean write(Optional<FleetHistory> expected, FleetHistory next) {
        Optional<UUID> version =
                Optional.ofNullable(known.get(next.fleet()))
                        .filter(each -> each.history().equals(expected))
                        .map(Stored::version);
        return jdbc.update(
                        WRITE,
                        parameters ->
                                parameters
                                        .text(next.fleet())
                                        .text(HistoryCodec.write(next))
                                        .text(next.revision())
                                        .uuid(version.orElse(null)))
                == 1;
    }

    @Override
    public void delete(String fleet) {
        jdbc.update(DELETE, parameters -> parameters.text(fleet));
    }

    @Override
    public Map<String, String> fingerprints() {
        return toMap(
                jdbc.list(
                        FINGERPRINTS,
                        Jdbc.Binder.NONE,
                        row -> Map.entry(row.text("fleet"), row.text("fingerprint"))));
    }

    @Override
    public Map<String, Sync> syncs(Collection<String> revisions) {
        return revisions.isEmpty()
                ? Map.of()
                : toMap(
                        jdbc.list(
                                SYNCS,
                                parameters -> parameters.texts(revisions).texts(revisions),
                                row ->
                                        Map.entry(
                                                row.text("revision"),
                                                new Sync(
                                                        row.bigint("id"),
                                                        row.instant("at"),
                                                        row.optionalText("fixes")
                                                                .map(each ->
                                                                        List.of(each.split(" ")))
                                                                .orElse(List.of())))));
    }

    @Override
    public Map<ConfigHash, String> firstRenderedBy(Collection<ConfigHash> configs) {
        return configs.isEmpty()
                ? Map.of()
                : toMap(
                        jdbc.list(
                                ORIGINS,
                                parameters ->
                                        parameters.texts(
                                                configs.stream()
                                                        .map(ConfigHash::hex)
                                                        .distinct()
                                                        .toList()),
                                row ->
                                        Map.entry(
                                                new ConfigHash(row.text("hash")),
                                                row.text("revision"))));
    }

    @Override
    public Optional<Boolean> isApplied(RolloutId rollout) {
        return jdbc.one(
                APPLIED, parameters -> parameters.uuid(rollout.uuid()), row -> row.bool("applied"));
    }

    @Override
    public boolean runsOnlyStopped(String fleet, List<RolloutId> current, List<RolloutId> stopped) {
        return jdbc.one(
                        RUNS_ONLY_STOPPED,
                        parameters ->
                                parameters
                                        .text(fleet)
                                        .uuids(current.stream().map(RolloutId::uuid).toList())
                                        .uuids(stopped.stream().map(RolloutId::uuid).toList()),
                        _ -> true)
                .isPresent();
    }

    @Override
    public Hosts hosts(String fleet, RolloutKind kind, boolean isRollingOut) {
        return LackingHostsPg.of(jdbc, fleet, kind, isRollingOut);
    }

    private static <K, V> Map<K, V> toMap(List<Map.Entry<K, V>> entries) {
        return entries.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
