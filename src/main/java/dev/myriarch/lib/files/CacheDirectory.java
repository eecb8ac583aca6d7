package dev.myriarch.lib.files;

import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.files.Eviction.CachedFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The content-addressed file cache of one replica: verified files under their SHA-256 in {@code
 * sha256}, unfinished downloads in {@code downloads}. A file appears in {@code sha256} only after
 * it is completely on disk. Thread-safe.
 */
public final class CacheDirectory implements AutoCloseable {
    private static final int PIECE = 256 << 10;
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");

    /** Nobody writes to a download of that age any more. */
    private static final Duration LEFT_OVER = Duration.ofHours(3);

    private final Path files;
    private final Path downloads;

    /** The directory to delete on close; empty for a permanent cache. */
    private final Optional<Path> temporary;

    /** When the files were written that this process has read and found to be right. */
    private final Map<String, FileTime> intact = new ConcurrentHashMap<>();

    /** Of all who ask for a file that was not read yet, one reads it. By hash, while it is read. */
    private final Map<String, ReentrantLock> reading = new ConcurrentHashMap<>();

    private CacheDirectory(Path root, boolean isTemporary) throws IOException {
        files = Files.createDirectories(root.resolve("sha256"));
        downloads = Files.createDirectories(root.resolve("downloads"));
        temporary = isTemporary ? Optional.of(root) : Optional.empty();
    }

    /**
     * Makes the directory if it is not there.
     *
     * @param directory empty: a temporary one, until this is closed
     */
    public static CacheDirectory open(Optional<Path> directory) throws IOException {
        return directory.isPresent()
                ? new CacheDirectory(directory.get(), false)
                : new CacheDirectory(Files.createTempDirectory("myriarch-artifacts"), true);
    }

    /**
     * The file with this content; a damaged one is removed. All of it is read once in the life of
     * this process, and again when it was written to since.
     */
    public Optional<Path> find(String sha256) throws IOException {
        Path file = files.resolve(sha256);
        if (isIntact(file, sha256)) {
            return Optional.of(file);
        }
        ReentrantLock turn = reading.computeIfAbsent(sha256, _ -> new ReentrantLock());
        turn.lock();
        try {
            if (isIntact(file, sha256)) {
                return Optional.of(file);
            }
            FileTime writtenAt = Files.getLastModifiedTime(file);
            if (verified(sha256).isEmpty()) {
                return Optional.empty();
            }
            intact.put(sha256, writtenAt);
            return Optional.of(file);
        } catch (NoSuchFileException notHere) {
            return Optional.empty();
        } finally {
            // Whoever comes from now on finds what was found here.
            reading.remove(sha256, turn);
            turn.unlock();
        }
    }

    private boolean isIntact(Path file, String sha256) throws IOException {
        FileTime readThen = intact.get(sha256);
        try {
            return readThen != null && readThen.equals(Files.getLastModifiedTime(file));
        } catch (NoSuchFileException removed) {
            intact.remove(sha256);
            return false;
        }
    }

    /** A checked file. */
    public record Kept(String sha256, long bytes) {}

    /** The file with this content, looked at anew; a damaged one is removed. */
    public Optional<Kept> verified(String sha256) throws IOException {
        Optional<OpenFile> open = open(sha256);
        if (open.isEmpty()) {
            return Optional.empty();
        }
        try (FileChannel channel = open.get().channel()) {
            return Optional.of(new Kept(sha256, channel.size()));
        }
    }

    /**
     * @param channel at its beginning; whoever gets it closes it
     */
    public record OpenFile(FileChannel channel, Instant modifiedAt) {}

    /**
     * Opens the file with this content and reads all of it first, so that nobody gets anything
     * else, whatever happens to the directory afterwards. One with another content is removed.
     */
    public Optional<OpenFile> open(String sha256) throws IOException {
        Path file = files.resolve(sha256);
        if (Files.isSymbolicLink(file)) {
            Files.deleteIfExists(file);
        }
        FileChannel channel;
        try {
            channel = FileChannel.open(file, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS);
        } catch (NoSuchFileException notHere) {
            return Optional.empty();
        }
        boolean isGood = false;
        try {
            isGood = hash(channel).equals(sha256);
            channel.position(0);
            if (isGood) {
                return Optional.of(
                        new OpenFile(channel, Files.getLastModifiedTime(file).toInstant()));
            }
        } finally {
            if (!isGood) {
                channel.close();
            }
        }
        Files.deleteIfExists(file);
        return Optional.empty();
    }

    private static String hash(FileChannel channel) throws IOException {
        MessageDigest digest = Sha256.newDigest();
        ByteBuffer piece = ByteBuffer.allocate(PIECE);
        while (channel.read(piece) >= 0) {
            digest.update(piece.flip());
            piece.clear();
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    /** Takes a copy of a file from elsewhere among the files. */
    public Kept copy(InputStream content) throws IOException {
        Path copy = newDownload();
        try {
            MessageDigest digest = Sha256.newDigest();
            try (OutputStream out = new DigestOutputStream(Files.newOutputStream(copy), digest)) {
                content.transferTo(out);
            }
            long bytes = Files.size(copy);
            String sha256 = HexFormat.of().formatHex(digest.digest());
            keep(copy, sha256);
            return new Kept(sha256, bytes);
        } finally {
            Files.deleteIfExists(copy);
        }
    }

    /** A place for something else that is to last as long as these files. */
    public Path beside(String name) {
        return files.resolveSibling(name);
    }

    /** A new empty file to write to. */
    public Path newDownload() throws IOException {
        return Files.createTempFile(downloads, "", ".part");
    }

    /** Takes a download, whose hash was checked, among the files. */
    public void keep(Path download, String sha256) throws IOException {
        try (FileChannel content = FileChannel.open(download, StandardOpenOption.WRITE)) {
            // A name in sha256 is a promise that holds after a crash, too.
            content.force(true);
        }
        Files.setLastModifiedTime(download, FileTime.from(Instant.now()));
        Files.move(download, files.resolve(sha256), StandardCopyOption.ATOMIC_MOVE);
    }

    public long usableBytes() throws IOException {
        return Files.getFileStore(downloads).getUsableSpace();
    }

    /** All checked files. */
    public List<CachedFile> list() throws IOException {
        List<CachedFile> found = new ArrayList<>();
        try (Stream<Path> all = Files.list(files)) {
            for (Path file : all.filter(CacheDirectory::isContent).toList()) {
                try {
                    BasicFileAttributes attributes =
                            Files.readAttributes(file, BasicFileAttributes.class);
                    found.add(
                            new CachedFile(
                                    file.getFileName().toString(),
                                    attributes.size(),
                                    attributes.lastModifiedTime().toInstant()));
                } catch (NoSuchFileException removedMeanwhile) {
                    // Then it is none of them.
                }
            }
        }
        return found;
    }

    private static boolean isContent(Path file) {
        return HASH.matcher(file.getFileName().toString()).matches();
    }

    /** Whoever reads the file now reads it to its end. */
    public void remove(String sha256) throws IOException {
        Files.deleteIfExists(files.resolve(sha256));
    }

    /** Removes files that were taken in before a time, but for those of these hashes. */
    public void removeBefore(Instant time, Set<String> kept) throws IOException {
        for (CachedFile file : list()) {
            if (file.keptSince().isBefore(time) && !kept.contains(file.sha256())) {
                remove(file.sha256());
            }
        }
    }

    /** Removes what a process that was killed has left. */
    public void removeLeftovers(Instant now) throws IOException {
        try (Stream<Path> all = Files.list(downloads)) {
            for (Path file : all.toList()) {
                if (Files.getLastModifiedTime(file).toInstant().isBefore(now.minus(LEFT_OVER))) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        if (temporary.isEmpty()) {
            return;
        }
        List<Path> all;
        try (Stream<Path> found = Files.walk(temporary.get())) {
            all = found.toList();
        }
        for (Path each : all.reversed()) {
            Files.deleteIfExists(each);
        }
    }
}
