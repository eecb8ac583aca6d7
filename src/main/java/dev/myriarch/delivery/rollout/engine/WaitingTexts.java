package dev.myriarch.delivery.rollout.engine;

import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.NewerVersionApproval;
import dev.myriarch.delivery.rollout.OperatorPause;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.Waiting;
import dev.myriarch.delivery.rollout.Waiting.Code;
import dev.myriarch.delivery.rollout.WaveStatus;
import dev.myriarch.delivery.rollout.backlog.Backlog;
import dev.myriarch.delivery.rollout.decision.DecisionContext;
import dev.myriarch.delivery.rollout.decision.TargetView;
import dev.myriarch.delivery.rollout.decision.Verdict;
import dev.myriarch.delivery.rollout.decision.Verdict.Hold;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.delivery.rollout.policy.Zones;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.SiteLimit;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.platform.domain.TimeZones;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Says a wait in words. */
final class WaitingTexts {
    private static final DateTimeFormatter LOCAL =
            DateTimeFormatter.ofPattern("EEE d MMM HH:mm", Locale.ENGLISH);

    private WaitingTexts() {}

    static Waiting target(DecisionContext context, TargetView view, Hold hold) {
        boolean isStarted = view.target().state().status().isRunning();
        boolean isOpen =
                hold.until().equals(Verdict.NEVER)
                        || hold.code() == Code.MERGE
                        || hold.code() == Code.CONCURRENCY
                        || hold.code() == Code.OTHER_ROLLOUT
                        || hold.code() == Code.SECRET
                        || hold.code() == Code.BACKLOG
                        || hold.code() == Code.EXPORTER;
        Optional<Instant> until = isOpen ? Optional.empty() : Optional.of(hold.until());
        return new Waiting(
                hold.code(),
                text(context, view, hold.code()),
                hold.since(),
                until,
                next(context, view, hold, isStarted));
    }

    static String text(DecisionContext context, TargetView view, Code code) {
        PolicySnapshot policy = context.policy();
        return switch (code) {
            case APPROVAL -> "the wave is awaiting approval";
            case WINDOW ->
                    zone(context, view).isEmpty() && hasAgentWindow(policy)
                            ? unknownZone(view)
                            : "no maintenance window is open for the host";
            case FREEZE -> "changes are frozen: " + freeze(context, view);
            case OFFLINE -> "the agent is not connected";
            case CONCURRENCY ->
                    policy.gates().oneAtATime()
                            ? "the policy restarts one agent of the fleet at a time"
                            : "the policy allows %d agents to change at once"
                                    .formatted(policy.maxConcurrent());
            case SITE_LIMIT ->
                    "the policy allows %d agents per site to change at once"
                            .formatted(policy.gates().siteLimit().map(SiteLimit::limit).orElse(0));
            case OTHER_ROLLOUT ->
                    "another rollout of the fleet, a tap or a debug log is changing the agent, or its host gets secrets first";
            case BACKLOG -> backlog(view);
            case EXPORTER -> view.exporterWait().orElseThrow().text();
            case SECRET -> view.secretWait().orElseThrow();
            case APPLYING ->
                    switch (context.kind()) {
                        case CONFIG ->
                                context.rollout().isRestart()
                                        ? "the collector has not reported its restart yet"
                                        : unconfirmed(context, view);
                        case VERSION, SUPERVISOR, UPDATER, CONNECTION, SECRETS ->
                                "the agent has not reported the new version yet"
                                        + updaterDisagrees(context, view);
                    };
            case HEALTH_WAIT -> "verifying health";
            case RUNNING_PROOF -> "the agent is not running the desired configuration yet";
            case RECONNECT -> reconnect(view);
            case ARTIFACT -> reason(view, "the package is being fetched");
            case EXECUTOR -> reason(view, "the executor has not responded yet");
            case MERGE -> reason(view, "a merge request is open");
            case UPDATER_OFFLINE -> "the host's updater is not connected";
            case NO_UPDATER -> "no updater is linked to the collector";
            case WAVE -> "earlier waves have not finished";
            case CHECK -> check(context, view.target());
            case OPERATOR -> "the rollout is stopped";
            case OUTDATED -> "the agent is now assigned another configuration";
            case LEADER -> "there is no leader";
            case READ_ONLY -> "an administrator has stopped all changes";
        };
    }

    private static String unconfirmed(DecisionContext context, TargetView view) {
        if (view.target().state().status() == TargetStatus.VERIFYING
                && view.agent().filter(WorkloadRules::isWorkload).isPresent()) {
            return "the Bridge has not reported that the workload's pods are replaced and ready";
        }
        return ApplyRules.awaitsValidationRetry(context, view)
                ? "the validation of the configuration timed out on %s; give the host more CPU and memory"
                        .formatted(host(view))
                : "the agent has not confirmed the offer yet";
    }

    private static String host(TargetView view) {
        String name = view.target().hostName();
        return name.isEmpty() ? view.target().agent().toString() : name;
    }

    private static String backlog(TargetView view) {
        String host = host(view);
        Backlog backlog = view.backlog().orElseThrow();
        return backlog.isUnknown()
                ? host + " was offline, and has yet to report whether a restart would lose data"
                : "restarting %s would lose %s".formatted(host, backlog.text());
    }

    private static String check(DecisionContext context, RolloutTarget target) {
        if (!target.state().status().isRunning()) {
            return "the canary analysis has yet to release this host; it tries each change on one host first";
        }
        return target.observations().isSuspect()
                        && AnalysisSteps.isPausedForFindings(context.rollout())
                ? "waiting for a decision on a finding"
                : "checking the data flow with the change";
    }

    private static String updaterDisagrees(DecisionContext context, TargetView view) {
        RolloutTarget target = view.target();
        String wanted =
                RollbackRules.isRollingBack(target) ? target.refs().from() : target.refs().to();
        return view.agent()
                .map(agent -> ApplyRules.updaterDisagrees(context, agent, wanted))
                .orElse("");
    }

    private static String reason(TargetView view, String otherwise) {
        String message = view.target().lastAnswer();
        return message.isEmpty() ? otherwise : message;
    }

    private static String next(
            DecisionContext context, TargetView view, Hold hold, boolean isStarted) {
        return switch (hold.code()) {
            case APPROVAL -> "an operator approves the wave";
            case WINDOW, FREEZE -> opens(context, view, hold.until());
            case OFFLINE, RECONNECT ->
                    TargetStarter.isConnected(view)
                            ? "the server has its current reports"
                            : "it connects, or the target " + (isStarted ? "fails" : "is skipped");
            case CONCURRENCY, SITE_LIMIT -> "an agent in progress finishes";
            case OTHER_ROLLOUT ->
                    "the agent finishes in that rollout, the tap or debug log ends, or the host has its secrets";
            case BACKLOG -> "the backend accepts the data";
            case EXPORTER -> view.exporterWait().orElseThrow().next();
            case SECRET -> "the host gets the secret";
            case APPLYING -> "it confirms, or the target fails";
            case HEALTH_WAIT, RUNNING_PROOF ->
                    "the agent stays healthy for the bake time, or fails";
            case ARTIFACT, EXECUTOR -> "the executor starts the update";
            case MERGE -> "a reviewer merges it, or closes it, which fails the target";
            case UPDATER_OFFLINE, NO_UPDATER ->
                    context.kind().isHostPackage()
                            ? "the updater connects, or the target is skipped"
                            : "the updater connects, or the target fails";
            case WAVE -> "every agent in those waves finishes";
            case CHECK ->
                    AnalysisSteps.stalled(context)
                            .orElse(
                                    isStarted
                                            ? "its next reports decide"
                                            : "that host passes the data flow check");
            case OPERATOR -> endOfStop(context.rollout());
            case OUTDATED -> "a new rollout replaces this one";
            case LEADER -> "a replica becomes leader, usually within seconds";
            case READ_ONLY -> "an administrator allows changes again";
        };
    }

    private static String freeze(DecisionContext context, TargetView view) {
        return context.startTime(timezone(view)).freeze();
    }

    private static String timezone(TargetView view) {
        return view.agent().map(agent -> agent.place().timezone()).orElse("");
    }

    private static Optional<ZoneId> zone(DecisionContext context, TargetView view) {
        return Zones.of(timezone(view), context.policy().windows().defaultTimezone());
    }

    private static boolean hasAgentWindow(PolicySnapshot policy) {
        return policy.windows().windows().stream().anyMatch(window -> window.timezone().isEmpty());
    }

    private static String unknownZone(TargetView view) {
        return "the host's time zone \"%s\" is not understood, so its maintenance window is unknown"
                .formatted(Ellipsis.atEnd(timezone(view), 64));
    }

    private static String opens(DecisionContext context, TargetView view, Instant at) {
        if (at.equals(Verdict.NEVER)) {
            return zone(context, view).isPresent()
                    ? "there is no upcoming window"
                    : "its %s is set to %s"
                            .formatted(
                                    context.policy().windows().timezoneAttribute(),
                                    TimeZones.FORMS);
        }
        ZoneId zone = zone(context, view).orElse(ZoneId.of("UTC"));
        return "it may start on " + LOCAL.format(at.atZone(zone)) + " " + zone;
    }

    static Waiting leader(Rollout.State state) {
        return rollout(
                Code.LEADER,
                state,
                "there is no leader, so rollouts are waiting",
                "a replica becomes leader, usually within seconds");
    }

    static Waiting readOnly(Rollout.State state) {
        return rollout(
                Code.READ_ONLY,
                state,
                "an administrator has stopped all changes",
                "an administrator allows changes again");
    }

    static Waiting operator(Rollout rollout) {
        Rollout.State state = rollout.state();
        return rollout(
                Code.OPERATOR, state, OperatorPause.shownReason(rollout), endOfStop(rollout));
    }

    private static String endOfStop(Rollout rollout) {
        return "an operator decides how the rollout continues"
                + (AnalysisSteps.isPausedForFindings(rollout) ? ", or the findings end" : "");
    }

    private static Waiting rollout(Code code, Rollout.State state, String text, String next) {
        return new Waiting(code, text, state.updatedAt(), Optional.empty(), next);
    }

    static Waiting laterWave(Rollout rollout) {
        return new Waiting(
                Code.WAVE,
                Rollout.Wave.label(rollout.state().currentWave(), current(rollout).name())
                        + " has not finished",
                rollout.request().createdAt(),
                Optional.empty(),
                "every agent in the earlier waves finishes");
    }

    private static Rollout.Wave current(Rollout rollout) {
        return rollout.waves().get(rollout.state().currentWave());
    }

    static Waiting approval(Rollout rollout, int wave) {
        Instant since =
                rollout.waves().subList(0, wave).stream()
                        .flatMap(each -> each.finishedAt().stream())
                        .max(Instant::compareTo)
                        .orElse(rollout.request().createdAt());
        return new Waiting(
                Code.APPROVAL,
                Rollout.Wave.label(wave, rollout.waves().get(wave).name())
                        + " is awaiting approval"
                        + NewerVersionApproval.why(rollout)
                        + whyApproval(rollout.waves(), wave)
                        + DataFlowNotes.whyUnchecked(rollout, wave)
                        + rollout.notes().plan().whyCarried(wave),
                since,
                Optional.empty(),
                "an operator with the rollouts:operate permission approves it");
    }

    /** Why a wave awaits an approval that it does not require itself; see {@link WaveSteps}. */
    private static String whyApproval(List<Rollout.Wave> waves, int current) {
        if (waves.get(current).requireApproval()) {
            return "";
        }
        for (int index = current - 1; index >= 0; index--) {
            Rollout.Wave wave = waves.get(index);
            String label = Rollout.Wave.label(index, wave.name());
            if (wave.status() != WaveStatus.SKIPPED) {
                return wave.counts().of(TargetStatus.SUCCEEDED) == 0
                        ? ": no agent succeeded in " + label
                        : "";
            }
            if (wave.requireApproval()) {
                return ": " + label + " requires approval but has no agents";
            }
        }
        return "";
    }

    private static String reconnect(TargetView view) {
        if (TargetStarter.isConnected(view)) {
            return "the server was interrupted, and waits for the agent's current state";
        }
        return view.agent().filter(agent -> agent.link().isLostByServer()).isPresent()
                ? "the server closed the connection and the agent has not reconnected yet"
                : "the connection ended and the agent has not reconnected yet";
    }
}
