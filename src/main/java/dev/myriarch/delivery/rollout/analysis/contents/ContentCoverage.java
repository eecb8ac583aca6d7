package dev.myriarch.delivery.rollout.analysis.contents;

import dev.myriarch.delivery.rollout.analysis.series.ContentSample;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.fleet.dataflow.FlowSample;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.lib.base.Plural;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Counts the agents with logs on which the analysis could not check them, for the notes of the
 * verdict. Not thread-safe.
 */
public final class ContentCoverage {
    /** With fewer sampled records on either side, damage to a third of them does not show. */
    static final int MIN_RECORDS = 50;

    private static final int NAMED_HOSTS = 3;

    public enum Gap {
        NO_COUNTERS("the collector does not count them"),
        NO_BASELINE("they were not counted before the change"),
        FEW_RECORDS(
                "fewer than " + MIN_RECORDS + " records were sampled before or after the change");

        private final String text;

        Gap(String text) {
            this.text = text;
        }
    }

    private final Map<Gap, Integer> gaps = new EnumMap<>(Gap.class);

    /** By {@link ContentDamage#property}: the agents whose share has moved without a verdict. */
    private final Map<String, Integer> undecided = new TreeMap<>();

    /** The first hosts without counters, by name. */
    private final TreeSet<String> uncounted = new TreeSet<>();

    private int agents;
    private int checked;

    /** Why the contents of an agent's logs cannot be compared. */
    public static Optional<Gap> gap(List<FlowSample> before, List<FlowSample> after) {
        boolean hadCounters = ContentSample.hasCounters(before);
        if (!ContentSample.hasCounters(after)) {
            // A counter appears with its first record.
            return Optional.of(hadCounters && !hasLogs(after) ? Gap.FEW_RECORDS : Gap.NO_COUNTERS);
        }
        if (!hadCounters) {
            return Optional.of(Gap.NO_BASELINE);
        }
        return Optional.of(Gap.FEW_RECORDS)
                .filter(_ ->
                        Stream.of(before, after)
                                .anyMatch(each -> ContentSample.of(each).records() < MIN_RECORDS));
    }

    private static boolean hasLogs(List<FlowSample> reports) {
        return reports.stream()
                .flatMap(each -> each.figures().components().entrySet().stream())
                .anyMatch(each ->
                        each.getKey().signal() == FlowSignal.LOGS && each.getValue().hasItems());
    }

    /**
     * @param uncertain what the agent shows without a verdict
     */
    public void add(
            String host, List<FlowSample> before, List<FlowSample> after, List<Subject> uncertain) {
        Optional<Gap> gap = gap(before, after);
        if (gap.equals(Optional.of(Gap.NO_COUNTERS)) && !hasLogs(after)) {
            return;
        }
        agents++;
        if (gap.isPresent()) {
            gaps.merge(gap.get(), 1, Integer::sum);
            if (gap.get() == Gap.NO_COUNTERS) {
                name(host);
            }
            return;
        }
        checked++;
        Stream.of(ContentDamage.values())
                .filter(damage -> uncertain.contains(damage.subject()))
                .map(ContentDamage::property)
                .distinct()
                .forEach(each -> undecided.merge(each, 1, Integer::sum));
    }

    private void name(String host) {
        uncounted.add(host);
        if (uncounted.size() > NAMED_HOSTS) {
            uncounted.pollLast();
        }
    }

    public void addAll(ContentCoverage other) {
        other.uncounted.forEach(this::name);
        other.gaps.forEach((gap, count) -> gaps.merge(gap, count, Integer::sum));
        other.undecided.forEach(
                (property, count) -> undecided.merge(property, count, Integer::sum));
        agents += other.agents;
        checked += other.checked;
    }

    /** Whether the counters of any agent were compared. */
    public boolean hasEvidence() {
        return checked > 0;
    }

    /**
     * @param areExpected whether the fleet asks for counters. If not, and no agent has any, there
     *     is no note
     */
    public List<String> notes(boolean areExpected) {
        List<String> notes = new ArrayList<>();
        if (areExpected || gaps.getOrDefault(Gap.NO_COUNTERS, 0) < agents) {
            gaps.forEach((gap, count) -> notes.add(note("contents", count, reason(gap, count))));
        }
        undecided.forEach((property, count) ->
                notes.add(
                        note(
                                property,
                                count,
                                "a share moved, but sampling noise or other traffic can explain that")));
        return notes;
    }

    private String reason(Gap gap, int count) {
        if (gap != Gap.NO_COUNTERS) {
            return gap.text;
        }
        int more = count - uncounted.size();
        return "%s (%s%s)"
                .formatted(
                        gap.text,
                        String.join(", ", uncounted),
                        more > 0 ? " and " + more + " more" : "");
    }

    private String note(String what, int count, String why) {
        return "the %s of logs on %d of %s: %s"
                .formatted(what, count, Plural.of(agents, "agent"), why);
    }
}
