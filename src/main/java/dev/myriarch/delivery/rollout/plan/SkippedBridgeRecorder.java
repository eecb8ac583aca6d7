package dev.myriarch.delivery.rollout.plan;

import dev.myriarch.fleet.agent.AgentEventType;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.lib.base.Transactions;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.AuditLog;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Records an agent event and an audit record when a version rollout skips a Bridge, whose
 * collectors are cluster resources that are updated through their image. Records once per Bridge,
 * version and leader term. Confined to the planning job.
 */
public final class SkippedBridgeRecorder {
    private final Transactions<Stores> transactions;
    private final Set<Told> told = new HashSet<>();

    /** The stores of one transaction. */
    public record Stores(AgentStore agents, AuditLog audit) {}

    private record Told(AgentId agent, String version) {}

    public SkippedBridgeRecorder(Transactions<Stores> transactions) {
        this.transactions = transactions;
    }

    public void beginTerm() {
        told.clear();
    }

    /**
     * @param bridges all of the fleet
     */
    public void tell(List<AgentId> bridges, String version, Instant now) {
        for (AgentId bridge : bridges) {
            if (told.add(new Told(bridge, version))) {
                transactions.run(stores -> {
                    write(stores, bridge, version, now);
                    return bridge;
                });
            }
        }
    }

    private static void write(Stores stores, AgentId bridge, String version, Instant now) {
        Map<String, String> details = Map.of("action", "version_rollout", "version", version);
        stores.agents()
                .addEvent(
                        AgentEventType.BRIDGE_LOCKED.event(
                                bridge,
                                now,
                                "left out of the update to %s: set the image of its collectors in the"
                                                .formatted(version)
                                        + " cluster",
                                details));
        stores.audit()
                .record(
                        AuditAction.HOLD_BACK_FROM_BRIDGE.event(
                                now, "system", bridge.toString(), false, Value.ofTexts(details)));
    }
}
