package dev.myriarch.delivery.rollout.expectation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.expectation.Expectations.Range;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.gitops.model.Declaration;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.fleet.gitops.model.DeclaredEffect.Bounds;
import dev.myriarch.testing.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A revision has the settings of two filters, such as {@code "a x"}; a dash removes the first. */
final class ExpectationRulesTest {
    private static final ComponentSignal FILTER =
            new ComponentSignal(
                    new ComponentRef(FlowComponentKind.PROCESSOR, "filter"), FlowSignal.LOGS);
    private static final Range LIMITS = new Range(0.5, 3);
    private static final Declaration HALF = factor("half", 0.5);

    /** The newest first. */
    private final List<RenderedRevision> history = new ArrayList<>(List.of(revision("a x", true)));

    private final List<RenderedRevision> upstream = new ArrayList<>();

    @Test
    void theAdviceKeepsAnEntryThatIsNoFactor() {
        rollOut("- x");
        var added =
                new Declaration(
                        "half",
                        DeclaredEffect.of(
                                FILTER.component(), Optional.empty(), DeclaredEffect.Type.NEW),
                        "half.yaml",
                        8);
        assertThat(rollOut("b x", HALF, added).advice(factor("", 1.061).effect()))
                .endsWith("half.yaml:7 to {processor: filter, factor: 1.06}");
    }

    @Test
    void directionsStayWithinThePolicysLimitsAndRangesMultiply() {
        assertThat(
                        rollOut(
                                        "b x",
                                        range("a", Bounds.FEWER),
                                        range("b", Bounds.FEWER),
                                        range("c", new Bounds(0.5, 2)))
                                .factor(FILTER, LIMITS))
                .contains(new Range(0.25, 2));
        assertThat(rollOut("a x").factor(FILTER, LIMITS))
                .as("the undo")
                .contains(new Range(0.5, 4));
    }

    @Test
    void theAdvisedRangeCoversTheMeasuredFactorAndWhatWasAllowed() {
        Random random = new Random(Seeds.get());
        List<Bounds> kinds =
                List.of(
                        Bounds.FEWER,
                        Bounds.MORE,
                        Bounds.exactly(0.6),
                        Bounds.exactly(2),
                        new Bounds(0.3, 1),
                        new Bounds(0.2, 0.7));
        Pattern advice = Pattern.compile("at (\\d).yaml:7 would be .*\\[(.+), (.+)]}");
        for (int run = 0; run < 500; run++) {
            List<Declaration> all = new ArrayList<>();
            for (int left = random.nextInt(1, 4); left > 0; left--) {
                all.add(range(String.valueOf(all.size()), kinds.get(random.nextInt(kinds.size()))));
            }
            List<Declaration> reverted =
                    random.nextBoolean()
                            ? List.of()
                            : List.of(range("old", kinds.get(random.nextInt(kinds.size()))));
            var before = new Expectations(all, List.of(), List.of(), reverted, false);
            double measured = Math.exp(random.nextDouble(-4, 2));
            Matcher entry = advice.matcher(before.matchingRange(FILTER, measured, LIMITS));
            assertThat(entry.find()).isTrue();
            all.set(
                    Integer.parseInt(entry.group(1)),
                    range(
                            "new",
                            new Bounds(
                                    Double.parseDouble(entry.group(2)),
                                    Double.parseDouble(entry.group(3)))));
            Range old = before.factor(FILTER, LIMITS).orElseThrow();
            Range next =
                    new Expectations(all, List.of(), List.of(), reverted, false)
                            .factor(FILTER, LIMITS)
                            .orElseThrow();
            assertThat(List.of(measured, old.low(), old.high()))
                    .allMatch(each -> each > 0.999 * next.low() && each < 1.001 * next.high());
        }
    }

    private static Declaration range(String name, Bounds bounds) {
        return new Declaration(
                name,
                DeclaredEffect.of(FILTER.component(), Optional.empty(), bounds),
                name + ".yaml",
                7);
    }

    @Test
    void holdsForItsOwnChangeAndNoLaterOne() {
        assertThat(rollOut("b x", HALF).factor(FILTER)).contains(new Range(0.5, 0.5));
        assertThat(rollOut("c x", HALF)).isEqualTo(Expectations.NONE);
        assertThat(rollOut("d x", new Declaration("half", HALF.effect(), "moved.yaml", 3)))
                .isEqualTo(Expectations.NONE);
    }

    @Test
    void doesNotHoldForAnUntouchedComponent() {
        assertThat(rollOut("a y", HALF)).isEqualTo(Expectations.NONE);
    }

    @Test
    void holdsForAComponentThatIsDefinedButInNoPipeline() {
        rollOut("- x");
        assertThat(rollOut("-b x", HALF).required()).containsExactly(HALF);
    }

    @Test
    void holdsAgainUnderAnotherNameOrWithAnotherFactor() {
        rollOut("b x", HALF);
        assertThat(rollOut("c x", factor("again", 0.5)).factor(FILTER))
                .contains(new Range(0.5, 0.5));
        assertThat(rollOut("d x", factor("again", 0.25)).factor(FILTER))
                .contains(new Range(0.25, 0.25));
    }

    @Test
    void deletingAnOldDeclarationExpectsNothing() {
        rollOut("b x", HALF);
        assertThat(rollOut("c x")).isEqualTo(Expectations.NONE);
    }

    @Test
    void theFixOfAStoppedChangeKeepsItsDeclaration() {
        history.addFirst(revision("wide x", false, HALF));
        assertThat(change("a x", "b x", false, HALF).factor(FILTER)).contains(new Range(0.5, 0.5));
    }

    @Test
    void anUndoOfTheLastChangeIsLenientWhetherOrNotTheDeclarationStays() {
        rollOut("b x", HALF);
        for (Expectations undo :
                List.of(change("b x", "a x", false), change("b x", "a x", false, HALF))) {
            assertThat(undo.isLenient()).isTrue();
            assertThat(undo.factor(FILTER)).contains(new Range(1, 2));
        }
    }

    @Test
    void anUndoDoesNotRequireTheDeclarationThatItBringsBack() {
        rollOut("b x", HALF);
        rollOut("c x", factor("half", 0.25));
        assertThat(rollOut("b x", HALF).factor(FILTER)).contains(new Range(0.5, 4));
    }

    @Test
    void anUndoOfAnEarlierChangeExcusesOnlyItsComponent() {
        rollOut("- x");
        rollOut("b x", HALF);
        rollOut("b y", HALF);
        Expectations undo = rollOut("- y");

        assertThat(undo.isLenient()).isFalse();
        assertThat(undo.factor(FILTER)).contains(new Range(1, 2));
        assertThat(
                        undo.allows(
                                FILTER.component(),
                                Optional.empty(),
                                DeclaredEffect.Type.LEAVES_PATH))
                .isTrue();
    }

    @Test
    void aRevertedFactorDividesTheFactorOfALaterRevision() {
        rollOut("b x", HALF);
        history.addFirst(revision("a x", false));
        Expectations net = change("b x", "c x", false, factor("next", 0.25));

        assertThat(net.factor(FILTER)).contains(new Range(0.5, 0.5));
        assertThat(net.advice(factor("", 0.2).effect())).endsWith("factor: 0.1}");

        Expectations undeclared = change("b x", "c x", false);
        assertThat(undeclared.factor(FILTER)).isEmpty();
        assertThat(undeclared.matchingDeclaration(factor("", 0.2).effect()))
                .endsWith("factor: 0.1}");
    }

    @Test
    void aRevisionThatAlsoEditsAnotherComponentRevertsNoFactor() {
        rollOut("b x", HALF);
        history.addFirst(revision("a y", false));
        assertThat(change("b x", "c y", false, factor("next", 0.25)).factor(FILTER))
                .contains(new Range(0.25, 0.25));
    }

    @Test
    void aFactorThatASupersededRevisionOnlyDeletedIsNotReverted() {
        rollOut("b x", HALF);
        history.addFirst(revision("b y", false));
        assertThat(change("b x", "c y", false)).isEqualTo(Expectations.NONE);
    }

    @Test
    void aRevertThatDeclaresItsFactorCountsOnce() {
        Declaration back = factor("back", 2);
        rollOut("b x", HALF);
        history.addFirst(revision("a x", false, back));
        assertThat(change("b x", "c x", false, back).factor(FILTER)).contains(new Range(2, 2));
    }

    @Test
    void aRemovalIsRequiredUnlessARevisionWithItsDeclarationShowsIt() {
        var removal =
                new Declaration(
                        "gone",
                        DeclaredEffect.of(
                                FILTER.component(), Optional.empty(), DeclaredEffect.Type.REMOVED),
                        "gone.yaml",
                        1);
        upstream.addFirst(revision("- x", true));
        assertThat(change("a x", "b x", false, removal).required()).hasSize(1);

        upstream.addFirst(revision("- x", true, removal));
        assertThat(change("a x", "b x", false, removal)).isEqualTo(Expectations.NONE);
    }

    @Test
    void aReturnToAFailedRevisionIsNoUndo() {
        history.addFirst(revision("wide x", false));
        history.addFirst(revision("a x", true));
        assertThat(rollOut("wide x")).isEqualTo(Expectations.NONE);
    }

    @Test
    void aFleetRevertUndoesEveryChangeSinceItsTarget() {
        rollOut("b x", HALF);
        rollOut("c x", factor("again", 0.5));
        assertThat(change("c x", "a x", true).factor(FILTER)).contains(new Range(1, 4));
    }

    @Test
    void aCatchUpAllowsWhatGitHasDeletedMeanwhile() {
        rollOut("b x", HALF);
        rollOut("c x", factor("again", 0.5));
        Expectations late = change("a x", "c x", false, factor("again", 0.5));

        assertThat(late.isLenient()).isTrue();
        assertThat(late.factor(FILTER)).contains(new Range(0.25, 0.5));
    }

    @Test
    void aMoveToTheGoodConfigurationOfAFleetStaysStrict() {
        rollOut("b x");
        assertThat(change("other x", "b x", false).isLenient()).isFalse();
    }

    @Test
    void aCompletedDeclarationExcusesACatchUpButNoMove() {
        rollOut("b x", HALF);
        assertThat(change("other x", "b x", false, HALF)).isEqualTo(Expectations.NONE);
        assertThat(change("other x", "b x", false, HALF, factor("move", 0.25)).factor(FILTER))
                .contains(new Range(0.25, 1));

        Expectations late =
                ExpectationRules.ofCatchUp(
                        ConfigChange.between(revision("old x", true), history.getFirst()),
                        List.of(HALF),
                        List.of(history::getFirst),
                        List.of(),
                        false);
        assertThat(late.factor(FILTER)).contains(new Range(0.5, 1));
    }

    @Test
    void anUnknownEarlierRevisionRequiresNothingAndStaysStrict() {
        Expectations unknown = change("old x", "b x", false, HALF);
        assertThat(unknown.isLenient()).isFalse();
        assertThat(unknown.factor(FILTER)).contains(new Range(0.5, 1));
    }

    @Test
    void aComponentThatWasRemovedAndAddedAgainIsNeither() {
        assertThat(
                        rollOut(
                                "b x",
                                Stream.of(DeclaredEffect.Type.REMOVED, DeclaredEffect.Type.NEW)
                                        .map(type ->
                                                new Declaration(
                                                        type.text(),
                                                        DeclaredEffect.of(
                                                                FILTER.component(),
                                                                Optional.empty(),
                                                                type),
                                                        "c.yaml",
                                                        1))
                                        .toArray(Declaration[]::new)))
                .isEqualTo(Expectations.NONE);
    }

    @Test
    void eachDeclarationCountsOnceHoweverPromotionsGroupTheCommits() {
        long seed = Seeds.get();
        Random random = new Random(seed);
        List<Declaration> inGit = new ArrayList<>();
        for (int promotion = 0; promotion < 100; promotion++) {
            inGit.removeIf(_ -> random.nextInt(3) == 0);
            double product = 1;
            for (int commit = random.nextInt(4); commit > 0; commit--) {
                inGit.add(factor(promotion + "-" + commit, Math.scalb(1.0, random.nextInt(-2, 3))));
                product *= inGit.getLast().effect().factor();
            }
            assertThat(
                            rollOut("v" + promotion + " x", inGit.toArray(Declaration[]::new))
                                    .factor(FILTER)
                                    .orElse(new Range(1, 1)))
                    .as("seed %d", seed)
                    .isEqualTo(new Range(product, product));
        }
    }

    @Test
    void anExportersFactorLeavesRoomForTheProcessorOfAnotherChange() {
        var exporter =
                new ComponentSignal(
                        new ComponentRef(FlowComponentKind.EXPORTER, "otlp"), FlowSignal.LOGS);
        var other =
                new Declaration(
                        "other",
                        DeclaredEffect.ofFactor(exporter.component(), Optional.empty(), 0.5),
                        "c.yaml",
                        1);

        assertThat(rollOut("b y", HALF, other).factor(exporter)).contains(new Range(0.25, 0.5));
    }

    @Test
    void theAdviceCorrectsOneOfSeveralFactors() {
        assertThat(rollOut("b x", HALF, factor("again", 0.5)).advice(factor("", 0.1).effect()))
                .endsWith("again.yaml:7 to {processor: filter, factor: 0.2}");
    }

    @Test
    void aLaterCommitCorrectsOnlyWhatItDoesNotChangeAgain() {
        Declaration better = factor("half", 0.25);
        assertThat(corrected("b x", false, better)).containsExactly(better);
        assertThat(corrected("b y", false, better)).containsExactly(better);
        assertThat(corrected("c x", true, HALF, factor("next", 0.1))).containsExactly(HALF);
        assertThat(corrected("b x", false)).as("an early cleanup").containsExactly(HALF);
        assertThat(corrected("b x", true)).isEmpty();
    }

    private static List<Declaration> corrected(
            String latest, boolean hasFinding, Declaration... inGit) {
        return CorrectionRules.corrected(
                List.of(HALF),
                List.of(inGit),
                List.of(
                        new CorrectionRules.Sample(
                                ConfigChange.between(revision("a x", true), revision("b x", false)),
                                revision(latest, false))),
                hasFinding);
    }

    private Expectations rollOut(String to, Declaration... declared) {
        Expectations expected = change(history.getFirst().hash(), to, false, declared);
        history.addFirst(revision(to, true, declared));
        return expected;
    }

    private Expectations change(String from, String to, boolean isRevert, Declaration... declared) {
        return ExpectationRules.of(
                ConfigChange.between(revision(from, true), revision(to, false)),
                List.of(declared),
                history.stream().<Supplier<RenderedRevision>>map(each -> () -> each).toList(),
                List.of(
                        upstream.stream()
                                .<Supplier<RenderedRevision>>map(each -> () -> each)
                                .toList()),
                isRevert);
    }

    private static Declaration factor(String name, double factor) {
        return new Declaration(
                name,
                DeclaredEffect.ofFactor(FILTER.component(), Optional.empty(), factor),
                name + ".yaml",
                7);
    }

    private static RenderedRevision revision(
            String settings, boolean isGood, Declaration... declared) {
        String[] parts = settings.split(" ", 2);
        String text =
                """
                processors: {filter: {drop: "%s"}, filter/other: {drop: %s}}
                service: {pipelines: {logs: {receivers: [otlp], processors: [%sfilter/other], exporters: [otlp]}}}
                """
                        .formatted(parts[0], parts[1], parts[0].startsWith("-") ? "" : "filter, ");
        return new RenderedRevision(
                settings,
                new ComponentFacts(() -> Optional.of(text.getBytes(StandardCharsets.UTF_8))),
                List.of(declared),
                isGood);
    }
}
