package dev.myriarch.platform.audit;

import dev.myriarch.lib.base.Value;
import java.time.Instant;
import java.util.Objects;

/**
 * Something that somebody did or tried.
 *
 * @param actor reference of a principal, credential of an agent ({@code token:} and the id of its
 *     enrollment token), {@code system}, or {@code anonymous}
 * @param action text of an {@link AuditAction}
 * @param targetType kind of what it was done to, such as {@code user}
 * @param targetId its id or name, may be empty
 * @param success false when it was refused or failed
 * @param details further facts, without secrets
 */
public record AuditEvent(
        Instant at,
        String actor,
        String action,
        String targetType,
        String targetId,
        boolean success,
        Value.Mapping details) {
    public AuditEvent {
        Objects.requireNonNull(at, "at");
        Objects.requireNonNull(actor, "actor");
        Objects.requireNonNull(action, "action");
        Objects.requireNonNull(targetType, "targetType");
        Objects.requireNonNull(targetId, "targetId");
        Objects.requireNonNull(details, "details");
    }

    /** {@code user} or {@code token}; for actors without an id, such as {@code system}, that. */
    public String actorType() {
        int colon = actor.indexOf(':');
        return colon < 0 ? actor : actor.substring(0, colon);
    }

    /** Of a user or token; else the same as its type. */
    public String actorId() {
        return actor.substring(actor.indexOf(':') + 1);
    }
}
