package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.Symptom.Grade;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.CheckResult;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.delivery.rollout.flow.FlowSummary;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Sums the judgements of any number of agents. Its size does not depend on their number, and two
 * tallies add up. Not thread-safe.
 */
final class Tally {
    /** Keeps the stored analysis small, whatever agents report. */
    private static final int MAX_SUBJECTS = 200;

    private final Map<Cohort, Members> cohorts = new HashMap<>();
    private final Map<Key, CheckFinding> certain = new LinkedHashMap<>();
    private final Set<Subject> undecided = new HashSet<>();
    private final Set<Integer> unheardWaves = new HashSet<>();
    private final Map<Integer, FlowSummary.Sum> summaries = new HashMap<>();
    private final Map<String, Integer> misses = new HashMap<>();
    private final Map<String, String> reasons = new HashMap<>();
    private int judged;
    private int young;
    private int suspected;

    /** The agents of one wave with one distinct change. */
    record Cohort(int wave, String change) {}

    private record Key(Cohort cohort, Subject subject) {}

    /** How many agents could show a symptom: at all, and of each component. */
    private static final class Members {
        private int agents;
        private final Map<ComponentSignal, Integer> withTraffic = new HashMap<>();
    }

    void add(Cohort cohort, Observation seen, Judgement judgement) {
        boolean isPending = judgement.result() == CheckResult.PENDING;
        judged += isPending ? 0 : 1;
        young +=
                judgement.result() != CheckResult.FAILED && (isPending || judgement.isYoung())
                        ? 1
                        : 0;
        suspected += judgement.result() != CheckResult.FAILED && judgement.isSuspected() ? 1 : 0;
        if (judgement.isYoung() || judgement.isSilent()) {
            unheardWaves.add(cohort.wave());
        } else {
            Members members = cohorts.computeIfAbsent(cohort, _ -> new Members());
            members.agents++;
            for (ChangeScope.Endpoint endpoint : seen.scope().endpoints()) {
                if (seen.before().hasTraffic(endpoint.keys())) {
                    members.withTraffic.merge(endpoint.name(), 1, Integer::sum);
                }
            }
        }
        for (Symptom symptom : judgement.symptoms()) {
            boolean isUndecided =
                    symptom.grade() == Grade.SUSPECTED || symptom.grade() == Grade.UNCLEAR;
            if (isUndecided && undecided.size() < MAX_SUBJECTS) {
                undecided.add(family(symptom.subject()));
            }
        }
        if (!isPending) {
            judgement
                    .missed()
                    .forEach(part ->
                            misses.merge(Provers.key(cohort.change(), part), 1, Integer::sum));
        }
        if (judgement.result() == CheckResult.INCONCLUSIVE) {
            reasons.putIfAbsent(cohort.change(), judgement.summary().text());
        }
    }

    /**
     * @param finding of one agent; only the first one of a subject needs its figures
     */
    void addCertain(Cohort cohort, Subject subject, Function<Boolean, CheckFinding> finding) {
        Key key = new Key(cohort, subject);
        if (certain.size() < MAX_SUBJECTS || certain.containsKey(key)) {
            certain.merge(key, finding.apply(!certain.containsKey(key)), CheckFinding::plus);
        }
    }

    /** An agent of the wave is not connected, so the findings of the wave cannot end. */
    void addUnheard(int wave) {
        unheardWaves.add(wave);
    }

    void addSummary(int wave, FlowSummary summary) {
        summaries.computeIfAbsent(wave, _ -> new FlowSummary.Sum()).add(summary);
    }

    void addAll(Tally other) {
        other.cohorts.forEach((cohort, theirs) -> {
            Members members = cohorts.computeIfAbsent(cohort, _ -> new Members());
            members.agents += theirs.agents;
            theirs.withTraffic.forEach(
                    (key, agents) -> members.withTraffic.merge(key, agents, Integer::sum));
        });
        other.certain.forEach((key, finding) -> certain.merge(key, finding, CheckFinding::plus));
        undecided.addAll(other.undecided);
        unheardWaves.addAll(other.unheardWaves);
        other.summaries.forEach((wave, sum) -> addSummary(wave, sum.summary()));
        other.misses.forEach((part, agents) -> misses.merge(part, agents, Integer::sum));
        other.reasons.forEach(reasons::putIfAbsent);
        judged += other.judged;
        young += other.young;
        suspected += other.suspected;
    }

    /** What enough agents of a cohort show; fewer are hosts with troubles of their own. */
    List<CheckFinding> raised() {
        Map<Subject, CheckFinding> findings = new LinkedHashMap<>();
        certain.forEach((key, finding) -> {
            if (finding.extent().agents() >= ControlGroup.COMMON * comparable(key)) {
                findings.merge(key.subject(), finding, CheckFinding::plus);
            }
        });
        return List.copyOf(findings.values());
    }

    private int comparable(Key key) {
        Members members = cohorts.getOrDefault(key.cohort(), new Members());
        Subject subject = key.subject();
        return subject.component()
                .flatMap(component ->
                        subject.signal().map(signal -> new ComponentSignal(component, signal)))
                .map(members.withTraffic::get)
                .orElse(members.agents);
    }

    /** Whether the reports show that the cause of an earlier finding has gone away. */
    boolean hasEnded(CheckFinding earlier) {
        int wave = earlier.extent().wave();
        boolean isHeard =
                !unheardWaves.contains(wave)
                        || cohorts.keySet().stream().anyMatch(each -> each.wave() == wave);
        return isHeard && !undecided.contains(family(earlier.subject()));
    }

    /** A series that had vanished and is now too low has not recovered. */
    static Subject family(Subject subject) {
        return subject.code().isVolumeDrop() || subject.code() == FindingCode.OUTPUT_ROSE
                ? new Subject(
                        FindingCode.VANISHED,
                        subject.component(),
                        subject.signal(),
                        subject.detail())
                : subject;
    }

    Map<Integer, FlowSummary> summaries() {
        return summaries.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().summary()));
    }

    /** Agents that had traffic for a part, by {@link Provers#key}, and have not shown it. */
    int misses(String part) {
        return misses.getOrDefault(part, 0);
    }

    /** Why an agent with this change proved nothing. */
    Optional<String> reason(String change) {
        return Optional.ofNullable(reasons.get(change));
    }

    int judged() {
        return judged;
    }

    int young() {
        return young;
    }

    int suspected() {
        return suspected;
    }
}
