package dev.myriarch.delivery.promotion.controller;

import dev.myriarch.delivery.promotion.CommitComparison;
import dev.myriarch.delivery.promotion.CommitRules;
import dev.myriarch.delivery.promotion.MarkRules;
import dev.myriarch.delivery.promotion.Promotion;
import dev.myriarch.delivery.promotion.RevertRules;
import dev.myriarch.delivery.promotion.SoakRules;
import dev.myriarch.delivery.promotion.upstream.UpstreamObserver;
import dev.myriarch.delivery.promotion.upstream.UpstreamVersions;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutOrigin;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.FleetChange;
import dev.myriarch.fleet.assignment.FleetChange.Program;
import dev.myriarch.fleet.assignment.FleetComparison;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.FleetSource;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.PromotedRevision;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Brings the promotion of a fleet up to the active revision: it creates or inherits one, and
 * compares the new revision with the last. Confined to one pass of the leader.
 *
 * @param history of the active revision as Git declares it
 * @param stored the promotions of all fleets
 */
record PromotionIntake(
        AssignmentHistory history,
        Map<String, Promotion> stored,
        FleetComparison comparison,
        UpstreamObserver observer,
        Instant now) {
    private static final Fleet.After NO_WAIT = new Fleet.After(List.of(), Duration.ZERO);

    /** With the failures of its upstream fleets. */
    Promotion of(Fleet fleet) {
        Promotion promotion = withActiveRevision(fleet);
        for (String upstream : promotion.after().fleets()) {
            FleetRevisions theirs = history.of(upstream);
            promotion =
                    MarkRules.apply(
                            promotion,
                            upstream,
                            theirs.marks(),
                            theirs.good().map(FleetRevisions.Entry::revision));
            if (!theirs.openMarks().isEmpty()) {
                promotion = SoakRules.withoutFailed(promotion, upstream, history.of(fleet.name()));
            }
        }
        return promotion;
    }

    private Promotion withActiveRevision(Fleet fleet) {
        Fleet.After after = fleet.updates().after().orElse(NO_WAIT);
        FleetRevisions own = history.of(fleet.name());
        Optional<Promotion> kept =
                Optional.ofNullable(stored.get(fleet.name()))
                        .filter(each -> !isOutdated(each, own))
                        .or(() -> inherited(own));
        Promotion known =
                kept.or(() -> running(fleet, after, own)).orElseGet(() -> created(fleet, after));
        Map<String, String> earlierNames = earlierNames(known, after);
        Promotion next = CommitRules.following(known, fleet.name(), after, earlierNames);
        for (String upstream : after.fleets()) {
            if (kept.isEmpty() || !earlierNames.containsKey(upstream)) {
                next = withEarlierChange(next, upstream);
            }
        }
        if (next.steps().getLast().revision().equals(active().revision())) {
            return next;
        }
        Promotion roomy = RevertRules.withFailures(CommitRules.withRoom(next), own);
        return CommitRules.add(
                roomy,
                new CommitComparison(history, comparison, roomy).ofActive(fleet, earlierNames),
                now);
    }

    /**
     * Records what a newly added upstream fleet has not soaked yet. Otherwise a commit that copies
     * an unsoaked or failed value from it would not have to wait.
     */
    private Promotion withEarlierChange(Promotion promotion, String upstream) {
        Instant soakedBefore = now.minus(promotion.after().soak());
        if (isSettled(upstream, soakedBefore)) {
            return promotion;
        }
        return history.source(promotion.steps().getLast().revision(), upstream)
                .flatMap(source -> changeSince(source, soakedBefore))
                .map(change -> CommitRules.withEarlierChange(promotion, upstream, change))
                .orElse(promotion);
    }

    private Snapshot active() {
        return history.evaluated();
    }

    /** A leader of an earlier release has given the fleet revisions meanwhile. */
    private static boolean isOutdated(Promotion promotion, FleetRevisions own) {
        return own.entries().stream()
                .anyMatch(entry ->
                        !entry.byRevert()
                                && entry.at().isAfter(promotion.steps().getLast().seenAt())
                                && !entry.revision().isEmpty()
                                && promotion.indexOf(entry.revision()) < 0);
    }

    /** A fleet that has inherited the revisions of a deleted one inherits its promotion too. */
    private Optional<Promotion> inherited(FleetRevisions own) {
        return own.entries().reversed().stream()
                .map(FleetRevisions.Entry::declaredAs)
                .filter(name -> active().fleet(name).isEmpty())
                .flatMap(name -> Stream.ofNullable(stored.get(name)))
                .findFirst();
    }

    /**
     * Starts with what the fleet had before this commit, so a change in the same commit waits. The
     * earlier revisions of its record come first, so that their reverts do not.
     */
    private Optional<Promotion> running(Fleet fleet, Fleet.After after, FleetRevisions own) {
        List<FleetSource> sources = new ArrayList<>();
        Instant since = now;
        for (FleetRevisions.Entry entry : own.entries()) {
            // A pin has not changed what Git has for the fleet.
            Optional<FleetSource> source =
                    history.source(entry.revision(), entry.declaredAs())
                            .filter(_ -> !entry.byRevert() || own.pin().isEmpty());
            source.ifPresent(sources::add);
            since = source.isPresent() ? entry.at() : since;
        }
        own.pin()
                .flatMap(pin ->
                        history.source(
                                pin.reverted().checked(),
                                fleet.name(),
                                pin.reverted().declaredAs()))
                .ifPresent(sources::add);
        if (sources.isEmpty()) {
            return Optional.empty();
        }
        List<PromotedRevision> revisions = new ArrayList<>();
        sources.forEach(each ->
                revisions.add(PromotedRevision.of(each.revision().revision(), each.fleet())));
        revisions.set(
                revisions.size() - 1, withLaterVersions(sources.getLast(), fleet.name(), since));
        Promotion promotion = CommitRules.running(fleet.name(), after, revisions.getFirst(), now);
        for (int index = 1; index < sources.size(); index++) {
            Promotion judged = RevertRules.withFailures(promotion, own);
            promotion =
                    CommitRules.alsoRunning(
                            judged,
                            new CommitComparison(history, comparison, judged)
                                    .of(
                                            revisions.get(index),
                                            sources.get(index),
                                            Map.of(),
                                            Set.of()),
                            now);
        }
        return Optional.of(promotion);
    }

    /**
     * A version does not wait for a configuration rollout, so it can be newer than the revision.
     */
    private PromotedRevision withLaterVersions(FleetSource source, String fleet, Instant since) {
        Map<String, String> texts = new HashMap<>();
        PromotedRevision.of(source.revision().revision(), source.fleet())
                .toValue()
                .entries()
                .forEach((key, value) -> {
                    if (value instanceof Value.Text(String text)) {
                        texts.put(key, text);
                    }
                });
        List<Rollout> later =
                observer.recent().apply(fleet).stream()
                        .filter(each ->
                                each.request().origin() == RolloutOrigin.GITOPS
                                        && each.request().createdAt().isAfter(since))
                        .toList();
        for (Program program : Program.values()) {
            UpstreamVersions.of(program, later)
                    .findFirst()
                    .ifPresent(each ->
                            texts.put(
                                    program.name().toLowerCase(Locale.ROOT),
                                    UpstreamVersions.target(program, each)));
        }
        return PromotedRevision.read(texts);
    }

    private Promotion created(Fleet fleet, Fleet.After after) {
        Instant soakedBefore = now.minus(after.soak());
        Map<String, FleetChange> unsettled = new HashMap<>();
        for (String name : after.fleets()) {
            if (!isSettled(name, soakedBefore)) {
                var upstream = new FleetSource(active(), active().fleet(name).orElseThrow());
                unsettled.put(
                        name, changeSince(upstream, soakedBefore).orElse(FleetChange.UNKNOWN));
            }
        }
        return CommitRules.created(
                fleet.name(),
                after,
                PromotedRevision.of(active().revision(), fleet),
                unsettled,
                now);
    }

    private boolean isSettled(String upstream, Instant soakedBefore) {
        return !isAwaited(upstream)
                && observer.isSettled(
                        history, active().fleet(upstream).orElseThrow(), soakedBefore);
    }

    /**
     * What changed upstream since the last good revision before this time. It includes the
     * settings, so that a commit that undoes or copies them is recognized.
     */
    private Optional<FleetChange> changeSince(FleetSource upstream, Instant time) {
        String name = upstream.fleet().name();
        FleetRevisions revisions = history.of(name);
        List<FleetRevisions.Entry> entries = revisions.entries();
        return Stream.concat(
                        entries.reversed().stream()
                                .filter(entry ->
                                        revisions.isKnownGood(entry) && entry.at().isBefore(time))
                                .limit(1),
                        entries.stream().limit(1))
                .flatMap(entry -> history.source(entry.revision(), entry.declaredAs()).stream())
                .findFirst()
                .map(before -> comparison.ofAgents(name, before, upstream))
                .filter(change -> !change.isEmpty());
    }

    private boolean isAwaited(String upstream) {
        return stored.values().stream()
                .flatMap(each -> each.pending().stream())
                .anyMatch(step -> step.waitsFor().contains(upstream));
    }

    /**
     * An upstream fleet is known by its selector first, because another fleet can take its name in
     * the same sync.
     */
    private Map<String, String> earlierNames(Promotion promotion, Fleet.After after) {
        Map<String, String> names = new HashMap<>();
        for (String upstream : after.fleets()) {
            Stream.of(
                            withSameSelector(promotion, upstream),
                            Stream.of(upstream),
                            history.of(upstream).entries().reversed().stream()
                                    .map(FleetRevisions.Entry::declaredAs))
                    .flatMap(each -> each)
                    .filter(promotion.after().fleets()::contains)
                    .findFirst()
                    .ifPresent(earlier -> names.put(upstream, earlier));
        }
        return names;
    }

    /** The upstream fleet of the last step that had the selector of this one, and has lost it. */
    private Stream<String> withSameSelector(Promotion promotion, String upstream) {
        String last = promotion.steps().getLast().revision();
        Predicate<Fleet> hasSelector =
                fleet ->
                        fleet.match()
                                .selector()
                                .equals(active().fleet(upstream).orElseThrow().match().selector());
        return promotion.after().fleets().stream()
                .filter(_ -> !last.equals(active().revision()))
                .filter(name -> active().fleet(name).filter(hasSelector).isEmpty())
                .filter(name ->
                        history.source(last, name)
                                .map(FleetSource::fleet)
                                .filter(hasSelector)
                                .isPresent());
    }
}
