package dev.myriarch.delivery.history.pg;

import dev.myriarch.delivery.history.HoldStatus;
import dev.myriarch.fleet.assignment.ChangeHold;
import dev.myriarch.fleet.assignment.pg.ChangeHoldsPg;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.auth.pg.PrincipalNamesPg;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Reads the matching holds, with the hosts that report their changes now. */
record HoldStatusPg(Jdbc jdbc) {
    private static final String LATER_NAMES =
            "SELECT DISTINCT fleet FROM fleet_revisions WHERE declared_as = ?";

    private static final String HOSTS =
            """
            SELECT a.host_name, count(*) OVER () AS hosts
            FROM rollout_targets t CROSS JOIN LATERAL (SELECT * FROM agents WHERE id = t.agent_id LIMIT 1) a
            WHERE t.rollout_id = ? AND t.from_ref <> t.to_ref AND a.fleet_name IS NOT NULL
              AND (a.remote_config_hash = t.to_ref AND a.remote_config_status = 'applied' OR ltrim(a.version, 'v') = t.to_ref)
            ORDER BY a.host_name LIMIT 10
            """;

    /** The oldest first. */
    List<HoldStatus> matching() {
        List<ChangeHold> holds =
                new ChangeHoldsPg(jdbc)
                        .open().stream().filter(each -> each.match().isMatching()).toList();
        Map<String, String> names =
                new PrincipalNamesPg(jdbc)
                        .find(holds.stream().map(each -> each.stop().by()).toList());
        return holds.stream()
                .map(each ->
                        new HoldStatus(
                                each,
                                fleets(each.fleet()),
                                names.getOrDefault(each.stop().by(), ""),
                                each.stop()
                                        .rollout()
                                        .map(this::hosts)
                                        .orElse(HoldStatus.Hosts.NONE)))
                .toList();
    }

    private Set<String> fleets(String name) {
        Set<String> fleets =
                new HashSet<>(
                        jdbc.list(
                                LATER_NAMES,
                                parameters -> parameters.text(name),
                                row -> row.text("fleet")));
        fleets.add(name);
        return fleets;
    }

    private HoldStatus.Hosts hosts(UUID rollout) {
        List<Map.Entry<String, Integer>> rows =
                jdbc.list(
                        HOSTS,
                        parameters -> parameters.uuid(rollout),
                        row -> Map.entry(row.text("host_name"), row.integer("hosts")));
        return new HoldStatus.Hosts(
                rows.stream().map(Map.Entry::getKey).toList(),
                rows.isEmpty() ? 0 : rows.getFirst().getValue());
    }
}
