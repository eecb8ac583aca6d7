package dev.myriarch.delivery.version.pg;

import dev.myriarch.delivery.version.FleetState;
import dev.myriarch.delivery.version.MemberVersions;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.db.Jdbc;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The version columns of {@code agents}. Thread-safe. */
public final class MemberVersionsPg implements MemberVersions {
    private static final int CHUNK = 1_000;

    private static final String MEMBERS =
            """
            SELECT key[2] AS version, key[3] AS os, key[4] AS arch, sum(agents)::bigint AS agents
            FROM agent_tallies WHERE subject = 'platform' AND key[1] = ?
            GROUP BY key HAVING sum(agents) > 0 ORDER BY key
            """;

    /** Agents are locked in the order in which all writers lock them. */
    private static final String RETARGET =
            """
            UPDATE agents SET target_version = ? WHERE id IN (
              SELECT id FROM agents WHERE id = ANY (ARRAY (
                SELECT id FROM agents WHERE fleet_name = ? AND kind = 'collector' AND (%s)
                LIMIT ?))
              ORDER BY id FOR UPDATE)
            """;

    /** What the index {@code agents_fleet_target} can look up, other than "is distinct from". */
    private static final String SET =
            RETARGET.formatted(
                    "target_version IS NULL OR target_version < ? OR target_version > ?");

    private static final String CLEAR = RETARGET.formatted("target_version IS NOT NULL");

    /** The two ends of a fleet in that index, which sorts null last. */
    private static final String WITH_OTHER_TARGET =
            """
            SELECT f.fleet FROM unnest(?::text[], ?::text[]) AS f (fleet, target)
            WHERE (SELECT target_version IS DISTINCT FROM f.target FROM agents
                WHERE fleet_name = f.fleet AND kind = 'collector' ORDER BY target_version LIMIT 1)
              OR (SELECT target_version IS DISTINCT FROM f.target FROM agents
                WHERE fleet_name = f.fleet AND kind = 'collector' ORDER BY target_version DESC LIMIT 1)
            """;

    private final Jdbc jdbc;

    public MemberVersionsPg(Jdbc jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public List<FleetState.Members> members(String fleet) {
        return jdbc.list(
                MEMBERS,
                parameters -> parameters.text(fleet),
                row ->
                        new FleetState.Members(
                                row.text("version"),
                                row.text("os"),
                                row.text("arch"),
                                row.bigint("agents")));
    }

    @Override
    public int retarget(String fleet, Optional<SemanticVersion> version) {
        int changed = 0;
        int hits = CHUNK;
        while (hits == CHUNK) {
            hits = version.map(target -> set(fleet, target)).orElseGet(() -> clear(fleet));
            changed += hits;
        }
        return changed;
    }

    @Override
    public Set<String> withOtherTarget(Map<String, Optional<SemanticVersion>> targets) {
        if (targets.isEmpty()) {
            return Set.of();
        }
        List<Optional<String>> versions =
                targets.values().stream().map(each -> each.map(SemanticVersion::toString)).toList();
        return Set.copyOf(
                jdbc.list(
                        WITH_OTHER_TARGET,
                        parameters -> parameters.texts(targets.keySet()).optionalTexts(versions),
                        row -> row.text("fleet")));
    }

    private int set(String fleet, SemanticVersion version) {
        String target = version.toString();
        return jdbc.update(
                SET,
                parameters ->
                        parameters
                                .text(target)
                                .text(fleet)
                                .text(target)
                                .text(target)
                                .integer(CHUNK));
    }

    private int clear(String fleet) {
        return jdbc.update(CLEAR, parameters -> parameters.text(null).text(fleet).integer(CHUNK));
    }
}
