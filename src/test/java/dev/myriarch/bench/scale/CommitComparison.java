package dev.myriarch.bench.scale;

import dev.myriarch.bench.scale.ProductionRepository.Fleets;
import dev.myriarch.bench.scale.ProductionRepository.Role;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/**
 * One commit to the same number of agents in many fleets and in a tenth as many. Both run at the
 * same time, each with its replica and database, because rollouts mostly wait.
 */
final class CommitComparison {
    private static final int SMALL_FLEET = 3;
    private static final int FACTOR = 10;

    private CommitComparison() {}

    /** Returns the run with many fleets, then the one with few. */
    static List<Figures> measure(SingleReplica.Setup setup, int fewFleets) {
        Duration interval = setup.period().dividedBy(4);
        try (ProductionCluster many =
                        new ProductionCluster(
                                "many",
                                setup,
                                Fleets.plain(fewFleets * FACTOR, SMALL_FLEET, interval),
                                Optional.empty());
                ProductionCluster few =
                        new ProductionCluster(
                                "few",
                                setup,
                                Fleets.plain(fewFleets, SMALL_FLEET * FACTOR, interval),
                                Optional.empty());
                ExecutorService threads = Executors.newCachedThreadPool()) {
            List<CompletableFuture<Figures>> runs =
                    Stream.of(many, few)
                            .map(each ->
                                    CompletableFuture.supplyAsync(() -> measure(each), threads))
                            .toList();
            return runs.stream().map(CompletableFuture::join).toList();
        }
    }

    private static Figures measure(ProductionCluster cluster) {
        Fleets fleets = cluster.fleets();
        int count = fleets.agents();
        cluster.begin(1, false);
        cluster.agents().startReports(fleets.interval(), count);
        cluster.enroll();
        cluster.awaitStored(count);
        // Four reports are the baseline of the analysis.
        cluster.rest(fleets.interval());
        Cpu atRest = cluster.cores(fleets.interval().multipliedBy(2));

        Cpu before = cluster.cpu();
        long start = System.nanoTime();
        cluster.commit(Role.PLAIN);
        cluster.await(
                "the rollouts have ended",
                () -> cluster.rollouts().areSettled(fleets.roles().size()));
        Figures figures =
                new Figures()
                        .put(
                                Figure.USED_SERVER,
                                Figure.USED_DATABASE,
                                cluster.cpu().minus(before).per(count))
                        .put(Figure.SECONDS, (System.nanoTime() - start) / 1e9)
                        .put(Figure.REST_SERVER, Figure.REST_DATABASE, atRest.per(count))
                        .put(Figure.AGENTS, count)
                        .put(Figure.FLEETS, fleets.roles().size());
        cluster.say("the rollouts have ended");
        List<String> violations =
                ExpectedVerdicts.violations(
                        fleets,
                        cluster.rollouts().outcomes(cluster.api()),
                        cluster.agents().histories());
        return figures.failed(Figures.count(violations.stream()));
    }
}
