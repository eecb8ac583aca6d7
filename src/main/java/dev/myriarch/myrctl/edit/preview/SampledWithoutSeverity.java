package dev.myriarch.myrctl.edit.preview;

import dev.myriarch.delivery.catalogue.StepOrder;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.pipeline.RecordSet;
import dev.myriarch.myrctl.pipeline.Replay;
import java.util.ArrayList;
import java.util.List;

/** Warns when {@code sample-logs} is set to keep errors, but cannot recognize them. Pure. */
final class SampledWithoutSeverity {
    private SampledWithoutSeverity() {}

    static List<PreviewFinding> of(Replay replay) {
        List<PreviewFinding> findings = new ArrayList<>();
        for (Replay.Step step : replay.steps()) {
            if (step.notRun().isPresent() || !keepsBySeverity(step.id(), replay.config())) {
                continue;
            }
            long dropped = withoutSeverity(step.before()) - withoutSeverity(step.after());
            if (dropped > 0) {
                findings.add(
                        PreviewFinding.of(
                                "the step %s drops %s without a severity, which may include errors; run a parser before it, and parse-severity for a level such as 50"
                                        .formatted(step.id(), Plural.of(dropped, "record"))));
            }
        }
        return findings;
    }

    private static boolean keepsBySeverity(String id, Value config) {
        return StepOrder.entryOf(id).filter(each -> each.name().equals("sample-logs")).isPresent()
                && Json.write(config.at("processors").at(id)).contains("severity_number");
    }

    private static long withoutSeverity(RecordSet set) {
        return set.records().stream()
                .filter(each -> each.fields().at("severityNumber") instanceof Value.Null)
                .count();
    }
}
