package dev.myriarch.app.restore;

import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/** Who has access according to a restored database. Works in the caller's transaction. */
final class RestoredAccessPg {
    /**
     * Also true for a time before the oldest audit event: retention may have deleted the change.
     */
    private static final String HAS_USER_CHANGE =
            """
            SELECT EXISTS (SELECT FROM audit_events WHERE at = ? AND action = 'user.update' AND target_id = ?)
              OR COALESCE(? < (SELECT min(at) FROM audit_events), false) AS found
            """;

    private static final String API_TOKENS =
            """
            SELECT id, name, created_by = 'system' AS by_server FROM api_tokens
            WHERE revoked_at IS NULL AND (expires_at IS NULL OR expires_at > ?) ORDER BY created_at, id
            """;

    private static final String ENROLLMENT_TOKENS =
            """
            SELECT id, name, created_by = 'system' AS by_server FROM enrollment_tokens
            WHERE parent_id IS NULL AND revoked_at IS NULL AND (expires_at IS NULL OR expires_at > ?) ORDER BY name, id
            """;

    private static final String ADMINISTRATORS =
            "SELECT display_name FROM users WHERE role = 'admin' AND NOT disabled AND NOT refused ORDER BY display_name";

    private static final String COLLECTORS =
            """
            SELECT left(c.token_hash, 16) AS fingerprint, h.collector_id
            FROM enrollment_tokens c JOIN enrolled_hosts h ON h.id = c.host_id
            WHERE left(c.token_hash, 16) = ANY (?) AND h.collector_id IS NOT NULL
            """;

    private static final String HAS_AGENT_EVENT =
            """
            SELECT 1 FROM audit_events WHERE target_type = 'agent' AND left(target_id, 64) = ? AND action = ANY (?)
              AND result = 'success' AND at >= ?
            UNION SELECT 1 WHERE ? < (SELECT min(at) FROM audit_events)
            """;

    private static final String FLEET_LIMIT =
            """
            SELECT name, fleet, true AS of_token FROM enrollment_tokens WHERE id = ? AND revoked_at IS NULL
            UNION ALL
            SELECT a.host_name, c.fleet, false FROM agents a JOIN enrollment_tokens c ON c.id = credential_id(a.credential)
            WHERE a.id = ? LIMIT 1
            """;

    private final Jdbc jdbc;

    /**
     * @param name of the enrollment token or host
     * @param fleet empty for no limit
     */
    record StoredLimit(String name, String fleet, boolean isOfToken) {}

    /**
     * @param isByServer for an API token: whether it is that of the settings
     */
    record Token(UUID id, String name, boolean isByServer) {}

    RestoredAccessPg(Jdbc jdbc) {
        this.jdbc = jdbc;
    }

    /** Returns how many sessions there were. */
    int endSessions() {
        return jdbc.update("DELETE FROM sessions", Jdbc.Binder.NONE);
    }

    boolean isRoleManual(UUID user) {
        return jdbc.one(
                        "SELECT role_by_hand FROM users WHERE id = ?",
                        parameters -> parameters.uuid(user),
                        row -> row.bool("role_by_hand"))
                .orElse(false);
    }

    /** Whether the database already contains the change of that time. */
    boolean hasUserChange(UUID user, Instant at) {
        return jdbc.one(
                        HAS_USER_CHANGE,
                        parameters -> parameters.instant(at).text(user.toString()).instant(at),
                        row -> row.bool("found"))
                .orElseThrow();
    }

    /** False if the database has that revocation, or a later decision about the agent. */
    boolean isRevocationLost(AgentId agent, Instant at) {
        return !hasAgentEvent(
                agent.uuid(), at, "agent.revoke", "agent.decommission", "agent.reenroll");
    }

    /**
     * Whether one of the actions happened at that time or later, or retention may have deleted it.
     */
    boolean hasAgentEvent(UUID agent, Instant since, String... actions) {
        return jdbc.one(
                        HAS_AGENT_EVENT,
                        parameters ->
                                parameters
                                        .text(agent.toString())
                                        .texts(List.of(actions))
                                        .instant(since)
                                        .instant(since),
                        _ -> true)
                .isPresent();
    }

    void refuseUnknownAgent(AgentId agent) {
        int _ =
                jdbc.update(
                        "INSERT INTO revoked_agents (id) VALUES (?) ON CONFLICT DO NOTHING",
                        parameters -> parameters.uuid(agent.uuid()));
    }

    /** Empty if the token or agent is unknown or revoked. */
    Optional<StoredLimit> fleetLimit(UUID id) {
        return jdbc.one(
                FLEET_LIMIT,
                parameters -> parameters.uuid(id).uuid(id),
                row ->
                        new StoredLimit(
                                row.text("name"),
                                row.optionalText("fleet").orElse(""),
                                row.bool("of_token")));
    }

    List<Token> validApiTokens(Instant now) {
        return jdbc.list(
                API_TOKENS, parameters -> parameters.instant(now), RestoredAccessPg::token);
    }

    /** Includes those that await admission. */
    List<Token> validEnrollmentTokens(Instant now) {
        return jdbc.list(
                ENROLLMENT_TOKENS, parameters -> parameters.instant(now), RestoredAccessPg::token);
    }

    List<String> administrators() {
        return jdbc.list(ADMINISTRATORS, Jdbc.Binder.NONE, row -> row.text("display_name"));
    }

    /** The collector of each host credential, by fingerprint. */
    Map<String, AgentId> collectors(List<String> fingerprints) {
        return jdbc
                .list(
                        COLLECTORS,
                        parameters -> parameters.texts(fingerprints),
                        row ->
                                Map.entry(
                                        row.text("fingerprint"),
                                        new AgentId(row.uuid("collector_id"))))
                .stream()
                .collect(
                        Collectors.toMap(
                                Map.Entry::getKey, Map.Entry::getValue, (first, _) -> first));
    }

    Optional<String> hostName(AgentId agent) {
        return jdbc.one(
                "SELECT host_name FROM agents WHERE id = ?",
                parameters -> parameters.uuid(agent.uuid()),
                row -> row.text("host_name"));
    }

    private static Token token(Row row) {
        return new Token(row.uuid("id"), row.text("name"), row.bool("by_server"));
    }
}
