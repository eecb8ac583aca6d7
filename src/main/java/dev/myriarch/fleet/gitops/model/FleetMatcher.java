package dev.myriarch.fleet.gitops.model;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Which fleet an agent belongs to. */
public final class FleetMatcher {
    private FleetMatcher() {}

    /** The answer for one agent. */
    public sealed interface Match {
        record Member(Fleet fleet) implements Match {}

        record Unassigned() implements Match {}

        /** Several fleets share the highest priority; sorted by name. */
        record Ambiguous(List<Fleet> fleets) implements Match {
            public Ambiguous {
                fleets = List.copyOf(fleets);
            }

            /**
             * Such as {@code fleets a and b both match, with the same priority 0}. The database
             * derives {@code troubled_collectors.tied_fleets} from it, and replicas of 0.7.0 parse
             * it.
             */
            public String message() {
                return "fleets %s and %s %s match, with the same priority %d"
                        .formatted(
                                String.join(", ", names().subList(0, fleets.size() - 1)),
                                fleets.getLast().name(),
                                fleets.size() == 2 ? "both" : "all",
                                fleets.getFirst().match().priority());
            }

            public List<String> names() {
                return fleets.stream().map(Fleet::name).toList();
            }
        }
    }

    /**
     * The fleet that nearly matches, and what of its selector does not.
     *
     * @param misses as {@link Selector#misses}
     */
    public record Nearest(Fleet fleet, List<String> misses) {
        public Nearest {
            misses = List.copyOf(misses);
        }

        /** Such as {@code the closest is a, which needs: os.type is linux (the agent has …)}. */
        public String message() {
            return "the closest is %s, which needs: %s"
                    .formatted(fleet.name(), String.join("; ", misses));
        }
    }

    /**
     * The fleet with the fewest conditions that fail. Empty if a fleet matches, as it can before
     * the agent is assigned.
     */
    public static Optional<Nearest> nearest(List<Fleet> fleets, Map<String, String> view) {
        return fleets.stream()
                .map(fleet -> new Nearest(fleet, fleet.match().selector().misses(view)))
                .min(
                        Comparator.comparingInt((Nearest each) -> each.misses().size())
                                .thenComparingInt(each -> -each.fleet().match().priority())
                                .thenComparing(each -> each.fleet().name()))
                .filter(each -> !each.misses().isEmpty());
    }

    /** Fleets whose selector matches, by name. */
    public static List<Fleet> candidates(List<Fleet> fleets, Map<String, String> view) {
        return fleets.stream()
                .filter(fleet -> fleet.match().selector().matches(view))
                .sorted(Comparator.comparing(Fleet::name))
                .toList();
    }

    /**
     * The candidate of the highest priority.
     *
     * @param view attribute view with the labels of the inventory
     */
    public static Match match(List<Fleet> fleets, Map<String, String> view) {
        return best(candidates(fleets, view));
    }

    /**
     * @param candidates the fleets that match, by name
     */
    static Match best(List<Fleet> candidates) {
        int highest = candidates.stream().mapToInt(each -> each.match().priority()).max().orElse(0);
        List<Fleet> best =
                candidates.stream().filter(each -> each.match().priority() == highest).toList();
        return switch (best.size()) {
            case 0 -> new Match.Unassigned();
            case 1 -> new Match.Member(best.getFirst());
            default -> new Match.Ambiguous(best);
        };
    }
}
