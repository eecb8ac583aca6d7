package dev.myriarch.fleet.gitops.git;

import dev.myriarch.lib.files.DirectoryLock;
import dev.myriarch.lib.files.FileTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.jgit.lib.StoredConfig;

/**
 * The newest commit of a branch on the disk, without its history and without a working tree. It is
 * a cache: whatever is wrong with it, it is deleted and made anew. Each process has a folder of its
 * own; the next one deletes that of a process which was killed. Confined to the thread that syncs.
 */
final class GitClone implements AutoCloseable {
    private static final Logger LOG = System.getLogger("dev.myriarch.gitops");
    private static final String PREFIX = "myriarch-git-";

    /** Each fetch leaves a pack behind, and each has to be searched. */
    private static final int MOST_PACKS = 50;

    private final GitSettings settings;
    private Optional<Opened> opened = Optional.empty();
    private int fetches;

    private record Opened(Path folder, DirectoryLock lock, BoundedRepository repository) {}

    GitClone(GitSettings settings) {
        this.settings = settings;
    }

    /** Empty at first, and again after {@link #drop}. */
    BoundedRepository open() throws IOException {
        if (opened.isEmpty()) {
            opened = Optional.of(create());
        }
        return opened.get().repository();
    }

    private Opened create() throws IOException {
        Path parent =
                settings.cloneFolder()
                        .orElseGet(() -> Path.of(System.getProperty("java.io.tmpdir", "/tmp")));
        Path folder = Files.createTempDirectory(Files.createDirectories(parent), PREFIX);
        try {
            return create(folder);
        } catch (IOException | RuntimeException e) {
            FileTrees.delete(folder);
            throw e;
        }
    }

    private Opened create(Path folder) throws IOException {
        DirectoryLock lock =
                DirectoryLock.tryLock(folder)
                        .orElseThrow(() -> new IllegalStateException("the folder is new"));
        try {
            DirectoryLock.sweepBeside(folder, PREFIX, _ -> true);
            BoundedRepository repository =
                    new BoundedRepository(
                            folder.resolve("repository.git").toFile(), settings.limits().memory());
            repository.create(true);
            StoredConfig config = repository.getConfig();
            config.setInt("gc", null, "auto", 0);
            config.save();
            return new Opened(folder, lock, repository);
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** Says that another pack arrived. */
    void fetched() {
        fetches++;
    }

    /**
     * Whether so much has gathered that the next fetch should begin anew. So the disk holds at most
     * twice what one fetch may bring.
     */
    boolean isWornOut() throws IOException {
        return fetches >= MOST_PACKS
                || (opened.isPresent() && size(opened.get().folder()) > settings.limits().bytes());
    }

    private static long size(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        } catch (UncheckedIOException e) {
            throw new IOException(e);
        }
    }

    boolean isFresh() {
        return fetches == 0;
    }

    /** Deletes the clone. */
    void drop() {
        fetches = 0;
        Optional<Opened> former = opened;
        opened = Optional.empty();
        former.ifPresent(GitClone::delete);
    }

    private static void delete(Opened clone) {
        clone.repository().close();
        try (DirectoryLock _ = clone.lock()) {
            FileTrees.delete(clone.folder());
        } catch (IOException e) {
            LOG.log(Level.WARNING, "cannot delete the clone " + clone.folder(), e);
        }
    }

    @Override
    public void close() {
        drop();
    }
}
