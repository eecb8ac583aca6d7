package dev.myriarch.fleet.agent;

import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import java.time.Instant;
import java.util.Optional;

/**
 * What an agent reported last.
 *
 * @param healthy the top-level flag; empty while nothing was reported
 * @param health the whole tree: {@code {healthy, status, lastError, startTime, statusTime,
 *     components: {name: tree}}}
 * @param healthAt when the health was reported
 * @param effectiveConfig hash of the stored effective configuration
 * @param components what the collector contains
 * @param remoteConfig the last remote configuration status
 * @param proof how the effective configuration compares with an offer
 * @param fields what is stored as it came
 */
public record Reported(
        Optional<Boolean> healthy,
        Optional<Value> health,
        Optional<Instant> healthAt,
        Optional<ConfigHash> effectiveConfig,
        Optional<Instant> effectiveConfigAt,
        Optional<Components> components,
        Optional<RemoteConfig> remoteConfig,
        Optional<ConfigProof> proof,
        ReportedFields fields) {
    public Optional<PackageReport> packages() {
        return fields.get(ReportedField.PACKAGES);
    }

    /** The comparison of what is reported now with this offer. */
    public Optional<ConfigProof> proofOf(Optional<ConfigHash> offer) {
        return proof.filter(known ->
                offer.filter(known.offer()::equals).isPresent()
                        && effectiveConfig.filter(known.report()::equals).isPresent());
    }

    /**
     * @param reported what the agent calls its component set; says nothing about the content
     * @param set SHA-256 of the stored component set
     */
    public record Components(ConfigHash reported, ConfigHash set) {}

    /**
     * @param hash the configuration that the status is about; empty when the agent names none
     * @param error the agent's message, empty when there is none
     * @param at when this status was stored
     */
    public record RemoteConfig(
            Optional<ConfigHash> hash, RemoteConfigStatus status, String error, Instant at) {
        /** False if the agent has no configuration, or none is desired. */
        public boolean differsFrom(Optional<ConfigHash> desired) {
            return hash.isPresent() && desired.isPresent() && !hash.equals(desired);
        }
    }
}
