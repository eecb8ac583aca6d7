package dev.myriarch.delivery.promotion;

import dev.myriarch.delivery.promotion.hotfix.HotfixSources;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.lib.base.names.HostPackage;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The promotions of fleets, and what the agents of upstream fleets show. Thread-safe. */
public interface PromotionStore {
    /** By fleet. One outlasts its {@code after} until the fleet has caught up. */
    Map<String, Promotion> all();

    Optional<Promotion> find(String fleet);

    /**
     * @param expected empty for the first promotion of a fleet
     * @return false when the stored one is not {@code expected}
     */
    boolean write(Optional<Promotion> expected, Promotion next, List<AuditEvent> records);

    /** Stores a revision with hotfixes, before a promotion that follows it is written. */
    void keep(String revision, HotfixSources sources, List<RepositoryFile> files);

    void delete(String fleet);

    Agents agents(String fleet, Instant now);

    /**
     * Whether an online agent is in sync that is a target of the rollout, or has the configuration
     * of one.
     */
    boolean isRun(String fleet, RolloutId rollout);

    /** Whether an online host of the fleet reports this version. */
    boolean reports(String fleet, HostPackage hostPackage, String version);

    /** Whether no online collector of the fleet is of another distribution. */
    boolean runsOnly(String fleet, String distribution);

    boolean hasDisconnectedSince(String fleet, Instant time);

    /** Some online hosts that drop data, those that began after {@code changedAt} first. */
    List<HostFault> dropping(String fleet, Instant changedAt);

    /** The same for {@link Agents#unhealthy}. */
    List<HostFault> unhealthy(String fleet, Instant changedAt);

    /**
     * Some hosts that were changed since then, went offline without a planned stop, and have no
     * replacement.
     */
    List<LostHost> lost(String fleet, Instant changedAt);

    /**
     * @param isOld it began before the change
     */
    record HostFault(String host, String error, boolean isOld) {}

    /**
     * @param awaitedSince when it went offline; after an outage of the server, when the first agent
     *     of its fleet returned
     */
    record LostHost(AgentId agent, String host, Instant awaitedSince) {}

    /**
     * The online agents that a fleet configures.
     *
     * @param inSync they have applied what they are assigned
     * @param working healthy with the configuration that they were offered
     * @param reporting working, with current self-telemetry; a Bridge has none and always counts
     * @param unhealthy also those that rejected their configuration, or have none that renders
     * @param delayed their destination is down, or they have only just begun to queue; they are not
     *     among {@code dropping}
     * @param versions the distinct versions of the collectors
     */
    record Agents(
            int online,
            int inSync,
            int working,
            int reporting,
            int unhealthy,
            int dropping,
            int delayed,
            List<String> versions) {
        public Agents {
            versions = List.copyOf(versions);
        }
    }
}
