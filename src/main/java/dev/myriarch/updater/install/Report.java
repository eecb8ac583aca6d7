package dev.myriarch.updater.install;

import dev.myriarch.updater.disk.Disk;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Publishes the progress of attempts to a listener and stores it. A failed write does not stop the
 * installation, because the record is informational. Confined to the installing thread, except for
 * {@link #memory}.
 */
final class Report {
    static final String FILE = "attempts.json";
    private static final Logger LOG = System.getLogger("dev.myriarch.updater");

    private final Disk disk;
    private final Path file;
    private final InstantSource clock;
    private volatile Memory memory;
    private Consumer<Progress> listener = _ -> {};

    private Report(Host host, Path file, Memory memory) {
        disk = host.disk();
        clock = host.clock();
        this.file = file;
        this.memory = memory;
    }

    static Report open(Host host) {
        Path file = host.stateDir().resolve(FILE);
        try {
            return new Report(host, file, Stored.read(file, Memory::of).orElse(Memory.EMPTY));
        } catch (IOException e) {
            LOG.log(Level.WARNING, "discarding the previous update state: {0}", Reasons.of(e));
            return new Report(host, file, Memory.EMPTY);
        }
    }

    Memory memory() {
        return memory;
    }

    /** Replaces the listener. */
    void listen(Consumer<Progress> next) {
        listener = next;
    }

    boolean isRunning() {
        return memory.attempt().filter(last -> last.outcome().isEmpty()).isPresent();
    }

    void begin(String version, String from) {
        tell(Progress.begin(version, from, clock.instant()));
    }

    /** Goes on with the attempt that a restart cut off. */
    void resume(String version, String from) {
        Optional<Progress> last =
                memory.attempt().filter(attempt -> attempt.version().equals(version));
        if (last.isPresent()) {
            tell(last.get().reopen());
        } else {
            begin(version, from);
        }
    }

    /** Nothing is told of a step that has begun before. */
    void enter(InstallStep step) {
        Progress now = latest();
        if (!now.steps().containsKey(step)) {
            tell(now.enter(step, clock.instant()));
        }
    }

    /** The percentage is reported and not stored: it means nothing after a restart. */
    DownloadListener downloadListener() {
        return new DownloadListener() {
            @Override
            public void completed() {
                enter(InstallStep.VERIFYING);
            }

            @Override
            public void progressed(int percent) {
                memory = memory.with(latest().withDownloadPercent(percent));
                notifyListener(latest());
            }
        };
    }

    /** The step that runs failed. */
    void fail(String reason) {
        tell(latest().fail(reason, clock.instant()));
    }

    void end(Outcome outcome) {
        tell(latest().end(outcome, clock.instant()));
    }

    /** An attempt in which no step ran, and which leaves the host as healthy as it was. */
    void refuse(String version, String from, String reason) {
        boolean hostWorks = memory.attempt().map(Progress::isHealthy).orElse(true);
        Instant now = clock.instant();
        tell(
                new Progress(version, from, now, now, Map.of(), Optional.empty())
                        .end(new Outcome.Failed(reason, hostWorks), now));
    }

    /** As {@link #end}, and the package is not tried again soon. */
    void endFailure(Outcome outcome, String sha256) {
        Progress ended = latest().end(outcome, clock.instant());
        memory = memory.withFailure(sha256, ended);
        tell(ended);
    }

    private Progress latest() {
        return memory.attempt().orElseThrow();
    }

    void tell(Progress progress) {
        memory = memory.with(progress);
        try {
            Stored.write(disk, file, memory.toValue());
        } catch (IOException e) {
            LOG.log(Level.WARNING, "could not save the update state: {0}", Reasons.of(e));
        }
        notifyListener(progress);
    }

    private void notifyListener(Progress progress) {
        try {
            listener.accept(progress);
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "could not report the update state", e);
        }
    }
}
