package dev.myriarch.myrctl.view;

import static dev.myriarch.myrctl.view.DescriptionBuilder.around;

import dev.myriarch.platform.gen.view.AgentAssignmentView;
import dev.myriarch.platform.gen.view.AgentDetailView;
import dev.myriarch.platform.gen.view.AgentEventView;
import dev.myriarch.platform.gen.view.AgentHealthView;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** {@code myrctl describe agent}. */
public final class AgentDescription {
    private AgentDescription() {}

    public static String of(AgentDetailView detail, List<AgentEventView> events) {
        DescriptionBuilder out = new DescriptionBuilder();
        out.field("Host", detail.agent().hostname());
        out.field("ID", detail.agent().id());
        out.field("Kind", detail.agent().kind(), detail.agent().serviceName());
        out.field(
                "Version",
                detail.agent().version(),
                around("target %s", detail.summary().targetVersion()));
        out.field(
                "Platform",
                detail.agent().osType(),
                detail.agent().arch(),
                detail.agent().osDescription());
        out.field("Fleet", detail.summary().fleetName());
        out.field(
                "Status",
                detail.summary().status(),
                detail.agent().connection().transport(),
                around("from %s", detail.agent().connection().remoteAddr()),
                around("last seen %s", Durations.ago(detail.summary().lastSeenAt())));
        out.field("Health", Terms.healthOf(detail.summary()));
        out.field("Sync", Terms.syncOf(detail.summary()));
        HistoryDescription.addStatus(out, detail.summary().revisionStatus());
        out.field(
                "Temporary change",
                around(
                        "a tap or debug log is on the host (%s)",
                        detail.agent().temporaryChangeId()));
        out.field("Cause", detail.summary().cause());
        out.field("Advice", detail.advice().text());
        AgentAssignmentView assignment = detail.agent().assignment();
        out.field(
                "Configuration",
                hash("rendered", assignment.assignedConfigHash()),
                hash("desired", assignment.desiredConfigHash()),
                hash("failed", assignment.failedConfigHash()));
        if (!detail.revisionChoice().source().equals("active")) {
            out.field("Revision", detail.revisionChoice().message());
        }
        out.field("Updater", Terms.words(detail.summary().updater()));
        out.entries("Labels", List.of(detail.agent().labels()));
        out.entries(
                "Attributes",
                List.of(
                        detail.agent().identifyingAttributes(),
                        detail.agent().nonIdentifyingAttributes()));
        List<String> unhealthy = new ArrayList<>();
        addUnhealthy(detail.agent().health(), "", unhealthy);
        out.lines("Unhealthy components", unhealthy);
        out.table(
                "Differences",
                detail.proof().differences(),
                Column.of("PATH", row -> row.path()),
                Column.of("DESIRED", row -> row.offered()),
                Column.of("EFFECTIVE", row -> row.reported()));
        out.table(
                "Rollouts",
                detail.activeRolloutTargets(),
                Column.of("ID", row -> row.rolloutId(), ShortId::of),
                Column.of("STATUS", row -> row.status(), Terms::target),
                Column.of("TO", row -> row.toRef(), ShortId::ofHash),
                Column.of("WAITING", row -> row.waiting().text()));
        out.table(
                "Events",
                events.reversed(),
                Column.of("AGE", row -> row.time(), Durations::since),
                Column.of("SEVERITY", row -> row.severity()),
                Column.of("MESSAGE", row -> row.message()));
        return out.toString();
    }

    private static String hash(String label, String hash) {
        return around(label + " %s", ShortId.ofHash(hash));
    }

    private static void addUnhealthy(AgentHealthView health, String parents, List<String> lines) {
        new TreeMap<>(health.components().entriesOrEmpty())
                .forEach((name, value) -> {
                    var component = new AgentHealthView(value);
                    if (!component.components().entriesOrEmpty().isEmpty()) {
                        addUnhealthy(component, parents + name + " > ", lines);
                    } else if (component.healthyText().equals("false")) {
                        String error = component.lastError();
                        lines.add(
                                parents
                                        + name
                                        + around(
                                                ": %s",
                                                error.isEmpty() ? component.status() : error));
                    }
                });
    }
}
