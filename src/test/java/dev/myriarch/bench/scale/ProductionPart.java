package dev.myriarch.bench.scale;

import dev.myriarch.bench.scale.ProductionCluster.Termination;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What {@link Production} can measure on its own. */
enum ProductionPart {
    RESTART,
    RESTART_CPU,
    FLEETS,
    NGINX,
    REENCRYPT,
    REPORT,
    COMPARE,
    STORM,
    ROLLOUT,
    CAPACITY;

    /**
     * @param agents 5,000 for the goals, whose other sizes keep their ratio to it
     * @param earlier the jar that this build is compared with
     * @param rounds of {@link #RESTART_CPU}
     * @return its runs, in the order in which {@link ProductionTable} reads them
     */
    List<Figures> measure(
            SingleReplica.Setup setup, int agents, Optional<Path> earlier, int rounds) {
        return switch (this) {
            case RESTART -> RestartRun.measure(setup, agents, "direct", Termination.REPLICA);
            case NGINX -> RestartRun.measure(setup, agents, "nginx", Termination.NGINX);
            case REENCRYPT -> RestartRun.measure(setup, agents, "reencrypt", Termination.BOTH);
            case RESTART_CPU ->
                    RestartComparison.measure(setup, agents, jar(earlier, "--release"), rounds);
            case REPORT -> ReportComparison.measure(setup, agents, jar(earlier, "--earlier"));
            case FLEETS -> CommitComparison.measure(setup, Math.ceilDiv(agents, 250));
            case STORM -> List.of(StormRun.measure(setup, agents));
            case COMPARE ->
                    new OpampComparison(setup, agents, new ScaleFleet.Agents(false, false))
                            .measure((_, _) -> {});
            case ROLLOUT ->
                    List.of(
                            RolloutRun.measure(setup, agents),
                            RolloutRun.measure(setup, agents / 10));
            case CAPACITY -> List.of(ReportsRun.measure(setup, agents * 9 / 5));
        };
    }

    private static Path jar(Optional<Path> file, String option) {
        return file.filter(Files::isRegularFile)
                .orElseThrow(() -> new AssertionError(option + " must name the jar of a build"));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
