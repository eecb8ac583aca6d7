package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.CheckState;
import dev.myriarch.delivery.rollout.CheckStateJson;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.RolloutEvent;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetReason;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.WaveStatus;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.AnalysisJson;
import dev.myriarch.delivery.rollout.decision.Retry;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Parameters;
import dev.myriarch.lib.db.StoredText;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Writes rollouts inside of one transaction. Confined to it. */
final class RolloutWriter {
    private final Jdbc jdbc;
    private final RolloutId id;
    private final Instant now;

    RolloutWriter(Jdbc jdbc, RolloutId id, Instant now) {
        this.jdbc = jdbc;
        this.id = id;
        this.now = now;
    }

    /** False when the fleet has a live rollout of the kind. */
    boolean insert(Rollout rollout) {
        Rollout.Change change = rollout.change();
        Rollout.Request request = rollout.request();
        Rollout.State state = rollout.state();
        StoredKey key = StoredKey.of(change.fleet(), change.kind());
        int hits =
                jdbc.update(
                        RolloutSql.INSERT,
                        parameters ->
                                parameters
                                        .uuid(id.uuid())
                                        .text(key.kind())
                                        .text(key.fleet())
                                        .text(change.from())
                                        .text(change.to())
                                        .text(request.origin().text())
                                        .text(request.createdBy())
                                        .text(StoredText.of(request.reason()))
                                        .json(StoredText.json(rollout.policy()))
                                        .json(StoredText.json(RolloutNotesJson.writeNew(rollout)))
                                        .text(state.status().text())
                                        .text(StoredText.of(state.reason()))
                                        .integer(state.currentWave())
                                        .instant(state.wakeAt().orElse(null))
                                        .instant(now)
                                        .text(key.fleet())
                                        .text(key.kind())
                                        .instant(now));
        if (hits == 0) {
            return false;
        }
        for (int wave = 0; wave < rollout.waves().size(); wave++) {
            insertWave(wave, rollout.waves().get(wave));
        }
        return true;
    }

    private void insertWave(int index, Rollout.Wave wave) {
        int hits =
                jdbc.update(
                        RolloutSql.INSERT_WAVE,
                        parameters ->
                                parameters
                                        .uuid(id.uuid())
                                        .integer(index)
                                        .text(StoredText.of(wave.name()))
                                        .bool(wave.requireApproval())
                                        .text(wave.status().text()));
        if (hits != 1) {
            throw new IllegalStateException("wave " + index + " was not stored");
        }
    }

    /** False when one of them is a target already. */
    boolean addTargets(List<RolloutTarget> targets) {
        return StatementBatches.of(targets).stream().allMatch(this::insertTargets);
    }

    private boolean insertTargets(List<RolloutTarget> targets) {
        List<Jdbc.Binder> binders =
                targets.stream()
                        .collect(
                                Collectors.groupingBy(each ->
                                        List.of(
                                                each.state(),
                                                each.progress(),
                                                each.observations())))
                        .values()
                        .stream()
                        .map(this::insertion)
                        .toList();
        return Arrays.stream(jdbc.batch(TargetSql.INSERT, binders)).sum() == targets.size();
    }

    private Jdbc.Binder insertion(List<RolloutTarget> alike) {
        return parameters ->
                bindState(parameters.uuid(id.uuid()), alike.getFirst())
                        .instant(now)
                        .instant(now)
                        .uuids(column(alike, each -> each.agent().uuid()))
                        .texts(column(alike, each -> StoredText.column(each.hostName())))
                        .integers(column(alike, RolloutTarget::wave))
                        .texts(column(alike, each -> each.refs().from()))
                        .texts(column(alike, each -> each.refs().to()));
    }

    private static <T> List<T> column(
            List<RolloutTarget> targets, Function<RolloutTarget, T> value) {
        return targets.stream().map(value).toList();
    }

    private static Parameters bindState(Parameters parameters, RolloutTarget target) {
        RolloutTarget.State state = target.state();
        return parameters
                .text(state.status().text())
                .text(state.reason())
                .text(StoredText.of(state.message()))
                .integer(state.attempt())
                .text(state.executorReference().map(StoredText::of).orElse(null))
                .json(StoredText.json(target.progress()))
                .json(StoredText.json(target.observations().toValue()))
                .instant(state.startedAt().orElse(null))
                .instant(state.verifiedAt().orElse(null))
                .instant(state.finishedAt().orElse(null));
    }

    /**
     * In their order; targets that follow each other are written together, also when events stand
     * between them. False when one of them does not find what it expects.
     */
    boolean writeAll(List<RolloutChange> changes) {
        List<RolloutTarget> targets = new ArrayList<>();
        for (RolloutChange change : changes) {
            if (change instanceof RolloutChange.UpdateTarget(RolloutTarget target)) {
                targets.add(target);
                continue;
            }
            boolean isEvent = change instanceof RolloutChange.AddEvent;
            if ((!isEvent && !updateTargets(targets)) || !write(change)) {
                return false;
            }
        }
        return updateTargets(targets);
    }

    /** Takes them out of the list. */
    private boolean updateTargets(List<RolloutTarget> targets) {
        List<RolloutTarget> all = List.copyOf(targets);
        targets.clear();
        return StatementBatches.of(all).stream()
                .allMatch(piece -> jdbc.update(TargetSql.UPDATE, update(piece)) == piece.size());
    }

    /** False when it does not find what it expects. */
    boolean write(RolloutChange change) {
        return switch (change) {
            case RolloutChange.SetStatus set -> setStatus(set);
            case RolloutChange.SetProgress set -> setProgress(set);
            case RolloutChange.SetPolicy(var policy) ->
                    hit(
                            RolloutSql.SET_POLICY,
                            parameters -> parameters.json(StoredText.json(policy)).uuid(id.uuid()));
            case RolloutChange.SetWaveStatus set -> setWaveStatus(set);
            case RolloutChange.ApproveWave approve -> approveWave(approve);
            case RolloutChange.AcknowledgeFailures acknowledge -> acknowledge(acknowledge);
            case RolloutChange.NoteBefore(int wave) -> CheckSql.noteBefore(jdbc, id, wave);
            case RolloutChange.NoteFlowBefore note ->
                    RolloutFlowsPg.noteBaselines(jdbc, id, note, now);
            case RolloutChange.NoteRestarts(var restarts) ->
                    new BacklogsPg(jdbc).losses(restarts, now).stream().allMatch(this::addEvent);
            case RolloutChange.SetAnalysis(Analysis analysis) ->
                    hit(
                            RolloutSql.SET_ANALYSIS,
                            parameters ->
                                    parameters
                                            .json(StoredText.json(AnalysisJson.write(analysis)))
                                            .uuid(id.uuid()));
            case RolloutChange.SetDataFlow set -> RolloutFlowsPg.write(jdbc, id, set);
            case RolloutChange.SetChecks(int wave, List<CheckState> checks) ->
                    hit(
                            RolloutSql.SET_CHECKS,
                            parameters ->
                                    parameters
                                            .json(StoredText.json(CheckStateJson.write(checks)))
                                            .uuid(id.uuid())
                                            .integer(wave));
            case RolloutChange.UpdateTarget(RolloutTarget target) ->
                    hit(TargetSql.UPDATE, update(List.of(target)));
            case RolloutChange.EndTargets end -> endTargets(end);
            case RolloutChange.RetryTargets(List<AgentId> agents, RolloutKind kind, Instant at) ->
                    StatementBatches.of(agents).stream().allMatch(piece -> retry(piece, kind, at));
            case RolloutChange.AddTargets(List<RolloutTarget> targets) -> addTargets(targets);
            case RolloutChange.AddEvent(RolloutEvent event) -> addEvent(event);
        };
    }

    private boolean setStatus(RolloutChange.SetStatus set) {
        boolean live = set.next().isLive();
        return hit(
                RolloutSql.SET_STATUS,
                parameters ->
                        parameters
                                .text(set.next().text())
                                .text(StoredText.of(set.reason()))
                                .bool(set.next() == RolloutStatus.RUNNING)
                                .instant(now)
                                .bool(live)
                                .instant(now)
                                .bool(live)
                                .instant(now)
                                .uuid(id.uuid())
                                .text(set.expected().text()));
    }

    private boolean setProgress(RolloutChange.SetProgress set) {
        return hit(RolloutSql.SET_PROGRESS, parameters -> bind(parameters, set));
    }

    /**
     * Claims the rollout, and writes the changes. Each update of its row adds an entry to every
     * index, so the claim includes a new analysis, and the progress if the status stays.
     *
     * @param at the earliest new {@code updated_at}
     * @param staysRecorded whether {@link RevisionRecorderPg} can ignore the changes
     * @return false also when the rollout was written after {@code readAt}
     */
    boolean writeIfUnchanged(
            List<RolloutChange> changes, Instant readAt, Instant at, boolean staysRecorded) {
        boolean keepsStatus = changes.stream().noneMatch(RolloutChange.SetStatus.class::isInstance);
        Optional<RolloutChange.SetProgress> progress =
                last(changes, RolloutChange.SetProgress.class).filter(_ -> keepsStatus);
        Optional<String> analysis =
                last(changes, RolloutChange.SetAnalysis.class)
                        .map(each -> StoredText.json(AnalysisJson.write(each.analysis())));
        List<RolloutChange> others = new ArrayList<>(changes);
        others.removeIf(each ->
                each instanceof RolloutChange.SetAnalysis
                        || (keepsStatus && each instanceof RolloutChange.SetProgress));
        Jdbc.Binder claim =
                parameters -> {
                    parameters
                            .json(analysis.orElse(null))
                            .instant(at)
                            .bool(staysRecorded)
                            .instant(at);
                    progress.ifPresentOrElse(
                            set -> bind(parameters, set), () -> parameters.uuid(id.uuid()));
                    parameters.instant(readAt);
                };
        return hit(progress.isPresent() ? RolloutSql.CLAIM_WITH_PROGRESS : RolloutSql.CLAIM, claim)
                && writeAll(others);
    }

    private static <T> Optional<T> last(List<RolloutChange> changes, Class<T> type) {
        return changes.reversed().stream().filter(type::isInstance).map(type::cast).findFirst();
    }

    private Parameters bind(Parameters parameters, RolloutChange.SetProgress set) {
        return parameters
                .integer(set.currentWave())
                .instant(set.wakeAt().orElse(null))
                .json(StoredText.json(RolloutNotesJson.write(set.notes())))
                .uuid(id.uuid())
                .text(set.expected().text());
    }

    private boolean setWaveStatus(RolloutChange.SetWaveStatus set) {
        boolean isFinal =
                switch (set.next()) {
                    case COMPLETED, FAILED, SKIPPED -> true;
                    case PENDING, WAITING_APPROVAL, RUNNING -> false;
                };
        return hit(
                RolloutSql.SET_WAVE_STATUS,
                parameters ->
                        parameters
                                .text(set.next().text())
                                .bool(set.next() == WaveStatus.RUNNING)
                                .instant(now)
                                .bool(isFinal)
                                .instant(now)
                                .uuid(id.uuid())
                                .integer(set.wave())
                                .text(set.expected().text()));
    }

    private boolean approveWave(RolloutChange.ApproveWave approve) {
        return hit(
                RolloutSql.APPROVE_WAVE,
                parameters ->
                        parameters
                                .text(approve.by())
                                .instant(now)
                                .instant(now)
                                .uuid(id.uuid())
                                .integer(approve.wave()));
    }

    private boolean acknowledge(RolloutChange.AcknowledgeFailures acknowledge) {
        return hit(
                RolloutSql.ACKNOWLEDGE,
                parameters ->
                        parameters
                                .integer(acknowledge.failures())
                                .uuid(id.uuid())
                                .integer(acknowledge.wave())
                                .integer(acknowledge.expected()));
    }

    private Jdbc.Binder update(List<RolloutTarget> all) {
        return parameters ->
                parameters
                        .uuid(id.uuid())
                        .uuids(column(all, each -> each.agent().uuid()))
                        .texts(column(all, each -> each.updatedAt().toString()))
                        .integers(column(all, RolloutTarget::wave))
                        .texts(column(all, each -> each.refs().from()))
                        .texts(column(all, each -> each.refs().to()))
                        .texts(column(all, each -> each.state().status().text()))
                        .texts(column(all, each -> each.state().reason()))
                        .texts(column(all, each -> StoredText.of(each.state().message())))
                        .integers(column(all, each -> each.state().attempt()))
                        .optionalTexts(
                                column(
                                        all,
                                        each ->
                                                each.state()
                                                        .executorReference()
                                                        .map(StoredText::of)))
                        .texts(column(all, each -> StoredText.json(each.progress())))
                        .texts(column(all, each -> StoredText.json(each.observations().toValue())))
                        .optionalTexts(times(all, RolloutTarget.State::startedAt))
                        .optionalTexts(times(all, RolloutTarget.State::verifiedAt))
                        .optionalTexts(times(all, RolloutTarget.State::finishedAt))
                        .instant(now);
    }

    private static List<Optional<String>> times(
            List<RolloutTarget> targets, Function<RolloutTarget.State, Optional<Instant>> time) {
        return column(targets, each -> time.apply(each.state()).map(Instant::toString));
    }

    /** None is fine too. */
    private boolean endTargets(RolloutChange.EndTargets end) {
        StatementBatches.updateTargets(
                jdbc,
                id,
                TargetSql.END,
                parameters ->
                        parameters
                                .text(end.next().text())
                                .text(end.reason())
                                .instant(now)
                                .instant(now)
                                .uuid(id.uuid())
                                .texts(end.statuses().stream().map(TargetStatus::text).toList())
                                .bool(end.reason().equals(TargetReason.ROLLBACK.text())));
        return true;
    }

    private boolean retry(List<AgentId> agents, RolloutKind kind, Instant at) {
        List<RolloutTarget> again =
                jdbc
                        .list(
                                TargetSql.TO_RETRY,
                                parameters ->
                                        parameters
                                                .uuids(agents.stream().map(AgentId::uuid).toList())
                                                .uuid(id.uuid()),
                                RolloutRows::target)
                        .stream()
                        .flatMap(target -> Retry.again(target, kind, at).stream())
                        .toList();
        return jdbc.update(TargetSql.UPDATE, update(again)) == agents.size();
    }

    private boolean addEvent(RolloutEvent event) {
        return hit(
                RolloutSql.ADD_EVENT,
                parameters ->
                        parameters
                                .uuid(id.uuid())
                                .instant(event.at())
                                .text(event.type())
                                .text(event.severity())
                                .optionalInteger(event.wave().orElse(null))
                                .uuid(event.agent().map(AgentId::uuid).orElse(null))
                                .text(event.actor())
                                .text(StoredText.of(event.text()))
                                .json(StoredText.json(event.details())));
    }

    private boolean hit(String sql, Jdbc.Binder binder) {
        return jdbc.update(sql, binder) == 1;
    }
}
