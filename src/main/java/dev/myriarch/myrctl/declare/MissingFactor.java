package dev.myriarch.myrctl.declare;

import dev.myriarch.delivery.rollout.expectation.DeclarationPlanner;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.myrctl.cli.OutputText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** A component whose volume in a fleet may change in a direction that the diff does not show. */
public record MissingFactor(String fleet, String kind, String id, String signal) {
    static List<String> notes(DeclarationPlanner planner) {
        return notes(planner.missingFactors().stream().map(MissingFactor::of).toList());
    }

    static MissingFactor of(DeclarationPlanner.Subject subject) {
        ComponentSignal key = subject.key();
        return new MissingFactor(
                subject.fleet(),
                key.component().kind().text(),
                key.component().id(),
                key.signal().text());
    }

    /** One for each component and signal, so that its command covers every stage. */
    static List<String> notes(List<MissingFactor> all) {
        Map<MissingFactor, Set<String>> fleets = new LinkedHashMap<>();
        for (MissingFactor each : all) {
            fleets.computeIfAbsent(
                            new MissingFactor("", each.kind, each.id, each.signal),
                            _ -> new TreeSet<>())
                    .add(each.fleet);
        }
        return fleets.entrySet().stream().map(each -> each.getKey().note(each.getValue())).toList();
    }

    private String note(Set<String> fleets) {
        // The ID is a user's text, and the command may be pasted into a shell.
        return OutputText.plain(
                "%s may change the volume of %s, which can pause the rollout, and the diff shows no direction; %sdeclare fewer or more: myrctl add change --fleet %s --expect '%s: %s, signal: %s, effect: DIRECTION'"
                        .formatted(
                                id,
                                signal,
                                kind.equals("processor")
                                        ? "measure it on a sample from before the processors with \"myrctl add change --collector auto\", or "
                                        : "",
                                String.join(" --fleet ", fleets),
                                kind,
                                id.matches("[\\w./-]+") ? id : "ID",
                                signal));
    }
}
