package dev.myriarch.delivery.opamp.decision;

import dev.myriarch.fleet.agent.AgentEventType;
import dev.myriarch.fleet.agent.PackageReport;
import dev.myriarch.platform.domain.Severity;
import java.util.Map;
import java.util.Optional;

/** Compares a package report with the stored one, and adds an event for each changed status. */
final class PackageStatusDiff {
    private PackageStatusDiff() {}

    static void addEvents(
            DecisionDraft draft, Optional<PackageReport> stored, PackageReport report) {
        report.packages()
                .forEach((name, state) -> {
                    Optional<PackageReport.State> before =
                            stored.flatMap(all -> Optional.ofNullable(all.packages().get(name)));
                    if (before.filter(old -> old.status() == state.status()).isEmpty()) {
                        event(draft, name, state);
                    }
                });
    }

    private static void event(DecisionDraft draft, String name, PackageReport.State state) {
        String version =
                state.offeredVersion().isEmpty() ? state.version() : state.offeredVersion();
        draft.event(
                AgentEventType.PACKAGE_STATUS_CHANGED,
                state.status() == PackageReport.Status.INSTALL_FAILED
                        ? Severity.ERROR
                        : Severity.INFO,
                "package %s%s: %s%s"
                        .formatted(
                                name.isEmpty() ? "of the agent itself" : name,
                                version.isEmpty() ? "" : " " + version,
                                state.status().text().replace('_', ' '),
                                state.error().isEmpty() ? "" : ": " + state.error()),
                Map.of("package", name, "status", state.status().text()));
    }
}
