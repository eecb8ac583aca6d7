package dev.myriarch.delivery.hostpackage;

import dev.myriarch.distribution.artifact.Preparation;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.lib.base.names.HostPackage;
import dev.myriarch.platform.domain.AgentId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Supplies one host package to the rollout engine. Thread-safe. */
public interface HostPackageSource {
    HostPackage hostPackage();

    /** Called for every plan and on any replica, so it must be cheap and must not block. */
    HostTarget target(Fleet fleet);

    /**
     * Why hosts cannot take the version, and what an operator can do. Called when a rollout is
     * planned, and again before the offer.
     *
     * @param hosts that accept the package
     * @return by collector; hosts that can take it are left out
     */
    default Map<AgentId, String> refusals(Fleet fleet, String version, List<Host> hosts) {
        return Map.of();
    }

    /**
     * Tests whether a version that a host reports may be newer than the fleet's target although
     * nobody chose to go back, as after a restore. Only a rollout with an approval replaces such a
     * version. The result is for one thread and one decision.
     */
    default Predicate<String> newerVersions(Fleet fleet) {
        return _ -> false;
    }

    /** The file that the host downloads; empty for a package whose offer has none. */
    default Optional<Preparation> artifact(String version, Host host) {
        return Optional.empty();
    }
}
