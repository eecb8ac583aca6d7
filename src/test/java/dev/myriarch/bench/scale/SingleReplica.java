package dev.myriarch.bench.scale;

import dev.myriarch.testing.ProcessUnderTest;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A new replica with TLS and the heap that 1 GB of memory gives it, and a new database. */
final class SingleReplica implements MeasuredServer {
    /** The default of {@code opamp.connectRateLimit}, a second. */
    static final int ADMISSION_RATE = 200;

    private final ScaleWatch watch;
    private final ScaleFleet fleet;
    private final boolean polling;
    private final String token;
    private final Diagnostics diagnostics;

    /**
     * @param program bin/myriarchd of an archive; empty for the classes of this build
     * @param period of a measurement at rest
     */
    record Setup(Optional<Path> program, Duration period, Diagnostics diagnostics) {}

    /** For {@link GoAgents}. The repository does not change, and is polled as by default. */
    SingleReplica(Setup setup, int agents, ScaleFleet.Agents kind) {
        this(setup, agents, kind, fleet -> fleet.set("MYRIARCH_GITOPS_POLL_INTERVAL", "60s"));
    }

    /**
     * @param preparation runs before the replica starts
     */
    SingleReplica(
            Setup setup, int agents, ScaleFleet.Agents kind, Consumer<ScaleFleet> preparation) {
        Path folder = BenchProgram.newFolder();
        polling = kind.polling();
        diagnostics = setup.diagnostics();
        watch = new ScaleWatch(Duration.ofMinutes(10).plus(setup.period().multipliedBy(20)), false);
        fleet =
                new ScaleFleet(
                        folder,
                        List.of(agents),
                        ScaleFleet.javaOptions(folder, "600m", diagnostics.javaOptions()),
                        Set.of(),
                        kind,
                        false,
                        watch);
        boolean started = false;
        try {
            preparation.accept(fleet);
            ScaleMeter _ = fleet.begin(setup.program());
            token = fleet.enrollmentToken();
            started = true;
        } finally {
            if (!started) {
                fleet.close();
            }
        }
    }

    ScaleFleet fleet() {
        return fleet;
    }

    URI url() {
        return fleet.replicas().getFirst().url();
    }

    @Override
    public GoAgents newAgents() {
        return new GoAgents(url(), token, polling);
    }

    @Override
    public Cpu cpu() {
        return new Cpu(
                ScaleUsage.of(List.of(process())).cpuSeconds(),
                ScaleUsage.of(List.of(fleet.database().process())).cpuSeconds());
    }

    private ProcessHandle process() {
        ProcessUnderTest process = fleet.replicas().getFirst().process();
        if (!process.process().isAlive()) {
            throw new AssertionError(
                    "the replica ended: " + process.errors().reversed().stream().limit(2).toList());
        }
        return process.process().toHandle();
    }

    @Override
    public void awaitStored(int agents) {
        ScaleDatabase database = fleet.database();
        await(
                "the database has %d configured collectors".formatted(agents),
                () -> "collectors " + database.states(),
                () -> database.configuredCollectors() == agents);
    }

    @Override
    public void awaitDisconnected() {
        ScaleDatabase database = fleet.database();
        // Agents that polled stay online until opamp.offlineAfter.
        await(
                "all agents are offline",
                () -> "collectors " + database.states(),
                () -> polling || database.online() == 0);
    }

    @Override
    public void await(String what, Supplier<String> standing, BooleanSupplier condition) {
        watch.until(what, fleet::replicas, standing, condition);
    }

    @Override
    public void close() {
        try (fleet) {
            fleet.replicas().forEach(diagnostics::keep);
        }
    }
}
