package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope.Part;
import dev.myriarch.delivery.rollout.analysis.scope.DistinctChanges;
import dev.myriarch.delivery.rollout.analysis.series.AgentSeries;
import dev.myriarch.delivery.rollout.analysis.source.AnalysisSource;
import dev.myriarch.delivery.rollout.analysis.source.AnalyzedTarget;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.Analysis.Doubt.Cause;
import dev.myriarch.delivery.rollout.check.StartPermit;
import dev.myriarch.delivery.rollout.flow.FlowFinding.Outcome;
import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides which waiting targets may start. Each distinct change goes to one host first. While a
 * part of it is unproven, further hosts with traffic through that part go one at a time. Confined
 * to one round.
 *
 * @param proven {@link #key}s, with those of this round
 * @param undecided changes with a started target that has no judgement that counts yet
 */
record TrialHosts(
        RoundInput round,
        AnalysisSource source,
        DistinctChanges changes,
        Tally tally,
        Set<String> proven,
        Set<String> undecided) {

    /** Hosts that may fail to show a part, or be skipped, before the rollout gives it up. */
    private static final int MAX_TRIES = 3;

    /** Targets of proven changes that are released by name while another change is being tried. */
    private static final int MAX_RELEASED = 500;

    /** Keeps the stored analysis small when every host has components with names of its own. */
    static final int MAX_PROVEN = 2_000;

    /** Intervals in which the first host of a change is enough for a finding. */
    private static final int AHEAD = 20;

    private static final int PAGE = 200;
    private static final int MAX_UNPROVEN = 20;

    /** The part that says that a change has run on a host without a finding. */
    static final String TRIED = "";

    static String key(String change, String part) {
        return change + " " + part;
    }

    /**
     * A proof releases further hosts only while an agent still runs the change and reports, or once
     * the rollout has completed with it. One good moment of one agent proves no part that most
     * agents contradict.
     */
    void withdrawUnbacked(List<AnalyzedTarget> targets) {
        proven.removeIf(tally::isContradicted);
        Set<String> completed =
                targets.stream()
                        .filter(AnalyzedTarget::isEarlier)
                        .map(each -> changes.of(each.configs()).key())
                        .collect(Collectors.toSet());
        targets.stream()
                .filter(AnalyzedTarget::isWaiting)
                .map(each -> changes.of(each.configs()).key())
                .distinct()
                .filter(change -> !tally.isReporting(change) && !completed.contains(change))
                .forEach(change -> proven.removeIf(each -> each.startsWith(key(change, TRIED))));
    }

    /**
     * Of each change, the host that had it for some intervals before any other, while that is
     * recent. A longer wave leaves the others time to show the same.
     */
    static Set<AgentId> ahead(
            RoundInput round, DistinctChanges changes, List<AnalyzedTarget> targets) {
        return targets.stream()
                .filter(each -> each.state().startedAt().isPresent())
                .sorted(Comparator.comparing(AnalyzedTarget::startedAt))
                .collect(Collectors.groupingBy(each -> changes.of(each.configs()).key()))
                .values()
                .stream()
                .filter(hosts ->
                        hosts.size() == 1
                                || hosts.getFirst()
                                        .startedAt()
                                        .plus(round.intervals(Judge.EVIDENCE - 1))
                                        .isBefore(hosts.get(1).startedAt()))
                .map(List::getFirst)
                .filter(first ->
                        round.now().isBefore(first.startedAt().plus(round.intervals(AHEAD))))
                .map(AnalyzedTarget::agent)
                .collect(Collectors.toSet());
    }

    StartPermit release(List<AnalyzedTarget> targets) {
        StartPermit previous = round.previous().release();
        if (round.wave() <= previous.throughWave()) {
            return previous;
        }
        if (round.settings().mode() != RoundInput.Mode.ONE_FIRST) {
            return StartPermit.through(round.wave(), round.now());
        }
        Set<AgentId> permitted = new HashSet<>();
        List<AnalyzedTarget> free = new ArrayList<>();
        boolean isOpen = true;
        for (Map.Entry<String, List<AnalyzedTarget>> change :
                byChange(targets, round.wave()).entrySet()) {
            List<AnalyzedTarget> waiting =
                    change.getValue().stream().filter(AnalyzedTarget::isWaiting).toList();
            Optional<List<AnalyzedTarget>> candidates =
                    candidates(change.getKey(), change.getValue(), waiting);
            if (candidates.isEmpty()) {
                free.addAll(available(waiting));
            } else {
                isOpen = false;
                choose(candidates.get()).ifPresent(permitted::add);
            }
        }
        if (isOpen) {
            return StartPermit.through(round.wave(), round.now());
        }
        Instant since = previous.agents().containsAll(permitted) ? previous.since() : round.now();
        free.stream().limit(MAX_RELEASED).forEach(each -> permitted.add(each.agent()));
        return new StartPermit(previous.throughWave(), permitted, since, failedTrial(targets));
    }

    /**
     * The failure threshold counts all hosts of a wave, so it misses a change that only a few of
     * them get.
     */
    private Optional<Integer> failedTrial(List<AnalyzedTarget> targets) {
        Map<String, List<AnalyzedTarget>> all = byChange(targets, round.wave());
        return all.entrySet().stream()
                .filter(each -> all.size() > 1 && !proven.contains(key(each.getKey(), TRIED)))
                .map(Map.Entry::getValue)
                .filter(members -> members.stream().anyMatch(AnalyzedTarget::isWaiting))
                .flatMap(List::stream)
                .filter(each -> each.status() == TargetStatus.FAILED)
                .map(AnalyzedTarget::wave)
                .max(Comparator.naturalOrder());
    }

    private Map<String, List<AnalyzedTarget>> byChange(
            List<AnalyzedTarget> targets, int throughWave) {
        return targets.stream()
                .filter(each -> each.wave() <= throughWave)
                .collect(
                        Collectors.groupingBy(
                                each -> changes.of(each.configs()).key(),
                                TreeMap::new,
                                Collectors.toList()));
    }

    /**
     * The hosts of which one is to go next: none while one is under way, and empty if the change
     * needs no further host on its own.
     */
    private Optional<List<AnalyzedTarget>> candidates(
            String change, List<AnalyzedTarget> members, List<AnalyzedTarget> waiting) {
        boolean isTried =
                proven.contains(key(change, TRIED))
                        || members.stream()
                                        .filter(each ->
                                                each.status() == TargetStatus.SKIPPED
                                                        && each.state().startedAt().isPresent())
                                        .count()
                                >= MAX_TRIES;
        if (waiting.isEmpty()) {
            return Optional.empty();
        }
        List<AnalyzedTarget> available =
                isTried ? available(waiting) : retriedIfAny(available(waiting));
        boolean isBusy = undecided.contains(change);
        if (isBusy && !isTried) {
            return Optional.of(List.of());
        }
        if (!isTried && available.isEmpty()) {
            // A host that keeps crashing may be connected only between two rounds.
            return Optional.of(
                    waiting.stream()
                            .filter(each ->
                                    each.status() == TargetStatus.PENDING
                                            && !each.presence().isReplaced())
                            .toList());
        }
        long wentAlone =
                members.stream()
                        .filter(each ->
                                each.wave() > round.previous().release().throughWave()
                                        && !each.isWaiting()
                                        && each.state().startedAt().isPresent())
                        .count();
        boolean hasSuccess =
                members.stream().anyMatch(each -> each.status() == TargetStatus.SUCCEEDED);
        if (hasSuccess && !isBusy && wentAlone > MAX_TRIES) {
            return Optional.empty();
        }
        List<AnalyzedTarget> capable = capable(change, available);
        if (isTried && capable.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(isBusy ? List.of() : capable.isEmpty() ? available : capable);
    }

    /** Otherwise each retry could give a change that has worked nowhere to one more host. */
    private static List<AnalyzedTarget> retriedIfAny(List<AnalyzedTarget> available) {
        List<AnalyzedTarget> retried =
                available.stream().filter(each -> each.state().attempt() > 0).toList();
        return retried.isEmpty() ? available : retried;
    }

    /** A target that waits for a maintenance window would hold up those whose window is open. */
    private static List<AnalyzedTarget> available(List<AnalyzedTarget> waiting) {
        return waiting.stream()
                .filter(each -> each.presence().isOnline() && each.status() == TargetStatus.PENDING)
                .sorted(Comparator.comparing(each -> !each.presence().needsFix()))
                .toList();
    }

    /**
     * Of the first page of targets that has any, those with traffic for the most unproven parts.
     */
    private List<AnalyzedTarget> capable(String change, List<AnalyzedTarget> waiting) {
        List<AnalyzedTarget> open =
                waiting.stream().filter(each -> !wanted(change, each).isEmpty()).toList();
        for (List<AnalyzedTarget> page :
                open.stream().gather(Gatherers.windowFixed(PAGE)).toList()) {
            Map<AgentId, AgentFlow> flows =
                    source.flows(page.stream().map(AnalyzedTarget::agent).toList());
            Map<AnalyzedTarget, Long> parts = new LinkedHashMap<>();
            for (AnalyzedTarget each : page) {
                AgentSeries reports = AgentSeries.ofLastProcess(flows.get(each.agent()));
                ChangeScope scope = changes.of(each.configs()).scope();
                parts.put(
                        each,
                        wanted(change, each).stream()
                                .filter(part -> scope.canShow(part, reports))
                                .count());
            }
            // A host that needs a fix has lost its traffic, and is the one to show that it returns.
            List<AnalyzedTarget> capable =
                    page.stream()
                            .filter(each ->
                                    parts.getOrDefault(each, 0L) > 0
                                            || (each.presence().needsFix()
                                                    && !proven.contains(key(change, TRIED))))
                            .sorted(
                                    Comparator.comparing((AnalyzedTarget each) ->
                                                    !each.presence().needsFix())
                                            .thenComparingLong(
                                                    each -> -parts.getOrDefault(each, 0L)))
                            .toList();
            if (!capable.isEmpty()) {
                return capable;
            }
        }
        return List.of();
    }

    private List<Part> wanted(String change, AnalyzedTarget target) {
        return changes.of(target.configs()).scope().parts().stream()
                .filter(part -> !proven.contains(key(change, part.name())))
                .filter(part -> tally.misses(key(change, part.name())) < MAX_TRIES)
                .toList();
    }

    /**
     * A host that has not started after an interval waits for something else, so the next one goes.
     */
    private Optional<AgentId> choose(List<AnalyzedTarget> candidates) {
        StartPermit previous = round.previous().release();
        List<AgentId> agents =
                withoutBacklog(candidates.stream().map(AnalyzedTarget::agent).toList());
        int chosen =
                IntStream.range(0, agents.size())
                        .filter(index -> previous.agents().contains(agents.get(index)))
                        .findFirst()
                        .orElse(-1);
        boolean stays =
                chosen >= 0 && round.now().isBefore(previous.since().plus(round.intervals(2)));
        return agents.isEmpty()
                ? Optional.empty()
                : Optional.of(agents.get(stays ? chosen : (chosen + 1) % agents.size()));
    }

    /** Of the first page that has any, the hosts that no backlog delays; otherwise all. */
    private List<AgentId> withoutBacklog(List<AgentId> agents) {
        for (List<AgentId> page : agents.stream().gather(Gatherers.windowFixed(PAGE)).toList()) {
            Set<AgentId> held = source.held(page, round.now());
            if (held.size() < page.size()) {
                return page.stream().filter(each -> !held.contains(each)).toList();
            }
        }
        return agents;
    }

    /**
     * A part that no agent has shown to work.
     *
     * @param isFinal no waiting target of any wave is going to show it; known only if the policy
     *     asks
     */
    record Unproven(String part, String text, boolean isFinal, Cause cause) {
        Unproven(String part, String text, boolean isFinal) {
            this(part, text, isFinal, Cause.OTHER);
        }

        static Unproven declaredIdle(String part) {
            return new Unproven(
                    part,
                    part + ": no traffic yet; its source is declared as possibly idle",
                    false,
                    Cause.DECLARED_IDLE);
        }

        Analysis.Doubt doubt() {
            return new Analysis.Doubt(Optional.of(part), text, cause);
        }
    }

    List<Unproven> unproven(List<AnalyzedTarget> targets) {
        Map<String, Unproven> all = new TreeMap<>();
        Map<String, Unproven> idle = new TreeMap<>();
        List<AnalyzedTarget> changed =
                targets.stream()
                        .filter(each ->
                                each.status() == TargetStatus.SUCCEEDED || each.runsChange())
                        .toList();
        byChange(changed, Integer.MAX_VALUE)
                .forEach((change, members) -> {
                    boolean isUnheard =
                            !tally.isReporting(change)
                                    && !undecided.contains(change)
                                    && members.stream().noneMatch(AnalyzedTarget::isEarlier);
                    List<String> parts =
                            proven.contains(key(change, TRIED)) || isUnheard
                                    ? unprovenParts(change, members)
                                    : List.of();
                    boolean isFinal =
                            !parts.isEmpty()
                                    && round.rules().pausesIfInconclusive()
                                    && isFinal(change, targets);
                    for (String part : parts) {
                        if (isIdleAsDeclared(change, part, targets, members) && !isUnheard) {
                            idle.put(part, Unproven.declaredIdle(part));
                            continue;
                        }
                        Optional<Judgement.Doubt> doubt = tally.reason(key(change, part));
                        String reason =
                                doubt.map(each -> each.group().text())
                                        .orElseGet(() ->
                                                isUnheard
                                                        ? "no changed agent reports"
                                                        : noTraffic(change, targets));
                        Cause cause =
                                doubt.filter(Judgement.Doubt::lacksBaseline).isPresent()
                                        ? Cause.NO_BASELINE
                                        : Cause.OTHER;
                        all.putIfAbsent(
                                part, new Unproven(part, part + ": " + reason, isFinal, cause));
                    }
                });
        idle.keySet().removeAll(all.keySet());
        return Stream.concat(
                        untried(targets),
                        Stream.concat(all.values().stream(), idle.values().stream()))
                .limit(MAX_UNPROVEN)
                .toList();
    }

    /**
     * Whether the part only lacks traffic that it is declared not to need. False once an agent has
     * failed, which may be the one with traffic. For earlier targets, which the tally lacks, the
     * last round's result counts.
     */
    private boolean isIdleAsDeclared(
            String change,
            String part,
            List<AnalyzedTarget> targets,
            List<AnalyzedTarget> members) {
        boolean wasIdle =
                members.stream().allMatch(AnalyzedTarget::isEarlier)
                        && round.previous().doubts().stream()
                                .anyMatch(each ->
                                        each.isDeclaredIdle()
                                                && each.part().equals(Optional.of(part)));
        return (wasIdle || tally.isIdleAsDeclared(key(change, part)))
                && !hasFailed(change, targets);
    }

    private boolean hasFailed(String change, List<AnalyzedTarget> targets) {
        return targets.stream()
                .anyMatch(each ->
                        each.status() == TargetStatus.FAILED
                                && changes.of(each.configs()).key().equals(change));
    }

    /** The changes whose agents were all skipped or have failed, while another has succeeded. */
    private Stream<Unproven> untried(List<AnalyzedTarget> targets) {
        if (targets.stream().noneMatch(each -> each.status() == TargetStatus.SUCCEEDED)) {
            return Stream.empty();
        }
        List<AnalyzedTarget> present =
                targets.stream()
                        .filter(each -> each.status() != TargetStatus.CANCELLED)
                        .filter(each ->
                                each.status() == TargetStatus.SUCCEEDED
                                        || !each.presence().isReplaced())
                        .toList();
        return byChange(present, Integer.MAX_VALUE).values().stream()
                .filter(members ->
                        members.stream()
                                .map(AnalyzedTarget::status)
                                .allMatch(each ->
                                        each == TargetStatus.SKIPPED
                                                || each == TargetStatus.FAILED))
                .map(members -> "the change for hosts like " + members.getFirst().host())
                .map(part ->
                        new Unproven(
                                part,
                                part + ": they were all skipped or have failed",
                                round.rules().pausesIfInconclusive()));
    }

    /** A regression that was closed stays a doubt when a retry reopens the rollout. */
    List<Analysis.Doubt> doubts(List<Unproven> unproven) {
        return Stream.concat(
                        round.previous().doubts().stream().filter(each -> each.part().isEmpty()),
                        unproven.stream().map(Unproven::doubt))
                .toList();
    }

    private String noTraffic(String change, List<AnalyzedTarget> targets) {
        if (undecided.contains(change)) {
            return "no changed agent has shown yet that it works";
        }
        return hasFailed(change, targets)
                ? "the changed agents have failed, or had no traffic for it"
                : Analysis.NO_TRAFFIC;
    }

    /** A version touches every part, also those that a fleet does not use: they are left out. */
    private List<String> unprovenParts(String change, List<AnalyzedTarget> members) {
        List<ChangeScope> scopes =
                members.stream()
                        .filter(each ->
                                proven.size() < MAX_PROVEN
                                        || !each.outcome().equals(Optional.of(Outcome.PASSED)))
                        .map(each -> changes.of(each.configs()))
                        .distinct()
                        .map(DistinctChanges.Distinct::scope)
                        .toList();
        List<String> parts =
                scopes.stream()
                        .flatMap(scope -> scope.parts().stream())
                        .map(Part::name)
                        .distinct()
                        .toList();
        boolean listsIdle =
                scopes.stream().noneMatch(scope -> scope.kind() == ChangeScope.Kind.PROCESS)
                        || parts.stream().noneMatch(part -> proven.contains(key(change, part)));
        return parts.stream()
                .filter(part -> !proven.contains(key(change, part)))
                .filter(part ->
                        listsIdle
                                || tally.misses(key(change, part)) > 0
                                || wasMissed(part, members))
                .toList();
    }

    /** Earlier targets are not judged again, so the tally lacks their misses. */
    private boolean wasMissed(String part, List<AnalyzedTarget> members) {
        return round.previous().doubts().stream()
                        .anyMatch(each -> each.part().equals(Optional.of(part)))
                && members.stream().anyMatch(AnalyzedTarget::isEarlier);
    }

    private boolean isFinal(String change, List<AnalyzedTarget> targets) {
        List<AnalyzedTarget> waiting =
                targets.stream()
                        .filter(each -> each.isWaiting() && each.presence().isOnline())
                        .filter(each -> changes.of(each.configs()).key().equals(change))
                        .toList();
        return !undecided.contains(change) && capable(change, waiting).isEmpty();
    }
}
