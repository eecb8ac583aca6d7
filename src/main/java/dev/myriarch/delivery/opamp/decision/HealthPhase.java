package dev.myriarch.delivery.opamp.decision;

import dev.myriarch.delivery.opamp.wire.AgentMessage.HealthReport;
import dev.myriarch.fleet.agent.HealthTransition;
import dev.myriarch.lib.base.Value;
import java.util.Map;
import java.util.Set;

/** Whether a health report is about a collector that runs, or only about its way there and back. */
public enum HealthPhase {
    /** Well or not, it is news. */
    RUNNING,

    /** Not healthy yet: a start is no failure. */
    STARTING,

    /** Not healthy any more: it is stopped on purpose, or replaced by the next one. */
    STOPPING;

    public static HealthPhase of(HealthReport report) {
        if (report.healthy()) {
            return RUNNING;
        }
        if (isWithoutAWord(report)) {
            return STOPPING;
        }
        if (!HealthTransition.matches(report.tree())) {
            return RUNNING;
        }
        return text(report, "lastError").isEmpty()
                        && Set.of("", "StatusStarting").contains(text(report, "status"))
                ? STARTING
                : STOPPING;
    }

    /** A supervisor says no more when it begins, and before it stops. */
    private static boolean isWithoutAWord(HealthReport report) {
        return report.tree() instanceof Value.Mapping(Map<String, Value> entries)
                && entries.keySet().equals(Set.of("healthy"));
    }

    private static String text(HealthReport report, String key) {
        return report.tree() instanceof Value.Mapping(Map<String, Value> entries)
                        && entries.get(key) instanceof Value.Text(String text)
                ? text
                : "";
    }
}
