package dev.myriarch.bench.scale;

import dev.myriarch.bench.scale.ProductionRepository.Fleets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The CPU of a restart of both replicas in this build and a release. Their runs alternate, each on
 * a new cluster, because two at once would overload a small machine.
 */
final class RestartComparison {
    private RestartComparison() {}

    /** Returns the runs of this build, then those of the release. */
    static List<Figures> measure(
            SingleReplica.Setup setup, int count, Path releaseJar, int rounds) {
        Fleets fleets = RestartRun.fleets(setup, count);
        Optional<Path> ourJar = Optional.of(Path.of("target/myriarch.jar"));
        List<Figures> ours = new ArrayList<>();
        List<Figures> released = new ArrayList<>();
        for (int round = 1; round <= rounds; round++) {
            // The release keeps its default timeout. A longer drain would add to its CPU.
            try (var cluster =
                    new ProductionCluster(
                            "release-" + round, setup, fleets, Optional.of(releaseJar), true)) {
                released.add(RestartRun.measureAtOnce(cluster));
            }
            try (var cluster =
                    new ProductionCluster("this-" + round, setup, fleets, ourJar, true)) {
                cluster.useRecommendedShutdownTimeout();
                ours.add(RestartRun.measureAtOnce(cluster));
            }
        }
        return Stream.concat(ours.stream(), released.stream()).toList();
    }
}
