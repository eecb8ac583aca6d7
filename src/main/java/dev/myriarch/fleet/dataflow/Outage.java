package dev.myriarch.fleet.dataflow;

import dev.myriarch.lib.base.Plural;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A destination to which agents of several fleets stopped delivering at about the same time.
 *
 * @param destination host and port, or another name for the endpoint; never a path or credentials
 * @param confirmedAt when two fleets, a control group among them, were last seen failing
 * @param parts one for each fleet
 */
public record Outage(String destination, Instant since, Instant confirmedAt, List<Part> parts) {
    /** Failures that begin further apart have different causes. */
    public static final Duration ONSET = Duration.ofMinutes(3);

    /**
     * An exporter retries up to 45 s after the destination has returned, and then has to report.
     */
    public static final Duration GRACE = Duration.ofSeconds(90);

    public Outage {
        parts = List.copyOf(parts);
    }

    /**
     * @param exporters the IDs of those that fail
     * @param queued the agents that are {@link Queued}
     * @param cause as one of the agents logged it; may be empty
     * @param isControl no recent change explains the failure in this fleet
     */
    public record Part(
            String fleet,
            Set<String> exporters,
            int agents,
            int queued,
            Optional<Instant> fullAt,
            String cause,
            boolean isControl) {
        public Part {
            exporters = Set.copyOf(exporters);
        }
    }

    public boolean isOngoing(Instant now) {
        return now.isBefore(confirmedAt.plus(GRACE));
    }

    /** What a caller who sees only some fleets may know; empty if none of them is affected. */
    public Optional<Outage> within(Predicate<String> fleets) {
        List<Part> seen = parts.stream().filter(each -> fleets.test(each.fleet)).toList();
        return seen.isEmpty()
                ? Optional.empty()
                : Optional.of(new Outage(destination, since, confirmedAt, seen));
    }

    /** Whether this is one of the exporters that fail. */
    public boolean includes(ComponentRef component) {
        return component.kind() == FlowComponentKind.EXPORTER
                && parts.stream().anyMatch(part -> part.exporters.contains(component.id()));
    }

    public List<String> fleets() {
        return parts.stream().map(Part::fleet).sorted().toList();
    }

    public int agents() {
        return parts.stream().mapToInt(Part::agents).sum();
    }

    public int queued() {
        return parts.stream().mapToInt(Part::queued).sum();
    }

    public Optional<Instant> fullAt() {
        return parts.stream().flatMap(each -> each.fullAt.stream()).min(Comparator.naturalOrder());
    }

    public Optional<String> cause() {
        return parts.stream().map(Part::cause).filter(each -> !each.isEmpty()).findFirst();
    }

    public String describe(Instant now) {
        return "%s cannot deliver to %s; %s"
                .formatted(
                        Plural.of(agents(), "agent"),
                        destination,
                        queued() == agents()
                                ? "data is queued, " + new Queued(fullAt()).describe(now)
                                : "data is dropped or refused on %d of them"
                                        .formatted(agents() - queued()));
    }
}
