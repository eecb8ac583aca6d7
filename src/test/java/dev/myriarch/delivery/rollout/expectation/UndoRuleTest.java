package dev.myriarch.delivery.rollout.expectation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.gitops.model.Declaration;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.testing.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A revision is the letters of its processors, and ends with {@code !} if it has failed. */
final class UndoRuleTest {
    @ParameterizedTest
    @CsvSource({
        "the last change, a ab, a, a, true",
        "behind a later change, a ab cab, a, ca, true",
        "a failed change behind a later one, a ab! abc!, a, ac, true",
        "a change that superseded another, a ab! abc, a, ab, true",
        "the fix of a removal, a abc ac! abc, a, ac, false",
        "a new order, ab ba bac, a, abc, true",
        "a part of a change, a abc, a, ac, false",
        "a part of a promotion, a abc, a ab abc, ac, true",
        "with a further change, a ab, a, ac, false",
        "with another order, ac acb, a, ca, false",
        "a fix, a ab! a, a, ab, false",
        "a fix of what failed only here, a ab! a, a ab a, ab, false",
        "no change, a a, a, a, false"
    })
    void recognizesOnlyTheExactInverse(
            String what, String own, String upstream, String to, boolean isUndo) {
        assertThat(isUndo(own, upstream, to)).as(what).isEqualTo(isUndo);
    }

    @Test
    void anyAddedProcessorCanBeUndoneWhereverLaterOnesWereInserted() {
        long seed = Seeds.get();
        Random random = new Random(seed);
        var pipeline = new StringBuilder("a");
        var history = new StringBuilder("a");
        for (char next = 'b'; next < 'l'; next++) {
            history.append(' ')
                    .append(pipeline.insert(random.nextInt(pipeline.length() + 1), next));
            for (int index = 0; index < pipeline.length(); index++) {
                assertThat(
                                isUndo(
                                        history.toString(),
                                        "a",
                                        new StringBuilder(pipeline).deleteCharAt(index).toString()))
                        .as("seed %d", seed)
                        .isEqualTo(pipeline.charAt(index) != 'a');
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "a superseded revert, a ab a!, a, b",
        "a revert that is promoted with a later commit, a ab, a ab a c, b",
        "one commit that also drops the processor, a ab, a ab c, ''",
        "the same after an old revert, a ab a ab, a, ''"
    })
    void anUndoAmongOtherRevisionsExplainsOnlyItsComponents(
            String what, String own, String upstream, String explained) {
        Undo undo =
                UndoRule.of(
                        ConfigChange.between(revision("ab"), revision("c")),
                        history(own),
                        List.of(history(upstream)));
        assertThat(undo.isWhole()).isFalse();
        assertThat(String.join("", undo.components().stream().map(each -> each.id()).toList()))
                .as(what)
                .isEqualTo(explained);
    }

    @ParameterizedTest
    @CsvSource({
        "a fall at the exporter, EXPORTER, otlp, 0.5, false, true",
        "a fall at the processor, PROCESSOR, b, 0.5, false, true",
        "a rise, EXPORTER, otlp, 2, false, false",
        "another exporter, EXPORTER, debug, 0.5, false, false",
        "an older declaration, EXPORTER, otlp, 0.5, true, false"
    })
    void anUndoAmongOtherRevisionsExplainsTheEndOfItsDeclaredFall(
            String what,
            FlowComponentKind kind,
            String id,
            double factor,
            boolean isOlder,
            boolean mayRise) {
        var effect = DeclaredEffect.ofFactor(new ComponentRef(kind, id), Optional.empty(), factor);
        List<Declaration> declared = List.of(new Declaration("less", effect, "less.yaml", 1));
        Undo undo =
                UndoRule.of(
                        ConfigChange.between(revision("ab"), revision("ac")),
                        List.of(
                                () -> revision("abc!", declared),
                                () -> revision("ab", declared),
                                () -> revision("a", isOlder ? declared : List.of())),
                        List.of());
        assertThat(undo.rising().contains(new ComponentRef(FlowComponentKind.EXPORTER, "otlp")))
                .as(what)
                .isEqualTo(mayRise);
    }

    private static boolean isUndo(String own, String upstream, String to) {
        return UndoRule.of(
                        ConfigChange.between(history(own).getFirst().get(), revision(to)),
                        history(own),
                        List.of(history(upstream)))
                .isWhole();
    }

    private static List<Supplier<RenderedRevision>> history(String oldestFirst) {
        return Stream.of(oldestFirst.split(" ", -1))
                .map(UndoRuleTest::revision)
                .<Supplier<RenderedRevision>>map(each -> () -> each)
                .toList()
                .reversed();
    }

    private static RenderedRevision revision(String letters) {
        return revision(letters, List.of());
    }

    private static RenderedRevision revision(String letters, List<Declaration> declarations) {
        String text =
                "service: {pipelines: {logs: {receivers: [otlp], processors: %s, exporters: [otlp]}}}"
                        .formatted(
                                letters.replace("!", "")
                                        .chars()
                                        .mapToObj(Character::toString)
                                        .toList());
        return new RenderedRevision(
                text,
                new ComponentFacts(() -> Optional.of(text.getBytes(StandardCharsets.UTF_8))),
                declarations,
                !letters.endsWith("!"));
    }
}
