package dev.myriarch.sim;

import dev.myriarch.sim.agent.Configurations;
import dev.myriarch.sim.agent.Dice;
import dev.myriarch.sim.agent.Host;
import dev.myriarch.sim.agent.Memory;
import dev.myriarch.sim.agent.Supervisor;
import dev.myriarch.sim.agent.Updater;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Creates the {@link PlayedHost} of each host, with a {@link Player} for its supervisor and one for
 * its updater, if it has one. Immutable.
 */
final class Cast {
    private final Stage stage;
    private final Configurations configurations;
    private final Dice dice;
    private final String serverEndpoint;
    private final boolean updaters;

    Cast(Stage stage, SimOptions options) {
        this.stage = stage;
        this.configurations = new Configurations(options.population().components());
        this.dice = new Dice(options.population().seed());
        this.serverEndpoint = options.target().endpoint();
        this.updaters = options.updaters();
    }

    Dice dice() {
        return dice;
    }

    /**
     * @param remembered by instance UID
     */
    List<PlayedHost> create(List<Host> hosts, Map<UUID, Memory> remembered) {
        return hosts.stream()
                .map(host -> create(host, Optional.ofNullable(remembered.get(host.uid()))))
                .toList();
    }

    private PlayedHost create(Host host, Optional<Memory> remembered) {
        Supervisor supervisor = new Supervisor(host, configurations, dice);
        remembered.ifPresent(supervisor::remember);
        Player driver = new Player(supervisor, stage, _ -> {});
        if (!updaters || !host.group().updater()) {
            return new PlayedHost(supervisor, driver, Optional.empty());
        }
        PlayedHost alone = new PlayedHost(supervisor, driver, Optional.empty());
        Updater updater = new Updater(host, serverEndpoint, dice, alone::version);
        return new PlayedHost(
                supervisor, driver, Optional.of(new Player(updater, stage, alone::upgrade)));
    }

    /** A copy of a machine, with another name and the same instance UID. */
    Player copy(Host host) {
        Host copy =
                new Host(
                        host.uid(),
                        host.name() + "-copy",
                        host.osDescription(),
                        host.site(),
                        host.group());
        return new Player(new Supervisor(copy, configurations, dice), stage, _ -> {});
    }
}
