package dev.myriarch.platform.auth.pg;

import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import dev.myriarch.platform.auth.token.ApiToken;
import dev.myriarch.platform.auth.token.ApiTokenStore;
import dev.myriarch.platform.auth.token.ApiTokenUse;
import dev.myriarch.platform.auth.token.TokenUsage;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Table {@code api_tokens}. */
public final class ApiTokenStorePg implements ApiTokenStore {
    static final String SELECT =
            """
            SELECT id, prefix, name, role, fleets,
              created_by, created_at, expires_at, revoked_at
            FROM api_tokens\
            """;

    private static final String FIND = SELECT + " WHERE token_hash = ?";

    private static final String FIND_BY_ID = SELECT + " WHERE id = ?";

    /** The makers of a token are the tokens that it was made with, up to a person or the system. */
    private static final String FIND_BOUNDED =
            """
            WITH RECURSIVE makers AS (
              SELECT created_by, role, fleets, expires_at, revoked_at
              FROM api_tokens WHERE token_hash = ?
              UNION ALL
              SELECT t.created_by, t.role, t.fleets, t.expires_at, t.revoked_at
              FROM makers m JOIN api_tokens t
                ON t.id = CASE WHEN m.created_by LIKE 'token:%' THEN substr(m.created_by, 7)::uuid END
            ), ranks AS (
              SELECT ARRAY['viewer', 'operator', 'admin'] AS roles
            ), bounds AS (
              SELECT min(m.expires_at) AS expires_at, min(m.revoked_at) AS revoked_at,
                least(min(array_position(r.roles, m.role)), min(array_position(r.roles, u.role)))
                  AS rank,
                coalesce(jsonb_agg(m.fleets) FILTER (WHERE m.fleets IS NOT NULL), '[]')
                  || coalesce(jsonb_agg(u.fleets) FILTER (WHERE u.fleets IS NOT NULL), '[]')
                  AS fleets,
                coalesce(bool_or(u.disabled OR u.refused), false) AS shut_out
              FROM ranks r CROSS JOIN makers m LEFT JOIN users u
                ON u.id = CASE WHEN m.created_by LIKE 'user:%' THEN substr(m.created_by, 6)::uuid END
            )
            SELECT t.id, t.prefix, t.name, r.roles[b.rank] AS role, b.fleets, t.created_by, t.created_at,
              b.expires_at, b.revoked_at
            FROM api_tokens t CROSS JOIN bounds b CROSS JOIN ranks r
            WHERE t.token_hash = ? AND NOT b.shut_out
            """;

    private static final String LIST =
            """
            SELECT id, prefix, name, role, fleets,
              created_by, created_at, expires_at, revoked_at, last_used_at
            FROM api_tokens
            ORDER BY revoked_at IS NOT NULL, created_at DESC, id
            LIMIT 1000
            """;

    private static final String INSERT =
            """
            INSERT INTO api_tokens
              (id, token_hash, prefix, name, role, fleets, created_by, created_at, expires_at,
               revoked_at)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            ON CONFLICT (token_hash) DO NOTHING
            """;

    private static final String REVOKE_OLDER =
            """
            UPDATE api_tokens SET revoked_at = ?
            WHERE name = ? AND created_by = ? AND revoked_at IS NULL AND created_at < (
              SELECT created_at FROM api_tokens WHERE token_hash = ? AND revoked_at IS NULL)
            """;

    private static final String RECORD_USE =
            """
            UPDATE api_tokens SET last_used_at = greatest(last_used_at, ?) WHERE id = ?
            """;

    private final Jdbc jdbc;

    public ApiTokenStorePg(Jdbc jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public Optional<ApiToken> find(String tokenHash) {
        return jdbc.one(FIND, parameters -> parameters.text(tokenHash), ApiTokenStorePg::token);
    }

    @Override
    public Optional<ApiToken> find(UUID id) {
        return jdbc.one(FIND_BY_ID, parameters -> parameters.uuid(id), ApiTokenStorePg::token);
    }

    @Override
    public Optional<ApiToken> findBounded(String tokenHash) {
        return jdbc.one(
                FIND_BOUNDED,
                parameters -> parameters.text(tokenHash).text(tokenHash),
                ApiTokenStorePg::token);
    }

    @Override
    public List<ApiTokenUse> list() {
        return jdbc.list(
                LIST,
                Jdbc.Binder.NONE,
                row -> new ApiTokenUse(token(row), row.optionalInstant("last_used_at")));
    }

    @Override
    public boolean insertIfAbsent(ApiToken token, String tokenHash) {
        return jdbc.update(
                        INSERT,
                        parameters ->
                                parameters
                                        .uuid(token.id())
                                        .text(tokenHash)
                                        .text(token.prefix())
                                        .text(token.name())
                                        .text(token.role().text())
                                        .json(RightsColumns.json(token.rights().fleets()))
                                        .text(token.createdBy())
                                        .instant(token.createdAt())
                                        .instant(token.expiresAt().orElse(null))
                                        .instant(token.revokedAt().orElse(null)))
                == 1;
    }

    @Override
    public int revokeOlder(String tokenHash, String name, String creator, Instant now) {
        return jdbc.update(
                REVOKE_OLDER,
                parameters -> parameters.instant(now).text(name).text(creator).text(tokenHash));
    }

    /** A token that is gone meanwhile needs no count. */
    @Override
    public void recordUse(Map<UUID, TokenUsage.Use> uses) {
        UsageBatch.run(
                jdbc,
                RECORD_USE,
                uses,
                (parameters, token, use) -> parameters.instant(use.lastUsedAt()).uuid(token));
    }

    static ApiToken token(Row row) {
        return new ApiToken(
                row.uuid("id"),
                row.text("prefix"),
                row.text("name"),
                RightsColumns.read(row),
                row.text("created_by"),
                row.instant("created_at"),
                row.optionalInstant("expires_at"),
                row.optionalInstant("revoked_at"));
    }
}
