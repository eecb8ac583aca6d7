package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.Subject;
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
 * again: one that is offline, deleted or has just restarted shows nothing. Confined to one round.
 */
final class Recovery {
    private final RoundInput round;
    private final List<CheckFinding> open;
    private final Set<AgentId> affected;

    /**
     * Affected agents whose case another mechanism has taken over: the failure threshold or a later
     * rollout.
     */
    private final Set<AgentId> closed = new HashSet<>();

    private final Map<AgentId, Heard> heard = new HashMap<>();

    private record Heard(Observation seen, Judgement judgement) {}

    Recovery(RoundInput round, List<AnalyzedTarget> targets) {
        this.round = round;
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
                .filter(each ->
                        each.status() == TargetStatus.FAILED
                                || (round.isWatch() && each.presence().isReplaced()))
                .forEach(each -> closed.add(each.agent()));
    }

    boolean isAffected(AgentId agent) {
        return affected.contains(agent);
    }

    Set<Subject> openFamilies() {
        return open.stream().map(each -> Tally.family(each.subject())).collect(Collectors.toSet());
    }

    void add(Observation seen, Judgement judgement) {
        if (isAffected(seen.target().agent()) && !judgement.isSilent() && !seen.after().isEmpty()) {
            heard.put(seen.target().agent(), new Heard(seen, judgement));
        }
    }

    /**
     * A finding without affected agents, as about senders, lasts as long as each round raises it.
     */
    boolean hasEnded(CheckFinding finding) {
        List<AgentId> agents = finding.extent().affected();
        List<Heard> reports = agents.stream().filter(heard::containsKey).map(heard::get).toList();
        return closed.containsAll(agents)
                || (reports.stream().noneMatch(each -> mayStillHave(each, finding))
                        && reports.stream().anyMatch(each -> wouldShow(each.seen(), finding)));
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
        return !round.now().isBefore(processStart.plus(needed));
    }
}
