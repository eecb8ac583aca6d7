package dev.myriarch.app.restore;

import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.auth.pg.UserStorePg;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.evidence.SigningKeys;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Follows the audit log for each {@link AccessChange}. Confined to one job. */
final class AccessChangeFeedPg {
    /** Covers what changed while this replica was not running. */
    private static final Duration LOOK_BACK = Duration.ofDays(1);

    /** Covers transactions that commit late, and clocks that differ. */
    private static final Duration OVERLAP = Duration.ofMinutes(10);

    private static final String EVENTS =
            """
            SELECT id, at, action, target_id, details -> 'expiresAt' IS NOT NULL AS expires,
              COALESCE(details ->> 'fleet', '') AS fleet FROM audit_events
            WHERE at > ? AND result = 'success'
              AND action IN ('api_token.revoke', 'enrollment_token.update', 'user.update', 'signing_key.rotate',
                'agent.revoke', 'agent.decommission', 'agent.limit')
            ORDER BY id
            """;

    private final Jdbc jdbc;
    private final InstantSource clock;
    private Optional<Instant> lastRead = Optional.empty();
    private Set<Event> seen = Set.of();

    private record Event(
            long id, Instant at, String action, String target, boolean expires, String fleet) {}

    AccessChangeFeedPg(Jdbc jdbc, InstantSource clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /** Returns the changes since the last call that succeeded. */
    List<AccessChange> next(Instant now) {
        Instant since = lastRead.map(last -> last.minus(OVERLAP)).orElse(now.minus(LOOK_BACK));
        List<Event> events =
                jdbc.list(
                        EVENTS,
                        parameters -> parameters.instant(since),
                        row ->
                                new Event(
                                        row.bigint("id"),
                                        row.instant("at"),
                                        row.text("action"),
                                        row.text("target_id"),
                                        row.bool("expires"),
                                        row.text("fleet")));
        List<AccessChange> changes =
                events.stream()
                        .filter(each -> !seen.contains(each))
                        .flatMap(each -> change(each).stream())
                        .toList();
        seen = Set.copyOf(events);
        lastRead = Optional.of(now);
        return changes;
    }

    private Optional<AccessChange> change(Event event) {
        return switch (event.action()) {
            case "api_token.revoke" ->
                    id(event).map(id -> new AccessChange.ApiTokenRevoked(event.at(), id));
            case "agent.revoke", "agent.decommission" ->
                    id(event).map(id -> new AccessChange.AgentRevoked(event.at(), new AgentId(id)));
            case "enrollment_token.update", "agent.limit" ->
                    id(event)
                            .map(id ->
                                    event.expires()
                                            ? new AccessChange.EnrollmentTokenExpired(
                                                    event.at(), id)
                                            : new AccessChange.FleetLimitSet(
                                                    event.at(), id, event.fleet()));
            case "user.update" ->
                    id(event)
                            .flatMap(new UserStorePg(jdbc)::find)
                            .map(user ->
                                    new AccessChange.UserChanged(
                                            event.at(),
                                            user.identity(),
                                            user.rights(),
                                            new RestoredAccessPg(jdbc).isRoleManual(user.id()),
                                            user.disabled(),
                                            user.refused()));
            default ->
                    new SigningKeys(new KeyValueStorePg(jdbc, clock), clock, Optional.empty())
                            .published().stream()
                                    .filter(key -> key.id().equals(event.target()))
                                    .findFirst()
                                    .map(key ->
                                            new AccessChange.SigningKeyRotated(event.at(), key));
        };
    }

    /** An event without an ID changed nothing, and must not stop the feed. */
    private static Optional<UUID> id(Event event) {
        try {
            return Optional.of(UUID.fromString(event.target()));
        } catch (IllegalArgumentException notAnId) {
            return Optional.empty();
        }
    }
}
