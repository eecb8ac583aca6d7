package dev.myriarch.platform.auth.pg;

import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.audit.AuditLog;
import dev.myriarch.platform.auth.token.ApiToken;
import dev.myriarch.platform.auth.token.ApiTokenRevocation;
import dev.myriarch.platform.auth.token.TokenDependents;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** Finds what an API token created, in the tables of tokens and in the audit log. */
public final class ApiTokenRevocationPg implements ApiTokenRevocation.Store {
    private static final String WITH_DESCENDANTS =
            """
            WITH RECURSIVE family AS (
              SELECT id FROM api_tokens WHERE id = ?
              UNION SELECT t.id FROM family f JOIN api_tokens t ON t.created_by = 'token:' || f.id)
            %s JOIN family USING (id) ORDER BY created_at, id
            """
                    .formatted(ApiTokenStorePg.SELECT);

    private static final String ENROLLMENT_TOKENS =
            """
            SELECT %s, COALESCE(sharing.agents, 0) AS agents,
              (SELECT count(DISTINCT issued.host_id) FROM enrollment_tokens issued
               WHERE issued.parent_id = t.id AND issued.revoked_at IS NULL) AS hosts
            FROM enrollment_tokens t
            LEFT JOIN (SELECT credential, count(*) AS agents FROM agents GROUP BY credential) sharing
              ON sharing.credential = 'token:' || t.id
            WHERE parent_id IS NULL AND revoked_at IS NULL AND created_by = ANY (?)
            ORDER BY hosts DESC, created_at, id
            """
                    .formatted(EnrollmentTokenStorePg.COLUMNS);

    private static final String CHANGES =
            """
            SELECT actor, action, count(*) AS entries, max(at) AS last_at FROM audit_events
            WHERE actor = ANY (?) AND result = 'success'
              AND action NOT IN ('api_token.create', 'enrollment_token.create')
            GROUP BY actor, action ORDER BY last_at DESC, action
            """;

    private static final String REVOKE =
            "UPDATE api_tokens SET revoked_at = ? WHERE id = ? AND revoked_at IS NULL";

    private final Jdbc jdbc;

    private ApiTokenRevocationPg(Jdbc jdbc) {
        this.jdbc = jdbc;
    }

    public static ApiTokenRevocation in(Jdbc transaction, AuditLog audit) {
        return new ApiTokenRevocation(
                new ApiTokenRevocationPg(transaction),
                new EnrollmentTokenStorePg(transaction),
                audit);
    }

    @Override
    public void lock() {
        new HostCredentialStorePg(jdbc).lock();
    }

    @Override
    public List<ApiToken> withDescendants(UUID id) {
        return jdbc.list(
                WITH_DESCENDANTS, parameters -> parameters.uuid(id), ApiTokenStorePg::token);
    }

    @Override
    public List<TokenDependents.Use> enrollmentTokensBy(List<String> creators) {
        return jdbc.list(
                ENROLLMENT_TOKENS,
                parameters -> parameters.texts(creators),
                row ->
                        new TokenDependents.Use(
                                EnrollmentTokenStorePg.token(row),
                                row.bigint("hosts"),
                                row.bigint("agents")));
    }

    @Override
    public List<TokenDependents.Change> changesBy(List<String> actors) {
        return jdbc.list(
                CHANGES,
                parameters -> parameters.texts(actors),
                row ->
                        new TokenDependents.Change(
                                row.text("actor"),
                                row.text("action"),
                                row.bigint("entries"),
                                row.instant("last_at")));
    }

    @Override
    public boolean revoke(UUID id, Instant now) {
        return jdbc.update(REVOKE, parameters -> parameters.instant(now).uuid(id)) == 1;
    }
}
