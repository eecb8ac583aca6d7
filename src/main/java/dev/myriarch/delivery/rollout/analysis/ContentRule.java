package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.Symptom.Grade;
import dev.myriarch.delivery.rollout.analysis.contents.ContentCoverage;
import dev.myriarch.delivery.rollout.analysis.contents.ContentDamage;
import dev.myriarch.delivery.rollout.analysis.contents.ContentShift;
import dev.myriarch.delivery.rollout.analysis.contents.ContentShift.Mix;
import dev.myriarch.delivery.rollout.analysis.contents.SenderTurnover;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope;
import dev.myriarch.delivery.rollout.analysis.series.Comparison;
import dev.myriarch.delivery.rollout.analysis.series.ContentSample;
import dev.myriarch.delivery.rollout.analysis.series.Figures;
import dev.myriarch.delivery.rollout.analysis.series.Series;
import dev.myriarch.delivery.rollout.analysis.series.SeriesKey;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.fleet.blueprint.entry.SourceMarkConfig;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.ContentCounters;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.fleet.masking.MaskingChange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds damaged log records, by the shares that {@code selfTelemetry.contents} counts. A share must
 * move further than sampling noise, other traffic and the change's own filters explain. It counts
 * all reports since the change, because a configuration damages records from its start. Pure.
 */
record ContentRule(RoundInput round, ControlGroup control) {
    /** Standard deviations. Every round tests about twenty shares of every host. */
    private static final double CERTAIN = 4;

    private static final double SUSPECTED = 2.5;

    /** The baseline reaches back for this many records, which show a share of 1 %. */
    private static final double BASELINE_RECORDS = 2_000;

    /** The least factor of a fall, so that one accepted collapse covers those of other hosts. */
    private static final double COLLAPSED = 0.1;

    private static final Optional<FlowSignal> LOGS = Optional.of(FlowSignal.LOGS);

    List<Symptom> of(Observation seen) {
        if (ContentCoverage.gap(seen.before().samples(), seen.history()).isPresent()) {
            return stillOpen(seen);
        }
        ContentSample before =
                ContentSample.of(seen.before().samples())
                        .last(round.millis(Comparison.WINDOW), BASELINE_RECORDS);
        ContentSample after = ContentSample.of(seen.history());
        // A backlog raises the volume, and a higher volume can explain almost any shift.
        List<ContentSample> periods =
                Stream.of(after, after.afterBacklog(before.rate())).distinct().toList();
        boolean isOfSenders = maySendersHaveChanged(seen, after);
        List<Symptom> symptoms = new ArrayList<>();
        Set<DeclaredEffect.Type> found = EnumSet.noneOf(DeclaredEffect.Type.class);
        for (ContentDamage damage : ContentDamage.values()) {
            // One cause is one finding: records without a severity are no errors either.
            if (!found.contains(damage.declaration) && !isDeclared(seen, damage)) {
                Optional<Symptom> symptom =
                        periods.stream()
                                .flatMap(each ->
                                        symptom(seen, damage, before, each, isOfSenders).stream())
                                .min(Comparator.comparing(Symptom::grade));
                symptom.ifPresent(symptoms::add);
                symptom.filter(Symptom::isCertain).ifPresent(_ -> found.add(damage.declaration));
            }
        }
        return symptoms;
    }

    /** Without counts, nothing shows that an open finding has ended. */
    private List<Symptom> stillOpen(Observation seen) {
        return round.previous().findings().stream()
                .filter(CheckFinding::isOpen)
                .filter(each -> each.subject().code() == FindingCode.CONTENTS_CHANGED)
                .filter(each -> each.extent().affected().contains(seen.target().agent()))
                .map(each ->
                        new Symptom(
                                each.subject(),
                                Grade.UNCLEAR,
                                each.text(),
                                each.extent().since(),
                                Optional.empty()))
                .toList();
    }

    /** A loss of masking that the configurations show has its own finding and declaration. */
    private boolean isDeclared(Observation seen, ContentDamage damage) {
        boolean isLeftToGraph =
                damage == ContentDamage.LESS_MASKED
                        && seen.scope().graph().masking().losses().stream()
                                .anyMatch(each ->
                                        each.kind() == MaskingChange.Kind.LOST
                                                && each.signal() == FlowSignal.LOGS);
        return isLeftToGraph
                || seen.scope().graph().contentEditors().stream()
                        .anyMatch(
                                each -> seen.expectations().allows(each, LOGS, damage.declaration));
    }

    private Optional<Symptom> symptom(
            Observation seen,
            ContentDamage damage,
            ContentSample before,
            ContentSample after,
            boolean isOfSenders) {
        double volume = before.rate() > 0 && after.rate() > 0 ? after.rate() / before.rate() : 1;
        Mix mix = mix(seen, damage, before, after, volume);
        // Lines that waited in a file are read late, and their timestamps are right all the same.
        ContentSample later = damage == ContentDamage.TIME_OFF ? after.steady() : after;
        List<Boolean> sides =
                damage.move == ContentDamage.Move.REPLACEMENT
                        ? List.of(true, false)
                        : List.of(true);
        Optional<ContentShift> worst =
                damage.checks.stream()
                        .flatMap(check ->
                                sides.stream()
                                        .map(has ->
                                                ContentShift.of(damage, check, has, before, later)))
                        .flatMap(Optional::stream)
                        .filter(each -> each.hasMoved(Mix.SAME) || each.hasFallen(CERTAIN))
                        .max(
                                Comparator.comparingDouble(
                                                (ContentShift each) -> each.evidence(mix))
                                        .thenComparingDouble(ContentShift::size));
        return worst.map(shift -> {
            Grade grade = isOfSenders ? Grade.UNCLEAR : grade(shift.evidence(mix), after);
            if (grade == Grade.UNCLEAR
                    && volume > 1
                    && mayHaveBacklog(seen)
                    && shift.evidence(mix(seen, damage, before, after, 1)) >= CERTAIN) {
                grade = Grade.SUSPECTED;
            }
            Symptom symptom = describe(seen, shift, grade, after);
            return symptom.grade() == Grade.UNCLEAR
                    ? symptom
                    : withControl(seen, symptom, shift, before.period(), after.period());
        });
    }

    /**
     * Senders change their records by their own rollouts and releases, and after completion no
     * unchanged agent can show that. So a listener answers only for what shows in as many reports
     * and records as a baseline has.
     */
    private boolean maySendersHaveChanged(Observation seen, ContentSample after) {
        return round.isWatch()
                && listens(seen)
                && !after.last(round.millis(Comparison.WINDOW), BASELINE_RECORDS).equals(after);
    }

    /** Whether a higher volume may soon end, so that further reports can decide. */
    private boolean mayHaveBacklog(Observation seen) {
        return seen.isFirstJudgement() && !hasChangedSource(seen);
    }

    private Grade grade(double evidence, ContentSample after) {
        if (evidence >= CERTAIN && after.period().covers(round.millis(Judge.EVIDENCE))) {
            return Grade.PAUSE;
        }
        return evidence >= SUSPECTED ? Grade.SUSPECTED : Grade.UNCLEAR;
    }

    /**
     * What the changed processors discard, and what the volume has gained or lost. The change's own
     * effects count twice, because the share of the records that it selects varies. A lower volume
     * excuses a fall only if a receiver changes or senders may have moved, or any dip would hide a
     * rare mask.
     */
    private static Mix mix(
            Observation seen,
            ContentDamage damage,
            ContentSample before,
            ContentSample after,
            double volume) {
        List<ComponentRef> editors = seen.scope().graph().contentEditors();
        double kept = 1 - after.discardedBy(editors);
        double known = 1 - before.discardedBy(editors);
        // The restart closes a listener's connections, and a load balancer deals them out anew.
        boolean listens = listens(seen);
        double turnover = listens ? SenderTurnover.of(before, after, SUSPECTED) : 0;
        if (turnover > 0
                || (listens && !Comparison.isAlike(volume, kept / known))
                || hasChangedSource(seen)) {
            kept = Math.min(kept, Math.min(volume, 1 - turnover));
            known = Math.min(known, Math.min(1 / volume, 1 - turnover));
        }
        return new Mix(
                Math.min(kept * kept, damage.move.isRise() ? volume : 1),
                Math.min(known * known, 1 / volume));
    }

    private static boolean listens(Observation seen) {
        return seen.scope().endpoints().stream()
                .filter(each -> each.isShared() && each.name().signal() == FlowSignal.LOGS)
                .anyMatch(each -> seen.before().hasTraffic(each.keys()));
    }

    private static boolean hasChangedSource(Observation seen) {
        return seen.scope().endpoints().stream().anyMatch(ContentRule::isChangedSource);
    }

    private static boolean isChangedSource(ChangeScope.Endpoint endpoint) {
        return endpoint.name().signal() == FlowSignal.LOGS
                && (endpoint.isExporter()
                        ? endpoint.hasNewSource() || !endpoint.disconnected().isEmpty()
                        : endpoint.fate() != ChangeScope.Fate.KEPT);
    }

    private Symptom withControl(
            Observation seen,
            Symptom symptom,
            ContentShift own,
            Series.Period before,
            Series.Period after) {
        long percent = Math.round(100 * own.size());
        var question =
                new PeerQuestion.ContentShifts(
                        own.damage(),
                        own.check(),
                        own.has(),
                        control.window(before),
                        control.window(after),
                        percent);
        ControlGroup.Shared shared =
                control.shares(
                        seen,
                        question,
                        peer ->
                                ContentShift.of(
                                                own.damage(),
                                                own.check(),
                                                own.has(),
                                                reports(peer, before),
                                                reports(peer, after))
                                        .map(each ->
                                                each.evidence(Mix.SAME) >= SUSPECTED
                                                        && 200 * each.size() >= percent));
        // Agents that have the change too are no reason to doubt it.
        return shared == ControlGroup.Shared.UNCHANGED
                ? ControlGroup.graded(symptom, shared)
                : symptom;
    }

    /** Those whose middle is in the period. */
    private static ContentSample reports(ControlGroup.Peer peer, Series.Period period) {
        return ContentSample.of(
                peer.stable().samples().stream()
                        .filter(each -> {
                            long middle = each.to().toEpochMilli() - each.span().toMillis() / 2;
                            return middle >= period.from() && middle < period.to();
                        })
                        .toList());
    }

    private static Symptom describe(
            Observation seen, ContentShift shift, Grade grade, ContentSample after) {
        ContentDamage damage = shift.damage();
        double earlier = shift.before().value();
        double later = shift.after().value();
        String text =
                damage.text()
                        .formatted(
                                Figures.percent(earlier),
                                Figures.percent(later),
                                Figures.percent(shift.size()));
        return new Symptom(
                damage.subject(),
                grade,
                text + declaration(seen, damage).map(each -> "; " + each).orElse(""),
                after.period().start(),
                Optional.of(
                        new Symptom.Chart(
                                SeriesKey.of(
                                        shift.has()
                                                ? SeriesKey.Field.MATCHED
                                                : SeriesKey.Field.PASSED,
                                        Set.of(ContentCounters.key(shift.check()))),
                                100 * earlier,
                                100 * later,
                                damage.move.isRise() ? 1 : Math.max(COLLAPSED, later / earlier))));
    }

    /**
     * Any changed component can carry it. The likeliest cause is one that reports logs, and that
     * does more than mark the source of a step.
     */
    private static Optional<String> declaration(Observation seen, ContentDamage damage) {
        List<ComponentRef> editors =
                seen.scope().graph().contentEditors().stream()
                        .sorted(
                                Comparator.comparing(
                                        each -> each.id().endsWith(SourceMarkConfig.SUFFIX)))
                        .toList();
        Stream<ComponentRef> withLogs =
                editors.stream()
                        .filter(each -> {
                            var key = Set.of(new ComponentSignal(each, FlowSignal.LOGS));
                            return seen.after().hasTraffic(key) || seen.before().hasTraffic(key);
                        });
        return Stream.concat(withLogs, editors.stream())
                .findFirst()
                .map(each -> DeclaredEffect.of(each, LOGS, damage.declaration))
                .map(seen.expectations()::matchingDeclaration)
                .or(seen::whyUndeclarable);
    }
}
