package dev.myriarch.fleet.dataflow.pg;

import dev.myriarch.fleet.dataflow.ReporterDirectory;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.StoredText;
import dev.myriarch.platform.domain.AgentId;
import java.util.List;
import java.util.Optional;

/** Looks up reporting agents in the inventory. Thread-safe. */
public final class ReporterDirectoryPg implements ReporterDirectory {
    private static final String CREDENTIAL = "SELECT credential FROM agents WHERE id = ?";

    private static final String BY_HOST_NAME =
            """
            SELECT id AS agent_id FROM agents
            WHERE host_name = ? AND credential = ? AND kind = 'collector' AND online
              AND coalesce(identifying ->> 'service.instance.id', '') = ?
            LIMIT 2
            """;

    private final Jdbc jdbc;

    public ReporterDirectoryPg(Jdbc jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public Optional<String> credentialOf(AgentId agent) {
        return jdbc.one(
                CREDENTIAL,
                parameters -> parameters.uuid(agent.uuid()),
                row -> row.text("credential"));
    }

    @Override
    public List<AgentId> onlineCollectors(String hostName, String instanceId, String credential) {
        return jdbc.list(
                BY_HOST_NAME,
                parameters ->
                        parameters
                                .text(StoredText.column(hostName))
                                .text(credential)
                                .text(StoredText.column(instanceId)),
                FlowStorePg::agent);
    }
}
