package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.Symptom.Grade;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope;
import dev.myriarch.delivery.rollout.analysis.series.Comparison;
import dev.myriarch.delivery.rollout.analysis.series.SeriesKey;
import dev.myriarch.delivery.rollout.analysis.source.FlowBaseline;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.fleet.dataflow.CollectorLogEntry;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.lib.base.Ellipsis;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the warnings and errors that a change has started on one agent. Pure. */
record LogRules(RoundInput round, ControlGroup control) {
    private static final int MIN_REPEATS = 3;
    private static final int MAX_SYMPTOMS = 5;
    private static final int MAX_LENGTH = 200;

    /**
     * @param losses what {@link LossRules} has found; the errors of those components are its cause
     */
    List<Symptom> of(Observation seen, List<Symptom> losses) {
        if (seen.baseline().isEmpty() && seen.scope().kind() != ChangeScope.Kind.CONFIGURATION) {
            return List.of();
        }
        return seen.logs().stream()
                .filter(entry -> isNew(seen, entry))
                .filter(entry ->
                        losses.stream()
                                .noneMatch(loss ->
                                        loss.subject().component().equals(entry.component())))
                .flatMap(entry -> symptom(seen, entry, entry.component().orElseThrow()).stream())
                .sorted(Comparator.comparing(Symptom::grade))
                .limit(MAX_SYMPTOMS)
                .toList();
    }

    /** A retry that succeeds loses nothing, and one that does not shows in the counters. */
    private boolean isNew(Observation seen, CollectorLogEntry entry) {
        return entry.component().filter(seen.scope().affected()::contains).isPresent()
                && entry.lastAt().isAfter(processStart(seen))
                && !entry.message().startsWith("Exporting failed")
                && isCurrent(entry, processStart(seen))
                && seen.baseline().filter(each -> each.wasLogging(entry)).isEmpty();
    }

    /**
     * Whether it is not overdue by the pace at which it has recurred in this process. A warning at
     * each start, such as for a deprecated name, also counts the repeats of earlier processes.
     */
    private boolean isCurrent(CollectorLogEntry entry, Instant processStart) {
        long pace =
                Math.min(
                        Duration.between(entry.firstAt(), entry.lastAt()).toMillis()
                                / Math.max(1, entry.count() - 1),
                        Duration.between(processStart, entry.lastAt()).toMillis());
        long quiet = Math.clamp(2 * pace, round.millis(2), round.millis(Comparison.WINDOW));
        return entry.lastAt().plusMillis(quiet).plus(Observation.STORE_DELAY).isAfter(round.now());
    }

    private static Instant processStart(Observation seen) {
        return seen.after().samples().getLast().processStart();
    }

    private Optional<Symptom> symptom(
            Observation seen, CollectorLogEntry entry, ComponentRef component) {
        Instant since = Collections.max(List.of(entry.firstAt(), processStart(seen)));
        boolean recurs = !entry.lastAt().isBefore(since.plusMillis(round.millis(3) / 2));
        String message = Ellipsis.inMiddle(entry.message(), MAX_LENGTH);
        Optional<ChangeScope.Endpoint> source = sourceWithoutItems(seen, component);
        Symptom symptom;
        if (source.isPresent()) {
            SeriesKey metric = SeriesKey.items(source.get().keys());
            double before =
                    seen.before().series(metric).last(round.millis(Comparison.WINDOW)).mean();
            symptom =
                    new Symptom(
                            Subject.of(FindingCode.SOURCE_BROKEN, source.get().name()),
                            Grade.FAIL,
                            "%s reports %s and no items: %s"
                                    .formatted(
                                            component.id(),
                                            entry.isError() ? "errors" : "warnings",
                                            message),
                            since,
                            Optional.of(new Symptom.Chart(metric, before, 0, 1)));
        } else if (seen.baseline().isPresent() && round.rules().pauseOnNewWarnings()) {
            symptom =
                    new Symptom(
                            new Subject(
                                    FindingCode.NEW_WARNING,
                                    Optional.of(component),
                                    Optional.empty(),
                                    HexFormat.of().toHexDigits(FlowBaseline.key(entry))),
                            Grade.PAUSE,
                            "%s keeps logging a new %s: %s"
                                    .formatted(
                                            component.id(),
                                            entry.isError() ? "error" : "warning",
                                            message),
                            since,
                            Optional.empty());
        } else {
            return Optional.empty();
        }
        int key = FlowBaseline.key(entry);
        ControlGroup.Shared shared =
                control.shares(
                        seen,
                        new PeerQuestion.Logs(key),
                        peer ->
                                Optional.of(
                                        peer.logs().stream()
                                                .anyMatch(each ->
                                                        FlowBaseline.key(each) == key
                                                                && each.lastAt().isAfter(since))));
        if (shared == ControlGroup.Shared.UNCHANGED) {
            return Optional.of(ControlGroup.graded(symptom, shared));
        }
        return Optional.of(
                recurs && (source.isPresent() || entry.count() >= MIN_REPEATS)
                        ? ControlGroup.graded(
                                symptom, source.isPresent() ? shared : ControlGroup.Shared.NO)
                        : symptom.graded(Grade.SUSPECTED, ""));
    }

    /** A receiver that is new, or had items before, and has accepted none since the change. */
    private static Optional<ChangeScope.Endpoint> sourceWithoutItems(
            Observation seen, ComponentRef component) {
        List<ChangeScope.Endpoint> signals =
                seen.scope().endpoints().stream()
                        .filter(each ->
                                !each.isExporter() && each.name().component().equals(component))
                        .toList();
        return signals.stream().anyMatch(each -> seen.after().hasTraffic(Set.of(each.name())))
                ? Optional.empty()
                : signals.stream()
                        .filter(each ->
                                each.fate() == ChangeScope.Fate.ADDED
                                        || seen.before().hasTraffic(each.keys()))
                        .findFirst();
    }
}
