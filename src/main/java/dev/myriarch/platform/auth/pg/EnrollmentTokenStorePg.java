package dev.myriarch.platform.auth.pg;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.auth.token.EnrollmentToken;
import dev.myriarch.platform.auth.token.EnrollmentTokenStore;
import dev.myriarch.platform.auth.token.EnrollmentTokenUse;
import dev.myriarch.platform.auth.token.TokenUsage;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Table {@code enrollment_tokens}. */
public final class EnrollmentTokenStorePg implements EnrollmentTokenStore {
    private static final String COLUMNS =
            """
            SELECT id, prefix, name, labels, multiplex, created_by, created_at, expires_at,
              revoked_at
            FROM enrollment_tokens\
            """;

    private static final String FIND = COLUMNS + " WHERE token_hash = ?";

    private static final String FIND_ALL = COLUMNS + " WHERE id = ANY (?)";

    private static final String LIST =
            """
            SELECT id, prefix, name, labels, multiplex, created_by, created_at, expires_at,
              revoked_at, use_count, last_used_at, coalesce(bound.agents, 0) AS agents
            FROM enrollment_tokens
            LEFT JOIN (SELECT key[1] AS credential, sum(agents)::bigint AS agents FROM agent_tallies
                       WHERE subject = 'credential' GROUP BY key) bound
              ON bound.credential = 'token:' || id
            ORDER BY revoked_at IS NOT NULL, created_at DESC, id
            LIMIT 1000
            """;

    private static final String REVOKE =
            "UPDATE enrollment_tokens SET revoked_at = ? WHERE id = ? AND revoked_at IS NULL";

    private static final String INSERT =
            """
            INSERT INTO enrollment_tokens
              (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at,
               revoked_at)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            ON CONFLICT (token_hash) DO NOTHING
            """;

    private static final String RECORD_USE =
            """
            UPDATE enrollment_tokens
            SET use_count = use_count + ?, last_used_at = greatest(last_used_at, ?)
            WHERE id = ?
            """;

    private final Jdbc jdbc;

    public EnrollmentTokenStorePg(Jdbc jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public Optional<EnrollmentToken> find(String tokenHash) {
        return jdbc.one(
                FIND, parameters -> parameters.text(tokenHash), EnrollmentTokenStorePg::token);
    }

    @Override
    public List<EnrollmentToken> findAll(Collection<UUID> ids) {
        return jdbc.list(
                FIND_ALL, parameters -> parameters.uuids(ids), EnrollmentTokenStorePg::token);
    }

    @Override
    public List<EnrollmentTokenUse> list() {
        return jdbc.list(
                LIST,
                Jdbc.Binder.NONE,
                row ->
                        new EnrollmentTokenUse(
                                token(row),
                                row.bigint("agents"),
                                row.bigint("use_count"),
                                row.optionalInstant("last_used_at")));
    }

    @Override
    public boolean revoke(UUID id, Instant now) {
        return jdbc.update(REVOKE, parameters -> parameters.instant(now).uuid(id)) == 1;
    }

    @Override
    public boolean insertIfAbsent(EnrollmentToken token, String tokenHash) {
        return jdbc.update(
                        INSERT,
                        parameters ->
                                parameters
                                        .uuid(token.id())
                                        .text(tokenHash)
                                        .text(token.prefix())
                                        .text(token.name())
                                        .json(Json.write(Value.ofTexts(token.labels())))
                                        .bool(token.multiplex())
                                        .text(token.createdBy())
                                        .instant(token.createdAt())
                                        .instant(token.expiresAt().orElse(null))
                                        .instant(token.revokedAt().orElse(null)))
                == 1;
    }

    /** A token that is gone meanwhile needs no count. */
    @Override
    public void recordUse(Map<UUID, TokenUsage.Use> uses) {
        UsageBatch.run(
                jdbc,
                RECORD_USE,
                uses,
                (parameters, token, use) ->
                        parameters.bigint(use.count()).instant(use.lastUsedAt()).uuid(token));
    }

    private static EnrollmentToken token(Row row) {
        return new EnrollmentToken(
                row.uuid("id"),
                row.text("prefix"),
                row.text("name"),
                labels(row.text("labels")),
                row.bool("multiplex"),
                row.text("created_by"),
                row.instant("created_at"),
                row.optionalInstant("expires_at"),
                row.optionalInstant("revoked_at"));
    }

    private static Map<String, String> labels(String json) {
        if (!(Json.read(json) instanceof Value.Mapping(Map<String, Value> entries))) {
            throw new IllegalStateException("labels are not an object");
        }
        Map<String, String> labels = new LinkedHashMap<>();
        entries.forEach((key, value) -> {
            if (value instanceof Value.Text(String text)) {
                labels.put(key, text);
            }
        });
        return labels;
    }
}
