package dev.myriarch.lib.files;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Says which files of a cache go, so that it keeps to its size. */
public final class Eviction {
    /** A file is there before the database knows it. */
    private static final Duration NEW = Duration.ofMinutes(10);

    private Eviction() {}

    /** A file of the cache. */
    public record CachedFile(String sha256, long bytes, Instant keptSince) {}

    /**
     * Files that belong to no artifact go first, then those that were not used for longest.
     *
     * @param usedAt of the artifacts, by hash
     * @param needed hashes that stay whatever their size is
     * @param mostBytes that the cache may have
     */
    public static List<CachedFile> choose(
            List<CachedFile> files,
            Map<String, Instant> usedAt,
            Set<String> needed,
            long mostBytes,
            Instant now) {
        List<CachedFile> gone = new ArrayList<>();
        List<CachedFile> candidates = new ArrayList<>();
        for (CachedFile file : files) {
            boolean isNew = file.keptSince().isAfter(now.minus(NEW));
            if (!usedAt.containsKey(file.sha256()) && !isNew) {
                gone.add(file);
            } else if (!needed.contains(file.sha256()) && !isNew) {
                candidates.add(file);
            }
        }
        gone.addAll(leastUsed(candidates, usedAt, bytes(files) - bytes(gone) - mostBytes));
        return gone;
    }

    /**
     * As many files as have a number of bytes together, first those that were not used for longest.
     *
     * @param usedAt by hash; a file without an entry was never used
     * @param bytes none go when it is not positive
     */
    public static List<CachedFile> leastUsed(
            List<CachedFile> files, Map<String, Instant> usedAt, long bytes) {
        List<CachedFile> found = new ArrayList<>();
        long left = bytes;
        for (CachedFile file :
                files.stream()
                        .sorted(
                                Comparator.comparing((CachedFile each) ->
                                                usedAt.getOrDefault(each.sha256(), Instant.EPOCH))
                                        .thenComparing(CachedFile::keptSince))
                        .toList()) {
            if (left <= 0) {
                break;
            }
            found.add(file);
            left -= file.bytes();
        }
        return found;
    }

    private static long bytes(List<CachedFile> files) {
        return files.stream().mapToLong(CachedFile::bytes).sum();
    }
}
