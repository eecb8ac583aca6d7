package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.Symptom.Grade;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope;
import dev.myriarch.delivery.rollout.analysis.series.AgentSeries;
import dev.myriarch.delivery.rollout.analysis.series.Comparison;
import dev.myriarch.delivery.rollout.analysis.series.Figures;
import dev.myriarch.delivery.rollout.analysis.series.Series;
import dev.myriarch.delivery.rollout.analysis.series.SeriesKey;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.fleet.dataflow.ComponentError;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.Dropping;
import dev.myriarch.fleet.dataflow.DroppingRule;
import dev.myriarch.fleet.dataflow.ErrorCause;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowSample;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.gitops.model.DataFlowRules;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds the receivers and exporters of one agent that lose data or fall behind. Pure. */
record LossRules(RoundInput round, ControlGroup control) {
    /** Reports are not in step, so the same outage can look this many times smaller on a peer. */
    private static final double PEER_MARGIN = 3;

    /** A loss that the agent had before explains twice as much, but at most this much more. */
    private static final double MAX_EXPLAINED_INCREASE = 0.25;

    /** A loss that had stopped before the change, or was one report old, counts as at most this. */
    private static final double MAX_OCCASIONAL_LOSS = 0.25;

    /** A loss in fewer reports of the baseline may have been one outage. */
    private static final int RECURRING = 4;

    /** Intervals for which the next batch is awaited when the only one so far was lost. */
    private static final int NEXT_BATCH = 5;

    /** Without a control group, a problem of fewer intervals is more likely a short outage. */
    private static final int SHORT_OUTAGE = 4;

    List<Symptom> of(Observation seen) {
        List<Symptom> symptoms = new ArrayList<>();
        for (ComponentSignal key : seen.after().endpoints()) {
            Optional<Symptom> loss =
                    problem(key, seen.after(), 0).map(problem -> loss(seen, key, problem));
            loss.ifPresent(symptoms::add);
            if (loss.filter(
                            each ->
                                    each.grade() != Grade.BEFORE
                                            || each.subject().code() == FindingCode.QUEUE_STALLED)
                    .isEmpty()) {
                new QueueGrowthRule(round, control).of(seen, key).ifPresent(symptoms::add);
            }
        }
        return symptoms;
    }

    /**
     * @param explained a share of lost items that does not count, if it is above the policy's limit
     */
    private Optional<DroppingRule.Problem> problem(
            ComponentSignal key, AgentSeries reports, double explained) {
        DataFlowRules rules = round.rules();
        int limit =
                key.component().kind() == FlowComponentKind.RECEIVER
                        ? rules.maxRefusedPercent()
                        : rules.maxFailedPercent();
        return DroppingRule.problem(
                        key, reports.samples(), Math.nextUp(Math.max(limit / 100.0, explained)))
                .filter(each ->
                        each.reason() != Dropping.Reason.QUEUE_STALLED
                                || rules.failOnStalledQueue());
    }

    private Symptom loss(Observation seen, ComponentSignal key, DroppingRule.Problem problem) {
        Set<ComponentSignal> keys = seen.scope().keys(key);
        SeriesKey metric = SeriesKey.of(SeriesKey.Field.LOSS, keys);
        Series.Period period = period(problem);
        boolean rejectsAll =
                problem.reason() == Dropping.Reason.EXPORT_FAILED
                        && isRejected(seen, key)
                        && !seen.after().hasDelivered(keys);
        double earlier = earlierLoss(seen, metric, period, rejectsAll);
        Symptom fault =
                describe(
                        seen,
                        key,
                        problem,
                        new Symptom.Chart(metric, 100 * earlier, 100 * problem.share(), 1));
        double explained =
                explained(
                        earlier, seen.after().series(SeriesKey.items(keys)).over(period).amount());
        if (problem.share() <= explained) {
            return fault.graded(Grade.BEFORE, "it did so before the change");
        }
        if (problem.reason() == Dropping.Reason.QUEUE_STALLED
                && seen.scope().mayBeBatch(key, period, round.millis(1))) {
            return fault.graded(Grade.SUSPECTED, "a batch may still be filling");
        }
        if (seen.baseline().isEmpty() && seen.scope().kind() == ChangeScope.Kind.TELEMETRY) {
            return fault.graded(Grade.BEFORE, "the change alters no pipeline");
        }
        double own = seen.after().series(metric).over(period).mean();
        Optional<Series.Period> before = baselinePeriod(seen);
        List<?> question =
                List.of(metric, control.key(period), before.map(control::key), Math.round(own));
        Function<ControlGroup.Peer, Optional<Boolean>> loses =
                peer -> losesToo(peer.stable(), metric, before, period, own / PEER_MARGIN);
        // A rejection is no outage, however well the exporter has worked before.
        boolean hasWorked =
                isRejected(seen, key)
                        ? !seen.isFirstJudgement()
                        : seen.hasWorked(key, problem.since(), round);
        ControlGroup.Shared shared = control.shares(hasWorked, question, loses);
        boolean hasOwnError =
                shared == ControlGroup.Shared.UNCHANGED
                        && !sharesError(seen, key.component(), period, question, loses);
        boolean isCertain =
                problem(key, seen.after(), explained)
                                .filter(DroppingRule.Problem::isConfirmed)
                                .filter(each ->
                                        shared != ControlGroup.Shared.PASSED
                                                || lasts(seen, key, each))
                                .isPresent()
                        || hasLostOnlyBatch(seen, key, problem);
        if (hasOwnError) {
            return fault.graded(
                    isCertain ? Grade.PAUSE : Grade.SUSPECTED,
                    "unchanged agents lose data too, with another error");
        }
        return isCertain || shared == ControlGroup.Shared.UNCHANGED
                ? ControlGroup.graded(fault, shared)
                : fault.graded(Grade.SUSPECTED, "");
    }

    /**
     * Whether a problem is longer than a short outage, is more than two separate ones, and has not
     * begun to end.
     */
    private boolean lasts(Observation seen, ComponentSignal key, DroppingRule.Problem problem) {
        List<FlowSample> reports = seen.after().samplesWithTraffic(key);
        long inPeriod = reports.stream().filter(each -> each.to().isAfter(problem.since())).count();
        FlowSample latest = reports.getLast();
        List<Double> shares =
                reports.stream()
                        .map(each -> DroppingRule.heldShare(each.figures().of(key)))
                        .filter(each -> each > 0)
                        .toList();
        return period(problem).covers(round.millis(SHORT_OUTAGE))
                && shares.size() >= Math.min(SHORT_OUTAGE - 1, inPeriod)
                && !latest.to().isAfter(problem.until())
                && shares.getLast() * Comparison.ALIKE > shares.get(Math.max(0, shares.size() - 2));
    }

    /**
     * A rare source may lose its only batch: then there is no second report to wait for. While the
     * collector starts, a connection can fail for no fault of the change, so only a rejection
     * counts.
     */
    private boolean hasLostOnlyBatch(
            Observation seen, ComponentSignal key, DroppingRule.Problem problem) {
        boolean isAtStart = problem.until().equals(seen.after().samples().getFirst().to());
        return !seen.after().hasDelivered(seen.scope().keys(key))
                && (!isAtStart
                        || isRejected(seen, key)
                        || problem.reason() != Dropping.Reason.EXPORT_FAILED)
                && !round.now().isBefore(problem.until().plus(round.intervals(NEXT_BATCH)));
    }

    /** Whether the latest error since the change is an answer that no retry changes. */
    private static boolean isRejected(Observation seen, ComponentSignal key) {
        ComponentError error = seen.errors().get(key.component());
        return error != null
                && !error.at().isBefore(seen.target().startedAt())
                && ErrorCause.isRejection(error.message());
    }

    /** False if the peers that lose data are known to have another error than the agent. */
    private boolean sharesError(
            Observation seen,
            ComponentRef component,
            Series.Period period,
            List<?> question,
            Function<ControlGroup.Peer, Optional<Boolean>> loses) {
        ComponentError error = seen.errors().get(component);
        if (error == null || error.at().isBefore(period.start())) {
            return true;
        }
        String own = ErrorCause.rejection(error.message());
        Predicate<ControlGroup.Peer> mayHaveIt =
                peer -> {
                    List<String> rejections =
                            peer.logs().stream()
                                    .filter(each -> each.component().equals(Optional.of(component)))
                                    .filter(each -> !each.lastAt().isBefore(period.start()))
                                    .map(each -> ErrorCause.rejection(each.message()))
                                    .toList();
                    return rejections.isEmpty() || rejections.contains(own);
                };
        return control.shares(
                        seen,
                        List.of(question, own),
                        peer -> loses.apply(peer).map(each -> each && mayHaveIt.test(peer)))
                == ControlGroup.Shared.UNCHANGED;
    }

    /** A peer without this signal can show an outage, and not rule one out. */
    private Optional<Boolean> losesToo(
            AgentSeries peer,
            SeriesKey metric,
            Optional<Series.Period> before,
            Series.Period period,
            double enough) {
        return hasNewLoss(peer.series(metric), before, period, enough)
                .or(() ->
                        hasNewLoss(peer.series(anySignal(metric)), before, period, enough)
                                .filter(each -> each));
    }

    /**
     * The share of so many items that an earlier loss explains; of few, more are lost by chance.
     */
    private static double explained(double earlier, double items) {
        double chance =
                items > 0
                        ? Comparison.COUNT_DEVIATIONS * Math.sqrt(earlier * (1 - earlier) / items)
                        : 0;
        return earlier + Math.max(chance, Math.min(earlier, MAX_EXPLAINED_INCREASE));
    }

    private static SeriesKey anySignal(SeriesKey metric) {
        Set<ComponentSignal> keys = new HashSet<>();
        for (ComponentSignal key : metric.keys()) {
            for (FlowSignal signal : FlowSignal.values()) {
                keys.add(new ComponentSignal(key.component(), signal));
            }
        }
        return SeriesKey.of(metric.field(), keys);
    }

    /** A peer that was losing data long before says nothing about a new outage. */
    private Optional<Boolean> hasNewLoss(
            Series loss, Optional<Series.Period> before, Series.Period period, double enough) {
        boolean isChronic =
                before.map(loss::over)
                        .filter(each ->
                                each.covers(round.millis(2))
                                        && each.range(round.millis(1)).low() >= enough)
                        .isPresent();
        Series now = loss.over(period);
        return isChronic || now.isEmpty() ? Optional.empty() : Optional.of(now.mean() >= enough);
    }

    private Optional<Series.Period> baselinePeriod(Observation seen) {
        return seen.baseline()
                .map(_ ->
                        seen.before()
                                .series(SeriesKey.CPU)
                                .last(round.millis(Comparison.WINDOW))
                                .period());
    }

    /**
     * The share of its items that the agent was losing before the change. Only a loss that still
     * went on counts in full, and only until it has ended on unchanged agents that had it too.
     *
     * @param rejectsAll the backend now rejects every item. An earlier stall does not explain that:
     *     it kept the items, and now they are dropped
     */
    private double earlierLoss(
            Observation seen, SeriesKey metric, Series.Period now, boolean rejectsAll) {
        double most =
                Math.max(recurringLoss(seen.before(), metric.keys()), lossOfHost(seen, metric));
        for (ComponentSignal key : metric.keys()) {
            Optional<DroppingRule.Problem> earlier =
                    DroppingRule.problem(
                                    key, seen.before().samplesWithTraffic(key), Double.MIN_VALUE)
                            // One request in flight is no stall.
                            .filter(each ->
                                    (each.isConfirmed() && !rejectsAll)
                                            || each.reason() != Dropping.Reason.QUEUE_STALLED);
            if (earlier.isPresent()) {
                DroppingRule.Problem loss = earlier.get();
                boolean goesOn =
                        wentOn(seen, key, loss) && !hasEndedElsewhere(seen, metric, loss, now);
                most = Math.max(most, Math.min(loss.share(), goesOn ? 1 : MAX_OCCASIONAL_LOSS));
            }
        }
        return most;
    }

    /** What all of the agent's exporters kept losing, as on a bad link; a new one does so too. */
    private static double lossOfHost(Observation seen, SeriesKey metric) {
        if (seen.before().hasTraffic(metric.keys())
                || metric.keys().stream()
                        .anyMatch(key -> key.component().kind() != FlowComponentKind.EXPORTER)) {
            return 0;
        }
        return ChangeScope.exporters(seen.before()).stream()
                .collect(Collectors.groupingBy(ComponentSignal::component, Collectors.toSet()))
                .values()
                .stream()
                .filter(seen.before()::hasTraffic)
                .mapToDouble(keys -> recurringLoss(seen.before(), keys))
                .min()
                .orElse(0);
    }

    /**
     * The highest share of a loss that recurred in the baseline, though perhaps not at its end. A
     * report in which items only waited in the queue is no loss.
     */
    private static double recurringLoss(AgentSeries before, Set<ComponentSignal> keys) {
        List<FlowSample> losing =
                before.samples().stream()
                        .filter(each ->
                                keys.stream().anyMatch(key -> each.figures().of(key).lost() > 0))
                        .toList();
        Series loss = new AgentSeries(losing).series(SeriesKey.of(SeriesKey.Field.LOSS, keys));
        return losing.size() < RECURRING
                ? 0
                : Math.min(loss.range(1).high() / 100, MAX_OCCASIONAL_LOSS);
    }

    private static boolean wentOn(
            Observation seen, ComponentSignal key, DroppingRule.Problem loss) {
        return seen.before().samples().stream()
                .filter(each -> !loss.isConfirmed() || each.to().isAfter(loss.until()))
                .map(each -> each.figures().of(key))
                .allMatch(each -> each.accepted() == 0 && each.sent() == 0);
    }

    private boolean hasEndedElsewhere(
            Observation seen, SeriesKey metric, DroppingRule.Problem loss, Series.Period now) {
        Series.Period then = period(loss);
        double enough = 100 * loss.share() / PEER_MARGIN;
        return control.shares(
                        seen,
                        List.of(
                                "ended",
                                metric,
                                control.key(then),
                                control.key(now),
                                Math.round(enough)),
                        peer -> {
                            Series series = peer.stable().series(metric);
                            Series latest = series.over(now).last(round.millis(1));
                            return series.over(then).mean() < enough || latest.isEmpty()
                                    ? Optional.empty()
                                    : Optional.of(latest.mean() == 0);
                        })
                == ControlGroup.Shared.UNCHANGED;
    }

    private static Series.Period period(DroppingRule.Problem problem) {
        return new Series.Period(problem.since().toEpochMilli(), problem.until().toEpochMilli());
    }

    private static Symptom describe(
            Observation seen,
            ComponentSignal key,
            DroppingRule.Problem problem,
            Symptom.Chart chart) {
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
            // The count is a minimum: the collector samples its log, and one rejected document can
            // hold several data points.
            effect = (problem.share() < 1 ? "at least " : "") + items + " rejected by the backend";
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
