package dev.myriarch.platform.audit;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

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
        return filters().isEmpty();
    }

    /** The filters by their query parameters; empty for the whole log. */
    public Map<String, String> filters() {
        Map<String, String> filters = new TreeMap<>();
        filters.put("actor", actor);
        filters.put("action", action);
        filters.put("targetType", about.type());
        filters.put("targetId", about.id());
        filters.put("newerThan", ids.above() == Ids.ALL.above() ? "" : String.valueOf(ids.above()));
        filters.put("after", ids.below() == Ids.ALL.below() ? "" : String.valueOf(ids.below()));
        filters.values().removeIf(String::isEmpty);
        about.fleets().ifPresent(fleets -> filters.put("fleet", String.join(",", fleets)));
        result.ifPresent(success -> filters.put("result", success ? "success" : "failure"));
        between.from().ifPresent(time -> filters.put("from", time.toString()));
        between.to().ifPresent(time -> filters.put("to", time.toString()));
        return filters;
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
