package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.analysis.source.AnalysisSource;
import dev.myriarch.delivery.rollout.analysis.source.AnalyzedTarget;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.DroppingRule;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowHistory;
import dev.myriarch.fleet.dataflow.FlowSample;
import dev.myriarch.platform.domain.AgentId;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which open findings have ended. That takes an affected agent that measures as normal
 * again: one that is offline, deleted, down or has just restarted shows nothing. Confined to one
 * round.
 */
final class Recovery {
    private final RoundInput round;
    private final AnalysisSource source;
    private final List<CheckFinding> open;
    private final Set<AgentId> affected;

    /**
     * Affected agents whose case another mechanism has taken over: the failure threshold or a later
     * rollout.
     */
    private final Set<AgentId> closed = new HashSet<>();

    private final Map<AgentId, Heard> heard = new HashMap<>();

    /** Findings about senders that a changed gateway would cause by now, if it still did. */
    private final Set<Subject> exposed = new HashSet<>();

    /** Whether the change runs on no gateway any more, because their cases are closed. */
    private final boolean areGatewaysClosed;

    private record Heard(Observation seen, Judgement judgement) {}

    Recovery(RoundInput round, AnalysisSource source, List<AnalyzedTarget> targets) {
        this.round = round;
        this.source = source;
        open =
                round.previous().findings().stream()
                        .filter(each ->
                                each.isOpen() && each.severity() != CheckFinding.Severity.FAIL)
                        .toList();
        affected =
                open.stream()
                        .flatMap(each -> each.extent().affected().stream())
                        .collect(Collectors.toSet());
        targets.stream()
                .filter(each -> isAffected(each.agent()))
                .filter(this::isClosed)
                .forEach(each -> closed.add(each.agent()));
        areGatewaysClosed =
                targets.stream().noneMatch(AnalyzedTarget::runsChange)
                        && targets.stream().anyMatch(this::isClosed);
    }

    private boolean isClosed(AnalyzedTarget target) {
        return target.status() == TargetStatus.FAILED
                || (round.isWatch() && target.presence().isReplaced());
    }

    boolean isAffected(AgentId agent) {
        return affected.contains(agent);
    }

    /**
     * Whether the round judges a changed agent. The baseline of an earlier target may be of any
     * age, so it is only watched: for the hour after its own completion, and to end a regression.
     */
    boolean follows(AnalyzedTarget target) {
        return target.presence()
                .completedAt()
                .map(at ->
                        round.isWatch()
                                && (round.now().isBefore(at.plus(Analysis.WATCH))
                                        || isAffected(target.agent())
                                        || open.stream().anyMatch(Recovery::isAboutSenders)))
                .orElse(true);
    }

    Set<Subject> openFamilies() {
        return open.stream().map(each -> Tally.family(each.subject())).collect(Collectors.toSet());
    }

    void add(Observation seen, Judgement judgement) {
        if (judgement.isSilent() || seen.after().isEmpty()) {
            return;
        }
        if (isAffected(seen.target().agent())) {
            heard.put(seen.target().agent(), new Heard(seen, judgement));
        }
        for (CheckFinding each : open) {
            if (isAboutSenders(each)
                    && wouldShow(seen, each)
                    && reportsSteadily(seen.after().samples(), round.intervals(1))) {
                exposed.add(each.subject());
            }
        }
    }

    /**
     * A finding without affected agents, as about a proof, lasts as long as each round raises it.
     */
    boolean hasEnded(CheckFinding finding) {
        if (isClosed(finding)) {
            return true;
        }
        if (isAboutSenders(finding)) {
            return exposed.contains(finding.subject()) && haveSendersRecovered(finding);
        }
        List<AgentId> agents = finding.extent().affected();
        List<Heard> reports = agents.stream().filter(heard::containsKey).map(heard::get).toList();
        return reports.stream().noneMatch(each -> mayStillHave(each, finding))
                && reports.stream().anyMatch(each -> wouldShow(each.seen(), finding));
    }

    /** Whether no agent is left that could show whether its cause has gone away. */
    boolean isClosed(CheckFinding finding) {
        return isAboutSenders(finding)
                ? areGatewaysClosed
                : closed.containsAll(finding.extent().affected());
    }

    private static boolean isAboutSenders(CheckFinding finding) {
        return finding.subject().code() == FindingCode.SENDERS_FAILING;
    }

    /**
     * The server forgets that an agent drops data when it stops reporting, so the reports decide.
     */
    boolean haveSendersRecovered(CheckFinding finding) {
        List<List<FlowSample>> reporting =
                source.flows(finding.extent().affected()).values().stream()
                        .map(AgentFlow::samples)
                        .filter(each ->
                                reportsSteadily(
                                        FlowHistory.lastProcess(each), FlowHistory.interval(each)))
                        .toList();
        return !reporting.isEmpty() && reporting.stream().allMatch(each -> delivers(each, finding));
    }

    private static boolean delivers(List<FlowSample> sender, CheckFinding finding) {
        String fleet = finding.otherFleet().orElseThrow().name();
        return sender.stream()
                .flatMap(each -> each.figures().components().keySet().stream())
                .distinct()
                .filter(key -> key.component().kind() == FlowComponentKind.EXPORTER)
                .filter(key -> Findings.senderSubject(fleet, key).equals(finding.subject()))
                .allMatch(key -> DroppingRule.hasRecovered(key, sender));
    }

    /** Whether the latest reports of a process are current, and have no gap between them. */
    private boolean reportsSteadily(List<FlowSample> process, Duration interval) {
        Instant earliest =
                round.now()
                        .minus(interval.multipliedBy(Judge.EVIDENCE + 1))
                        .minus(Observation.STORE_DELAY);
        return process.size() >= Judge.EVIDENCE
                && !process.get(process.size() - Judge.EVIDENCE).from().isBefore(earliest);
    }

    private static boolean mayStillHave(Heard agent, CheckFinding finding) {
        Subject family = Tally.family(finding.subject());
        return agent.judgement().symptoms().stream()
                .anyMatch(each -> !each.isExcused() && Tally.family(each.subject()).equals(family));
    }

    /**
     * A restart empties memory and queues, so a new process must outlast the time that the fault
     * took.
     */
    private boolean wouldShow(Observation seen, CheckFinding finding) {
        Instant since = finding.extent().since();
        Instant processStart = seen.after().samples().getLast().processStart();
        Instant changedAt = seen.target().verifiedAt();
        boolean isSameProcess = !processStart.isAfter(since) || !processStart.isAfter(changedAt);
        Duration took =
                changedAt.isBefore(since) ? Duration.between(changedAt, since) : Duration.ZERO;
        Duration needed =
                isSameProcess && !seen.target().startedAt().isAfter(since)
                        ? round.intervals(Judge.EVIDENCE)
                        : took.plus(round.intervals(Judge.EVIDENCE + Judge.SUSPICION));
        return seen.isCurrent(round) && !round.now().isBefore(processStart.plus(needed));
    }
}
