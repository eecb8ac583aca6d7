package dev.myriarch.delivery.rollout;

import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.CheckFinding.Acceptance;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The masking that a rollout's targets lose or alter. An open finding keeps the rollout paused,
 * whatever its policy says; an accepted one is the consent. Immutable.
 */
public record MaskingNotes(List<Loss> losses) {
    public static final MaskingNotes NONE = new MaskingNotes(List.of());

    public MaskingNotes {
        losses = List.copyOf(losses);
    }

    /**
     * @param ids as in {@link dev.myriarch.fleet.masking.MaskingChange#ids}
     */
    public record Loss(CheckFinding finding, Set<String> ids) {
        public Loss {
            ids = Set.copyOf(ids);
        }
    }

    public List<CheckFinding> findings() {
        return losses.stream().map(Loss::finding).toList();
    }

    public List<CheckFinding> open() {
        return findings().stream().filter(CheckFinding::isOpen).toList();
    }

    public MaskingNotes onlyAccepted() {
        return new MaskingNotes(losses.stream().filter(each -> !each.finding.isOpen()).toList());
    }

    /** By the ID of a loss, who has consented to it. */
    public Map<String, Acceptance> consents() {
        Map<String, Acceptance> consents = new HashMap<>();
        for (Loss loss : losses) {
            loss.finding.acceptance().ifPresent(by -> loss.ids.forEach(id -> consents.put(id, by)));
        }
        return consents;
    }

    /** Ignores other findings than its own. */
    public MaskingNotes accepting(List<CheckFinding> findings, Acceptance by) {
        return new MaskingNotes(
                losses.stream()
                        .map(each ->
                                findings.contains(each.finding)
                                        ? new Loss(each.finding.accepted(by), each.ids)
                                        : each)
                        .toList());
    }
}
