package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.hostpackage.HostPackageRollouts;
import dev.myriarch.delivery.rollout.NewerVersionApproval;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.plan.HostVersionHistory;
import dev.myriarch.lib.base.names.HostPackage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads a fleet's rollouts of one host package for {@link HostVersionHistory}. Thread-safe. */
public record HostRolloutHistory(RolloutStore rollouts, HostPackage hostPackage)
        implements HostPackageRollouts {
    private static final int LENGTH = 20;
    private static final int MAX_LENGTH = 500;

    /** See {@link HostVersionHistory#isInDoubt}. */
    @Override
    public boolean isInDoubt(String fleet, String version) {
        return HostVersionHistory.isInDoubt(version, recent(fleet));
    }

    @Override
    public boolean awaitsNewerVersionApproval(String fleet, String version) {
        return rollouts.findLive(fleet, RolloutKind.of(hostPackage))
                .filter(live -> live.change().to().equals(version))
                .filter(NewerVersionApproval::isDue)
                .isPresent();
    }

    @Override
    public Set<String> recentVersions(String fleet) {
        return recent(fleet).stream().map(each -> each.change().to()).collect(Collectors.toSet());
    }

    /** By fleet, why its live rollout starts no host. */
    public Map<String, String> halted() {
        Map<String, String> reasons = new HashMap<>();
        Set<RolloutStatus> halted =
                Set.of(RolloutStatus.PAUSED, RolloutStatus.FAILED, RolloutStatus.ROLLING_BACK);
        for (Rollout live : rollouts.live()) {
            if (live.change().kind() == RolloutKind.of(hostPackage)
                    && halted.contains(live.state().status())) {
                reasons.put(
                        live.change().fleet(),
                        "no further host gets it while a rollout has the status %s; see \"myrctl describe rollout %s\""
                                .formatted(live.state().status().text(), live.id()));
            }
        }
        return reasons;
    }

    /** Whether the fleet's last rollout is of this version, and was not superseded. */
    public boolean isLatest(String fleet, String version) {
        return newest(fleet, 1).stream()
                .filter(each -> each.state().status() != RolloutStatus.SUPERSEDED)
                .anyMatch(each -> each.change().to().equals(version));
    }

    /**
     * The newest first. Hosts that were skipped or failed can push the proof out of a short list.
     */
    List<Rollout> recent(String fleet) {
        List<Rollout> recent = newest(fleet, LENGTH);
        boolean isOfOneVersion =
                recent.stream().map(each -> each.change().to()).distinct().count() == 1;
        return recent.size() == LENGTH
                        && isOfOneVersion
                        && recent.stream().noneMatch(HostVersionHistory::proves)
                ? newest(fleet, MAX_LENGTH)
                : recent;
    }

    private List<Rollout> newest(String fleet, int length) {
        return rollouts.newest(fleet, List.of(RolloutKind.of(hostPackage)), length);
    }
}
