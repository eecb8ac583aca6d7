package dev.myriarch.updater.relay;

import dev.myriarch.lib.files.CacheDirectory;
import dev.myriarch.lib.files.Eviction;
import dev.myriarch.lib.files.Eviction.CachedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * The archives that a relay has, by their SHA-256, and what it did with them. Above its bound those
 * go that were not asked for for longest. Thread-safe.
 */
public final class RelayedArchives {
    private static final System.Logger LOG = System.getLogger("dev.myriarch.updater");

    private final CacheDirectory directory;
    private final long mostBytes;
    private final InstantSource clock;
    private final Map<String, Instant> usedAt = new ConcurrentHashMap<>();
    private final Map<String, String> failures = new ConcurrentHashMap<>();
    private final LongAdder loaded = new LongAdder();
    private final LongAdder served = new LongAdder();

    private RelayedArchives(CacheDirectory directory, long mostBytes, InstantSource clock) {
        this.directory = directory;
        this.mostBytes = mostBytes;
        this.clock = clock;
    }

    /**
     * @param mostBytes of all archives together
     */
    static RelayedArchives open(Path folder, long mostBytes, InstantSource clock)
            throws IOException {
        RelayedArchives archives =
                new RelayedArchives(CacheDirectory.open(Optional.of(folder)), mostBytes, clock);
        archives.makeRoom("");
        return archives;
    }

    /** The archive with this content, if it is here and whole. */
    Optional<Path> find(String sha256) throws IOException {
        Optional<Path> file = directory.find(sha256);
        if (file.isPresent()) {
            usedAt.put(sha256, clock.instant());
        }
        return file;
    }

    /**
     * Takes an archive whose hash was checked.
     *
     * @throws IOException when it is larger than all archives together may be
     */
    void keep(Path archive, String sha256) throws IOException {
        long bytes = Files.size(archive);
        loaded.add(bytes);
        if (bytes > mostBytes) {
            Files.delete(archive);
            throw new IOException(
                    "the archive has %d bytes, and relay.maxCacheBytes allows %d"
                            .formatted(bytes, mostBytes));
        }
        directory.keep(archive, sha256);
        usedAt.put(sha256, clock.instant());
        failures.clear();
        makeRoom(sha256);
    }

    private void makeRoom(String newest) throws IOException {
        List<CachedFile> files = directory.list();
        long surplus = files.stream().mapToLong(CachedFile::bytes).sum() - mostBytes;
        List<CachedFile> others =
                files.stream().filter(file -> !file.sha256().equals(newest)).toList();
        for (CachedFile file : Eviction.leastUsed(others, usedAt, surplus)) {
            directory.remove(file.sha256());
            usedAt.remove(file.sha256());
        }
    }

    /** An archive could not be loaded; the server has hosts load it elsewhere. */
    void failed(String sha256, String reason) {
        failures.clear();
        failures.put(sha256, reason);
    }

    /** Bytes went to a host. */
    void served(long bytes) {
        served.add(bytes);
    }

    /**
     * What the server is told, by name: {@code held:<sha256>} with the bytes of each archive,
     * {@code failed:<sha256>} with the reason, and the bytes {@code loaded} and {@code served}
     * since the start.
     */
    public SortedMap<String, String> report() {
        SortedMap<String, String> all = new TreeMap<>();
        try {
            for (CachedFile file : directory.list()) {
                all.put("held:" + file.sha256(), Long.toString(file.bytes()));
            }
        } catch (IOException unreadable) {
            // Then no host is sent here.
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the archives cannot be listed: {0}",
                    unreadable.getMessage());
        }
        failures.forEach((sha256, reason) -> all.put("failed:" + sha256, reason));
        all.put("loaded", Long.toString(loaded.sum()));
        all.put("served", Long.toString(served.sum()));
        return all;
    }
}
