package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.Symptom.Grade;
import dev.myriarch.delivery.rollout.analysis.series.UnplannedRestarts;
import dev.myriarch.delivery.rollout.analysis.source.AnalyzedTarget;
import dev.myriarch.delivery.rollout.analysis.source.FlowBaseline;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.fleet.dataflow.FlowSample;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Finds out whether an agent's collector keeps restarting, or has stopped reporting. Pure. */
record ProcessRules(RoundInput round, ControlGroup control) {
    /** Restarts that are further apart may be a memory leak, or an operator's. */
    private static final Duration SLOW_LOOP = Duration.ofHours(1);

    /** A host that dies counts as connected for a while, and that is not the change's fault. */
    private static final Duration DETECTION_OF_DEAD_HOSTS = Duration.ofMinutes(3);

    Optional<Symptom> crashes(Observation seen) {
        List<Instant> recent =
                UnplannedRestarts.since(
                        seen.history(),
                        round.now().minus(round.intervals(UnplannedRestarts.LOOP_INTERVALS)));
        boolean isLoop = recent.size() >= UnplannedRestarts.MIN_LOOP;
        List<Instant> restarts =
                isLoop
                        ? recent
                        : UnplannedRestarts.since(seen.history(), round.now().minus(SLOW_LOOP));
        if (restarts.size() == 1) {
            Instant restart = restarts.getFirst();
            Duration lifetime = Duration.between(seen.history().getFirst().processStart(), restart);
            if (followsChange(seen, lifetime)) {
                return Optional.of(
                        unlessExcused(
                                seen,
                                crash(
                                                "the collector has restarted as long after the change as on other hosts",
                                                restart)
                                        .graded(Grade.PAUSE, ""),
                                new PeerQuestion.ProcessEnded(
                                        lifetime.dividedBy(round.intervals(1))),
                                samples -> hasLived(samples, lifetime)));
            }
        }
        if (restarts.size() < UnplannedRestarts.MIN_LOOP) {
            return recent.stream()
                    .filter(each -> mayRepeat(seen, each))
                    .findFirst()
                    .map(each ->
                            crash("the collector has restarted with the change", each)
                                    .graded(Grade.SUSPECTED, ""));
        }
        Instant since = restarts.getFirst();
        Symptom fault =
                crash(
                                "the collector has restarted %d times with the change"
                                        .formatted(restarts.size()),
                                since)
                        .graded(isLoop ? Grade.FAIL : Grade.PAUSE, "");
        Instant from = since.minus(round.intervals(1));
        return Optional.of(
                unlessExcused(
                        seen,
                        fault,
                        new PeerQuestion.RestartsSince(from.getEpochSecond()),
                        samples ->
                                UnplannedRestarts.since(samples, from).size()
                                        >= UnplannedRestarts.MIN_LOOP));
    }

    /**
     * @param restartsToo whether another agent's reports show the same fault
     */
    private Symptom unlessExcused(
            Observation seen,
            Symptom fault,
            PeerQuestion question,
            Predicate<List<FlowSample>> restartsToo) {
        if (seen.baseline().filter(FlowBaseline::wasRestarting).isPresent()) {
            return fault.graded(Grade.BEFORE, "it did so before the change");
        }
        return ControlGroup.graded(
                fault,
                control.shares(
                        seen,
                        question,
                        peer ->
                                Optional.of(peer.stable().samples())
                                        .filter(samples -> !samples.isEmpty())
                                        .map(restartsToo::test)));
    }

    /** Whether a process ended at this age without the server's doing. */
    private boolean hasLived(List<FlowSample> history, Duration lifetime) {
        List<Instant> starts = history.stream().map(FlowSample::processStart).distinct().toList();
        List<Instant> unplanned = UnplannedRestarts.since(history, Instant.MIN);
        return IntStream.range(1, starts.size())
                .filter(index -> unplanned.contains(starts.get(index)))
                .mapToObj(index -> Duration.between(starts.get(index - 1), starts.get(index)))
                .anyMatch(each -> each.minus(lifetime).abs().compareTo(round.intervals(1)) <= 0);
    }

    /** A reboot has nothing to do with the time of a host's change, and a slow crash has. */
    private boolean followsChange(Observation seen, Duration lifetime) {
        return control.isSharedApart(
                seen,
                new PeerQuestion.RestartsAfterChange(lifetime.dividedBy(round.intervals(1))),
                peer -> restartsAfter(peer.stable().samples(), lifetime));
    }

    /** Empty if the agent has not run the change for that long. */
    private Optional<Boolean> restartsAfter(List<FlowSample> history, Duration lifetime) {
        Instant expected = history.getFirst().processStart().plus(lifetime);
        Instant latest = expected.plus(round.intervals(1));
        return history.getLast().to().isBefore(expected)
                ? Optional.empty()
                : Optional.of(
                        UnplannedRestarts.since(history, expected.minus(round.intervals(1)))
                                .stream()
                                .anyMatch(latest::isAfter));
    }

    /** Whether a next process could not have reported yet if the first crash repeats. */
    private boolean mayRepeat(Observation seen, Instant restart) {
        Duration lifetime = Duration.between(seen.target().verifiedAt(), restart);
        return !isOverdue(restart.plus(lifetime), 2);
    }

    private static Symptom crash(String text, Instant since) {
        return new Symptom(
                Subject.of(FindingCode.CRASH_LOOP, ""), Grade.FAIL, text, since, Optional.empty());
    }

    /** Empty if the agent's latest report with the change is current. */
    Optional<Symptom> silence(Observation seen) {
        AnalyzedTarget target = seen.target();
        Instant heard = seen.heardAt();
        if (seen.isCurrent(round)) {
            return Optional.empty();
        }
        Subject subject = Subject.of(FindingCode.REPORTS_STOPPED, "");
        boolean hasReported =
                !seen.history().isEmpty()
                        || seen.baseline().filter(FlowBaseline::wasReporting).isPresent();
        String text =
                hasReported
                        ? "the collector's data flow reports stopped after the change"
                        : "the collector sent no data flow reports before or after the change";
        Symptom fault = new Symptom(subject, Grade.FAIL, text, heard, Optional.empty());
        Instant expected =
                Collections.max(
                        List.of(
                                heard,
                                round.observedSince(),
                                target.presence().returnedAt().orElse(heard)));
        if (!isOverdue(expected, hasReported ? 3 : 2)) {
            return Optional.of(fault.graded(Grade.SUSPECTED, ""));
        }
        if (!hasReported || !round.rules().failOnMissingReports()) {
            return Optional.of(fault.graded(Grade.UNCLEAR, ""));
        }
        if (round.discardedAt().isAfter(heard) && !isOverdue(round.discardedAt(), 3)) {
            return Optional.of(
                    fault.graded(Grade.UNCLEAR, "the server was overloaded and discarded reports"));
        }
        if (target.presence().faultAt().filter(heard::isBefore).isPresent()) {
            fault = crash("the collector became unhealthy and no longer reports", heard);
        } else if ((!seen.isFirstJudgement() || target.outcome().isPresent())
                && round.now().isBefore(expected.plus(DETECTION_OF_DEAD_HOSTS))) {
            return Optional.of(fault.graded(Grade.SUSPECTED, ""));
        }
        return Optional.of(
                ControlGroup.graded(
                        fault,
                        control.shares(
                                seen,
                                new PeerQuestion.SilentSince(heard.getEpochSecond()),
                                peer ->
                                        Optional.of(peer.all().samples())
                                                .filter(samples -> !samples.isEmpty())
                                                .map(samples -> samples.getLast().to())
                                                .filter(last ->
                                                        last.isAfter(
                                                                heard.minus(round.intervals(3))))
                                                .map(last -> isOverdue(last, 2)))));
    }

    private boolean isOverdue(Instant last, int intervals) {
        return round.now()
                .isAfter(last.plus(round.intervals(intervals)).plus(Observation.STORE_DELAY));
    }
}
