package dev.myriarch.delivery.promotion;

import dev.myriarch.delivery.promotion.hotfix.Hotfix;
import dev.myriarch.delivery.promotion.hotfix.HotfixSources;
import dev.myriarch.fleet.assignment.FleetChange;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.lib.base.names.HotfixId;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What hotfixes mean for the steps of a promotion. The step of a hotfix stays pending and soaks as
 * any other, so a hotfix releases nothing else. Pure.
 */
public final class HotfixRules {
    private HotfixRules() {}

    /** The first step that contains the hotfix. */
    public static int indexOf(Promotion promotion, Hotfix fix) {
        return Math.min(
                promotion.lastIndex(step -> step.number() < fix.step()) + 1,
                promotion.steps().size() - 1);
    }

    /** The wanted hotfixes that the promoted step does not contain. */
    public static List<Hotfix> ahead(Promotion promotion) {
        return promotion.hotfixes().wanted().stream()
                .filter(fix -> indexOf(promotion, fix) > promotion.promotedIndex())
                .toList();
    }

    public static HotfixSources sources(Promotion promotion) {
        List<Hotfix> fixes = ahead(promotion);
        return new HotfixSources(
                promotion.base(),
                fixes.stream().map(Hotfix::patch).toList(),
                fixes.stream()
                        .map(fix ->
                                promotion
                                        .steps()
                                        .get(indexOf(promotion, fix))
                                        .source()
                                        .declaredAs())
                        .toList());
    }

    /** The hotfix as which a pending step is promoted. */
    public static Optional<Hotfix> of(Promotion promotion, PromotionStep step) {
        return promotion.hotfixes().wanted().stream()
                .filter(fix ->
                        step.isPending()
                                && fix.step() == step.number()
                                && fix.revision().equals(step.revision()))
                .findFirst();
    }

    /** Adds a hotfix request for the step at this index, which must not be the first. */
    public static Promotion plus(
            Promotion promotion, int index, PromotionStep.Skip request, Instant lastRevert) {
        PromotionStep step = promotion.steps().get(index);
        var patch = new Hotfix.Patch(promotion.steps().get(index - 1).revision(), step.revision());
        return promotion.with(
                promotion
                        .hotfixes()
                        .plus(
                                new Hotfix(
                                        step.number(),
                                        patch,
                                        request.by(),
                                        request.reason(),
                                        request.at(),
                                        lastRevert)));
    }

    /** The first step that may be promoted, because it contains every hotfix; 0 without one. */
    static int floor(Promotion promotion) {
        return promotion.hotfixes().wanted().stream()
                .mapToInt(fix -> indexOf(promotion, fix))
                .max()
                .orElse(0);
    }

    /** The first revision that contains this waiting one and every hotfix. */
    public static String promotable(Promotion promotion, String revision) {
        return promotion
                .steps()
                .get(Math.max(promotion.indexOf(revision), floor(promotion)))
                .revision();
    }

    /** Present if the step would bring back a hotfix that an operator has reverted. */
    static Optional<Stage.Wait> hold(Promotion promotion, int index) {
        return promotion.hotfixes().reverted().stream()
                .filter(_ -> !promotion.after().fleets().isEmpty())
                .map(fix -> indexOf(promotion, fix))
                .filter(first -> first <= index && !isUndoneAt(promotion, first, index))
                .sorted()
                .map(promotion.steps()::get)
                .filter(step -> step.isPending() && step.progress().skip().isEmpty())
                .findFirst()
                .map(step ->
                        new Stage.Wait(
                                promotion.fleet(),
                                Stage.Reason.REVERTED,
                                step.revision(),
                                "an operator undid this hotfix, and Git still has it",
                                Optional.empty()));
    }

    /**
     * Whether each setting of the first step has its earlier value again, whatever else has
     * changed.
     */
    private static boolean isUndoneAt(Promotion promotion, int first, int index) {
        FleetChange fix = promotion.steps().get(first).own();
        Map<Long, List<FleetChange.Setting>> latest = new HashMap<>();
        Set<Long> retained = new HashSet<>();
        for (PromotionStep step : promotion.steps().subList(first, index + 1)) {
            if (step.own().isIncomplete()) {
                return false;
            }
            latest.putAll(UpstreamValues.byPath(step.own()));
            retained.addAll(step.own().retained());
        }
        Set<Long> values =
                latest.values().stream()
                        .flatMap(List::stream)
                        .map(FleetChange.Setting::to)
                        .collect(Collectors.toSet());
        return !fix.isEmpty()
                && fix.settings().stream()
                        .allMatch(each ->
                                values.contains(each.from())
                                        && !values.contains(each.to())
                                        && !retained.contains(each.to()));
    }

    /** See {@link Hotfix#lastRevert}. */
    static Instant lastRevert(FleetRevisions own) {
        return own.entries().stream()
                .filter(FleetRevisions.Entry::byRevert)
                .map(FleetRevisions.Entry::at)
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
    }

    /**
     * Applies the fleet's own reverts, and forgets the hotfixes that a completed revision contains.
     */
    public static Promotion following(Promotion promotion, FleetRevisions own) {
        int completed =
                Math.min(
                        promotion.promotedIndex(),
                        own.good().map(each -> promotion.indexOf(each.revision())).orElse(-1));
        // Without the hotfix the pin ends, and would not start the rollout that the operator asked
        // for.
        boolean isStarting =
                own.pin().filter(pin -> pin.state() == Pin.State.REQUESTED).isPresent();
        Optional<FleetRevisions.Entry> revert =
                own.good().filter(_ -> !isStarting && hasConfigurationOfBase(promotion, completed));
        return promotion.with(
                promotion
                        .hotfixes()
                        .without(fix ->
                                indexOf(promotion, fix) <= completed || isOrphan(promotion, fix))
                        .reverting(fix -> revert.filter(entry -> reverts(entry, fix)).isPresent()));
    }

    /** After a downgrade, a leader of an earlier release has numbered the steps anew. */
    private static boolean isOrphan(Promotion promotion, Hotfix fix) {
        int index = indexOf(promotion, fix);
        return index < 1
                || !promotion.steps().get(index - 1).revision().equals(fix.patch().parent());
    }

    /**
     * After a revert to anything earlier, the pin withholds the hotfix. Dropping it could end that
     * pin, and roll out the promoted revision with the value that the hotfix replaced.
     */
    private static boolean hasConfigurationOfBase(Promotion promotion, int index) {
        return index >= 0
                && promotion.steps().subList(index + 1, promotion.promotedIndex() + 1).stream()
                        .noneMatch(step -> step.own().changesConfiguration());
    }

    private static boolean reverts(FleetRevisions.Entry entry, Hotfix fix) {
        return entry.byRevert()
                && entry.at().isAfter(fix.lastRevert())
                && HotfixId.parse(entry.revision())
                        .filter(id -> id.hasFix(fix.revision()))
                        .isEmpty();
    }
}
