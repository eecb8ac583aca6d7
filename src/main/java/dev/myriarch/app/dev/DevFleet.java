package dev.myriarch.app.dev;

import dev.myriarch.app.module.Core;
import dev.myriarch.delivery.rollout.pg.RolloutStorePg;
import dev.myriarch.platform.cluster.JobRunner;
import dev.myriarch.platform.cluster.ThreadJobRunner;
import dev.myriarch.sim.Scenario;
import dev.myriarch.sim.ScenarioRunner;
import dev.myriarch.sim.SimOptions;
import dev.myriarch.sim.Simulation;
import dev.myriarch.sim.connection.Target;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** The agents that the development server plays against itself. */
final class DevFleet implements AutoCloseable {
    private static final String FILE = "simulated-agents.json";

    private final Simulation simulation;
    private final Optional<Thread> story;
    private final JobRunner updates;

    private DevFleet(Simulation simulation, Optional<Thread> story, JobRunner updates) {
        this.simulation = simulation;
        this.story = story;
        this.updates = updates;
    }

    /**
     * Starts them, when there are any.
     *
     * @param server where it listens
     */
    static Optional<DevFleet> start(
            DevOptions options, URI server, DevCredentials credentials, Core core) {
        if (options.fleet().hosts().isEmpty()) {
            return Optional.empty();
        }
        URI endpoint =
                URI.create(server.toString().replaceFirst("http", "ws"))
                        .resolve(options.config().opamp().path());
        // The server talks to itself, whoever its certificate is for.
        Target target = Target.withoutVerification(endpoint, credentials.enrollmentToken());
        Simulation simulation =
                Simulation.start(
                        SimOptions.of(target, options.fleet())
                                .withState(options.state().map(folder -> folder.resolve(FILE))));
        Optional<Thread> story =
                options.scenario().map(scenario -> play(scenario, simulation, target, credentials));
        JobRunner updates = new ThreadJobRunner(core.leadership(), (_, _, _) -> {});
        updates.start(SimulatedUpdates.job(new RolloutStorePg(core.database()), simulation));
        return Optional.of(new DevFleet(simulation, story, updates));
    }

    private static Thread play(
            Scenario scenario, Simulation simulation, Target target, DevCredentials credentials) {
        ScenarioRunner runner =
                new ScenarioRunner(
                        scenario, simulation, target, Optional.of(credentials.apiToken()));
        return Thread.startVirtualThread(() -> {
            try {
                // The log says already what was expected and did not happen.
                List<String> _ = runner.run();
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
        });
    }

    @Override
    public void close() {
        story.ifPresent(Thread::interrupt);
        updates.close();
        simulation.close();
    }
}
