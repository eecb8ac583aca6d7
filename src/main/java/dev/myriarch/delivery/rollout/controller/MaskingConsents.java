package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.LaterStages;
import dev.myriarch.delivery.rollout.MaskingConsent;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.check.CheckFinding.Acceptance;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Stores a person's {@link MaskingConsent}s, also for the later stages. Thread-safe.
 *
 * @param mayChange whether the person may change a fleet
 */
public record MaskingConsents(RolloutStore rollouts, Snapshot active, Predicate<String> mayChange) {
    /** For an action whose rollout the leader has yet to create. An undo has no later stages. */
    public void give(String fleet, MaskingConsent consent) {
        if (!consent.ids().isEmpty()) {
            rollouts.addConsent(fleet, consent);
            if (consent.purpose() == RolloutPurpose.CHANGE) {
                laterStages(fleet).forEach(each -> rollouts.addConsent(each, consent));
            }
        }
    }

    /** Passes on what the person has accepted in a rollout. Repeating a call changes nothing. */
    public void passOn(Rollout rollout, String person) {
        Map<Acceptance, Set<String>> accepted =
                rollout.notes().masking().consents().entrySet().stream()
                        .filter(each -> each.getValue().by().equals(person))
                        .collect(
                                Collectors.groupingBy(
                                        Map.Entry::getValue,
                                        Collectors.mapping(Map.Entry::getKey, Collectors.toSet())));
        List<String> later = laterStages(rollout.change().fleet());
        if (accepted.isEmpty() || later.isEmpty() || rollout.purpose() != RolloutPurpose.CHANGE) {
            return;
        }
        Set<String> commits = rollouts.commits(rollout);
        accepted.forEach((by, ids) -> {
            var consent =
                    new MaskingConsent(rollout.purpose(), rollout.change().to(), commits, ids, by);
            later.forEach(each -> rollouts.addConsent(each, consent));
        });
    }

    private List<String> laterStages(String fleet) {
        return LaterStages.of(active, fleet).stream().filter(mayChange).toList();
    }
}
