package dev.myriarch.app.restore;

import dev.myriarch.lib.base.output.ShellWords;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Lists the fleet limits that changed after the backup. It applies none, because a limit also
 * grants the secrets of its fleet.
 */
record FleetLimitReview(RestoredAccessPg access, ReviewReport report) {
    void list(List<AccessChange> changes) {
        Map<UUID, AccessChange.FleetLimitSet> latest = new LinkedHashMap<>();
        for (AccessChange change :
                changes.stream().sorted(Comparator.comparing(AccessChange::at)).toList()) {
            if (change instanceof AccessChange.FleetLimitSet limit) {
                latest.put(limit.id(), limit);
            }
        }
        latest.forEach((id, logged) ->
                access.fleetLimit(id)
                        .filter(stored -> !stored.fleet().equals(logged.fleet()))
                        .filter(_ -> !access.hasAgentEvent(id, logged.at(), "agent.limit"))
                        .ifPresent(stored -> ask(stored, logged)));
    }

    private void ask(RestoredAccessPg.StoredLimit stored, AccessChange.FleetLimitSet logged) {
        report.ask(
                "the %s %s has its earlier fleet limit (%s) again; before you admit hosts, run: myrctl %s %s --fleet %s"
                        .formatted(
                                stored.isOfToken() ? "enrollment token" : "host",
                                stored.name(),
                                stored.fleet().isEmpty() ? "none" : stored.fleet(),
                                stored.isOfToken() ? "token update" : "agent credential",
                                logged.id(),
                                ShellWords.quote(logged.fleet())));
    }
}
