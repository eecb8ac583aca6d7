package dev.myriarch.fleet.gitops.pg;

import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.model.CommitChange;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.PromotedRevision;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.AgentMoves;
import dev.myriarch.fleet.gitops.sync.GitopsStatus;
import dev.myriarch.fleet.gitops.sync.GitopsStore;
import dev.myriarch.fleet.gitops.sync.SyncResult;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** GitOps state in PostgreSQL. Thread-safe. */
public final class GitopsStorePg implements GitopsStore {
    private static final Pattern SHORT_HASH = Pattern.compile("[0-9a-f]{7,39}");

    private static final String STATUS =
            """
            SELECT CASE WHEN s.syncing_since IS NULL THEN s.state ELSE 'syncing' END AS state,
                   s.applied_revision, s.applied_at, s.latest_revision, s.checked_at,
                   s.succeeded_at, s.issues::text AS issues, s.message,
                   a.author AS applied_author, a.message AS applied_message,
                   a.committed_at AS applied_time,
                   l.author AS latest_author, l.message AS latest_message,
                   l.committed_at AS latest_time
            FROM gitops_status s
            LEFT JOIN gitops_commits a ON a.revision = s.applied_revision
            LEFT JOIN gitops_commits l ON l.revision = s.latest_revision
            """;
    private static final String SYNC_STATUS = STATUS.replace("s.issues::text", "'[]'");
    private static final String PROMOTED =
            "SELECT fleet, jsonb_build_object('promoted', promoted)::text AS body FROM fleet_promotions";

    private static final String APPLIED_REVISION = "SELECT applied_revision FROM gitops_status";
    private static final String OUTDATED_REPLICAS =
            "SELECT id FROM replicas WHERE version LIKE '0.7.%' ORDER BY id";
    private static final String FILES = "SELECT path, body FROM gitops_files ORDER BY path";
    private static final String LOCK = "SELECT state FROM gitops_status FOR UPDATE";
    private static final String SET_APPLIED =
            """
            UPDATE gitops_status
            SET state = 'ok', applied_revision = ?, applied_at = ?, latest_revision = ?,
                checked_at = ?, succeeded_at = ?, syncing_since = NULL, issues = ?, message = ''
            """;
    private static final String SET_SYNCING = "UPDATE gitops_status SET syncing_since = ?";
    private static final String SET_UNCHANGED =
            """
            UPDATE gitops_status
            SET state = CASE WHEN applied_revision = ? THEN 'ok' ELSE 'error' END,
                succeeded_at = CASE WHEN applied_revision = ? THEN ? ELSE succeeded_at END,
                checked_at = ?, syncing_since = NULL, message = ''
            """;
    private static final String SET_INVALID =
            """
            UPDATE gitops_status
            SET state = 'error', latest_revision = ?, checked_at = ?, syncing_since = NULL,
                issues = ?, message = ''
            """;
    private static final String SET_FAILED =
            """
            UPDATE gitops_status
            SET state = 'error', checked_at = ?, syncing_since = NULL, message = ?
            """;

    /** One row of the general table: the revision that somebody confirmed. */
    private static final String CONFIRMED_KEY = "gitops/confirmed";

    private static final String CONFIRM =
            """
            INSERT INTO kv (key, value, updated_at) VALUES (?, convert_to(?, 'UTF8'), ?)
            ON CONFLICT (key) DO UPDATE SET value = excluded.value,
              updated_at = excluded.updated_at, expires_at = NULL
            """;
    private static final String IS_CONFIRMED =
            """
            SELECT count(*) AS confirmed FROM kv
            WHERE key = ? AND value = convert_to(?, 'UTF8')
            """;
    private static final String FORGET_CONFIRMATION = "DELETE FROM kv WHERE key = ?";

    private final Database database;

    public GitopsStorePg(Database database) {
        this.database = database;
    }

    @Override
    public GitopsStatus status() {
        return read(STATUS);
    }

    /** As {@link #status} without the issues, which can be many. */
    public GitopsStatus syncStatus() {
        return read(SYNC_STATUS);
    }

    private GitopsStatus read(String sql) {
        return database.one(sql, Jdbc.Binder.NONE, GitopsStorePg::status)
                .orElseThrow(() -> new IllegalStateException("gitops_status has no row"));
    }

    private static GitopsStatus status(Row row) {
        Instant read = row.optionalInstant("checked_at").orElse(Instant.EPOCH);
        return new GitopsStatus(
                row.text("state"),
                row.optionalText("applied_revision")
                        .map(revision -> StoredSyncs.commit(row, revision, "applied", read)),
                row.optionalInstant("applied_at"),
                row.optionalText("latest_revision")
                        .map(revision -> StoredSyncs.commit(row, revision, "latest", read)),
                row.optionalInstant("checked_at"),
                row.optionalInstant("succeeded_at"),
                IssueJson.read(row.text("issues")),
                row.text("message"));
    }

    @Override
    public Map<String, PromotedRevision> promotedRevisions() {
        return database
                .list(
                        PROMOTED,
                        Jdbc.Binder.NONE,
                        row ->
                                Map.entry(
                                        row.text("fleet"),
                                        PromotedRevision.read(
                                                JsonObject.readStored(
                                                                row.text("body"),
                                                                "a promoted revision")
                                                        .textMap("promoted"))))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    @Override
    public List<String> outdatedReplicas() {
        return database.list(OUTDATED_REPLICAS, Jdbc.Binder.NONE, row -> row.text("id"));
    }

    @Override
    public Optional<String> appliedRevision() {
        return database.one(
                        APPLIED_REVISION,
                        Jdbc.Binder.NONE,
                        row -> row.optionalText("applied_revision"))
                .flatMap(revision -> revision);
    }

    @Override
    public Optional<Applied> applied() {
        return database.inTransaction(jdbc -> {
            // The lock keeps revision and files together while another replica applies.
            jdbc.one(LOCK, Jdbc.Binder.NONE, row -> row.text("state"));
            Optional<String> revision =
                    jdbc.one(
                                    APPLIED_REVISION,
                                    Jdbc.Binder.NONE,
                                    row -> row.optionalText("applied_revision"))
                            .flatMap(value -> value);
            return revision.map(value -> new Applied(value, files(jdbc)));
        });
    }

    private static List<RepositoryFile> files(Jdbc jdbc) {
        return jdbc.list(
                FILES,
                Jdbc.Binder.NONE,
                row -> new RepositoryFile(row.text("path"), row.bytes("body")));
    }

    @Override
    public List<String> apply(
            Snapshot snapshot, List<RepositoryFile> files, List<Issue> warnings, Instant now) {
        return database.inTransaction(jdbc -> {
            jdbc.one(LOCK, Jdbc.Binder.NONE, row -> row.text("state"));
            List<String> changed = StoredObjects.replace(jdbc, snapshot);
            StoredFiles.replace(jdbc, files);
            // The same revision may come back by accident one day.
            jdbc.update(FORGET_CONFIRMATION, parameters -> parameters.text(CONFIRMED_KEY));
            must(
                    jdbc.update(
                            SET_APPLIED,
                            parameters ->
                                    parameters
                                            .text(snapshot.revision())
                                            .instant(now)
                                            .text(snapshot.revision())
                                            .instant(now)
                                            .instant(now)
                                            .json(IssueJson.write(warnings))));
            StoredSyncs.add(jdbc, now, snapshot.revision(), SyncResult.APPLIED, changed, warnings);
            new AuditLogPg(jdbc).record(applied(snapshot.revision(), changed, now));
            return changed;
        });
    }

    /** The status of the repository names the objects. */
    private static AuditEvent applied(String revision, List<String> changed, Instant now) {
        return AuditAction.APPLY_REVISION.event(
                now,
                "system",
                revision,
                true,
                new Value.Mapping(Map.of("changedObjects", Value.of(changed.size()))));
    }

    @Override
    public void recordImpact(String revision, Set<String> affected) {
        must(StoredSyncs.setAffected(database, revision, affected));
    }

    @Override
    public boolean hasSeen(String revision) {
        return StoredSyncs.hasCommit(database, revision);
    }

    @Override
    public void recordFound(Commit commit, Instant now) {
        database.inTransaction(jdbc -> {
            must(jdbc.update(SET_SYNCING, parameters -> parameters.instant(now)));
            StoredSyncs.addCommit(jdbc, commit);
            return true;
        });
    }

    @Override
    public void recordUnchanged(String revision, Instant now) {
        database.inTransaction(jdbc -> {
            must(
                    jdbc.update(
                            SET_UNCHANGED,
                            parameters ->
                                    parameters
                                            .text(revision)
                                            .text(revision)
                                            .instant(now)
                                            .instant(now)));
            StoredSyncs.addQuietly(jdbc, now, revision, SyncResult.UNCHANGED, "");
            return true;
        });
    }

    @Override
    public boolean recordInvalid(String revision, List<Issue> issues, Instant now) {
        return database.inTransaction(jdbc -> {
            GitopsStatus before =
                    jdbc.one(STATUS, Jdbc.Binder.NONE, GitopsStorePg::status).orElseThrow();
            must(
                    jdbc.update(
                            SET_INVALID,
                            parameters ->
                                    parameters
                                            .text(revision)
                                            .instant(now)
                                            .json(IssueJson.write(issues))));
            boolean isNews =
                    !before.latest().map(Commit::sha).equals(Optional.of(revision))
                            || !before.issues().equals(IssueJson.read(IssueJson.write(issues)));
            if (isNews) {
                StoredSyncs.add(jdbc, now, revision, SyncResult.refused(issues), List.of(), issues);
            }
            return isNews;
        });
    }

    @Override
    public boolean confirm(String revision, Instant now) {
        return database.inTransaction(jdbc -> {
            boolean waits = lockedStatus(jdbc).unconfirmed().equals(Optional.of(revision));
            return waits
                    && jdbc.update(
                                    CONFIRM,
                                    parameters ->
                                            parameters
                                                    .text(CONFIRMED_KEY)
                                                    .text(revision)
                                                    .instant(now))
                            == 1;
        });
    }

    @Override
    public boolean isConfirmed(String revision) {
        return database.one(
                                IS_CONFIRMED,
                                parameters -> parameters.text(CONFIRMED_KEY).text(revision),
                                row -> row.bigint("confirmed"))
                        .orElse(0L)
                == 1;
    }

    private static GitopsStatus lockedStatus(Jdbc jdbc) {
        jdbc.one(LOCK, Jdbc.Binder.NONE, row -> row.text("state"));
        return jdbc.one(STATUS, Jdbc.Binder.NONE, GitopsStorePg::status).orElseThrow();
    }

    /**
     * The stored moves while the revision awaits confirmation, otherwise none. Locks the status.
     */
    private static AgentMoves heldMoves(Jdbc jdbc, String revision) {
        return lockedStatus(jdbc).held().equals(Optional.of(revision))
                ? StoredMoves.find(jdbc, revision)
                : AgentMoves.NONE;
    }

    @Override
    public AgentMoves recordMoves(String revision, AgentMoves moves, Instant now) {
        return database.inTransaction(jdbc -> {
            AgentMoves kept = moves.keeping(heldMoves(jdbc, revision));
            StoredMoves.put(jdbc, revision, kept, now);
            return kept;
        });
    }

    @Override
    public void recordChanges(
            String base, String revision, List<CommitChange> changes, Instant now) {
        if (!changes.isEmpty()) {
            StoredChanges.put(database, base, revision, changes, now);
        }
    }

    @Override
    public String expand(String hash) {
        if (!SHORT_HASH.matcher(hash).matches()) {
            return hash;
        }
        List<String> found =
                database.list(
                        "SELECT revision FROM gitops_commits WHERE starts_with(revision, ?) LIMIT 2",
                        parameters -> parameters.text(hash),
                        row -> row.text("revision"));
        return found.size() == 1 ? found.getFirst() : hash;
    }

    @Override
    public AgentMoves moves(String revision) {
        return StoredMoves.find(database, revision);
    }

    @Override
    public Optional<String> approveMoves(
            String revision, String fleet, AgentMoves.Approver approver) {
        return database.inTransaction(jdbc -> {
            AgentMoves moves = heldMoves(jdbc, revision);
            Optional<String> change =
                    moves.pending().stream()
                            .filter(each -> each.fleet().equals(fleet))
                            .map(AgentMoves.Approval::change)
                            .findFirst();
            if (change.isPresent()) {
                StoredMoves.put(jdbc, revision, moves.approved(fleet, approver), approver.at());
            }
            return change;
        });
    }

    @Override
    public void recordFailed(String message, Instant now) {
        database.inTransaction(jdbc -> {
            must(jdbc.update(SET_FAILED, parameters -> parameters.instant(now).text(message)));
            StoredSyncs.addQuietly(jdbc, now, "", SyncResult.ERROR, message);
            return true;
        });
    }

    private static void must(int hits) {
        if (hits != 1) {
            throw new IllegalStateException("hit " + hits + " rows instead of one");
        }
    }

    @Override
    public SyncPage syncs(List<String> changed, Optional<Long> after, int limit, int offset) {
        return StoredSyncs.page(database, changed, after, limit, offset);
    }
}
