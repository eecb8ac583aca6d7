package dev.myriarch.app.dev;

import dev.myriarch.app.serverconfig.Config;
import dev.myriarch.app.settings.ConfigFiles;
import dev.myriarch.app.settings.StartupException;
import dev.myriarch.lib.settings.ListenAddress;
import dev.myriarch.sim.Population;
import dev.myriarch.sim.Scenario;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Checked options of {@code myriarchd dev}, with the settings of the file that it names.
 *
 * @param listen a host and a port; port 0 for any
 * @param gitops an existing folder; empty: the settings say which repository is read, if any
 * @param demo if present, the server follows a Git repository that is made from {@code gitops}
 * @param state where to keep state; empty for a throw-away database
 * @param fleet hosts that are simulated
 * @param scenario what happens to them
 */
record DevOptions(
        InetSocketAddress listen,
        Optional<Path> gitops,
        Optional<Demo> demo,
        Optional<Path> state,
        Config config,
        Population fleet,
        Optional<Scenario> scenario) {
    /**
     * @param directory of its Git repository; empty for a temporary one
     */
    record Demo(Optional<Path> directory) {}

    /** What the user gave; empty where nothing was given. */
    record Given(
            Address address,
            Optional<String> gitops,
            Optional<Path> state,
            boolean ephemeral,
            Optional<Path> config,
            ConfigFiles.Sources sources,
            Population fleet,
            Optional<Scenario> scenario) {}

    /**
     * @param others whether it may be one that other machines reach
     */
    record Address(Optional<String> listen, boolean others) {}

    /**
     * Checks the options and says what is wrong with the first that is. Options win over the
     * settings.
     *
     * @param defaultGitops the folder when neither options nor settings name one
     */
    static DevOptions check(Given given, Path defaultGitops) {
        if (given.ephemeral() && given.state().isPresent()) {
            throw new StartupException("use either --ephemeral or --state, not both");
        }
        Optional<String> remote = given.gitops().filter(DevOptions::isRemote);
        Config config =
                ConfigFiles.loadDevelopment(
                        given.config(), given.sources(), given.gitops(), remote);
        String listen = given.address().listen().orElse(config.server().listenAddr().toString());
        boolean settingsDecide =
                given.gitops().isEmpty()
                        && (ConfigFiles.isRemote(config.gitops()) || !config.gitops().enabled());
        Optional<Path> gitops =
                remote.isPresent() || settingsDecide
                        ? Optional.empty()
                        : Optional.of(
                                existing(
                                        given.gitops()
                                                .map(Path::of)
                                                .orElseGet(() -> folder(config, defaultGitops))));
        Optional<Path> state = state(given, config);
        InetSocketAddress address = address(listen);
        if (!address.getAddress().isLoopbackAddress() && !given.address().others()) {
            throw new StartupException(
                    "--listen %s exposes a development server to other".formatted(listen)
                            + " machines: add --allow-nonlocal if you want that");
        }
        Optional<ListenAddress> exposed =
                config.opamp().listener().listenAddr().filter(own -> !own.isLoopback());
        if (exposed.isPresent() && !given.address().others()) {
            throw new StartupException(
                    "opamp.listenAddr %s exposes a development server to other machines: add --allow-nonlocal if you want that"
                            .formatted(exposed.get()));
        }
        return new DevOptions(
                address, gitops, Optional.empty(), state, config, given.fleet(), given.scenario());
    }

    /** Whether the settings leave the choice of the repository to the options. */
    boolean allowsDemo() {
        return config.gitops().enabled() && config.gitops().repository().url().isEmpty();
    }

    /**
     * @param directory empty for one that is kept with the state
     */
    DevOptions withDemo(Optional<Path> directory) {
        directory.ifPresent(folder -> refuseEmpty("--demo", folder));
        var own = new Demo(directory.or(() -> state.map(folder -> folder.resolve("repository"))));
        return new DevOptions(listen, gitops, Optional.of(own), state, config, fleet, scenario);
    }

    /** An address, as Git and forges write it, and no folder of this name. */
    private static boolean isRemote(String gitops) {
        return gitops.matches("(?s)[a-z]+://.*|[^/]+@[^/]+:.*") && !Files.exists(Path.of(gitops));
    }

    private static Path existing(Path gitops) {
        refuseEmpty("--gitops", gitops);
        if (!Files.isDirectory(gitops)) {
            throw new StartupException(
                    "the directory %s does not exist: point --gitops at a directory with GitOps objects"
                            .formatted(gitops));
        }
        return gitops;
    }

    private static Path folder(Config config, Path defaultGitops) {
        if (config.gitops().repository().url().isEmpty()) {
            return defaultGitops;
        }
        return ConfigFiles.repository(config.gitops());
    }

    /** Where state is kept; empty when it is not. */
    private static Optional<Path> state(Given given, Config config) {
        given.state().ifPresent(folder -> refuseEmpty("--state", folder));
        if (given.ephemeral()) {
            return Optional.empty();
        }
        Path state = given.state().or(config.dev()::dataDir).orElseGet(DevOptions::stateHome);
        if (Files.exists(state) && !Files.isDirectory(state)) {
            throw new StartupException(
                    "%s is not a directory: point --state at one".formatted(state));
        }
        return Optional.of(state);
    }

    /** An empty text is the working folder to Java, and a slip to people. */
    private static void refuseEmpty(String option, Path folder) {
        if (folder.toString().isEmpty()) {
            throw new StartupException(option + " is empty: give it a directory");
        }
    }

    private static InetSocketAddress address(String text) {
        ListenAddress listen =
                ListenAddress.parse(text)
                        .orElseThrow(() ->
                                new StartupException(
                                        "--listen "
                                                + text
                                                + " is not an address: write HOST:PORT, such as"
                                                + " 127.0.0.1:8080 or [::1]:8080"));
        if (listen.host().isEmpty()) {
            return new InetSocketAddress(listen.port());
        }
        InetSocketAddress address = new InetSocketAddress(listen.host(), listen.port());
        if (address.isUnresolved()) {
            throw new StartupException(
                    "--listen %s: the host name %s is unknown".formatted(text, listen.host()));
        }
        return address;
    }

    /** Root's home is closed to the user that the database runs as, so root gets another place. */
    private static Path stateHome() {
        if (System.getProperty("user.name").equals("root")) {
            return Path.of("/var/lib/myriarch-dev");
        }
        String home = System.getenv("XDG_STATE_HOME");
        Path base =
                home == null || home.isEmpty()
                        ? Path.of(System.getProperty("user.home"), ".local", "state")
                        : Path.of(home);
        return base.resolve("myriarch-dev");
    }
}
