package dev.myriarch.lib.base.pipelines;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ExportNames;
import dev.myriarch.lib.base.names.RetryCopy;
import dev.myriarch.lib.base.pipelines.Pipelines.Pipeline;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the view with a transitive closure, on seeded random pipelines with cycles. */
final class PipelinesTest {
    private static final int SEEDS = 300;
    private static final List<String> SIGNALS = List.of("traces", "logs", "unknown");
    private static final List<String> CONNECTORS = List.of("forward", "count", "routing/a");

    /** The last two are no connectors, so they join nothing. */
    private static final List<String> IDS =
            List.of("forward", "count", "routing/a", "otlp", "forward/undefined");

    @Test
    void walksReachExactlyThePipelinesThatConnectorsJoin() {
        int cycles = 0;
        int indirect = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            List<Pipeline> all = pipelines(new Random(seed));
            Pipelines view = Pipelines.of(config(all));
            for (Pipeline each : all) {
                String place = "seed %d, %s".formatted(seed, each.id());
                List<String> downstream = closure(each, all, PipelinesTest::feeds);

                assertThat(view.downstream(each.id()))
                        .as(place)
                        .containsExactlyElementsOf(downstream);
                assertThat(view.connected(each.id()))
                        .as(place)
                        .containsExactlyElementsOf(
                                closure(
                                        each,
                                        all,
                                        (one, other) -> shareConnector(ends(one), ends(other))));
                assertThat(Pipelines.reach(Stream.of(each, each), view::previous))
                        .as(place)
                        .map(Pipeline::id)
                        .containsExactlyInAnyOrderElementsOf(
                                closure(each, all, (to, from) -> feeds(from, to)));

                cycles +=
                        view.previous(each)
                                        .anyMatch(one ->
                                                !one.equals(each) && downstream.contains(one.id()))
                                ? 1
                                : 0;
                indirect += downstream.size() > view.next(each).distinct().count() + 1 ? 1 : 0;
            }
        }
        assertThat(cycles).isGreaterThan(30);
        assertThat(indirect).isGreaterThan(30);
    }

    @Test
    void noWalkPassesAPipelineThatIsLeftOut() {
        for (int seed = 0; seed < SEEDS; seed++) {
            List<Pipeline> all = pipelines(new Random(seed));
            List<Pipeline> logs =
                    all.stream().filter(each -> each.id().startsWith("logs/")).toList();
            Pipelines view = Pipelines.of(config(all)).only(each -> each.signal().equals("logs"));
            for (Pipeline each : logs) {
                assertThat(view.downstream(each.id()))
                        .as("seed %d", seed)
                        .containsExactlyElementsOf(closure(each, logs, PipelinesTest::feeds));
            }
        }
    }

    @Test
    void listsKeepTheOrderOfTheConfigurationAndNameAPipelineOnce() {
        for (int seed = 0; seed < SEEDS; seed++) {
            List<Pipeline> all = pipelines(new Random(seed));
            Pipelines view = Pipelines.of(config(all));

            assertThat(view.stream().toList()).as("seed %d", seed).isEqualTo(all);
            for (String id : IDS) {
                assertThat(view.receivingFrom(id).toList())
                        .as("seed %d", seed)
                        .isEqualTo(
                                all.stream()
                                        .filter(each -> each.receivers().contains(id))
                                        .toList());
                assertThat(view.exportingTo(id).toList())
                        .as("seed %d", seed)
                        .isEqualTo(
                                all.stream()
                                        .filter(each -> each.exporters().contains(id))
                                        .toList());
            }
        }
    }

    @Test
    void pipelineForRetriesChangesOnlyTheViewThatIncludesIt() {
        var copy =
                new Pipeline(
                        RetryCopy.PIPELINE,
                        List.of("otlp"),
                        List.of(),
                        List.of(RetryCopy.EXPORTER));
        for (int seed = 0; seed < SEEDS; seed++) {
            List<Pipeline> own = pipelines(new Random(seed));
            List<Pipeline> all = Stream.concat(own.stream(), Stream.of(copy)).toList();
            Value config = config(all);

            assertThat(Pipelines.withGenerated(config).stream().toList()).isEqualTo(all);
            for (Pipelines view : List.of(Pipelines.of(config), Pipelines.forReplay(config))) {
                assertThat(view.stream().toList()).as("seed %d", seed).isEqualTo(own);
                assertThat(view.config()).as("seed %d", seed).isEqualTo(config(own));
            }
        }
    }

    @Test
    void connectorIsNoReceiverOrExporterButAProcessorCanHaveItsId() {
        List<String> exporters = List.of("otlp", "count", ExportNames.COPY_GUARD);
        Value config =
                config(
                        List.of(
                                new Pipeline(
                                        "logs",
                                        List.of("forward", "in"),
                                        List.of("count"),
                                        exporters)));
        Pipelines view = Pipelines.of(config);

        assertThat(view.used("receivers")).containsExactly("in");
        assertThat(view.used("processors")).containsExactly("count");
        assertThat(view.used("connectors")).containsExactly("count", "forward");
        assertThat(view.used("exporters")).containsExactly(ExportNames.COPY_GUARD, "otlp");
        assertThat(Pipelines.forReplay(config).used("exporters")).containsExactly("otlp");
        assertThat(Stream.of("otlp", "count", RetryCopy.EXPORTER).filter(view::isDestination))
                .containsExactly("otlp");
    }

    @Test
    void valueOfTheWrongTypeCountsAsAbsent() {
        var empty = new Pipeline("logs", List.of(), List.of(), List.of());
        for (Value wrong :
                List.of(
                        Value.ofNull(),
                        Value.of("${env:X}"),
                        new Value.Sequence(List.of(Value.of(1))))) {
            assertThat(Pipelines.of(wrong).ids()).isEmpty();
            assertThat(Pipelines.of(config(wrong)).get("logs")).isEqualTo(empty);
            assertThat(Pipelines.of(config(wrong)).downstream("logs")).containsExactly("logs");
            for (Value body : List.of(wrong, map("receivers", wrong))) {
                assertThat(Pipelines.of(config(map("logs", body))).stream()).containsExactly(empty);
            }
        }
    }

    private static boolean feeds(Pipeline from, Pipeline to) {
        return shareConnector(from.exporters(), to.receivers());
    }

    private static boolean shareConnector(List<String> one, List<String> other) {
        return CONNECTORS.stream().anyMatch(id -> one.contains(id) && other.contains(id));
    }

    private static List<String> ends(Pipeline pipeline) {
        return Stream.concat(pipeline.receivers().stream(), pipeline.exporters().stream()).toList();
    }

    private static List<String> closure(
            Pipeline start, List<Pipeline> all, BiPredicate<Pipeline, Pipeline> isLinked) {
        Set<Pipeline> reached = new HashSet<>(Set.of(start));
        for (int round = 0; round < all.size(); round++) {
            reached.addAll(
                    all.stream()
                            .filter(to ->
                                    reached.stream().anyMatch(from -> isLinked.test(from, to)))
                            .toList());
        }
        return reached.stream().map(Pipeline::id).sorted().toList();
    }

    private static List<Pipeline> pipelines(Random random) {
        return IntStream.range(0, 1 + random.nextInt(7))
                .mapToObj(number ->
                        new Pipeline(
                                SIGNALS.get(random.nextInt(SIGNALS.size())) + "/" + number,
                                ids(random),
                                ids(random),
                                ids(random)))
                .toList();
    }

    private static List<String> ids(Random random) {
        return random.ints(random.nextInt(4), 0, IDS.size()).mapToObj(IDS::get).toList();
    }

    private static Value config(List<Pipeline> all) {
        Map<String, Value> pipelines = new LinkedHashMap<>();
        for (Pipeline each : all) {
            pipelines.put(
                    each.id(),
                    new Value.Mapping(
                            Map.of(
                                    "receivers", Value.ofTexts(each.receivers()),
                                    "processors", Value.ofTexts(each.processors()),
                                    "exporters", Value.ofTexts(each.exporters()))));
        }
        return config(new Value.Mapping(pipelines));
    }

    private static Value config(Value pipelines) {
        Map<String, Value> connectors =
                CONNECTORS.stream().collect(Collectors.toMap(id -> id, _ -> Value.ofNull()));
        return new Value.Mapping(
                Map.of(
                        "connectors",
                        new Value.Mapping(connectors),
                        "service",
                        map("pipelines", pipelines)));
    }

    private static Value map(String key, Value value) {
        return new Value.Mapping(Map.of(key, value));
    }
}
