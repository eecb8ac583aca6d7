package dev.myriarch.updater;

import dev.myriarch.testing.JavaCommand;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.Supervisor;
import dev.myriarch.testing.SupervisorFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A real updater with a real supervisor as its child, and what they need in one folder. */
public final class HostUnderTest {
    private HostUnderTest() {}

    /**
     * @param folder of this host alone
     * @param peers folder with supervisor and collectors
     * @param endpoint ws address of the server
     * @param trustedRoot of the authority that signed the packages
     * @param siteId the attribute site.id of the collector
     */
    record Setup(
            Path folder,
            Path peers,
            String endpoint,
            String token,
            Path trustedRoot,
            String siteId) {}

    /**
     * @param prefix a command that starts the updater, such as in another network; may be empty
     */
    static ProcessUnderTest start(Setup setup, List<String> prefix) throws IOException {
        return start(setup, prefix, "[]");
    }

    /**
     * @param distributions the value of {@code update.distributions}
     */
    static ProcessUnderTest start(Setup setup, List<String> prefix, String distributions)
            throws IOException {
        Path folder = setup.folder();
        Supervisor.Setup agent =
                Supervisor.Setup.of(
                                setup.peers(), URI.create(setup.endpoint()), setup.token(), folder)
                        .withApplyTimeout(Duration.ofSeconds(2))
                        .withAttribute("site.id", setup.siteId());
        return start(agent, setup.endpoint(), setup.trustedRoot(), prefix, distributions);
    }

    /**
     * @param trustedRoot of the authority that signed the packages
     */
    public static ProcessUnderTest start(Supervisor.Setup agent, Path trustedRoot)
            throws IOException {
        return start(agent, agent.endpoint().toString(), trustedRoot, List.of(), "[]");
    }

    private static ProcessUnderTest start(
            Supervisor.Setup agent,
            String endpoint,
            Path trustedRoot,
            List<String> prefix,
            String distributions)
            throws IOException {
        Path folder = Files.createDirectories(agent.folder());
        Path token = Files.writeString(folder.resolve("token"), agent.token());
        Path supervisor =
                Files.writeString(
                        folder.resolve("supervisor.yaml"),
                        SupervisorFile.replace(
                                agent.yaml(),
                                agent.peers().resolve(Supervisor.COLLECTOR).toString(),
                                folder + "/collector/current/otelcol-contrib"));
        Path settings =
                Files.writeString(
                        folder.resolve("updater.yaml"),
                        """
                        server: {endpoint: "%1$s", tokenFile: %2$s}
                        stateDir: %3$s/updater
                        update:
                          installDir: %3$s/collector
                          supervisorStateDir: %3$s/storage
                          trustedRootFile: %4$s
                          healthInterval: 1s
                          distributions: %8$s
                        container:
                          supervisorCommand: [%5$s, "--config=%6$s"]
                          seedBinary: %7$s
                          healthListen: "127.0.0.1:0"
                        """
                                .formatted(
                                        endpoint,
                                        token,
                                        folder,
                                        trustedRoot,
                                        agent.peers().resolve(Supervisor.PROGRAM),
                                        supervisor,
                                        agent.peers().resolve(Supervisor.COLLECTOR),
                                        distributions));
        List<String> command = new ArrayList<>(prefix);
        command.addAll(
                JavaCommand.of(
                        MyriarchUpdater.class.getName(),
                        List.of("container", "--config", settings.toString())));
        Map<String, String> environment = new HashMap<>(Supervisor.prepare(agent));
        // As in an image, which has no locale.
        environment.put("LC_ALL", "C");
        ProcessUnderTest updater = ProcessUnderTest.start(command, folder, environment);
        Supervisor.addFailureLogs("updater", agent, updater);
        return updater;
    }
}
