package dev.myriarch.updater.container;

import dev.myriarch.updater.disk.RealDisk;
import dev.myriarch.updater.host.ServiceHealth;
import dev.myriarch.updater.install.HostService;
import dev.myriarch.updater.install.Versions;
import dev.myriarch.updater.settings.ContainerRules;
import dev.myriarch.updater.settings.UpdateRules;
import dev.myriarch.updater.settings.UpdaterSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** What a container has in place of a host: the supervisor as a child, probes and signals. */
public final class ContainerHost implements AutoCloseable {
    private static final Duration LOOK_INTERVAL = Duration.ofSeconds(10);

    private final ChildService service;
    private final HealthPage page;
    private final Thread orphans;
    private final Surrender surrender;

    private ContainerHost(
            ChildService service, HealthPage page, Thread orphans, Surrender surrender) {
        this.service = service;
        this.page = page;
        this.orphans = orphans;
        this.surrender = surrender;
    }

    /** Ends the updater, and with it the container. */
    private record Surrender(AtomicBoolean happened, Runnable end) implements Runnable {
        @Override
        public void run() {
            happened.set(true);
            end.run();
        }
    }

    /**
     * @param alive what is wrong with the updater; empty when nothing is
     * @param changing what is being done to the collector; empty when nothing is
     * @param end ends the updater when the supervisor cannot be kept running
     */
    public static ContainerHost open(
            UpdaterSettings settings,
            Supplier<Optional<String>> alive,
            Supplier<Optional<String>> changing,
            Runnable end)
            throws IOException {
        ContainerRules rules = settings.container();
        Surrender surrender = new Surrender(new AtomicBoolean(), end);
        UpdateRules.Place place = settings.update().place();
        Versions versions =
                new Versions(
                        new RealDisk(), place.installDir(), place.binary(), place.activation());
        ChildService service =
                new ChildService(
                        rules,
                        place.installDir().resolve("versions"),
                        versions.activeProgram(),
                        InstantSource.system(),
                        surrender);
        CollectorReadiness collector =
                new CollectorReadiness(
                        Path.of("/proc"),
                        settings.update().service().stateDir(),
                        service::runsCollector);
        HealthPage page =
                HealthPage.open(
                        rules.healthListen(),
                        alive,
                        () -> changing.get().or(service::problem),
                        collector::problem);
        SignalRelay.install(service::signal);
        return new ContainerHost(
                service,
                page,
                Thread.ofPlatform().daemon().name("container-orphans").start(ContainerHost::reap),
                surrender);
    }

    private static void reap() {
        OrphanReaper reaper = new OrphanReaper();
        try {
            while (true) {
                Thread.sleep(LOOK_INTERVAL);
                reaper.look();
            }
        } catch (InterruptedException end) {
            Thread.currentThread().interrupt();
        }
    }

    public HostService service() {
        return service;
    }

    public ServiceHealth.Running running() {
        return service;
    }

    /** There is nothing that could run. */
    public void giveUp() {
        surrender.run();
    }

    public boolean hasGivenUp() {
        return surrender.happened().get();
    }

    /** Ends the supervisor, which is the last thing that happens. */
    @Override
    public void close() throws IOException {
        service.stop();
        orphans.interrupt();
        page.close();
    }
}
