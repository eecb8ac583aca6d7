package dev.myriarch.app.module;

import dev.myriarch.delivery.version.pg.VersionSelectionStorePg;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.fleet.assignment.pg.AssignmentStorePg;
import dev.myriarch.fleet.assignment.pg.RenderedConfigStorePg;
import dev.myriarch.fleet.gitops.pg.GitopsStorePg;
import dev.myriarch.lib.db.Database;
import dev.myriarch.platform.system.pg.ReplicasPg;
import java.time.Duration;

/** Stores that several capabilities use; any other one is made by the capability it belongs to. */
public record Stores(Inventory inventory, Repository repository, ReplicasPg replicas) {
    record Inventory(AgentStorePg agents) {}

    record Repository(
            GitopsStorePg gitops,
            RenderedConfigStorePg rendered,
            AssignmentStorePg assignments,
            VersionSelectionStorePg selections) {}

    /**
     * @param grouped the same database for what crowds of agents write
     */
    static Stores of(Database database, Database grouped, Duration replicaTimeout) {
        return new Stores(
                new Inventory(new AgentStorePg(grouped)),
                new Repository(
                        new GitopsStorePg(database),
                        new RenderedConfigStorePg(database),
                        new AssignmentStorePg(grouped),
                        new VersionSelectionStorePg(database)),
                new ReplicasPg(database, replicaTimeout));
    }
}
