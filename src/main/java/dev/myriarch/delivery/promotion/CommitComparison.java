package dev.myriarch.delivery.promotion;

import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.FleetChange;
import dev.myriarch.fleet.assignment.FleetChange.Setting;
import dev.myriarch.fleet.assignment.FleetComparison;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.FleetSource;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.PromotedRevision;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares a revision with the last step of a promotion. Confined to one call. */
public final class CommitComparison {
    private final AssignmentHistory history;
    private final FleetComparison comparison;
    private final Promotion promotion;

    public CommitComparison(
            AssignmentHistory history, FleetComparison comparison, Promotion promotion) {
        this.history = history;
        this.promotion = promotion;
        this.comparison =
                comparison.tracking(
                        promotion.steps().stream()
                                .flatMap(step ->
                                        Stream.concat(
                                                Stream.of(step.own()),
                                                step.soaks().values().stream().map(Soak::change))));
    }

    /**
     * @param earlierNames by upstream fleet, its name in the last step
     */
    public CommitRules.Commit ofActive(Fleet fleet, Map<String, String> earlierNames) {
        Snapshot active = history.evaluated();
        PromotionStep last = promotion.steps().getLast();
        FleetSource next = new FleetSource(active, fleet);
        Map<String, FleetChange> upstreams = new HashMap<>();
        Set<String> separate = new HashSet<>();
        for (String name : promotion.after().fleets()) {
            FleetSource theirs = new FleetSource(active, active.fleet(name).orElseThrow());
            String[] names =
                    Stream.concat(
                                    Stream.of(name, earlierNames.getOrDefault(name, name)),
                                    history.of(name).entries().reversed().stream()
                                            .map(FleetRevisions.Entry::declaredAs))
                            .toArray(String[]::new);
            Optional<FleetSource> before = history.source(last.revision(), names);
            upstreams.put(
                    name,
                    before.map(each -> comparison.ofAgents(name, each, theirs))
                            .orElse(FleetChange.UNKNOWN));
            if (before.isPresent()
                    && source(last)
                            .filter(own ->
                                    FleetComparison.areSeparate(own, next, before.get(), theirs))
                            .isPresent()) {
                separate.add(name);
            }
        }
        return of(PromotedRevision.of(active.revision(), fleet), next, upstreams, separate);
    }

    public CommitRules.Commit of(
            PromotedRevision revision,
            FleetSource next,
            Map<String, FleetChange> upstreams,
            Set<String> separate) {
        FleetChange own =
                source(promotion.steps().getLast())
                        .map(before ->
                                comparison
                                        .tracking(upstreams.values().stream())
                                        .ofAnyAgent(promotion.fleet(), before, next))
                        .orElse(FleetChange.UNKNOWN);
        Optional<Long> sameAs =
                RevertRules.candidates(promotion, own).stream()
                        .filter(step -> since(step, next).isEmpty())
                        .findFirst()
                        .map(PromotionStep::number);
        Map<String, FleetChange> stored = new HashMap<>(upstreams);
        stored.replaceAll((_, change) -> change.withPartial(Set.of()));
        return new CommitRules.Commit(
                revision,
                own.retaining(retained(own, next)).withPartial(partial(own, upstreams)),
                masking(own, next),
                stored,
                separate,
                sameAs);
    }

    private MaskOrder.Facts masking(FleetChange own, FleetSource next) {
        if (!own.changesConfiguration() || own.isOnlyForLaterAgents()) {
            return MaskOrder.Facts.NONE;
        }
        return source(promotion.steps().getLast())
                .map(before ->
                        MaskOrder.Facts.of(
                                comparison.renderedChanges(promotion.fleet(), before, next)))
                .orElse(MaskOrder.Facts.UNKNOWN);
    }

    /** Without the paths that are as partial upstream. */
    private static Set<Long> partial(FleetChange own, Map<String, FleetChange> upstreams) {
        Set<Long> paths = new HashSet<>(own.partial());
        upstreams.values().forEach(each -> paths.removeAll(each.partial()));
        return paths;
    }

    /**
     * An override for some hosts leaves a waiting value with the others, and an edit of an added
     * key leaves the key. A value that the commit replaces on all hosts is gone, even if the total
     * change still lists it, as it does for the index of a removed list element.
     */
    private Set<Long> retained(FleetChange own, FleetSource next) {
        Set<Long> paths = own.paths();
        List<Setting> edited =
                promotion.pending().stream()
                        .flatMap(step -> step.own().settings().stream())
                        .filter(each -> paths.contains(each.path()))
                        .toList();
        if (edited.isEmpty() || promotion.promotedIndex() < 0) {
            return Set.of();
        }
        FleetChange total = since(promotion.steps().get(promotion.promotedIndex()), next);
        Set<Long> given = own.values();
        Set<Long> values = new HashSet<>(total.values());
        own.settings().stream()
                .filter(each -> !own.partial().contains(each.path()))
                .forEach(each -> values.remove(each.from()));
        Set<Long> partlyChanged =
                total.settings().stream()
                        .filter(each -> each.isSummary() && !given.contains(each.to()))
                        .map(Setting::path)
                        .collect(Collectors.toSet());
        return edited.stream()
                .filter(each ->
                        total.equals(FleetChange.UNKNOWN)
                                || values.contains(each.to())
                                || (each.isSummary() && partlyChanged.contains(each.path())))
                .map(Setting::to)
                .collect(Collectors.toSet());
    }

    private FleetChange since(PromotionStep step, FleetSource next) {
        return source(step)
                .map(earlier -> comparison.ofAgents(promotion.fleet(), earlier, next))
                .orElse(FleetChange.UNKNOWN);
    }

    private Optional<FleetSource> source(PromotionStep step) {
        return history.source(step.revision(), step.source().declaredAs());
    }
}
