package dev.myriarch.app.module;

import dev.myriarch.app.settings.ServerSettings;
import dev.myriarch.app.settings.Version;
import dev.myriarch.delivery.opamp.OpampServer;
import dev.myriarch.delivery.promotion.Promotion;
import dev.myriarch.platform.cluster.Job;
import dev.myriarch.platform.cluster.JobRunner;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ServerAvailability;
import dev.myriarch.platform.system.RebalancePolicy;
import dev.myriarch.platform.system.Replicas.Replica;
import dev.myriarch.platform.system.pg.MovableAgentsPg;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.UUID;

/** Closes the connections that the {@link RebalancePolicy} allows. Confined to its job. */
public final class RebalanceCapability implements Capability {
    private static final Logger LOG = System.getLogger("dev.myriarch.app");

    /** Twice the longest interval of heartbeats. */
    private static final Duration RECENT = Duration.ofSeconds(20);

    private final ServerSettings settings;
    private final Core core;
    private final OpampServer opamp;
    private final MovableAgentsPg agents;
    private final RebalancePolicy policy = new RebalancePolicy(Version.current());
    private List<UUID> closed = List.of();

    public RebalanceCapability(ServerSettings settings, Core core, OpampServer opamp) {
        this.settings = settings;
        this.core = core;
        this.opamp = opamp;
        this.agents = new MovableAgentsPg(core.database());
    }

    @Override
    public void start(JobRunner jobs) {
        // Heartbeats carry the connection counts, so a faster round would see nothing new.
        jobs.start(Job.everywhere("rebalance", settings.timings().heartbeat(), this::round));
    }

    private void round() {
        boolean wasActive = !closed.isEmpty();
        if (wasActive) {
            recordResult();
        }
        List<Replica> peers =
                core.stores().replicas().alive().stream()
                        .filter(each -> !each.id().equals(settings.replica()))
                        .toList();
        int connections = opamp.connections();
        int quota = policy.quota(connections, peers, !peers.isEmpty() && isCalm(peers));
        if (quota == 0) {
            return;
        }
        List<String> soaking = soakingFleets(PromotionWiring.store(core).all().values());
        List<AgentId> candidates =
                agents.on(settings.replica(), soaking).stream()
                        .filter(id -> !policy.hasTried(id))
                        .map(AgentId::new)
                        .toList();
        closed = opamp.disconnect(candidates, quota).stream().map(AgentId::uuid).toList();
        if (!wasActive && !closed.isEmpty()) {
            LOG.log(
                    Level.INFO,
                    "rebalancing: this replica has {0,number,#} connections, more than its share, and closes up to {1,number,#} with each heartbeat",
                    connections,
                    quota);
        }
    }

    private void recordResult() {
        policy.record(closed, agents.replicasOf(closed));
        closed = List.of();
        if (policy.hasGivenUp()) {
            LOG.log(
                    Level.INFO,
                    "rebalancing stopped until a replica starts or stops: agents do not reach a less loaded replica, as behind a sticky load balancer");
        }
    }

    private boolean isCalm(List<Replica> peers) {
        return !opamp.isDraining()
                && isCalm(
                        peers,
                        core.stores().replicas().acceptingPeers(settings.replica()),
                        core.availability().current(),
                        core.clock().instant());
    }

    static boolean isCalm(
            List<Replica> peers, List<Replica> accepting, ServerAvailability server, Instant now) {
        Instant recently = now.minus(RECENT);
        return server.confirmsAll()
                && server.admissionDelayedAt().isBefore(recently)
                && peers.stream().allMatch(peer -> peer.heartbeatAt().isAfter(recently))
                && accepting.size() == peers.size();
    }

    /** A soak stands still while a host of an upstream fleet is away. */
    static List<String> soakingFleets(Collection<Promotion> promotions) {
        return promotions.stream()
                .filter(promotion -> !promotion.pending().isEmpty())
                .flatMap(promotion -> promotion.after().fleets().stream())
                .toList();
    }
}
