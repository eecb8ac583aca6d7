package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Pauses a rollout for what its pipeline graphs show and no commit declares. Needs no reports.
 * Pure.
 */
final class GraphRule {
    private GraphRule() {}

    /** The graphs do not change after the rollout has completed, so they cause no regression. */
    static List<Symptom> of(RoundInput round, Observation seen) {
        return round.rules().pausesOnUndeclaredEffect() && !round.isWatch()
                ? undeclared(seen)
                : List.of();
    }

    static List<Symptom> undeclared(Observation seen) {
        return Stream.concat(changes(seen), newSources(seen)).toList();
    }

    private static Stream<Symptom> changes(Observation seen) {
        return seen.scope().graph().besidesMasking().stream()
                .filter(each ->
                        !seen.expectations()
                                .allows(each.component(), each.signal(), each.declaration().type()))
                .map(each ->
                        symptom(
                                seen,
                                subject(each.declaration(), each.kind().text()),
                                each.declaration(),
                                each.text(),
                                seen.target().startedAt()));
    }

    /** A new receiver raises input and output alike, so no comparison of the two finds it. */
    private static Stream<Symptom> newSources(Observation seen) {
        if (seen.scope().kind() != ChangeScope.Kind.CONFIGURATION) {
            return Stream.empty();
        }
        return seen.scope().endpoints().stream()
                .filter(each -> !each.isExporter() && each.fate() == ChangeScope.Fate.ADDED)
                .map(ChangeScope.Endpoint::name)
                .filter(each ->
                        !seen.expectations()
                                .allows(
                                        each.component(),
                                        Optional.of(each.signal()),
                                        DeclaredEffect.Type.NEW))
                .map(each -> newSource(seen, each));
    }

    private static Symptom newSource(Observation seen, ComponentSignal receiver) {
        DeclaredEffect effect =
                DeclaredEffect.of(
                        receiver.component(),
                        Optional.of(receiver.signal()),
                        DeclaredEffect.Type.NEW);
        boolean isIdle =
                seen.after().samples().size() >= Judge.EVIDENCE
                        && !seen.after().hasTraffic(Set.of(receiver));
        return symptom(
                seen,
                subject(effect, "new_source"),
                isIdle ? effect.possiblyIdle() : effect,
                "the new receiver %s adds %s"
                        .formatted(receiver.component().id(), receiver.signal().text()),
                seen.target().startedAt());
    }

    private static Subject subject(DeclaredEffect effect, String detail) {
        return new Subject(
                FindingCode.PIPELINE_CHANGED,
                Optional.of(effect.component()),
                effect.signal(),
                detail);
    }

    private static Symptom symptom(
            Observation seen, Subject subject, DeclaredEffect effect, String text, Instant since) {
        return new Symptom(
                subject,
                Symptom.Grade.PAUSE,
                text + "; " + seen.expectations().matchingDeclaration(effect),
                since,
                Optional.empty());
    }
}
