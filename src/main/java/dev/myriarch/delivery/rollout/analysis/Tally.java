package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.contents.ContentCoverage;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope;
import dev.myriarch.delivery.rollout.analysis.series.LevelStep;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.CheckResult;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Measurement;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.delivery.rollout.flow.FlowFinding;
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

    /** In a large cohort, so many agents with this share of it are no coincidence. */
    private static final int MANY = 5;

    private static final double MANY_SHARE = 0.05;

    private final Map<Cohort, Members> cohorts = new HashMap<>();
    private final Map<Key, CheckFinding> certain = new LinkedHashMap<>();
    private final Set<String> reporting = new HashSet<>();
    private final Map<Integer, FlowSummary.Sum> summaries = new HashMap<>();
    private final Map<String, Integer> misses = new HashMap<>();
    private final Map<String, Judgement.Doubt> reasons = new HashMap<>();

    /** By {@link TrialHosts#key}: the agents that deviate in a part, less those that show it. */
    private final Map<String, Integer> objections = new HashMap<>();

    /**
     * By {@link TrialHosts#key}: whether every agent declares the part's sources as possibly idle.
     */
    private final Map<String, Boolean> possiblyIdle = new HashMap<>();

    /**
     * The findings that one agent is enough to raise, because a processor's own counts are below
     * its declared range.
     */
    private final Set<Key> belowRange = new HashSet<>();

    /** The agents on which a series is too noisy to judge. */
    private final Map<NoisyKey, Integer> tooNoisy = new HashMap<>();

    private final NoisySteps noisy = new NoisySteps();
    private final HiddenSteps hidden = new HiddenSteps();
    private final HostShares shares = new HostShares();
    private final ContentCoverage contents = new ContentCoverage();
    private int judged;
    private int young;
    private int suspected;

    /**
     * The agents of one wave with one distinct change.
     *
     * @param isAhead the one that went first. A late fault shows on it while the others are healthy
     */
    record Cohort(int wave, String change, boolean isAhead) {}

    private record Key(Cohort cohort, Subject subject) {}

    private record NoisyKey(Cohort cohort, ComponentSignal series) {}

    /** How many agents could show a symptom: at all, and of each component. */
    private static final class Members {
        private int agents;
        private int awaited;
        private final Map<ComponentSignal, Integer> withTraffic = new HashMap<>();
    }

    void add(Cohort cohort, Observation seen, Judgement judgement, RoundInput round) {
        boolean isPending = judgement.result() == CheckResult.PENDING;
        if (judgement.result() != CheckResult.FAILED) {
            noisy.add(cohort.change(), seen, judgement.effects());
            if (!isPending && !judgement.isYoung() && !round.isWatch()) {
                judgement
                        .effects()
                        .hidden()
                        .forEach((series, share) -> addHidden(cohort, series, share));
                shares.add(cohort.change(), seen, round.millis(1));
            }
            if (!isPending) {
                contents.add(
                        seen.target().host(),
                        seen.before().samples(),
                        seen.history(),
                        judgement.symptoms().stream()
                                .filter(each -> !each.isCertain())
                                .map(Symptom::subject)
                                .toList());
            }
        }
        for (ChangeScope.Part part : seen.scope().parts()) {
            if (seen.scope().isAdded(part.receivers())) {
                possiblyIdle.merge(
                        TrialHosts.key(cohort.change(), part.name()),
                        part.receivers().stream().allMatch(seen.expectations()::mayBeIdle),
                        Boolean::logicalAnd);
            }
        }
        judged += isPending ? 0 : 1;
        young +=
                judgement.result() != CheckResult.FAILED && (isPending || judgement.awaitsReports())
                        ? 1
                        : 0;
        suspected +=
                judgement.result() != CheckResult.FAILED && judgement.isSuspected(round) ? 1 : 0;
        if (judgement.result() != CheckResult.FAILED && !judgement.hasGoneSilent(seen)) {
            reporting.add(cohort.change());
        }
        if (!judgement.isYoung() && !judgement.isSilent()) {
            Members members = cohorts.computeIfAbsent(cohort, _ -> new Members());
            members.agents++;
            for (ChangeScope.Endpoint endpoint : seen.scope().endpoints()) {
                if (seen.before().hasTraffic(endpoint.keys())) {
                    members.withTraffic.merge(endpoint.name(), 1, Integer::sum);
                }
            }
            judgement
                    .shown()
                    .forEach(part ->
                            objections.merge(
                                    TrialHosts.key(cohort.change(), part), -1, Integer::sum));
            judgement
                    .doubts()
                    .forEach((part, doubt) ->
                            objections.merge(
                                    TrialHosts.key(cohort.change(), part),
                                    doubt.group().finding() == FlowFinding.NO_TRAFFIC ? 1 : 0,
                                    Integer::sum));
        }
        if (!isPending) {
            judgement
                    .missed()
                    .forEach(part ->
                            misses.merge(TrialHosts.key(cohort.change(), part), 1, Integer::sum));
            judgement
                    .doubts()
                    .forEach((part, doubt) ->
                            reasons.putIfAbsent(TrialHosts.key(cohort.change(), part), doubt));
        }
    }

    private void addHidden(Cohort cohort, ComponentSignal series, double share) {
        hidden.add(series, share);
        NoisyKey key = new NoisyKey(cohort, series);
        if (HiddenSteps.isTooNoisy(share)
                && (tooNoisy.size() < MAX_SUBJECTS || tooNoisy.containsKey(key))) {
            tooNoisy.merge(key, 1, Integer::sum);
        }
    }

    /**
     * One of the {@link AwaitedAgents}: its wave waits for it, its proofs stand, and the first
     * agents to return are not taken for the whole cohort.
     */
    void addAwaited(Cohort cohort) {
        young++;
        reporting.add(cohort.change());
        cohorts.computeIfAbsent(cohort, _ -> new Members()).awaited++;
    }

    /**
     * @param finding of one agent; only the one whose text is shown needs its figures
     */
    void addCertain(
            Cohort cohort,
            Subject subject,
            boolean isBelowRange,
            Function<Boolean, CheckFinding> finding) {
        Key key = new Key(cohort, subject);
        CheckFinding known = certain.get(key);
        if (known == null && certain.size() >= MAX_SUBJECTS) {
            return;
        }
        CheckFinding own = finding.apply(known == null);
        certain.merge(
                key,
                known != null && needsWiderDeclaration(own, known) ? finding.apply(true) : own,
                Tally::merged);
        if (isBelowRange) {
            belowRange.add(key);
        }
    }

    /** The declaration that a finding proposes must also cover its worst agent. */
    private static CheckFinding merged(CheckFinding known, CheckFinding next) {
        return needsWiderDeclaration(next, known) ? next.plus(known) : known.plus(next);
    }

    private static boolean needsWiderDeclaration(CheckFinding next, CheckFinding known) {
        return size(next) > size(known);
    }

    private static double size(CheckFinding finding) {
        return finding.measurement()
                .flatMap(Measurement::effect)
                .map(each -> LevelStep.distance(each.factor(), 1))
                .orElse(0.0);
    }

    void addSummary(int wave, FlowSummary summary) {
        summaries.computeIfAbsent(wave, _ -> new FlowSummary.Sum()).add(summary);
    }

    void addAll(Tally other) {
        other.cohorts.forEach((cohort, theirs) -> {
            Members members = cohorts.computeIfAbsent(cohort, _ -> new Members());
            members.agents += theirs.agents;
            members.awaited += theirs.awaited;
            theirs.withTraffic.forEach(
                    (key, agents) -> members.withTraffic.merge(key, agents, Integer::sum));
        });
        other.certain.forEach((key, finding) -> certain.merge(key, finding, Tally::merged));
        belowRange.addAll(other.belowRange);
        other.tooNoisy.forEach((key, agents) -> tooNoisy.merge(key, agents, Integer::sum));
        noisy.addAll(other.noisy);
        hidden.addAll(other.hidden);
        shares.addAll(other.shares);
        contents.addAll(other.contents);
        other.possiblyIdle.forEach(
                (part, isDeclared) -> possiblyIdle.merge(part, isDeclared, Boolean::logicalAnd));
        reporting.addAll(other.reporting);
        other.summaries.forEach((wave, sum) -> addSummary(wave, sum.summary()));
        other.misses.forEach((part, agents) -> misses.merge(part, agents, Integer::sum));
        other.objections.forEach((part, agents) -> objections.merge(part, agents, Integer::sum));
        other.reasons.forEach(reasons::putIfAbsent);
        judged += other.judged;
        young += other.young;
        suspected += other.suspected;
    }

    /**
     * The findings that enough agents of a cohort show. A symptom on fewer agents counts as a
     * problem of those hosts.
     *
     * @param open the families of the open findings, which one agent is enough to continue
     */
    List<CheckFinding> raised(Set<Subject> open) {
        Map<Subject, CheckFinding> findings = new LinkedHashMap<>();
        certain.forEach((key, finding) -> {
            if (isCommon(finding, comparable(key) + members(key).awaited)
                    || belowRange.contains(key)
                    || open.contains(family(key.subject()))) {
                findings.merge(key.subject(), finding, Tally::merged);
            }
        });
        return List.copyOf(findings.values());
    }

    /** Whether the agents that report would raise a finding, were it not for the awaited ones. */
    boolean dependsOnAwaited() {
        return certain.entrySet().stream()
                .anyMatch(each -> {
                    int present = comparable(each.getKey());
                    return isCommon(each.getValue(), present)
                            && !isCommon(each.getValue(), present + members(each.getKey()).awaited);
                });
    }

    /** The series that are too noisy to judge on as many agents as a finding needs. */
    List<ComponentSignal> tooNoisy() {
        return tooNoisy.entrySet().stream()
                .filter(each -> {
                    Subject subject = Subject.of(FindingCode.UNPROVEN, each.getKey().series());
                    return isCommon(
                            each.getValue(), comparable(new Key(each.getKey().cohort(), subject)));
                })
                .map(each -> each.getKey().series())
                .toList();
    }

    private static boolean isCommon(CheckFinding finding, int comparable) {
        return isCommon(finding.extent().agents(), comparable);
    }

    private static boolean isCommon(int agents, int comparable) {
        return agents >= (agents >= MANY ? MANY_SHARE : ControlGroup.COMMON) * comparable;
    }

    private Members members(Key key) {
        return cohorts.getOrDefault(key.cohort(), new Members());
    }

    private int comparable(Key key) {
        Members members = members(key);
        Subject subject = key.subject();
        return subject.component()
                .flatMap(component ->
                        subject.signal().map(signal -> new ComponentSignal(component, signal)))
                .map(members.withTraffic::get)
                .orElse(members.agents);
    }

    /**
     * Whether an agent runs the change that neither fails in this round nor has stopped reporting.
     */
    boolean isReporting(String change) {
        return reporting.contains(change);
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

    /** Agents that had traffic for a part, by {@link TrialHosts#key}, and have not shown it. */
    int misses(String part) {
        return misses.getOrDefault(part, 0);
    }

    /**
     * Whether more agents deviate in a part, by {@link TrialHosts#key}, than show that it works.
     */
    boolean isContradicted(String part) {
        return objections.getOrDefault(part, 0) > 0;
    }

    /**
     * Why an agent has not proven a part, by {@link TrialHosts#key}, other than a lack of traffic.
     */
    Optional<Judgement.Doubt> reason(String part) {
        return Optional.ofNullable(reasons.get(part));
    }

    /**
     * Whether a part, by {@link TrialHosts#key}, only lacks traffic that it is declared not to
     * need.
     */
    boolean isIdleAsDeclared(String part) {
        return possiblyIdle.getOrDefault(part, false)
                && misses(part) == 0
                && reason(part).isEmpty();
    }

    NoisySteps noisy() {
        return noisy;
    }

    HiddenSteps hidden() {
        return hidden;
    }

    HostShares shares() {
        return shares;
    }

    ContentCoverage contents() {
        return contents;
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
