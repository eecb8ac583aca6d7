package dev.myriarch.bench.scale;

import dev.myriarch.bench.scale.ProductionRepository.Fleets;
import dev.myriarch.bench.scale.ProductionRepository.Role;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** One commit to the same number of agents in many fleets, and then in a tenth as many. */
final class CommitComparison {
    private static final int SMALL_FLEET = 3;
    private static final int FACTOR = 10;

    private CommitComparison() {}

    /** Returns the run with many fleets, then the one with few. */
    static List<Figures> measure(SingleReplica.Setup setup, int fewFleets) {
        Duration interval = setup.period().dividedBy(4);
        return List.of(
                measure("many", setup, Fleets.plain(fewFleets * FACTOR, SMALL_FLEET, interval)),
                measure("few", setup, Fleets.plain(fewFleets, SMALL_FLEET * FACTOR, interval)));
    }

    private static Figures measure(String name, SingleReplica.Setup setup, Fleets fleets) {
        try (var cluster = new ProductionCluster(name, setup, fleets, Optional.empty(), true)) {
            return measure(cluster);
        }
    }

    private static Figures measure(ProductionCluster cluster) {
        Fleets fleets = cluster.fleets();
        int count = fleets.agents();
        cluster.begin(1, ProductionCluster.Termination.REPLICA);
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
