package dev.myriarch.delivery.opamp.decision;

import dev.myriarch.fleet.agent.AgentWrite;
import dev.myriarch.fleet.agent.ReportedField;
import dev.myriarch.fleet.agent.ReportedFields;

/** Decides what reports change that are stored as they come. */
final class FieldDecider {
    private FieldDecider() {}

    static void decide(DecisionDraft draft, ReportedFields reported) {
        if (reported.isEmpty()) {
            return;
        }
        KnownAgent.Contents contents = draft.agent().contents();
        ReportedFields stored = contents.fields();
        ReportedFields changed = reported.changedFrom(stored);
        if (changed.isEmpty()) {
            return;
        }
        draft.add(new AgentWrite.Fields(changed));
        changed.get(ReportedField.PACKAGES)
                .ifPresent(report ->
                        PackageStatusDiff.addEvents(
                                draft, stored.get(ReportedField.PACKAGES), report));
        draft.contents(contents.withFields(stored.with(changed)));
    }
}
