package dev.myriarch.files;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.UserPrincipal;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Keeps a folder for one owner, by a lock on the file {@code lock} in it. The lock ends with the
 * process, so a folder whose lock is free belongs to nobody any more.
 */
public final class FolderLock implements AutoCloseable {
    private static final Logger LOG = System.getLogger(FolderLock.class.getName());
    private static final String NAME = "lock";

    /**
     * Folders that this process has. Their lock files are not opened once more: closing one of two
     * channels gives up the lock of both.
     */
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final Path folder;
    private final FileChannel channel;

    private FolderLock(Path folder, FileChannel channel) {
        this.folder = folder;
        this.channel = channel;
    }

    /** Empty when somebody else has the folder, in this process or another one. */
    public static Optional<FolderLock> tryLock(Path folder) throws IOException {
        return tryLock(folder, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    private static Optional<FolderLock> tryLock(Path folder, OpenOption... options)
            throws IOException {
        Path real = folder.toRealPath();
        if (!HELD.add(real)) {
            return Optional.empty();
        }
        boolean locked = false;
        try {
            FileChannel channel = open(real.resolve(NAME), Set.of(options));
            try {
                locked = channel.tryLock() != null;
            } finally {
                if (!locked) {
                    channel.close();
                }
            }
            return locked ? Optional.of(new FolderLock(real, channel)) : Optional.empty();
        } finally {
            if (!locked) {
                HELD.remove(real);
            }
        }
    }

    /** Any user who can read the file can take a shared lock on it, and keep the owner out. */
    private static FileChannel open(Path file, Set<OpenOption> options) throws IOException {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? FileChannel.open(file, options, Trees.PRIVATE)
                : FileChannel.open(file, options);
    }

    /**
     * Deletes folders beside a new one whose process is gone without having done it.
     *
     * @param prefix of their names
     * @param unused what else has to be true of a folder
     */
    public static void sweepBeside(Path created, String prefix, Predicate<Path> unused) {
        Path parent = created.toAbsolutePath().getParent();
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(parent, prefix + "*")) {
            UserPrincipal self = Files.getOwner(created);
            for (Path folder : folders) {
                // Only what this account made: a folder of somebody else may be a trap.
                if (Files.getOwner(folder, LinkOption.NOFOLLOW_LINKS).equals(self)) {
                    sweep(folder, unused);
                }
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "cannot sweep " + parent, e);
        }
    }

    private static void sweep(Path folder, Predicate<Path> unused) {
        // A folder without a lock file is being created by its process.
        try (FolderLock lock = tryLock(folder, StandardOpenOption.WRITE).orElse(null)) {
            if (lock != null && unused.test(folder)) {
                Trees.delete(folder);
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "cannot sweep " + folder, e);
        }
    }

    @Override
    public void close() throws IOException {
        try (channel) {
            HELD.remove(folder);
        }
    }
}
