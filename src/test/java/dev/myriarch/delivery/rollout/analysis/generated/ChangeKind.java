package dev.myriarch.delivery.rollout.analysis.generated;

import dev.myriarch.delivery.rollout.check.FindingCode;
import java.util.Set;

/** What a generated commit does. A fault lists the findings that count as having found it. */
enum ChangeKind {
    EXPORTS_FAIL(Found.LOSS),
    SOME_EXPORTS_FAIL(Found.LOSS),
    BACKEND_REJECTS_ITEMS(Found.LOSS),
    QUEUE_STALLS(Found.LOSS),
    QUEUE_GROWS(Found.BACKLOG),
    RECEIVER_REFUSES(Found.LOSS),
    SOURCE_GOES_SILENT(Found.FALL),
    SOURCE_FALLS(Found.FALL),
    /** A processor is too slow for an unchanged receiver, which counts no error. */
    SOURCE_IS_THROTTLED(Found.FALL),
    SOURCE_LOGS_ERRORS(Found.SOURCE),
    NEW_SOURCE_IS_BROKEN(Found.SOURCE),
    SOURCE_IS_REMOVED(Found.FALL),
    DESTINATION_IS_REMOVED(Found.FALL),
    FILTER_DROPS_ALL(Found.FALL),
    FILTER_DROPS_MOST(Found.FALL),
    SOURCE_MULTIPLIES(Found.RISE),
    OUTPUT_MULTIPLIES(Found.RISE),
    MEMORY_MULTIPLIES(Set.of(FindingCode.MEMORY_ROSE)),
    CPU_MULTIPLIES(Set.of(FindingCode.CPU_ROSE)),
    WARNING_RECURS(Set.of(FindingCode.NEW_WARNING)),
    CRASH_LOOP(Found.PROCESS),
    REPORTS_STOP(Found.PROCESS),

    RECEIVER_SETTING,
    PROCESSOR_SETTING,
    EXPORTER_SETTING,
    NEW_VERSION,
    RENAMED_RECEIVER,
    RENAMED_EXPORTER,
    NEW_SOURCE,
    NEW_DESTINATION,
    FILTER_DROPS_SOME,
    SOMEWHAT_MORE_MEMORY_AND_CPU,
    SLOWER_BACKEND,
    LONGER_BATCHES,
    ERRORS_AT_START;

    @SuppressWarnings("ImmutableEnumChecker") // All come from Set.of.
    private final Set<FindingCode> findings;

    ChangeKind() {
        this(Set.of());
    }

    ChangeKind(Set<FindingCode> findings) {
        this.findings = findings;
    }

    boolean isFault() {
        return !findings.isEmpty();
    }

    boolean isFoundBy(FindingCode code) {
        return findings.contains(code);
    }

    /** The two configurations show it, so it neither starts late nor comes with a version. */
    boolean isStructural() {
        return this == NEW_SOURCE_IS_BROKEN
                || this == SOURCE_IS_REMOVED
                || this == DESTINATION_IS_REMOVED;
    }

    private static final class Found {
        static final Set<FindingCode> LOSS =
                Set.of(
                        FindingCode.EXPORTS_FAIL,
                        FindingCode.ITEMS_REJECTED,
                        FindingCode.QUEUE_STALLED,
                        FindingCode.QUEUE_GROWING,
                        FindingCode.DATA_REFUSED);
        static final Set<FindingCode> BACKLOG =
                Set.of(
                        FindingCode.QUEUE_STALLED,
                        FindingCode.QUEUE_GROWING,
                        FindingCode.DATA_REFUSED,
                        FindingCode.OUTPUT_FELL);
        static final Set<FindingCode> FALL =
                Set.of(FindingCode.VANISHED, FindingCode.VOLUME_FELL, FindingCode.OUTPUT_FELL);
        static final Set<FindingCode> SOURCE =
                Set.of(FindingCode.SOURCE_BROKEN, FindingCode.NEW_WARNING, FindingCode.VANISHED);
        static final Set<FindingCode> RISE =
                Set.of(FindingCode.VOLUME_ROSE, FindingCode.OUTPUT_ROSE);
        static final Set<FindingCode> PROCESS =
                Set.of(FindingCode.CRASH_LOOP, FindingCode.REPORTS_STOPPED);
    }
}
