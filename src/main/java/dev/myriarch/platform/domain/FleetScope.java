package dev.myriarch.platform.domain;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The fleets that somebody may see, and those that they may change. What belongs to no fleet is for
 * those who see all. Immutable.
 *
 * @param seen empty: all
 * @param changed empty: all; never more than those that are seen
 */
public record FleetScope(Optional<Set<String>> seen, Optional<Set<String>> changed) {
    /** That of nearly everybody. */
    public static final FleetScope EVERYTHING = new FleetScope(Optional.empty(), Optional.empty());

    public FleetScope {
        seen = seen.map(FleetScope::sorted);
        changed = common(seen, changed);
    }

    private static Set<String> sorted(Set<String> names) {
        return Collections.unmodifiableSet(new TreeSet<>(names));
    }

    private static Optional<Set<String>> common(
            Optional<Set<String>> one, Optional<Set<String>> other) {
        if (one.isEmpty() || other.isEmpty()) {
            return one.or(() -> other).map(FleetScope::sorted);
        }
        Set<String> both = new TreeSet<>(one.get());
        both.retainAll(other.get());
        return Optional.of(sorted(both));
    }

    public boolean isLimited() {
        return changed.isPresent();
    }

    public boolean seesAll() {
        return seen.isEmpty();
    }

    public boolean sees(String fleet) {
        return seen.map(fleets -> fleets.contains(fleet)).orElse(true);
    }

    public boolean changes(String fleet) {
        return changed.map(fleets -> fleets.contains(fleet)).orElse(true);
    }

    /** Only the fleets in which the caller's role applies, for data that needs this role. */
    public FleetScope ofRole() {
        return new FleetScope(changed, changed);
    }

    /** What both allow. */
    public FleetScope and(FleetScope other) {
        return new FleetScope(common(seen, other.seen), common(changed, other.changed));
    }

    /**
     * Of these fleets, those that are seen; for filters, in which no name means all.
     *
     * @return empty when none is left
     */
    public Optional<List<String>> among(List<String> wanted) {
        if (seen.isEmpty()) {
            return Optional.of(wanted);
        }
        List<String> left =
                seen.get().stream()
                        .filter(fleet -> wanted.isEmpty() || wanted.contains(fleet))
                        .toList();
        return left.isEmpty() ? Optional.empty() : Optional.of(left);
    }

    /**
     * The same answer whether the fleet is there or not, so that nobody finds out by asking.
     *
     * @throws MyriarchException when the fleet may not be changed
     */
    public void requireChange(String fleet) {
        if (!changes(fleet)) {
            throw refusal(fleet.isEmpty() ? "anything outside a fleet" : "the fleet " + fleet);
        }
    }

    /**
     * @param what that may not be changed
     */
    public MyriarchException refusal(String what) {
        return new MyriarchException(
                ErrorCode.FORBIDDEN, "you may not change %s: %s".formatted(what, words()));
    }

    /** For records: the fleets that may be changed, such as {@code edge, shops}. */
    public String names() {
        return changed.map(fleets -> fleets.isEmpty() ? "none" : String.join(", ", fleets))
                .orElse("all");
    }

    /** For messages: what may be changed. */
    public String words() {
        return changed.map(fleets ->
                        fleets.isEmpty()
                                ? "you may not change any fleet"
                                : "you may change " + String.join(", ", fleets) + " only")
                .orElse("you may change all fleets");
    }
}
