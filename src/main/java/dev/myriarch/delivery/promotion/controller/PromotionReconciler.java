package dev.myriarch.delivery.promotion.controller;

import dev.myriarch.delivery.promotion.HotfixCheck;
import dev.myriarch.delivery.promotion.Promotion;
import dev.myriarch.delivery.promotion.PromotionEvent;
import dev.myriarch.delivery.promotion.PromotionRules;
import dev.myriarch.delivery.promotion.SoakRules;
import dev.myriarch.delivery.promotion.Stage;
import dev.myriarch.delivery.promotion.Stages;
import dev.myriarch.delivery.promotion.Upstream;
import dev.myriarch.delivery.promotion.hotfix.HotfixComposer;
import dev.myriarch.delivery.promotion.upstream.UpstreamObserver;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.FleetComparison;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.assignment.RevisionCache;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.ObjectKind;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.fleet.gitops.model.RevisionImpact;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.CommitHistory;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.FleetScope;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The leader's work on promotions, after the revisions of fleets are recorded and before pins and
 * rollouts are planned. Every step can be repeated, so a new leader continues from the stored
 * state. Confined to the job that plans.
 */
public final class PromotionReconciler {
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(2);
    private static final Duration MAX_INTERVAL = Duration.ofSeconds(15);

    private final RevisionCache revisions;
    private final FleetComparison comparison;
    private final UpstreamObserver observer;
    private final HotfixReconciler hotfixes;
    private final HotfixCheck hotfixCheck;
    private final Effects effects;
    private final InstantSource clock;
    private Instant nextAt = Instant.MAX;

    /** The last revision without {@code after} for which no promotion was stored. */
    private String idleRevision = "";

    /**
     * @param reload reads the promoted revisions into the active snapshot, and returns that
     * @param reassign evaluates agents with the active snapshot
     * @param changed notifies all replicas about a fleet
     * @param failed is told of a fleet whose promotion could not be checked
     */
    public record Effects(
            Supplier<Optional<Snapshot>> reload,
            Consumer<List<AgentId>> reassign,
            Consumer<String> changed,
            Consumer<PromotionEvent> events,
            BiConsumer<String, RuntimeException> failed) {}

    public PromotionReconciler(
            RevisionCache revisions,
            FleetComparison comparison,
            UpstreamObserver observer,
            HotfixCheck hotfixCheck,
            Effects effects,
            InstantSource clock) {
        this.revisions = revisions;
        this.comparison = comparison;
        this.observer = observer;
        this.hotfixes =
                new HotfixReconciler(
                        new HotfixComposer(revisions.store()::files, clock), observer.store());
        this.hotfixCheck = hotfixCheck;
        this.effects = effects;
        this.clock = clock;
    }

    /** Predicts with the same collaborators, on any replica and thread. */
    public PromotionForecast forecast(CommitHistory commits) {
        return new PromotionForecast(revisions, comparison, observer, hotfixes, commits, clock);
    }

    /** Whether an upstream fleet has to be observed again, although nothing has happened. */
    public boolean isDue() {
        return !clock.instant().isBefore(nextAt);
    }

    /**
     * @param read a revision with which every agent has been evaluated
     * @param record records the revisions of fleets; false when what it read has changed
     * @return the same revision with the promotions that agents are evaluated with; empty when the
     *     leader must not plan yet, because what it read has changed
     */
    public Optional<Snapshot> reconcile(Snapshot read, Predicate<Snapshot> record) {
        if (read.revision().equals(idleRevision)) {
            return Optional.of(read).filter(record);
        }
        Map<String, Promotion> stored = new HashMap<>(observer.store().all());
        if (stored.isEmpty() && !read.hasUpstreams()) {
            idleRevision = read.revision();
            nextAt = Instant.MAX;
            observer.watches().prolong(Set.of());
            return Optional.of(read).filter(record);
        }
        idleRevision = "";
        nextAt = clock.instant().plus(MIN_INTERVAL);
        return evaluated(read, stored)
                .filter(active -> record.test(assigned(active, stored)))
                .filter(active -> promote(active, stored))
                .flatMap(active -> evaluated(active, stored));
    }

    /** A promoted revision would count as good while no agent is assigned it yet. */
    private static Snapshot assigned(Snapshot active, Map<String, Promotion> stored) {
        if (stored.values().stream().allMatch(Promotion::isEvaluated)) {
            return active;
        }
        return active.withPromoted(
                stored.values().stream()
                        .filter(Promotion::isEvaluated)
                        .collect(Collectors.toMap(Promotion::fleet, Promotion::promoted)));
    }

    /**
     * Evaluates the agents of the fleets whose promoted revision has changed. After a failure the
     * fleet is tried again in the next pass, and the others go on.
     */
    private Optional<Snapshot> evaluated(Snapshot read, Map<String, Promotion> stored) {
        return effects.reload()
                .get()
                .filter(each -> each.revision().equals(read.revision()))
                .filter(_ ->
                        List.copyOf(stored.values()).stream()
                                .allMatch(each -> each.isEvaluated() || evaluate(each, stored)));
    }

    /** Returns false when an operator or another leader was faster. */
    private boolean evaluate(Promotion promotion, Map<String, Promotion> stored) {
        try {
            effects.reassign().accept(revisions.store().members(promotion.fleet()));
            if (!observer.store()
                    .write(Optional.of(promotion), promotion.evaluated(true), List.of())) {
                return false;
            }
            stored.put(promotion.fleet(), promotion.evaluated(true));
        } catch (RuntimeException e) {
            effects.failed().accept(promotion.fleet(), e);
        }
        return true;
    }

    private boolean promote(Snapshot active, Map<String, Promotion> stored) {
        Pass pass = new Pass(active, stored);
        if (!ordered(active.declared(), stored.keySet()).stream().allMatch(pass::attempt)) {
            return false;
        }
        for (String name : List.copyOf(stored.keySet())) {
            boolean isNeeded =
                    active.fleet(name)
                            .filter(fleet ->
                                    !fleet.upstreams().isEmpty()
                                            || !revisions
                                                    .before(active)
                                                    .of(name)
                                                    .isSettled(active.revision()))
                            .isPresent();
            if (!isNeeded && !pass.failed.contains(name)) {
                observer.store().delete(name);
                stored.remove(name);
            }
        }
        observer.watches().prolong(pass.watched);
        nextAt = pass.due;
        return true;
    }

    /**
     * The fleets that have or need a promotion. New ones come last, to see what the others wait
     * for.
     */
    private static List<Fleet> ordered(Snapshot active, Set<String> stored) {
        return active.fleets().stream()
                .filter(fleet -> !fleet.upstreams().isEmpty() || stored.contains(fleet.name()))
                .sorted(Comparator.comparing(fleet -> !stored.contains(fleet.name())))
                .toList();
    }

    private final class Pass {
        private final Snapshot active;
        private final Map<String, Promotion> stored;
        private final Set<RolloutId> watched = new HashSet<>();
        private final Set<String> failed = new HashSet<>();
        private Instant due = Instant.MAX;

        Pass(Snapshot active, Map<String, Promotion> stored) {
            this.active = active;
            this.stored = stored;
        }

        /** After a failure the fleet keeps its promoted revision, and the others go on. */
        boolean attempt(Fleet fleet) {
            try {
                return reconcile(fleet);
            } catch (RuntimeException e) {
                effects.failed().accept(fleet.name(), e);
                failed.add(fleet.name());
                due = Collections.min(List.of(due, clock.instant().plus(MAX_INTERVAL)));
                return true;
            }
        }

        /** Returns false when an operator or another leader was faster. */
        private boolean reconcile(Fleet fleet) {
            Instant now = clock.instant();
            AssignmentHistory history = revisions.before(active.declared());
            FleetRevisions own = history.of(fleet.name());
            Optional<String> good = own.good().map(FleetRevisions.Entry::revision);
            Optional<Promotion> before = Optional.ofNullable(stored.get(fleet.name()));
            Promotion taken =
                    hotfixes.dropReverted(
                            new PromotionIntake(history, stored, comparison, observer, now)
                                    .of(fleet),
                            own,
                            before.filter(each ->
                                            each.steps()
                                                    .getLast()
                                                    .revision()
                                                    .equals(active.revision()))
                                    .isEmpty());
            Promotion observed =
                    hotfixes.keepingBase(
                            before.orElse(taken),
                            SoakRules.observe(taken, observe(taken, good, now), good, now));
            Promotion advanced = PromotionRules.advance(observed, good, now);
            Promotion composed = hotfixes.compose(advanced);
            Promotion decided =
                    withCheckedHotfixes(
                            before.orElse(taken),
                            composed.hotfixes().equals(advanced.hotfixes())
                                    ? composed
                                    : composed.explained());
            Promotion next =
                    before.filter(each ->
                                    !decided.isEvaluated() && isUnaffected(history, each, decided))
                                    .isPresent()
                            ? decided.evaluated(true)
                            : decided;
            if (!before.equals(Optional.of(next)) && !write(before, next, now)) {
                return false;
            }
            stored.put(fleet.name(), next);
            return true;
        }

        /**
         * Most commits do not concern the fleet, and must not cause an evaluation of its agents.
         */
        private boolean isUnaffected(AssignmentHistory history, Promotion before, Promotion next) {
            String key = ObjectMeta.key(ObjectKind.FLEET, next.fleet());
            return before.isEvaluated()
                    && next.revision().equals(Optional.of(active.revision()))
                    && history.source(before.promoted().revision(), next.fleet())
                            .filter(earlier ->
                                    !RevisionImpact.between(earlier.revision(), history.evaluated())
                                            .contains(key))
                            .isPresent();
        }

        private Map<String, Upstream> observe(
                Promotion promotion, Optional<String> good, Instant now) {
            Map<String, Upstream> upstreams = new HashMap<>();
            for (String name : promotion.after().fleets()) {
                // A revert also concerns values that have soaked, which a later commit may copy.
                SoakRules.openSince(promotion, name, good)
                        .or(() -> revisions.before(active).of(name).pin().map(_ -> now))
                        .ifPresent(since -> {
                            // With its own promoted versions, if it follows other fleets too.
                            UpstreamObserver.Observation seen =
                                    observer.observe(
                                            revisions.before(active),
                                            active.fleet(name).orElseThrow(),
                                            since,
                                            now);
                            upstreams.put(name, seen.upstream());
                            watched.addAll(seen.watched());
                            long millis =
                                    Math.clamp(
                                            promotion.after().soak().toMillis() / 20,
                                            MIN_INTERVAL.toMillis(),
                                            MAX_INTERVAL.toMillis());
                            due = Collections.min(List.of(due, now.plusMillis(millis)));
                        });
            }
            return upstreams;
        }

        private boolean write(Optional<Promotion> before, Promotion next, Instant now) {
            boolean moves = !before.map(Promotion::promoted).equals(Optional.of(next.promoted()));
            // The end of a withdrawal can end a pin, even if both revisions render the same.
            boolean mayAffectPin =
                    !next.isEvaluated() || revisions.before(active).pin(next.fleet()).isPresent();
            if (moves && mayAffectPin && !checkPinAgain(next.fleet(), now)) {
                return false;
            }
            List<PromotionEvent> events = PromotionEvent.of(before, next);
            if (!observer.store()
                    .write(
                            before,
                            next,
                            before
                                    .flatMap(each -> PromotionAudit.of(each, next, events, now))
                                    .stream()
                                    .toList())) {
                return false;
            }
            if (moves
                    || !before.map(PromotionReconciler::states).equals(Optional.of(states(next)))) {
                effects.changed().accept(next.fleet());
            }
            events.forEach(effects.events());
            return true;
        }

        /**
         * A pin is judged against the promoted revision, once for each commit; so also after a
         * promotion.
         */
        private boolean checkPinAgain(String fleet, Instant now) {
            Pin pin = revisions.reloadPins().get(fleet);
            if (pin == null
                    || !pin.stands()
                    || !pin.reverted().checked().equals(active.revision())) {
                return true;
            }
            String earlier =
                    pin.reverted().revision().equals(active.revision())
                            ? pin.revision()
                            : pin.reverted().revision();
            return revisions
                    .store()
                    .update(pin, pin.checked(earlier, pin.reverted().remaining()), List.of(), now);
        }
    }

    /** The notification of a waiting revert mentions a hotfix only if that would be accepted. */
    private Promotion withCheckedHotfixes(Promotion before, Promotion next) {
        List<String> refused =
                PromotionEvent.newWaitingReverts(before, next).stream()
                        .filter(revision -> !hotfixCheck.accepts(next, revision))
                        .toList();
        return next.withStages(
                next.stages().stream()
                        .map(stage ->
                                refused.contains(stage.revision())
                                        ? stage.without(Stage.Remedy.Kind.HOTFIX)
                                        : stage)
                        .toList());
    }

    private static List<String> states(Promotion promotion) {
        return Stages.waiting(promotion).stream()
                .map(stage -> stage.revision() + stage.message(FleetScope.EVERYTHING))
                .toList();
    }
}
