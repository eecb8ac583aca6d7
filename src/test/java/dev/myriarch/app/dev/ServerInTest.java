package dev.myriarch.app.dev;

import dev.myriarch.app.serverconfig.ConfigLoader;
import dev.myriarch.app.serverconfig.Mode;
import dev.myriarch.sim.Population;
import dev.myriarch.sim.Profile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Starts a development server in the process of a test, on a free port. */
final class ServerInTest {
    private ServerInTest() {}

    /**
     * @param settings file with the database, and whatever else differs from the defaults
     * @param repository folder with the GitOps objects
     */
    static DevServer start(Path settings, Path repository) {
        return start(settings, repository, noAgents());
    }

    /** With the repository of the settings, on this port. */
    static DevServer start(Path settings, int port) {
        return start(settings, Optional.empty(), noAgents(), port);
    }

    private static Population noAgents() {
        return Population.of(new Profile(0, Optional.empty(), 1, List.of()), 0);
    }

    /** As {@link #start(Path, Path)} with simulated agents. */
    static DevServer start(Path settings, Path repository, Population fleet) {
        return start(settings, Optional.of(repository), fleet, 0);
    }

    private static DevServer start(
            Path settings, Optional<Path> repository, Population fleet, int port) {
        return DevServer.start(
                new DevOptions(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                        repository,
                        Optional.empty(),
                        Optional.empty(),
                        new ConfigLoader(Mode.DEVELOPMENT, Map.of()).load(settings),
                        fleet,
                        Optional.empty()),
                InstantSource.system(),
                () -> {});
    }
}
