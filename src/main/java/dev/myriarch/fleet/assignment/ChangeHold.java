package dev.myriarch.fleet.assignment;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A change that a person or a check has stopped. No rollout brings it to a host until a person
 * releases the hold. {@link HeldChanges} compares configurations with it.
 *
 * @param fleet its name at the time of the stop
 */
public record ChangeHold(
        UUID id, String fleet, Subject subject, Stop stop, Match match, Optional<Release> release) {
    /** How long a hold is stored after its last match or its release. */
    public static final Duration RETENTION = Duration.ofDays(30);

    /** What stopped the change. */
    public enum Kind implements LowerCaseEnum {
        PAUSE,
        ABORT,
        ROLLBACK,
        UNDO,
        AUTOMATIC_ROLLBACK,
        /** Its rollout was replaced while a failure was open. */
        FAILURE,
        /** The database was restored from a backup, which lacks the holds written after it. */
        RESTORE;

        /**
         * A check's hold matches while all of its values are left, because the check judges the
         * next attempt. A person's hold matches while any is left.
         */
        public boolean isOfCheck() {
            return this == AUTOMATIC_ROLLBACK || this == FAILURE;
        }
    }

    /** What is held. */
    public sealed interface Subject {
        default Optional<Revision> stoppedRevision() {
            return switch (this) {
                case Revisions each -> Optional.of(each.stopped());
                case Rendering each -> Optional.of(each.stopped());
                case Version _, AnyChange _ -> Optional.empty();
            };
        }
    }

    /** The change from one revision to another. */
    public record Revisions(Revision lastGood, Revision stopped) implements Subject {}

    /**
     * The change of a rollout that has no earlier revision to compare with: after an upgrade of the
     * server, for hosts that joined the fleet, or in a new fleet. Its targets have the
     * configurations before and after.
     *
     * @param release of the server at the time of the stop
     */
    public record Rendering(Revision stopped, String release) implements Subject {}

    /** A collector version, without v. */
    public record Version(String version) implements Subject {}

    /** Any change of a configuration. */
    public record AnyChange() implements Subject {}

    /**
     * @param declaredAs the fleet's name in that revision
     */
    public record Revision(String id, String declaredAs) {}

    /**
     * @param by reference of a principal, or {@code system}
     * @param reason what the person gave, or what the check found; may be empty
     * @param rollout the one that was stopped, or that brought the undone commit
     */
    public record Stop(
            Kind kind,
            String by,
            String reason,
            Instant at,
            Optional<UUID> rollout,
            Optional<String> undoneCommit) {
        public Stop withReason(String other) {
            return new Stop(kind, by, other, at, rollout, undoneCommit);
        }
    }

    /**
     * Whether Git still has the change, as the leader last found.
     *
     * @param lastAt when it last matched, to within an hour
     * @param checked the applied revision at that comparison; empty before the first
     * @param settings some paths of what is left; empty if the hold could not be compared
     */
    public record Match(boolean isMatching, Instant lastAt, String checked, List<String> settings) {
        public Match {
            settings = List.copyOf(settings);
        }
    }

    /**
     * @param by reference of a principal; {@code gitops} if another version replaced the held one
     */
    public record Release(String by, Instant at) {}

    /**
     * A new hold, which matches until it is compared. The same stop gives the same ID. That of a
     * failure depends only on its rollout, so the next rollout can name it in the same transaction.
     */
    public static ChangeHold of(String fleet, Subject subject, Stop stop) {
        String key =
                stop.kind() == Kind.FAILURE
                        ? stop.rollout().toString()
                        : List.of(fleet, subject, stop.kind(), stop.at(), stop.rollout())
                                .toString();
        return new ChangeHold(
                UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8)),
                fleet,
                subject,
                stop,
                new Match(true, stop.at(), "", List.of()),
                Optional.empty());
    }

    public boolean isOpen() {
        return release.isEmpty();
    }

    /** Whether the request of this pin wrote it, in the pin's fleet or in another one. */
    public boolean isOf(Pin pin) {
        return stop.kind() == Kind.UNDO
                && stop.at().equals(pin.request().at())
                && stop.undoneCommit().equals(pin.request().undoneCommit());
    }

    /** Whether it was written because this rollout was stopped. */
    public boolean stopped(UUID rollout) {
        return stop.kind() != Kind.UNDO && stop.rollout().equals(Optional.of(rollout));
    }
}
