package dev.myriarch.platform.audit;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Which events are wanted. A text that ends with {@code *} means all that begin with the rest; an
 * empty one does not filter.
 *
 * @param actor reference, its id alone, or the name of a person or token
 * @param about what the events are about
 * @param result only what was done, or only what was refused
 * @param between when they happened
 * @param ids where the reader stands
 */
public record AuditQuery(
        String actor,
        String action,
        About about,
        Optional<Boolean> result,
        Between between,
        Ids ids) {
    private static final AuditQuery EVERYTHING =
            new AuditQuery(
                    "",
                    "",
                    new About("", "", Optional.empty()),
                    Optional.empty(),
                    new Between(Optional.empty(), Optional.empty()),
                    Ids.ALL);

    public AuditQuery {
        Objects.requireNonNull(actor, "actor");
        Objects.requireNonNull(action, "action");
        Objects.requireNonNull(about, "about");
        Objects.requireNonNull(result, "result");
        Objects.requireNonNull(between, "between");
        Objects.requireNonNull(ids, "ids");
    }

    /**
     * @param type and {@code id} of the object
     * @param fleets the fleets themselves, their rollouts and their agents; empty: everything
     */
    public record About(String type, String id, Optional<List<String>> fleets) {
        public About {
            Objects.requireNonNull(type, "type");
            Objects.requireNonNull(id, "id");
            fleets = fleets.map(List::copyOf);
        }
    }

    /** From {@code from} on, and before {@code to}. */
    public record Between(Optional<Instant> from, Optional<Instant> to) {
        public Between {
            Objects.requireNonNull(from, "from");
            Objects.requireNonNull(to, "to");
        }
    }

    /**
     * Events with ids between these two, which are left out themselves.
     *
     * @param below {@link Long#MAX_VALUE} for the newest
     */
    public record Ids(long above, long below) {
        public static final Ids ALL = new Ids(0, Long.MAX_VALUE);
    }

    /** Whether there is no filter at all. */
    public boolean isEverything() {
        return equals(EVERYTHING);
    }

    /** The same for events that are older than this one. */
    public AuditQuery olderThan(long id) {
        return new AuditQuery(
                actor,
                action,
                about,
                result,
                between,
                new Ids(ids.above(), Math.min(id, ids.below())));
    }
}
