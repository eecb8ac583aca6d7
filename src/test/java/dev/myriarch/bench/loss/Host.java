package dev.myriarch.bench.loss;

import dev.myriarch.delivery.temporary.TemporaryConfig;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.ListenPorts;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.Supervisor;
import dev.myriarch.updater.HostUnderTest;
import java.io.IOException;
import java.net.http.HttpTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A real supervisor and collector, started as the Linux installer's unit or the updater in a
 * container starts them, with their traffic and their gateway. Confined to one thread.
 */
final class Host implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final Duration INSTALLED_APPLY_TIMEOUT = Duration.ofSeconds(30);
    private static final String PROBE = "the file is being read";

    /** What all scenarios share. */
    record Lab(
            Path peers,
            Path directory,
            StarterRepository repository,
            DevServer server,
            Releases releases) {}

    final Gateway gateway;
    final Traffic traffic;
    final int httpPort = ListenPorts.next();

    private final Lab lab;
    private final String name;
    private final Path directory;
    private @Nullable Supervisor supervisor;
    private @Nullable ProcessUnderTest updater;

    Host(Lab lab, String name) throws IOException {
        this.lab = lab;
        this.name = name;
        directory = Files.createDirectories(lab.directory().resolve(name));
        gateway =
                new Gateway(
                        lab.peers().resolve(Supervisor.COLLECTOR), directory.resolve("gateway"));
        traffic = new Traffic(directory.resolve("app.log"), gateway.clientPort);
    }

    /**
     * @param programs the directory with the supervisor and the collector
     */
    private Supervisor.Setup setup(Path programs) {
        return Supervisor.Setup.of(
                        programs, lab.server().url(), lab.server().enrollmentToken(), directory)
                .withAttribute("site.id", name)
                .withApplyTimeout(INSTALLED_APPLY_TIMEOUT)
                .withEnvironment("OTLP_GRPC_PORT", Integer.toString(gateway.hostPort))
                .withEnvironment("OTLP_HTTP_PORT", Integer.toString(httpPort))
                .withEnvironment("GATEWAY_TOKEN", "token-of-the-benchmark")
                .withEnvironment("SSL_CERT_FILE", gateway.authority.file().toString());
    }

    /** Until the collector runs its first configuration and both sources deliver. */
    void start(StarterRepository.Blueprint blueprint, boolean hasUpdater) throws IOException {
        var settings = new StarterRepository.Settings(blueprint, gateway.port, 50);
        commit(hasUpdater ? settings.withVersion(Releases.FIRST) : settings);
        await("the fleet exists", () -> lab.server().api().find("/fleets/" + name).isPresent());
        AtomicBoolean isRead = new AtomicBoolean();
        gateway.deliverTo(request -> {
            isRead.compareAndSet(false, request.contains(PROBE));
            traffic.file.findIn(request);
            traffic.otlp.findIn(request);
        });
        if (hasUpdater) {
            // The server links an updater only to a collector with the same host name.
            updater = HostUnderTest.start(setup(lab.peers()), lab.releases().trustedRoot());
        } else {
            startSupervisor();
        }
        // The entry starts at the end of a file that exists at the first start.
        await(
                "the file is read",
                () -> {
                    traffic.append(List.of(PROBE));
                    return isRead.get();
                });
        traffic.start();
        awaitInSync();
        awaitAcknowledgement();
    }

    private void startSupervisor() throws IOException {
        Path launcher =
                Files.writeString(
                        directory.resolve(Supervisor.PROGRAM),
                        "#!/bin/sh\nexec /bin/sh '%s' '%s' '%s' \"$@\"\n"
                                .formatted(
                                        Path.of("deploy/templates/supervisor-environment.sh")
                                                .toAbsolutePath(),
                                        directory.resolve(Supervisor.COLLECTOR),
                                        lab.peers().resolve(Supervisor.PROGRAM)));
        Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
        Files.createSymbolicLink(
                directory.resolve(Supervisor.COLLECTOR), lab.peers().resolve(Supervisor.COLLECTOR));
        supervisor = Supervisor.start(setup(directory).withHostName(name));
    }

    void commit(StarterRepository.Settings settings) {
        lab.repository().writeFleet(name, settings);
    }

    /** Until the collector runs with a tap of the pipeline with the file. */
    void startTap(Duration duration) {
        ApiClient api = lab.server().api();
        String agent =
                ApiClient.text(api.get("/agents?kind=collector&fleet=" + name), "items.0.id");
        String request =
                """
                {"kind": "tap", "pipeline": "logs", "oneIn": 100, "duration": "%ds"}
                """
                        .formatted(duration.toSeconds());
        // The server rejects a tap while a rollout verifies the host.
        await(
                "the server accepts a tap",
                () -> api.post("/agents/" + agent + "/temporary-changes", request) / 100 == 2);
        awaitConfiguration(TemporaryConfig.PATH);
        awaitAcknowledgement();
    }

    /** Until the supervisor's configuration has no tap any more. */
    void awaitEndOfTap() {
        awaitConfiguration(
                "the tap is removed",
                file -> file.contains("pipelines") && !file.contains(TemporaryConfig.PATH));
    }

    void killCollector() {
        supervisor().killCollector();
    }

    void killSupervisorAndCollector() {
        supervisor().kill();
        supervisor().close();
        supervisor = Supervisor.start(setup(directory).withHostName(name));
    }

    /** Until the supervisor has written a configuration with this text for its collector. */
    void awaitConfiguration(String text) {
        awaitConfiguration("the configuration has " + text, file -> file.contains(text));
    }

    private void awaitConfiguration(String what, Predicate<String> condition) {
        Await.present(
                what,
                LIMIT,
                () ->
                        Await.attempt(() ->
                                        Files.readString(
                                                directory.resolve("storage/effective.yaml")))
                                .get()
                                .filter(condition));
    }

    void awaitInSync() {
        awaitAgent("configSync", "in_sync");
    }

    void awaitAgent(String field, String value) {
        await(
                "the agent's %s is %s".formatted(field, value),
                () ->
                        lab
                                .server()
                                .api()
                                .get("/agents?kind=collector&fleet=" + name)
                                .at("items")
                                .elementsOrEmpty()
                                .stream()
                                .anyMatch(agent -> ApiClient.text(agent, field).equals(value)));
    }

    void awaitVersionRollout(String version) {
        String path = "/rollouts?kind=version&status=completed&fleet=" + name;
        await(
                "the rollout of %s is completed".formatted(version),
                () ->
                        ApiClient.text(lab.server().api().get(path), "items.0.toRef")
                                .equals(version));
    }

    void awaitAcknowledgement() {
        await("the collector acknowledges a request", () -> traffic.send(1, 0));
    }

    void awaitLog(String text) {
        await("the collector logs " + text, () -> supervisor().collectorLog().contains(text));
    }

    /** Asks once a second, because all scenarios wait on the same processors. */
    static void await(String what, BooleanSupplier condition) {
        Await.until(
                what,
                LIMIT,
                () -> {
                    LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
                    try {
                        return condition.getAsBoolean();
                    } catch (AssertionError failure) {
                        // A server that is short of CPU is asked again.
                        if (failure.getCause() instanceof HttpTimeoutException) {
                            return false;
                        }
                        throw failure;
                    }
                });
    }

    private Supervisor supervisor() {
        return Objects.requireNonNull(supervisor);
    }

    @Override
    public void close() {
        traffic.close();
        if (supervisor != null) {
            supervisor.close();
        }
        if (updater != null) {
            updater.close();
        }
        gateway.close();
    }
}
