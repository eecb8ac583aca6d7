package dev.myriarch.distribution.release.pg;

import dev.myriarch.distribution.release.ChangeImpact;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.domain.AgentId;
import java.util.List;

/** What the configurations of agents have in them; many agents are few groups. Thread-safe. */
public final class ComponentGroupsPg implements ChangeImpact.Groups {
    private static final String ALL =
            """
            SELECT key[1] AS fleet_name, key[2] AS components, sum(agents)::bigint AS members, (
              SELECT agent_id::text FROM agent_components AS agent
              WHERE fleet = key[1] AND hashtext(components) = hashtext(key[2]) AND components = key[2]
              ORDER BY agent.agent_id LIMIT 1) AS sample
            FROM agent_tallies WHERE subject = 'components' GROUP BY key HAVING sum(agents) > 0
            ORDER BY members DESC, fleet_name
            """;

    private final Jdbc jdbc;

    public ComponentGroupsPg(Jdbc jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public List<ChangeImpact.Group> all() {
        return jdbc.list(
                ALL,
                _ -> {},
                row ->
                        new ChangeImpact.Group(
                                row.text("fleet_name"),
                                List.of(row.text("components").split(" ", -1)),
                                row.bigint("members"),
                                AgentId.parse(row.text("sample")).orElseThrow()));
    }
}
