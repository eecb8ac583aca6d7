package dev.myriarch.delivery.rollout.engine;

import dev.myriarch.delivery.rollout.Observations;
import dev.myriarch.delivery.rollout.Observations.Before;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetReason;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.VersionRef;
import dev.myriarch.delivery.rollout.Waiting.Code;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.DecisionContext;
import dev.myriarch.delivery.rollout.decision.TargetRefMatcher;
import dev.myriarch.delivery.rollout.decision.TargetView;
import dev.myriarch.delivery.rollout.decision.UpdaterView;
import dev.myriarch.delivery.rollout.decision.Verdict;
import dev.myriarch.delivery.rollout.decision.Verdict.Becomes;
import dev.myriarch.delivery.rollout.decision.Verdict.Hold;
import dev.myriarch.fleet.agent.PackageReport;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.fleet.agent.ShortCause;
import dev.myriarch.lib.base.GoDuration;
import dev.myriarch.platform.domain.ServerAvailability;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Whether an agent has got what it was offered. */
final class ApplyRules {
    /** The time that a reconnected agent gets to report its state. */
    private static final Duration REPORT = Duration.ofMinutes(1);

    /** An agent that keeps losing its connection gets no more than this many timeouts. */
    private static final int MOST_TIMEOUTS = 3;

    /** A time that is further ahead is from before a jump of the database's clock. */
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(1);

    private ApplyRules() {}

    static Verdict judge(DecisionContext context, RolloutTarget target, AgentView agent) {
        if (context.rollout().isRestart()) {
            return RestartRules.judge(context, target, agent);
        }
        Instant since = target.state().startedAt().orElse(context.now());
        String to = target.refs().to();
        Optional<String> refusal = TargetRefMatcher.refusal(context.kind(), agent, to, since);
        if (refusal.isPresent()) {
            return refused(context, target, refusal.get());
        }
        if (TargetRefMatcher.has(context.kind(), agent, to)) {
            Observations seen =
                    TargetRefMatcher.isHealthy(agent)
                            ? target.observations().healthy()
                            : target.observations().unwell(false);
            Instant at = toldAt(context, agent, since);
            return new Becomes(target.state().verifying(at), seen);
        }
        Instant until = deadline(context, agent, since);
        if (context.now().isBefore(until)) {
            return hold(context, agent, since, until);
        }
        return failed(context, target, TargetReason.APPLY_TIMEOUT, tooLate(context, agent, to));
    }

    /**
     * When the agent said that it has it. What it tells of its health from then on counts, also
     * when that is before anybody looks.
     */
    private static Instant toldAt(DecisionContext context, AgentView agent, Instant since) {
        return context.kind().isVersioned()
                ? bakeStart(context, agent.history().processChangedAt(), context.now())
                : bakeStart(
                        context, agent.running().config().map(Reported.RemoteConfig::at), since);
    }

    /**
     * The time of a report that is not before {@code earliest}, or else now. The clock of the
     * replica that stored it may be ahead: with an earlier start, the rest of that report would
     * count as a later event.
     */
    static Instant bakeStart(
            DecisionContext context, Optional<Instant> reported, Instant earliest) {
        Instant limit = context.now().plus(MAX_CLOCK_SKEW);
        return reported.filter(at -> !at.isBefore(earliest) && !at.isAfter(limit))
                .orElse(context.now());
    }

    /**
     * A gap of the connection must not use up the time of the agent: it may be offered the change
     * only when it is back. Neither must a time in which nothing was sent to any agent.
     */
    static Instant deadline(DecisionContext context, AgentView agent, Instant offered) {
        Duration timeout = context.policy().timing().applyTimeout();
        ServerAvailability server = context.availability();
        Instant since = server.servedSince(latest(offered, context.surroundings().changesSince()));
        Instant until = since.plus(timeout);
        if (!agent.link().online()) {
            until = latest(until, context.reconnectUntil(agent).orElse(until));
        } else if (agent.link().since().isAfter(since)) {
            boolean offeredAgain = context.kind() == RolloutKind.CONFIG;
            Duration more = offeredAgain || timeout.compareTo(REPORT) < 0 ? timeout : REPORT;
            until = latest(until, agent.link().since().plus(more));
        }
        until = latest(until, server.excusedUntil(since).orElse(until));
        Instant end = since.plus(timeout.multipliedBy(MOST_TIMEOUTS));
        if (server.restoredAt().isAfter(offered)) {
            // With a short timeout, the limit would end before the agent's backoff does.
            until = latest(until, server.expectedUntil(offered));
            end = latest(end, server.expectedUntil(offered).plus(timeout));
        } else if (agent.link().isLostByServer()) {
            return until;
        }
        return until.isBefore(end) ? until : end;
    }

    static Hold hold(DecisionContext context, AgentView agent, Instant since, Instant until) {
        if (agent.link().online()) {
            return new Hold(Code.APPLYING, since, until);
        }
        boolean mayReturn =
                context.reconnectUntil(agent).filter(context.now()::isBefore).isPresent();
        return new Hold(mayReturn ? Code.RECONNECT : Code.OFFLINE, agent.link().since(), until);
    }

    static boolean awaitsValidationRetry(DecisionContext context, TargetView view) {
        return context.kind() == RolloutKind.CONFIG
                && view.agent().filter(TargetRefMatcher::isValidationTimeout).isPresent();
    }

    static Becomes refused(DecisionContext context, RolloutTarget target, String error) {
        String text =
                switch (context.kind()) {
                    case CONFIG -> "the agent rejected the configuration";
                    case VERSION, SUPERVISOR, UPDATER, CONNECTION, SECRETS ->
                            "the updater could not install the version";
                };
        return failed(context, target, refusal(context), withError(text, error));
    }

    static TargetReason refusal(DecisionContext context) {
        return switch (context.kind()) {
            case CONFIG -> TargetReason.CONFIG_FAILED;
            case VERSION, SUPERVISOR, UPDATER, CONNECTION, SECRETS -> TargetReason.INSTALL_FAILED;
        };
    }

    /** A failure of the change, unless the agent was unhealthy already when it was offered it. */
    static Becomes failed(
            DecisionContext context, RolloutTarget target, TargetReason reason, String message) {
        RolloutTarget.State end =
                isExcused(target.observations().before(), reason)
                        ? target.state()
                                .ended(
                                        TargetStatus.SKIPPED,
                                        TargetReason.UNHEALTHY_BEFORE.text(),
                                        "the agent was unhealthy before the change; " + message,
                                        context.now())
                        : target.state()
                                .ended(TargetStatus.FAILED, reason.text(), message, context.now());
        return new Becomes(end, target.observations());
    }

    /** Whether the fault that the agent had before explains this result with any change. */
    private static boolean isExcused(Before before, TargetReason reason) {
        return switch (reason) {
            case CONFIG_FAILED -> before == Before.REJECTING;
            case APPLY_TIMEOUT, INSTALL_FAILED, UNHEALTHY, CRASH_LOOP -> before.isFaulty();
            case OFFLINE,
                    RUNNING_DIFFERS,
                    DATA_FLOW,
                    UNPROVEN,
                    EXECUTOR,
                    UPDATER,
                    NOT_ELIGIBLE,
                    UNHEALTHY_BEFORE,
                    AGENT_DELETED,
                    FLEET_CHANGED,
                    NOT_CONFIGURED,
                    ABORTED,
                    SUPERSEDED,
                    ROLLBACK,
                    NOTHING_BEFORE,
                    KEEPS_MASKING ->
                    false;
        };
    }

    /**
     * Of an error with a log or from validate_config only the cause is kept; the agent's events
     * have all of it.
     */
    static String withError(String text, String error) {
        boolean isWrapped =
                error.strip().contains("\n")
                        || error.startsWith("configuration validation failed: ");
        String shown = isWrapped ? ShortCause.of(error) : error;
        return shown.isBlank() ? text : text + ": " + shown;
    }

    private static String tooLate(DecisionContext context, AgentView agent, String to) {
        String timeout = GoDuration.format(context.policy().timing().applyTimeout());
        String text =
                switch (context.kind()) {
                    case CONFIG ->
                            "the agent did not apply the configuration within "
                                    + timeout
                                    + (TargetRefMatcher.isValidationTimeout(agent)
                                            ? "; its validation timed out, so give the host more CPU and memory"
                                            : "");
                    case VERSION ->
                            "the collector did not report %s within %s; it reports %s"
                                    .formatted(to, timeout, shown(agent, to));
                    case SUPERVISOR, UPDATER, CONNECTION, SECRETS ->
                            "the updater did not report %s %s as installed within %s"
                                    .formatted(context.kind().text(), to, timeout);
                };
        return text
                + (agent.link().online()
                        ? updaterDisagrees(context, agent, to)
                        : "; it is not connected");
    }

    /**
     * An addition to a message, if the updater says that it has installed a version that its
     * connected collector does not run. Empty otherwise.
     */
    static String updaterDisagrees(DecisionContext context, AgentView agent, String version) {
        boolean isInstalled =
                agent.updater()
                                .flatMap(UpdaterView::installation)
                                .map(UpdaterView.Installation::state)
                                .filter(state -> state.status() == PackageReport.Status.INSTALLED)
                                .filter(state ->
                                        TargetRefMatcher.isVersionOf(state.version(), version))
                                .isPresent()
                        && VersionRef.parse(version)
                                .distribution()
                                .map(agent.running().build().installed()::equals)
                                .orElse(true);
        if (context.kind() != RolloutKind.VERSION || !isInstalled || !agent.link().online()) {
            return "";
        }
        return ("; the updater reports %s as installed and will not install it again, but the"
                        + " collector reports %s: check which binary the supervisor starts")
                .formatted(version, shown(agent, version));
    }

    /** What the agent runs, as precisely as the reference that it is compared with. */
    private static String shown(AgentView agent, String reference) {
        String version = agent.running().version();
        if (version.isEmpty()) {
            return "no version";
        }
        return VersionRef.parse(reference).distribution().isPresent()
                ? VersionRef.of(agent.running().build().distribution(), version)
                : version;
    }

    static Instant latest(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
