package dev.myriarch.delivery.rollout;

import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.Retry;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One rollout that changes as the statements of {@code rollout.pg} change it, guards included, so
 * that decisions can be followed over months of a clock that is set. Immutable.
 */
public record KeptRollout(Rollout rollout, Map<AgentId, RolloutTarget> targets) {
    public KeptRollout {
        targets = new LinkedHashMap<>(targets);
    }

    public static KeptRollout of(Change.Create create) {
        Map<AgentId, RolloutTarget> targets = new LinkedHashMap<>();
        create.targets().forEach(target -> targets.put(target.agent(), target));
        return new KeptRollout(create.rollout(), targets).counted();
    }

    /** The rollout after these changes; empty when one of them does not find what it expects. */
    public Optional<KeptRollout> after(Change.OfRollout write, Instant now) {
        if (!rollout.state().updatedAt().equals(write.readAt())) {
            return Optional.empty();
        }
        Optional<KeptRollout> next = Optional.of(new KeptRollout(rollout, targets));
        for (RolloutChange change : write.changes()) {
            next = next.flatMap(each -> each.after(change, now));
        }
        Instant at = later(write.readAt(), now);
        return next.map(each -> each.with(state(each.rollout.state(), at)).counted());
    }

    /** Two writes never have the same time. */
    private static Instant later(Instant before, Instant now) {
        Instant least = before.plusNanos(1000);
        return now.isAfter(least) ? now : least;
    }

    private Optional<KeptRollout> after(RolloutChange change, Instant at) {
        return switch (change) {
            case RolloutChange.SetStatus set ->
                    when(rollout.state().status() == set.expected(), with(state(set, at)));
            case RolloutChange.SetProgress set ->
                    when(
                            rollout.state().status() == set.expected(),
                            with(state(set, at), rollout.waves(), set.notes(), rollout.analysis()));
            case RolloutChange.SetWaveStatus set -> {
                Rollout.Wave wave = rollout.waves().get(set.wave());
                yield when(
                        wave.status() == set.expected(),
                        with(set.wave(), wave(wave, set.next(), wave.approval(), at)));
            }
            case RolloutChange.ApproveWave approve -> {
                Rollout.Wave wave = rollout.waves().get(approve.wave());
                Optional<Rollout.Approval> approval =
                        Optional.of(new Rollout.Approval(approve.by(), at));
                yield when(
                        wave.status() == WaveStatus.WAITING_APPROVAL,
                        with(approve.wave(), wave(wave, WaveStatus.RUNNING, approval, at)));
            }
            case RolloutChange.AcknowledgeFailures acknowledge -> {
                Rollout.Wave wave = rollout.waves().get(acknowledge.wave());
                yield when(
                        wave.acknowledgedFailures() == acknowledge.expected(),
                        with(acknowledge.wave(), acknowledged(wave, acknowledge.failures())));
            }
            case RolloutChange.UpdateTarget(RolloutTarget target) ->
                    when(
                            targets.containsKey(target.agent())
                                    && targets.get(target.agent())
                                            .updatedAt()
                                            .equals(target.updatedAt()),
                            with(List.of(target), at));
            case RolloutChange.EndTargets end -> Optional.of(with(ended(end, at), at));
            case RolloutChange.RetryTargets retry -> {
                List<RolloutTarget> again =
                        retry.agents().stream()
                                .flatMap(agent -> Optional.ofNullable(targets.get(agent)).stream())
                                .flatMap(target ->
                                        Retry.again(target, retry.kind(), retry.at()).stream())
                                .toList();
                yield when(again.size() == retry.agents().size(), with(again, at));
            }
            case RolloutChange.AddTargets(List<RolloutTarget> added) ->
                    when(
                            added.stream().noneMatch(each -> targets.containsKey(each.agent())),
                            with(added, at));
            case RolloutChange.SetChecks set ->
                    Optional.of(
                            with(
                                    set.wave(),
                                    checked(rollout.waves().get(set.wave()), set.checks())));
            case RolloutChange.SetPolicy _ ->
                    throw new AssertionError("only the runner changes a stored policy");
            case RolloutChange.SetAnalysis(var analysis) ->
                    Optional.of(
                            with(
                                    rollout.state(),
                                    rollout.waves(),
                                    rollout.notes(),
                                    Optional.of(analysis)));
            case RolloutChange.NoteFlowBefore _,
                    RolloutChange.NoteRestarts _,
                    RolloutChange.SetDataFlow _,
                    RolloutChange.NoteBefore _,
                    RolloutChange.AddEvent _ ->
                    Optional.of(this);
        };
    }

    private static Optional<KeptRollout> when(boolean isExpected, KeptRollout next) {
        return isExpected ? Optional.of(next) : Optional.empty();
    }

    private static Rollout.State state(Rollout.State before, Instant at) {
        return new Rollout.State(
                before.status(),
                before.reason(),
                before.currentWave(),
                before.wakeAt(),
                before.startedAt(),
                before.finishedAt(),
                at);
    }

    private Rollout.State state(RolloutChange.SetStatus set, Instant at) {
        Rollout.State before = rollout.state();
        boolean isStart = set.next() == RolloutStatus.RUNNING;
        return new Rollout.State(
                set.next(),
                set.reason(),
                before.currentWave(),
                set.next().isLive() ? before.wakeAt() : Optional.empty(),
                isStart ? before.startedAt().or(() -> Optional.of(at)) : before.startedAt(),
                set.next().isLive() ? Optional.empty() : Optional.of(at),
                at);
    }

    private Rollout.State state(RolloutChange.SetProgress set, Instant at) {
        Rollout.State before = rollout.state();
        return new Rollout.State(
                before.status(),
                before.reason(),
                set.currentWave(),
                set.wakeAt(),
                before.startedAt(),
                before.finishedAt(),
                at);
    }

    private static Rollout.Wave wave(
            Rollout.Wave before, WaveStatus next, Optional<Rollout.Approval> approval, Instant at) {
        boolean isFinal =
                switch (next) {
                    case COMPLETED, FAILED, SKIPPED -> true;
                    case PENDING, WAITING_APPROVAL, RUNNING -> false;
                };
        return new Rollout.Wave(
                before.name(),
                before.requireApproval(),
                next,
                approval,
                before.acknowledgedFailures(),
                next == WaveStatus.RUNNING
                        ? before.startedAt().or(() -> Optional.of(at))
                        : before.startedAt(),
                isFinal ? Optional.of(at) : Optional.empty(),
                before.counts(),
                before.checks());
    }

    private static Rollout.Wave acknowledged(Rollout.Wave before, int failures) {
        return new Rollout.Wave(
                before.name(),
                before.requireApproval(),
                before.status(),
                before.approval(),
                failures,
                before.startedAt(),
                before.finishedAt(),
                before.counts(),
                before.checks());
    }

    private static Rollout.Wave checked(Rollout.Wave before, List<CheckState> checks) {
        return new Rollout.Wave(
                before.name(),
                before.requireApproval(),
                before.status(),
                before.approval(),
                before.acknowledgedFailures(),
                before.startedAt(),
                before.finishedAt(),
                before.counts(),
                checks);
    }

    private List<RolloutTarget> ended(RolloutChange.EndTargets end, Instant at) {
        return targets.values().stream()
                .filter(target -> end.statuses().contains(target.state().status()))
                .filter(target ->
                        !(end.reason().equals(TargetReason.ROLLBACK.text())
                                && target.observations().isUnproven()))
                .map(target -> target.with(target.state().ended(end.next(), end.reason(), "", at)))
                .toList();
    }

    /** Only for a copy that nobody else has seen: a write may change every target. */
    private KeptRollout with(Collection<RolloutTarget> changed, Instant at) {
        for (RolloutTarget target : changed) {
            targets.put(
                    target.agent(),
                    new RolloutTarget(
                            target.agent(),
                            target.wave(),
                            target.hostName(),
                            target.refs(),
                            target.state(),
                            target.progress(),
                            target.observations(),
                            later(target.updatedAt(), at)));
        }
        return this;
    }

    private KeptRollout with(Rollout.State state) {
        return with(state, rollout.waves());
    }

    private KeptRollout with(int index, Rollout.Wave wave) {
        List<Rollout.Wave> waves = new ArrayList<>(rollout.waves());
        waves.set(index, wave);
        return with(rollout.state(), waves);
    }

    private KeptRollout with(Rollout.State state, List<Rollout.Wave> waves) {
        return with(state, waves, rollout.notes(), rollout.analysis());
    }

    private KeptRollout with(
            Rollout.State state,
            List<Rollout.Wave> waves,
            RolloutNotes notes,
            Optional<Analysis> analysis) {
        return new KeptRollout(
                new Rollout(
                        rollout.id(),
                        rollout.change(),
                        rollout.request(),
                        rollout.policy(),
                        notes,
                        state,
                        waves,
                        analysis),
                targets);
    }

    /** Counts are never written, they follow from the targets. */
    private KeptRollout counted() {
        List<TargetCounts> counts =
                new ArrayList<>(Collections.nCopies(rollout.waves().size(), TargetCounts.NONE));
        for (RolloutTarget target : targets.values()) {
            TargetCounts one =
                    new TargetCounts(
                            Map.of(target.state().status(), 1),
                            target.wasUnhealthyBefore() ? 1 : 0);
            counts.set(target.wave(), counts.get(target.wave()).plus(one));
        }
        List<Rollout.Wave> waves = new ArrayList<>();
        for (int index = 0; index < counts.size(); index++) {
            Rollout.Wave wave = rollout.waves().get(index);
            waves.add(
                    new Rollout.Wave(
                            wave.name(),
                            wave.requireApproval(),
                            wave.status(),
                            wave.approval(),
                            wave.acknowledgedFailures(),
                            wave.startedAt(),
                            wave.finishedAt(),
                            counts.get(index),
                            wave.checks()));
        }
        return with(rollout.state(), waves);
    }
}
