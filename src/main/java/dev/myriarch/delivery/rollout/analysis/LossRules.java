package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.Symptom.Grade;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.Dropping;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the receivers and exporters of one agent that lose data or fall behind, and decides whether
 * the change is the cause. {@link EarlierLoss} says what the agent lost before, {@link PeerLoss}
 * what other agents lose, and {@link ObservedLoss} whether the reports confirm the loss. Pure.
 */
record LossRules(RoundInput round, ControlGroup control) {
    List<Symptom> of(Observation seen) {
        List<Symptom> symptoms = new ArrayList<>();
        for (ComponentSignal key : seen.after().endpoints()) {
            Optional<Symptom> loss = ObservedLoss.find(round, seen, key).map(this::grade);
            loss.ifPresent(symptoms::add);
            if (loss.filter(LossRules::explainsGrowingQueue).isEmpty()) {
                new QueueGrowthRule(round, control).of(seen, key).ifPresent(symptoms::add);
            }
        }
        return symptoms;
    }

    /** A share that the agent already lost before the change does not explain a new backlog. */
    private static boolean explainsGrowingQueue(Symptom loss) {
        return loss.grade() != Grade.BEFORE || loss.subject().code() == FindingCode.QUEUE_STALLED;
    }

    private Symptom grade(ObservedLoss loss) {
        Observation seen = loss.seen();
        PeerLoss peers = new PeerLoss(round, control, loss);
        double earlierShare = new EarlierLoss(loss, peers).share();
        double excusedShare = EarlierLoss.excusedShare(earlierShare, loss.items());
        Symptom fault = loss.symptom(earlierShare);
        if (loss.problem().share() <= excusedShare) {
            return fault.graded(Grade.BEFORE, "it did so before the change");
        }
        if (loss.problem().reason() == Dropping.Reason.QUEUE_STALLED
                && seen.scope().mayBeBatch(loss.key(), loss.period(), round.millis(1))) {
            return fault.graded(Grade.SUSPECTED, "a batch may still be filling");
        }
        if (seen.baseline().isEmpty() && seen.scope().kind() == ChangeScope.Kind.TELEMETRY) {
            return fault.graded(Grade.BEFORE, "the change alters no pipeline");
        }
        return gradeByPeers(fault, loss, peers, excusedShare);
    }

    private static Symptom gradeByPeers(
            Symptom fault, ObservedLoss loss, PeerLoss peers, double excusedShare) {
        ControlGroup.Shared shared = peers.shared();
        boolean mayBeOutage = shared == ControlGroup.Shared.PASSED;
        boolean isCertain = loss.isConfirmed(excusedShare, mayBeOutage) || loss.hasLostOnlyBatch();
        if (shared == ControlGroup.Shared.UNCHANGED && peers.haveOtherError()) {
            return fault.graded(
                    isCertain ? Grade.PAUSE : Grade.SUSPECTED,
                    "unchanged agents lose data too, with another error");
        }
        return isCertain || shared == ControlGroup.Shared.UNCHANGED
                ? ControlGroup.graded(fault, shared)
                : fault.graded(Grade.SUSPECTED, "");
    }
}
