package dev.myriarch.updater.container;

import dev.myriarch.updater.host.ServiceHealth;
import dev.myriarch.updater.host.SupervisorEnvironment;
import dev.myriarch.updater.install.HostService;
import dev.myriarch.updater.settings.ContainerRules;
import java.io.File;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The supervisor as a child of this process. It is started again when it ends by itself, until that
 * happens too often. Thread-safe.
 */
final class ChildService implements HostService, ServiceHealth.Running {
    private static final System.Logger LOG = System.getLogger("dev.myriarch.updater");
    private static final String OWN_VARIABLES = "MYRIARCH_UPDATER_";

    private final ContainerRules rules;
    private final String collectors;
    private final Path collector;
    private final InstantSource clock;
    private final Runnable gaveUp;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    /** Guarded by the lock, as what follows. */
    private @Nullable Process child;

    private boolean wanted;
    private String trouble = "the supervisor has not started yet";

    /**
     * @param collectors folder of their programs
     * @param collector the program that the supervisor starts
     * @param gaveUp called once the supervisor has ended too often
     */
    ChildService(
            ContainerRules rules,
            Path collectors,
            Path collector,
            InstantSource clock,
            Runnable gaveUp) {
        this.rules = rules;
        this.collectors = collectors + File.separator;
        this.collector = collector;
        this.clock = clock;
        this.gaveUp = gaveUp;
    }

    @Override
    public Optional<Identity> find() {
        return Optional.of(new Identity("", Optional.of(environment())));
    }

    /** That of this process without what is the updater's alone, such as its token. */
    private static Map<String, String> environment() {
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.keySet().removeIf(name -> name.startsWith(OWN_VARIABLES));
        return environment;
    }

    @Override
    public void start() throws IOException {
        lock.lock();
        try {
            if (!wanted) {
                launch();
                wanted = true;
                Thread.ofVirtual().name("container-child").start(this::watch);
            }
        } finally {
            lock.unlock();
        }
    }

    private void launch() throws IOException {
        endCollectors();
        ProcessBuilder builder = new ProcessBuilder(rules.supervisorCommand()).inheritIO();
        builder.environment().clear();
        builder.environment().putAll(SupervisorEnvironment.of(environment(), collector));
        child = builder.start();
        trouble = "";
    }

    /**
     * A supervisor that ends without a word leaves its collector behind, and that keeps the ports
     * which the next one needs.
     */
    private void endCollectors() {
        collectors().forEach(ProcessHandle::destroyForcibly);
    }

    /** Not the short runs that validate a configuration or list components. */
    boolean runsCollector() {
        return collectors()
                .flatMap(each -> each.info().arguments().stream())
                .flatMap(Stream::of)
                .anyMatch(argument -> argument.endsWith(File.separator + "effective.yaml"));
    }

    private Stream<ProcessHandle> collectors() {
        return ProcessHandle.allProcesses()
                .filter(each ->
                        each.info()
                                .command()
                                .filter(program -> program.startsWith(collectors))
                                .isPresent());
    }

    /** Waits for ends that nobody asked for, as long as the child is wanted. */
    private void watch() {
        Restarts restarts = Restarts.none(rules.restarts());
        while (true) {
            Process running = current();
            if (running == null) {
                return;
            }
            long began = System.nanoTime();
            int code = running.onExit().join().exitValue();
            Duration ran = Duration.ofNanos(System.nanoTime() - began);
            Optional<Restarts> next = restarts.after(ran, clock.instant());
            if (!isUnexpected(running, code)) {
                return;
            }
            if (next.isEmpty()) {
                LOG.log(
                        Level.ERROR,
                        "the supervisor exited too often, so the container is stopping");
                gaveUp.run();
                return;
            }
            restarts = next.get();
            if (!relaunch(restarts.delay())) {
                return;
            }
        }
    }

    private @Nullable Process current() {
        lock.lock();
        try {
            return wanted ? child : null;
        } finally {
            lock.unlock();
        }
    }

    private boolean isUnexpected(Process ended, int code) {
        lock.lock();
        try {
            if (!wanted || !ended.equals(child)) {
                return false;
            }
            trouble = "the supervisor exited with " + code;
            LOG.log(Level.WARNING, trouble);
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** False when the child is not wanted any more. */
    private boolean relaunch(Duration delay) {
        lock.lock();
        try {
            long left = delay.toNanos();
            while (wanted && left > 0) {
                left = changed.awaitNanos(left);
            }
            if (wanted) {
                launch();
            }
            return wanted;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (IOException e) {
            trouble = "the supervisor cannot be started: " + e.getMessage();
            LOG.log(Level.ERROR, trouble);
            gaveUp.run();
            return false;
        } finally {
            lock.unlock();
        }
    }

    /** Only the supervisor gets the signal: it ends its collector in order. */
    @Override
    public void stop() throws IOException {
        Process running;
        lock.lock();
        try {
            wanted = false;
            changed.signalAll();
            running = child;
        } finally {
            lock.unlock();
        }
        if (running == null || !running.isAlive()) {
            endCollectors();
            return;
        }
        NativeProcesses.signal(running.pid(), NativeProcesses.INTERRUPT);
        try {
            if (!running.waitFor(rules.stopTimeout().toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.log(Level.WARNING, "the supervisor did not stop in time; killing it");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        running.destroyForcibly();
        running.onExit().join();
        endCollectors();
    }

    /** Hands a signal on that this process got. */
    void signal(int number) {
        Process running = current();
        if (running != null && running.isAlive()) {
            NativeProcesses.signal(running.pid(), number);
        }
    }

    @Override
    public Optional<String> problem() {
        lock.lock();
        try {
            boolean runs = child != null && child.isAlive();
            return runs
                    ? Optional.empty()
                    : Optional.of(trouble.isEmpty() ? "the supervisor is not running" : trouble);
        } finally {
            lock.unlock();
        }
    }
}
