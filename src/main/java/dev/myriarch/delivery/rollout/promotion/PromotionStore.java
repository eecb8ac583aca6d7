package dev.myriarch.delivery.rollout.promotion;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.hotfix.HotfixSources;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.lib.base.names.HostPackage;
import dev.myriarch.platform.audit.AuditEvent;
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

    /**
     * The online agents that a fleet configures.
     *
     * @param inSync they have applied what they are assigned
     * @param working healthy with the configuration that they were offered
     * @param reporting working, with current self-telemetry; a Bridge has none and always counts
     * @param unhealthy also those that rejected their configuration, or have none that renders
     * @param versions the distinct versions of the collectors
     */
    record Agents(
            int online,
            int inSync,
            int working,
            int reporting,
            int unhealthy,
            int dropping,
            List<String> versions) {
        public Agents {
            versions = List.copyOf(versions);
        }
    }
}
