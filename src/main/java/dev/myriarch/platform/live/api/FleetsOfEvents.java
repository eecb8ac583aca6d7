package dev.myriarch.platform.live.api;

import dev.myriarch.platform.live.LiveEvent;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * To which fleets the latest events belong. Each is looked up once, however many people listen who
 * are limited to fleets. Thread-safe; the lock is never held while the store is asked.
 */
final class FleetsOfEvents {
    /** More than a client may be behind, so that nothing is looked up again for slow ones. */
    private static final int MOST = 1_000;

    private final LiveHandlers.Fleets fleets;
    private final ReentrantLock lock = new ReentrantLock();
    private final SequencedMap<String, CompletableFuture<Optional<String>>> known =
            new LinkedHashMap<>();

    FleetsOfEvents(LiveHandlers.Fleets fleets) {
        this.fleets = fleets;
    }

    /**
     * @param event its id, which is the same for all who hear it
     * @return empty when it belongs to no fleet
     */
    Optional<String> of(String event, LiveEvent.About about) {
        return switch (about) {
            case LiveEvent.About.Everybody() -> Optional.empty();
            case LiveEvent.About.Fleet(String name) -> Optional.of(name);
            case LiveEvent.About.Agent(var id) -> once(event, () -> fleets.ofAgent().apply(id));
            case LiveEvent.About.Rollout(var id) -> once(event, () -> fleets.ofRollout().apply(id));
        };
    }

    private Optional<String> once(String event, Supplier<Optional<String>> look) {
        CompletableFuture<Optional<String>> mine = new CompletableFuture<>();
        Optional<CompletableFuture<Optional<String>>> others = begin(event, mine);
        if (others.isPresent()) {
            return others.get().join();
        }
        try {
            mine.complete(look.get());
        } catch (RuntimeException | Error e) {
            // A client that comes again asks for the same event.
            forget(event);
            mine.completeExceptionally(e);
        }
        return mine.join();
    }

    /**
     * The lookup that another thread has begun for this event; empty if this thread is the first.
     */
    private Optional<CompletableFuture<Optional<String>>> begin(
            String event, CompletableFuture<Optional<String>> mine) {
        lock.lock();
        try {
            Optional<CompletableFuture<Optional<String>>> others =
                    Optional.ofNullable(known.putIfAbsent(event, mine));
            if (known.size() > MOST) {
                known.pollFirstEntry();
            }
            return others;
        } finally {
            lock.unlock();
        }
    }

    private void forget(String event) {
        lock.lock();
        try {
            known.remove(event);
        } finally {
            lock.unlock();
        }
    }
}
