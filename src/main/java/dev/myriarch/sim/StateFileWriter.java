package dev.myriarch.sim;

import dev.myriarch.sim.agent.SupervisorStorage;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Saves the stored state of all supervisors to the {@link StateFile} when it has changed.
 * Thread-safe.
 */
final class StateFileWriter {
    /** A simulator that is killed forgets so much at most. */
    static final Duration INTERVAL = Duration.ofSeconds(2);

    private static final System.Logger LOG = System.getLogger("dev.myriarch.sim");

    private final StateFile file;
    private final List<SimulatedHost> hosts;
    private final ReentrantLock writing = new ReentrantLock();
    private Map<UUID, SupervisorStorage> written = Map.of();

    StateFileWriter(StateFile file, List<SimulatedHost> hosts) {
        this.file = file;
        this.hosts = hosts;
    }

    /** One write at a time, so that the last one is the latest. */
    void write() {
        writing.lock();
        try {
            Map<UUID, SupervisorStorage> now = new LinkedHashMap<>();
            hosts.forEach(
                    each -> each.memory().ifPresent(memory -> now.put(each.host().uid(), memory)));
            if (!now.equals(written)) {
                file.write(now);
                written = now;
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "cannot save host state", e);
        } finally {
            writing.unlock();
        }
    }
}
