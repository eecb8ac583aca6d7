package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.series.Comparison;
import dev.myriarch.delivery.rollout.analysis.series.Series;
import dev.myriarch.delivery.rollout.analysis.series.SeriesKey;
import dev.myriarch.fleet.dataflow.ComponentError;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.DroppingRule;
import dev.myriarch.fleet.dataflow.ErrorCause;
import dev.myriarch.fleet.dataflow.FlowSignal;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Asks the control group whether other agents have the loss of a changed agent. If they do, the
 * cause is an outage and not the change.
 */
record PeerLoss(RoundInput round, ControlGroup control, ObservedLoss own) {
    /** Reports are not in step, so the same outage can look this many times smaller on a peer. */
    private static final double PEER_MARGIN = 3;

    /** Which other agents began to lose data in the same period. */
    ControlGroup.Shared shared() {
        Observation seen = own.seen();
        // A rejection is no outage, however well the exporter has worked before.
        boolean hasWorked =
                own.isRejected()
                        ? !seen.isFirstJudgement()
                        : seen.hasWorked(own.key(), own.problem().since(), round);
        return control.shares(hasWorked, question(), this::losesToo);
    }

    /**
     * Whether the unchanged agents that lose data are known to get another answer than the agent.
     */
    boolean haveOtherError() {
        ComponentError error = own.seen().errors().get(own.key().component());
        if (error == null || error.at().isBefore(own.period().start())) {
            return false;
        }
        String rejection = ErrorCause.rejection(error.message());
        return control.shares(
                        own.seen(),
                        new PeerQuestion.LosesWithError(question(), rejection),
                        peer ->
                                losesToo(peer)
                                        .map(loses -> loses && mayHaveRejection(peer, rejection)))
                != ControlGroup.Shared.UNCHANGED;
    }

    /** Whether unchanged agents had a loss of the agent's baseline too, and lose nothing now. */
    boolean haveRecoveredFrom(DroppingRule.Problem earlier) {
        Series.Period then = ObservedLoss.period(earlier);
        double minPercent = 100 * earlier.share() / PEER_MARGIN;
        return control.shares(
                        own.seen(),
                        new PeerQuestion.LossEnded(
                                own.metric(),
                                control.window(then),
                                control.window(own.period()),
                                Math.round(minPercent)),
                        peer -> {
                            Series loss = peer.stable().series(own.metric());
                            Series latest = loss.over(own.period()).last(round.millis(1));
                            return loss.over(then).mean() < minPercent || latest.isEmpty()
                                    ? Optional.empty()
                                    : Optional.of(latest.mean() == 0);
                        })
                == ControlGroup.Shared.UNCHANGED;
    }

    private PeerQuestion.Loses question() {
        return new PeerQuestion.Loses(
                own.metric(),
                control.window(own.period()),
                baselinePeriod().map(control::window),
                Math.round(ownPercent()));
    }

    private double ownPercent() {
        return own.seen().after().series(own.metric()).over(own.period()).mean();
    }

    private Optional<Series.Period> baselinePeriod() {
        Series reports = own.seen().before().series(SeriesKey.CPU);
        return own.seen()
                .baseline()
                .map(_ -> reports.last(round.millis(Comparison.WINDOW)).period());
    }

    /** A peer that has logged nothing about the component may have any error. */
    private boolean mayHaveRejection(ControlGroup.Peer peer, String rejection) {
        List<String> logged =
                peer.logs().stream()
                        .filter(each -> each.component().equals(Optional.of(own.key().component())))
                        .filter(each -> !each.lastAt().isBefore(own.period().start()))
                        .map(each -> ErrorCause.rejection(each.message()))
                        .toList();
        return logged.isEmpty() || logged.contains(rejection);
    }

    /** A peer without this signal can show an outage with another one, and not rule one out. */
    private Optional<Boolean> losesToo(ControlGroup.Peer peer) {
        return hasNewLoss(peer.stable().series(own.metric()))
                .or(() ->
                        hasNewLoss(peer.stable().series(anySignal(own.metric())))
                                .filter(each -> each));
    }

    /** Empty for a peer that was losing data long before: it says nothing about a new outage. */
    private Optional<Boolean> hasNewLoss(Series loss) {
        double minPercent = ownPercent() / PEER_MARGIN;
        boolean isChronic =
                baselinePeriod()
                        .map(loss::over)
                        .filter(each ->
                                each.covers(round.millis(2))
                                        && each.range(round.millis(1)).low() >= minPercent)
                        .isPresent();
        Series now = loss.over(own.period());
        return isChronic || now.isEmpty()
                ? Optional.empty()
                : Optional.of(now.mean() >= minPercent);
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
}
