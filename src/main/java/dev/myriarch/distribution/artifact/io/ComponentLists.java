package dev.myriarch.distribution.artifact.io;

import dev.myriarch.distribution.artifact.FetchRule;
import dev.myriarch.distribution.artifact.ReleasedFile;
import dev.myriarch.fleet.blueprint.collector.ComponentList;
import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.platform.cluster.KeyValueStore;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The component lists that declared distributions publish beside their archives. A list is fetched
 * on first use and stored for all replicas; like an archive, it never changes. Lists are not
 * signed: they only decide whether a rollout starts paused. Thread-safe.
 */
public final class ComponentLists implements AutoCloseable {
    private static final Logger LOG = System.getLogger("dev.myriarch.artifact");
    private static final int MAX_ENTRIES = 256;

    private final Fetchers fetchers;
    private final KeyValueStore values;
    private final InstantSource clock;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<String, Entry> entries = new ConcurrentHashMap<>();
    private volatile Runnable loaded = () -> {};

    /** What is known about the components of one version. */
    public sealed interface Result {
        record Known(ComponentSet components) implements Result {}

        /** The first request is running, for at most a minute. */
        record Pending() implements Result {}

        /** A later lookup retries. */
        record Missing(String reason) implements Result {}
    }

    private record Entry(Result result, Instant retryAt) {}

    public ComponentLists(Fetchers fetchers, KeyValueStore values, InstantSource clock) {
        this.fetchers = fetchers;
        this.values = values;
        this.clock = clock;
    }

    /** Runs this after each attempt to load a list, when {@link #find} has its result. */
    public void onLoaded(Runnable listener) {
        loaded = listener;
    }

    /** Whether the server's settings declare the distribution; false for the built-in ones. */
    public boolean isDeclared(String distribution) {
        return fetchers.site(distribution).isPresent();
    }

    /** Never waits for the source. */
    public Result find(String distribution, SemanticVersion version) {
        Optional<ReleaseDownloadSite> site = fetchers.site(distribution);
        if (site.isEmpty()) {
            return new Result.Missing(distribution + " publishes no component list");
        }
        if (entries.size() > MAX_ENTRIES) {
            entries.values().removeIf(entry -> !(entry.result() instanceof Result.Pending));
        }
        String path = ReleasedFile.componentList(distribution, version);
        return entries.compute(
                        path,
                        (_, before) -> {
                            if (before != null && clock.instant().isBefore(before.retryAt())) {
                                return before;
                            }
                            threads.execute(() -> {
                                entries.put(path, load(site.get(), path));
                                loaded.run();
                            });
                            return new Entry(
                                    before == null ? new Result.Pending() : before.result(),
                                    Instant.MAX);
                        })
                .result();
    }

    private Entry load(ReleaseDownloadSite site, String path) {
        String key = "components/" + path;
        try {
            Optional<byte[]> stored = values.find(key);
            byte[] content =
                    stored.isPresent()
                            ? stored.get()
                            : site.small(
                                    site.baseUrl().replaceFirst("/+$", "") + "/" + path,
                                    ComponentList.MAX_BYTES);
            ComponentList list = ComponentList.read(new String(content, StandardCharsets.UTF_8));
            if (stored.isEmpty()) {
                values.put(key, content);
            }
            return new Entry(new Result.Known(list.toSet()), Instant.MAX);
        } catch (FetchException e) {
            return missing(e.getMessage());
        } catch (IllegalArgumentException e) {
            return missing(
                    "%s is not the output of the components command: %s"
                            .formatted(path, e.getMessage()));
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "loading " + path + " failed", e);
            return new Entry(new Result.Pending(), clock.instant().plusSeconds(5));
        }
    }

    private Entry missing(String reason) {
        return new Entry(new Result.Missing(reason), clock.instant().plus(FetchRule.PAUSE));
    }

    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
    }
}
