package dev.myriarch.app.restore;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The times for which a log has every revocation. It can prove that a log is incomplete, but never
 * the opposite: a replica whose log is missing leaves no trace. Pure.
 *
 * @param covered in order and without overlap
 * @param gaps in which records of a replica are missing, and no other replica's log has them
 */
public record LogCoverage(List<Period> covered, List<Period> gaps) {
    /** Includes both ends. */
    public record Period(Instant from, Instant to) {
        String text() {
            return from.truncatedTo(ChronoUnit.SECONDS)
                    + " to "
                    + to.truncatedTo(ChronoUnit.SECONDS);
        }
    }

    public LogCoverage {
        covered = List.copyOf(covered);
        gaps = List.copyOf(gaps);
    }

    static LogCoverage of(Collection<RecordSigner.Position> positions) {
        List<RecordSigner.Position> sorted =
                positions.stream()
                        .sorted(
                                Comparator.comparing(RecordSigner.Position::process)
                                        .thenComparingLong(RecordSigner.Position::number))
                        .toList();
        List<Period> runs = new ArrayList<>();
        List<Period> gaps = new ArrayList<>();
        for (int i = 0; i < sorted.size(); i++) {
            RecordSigner.Position each = sorted.get(i);
            Instant from = each.at();
            if (i > 0 && sorted.get(i - 1).process().equals(each.process())) {
                if (sorted.get(i - 1).number() + 1 == each.number()) {
                    from = runs.removeLast().from();
                } else {
                    gaps.add(new Period(sorted.get(i - 1).at(), each.at()));
                }
            }
            runs.add(new Period(from, each.at()));
        }
        List<Period> covered = merge(runs);
        gaps.removeIf(gap ->
                covered.stream()
                        .anyMatch(each ->
                                each.from().isBefore(gap.from()) && each.to().isAfter(gap.to())));
        return new LogCoverage(covered, merge(gaps));
    }

    /** Periods that only touch stay apart: a record of that instant may be missing between them. */
    private static List<Period> merge(List<Period> periods) {
        List<Period> merged = new ArrayList<>();
        for (Period each : periods.stream().sorted(Comparator.comparing(Period::from)).toList()) {
            if (merged.isEmpty() || !each.from().isBefore(merged.getLast().to())) {
                merged.add(each);
            } else if (each.to().isAfter(merged.getLast().to())) {
                merged.add(new Period(merged.removeLast().from(), each.to()));
            }
        }
        return merged;
    }

    /**
     * Why the log cannot be complete.
     *
     * @param restoredBy a time at which the database had already been restored
     */
    public Optional<String> defect(Instant restoredBy) {
        if (covered.isEmpty() || !covered.getFirst().from().isBefore(restoredBy)) {
            return Optional.of(
                    "it has no signed record of this installation from before the restore (releases up to 0.5.0 write none, and log no changes of API tokens and users)");
        }
        return gaps.isEmpty()
                ? Optional.empty()
                : Optional.of("records are missing from " + gaps.getLast().text());
    }

    /** Describes the gap if the log starts too long after the backup, as a newer pod's log does. */
    Optional<String> lateStart(Instant backup) {
        Instant due = backup.plus(RevocationLogger.CHECKPOINT_INTERVAL).plusSeconds(60);
        return covered.stream()
                .findFirst()
                .map(Period::from)
                .filter(due::isBefore)
                .map(first ->
                        "it has no record from %s, and must start before that time"
                                .formatted(new Period(backup, first).text()));
    }

    public List<String> lines() {
        return covered.stream().map(each -> "the log covers " + each.text()).toList();
    }
}
