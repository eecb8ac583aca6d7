package dev.myriarch.delivery.rollout.engine;

import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.RolloutFlag;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetReason;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.Waiting.Code;
import dev.myriarch.delivery.rollout.backlog.Backlog;
import dev.myriarch.delivery.rollout.backlog.ExporterWait;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.BacklogRules;
import dev.myriarch.delivery.rollout.decision.DecisionContext;
import dev.myriarch.delivery.rollout.decision.TargetRefMatcher;
import dev.myriarch.delivery.rollout.decision.TargetView;
import dev.myriarch.delivery.rollout.decision.UpdaterView;
import dev.myriarch.delivery.rollout.decision.Verdict;
import dev.myriarch.delivery.rollout.decision.Verdict.Becomes;
import dev.myriarch.delivery.rollout.decision.Verdict.Hold;
import dev.myriarch.delivery.rollout.policy.StartTimes.StartTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** When a target may start, apart from how many change at the same time. */
final class StartRules {
    private static final Verdict READY = new Verdict.Ready();

    /** A rollout gets no news when a target of the other rollout ends, so it looks this often. */
    private static final int LOOK_SECONDS = 10;

    private StartRules() {}

    /**
     * @param waveStart when its wave began
     */
    static Verdict judge(DecisionContext context, Instant waveStart, TargetView view) {
        RolloutTarget target = view.target();
        AgentView agent = view.agent().orElseThrow();
        boolean offersConfig =
                context.kind() == RolloutKind.CONFIG && !context.rollout().isRestart();
        if (offersConfig && !TargetRefMatcher.is(agent.wanted().assigned(), target.refs().to())) {
            return Hold.open(Code.OUTDATED, waveStart);
        }
        if (offersConfig && hasRefused(target, agent)) {
            return ApplyRules.refused(context, target, TargetRefMatcher.configError(agent));
        }
        Instant since = target.observations().waitingSince().orElse(waveStart);
        if (isMerging(target)) {
            // Whoever merges decides about the time, and a collector is away while it is replaced.
            Instant again = target.observations().asked().orElse(context.now());
            return context.now().isBefore(again) ? new Hold(Code.MERGE, since, again) : READY;
        }
        // A target that holds up the other rollout never waits for it, so there is no deadlock.
        boolean givesWay = view.isBusyElsewhere(context.now()) && !target.hasSlot();
        Optional<ExporterWait> exporter =
                BacklogRules.exporterWait(context.rollout(), view, context.now());
        // The restart for an update is no reason to skip the agent.
        if (!agent.link().online() && !givesWay) {
            Verdict offline = offline(context, target, agent);
            // Once skipped, the agent would catch up without waiting for the exporter.
            return exporter.filter(each -> offline instanceof Becomes && each.isOnChangedHost())
                    .<Verdict>map(each -> untilDelivery(context, each, since))
                    .orElse(offline);
        }
        if (!target.hasSlot()
                && CheckSteps.reopened(context.rollout(), context.policy()).orElse(target.wave())
                        < target.wave()) {
            return Hold.open(Code.WAVE, since);
        }
        // Its baseline and its queues are unknown. A revert needs neither.
        Optional<Verdict> unconfirmed =
                GapRules.unconfirmed(context, agent, since)
                        .or(() -> GapRules.untilReported(context, agent));
        if (unconfirmed.isPresent() && context.rollout().purpose() != RolloutPurpose.REVERT) {
            return unconfirmed.get();
        }
        if (view.secretWait().isPresent()) {
            return new Hold(Code.SECRET, since, nextLook(context.now(), LOOK_SECONDS));
        }
        StartTime time = context.startTime(agent.place().timezone());
        if (time.obstacle().isPresent()) {
            return new Hold(time.obstacle().get(), since, time.next().orElse(Verdict.NEVER));
        }
        if (givesWay) {
            return new Hold(Code.OTHER_ROLLOUT, since, nextLook(context.now(), LOOK_SECONDS));
        }
        if (awaitsPeer(context, view)) {
            return untilPeerIsBack(context, view, since);
        }
        Optional<Backlog> backlog = BacklogRules.holding(context.rollout(), view, context.now());
        if (backlog.isPresent()) {
            return new Hold(
                    Code.BACKLOG,
                    Collections.max(List.of(since, backlog.get().since())),
                    nextReportPoll(context));
        }
        if (context.checksDataFlow()
                && !target.hasSlot()
                && context.rollout()
                        .analysis()
                        .filter(each -> each.release().allows(target.agent(), target.wave()))
                        .isEmpty()) {
            return Hold.open(Code.CHECK, since);
        }
        if (exporter.isPresent()) {
            return untilDelivery(context, exporter.get(), since);
        }
        return context.needsUpdater() ? updater(context, since, target, agent) : READY;
    }

    private static Hold untilDelivery(DecisionContext context, ExporterWait wait, Instant since) {
        return new Hold(
                Code.EXPORTER,
                Collections.max(List.of(since, wait.since())),
                nextReportPoll(context));
    }

    /** A report does not wake a rollout, so it polls twice in each interval. */
    private static Instant nextReportPoll(DecisionContext context) {
        Duration interval = DataFlowNotes.interval(context.rollout()).orElseThrow();
        return nextLook(context.now(), Math.max(1, interval.toSeconds() / 2));
    }

    /**
     * Whether {@code oneAtATime} keeps a target from restarting, forward or in a rollback. One that
     * others wait for never waits itself, so there is no deadlock.
     */
    static boolean awaitsPeer(DecisionContext context, TargetView view) {
        RolloutTarget target = view.target();
        return view.peerRestartsUntil().filter(context.now()::isBefore).isPresent()
                && !target.hasSlot()
                && target.state().status() != TargetStatus.IN_PROGRESS;
    }

    /**
     * The end of a restart is known only after the peer has confirmed, so the target also polls.
     */
    static Hold untilPeerIsBack(DecisionContext context, TargetView view, Instant since) {
        Instant poll = nextLook(context.now(), LOOK_SECONDS);
        Optional<Instant> end = view.peerRestartsUntil().filter(context.now()::isBefore);
        return new Hold(Code.CONCURRENCY, since, end.filter(poll::isAfter).orElse(poll));
    }

    /** At fixed times: a wake-up time that moved with every tick would be written by every tick. */
    static Instant nextLook(Instant now, long seconds) {
        return Instant.ofEpochSecond((now.getEpochSecond() / seconds + 1) * seconds);
    }

    /** A request is open that changes its version. */
    static boolean isMerging(RolloutTarget target) {
        return target.state().reason().equals(Code.MERGE.text());
    }

    /** It got the configuration on another way, and nobody asked for another attempt since. */
    private static boolean hasRefused(RolloutTarget target, AgentView agent) {
        Instant since = target.observations().waitingSince().orElse(Instant.MIN);
        return TargetRefMatcher.is(agent.wanted().failed(), target.refs().to())
                && agent.running().config().filter(told -> told.at().isAfter(since)).isPresent();
    }

    /**
     * The grace period runs from when the agent left. If the server ended the connection, it runs
     * from the creation of the rollout at the earliest: the server may have been down until then.
     * The same holds after an outage of the fleet, whose agents return one by one.
     */
    private static Verdict offline(DecisionContext context, RolloutTarget target, AgentView agent) {
        Duration grace = context.policy().timing().offlineGracePeriod();
        boolean byServer = agent.link().isLostByServer();
        Instant back = context.reconnectUntil(agent).orElse(agent.link().since());
        Instant until = agent.link().since().plus(grace);
        Instant created = context.rollout().request().createdAt();
        if (byServer || RolloutFlag.AFTER_OUTAGE.isOn(context.rollout())) {
            until = Collections.max(List.of(until, back, created.plus(grace)));
        } else if (until.isAfter(created) && context.availability().restoredAt().isAfter(created)) {
            // It may have tried to return in time, and found no server.
            until = ApplyRules.latest(until, back);
        }
        if (context.now().isBefore(until)) {
            boolean mayReturn = byServer && context.now().isBefore(back);
            return new Hold(mayReturn ? Code.RECONNECT : Code.OFFLINE, agent.link().since(), until);
        }
        return ended(
                context,
                target,
                TargetStatus.SKIPPED,
                TargetReason.OFFLINE,
                context.rollout().isRestart()
                        ? "the agent was offline and was not restarted; retry when it is back"
                        : "the agent was offline; it will get the change when it reconnects");
    }

    private static Verdict updater(
            DecisionContext context, Instant since, RolloutTarget target, AgentView agent) {
        Instant ordinaryEnd = since.plus(context.policy().timing().offlineGracePeriod());
        Instant graceEnd =
                context.availability()
                        .excusedUntil(since)
                        .filter(ordinaryEnd::isBefore)
                        .orElse(ordinaryEnd);
        Optional<UpdaterView> updater = agent.updater();
        Optional<String> refusal = updater.flatMap(UpdaterView::refusal);
        if (refusal.isPresent()) {
            return ended(
                    context,
                    target,
                    TargetStatus.SKIPPED,
                    TargetReason.NOT_ELIGIBLE,
                    refusal.get());
        }
        if (updater.filter(UpdaterView::online).isPresent()) {
            return READY;
        }
        if (context.now().isBefore(graceEnd)) {
            Code code = updater.isPresent() ? Code.UPDATER_OFFLINE : Code.NO_UPDATER;
            return new Hold(code, since, graceEnd);
        }
        return ended(
                context,
                target,
                // A host package is planned again when the updater is back.
                context.kind().isHostPackage() ? TargetStatus.SKIPPED : TargetStatus.FAILED,
                TargetReason.UPDATER,
                updater.isPresent()
                        ? "the host's updater is not connected"
                        : "no updater is linked to the collector");
    }

    private static Becomes ended(
            DecisionContext context,
            RolloutTarget target,
            TargetStatus end,
            TargetReason reason,
            String text) {
        return new Becomes(
                target.state().ended(end, reason.text(), text, context.now()),
                target.observations());
    }
}
