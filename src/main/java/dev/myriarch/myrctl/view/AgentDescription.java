package dev.myriarch.myrctl.view;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.remote.ResponseFields;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** {@code myrctl describe agent}. */
public final class AgentDescription {
    private AgentDescription() {}

    public static String of(Value detail, List<Value> events) {
        DescriptionBuilder out = new DescriptionBuilder(detail);
        out.field("Host", out.text("agent.hostname"));
        out.field("ID", out.text("agent.id"));
        out.field("Kind", out.text("agent.kind"), out.text("agent.serviceName"));
        out.field(
                "Version",
                out.text("agent.version"),
                out.phrase("target %s", "summary.targetVersion"));
        out.field(
                "Platform",
                out.text("agent.osType"),
                out.text("agent.arch"),
                out.text("agent.osDescription"));
        out.field("Fleet", out.text("summary.fleetName"));
        out.field(
                "Status",
                out.text("summary.status"),
                out.text("agent.connection.transport"),
                out.phrase("from %s", "agent.connection.remoteAddr"),
                DescriptionBuilder.around(
                        "last seen %s", Durations.ago(out.text("summary.lastSeenAt"))));
        out.field("Health", Terms.healthOf(detail.at("summary")));
        out.field("Sync", Terms.syncOf(detail.at("summary")));
        HistoryDescription.addStatus(out, detail.at("summary").at("revisionStatus"));
        out.field(
                "Temporary change",
                out.phrase("a tap or debug log is on the host (%s)", "agent.temporaryChangeId"));
        out.field("Cause", out.text("summary.cause"));
        out.field("Advice", out.text("advice.text"));
        out.field(
                "Configuration",
                hash(out, "rendered", "assigned"),
                hash(out, "desired", "desired"),
                hash(out, "failed", "failed"));
        if (!out.text("revisionChoice.source").equals("active")) {
            out.field("Revision", out.text("revisionChoice.message"));
        }
        out.field("Updater", Terms.words(out.text("summary.updater")));
        out.entries("Labels", "agent.labels");
        out.entries("Attributes", "agent.identifyingAttributes", "agent.nonIdentifyingAttributes");
        List<String> unhealthy = new ArrayList<>();
        addUnhealthy(detail.at("agent").at("health"), "", unhealthy);
        out.lines("Unhealthy components", unhealthy);
        out.table(
                "Differences",
                out.list("proof.differences"),
                Column.of("PATH", "path"),
                Column.of("DESIRED", "offered"),
                Column.of("EFFECTIVE", "reported"));
        out.table(
                "Rollouts",
                out.list("activeRolloutTargets"),
                Column.of("ID", "rolloutId", ShortId::of),
                Column.of("STATUS", "status", Terms::target),
                Column.of("TO", "toRef", ShortId::ofHash),
                Column.of("WAITING", "waiting.text"));
        out.table(
                "Events",
                events.reversed(),
                Column.of("AGE", "time", Durations::since),
                Column.of("SEVERITY", "severity"),
                Column.of("MESSAGE", "message"));
        return out.toString();
    }

    private static String hash(DescriptionBuilder out, String label, String field) {
        return DescriptionBuilder.around(
                label + " %s",
                ShortId.ofHash(out.text("agent.assignment." + field + "ConfigHash")));
    }

    private static void addUnhealthy(Value health, String parents, List<String> lines) {
        new TreeMap<>(health.at("components").entriesOrEmpty())
                .forEach((name, component) -> {
                    if (!component.at("components").entriesOrEmpty().isEmpty()) {
                        addUnhealthy(component, parents + name + " > ", lines);
                    } else if (component.at("healthy").equals(Value.of(false))) {
                        String error = ResponseFields.text(component, "lastError");
                        lines.add(
                                parents
                                        + name
                                        + DescriptionBuilder.around(
                                                ": %s",
                                                error.isEmpty()
                                                        ? ResponseFields.text(component, "status")
                                                        : error));
                    }
                });
    }
}
