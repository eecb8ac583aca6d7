package dev.myriarch.delivery.install.io;

import dev.myriarch.delivery.install.Bundle;
import dev.myriarch.delivery.install.Bundle.State;
import dev.myriarch.delivery.install.BundleName;
import dev.myriarch.delivery.install.Bundles;
import dev.myriarch.distribution.artifact.io.FetchException;
import dev.myriarch.lib.files.CacheDirectory;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;

/**
 * The bundles of this replica, fetched one at a time. A failed fetch is not retried within a
 * minute, however often hosts ask. Thread-safe.
 */
public final class LocalBundles implements Bundles, AutoCloseable {
    private static final Logger LOG = System.getLogger("dev.myriarch.install");
    private static final Duration PAUSE = Duration.ofMinutes(1);

    /** Files of the version before are needed by hosts that were sent to them. */
    private static final Duration OLD = Duration.ofDays(1);

    /** Each delivery reads all of the archive first; more at once would keep others waiting. */
    private static final int READERS = 2;

    private final BundleSource source;
    private final CacheDirectory cache;
    private final InstantSource clock;
    private final Map<Key, State> states = new ConcurrentHashMap<>();
    private final Semaphore turn = new Semaphore(1, true);
    private final Semaphore readers = new Semaphore(READERS, true);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private volatile boolean closing;

    private record Key(BundleName name, String stamp) {}

    public LocalBundles(BundleSource source, CacheDirectory cache, InstantSource clock) {
        this.source = source;
        this.cache = cache;
        this.clock = clock;
    }

    @Override
    public Shelf shelf() {
        BundleSource.Offer offer = source.offer();
        return new Shelf(
                offer.origin(),
                offer.version(),
                offer.reason(),
                offer.names().stream()
                        .map(name -> new Bundle(name, state(key(offer, name))))
                        .toList());
    }

    private static Key key(BundleSource.Offer offer, BundleName name) {
        return new Key(name, offer.stamps().getOrDefault(name, ""));
    }

    private State state(Key key) {
        return states.getOrDefault(key, new State.Pending());
    }

    @Override
    public void prepare() {
        BundleSource.Offer offer = source.offer();
        offer.names().forEach(name -> begin(key(offer, name)));
    }

    private void begin(Key key) {
        Instant now = clock.instant();
        State before = states.computeIfAbsent(key, _ -> new State.Pending());
        boolean isDue =
                before instanceof State.Pending
                        || (before instanceof State.Failed failed
                                && !now.isBefore(failed.at().plus(PAUSE)));
        if (isDue && !closing && states.replace(key, before, new State.Preparing())) {
            threads.execute(() -> fetch(key));
        }
    }

    private void fetch(Key key) {
        State result = new State.Pending();
        try {
            turn.acquire();
            try {
                CacheDirectory.Kept kept = source.fetch(key.name());
                result = new State.Ready(kept.sha256(), kept.bytes());
                LOG.log(Level.INFO, "{0} is ready for new hosts", key.name());
            } finally {
                turn.release();
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } catch (FetchException e) {
            if (!closing) {
                result = new State.Failed(e.getMessage(), clock.instant());
                LOG.log(e.isRefused() ? Level.ERROR : Level.WARNING, e.getMessage());
            }
        } catch (RuntimeException e) {
            result = new State.Failed("the server failed; its log has more", clock.instant());
            LOG.log(Level.WARNING, "fetching " + key.name() + " failed", e);
        } finally {
            states.put(key, result);
        }
    }

    /**
     * Opens an archive and looks at its content anew. Empty when it is gone or damaged: then it is
     * fetched again.
     */
    public Optional<CacheDirectory.OpenFile> open(Bundle bundle, State.Ready ready)
            throws IOException {
        Optional<CacheDirectory.OpenFile> file = Optional.empty();
        readers.acquireUninterruptibly();
        try {
            file = cache.open(ready.sha256());
        } finally {
            readers.release();
        }
        if (file.isEmpty()) {
            LOG.log(Level.WARNING, "{0} is gone or damaged and is fetched again", bundle.name());
            states.values().removeIf(ready::equals);
            prepare();
        }
        return file;
    }

    /** Removes archives that nobody was sent to for a day. */
    public void removeOld() throws IOException {
        Set<String> used =
                states.values().stream()
                        .filter(State.Ready.class::isInstance)
                        .map(state -> ((State.Ready) state).sha256())
                        .collect(Collectors.toSet());
        boolean isComplete =
                shelf().bundles().stream()
                        .allMatch(bundle -> bundle.state() instanceof State.Ready);
        Instant now = clock.instant();
        if (isComplete && !closing) {
            cache.removeBefore(now.minus(OLD), used);
            cache.removeLeftovers(now);
        }
    }

    /** Ends what is being fetched, and waits for that. */
    @Override
    public void close() {
        closing = true;
        threads.shutdownNow();
        threads.close();
    }
}
