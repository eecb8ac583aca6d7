package dev.myriarch.delivery.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.Seeds;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs steps on the oldest collector, and on those of {@code -Dmasking.collectors}. They lack the
 * components of {@code myrctl test}, so the records arrive as OTLP.
 */
final class StepCollectorsScenarioTest {
    private static final int MAX_DEPTH = 20;

    @TempDir private Path folder;

    static Stream<String> collectors() {
        return Stream.concat(
                        Stream.of(MaskingPipeline.OLDEST), MaskingPropertyScenarioTest.collectors())
                .filter(each -> !each.equals(Supervisor.COLLECTOR))
                .distinct();
    }

    @BeforeEach
    void requireCollector() {
        Skip.unless(
                Supervisor.folder().isPresent(),
                StepCollectorsScenarioTest.class,
                "MYRIARCH_TEST_PEERS names no folder with the real collector; scripts/tools/peers builds it");
    }

    @ParameterizedTest
    @MethodSource("collectors")
    void exportsTheSameAsTheDefaultCollector(String binary) throws Exception {
        List<Value> tests = StepScenarioTest.cases().map(Named::getPayload).toList();
        List<Value> rendered = new ArrayList<>();
        for (Value test : tests) {
            rendered.add(render(steps(test, binary)));
        }

        try (MaskingCollector usual = start(Supervisor.COLLECTOR, rendered);
                MaskingCollector other = start(binary, rendered)) {
            assertThat(usual.awaitStart()).contains("Everything is ready");
            assertThat(other.awaitStart()).contains("Everything is ready");
            for (int number = 0; number < tests.size(); number++) {
                Value expected = exported(usual, number, tests.get(number));
                Value actual = exported(other, number, tests.get(number));

                assertThat(expected.elementsOrEmpty()).isNotEmpty();
                assertThat(MaskingJudge.judge(expected, actual, List.of()))
                        .as("expected: %s%nactual:   %s", Json.write(expected), Json.write(actual))
                        .isEmpty();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("collectors")
    void parsesJsonUnlessItNestsTooDeeply(String binary) throws Exception {
        Random random = Seeds.random();
        List<Integer> depths =
                IntStream.concat(
                                IntStream.of(MAX_DEPTH, MAX_DEPTH + 1, 500), random.ints(40, 2, 40))
                        .boxed()
                        .toList();
        List<String> lines = depths.stream().map(depth -> nested(depth, random)).toList();

        try (var collector = start(binary, List.of(render(List.of(List.of("parse-json")))))) {
            assertThat(collector.awaitStart()).contains("Everything is ready");

            assertThat(records(collector, lines(lines)))
                    .map(each -> each.at("body").entriesOrEmpty().containsKey("kvlistValue"))
                    .isEqualTo(depths.stream().map(depth -> depth <= MAX_DEPTH).toList());
        }
    }

    @Test
    void deduplicationKeepsTheFirstRecordWithItsTime() throws Exception {
        Value config =
                render(
                        List.of(
                                List.of("parse-logfmt"),
                                List.of("deduplicate-logs", "interval=100ms", "where=app=shop")));
        String held =
                resource(
                        List.of(
                                log(1, "app=shop msg=again ts=a"),
                                log(2, "ts=b msg=again app=shop"),
                                log(3, "app=shop msg=again"),
                                log(4, "app=shop msg=once"),
                                log(100_000_000, "app=shop msg=again")));
        String passed = resource(List.of(log(5, "app=other"), log(6, "app=other")));

        try (var collector = start(MaskingPipeline.OLDEST, List.of(config))) {
            assertThat(collector.awaitStart()).contains("Everything is ready");
            List<Value> records = records(collector, held, passed);

            assertThat(records)
                    .map(each -> Json.write(each.at("timeUnixNano")))
                    .containsExactlyInAnyOrder("\"1\"", "\"4\"", "\"5\"", "\"6\"", "\"100000000\"");
            assertThat(records)
                    .filteredOn(each -> !each.at("attributes").elementsOrEmpty().isEmpty())
                    .map(Json::write)
                    .singleElement()
                    .asString()
                    .contains("[{\"key\":\"log_count\",\"value\":{\"intValue\":\"3\"}}]", "\"ts\"");
        }
    }

    /** With siblings, and with brackets and quotes in strings. */
    private static String nested(int depth, Random random) {
        List<String> levels =
                List.of("[%s]", "{\"a\":%s}", "[{},%s,[]]", "{\"}]\\\"\\\\\":%s}", "[\"{[\",%s]");
        String json = "[1]";
        for (int level = 2; level < depth; level++) {
            json = levels.get(random.nextInt(levels.size())).formatted(json);
        }
        return "{\"a\":%s}".formatted(json);
    }

    private static List<List<String>> steps(Value test, String binary) {
        return test.at("add").elementsOrEmpty().stream()
                .map(words ->
                        words.textsOrEmpty().stream()
                                .filter(word -> !word.startsWith("source="))
                                .toList())
                .filter(words -> MaskingPipeline.canRun(binary, words.getFirst()))
                .toList();
    }

    private static Value exported(MaskingCollector collector, int number, Value test)
            throws Exception {
        List<Value> exported = new ArrayList<>();
        for (Value input : test.at("input").elementsOrEmpty()) {
            List<String> lines = input.at("lines").textsOrEmpty();
            if (!lines.isEmpty()) {
                exported.addAll(collector.send(number, "logs", List.of(lines(lines))).masked());
            }
            for (var signal : MaskingCollector.RESOURCES.entrySet()) {
                List<String> resources =
                        input.at("otlp").at(signal.getValue()).elementsOrEmpty().stream()
                                .map(Json::write)
                                .toList();
                exported.addAll(collector.send(number, signal.getKey(), resources).masked());
            }
        }
        return new Value.Sequence(exported);
    }

    private static List<Value> records(MaskingCollector collector, String... resources)
            throws Exception {
        return collector.send(0, "logs", List.of(resources)).masked().stream()
                .flatMap(each -> each.at("scopeLogs").elementsOrEmpty().stream())
                .flatMap(each -> each.at("logRecords").elementsOrEmpty().stream())
                .toList();
    }

    private static String lines(List<String> lines) {
        return resource(lines.stream().map(line -> log(0, line)).toList());
    }

    private static String resource(List<String> records) {
        return "{\"scopeLogs\":[{\"logRecords\":%s}]}".formatted(records);
    }

    private static String log(long time, String line) {
        return "{\"timeUnixNano\":\"%d\",\"body\":{\"stringValue\":%s}}"
                .formatted(time, Json.write(Value.of(line)));
    }

    private Value render(List<List<String>> steps) throws IOException {
        return new MaskingPipeline(List.of(), List.of(), steps, false)
                .render(Files.createTempDirectory(folder, "repository"));
    }

    private MaskingCollector start(String binary, List<Value> rendered) throws IOException {
        return new MaskingCollector(
                Supervisor.folder().orElseThrow().resolve(binary),
                Files.createTempDirectory(folder, "collector"),
                rendered,
                "");
    }
}
