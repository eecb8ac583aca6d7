package dev.myriarch.delivery.promotion;

import dev.myriarch.delivery.promotion.Stage.Remark;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.names.ShortRevision;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What the stages of a pass say besides their state and their waits. Immutable once it is built.
 */
final class Remarks {
    static final String WAITING_REVERT =
            "the revert is not in effect: its revision contains commits that still wait, and no earlier revision lacks only the reverted change";

    private static final String EFFECTIVE_REVERT =
            "the revert does not wait for that: until then the fleet follows an earlier revision, without the reverted commit";
    private static final int MAX_NAMED = 5;

    private final PromotionPass pass;
    private final List<PromotionStep> steps;
    private final List<List<Remark>> byStep = new ArrayList<>();
    private final Set<Remark> aboutSoak = new HashSet<>();

    Remarks(PromotionPass pass) {
        this.pass = pass;
        steps = pass.promotion().steps();
        steps.forEach(_ -> byStep.add(new ArrayList<>()));
        pass.promotion().after().fleets().forEach(this::addRestarts);
        addMasks();
        addReverts();
        pass.promotion().after().fleets().forEach(this::addUnproven);
    }

    List<Remark> of(int index) {
        return byStep.get(index);
    }

    /** A step's remarks. Those about soaks are left out while an upstream revert holds the step. */
    List<Remark> of(int index, List<Stage.Wait> waits) {
        boolean isReverted =
                waits.stream()
                        .map(Stage.Wait::reason)
                        .anyMatch(each ->
                                each == Stage.Reason.REVERTED || each == Stage.Reason.PINNED);
        return of(index).stream().filter(each -> !isReverted || !aboutSoak.contains(each)).toList();
    }

    /** Explains why earlier commits wait for longer than their own soak. */
    private void addRestarts(String upstream) {
        int[] replacedAt = new int[steps.size()];
        int count = 0;
        for (int index = pass.promotion().promotedIndex() + 1; index < steps.size(); index++) {
            pass.requirements(upstream, index).stream()
                    .filter(each -> each.kind() == Requirement.Kind.DROPPED && each.replacesSteps())
                    .mapToInt(Requirement::goneAt)
                    .min()
                    .ifPresent(at -> replacedAt[at]++);
            count += replacedAt[index];
            if (count > 0) {
                String text =
                        count == 1
                                ? "a value of an earlier commit was changed before the end of its soak in fleet %s, so the commits since then wait for the new value"
                                        .formatted(upstream)
                                : "values of %d earlier commits were changed before the end of their soak in fleet %s; nothing after them is promoted until these settings stay the same for the whole soak, or an operator skips the wait"
                                        .formatted(count, upstream);
                addAboutSoak(index, new Remark(upstream, text, ""));
            }
        }
    }

    private void addMasks() {
        for (int index = 0; index < steps.size(); index++) {
            List<Remark> remarks = of(index);
            pass.maskHold(index)
                    .map(hold ->
                            "revision %s adds or edits a receiver, so it is promoted only together with the masking of revision %s; promoting it earlier or reverting that masking may export unmasked data"
                                    .formatted(
                                            ShortRevision.of(steps.get(hold.source()).revision()),
                                            ShortRevision.of(steps.get(hold.mask()).revision())))
                    .ifPresent(text -> remarks.add(new Remark("", text, "")));
        }
    }

    /** Whether a revert behind waiting changes is in effect, although its own revision waits. */
    private void addReverts() {
        Promotion promotion = pass.promotion();
        if (promotion.revision().isPresent()) {
            RevertRules.pendingReverts(promotion)
                    .forEach((index, isInEffect) -> {
                        if (isInEffect) {
                            addAboutSoak(index, new Remark("", EFFECTIVE_REVERT, ""));
                        } else {
                            of(index).add(new Remark("", WAITING_REVERT, ""));
                        }
                    });
        }
    }

    private void addAboutSoak(int index, Remark remark) {
        of(index).add(remark);
        aboutSoak.add(remark);
    }

    /**
     * Adds to each step a remark on the parts that are unproven upstream, including those of
     * earlier steps that are promoted with it.
     */
    private void addUnproven(String upstream) {
        Set<String> parts = new TreeSet<>();
        int promoted = pass.promotion().promotedIndex();
        for (int index = 0; index < steps.size(); index++) {
            PromotionStep step = steps.get(index);
            int at = step.isPending() ? steps.size() - 1 : promoted;
            for (Requirement each : pass.requirements(upstream, index)) {
                if (each.goneAt() > at && (each.isOfValue() || pass.keeps(at, index))) {
                    parts.addAll(each.soak().proof().unproven());
                }
            }
            if (!parts.isEmpty()) {
                of(index)
                        .add(
                                new Remark(
                                        upstream,
                                        Plural.of(parts.size(), "part")
                                                + " unproven in fleet "
                                                + upstream,
                                        parts.stream()
                                                .limit(MAX_NAMED)
                                                .collect(Collectors.joining("; "))));
            }
            if (step.progress().status() == PromotionStep.Status.PROMOTED) {
                parts.clear();
            }
        }
    }
}
