package dev.myriarch.delivery.catalogue.loss;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.testing.Seeds;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs drawn repositories on real collectors: through an outage that fills a queue, and on an agent
 * and its gateway. The backend must get the same records as from one undisturbed collector, and of
 * sampled records the same share.
 *
 * <p>{@code -Dloss.collectors=A,B} names other binaries, as paths or as files of the directory with
 * the real peers. {@code -Dloss.rounds=N} draws further plans, and {@code -Dloss.plans=0,3} runs
 * only those.
 */
final class LossPropertyScenarioTest {
    @TempDir private Path directory;

    static Stream<Arguments> plans() {
        Random random = Seeds.random();
        List<String> chosen = List.of(System.getProperty("loss.plans", "").split(",", -1));
        List<Arguments> plans = new ArrayList<>();
        int number = 0;
        for (String binary :
                System.getProperty("loss.collectors", Supervisor.COLLECTOR).split(",", -1)) {
            for (int round = 0; round < Integer.getInteger("loss.rounds", 1); round++) {
                for (Plan plan : Plan.drawRound(random)) {
                    long seed = random.nextLong();
                    if (chosen.contains("") || chosen.contains(Integer.toString(number))) {
                        plans.add(Arguments.of(number, binary, plan, seed));
                    }
                    number++;
                }
            }
        }
        return plans.stream();
    }

    @BeforeEach
    void requireCollector() {
        Skip.unless(
                Supervisor.folder().isPresent(),
                LossPropertyScenarioTest.class,
                "MYRIARCH_TEST_PEERS names no folder with the real collector; scripts/tools/peers builds it");
    }

    @ParameterizedTest(name = "plan {0} on {1}")
    @MethodSource("plans")
    void backendGetsTheSameRecordsAfterAFullQueueAndThroughAGateway(
            int number, String binary, Plan drawn, long seed) throws Exception {
        Distribution distribution = distribution(binary);
        Plan plan = drawn.limitedTo(runnableEntries(distribution)::contains);
        if (!plan.equals(drawn)) {
            System.out.printf(
                    "%s lacks components of plan %d, and runs %s%n", binary, number, plan);
        }
        var experiment =
                new Experiment(
                        distribution,
                        directory,
                        plan,
                        Rendered.of(plan, directory.resolve("repository")),
                        new Traffic(new Random(seed)));

        assertThat(experiment.faults()).as("-Dloss.plans=%d: %s", number, plan).isEmpty();
    }

    @Test
    void everyRoundHasEveryEntryThatTheCollectorCanRun() {
        List<String> runnable = runnableEntries(distribution(Supervisor.COLLECTOR));
        Random random = Seeds.random();

        for (int round = 0; round < 100; round++) {
            assertThat(
                            Plan.drawRound(random).stream()
                                    .flatMap(plan ->
                                            Stream.of(
                                                    plan.entries(),
                                                    plan.samplers(),
                                                    plan.branches()))
                                    .flatMap(List::stream)
                                    .map(Entries::name)
                                    .distinct())
                    .as("the drawn entries; add a new one to Entries")
                    .containsExactlyInAnyOrderElementsOf(runnable);
        }
    }

    private static List<String> runnableEntries(Distribution distribution) {
        return Catalogue.bundled().entries().stream()
                .filter(distribution::canRun)
                // Every route is one for logs.
                .filter(entry ->
                        entry.category() != CatalogueEntry.Category.DESTINATION
                                || entry.signals().contains("logs"))
                .map(CatalogueEntry::name)
                .toList();
    }

    private static Distribution distribution(String binary) {
        return Distribution.of(Supervisor.folder().orElseThrow().resolve(binary));
    }
}
