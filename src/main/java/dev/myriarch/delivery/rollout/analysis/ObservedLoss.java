package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.Symptom.Grade;
import dev.myriarch.delivery.rollout.analysis.series.Comparison;
import dev.myriarch.delivery.rollout.analysis.series.Figures;
import dev.myriarch.delivery.rollout.analysis.series.Series;
import dev.myriarch.delivery.rollout.analysis.series.SeriesKey;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.fleet.dataflow.ComponentError;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.Dropping;
import dev.myriarch.fleet.dataflow.DroppingRule;
import dev.myriarch.fleet.dataflow.ErrorCause;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowSample;
import dev.myriarch.fleet.gitops.model.DataFlowRules;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A loss above the policy's limit, or a stalled queue, at one receiver or exporter of a changed
 * agent. It says what the agent's own reports since the change show, and nothing about the cause.
 */
record ObservedLoss(
        RoundInput round, Observation seen, ComponentSignal key, DroppingRule.Problem problem) {
    /** Intervals for which the next batch is awaited when the only one so far was lost. */
    private static final int NEXT_BATCH = 5;

    /** Without a control group, a problem of fewer intervals is more likely a short outage. */
    private static final int SHORT_OUTAGE = 4;

    static Optional<ObservedLoss> find(RoundInput round, Observation seen, ComponentSignal key) {
        return problem(round.rules(), seen, key, 0)
                .map(each -> new ObservedLoss(round, seen, key, each));
    }

    /** The latest problem with a share above both the policy's limit and {@code excusedShare}. */
    private static Optional<DroppingRule.Problem> problem(
            DataFlowRules rules, Observation seen, ComponentSignal key, double excusedShare) {
        int limit =
                key.component().kind() == FlowComponentKind.RECEIVER
                        ? rules.maxRefusedPercent()
                        : rules.maxFailedPercent();
        return DroppingRule.problem(
                        key,
                        seen.after().samples(),
                        Math.nextUp(Math.max(limit / 100.0, excusedShare)))
                .filter(each ->
                        each.reason() != Dropping.Reason.QUEUE_STALLED
                                || rules.failOnStalledQueue());
    }

    /** The component's names before and after the change. */
    Set<ComponentSignal> keys() {
        return seen.scope().keys(key);
    }

    SeriesKey metric() {
        return SeriesKey.of(SeriesKey.Field.LOSS, keys());
    }

    Series.Period period() {
        return period(problem);
    }

    static Series.Period period(DroppingRule.Problem problem) {
        return new Series.Period(problem.since().toEpochMilli(), problem.until().toEpochMilli());
    }

    /** How many items reached the component during the loss. */
    double items() {
        return seen.after().series(SeriesKey.items(keys())).over(period()).amount();
    }

    /**
     * Whether enough reports show more than {@code excusedShare}.
     *
     * @param mayBeOutage no unchanged agent can rule out an outage, so the loss must also last
     */
    boolean isConfirmed(double excusedShare, boolean mayBeOutage) {
        return problem(round.rules(), seen, key, excusedShare)
                .filter(DroppingRule.Problem::isConfirmed)
                .filter(each -> !mayBeOutage || lasts(each))
                .isPresent();
    }

    /**
     * Whether a problem is longer than a short outage, is more than two separate ones, and has not
     * begun to end.
     */
    private boolean lasts(DroppingRule.Problem confirmed) {
        List<FlowSample> reports = seen.after().samplesWithTraffic(key);
        long inPeriod =
                reports.stream().filter(each -> each.to().isAfter(confirmed.since())).count();
        FlowSample latest = reports.getLast();
        List<Double> shares =
                reports.stream()
                        .map(each -> DroppingRule.heldShare(each.figures().of(key)))
                        .filter(each -> each > 0)
                        .toList();
        return period(confirmed).covers(round.millis(SHORT_OUTAGE))
                && shares.size() >= Math.min(SHORT_OUTAGE - 1, inPeriod)
                && !latest.to().isAfter(confirmed.until())
                && shares.getLast() * Comparison.ALIKE > shares.get(Math.max(0, shares.size() - 2));
    }

    /**
     * A rare source may lose its only batch: then there is no second report to wait for. While the
     * collector starts, a connection can fail for no fault of the change, so only a rejection
     * counts.
     */
    boolean hasLostOnlyBatch() {
        boolean isAtStart = problem.until().equals(seen.after().samples().getFirst().to());
        return !seen.after().hasDelivered(keys())
                && (!isAtStart || isRejected() || problem.reason() != Dropping.Reason.EXPORT_FAILED)
                && !round.now().isBefore(problem.until().plus(round.intervals(NEXT_BATCH)));
    }

    /** Whether the latest error since the change is an answer that no retry changes. */
    boolean isRejected() {
        ComponentError error = seen.errors().get(key.component());
        return error != null
                && !error.at().isBefore(seen.target().startedAt())
                && ErrorCause.isRejection(error.message());
    }

    /** Whether the backend has rejected every item since the change. */
    boolean rejectsAll() {
        return problem.reason() == Dropping.Reason.EXPORT_FAILED
                && isRejected()
                && !seen.after().hasDelivered(keys());
    }

    /**
     * A count of single items is a minimum: the collector samples its log, and one rejected
     * document can hold several data points. A count of whole requests is a maximum.
     */
    private String rejectedBound() {
        ComponentError error = seen.errors().get(key.component());
        if (error != null && ErrorCause.failsRequest(error.message())) {
            return "up to ";
        }
        return problem.share() < 1 ? "at least " : "";
    }

    /** The loss as a failure, with a chart that starts at the share lost before the change. */
    Symptom symptom(double earlierShare) {
        var chart = new Symptom.Chart(metric(), 100 * earlierShare, 100 * problem.share(), 1);
        String error = seen.error(key.component());
        String items = Figures.percent(problem.share()) + " of " + key.signal().text();
        FindingCode code;
        String effect;
        boolean isSilent = false;
        if (problem.reason() == Dropping.Reason.QUEUE_STALLED) {
            code = FindingCode.QUEUE_STALLED;
            effect = key.signal().text() + " were queued and none were sent";
        } else if (key.component().kind() == FlowComponentKind.RECEIVER) {
            code = FindingCode.DATA_REFUSED;
            effect = items + " refused";
        } else if (ErrorCause.rejectsItems(error)) {
            code = FindingCode.ITEMS_REJECTED;
            effect = rejectedBound() + items + " rejected by the backend";
        } else {
            code = FindingCode.EXPORTS_FAIL;
            isSilent =
                    seen.after().samples().stream()
                            .anyMatch(each ->
                                    each.to().equals(problem.until())
                                            && each.figures().of(key).hasSilentLoss());
            effect = items + (isSilent ? " lost: neither sent, failed nor queued" : " dropped");
        }
        String text = key.component().id() + ": " + (error.isEmpty() ? "" : error + ", ") + effect;
        return new Symptom(
                Subject.of(code, key),
                Grade.FAIL,
                text,
                problem.since(),
                Optional.of(chart),
                isSilent ? CheckFinding.Trait.SILENT_LOSS : CheckFinding.Trait.NONE);
    }
}
