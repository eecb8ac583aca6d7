package dev.myriarch.delivery.promotion.controller;

import dev.myriarch.delivery.promotion.HotfixRules;
import dev.myriarch.delivery.promotion.Promotion;
import dev.myriarch.delivery.promotion.PromotionPass;
import dev.myriarch.delivery.promotion.PromotionRules;
import dev.myriarch.delivery.promotion.PromotionStep;
import dev.myriarch.delivery.promotion.RevertRules;
import dev.myriarch.delivery.promotion.SoakRules;
import dev.myriarch.delivery.promotion.Stage;
import dev.myriarch.delivery.promotion.Stages;
import dev.myriarch.delivery.promotion.upstream.UpstreamObserver;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.FleetComparison;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.RevisionCache;
import dev.myriarch.fleet.assignment.RevisionStore;
import dev.myriarch.fleet.gitops.model.CommitLog;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.fleet.gitops.model.ObjectKind;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.fleet.gitops.model.PromotedRevision;
import dev.myriarch.fleet.gitops.model.PromotionOrder;
import dev.myriarch.fleet.gitops.model.RevisionImpact;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.CommitHistory;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Predicts what a revision would wait for, with the rules that the leader applies to it and the
 * last observation of the upstream fleets. It stores nothing. Thread-safe.
 */
public final class PromotionForecast {
    private final RevisionCache revisions;
    private final FleetComparison comparison;
    private final UpstreamObserver observer;
    private final HotfixReconciler hotfixes;
    private final CommitHistory commits;
    private final InstantSource clock;

    /**
     * @param shown the revision whose changes belong to the plan
     * @param isWithdrawn whether a revision's promotion is withdrawn while the fleet follows {@code
     *     shown}
     */
    public record Outcome(
            PromotedRevision shown, Predicate<String> isWithdrawn, PromotionOrder.Wait waits) {}

    PromotionForecast(
            RevisionCache revisions,
            FleetComparison comparison,
            UpstreamObserver observer,
            HotfixReconciler hotfixes,
            CommitHistory commits,
            InstantSource clock) {
        this.revisions = revisions;
        this.comparison = comparison;
        this.observer = observer;
        this.hotfixes = hotfixes;
        this.commits = commits;
        this.clock = clock;
    }

    /**
     * By fleet of the candidate that has {@code after}.
     *
     * @param earlierNames by fleet that the candidate renames, its present name
     */
    public Map<String, Outcome> of(
            Snapshot active, Snapshot candidate, Map<String, String> earlierNames) {
        Map<String, Promotion> stored = observer.store().all();
        AssignmentHistory history = history(active.declared(), candidate, earlierNames);
        Instant now = clock.instant();
        var intake =
                new PromotionIntake(
                        history, stored, comparison.withEarlierNames(earlierNames), observer, now);
        Set<String> affected = RevisionImpact.between(active.declared(), candidate);
        CommitLog log =
                commits.log(
                        stored.values().stream()
                                .flatMap(each -> each.steps().stream())
                                .map(PromotionStep::revision)
                                .distinct()
                                .toList());
        Map<String, Outcome> outcomes = new HashMap<>();
        for (Fleet fleet : candidate.fleets()) {
            if (fleet.updates().after().isEmpty()) {
                continue;
            }
            Promotion known = stored.get(fleet.name());
            if (known != null
                    && !affected.contains(ObjectMeta.key(ObjectKind.FLEET, fleet.name()))) {
                outcomes.put(
                        fleet.name(),
                        new Outcome(
                                known.promoted(), known::isWithdrawn, PromotionOrder.Wait.NONE));
            } else {
                Promotion taken =
                        hotfixes.dropReverted(intake.of(fleet), history.of(fleet.name()), true);
                Promotion next =
                        hotfixes.keepingBase(
                                known == null ? taken : known,
                                SoakRules.withPresentSoakTime(taken));
                List<String> names =
                        Stream.concat(Stream.of(fleet.name()), fleet.upstreams().stream())
                                .map(name -> earlierNames.getOrDefault(name, name))
                                .toList();
                outcomes.put(
                        fleet.name(),
                        outcome(
                                PromotionRules.advance(next, Optional.empty(), now),
                                revision -> ownCommit(log, names, revision)));
            }
        }
        return outcomes;
    }

    private AssignmentHistory history(
            Snapshot active, Snapshot candidate, Map<String, String> earlierNames) {
        AssignmentHistory present = revisions.before(active);
        Map<String, FleetRevisions> fleets = new HashMap<>(present.state().get().fleets());
        earlierNames.forEach((name, earlier) -> fleets.put(name, present.of(earlier)));
        var state = new RevisionStore.State(candidate.revision(), Instant.MAX, fleets);
        return new AssignmentHistory(
                candidate,
                present.pins(),
                () -> state,
                revision ->
                        revision.equals(active.revision())
                                ? Optional.of(active)
                                : present.kept().apply(revision),
                present.replaced());
    }

    /**
     * The revision's latest commit for the first of these fleets that it changes, unless that is
     * the revision itself.
     */
    private static Optional<String> ownCommit(CommitLog log, List<String> fleets, String revision) {
        return fleets.stream()
                .flatMap(fleet -> log.between(fleet, "", revision).stream())
                .filter(each -> each.revision().equals(revision))
                .map(FleetCommit::sha)
                .findFirst()
                .filter(sha -> !sha.equals(revision));
    }

    private static Outcome outcome(
            Promotion promotion, Function<String, Optional<String>> ownCommit) {
        int last = promotion.steps().size() - 1;
        PromotionStep step = promotion.steps().get(last);
        boolean isInEffect =
                RevertRules.pendingReverts(promotion).getOrDefault(last, false)
                        || HotfixRules.of(promotion, step).isPresent();
        if (!step.isPending() || step.own().isEmpty() || isInEffect) {
            // Another combination of hotfixes has no stored files yet.
            PromotedRevision withHotfixes =
                    step.own().isEmpty() ? promotion.promoted() : step.source();
            return new Outcome(
                    HotfixRules.ahead(promotion).isEmpty() ? promotion.base() : withHotfixes,
                    promotion::isWithdrawn,
                    PromotionOrder.Wait.NONE);
        }
        PromotionPass pass = new PromotionPass(promotion);
        Stage stage = promotion.stages().getLast();
        Optional<String> behind =
                Stages.waiting(promotion).reversed().stream()
                        .skip(1)
                        .filter(each ->
                                each.state() != Stage.State.REPLACED || each.goesWith().isPresent())
                        .map(Stage::revision)
                        .findFirst()
                        .or(() ->
                                stage.blocker()
                                        .map(Stage.Wait::revision)
                                        .filter(each -> !each.equals(step.revision())));
        return new Outcome(
                step.source(),
                _ -> false,
                new PromotionOrder.Wait(
                        promotion.after().fleets().stream()
                                .filter(upstream ->
                                        pass.requirements(upstream, last).stream()
                                                .anyMatch(each -> each.until() > last))
                                .toList(),
                        behind,
                        behind.flatMap(ownCommit),
                        stage.blocker()
                                .filter(each ->
                                        each.reason().holds()
                                                && each.reason() != Stage.Reason.NO_AGENTS)
                                .map(each ->
                                        stage.sentence(
                                                each,
                                                ownCommit.apply(each.revision()).orElse("")))));
    }
}
