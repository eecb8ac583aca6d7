package dev.myriarch.delivery.rollout.simulation;

import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.fleet.assignment.FleetRevisions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Says in a line what a decision changes. */
final class Story {
    private Story() {}

    static String of(Decision decision, Optional<EngineEvent> event) {
        List<String> parts = new ArrayList<>();
        for (Change change : decision.changes()) {
            switch (change) {
                case Change.Create create ->
                        parts.add(
                                "creates %s, %s %s, with %d targets, %s"
                                        .formatted(
                                                create.rollout().id(),
                                                create.rollout().change(),
                                                create.rollout().notes(),
                                                create.targets().size(),
                                                create.rollout().policy()));
                case Change.OfRollout of ->
                        of.changes().stream()
                                .map(Story::of)
                                .filter(each -> !each.isEmpty())
                                .forEach(parts::add);
                case Change.OfferConfig offer ->
                        parts.add(
                                "offers "
                                        + offer.next()
                                        + " to "
                                        + number(offer.agent().uuid().getLeastSignificantBits()));
                case Change.RecordPlannedTarget _ -> {}
                case Change.OfferKeptPackage _ ->
                        throw new AssertionError("a configuration rollout offers a host package");
                case Change.RestartAgent(var agent) ->
                        parts.add("restarts " + number(World.number(agent)));
            }
        }
        return event.map(each ->
                        each instanceof EngineEvent.Analyzed ? "analysis" : each.toString())
                        .orElse("plan")
                + " "
                + String.join("; ", parts)
                + "; wakes at "
                + decision.wakeAt().map(Object::toString).orElse("no time");
    }

    static String of(FleetRevisions record) {
        return "revisions of "
                + record.fleet()
                + ": "
                + record.entries().stream()
                        .map(each ->
                                each.revision()
                                        + " "
                                        + each.state()
                                        + (each.byRevert() ? " by a revert" : ""))
                        .toList();
    }

    private static String number(long number) {
        return "agent " + number;
    }

    private static String of(RolloutChange change) {
        return switch (change) {
            case RolloutChange.UpdateTarget(var target) ->
                    number(target.agent().uuid().getLeastSignificantBits())
                            + " "
                            + target.state().status()
                            + " "
                            + target.state().reason()
                            + " "
                            + target.state().message();
            case RolloutChange.AddEvent _, RolloutChange.SetDataFlow _ -> "";
            default -> change.toString();
        };
    }
}
