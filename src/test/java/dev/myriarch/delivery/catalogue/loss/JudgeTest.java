package dev.myriarch.delivery.catalogue.loss;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.catalogue.loss.Judge.Promise;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The judge of {@link LossPropertyScenarioTest} must be able to fail. */
final class JudgeTest {
    private static final List<Exported> LINES = records("line", _ -> true);

    @Test
    void reportsLostChangedDuplicatedAndForeignRecords() {
        List<Exported> got = new ArrayList<>(LINES.subList(2, LINES.size()));
        got.addAll(List.of(record("line-00001 twice"), LINES.getLast(), record("log-00000")));

        assertThat(faults(LINES, 1, Promise.EXACTLY_ONCE, LINES)).isEmpty();
        assertThat(faults(LINES, 1, Promise.EXACTLY_ONCE, got))
                .map(fault -> fault.split(",", 2)[0])
                .containsExactly("1 not meant for it", "1 changed", "1 duplicated", "1 lost");
    }

    @Test
    void reportsOneLostRequestAmongSampledRecords() {
        List<Exported> half = records("line", number -> number % 2 == 0);
        List<Exported> gap = records("line", number -> number % 2 == 0 && number / 100 != 4);

        assertThat(faults(LINES, 0.5, Promise.EXACTLY_ONCE, half)).isEmpty();
        assertThat(faults(LINES, 0.25, Promise.EXACTLY_ONCE, half)).hasSize(1);
        assertThat(faults(LINES, 0.5, Promise.AT_LEAST_ONCE, gap)).hasSize(1);
    }

    @Test
    void reportsTracesThatLackASpan() {
        List<Exported> all = new ArrayList<>(records("span", _ -> true));
        all.addAll(records("child", _ -> true));
        List<Exported> got = new ArrayList<>(records("span", number -> number % 2 == 0));
        got.addAll(records("child", number -> number % 2 == 0 && number != 8));

        assertThat(faults(all, 0.5, Promise.EXACTLY_ONCE, got))
                .containsExactly("1 traces are incomplete, such as span-00008");
    }

    private static List<String> faults(
            List<Exported> expected, double share, Promise promise, List<Exported> got) {
        return new Judge(
                        Judge.byId(expected), Judge.Share.of(share), Judge.Share.of(share), promise)
                .faults(got);
    }

    private static List<Exported> records(String kind, IntPredicate isKept) {
        return IntStream.range(0, 1000)
                .filter(isKept)
                .mapToObj(number -> record("%s-%05d".formatted(kind, number)))
                .toList();
    }

    private static Exported record(String text) {
        return Exported.of(Value.emptyMapping(), Json.read("{\"name\":\"%s\"}".formatted(text)));
    }
}
