package dev.myriarch.delivery.rollout.check;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The state of a rollout's data flow check after its latest round.
 *
 * @param proven keys of the changes, and of their parts, that an agent has shown to work
 * @param doubts why the change has not passed, although no finding may be open
 * @param notChecked what no report can show about this change; it does not affect the result
 */
public record Analysis(
        Schedule schedule,
        Progress progress,
        StartPermit release,
        List<CheckFinding> findings,
        Set<String> proven,
        List<Doubt> doubts,
        List<String> notChecked)
        implements Check {

    /** The name of this check; no check of a policy can have it. */
    public static final String NAME = "data flow";

    /** How a doubt about an idle part ends. Stored doubts have it, and no code. */
    public static final String NO_TRAFFIC = "no changed agent had traffic for it";

    /** Follows the series in a stored note of {@link #notChecked}. */
    public static final String TOO_NOISY = ": too noisy to see a step ";

    /** For this long after a rollout has completed, a regression is reported. */
    public static final Duration WATCH = Duration.ofHours(1);

    /** Until this long after the completion, an open regression is measured further. */
    public static final Duration FOLLOW_UP = Duration.ofDays(1);

    /** The volume drop of a rollout that release 0.3.0 has paused: it names no component. */
    public static final Subject WHOLE_VOLUME = Subject.of(FindingCode.VOLUME_FELL, "");

    /** A round that starts this much later than it was due follows an outage of the server. */
    private static final Duration OUTAGE = Duration.ofSeconds(10);

    public Analysis {
        findings = findings.stream().sorted(CheckFinding.ORDER).toList();
        proven = Set.copyOf(proven);
        doubts = List.copyOf(doubts);
        notChecked = List.copyOf(notChecked);
    }

    /** With nothing that is known to be unchecked. */
    public Analysis(
            Schedule schedule,
            Progress progress,
            StartPermit release,
            List<CheckFinding> findings,
            Set<String> proven,
            List<Doubt> doubts) {
        this(schedule, progress, release, findings, proven, doubts, List.of());
    }

    /**
     * @param part of the change that no agent has shown to work, and the detail of its finding;
     *     empty for a regression that was closed before it had gone away
     */
    public record Doubt(Optional<String> part, String text, Cause cause) {
        public enum Cause {
            /** Its source may be idle. That neither pauses a rollout nor holds a promotion. */
            DECLARED_IDLE,
            /** There is nothing from before the change to compare with. */
            NO_BASELINE,
            /** Data went through, but its volume varies too much. That holds no promotion. */
            NOISE,
            OTHER
        }

        public Doubt(Optional<String> part, String text) {
            this(part, text, Cause.OTHER);
        }

        public boolean isDeclaredIdle() {
            return cause == Cause.DECLARED_IDLE;
        }

        public boolean lacksBaseline() {
            return cause == Cause.NO_BASELINE;
        }

        public boolean isNoise() {
            return cause == Cause.NOISE;
        }

        /** Whether it is about a whole pipeline without traffic, and not about one source. */
        boolean isIdlePipeline() {
            return part.filter(each -> each.startsWith("pipeline ")).isPresent()
                    && (isDeclaredIdle() || text.endsWith(": " + NO_TRAFFIC));
        }
    }

    /**
     * @param nextAt when the next round is due; it identifies the round
     * @param observedSince since when rounds have run on time. Reports from before may be missing,
     *     because the server or its database was down
     */
    public record Schedule(Instant nextAt, Instant observedSince) {
        public boolean isOverdue(Instant now) {
            return now.isAfter(nextAt.plus(OUTAGE));
        }
    }

    /**
     * @param judged agents that have a judgement
     * @param pending agents whose next reports the rollout waits for
     * @param suspectedSince since when only suspicions about judged agents are left to wait for
     */
    public record Progress(int judged, int pending, Optional<Instant> suspectedSince) {}

    /** Before the first round, which is due at once and which the rollout waits for. */
    public static Analysis begin(Instant now, List<CheckFinding> findings) {
        return new Analysis(
                new Schedule(now, now),
                new Progress(0, 1, Optional.empty()),
                StartPermit.through(-1, now),
                findings,
                Set.of(),
                List.of());
    }

    @Override
    public CheckResult result() {
        if (findings.stream().anyMatch(CheckFinding::isOpen)) {
            return CheckResult.FAILED;
        }
        if (progress.pending > 0 || progress.judged == 0) {
            return CheckResult.PENDING;
        }
        return doubts.isEmpty() ? CheckResult.PASSED : CheckResult.INCONCLUSIVE;
    }

    /** The findings that keep the rollout paused. */
    public List<CheckFinding> pausing() {
        return findings.stream().filter(CheckFinding::pauses).toList();
    }

    /** The doubts, for people. */
    public List<String> unproven() {
        return doubts.stream().map(Doubt::text).toList();
    }

    /** Whether a part of the change is proven, and only idle pipelines are not. For display. */
    public boolean lacksOnlyIdlePipelines() {
        // The key of a whole change ends with a space.
        return !doubts.isEmpty()
                && doubts.stream().allMatch(Doubt::isIdlePipeline)
                && proven.stream().anyMatch(key -> !key.endsWith(" "));
    }

    /** {@link #notChecked}, for people. */
    public List<String> notCheckedNotes() {
        return notChecked.stream()
                .map(note ->
                        note.replace(
                                        TOO_NOISY + "below ",
                                        ": the volume varies too much to detect a rise or fall of less than ")
                                .replace(
                                        TOO_NOISY,
                                        ": the volume varies too much to detect a rise or fall "))
                .toList();
    }

    public boolean hasUnprovenWithoutFinding() {
        return doubts.stream()
                .filter(each -> !each.isDeclaredIdle())
                .flatMap(each -> each.part.stream())
                .map(part -> Subject.of(FindingCode.UNPROVEN, part))
                .anyMatch(subject ->
                        findings.stream().noneMatch(each -> each.subject().equals(subject)));
    }

    public List<CheckFinding> regressions() {
        return findings.stream()
                .filter(each -> each.severity() == CheckFinding.Severity.REGRESSION)
                .toList();
    }

    /** After {@link #WATCH}, a regression continues or ends, and no new one counts. */
    public Analysis continuing(Analysis earlier) {
        return with(
                findings.stream()
                        .filter(each ->
                                each.severity() != CheckFinding.Severity.REGRESSION
                                        || earlier.regressions().stream()
                                                .anyMatch(known ->
                                                        known.subject()
                                                                .isSameSeries(each.subject())))
                        .toList());
    }

    /** These regressions are no longer measured, and the change has not passed. */
    public Analysis closing(List<CheckFinding> closed, String when) {
        return new Analysis(
                schedule,
                progress,
                release,
                findings.stream().filter(each -> !closed.contains(each)).toList(),
                proven,
                Stream.concat(
                                closed.stream()
                                        .map(each ->
                                                new Doubt(
                                                        Optional.empty(),
                                                        "the regression had not gone away %s: %s"
                                                                .formatted(when, each.text()))),
                                doubts.stream())
                        .toList(),
                notChecked);
    }

    public boolean hasClosedRegression() {
        return doubts.stream().anyMatch(each -> each.part.isEmpty());
    }

    /** With other findings, and a round due at once; the result of one under way is discarded. */
    public Analysis restarted(List<CheckFinding> next, Instant now) {
        Instant due = now.equals(schedule.nextAt) ? now.minusNanos(1000) : now;
        Instant observed = schedule.isOverdue(now) ? now : schedule.observedSince;
        return new Analysis(
                new Schedule(due, observed), progress, release, next, proven, doubts, notChecked);
    }

    /** Without the trial hosts that earlier rounds have chosen; the next round chooses again. */
    public Analysis withoutTrialHosts() {
        var permit =
                new StartPermit(
                        release.throughWave(), Set.of(), release.since(), release.failedTrial());
        return new Analysis(schedule, progress, permit, findings, proven, doubts, notChecked);
    }

    /** A round that took long is no outage, so the next one must not count as overdue. */
    public Analysis dueNoEarlierThan(Instant now) {
        return schedule.nextAt.isAfter(now)
                ? this
                : new Analysis(
                        new Schedule(now, schedule.observedSince),
                        progress,
                        release,
                        findings,
                        proven,
                        doubts,
                        notChecked);
    }

    /** The same round, after a time in which the server may have missed reports. */
    public Analysis observedSince(Instant since) {
        return new Analysis(
                new Schedule(schedule.nextAt, since),
                progress,
                release,
                findings,
                proven,
                doubts,
                notChecked);
    }

    public Analysis with(List<CheckFinding> next) {
        return new Analysis(schedule, progress, release, next, proven, doubts, notChecked);
    }

    /**
     * Adds accepted findings, which replace the pausing findings and narrower acceptances that they
     * cover.
     */
    public Analysis accepting(List<CheckFinding> accepted) {
        List<CheckFinding> next = new ArrayList<>(findings);
        for (CheckFinding each : accepted) {
            if (next.stream().noneMatch(known -> known.covers(each))) {
                next.removeIf(known ->
                        known.severity() == CheckFinding.Severity.PAUSE && each.covers(known));
                next.add(each);
            }
        }
        return with(next);
    }
}
