package dev.myriarch.platform.auth.pg;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.auth.token.EnrollmentToken;
import dev.myriarch.platform.auth.token.EnrollmentTokenStore;
import dev.myriarch.platform.auth.token.EnrollmentTokenUse;
import dev.myriarch.platform.auth.token.HostId;
import dev.myriarch.platform.auth.token.TokenUsage;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/** Table {@code enrollment_tokens}. */
public final class EnrollmentTokenStorePg implements EnrollmentTokenStore {
    static final String COLUMNS =
            """
            id, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at,
            fleet, successor_id, parent_id, host_id\
            """;

    /** For authentication, a credential that is held after a restore counts as revoked. */
    private static final String EFFECTIVE_COLUMNS =
            COLUMNS.replace("revoked_at", "COALESCE(revoked_at, held_at) AS revoked_at");

    private static final String SELECT = "SELECT " + EFFECTIVE_COLUMNS + " FROM enrollment_tokens";

    private static final String FIND = SELECT + " WHERE token_hash = ?";

    private static final String FIND_ALL = SELECT + " WHERE id = ANY (?)";

    /** The references of the revoked API tokens and of their descendants. */
    private static final String REVOKED_CREATORS =
            """
            WITH RECURSIVE ended (reference) AS (
              SELECT 'token:' || id FROM api_tokens WHERE revoked_at IS NOT NULL
              UNION SELECT 'token:' || t.id FROM ended JOIN api_tokens t ON t.created_by = reference)
            SELECT reference FROM ended
            """;

    private static final String IS_REVOKED_CREATOR = REVOKED_CREATORS + "WHERE reference = ?";

    /** The tallies count the agents of a host credential under its token. */
    private static final String USES =
            """
            SELECT %s, use_count, last_used_at, coalesce(bound.agents, 0) AS agents,
              held_at IS NOT NULL AND revoked_at IS NULL AS held, created_by IN (%s) AS creator_revoked,
              (SELECT count(DISTINCT issued.host_id) FROM enrollment_tokens issued
               WHERE issued.parent_id = enrollment_tokens.id AND issued.revoked_at IS NULL) AS hosts
            FROM enrollment_tokens
            LEFT JOIN (SELECT key[1] AS credential, sum(agents)::bigint AS agents FROM agent_tallies
                       WHERE subject = 'credential' GROUP BY key) bound
              ON bound.credential = 'token:' || id
            WHERE parent_id IS NULL
            """
                    .formatted(COLUMNS, REVOKED_CREATORS);

    private static final String LIST =
            USES + "ORDER BY revoked_at IS NOT NULL, created_at DESC, id LIMIT 1000";

    private static final String USE = USES + "AND id = ?";

    private static final String VERSION = "SELECT version FROM enrollment_version";

    private static final String CHANGED =
            "SELECT token_hash, %s FROM enrollment_tokens WHERE version > ? AND parent_id IS NOT NULL AND (? OR revoked_at IS NULL)"
                    .formatted(EFFECTIVE_COLUMNS);

    private static final String UPDATE =
            "UPDATE enrollment_tokens SET fleet = ?, successor_id = ? WHERE id = ?";

    private static final String INHERIT_FLEET =
            """
            UPDATE enrollment_tokens SET fleet = ?
            WHERE parent_id = ? AND revoked_at IS NULL AND NOT own_fleet AND fleet IS DISTINCT FROM ?
            """;

    /** Naming {@code fleet} fires the version trigger, so every replica drops its cached token. */
    private static final String EXPIRE =
            """
            UPDATE enrollment_tokens SET expires_at = ?, fleet = fleet
            WHERE id = ? AND (expires_at IS NULL OR expires_at > ?)
            """;

    private static final String REVOKE =
            "UPDATE enrollment_tokens SET revoked_at = ? WHERE id = ? AND revoked_at IS NULL";

    private static final String INSERT =
            """
            INSERT INTO enrollment_tokens
              (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at,
               revoked_at, fleet)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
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
        return jdbc.list(LIST, Jdbc.Binder.NONE, EnrollmentTokenStorePg::readUse);
    }

    @Override
    public Optional<EnrollmentTokenUse> use(UUID id) {
        return jdbc.one(USE, parameters -> parameters.uuid(id), EnrollmentTokenStorePg::readUse);
    }

    private static EnrollmentTokenUse readUse(Row row) {
        return new EnrollmentTokenUse(
                token(row),
                row.bigint("agents"),
                row.bigint("hosts"),
                row.bigint("use_count"),
                row.optionalInstant("last_used_at"),
                row.bool("held"),
                row.bool("creator_revoked"));
    }

    @Override
    public boolean isRevokedCreator(String actor) {
        return jdbc.one(IS_REVOKED_CREATOR, parameters -> parameters.text(actor), _ -> true)
                .isPresent();
    }

    @Override
    public long version() {
        return jdbc.one(VERSION, Jdbc.Binder.NONE, row -> row.bigint("version")).orElse(0L);
    }

    @Override
    public Map<String, EnrollmentToken> hostCredentialsAfter(long version) {
        // The credentials of a token share one copy of its labels.
        Map<String, Map<String, String>> parsed = new HashMap<>();
        return jdbc
                .list(
                        CHANGED,
                        // Revoked hosts are kept forever, and a first read does not need them.
                        parameters -> parameters.bigint(version).bool(version >= 0),
                        row ->
                                Map.entry(
                                        row.text("token_hash"),
                                        token(
                                                row,
                                                parsed.computeIfAbsent(
                                                        row.text("labels"),
                                                        EnrollmentTokenStorePg::labels))))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    @Override
    public void update(UUID id, EnrollmentToken.Settings settings) {
        String fleet = settings.fleet().orElse(null);
        int _ =
                jdbc.update(
                        UPDATE,
                        parameters ->
                                parameters
                                        .text(fleet)
                                        .uuid(settings.successor().orElse(null))
                                        .uuid(id));
        int _ =
                jdbc.update(
                        INHERIT_FLEET, parameters -> parameters.text(fleet).uuid(id).text(fleet));
    }

    @Override
    public boolean expire(UUID id, Instant now) {
        return jdbc.update(EXPIRE, parameters -> parameters.instant(now).uuid(id).instant(now))
                == 1;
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
                                        .instant(token.revokedAt().orElse(null))
                                        .text(token.settings().fleet().orElse(null)))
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

    static EnrollmentToken token(Row row) {
        return token(row, labels(row.text("labels")));
    }

    private static EnrollmentToken token(Row row, Map<String, String> labels) {
        return new EnrollmentToken(
                row.uuid("id"),
                row.text("prefix"),
                row.text("name"),
                labels,
                row.bool("multiplex"),
                row.text("created_by"),
                row.instant("created_at"),
                row.optionalInstant("expires_at"),
                row.optionalInstant("revoked_at"),
                new EnrollmentToken.Settings(
                        row.optionalText("fleet"), row.optionalUuid("successor_id")),
                row.optionalUuid("parent_id")
                        .map(parent -> new HostId(row.uuid("host_id"), parent)));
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
        return Map.copyOf(labels);
    }
}
