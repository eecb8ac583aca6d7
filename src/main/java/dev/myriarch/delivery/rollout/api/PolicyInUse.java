package dev.myriarch.delivery.rollout.api;

import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.RolloutPolicy;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.platform.domain.FleetScope;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A policy of a revision, as rollouts of a kind would take it.
 *
 * @param fleets whose configurations or versions follow it
 */
record PolicyInUse(PolicySnapshot policy, List<String> fleets) {
    /** By name. The built-in one is there as long as the repository has none of its name. */
    static List<PolicyInUse> all(Snapshot snapshot, RolloutKind kind, String serverTimezone) {
        List<PolicySnapshot> policies = new ArrayList<>();
        if (snapshot.policy(RolloutPolicy.DEFAULT_NAME).isEmpty()) {
            policies.add(PolicySnapshot.builtIn(kind, serverTimezone));
        }
        snapshot.objects().stream()
                .filter(RolloutPolicy.class::isInstance)
                .map(RolloutPolicy.class::cast)
                .map(policy -> PolicySnapshot.of(policy, kind, snapshot.revision(), serverTimezone))
                .forEach(policies::add);
        return policies.stream()
                .sorted(Comparator.comparing(policy -> policy.source().name()))
                .map(policy -> new PolicyInUse(policy, fleets(snapshot, policy.source().name())))
                .toList();
    }

    /** The policy as seen from this scope; empty if only fleets outside the scope use it. */
    Optional<PolicyInUse> within(FleetScope scope) {
        return Optional.of(tellingOf(scope))
                .filter(each -> scope.seesAll() || !each.fleets().isEmpty());
    }

    /** The same without fleets that somebody does not see. */
    PolicyInUse tellingOf(FleetScope scope) {
        return new PolicyInUse(policy, fleets.stream().filter(scope::sees).toList());
    }

    private static List<String> fleets(Snapshot snapshot, String policy) {
        return snapshot.fleets().stream()
                .filter(fleet -> uses(fleet.updates(), policy))
                .map(Fleet::name)
                .toList();
    }

    private static boolean uses(Fleet.Updates updates, String policy) {
        boolean isForVersions =
                updates.executor() != Fleet.UpdateExecutor.NONE
                        && (updates.versionPolicy().equals(policy)
                                || updates.selection().rolloutPolicy().equals(Optional.of(policy)));
        return isForVersions || updates.configPolicy().equals(policy);
    }
}
