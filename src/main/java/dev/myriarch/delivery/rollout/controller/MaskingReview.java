package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.MaskingConsent;
import dev.myriarch.delivery.rollout.MaskingNotes;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.RolloutEvent;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore.LatestTarget;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.CheckFinding.Acceptance;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.FindingTexts;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.expectation.RolloutDeclarations;
import dev.myriarch.delivery.rollout.plan.MaskingFindings;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.gitops.model.Declaration;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.masking.MaskingChange;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the last good configuration of each target with its next, and stores lost masking in the
 * rollout's {@link MaskingNotes}, in the write that adds the target. A tick pauses for an open
 * finding before it starts any target. Confined to one plan, on the leader.
 */
record MaskingReview(RolloutRunner.Stores stores, Snapshot active, Instant now) {
    /** For the rollout that a plan creates, or that it adds late joiners to. */
    Decision apply(FleetView view, Decision plan) {
        for (Change change : plan.changes()) {
            if (change instanceof Change.Create(var rollout, var targets)) {
                return apply(view, plan, rollout, targets);
            }
        }
        return view.live()
                .map(RolloutView::rollout)
                .map(live ->
                        apply(
                                view,
                                plan,
                                live,
                                writes(plan, live)
                                        .flatMap(each ->
                                                each instanceof RolloutChange.AddTargets(var late)
                                                        ? late.stream()
                                                        : Stream.empty())
                                        .toList()))
                .orElse(plan);
    }

    private Decision apply(
            FleetView view, Decision plan, Rollout rollout, List<RolloutTarget> targets) {
        List<MaskingFindings.Target> losing = losing(rollout, targets, inherited(view));
        if (losing.isEmpty()) {
            return plan;
        }
        MaskingNotes before = rollout.notes().masking();
        MaskingNotes notes = rules(rollout).add(before, losing);
        List<Change> changes = new ArrayList<>();
        for (Change change : plan.changes()) {
            switch (change) {
                case Change.Create create ->
                        changes.add(
                                new Change.Create(
                                        rollout.with(rollout.notes().with(notes)),
                                        create.targets()));
                case Change.OfRollout(var id, var readAt, var writes)
                        when id.equals(rollout.id()) ->
                        changes.add(
                                new Change.OfRollout(
                                        id,
                                        readAt,
                                        writes.stream().map(each -> with(each, notes)).toList()));
                // An undo offers its configuration to offline targets at once.
                case Change.OfferConfig offer
                        when !notes.open().isEmpty()
                                && losing.stream()
                                        .anyMatch(each ->
                                                each.target().agent().equals(offer.agent())) -> {}
                default -> changes.add(change);
            }
        }
        record(changes, rollout, accepted(before, notes));
        List<Effect> effects = new ArrayList<>(plan.effects());
        if (notes.open().size() > before.open().size() && isPausedOtherwise(plan, rollout)) {
            effects.add(
                    new Effect.Notify(
                            rollout.id(),
                            "rollout.paused",
                            FindingTexts.inWave(rollout, notes.open())));
        }
        return new Decision(changes, effects, plan.wakeAt(), plan.reason());
    }

    /**
     * Reviews a live rollout from the start, because a later commit can declare its loss, and an
     * earlier release has not reviewed it. Empty if that changes nothing.
     */
    Optional<Decision> again(Rollout rollout) {
        MaskingNotes before = rollout.notes().masking();
        List<MaskingFindings.Target> losing =
                losing(rollout, stores.rollouts().targets(rollout.id()), _ -> Map.of());
        MaskingNotes notes =
                losing.isEmpty()
                        ? before.onlyAccepted()
                        : rules(rollout).add(before.onlyAccepted(), losing);
        if (subjects(notes.open()).equals(subjects(before.open()))) {
            return Optional.empty();
        }
        keepDeclarations(rollout);
        Rollout.State state = rollout.state();
        List<Change> changes = new ArrayList<>();
        changes.add(
                new Change.OfRollout(
                        rollout.id(),
                        state.updatedAt(),
                        List.of(
                                new RolloutChange.SetProgress(
                                        state.status(),
                                        state.currentWave(),
                                        Optional.of(now),
                                        rollout.notes().with(notes)))));
        record(changes, rollout, accepted(before, notes));
        return Optional.of(new Decision(changes, List.of(), Optional.of(now), ""));
    }

    /** Of the targets that can still start. */
    private List<MaskingFindings.Target> losing(
            Rollout rollout,
            List<RolloutTarget> targets,
            Function<RolloutTarget, Map<String, Acceptance>> inherited) {
        List<MaskingFindings.Target> losing = new ArrayList<>();
        Map<RolloutTarget.Refs, List<MaskingChange>> compared = new HashMap<>();
        for (RolloutTarget target : targets) {
            TargetStatus status = target.state().status();
            RolloutTarget.Refs refs = target.refs();
            if (rollout.keepsConfiguration()
                    || refs.from().isEmpty()
                    || refs.to().isEmpty()
                    || status == TargetStatus.SUCCEEDED
                    || status.isRunning()) {
                continue;
            }
            List<MaskingChange> losses =
                    compared.computeIfAbsent(
                            refs,
                            _ ->
                                    stores.masking()
                                            .losses(
                                                    new ConfigHash(refs.from()),
                                                    new ConfigHash(refs.to())));
            if (!losses.isEmpty()) {
                losing.add(new MaskingFindings.Target(target, losses, inherited.apply(target)));
            }
        }
        return losing;
    }

    /** A host keeps the consents of a completed rollout that it missed, or of the replaced one. */
    private Function<RolloutTarget, Map<String, Acceptance>> inherited(FleetView view) {
        Optional<RolloutId> replaced = view.live().map(each -> each.rollout().id());
        Map<AgentId, LatestTarget> latest = new HashMap<>();
        view.candidates()
                .forEach(
                        each -> each.latest().ifPresent(one -> latest.put(each.agent().id(), one)));
        Map<RolloutId, Map<String, Acceptance>> consents = new HashMap<>();
        return target ->
                Optional.ofNullable(latest.get(target.agent()))
                        .filter(each -> each.target().refs().from().equals(target.refs().from()))
                        .filter(each ->
                                each.target().state().status() != TargetStatus.SUCCEEDED
                                        || each.status().isLive())
                        .filter(each ->
                                each.status() == RolloutStatus.COMPLETED
                                        || replaced.equals(Optional.of(each.rollout())))
                        .map(each ->
                                consents.computeIfAbsent(
                                        each.rollout(),
                                        id ->
                                                stores.rollouts()
                                                        .find(id)
                                                        .map(one ->
                                                                one.notes().masking().consents())
                                                        .orElse(Map.of())))
                        .orElse(Map.of());
    }

    private MaskingFindings rules(Rollout rollout) {
        FleetRevisions own = stores.revisions().of(active, rollout.change().fleet());
        boolean isChange = rollout.purpose() == RolloutPurpose.CHANGE;
        Map<String, Acceptance> consents = new HashMap<>();
        // Hosts that move in after the fleet has completed the revision were not in any plan.
        if (!isChange
                || own.good()
                        .filter(each -> each.revision().equals(rollout.change().to()))
                        .isEmpty()) {
            List<MaskingConsent> given = stores.rollouts().consents(own.fleet(), now);
            Set<String> commits = given.isEmpty() ? Set.of() : stores.rollouts().commits(rollout);
            given.stream()
                    .filter(each -> each.appliesTo(rollout, commits))
                    .forEach(each -> each.ids().forEach(id -> consents.put(id, each.by())));
        }
        return new MaskingFindings(
                isChange ? Optional.of(newDeclarations(own)) : Optional.empty(), consents, now);
    }

    /** None if the files of the last good revision are gone: any of them may be old. */
    private List<Declaration> newDeclarations(FleetRevisions own) {
        List<Declaration> followed = followed(own);
        if (followed.isEmpty() || own.good().isEmpty()) {
            return followed;
        }
        FleetRevisions.Entry good = own.good().get();
        return good.rollout()
                .map(RolloutId::new)
                .flatMap(stores.rollouts()::declarations)
                .map(RolloutDeclarations::all)
                .or(() -> declaredIn(good.revision(), good.declaredAs()))
                .map(old -> Declaration.without(followed, old))
                .orElse(List.of());
    }

    private List<Declaration> followed(FleetRevisions own) {
        return declaredIn(active.revisionOf(own.fleet()), own.fleet()).orElse(List.of());
    }

    private Optional<List<Declaration>> declaredIn(String revision, String fleet) {
        AssignmentHistory history = stores.revisions().before(active);
        return history.source(revision, fleet)
                .map(each -> each.revision().declarations(each.fleet().name()));
    }

    /** The files of the rollout's revision lack a later declaration, which must not count twice. */
    private void keepDeclarations(Rollout rollout) {
        List<Declaration> followed =
                followed(stores.revisions().of(active, rollout.change().fleet()));
        RolloutDeclarations stored =
                stores.rollouts()
                        .declarations(rollout.id())
                        .orElse(new RolloutDeclarations(List.of(), List.of()));
        List<Declaration> added = Declaration.without(followed, stored.all());
        if (!added.isEmpty()
                && !stores.rollouts()
                        .replaceDeclarations(
                                rollout.id(),
                                stored,
                                new RolloutDeclarations(
                                        Stream.concat(stored.all().stream(), added.stream())
                                                .toList(),
                                        stored.holding()))) {
            throw RolloutRunner.lost("the declarations of rollout " + rollout.id());
        }
    }

    private static List<CheckFinding> accepted(MaskingNotes before, MaskingNotes after) {
        Set<String> known = subjects(before.onlyAccepted().findings());
        return after.onlyAccepted().findings().stream()
                .filter(each -> !known.contains(each.subject().exactId()))
                .toList();
    }

    /** Adds the consents to the timeline, in the plan's write of the rollout if it has one. */
    private void record(List<Change> changes, Rollout rollout, List<CheckFinding> accepted) {
        if (accepted.isEmpty()) {
            return;
        }
        List<RolloutChange> events =
                accepted.stream()
                        .<RolloutChange>map(each ->
                                new RolloutChange.AddEvent(
                                        new RolloutEvent(
                                                now,
                                                "finding_accepted",
                                                "warning",
                                                Optional.empty(),
                                                Optional.empty(),
                                                each.acceptance().orElseThrow().by(),
                                                "accepted as intended: "
                                                        + FindingTexts.withHosts(each),
                                                Value.emptyMapping())))
                        .toList();
        for (int index = changes.size() - 1; index >= 0; index--) {
            if (changes.get(index) instanceof Change.OfRollout(var id, var readAt, var writes)
                    && id.equals(rollout.id())) {
                changes.set(
                        index,
                        new Change.OfRollout(
                                id,
                                readAt,
                                Stream.concat(writes.stream(), events.stream()).toList()));
                return;
            }
        }
        changes.add(new Change.OfRollout(rollout.id(), rollout.state().updatedAt(), events));
    }

    /** Then no tick pauses it, and so none sends a notification that names the loss. */
    private static boolean isPausedOtherwise(Decision plan, Rollout rollout) {
        return (rollout.state().status() == RolloutStatus.PAUSED
                        && rollout.notes().pause().findings().isEmpty())
                || writes(plan, rollout)
                        .anyMatch(each ->
                                each instanceof RolloutChange.SetStatus set
                                        && set.next() == RolloutStatus.PAUSED);
    }

    private static Stream<RolloutChange> writes(Decision plan, Rollout rollout) {
        return plan.changes().stream()
                .flatMap(each ->
                        each instanceof Change.OfRollout of && of.rollout().equals(rollout.id())
                                ? of.changes().stream()
                                : Stream.empty());
    }

    /** Every plan that adds targets to a live rollout also sets its progress. */
    private static RolloutChange with(RolloutChange write, MaskingNotes notes) {
        return write instanceof RolloutChange.SetProgress set
                ? new RolloutChange.SetProgress(
                        set.expected(), set.currentWave(), set.wakeAt(), set.notes().with(notes))
                : write;
    }

    private static Set<String> subjects(List<CheckFinding> findings) {
        return findings.stream().map(each -> each.subject().exactId()).collect(Collectors.toSet());
    }
}
