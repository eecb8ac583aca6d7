package dev.myriarch.platform.live.api;

import dev.myriarch.lib.base.BoundedCache;
import dev.myriarch.platform.live.LiveEvent;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * To which fleets the latest events belong. Each is looked up once, however many people listen who
 * are limited to fleets. Thread-safe; the lock is never held while the store is asked.
 */
final class FleetsOfEvents {
    /** More than a client may be behind, so that nothing is looked up again for slow ones. */
    private static final int MOST = 1_000;

    private final LiveHandlers.Fleets fleets;
    private final BoundedCache<String, CompletableFuture<Optional<String>>> known =
            BoundedCache.lru(MOST);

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
        CompletableFuture<Optional<String>> first = known.putIfAbsent(event, mine);
        if (first != null) {
            return first.join();
        }
        try {
            mine.complete(look.get());
        } catch (RuntimeException | Error e) {
            // A client that comes again asks for the same event.
            known.remove(event);
            mine.completeExceptionally(e);
        }
        return mine.join();
    }
}
