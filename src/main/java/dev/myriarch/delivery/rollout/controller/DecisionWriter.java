package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.DecisionStore;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.EventBus;
import dev.myriarch.platform.domain.AgentId;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;

/** Writes a decision by compare-and-set, and then runs its effects. Thread-safe. */
record DecisionWriter(
        DecisionStore decisions, EventBus bus, EffectDispatcher dispatcher, InstantSource clock) {
    private static final int CHUNK = 500;

    /** False if another decision was faster. */
    boolean write(Decision decision, String actor) {
        boolean written = decisions.write(decision, actor, clock.instant());
        if (written) {
            follow(decision);
        }
        return written;
    }

    /** The same with an entry for the audit log. */
    boolean write(Decision decision, AuditEvent record) {
        boolean written = decisions.write(decision, record);
        if (written) {
            follow(decision);
        }
        return written;
    }

    /** What follows from a decision that is written. */
    private void follow(Decision decision) {
        publish(decision);
        decision.effects().forEach(this::run);
    }

    void publish(Decision decision) {
        decision.changes().stream()
                .map(DecisionWriter::about)
                .flatMap(Optional::stream)
                .distinct()
                .forEach(id -> bus.publish(new BusEvent.RolloutChanged(id.uuid())));
    }

    private static Optional<RolloutId> about(Change change) {
        return switch (change) {
            case Change.OfRollout of -> Optional.of(of.rollout());
            case Change.Create create -> Optional.of(create.rollout().id());
            case Change.OfferConfig _,
                    Change.OfferKeptPackage _,
                    Change.RestartAgent _,
                    Change.RecordPlannedTarget _ ->
                    Optional.empty();
        };
    }

    private void run(Effect effect) {
        switch (effect) {
            case Effect.PushConfig(List<AgentId> agents) ->
                    agents.stream()
                            .gather(Gatherers.windowFixed(CHUNK))
                            .forEach(chunk -> bus.publish(new BusEvent.DesiredStateChanged(chunk)));
            case Effect.Notify notice -> dispatcher.tell(notice);
            case Effect.StartUpdates updates -> dispatcher.start(updates);
            case Effect.CancelUpdates updates -> dispatcher.cancel(updates);
            case Effect.AskCheck question -> dispatcher.ask(question);
        }
    }
}
