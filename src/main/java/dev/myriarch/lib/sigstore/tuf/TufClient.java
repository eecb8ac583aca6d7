package dev.myriarch.lib.sigstore.tuf;

import dev.myriarch.lib.sigstore.tuf.Metadata.Role;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/**
 * One look at a repository. It always begins at the first root and checks what was kept like what
 * arrives, so whoever can write to the cache can make it forget, but not trust somebody else.
 */
public final class TufClient {
    /** Of any file. Those of Sigstore have less than 10 KiB. */
    public static final int MAXIMUM_BYTES = 1 << 20;

    /** Sigstore makes two or three a year. */
    private static final int MAXIMUM_ROOTS = 256;

    /** Files that nobody has to trust. */
    @FunctionalInterface
    public interface Source {
        /** Empty when there is no such file. */
        Optional<byte[]> read(String name) throws IOException;
    }

    /**
     * What was seen before, by which a step back is noticed. It can stand in for the repository
     * until what it has expires.
     */
    public interface Cache extends Source {
        void write(String name, byte[] content) throws IOException;
    }

    @FunctionalInterface
    private interface Check {
        Metadata of(byte[] content) throws IOException;
    }

    private final Source repository;
    private final Cache cache;
    private final Instant now;

    public TufClient(Source repository, Cache cache, Instant now) {
        this.repository = repository;
        this.cache = cache;
        this.now = now;
    }

    /**
     * The present content of a target.
     *
     * @param firstRoot trusted as it is; it may have expired
     * @param name without a folder
     * @throws IOException with a reason for people, in which is no text of the repository
     */
    public byte[] fetch(byte[] firstRoot, String name) throws IOException {
        Metadata root = newestRoot(Metadata.read(Role.ROOT, firstRoot));
        Metadata snapshot = listedIn(timestamp(root), Role.SNAPSHOT, root);
        Metadata targets = listedIn(snapshot, Role.TARGETS, root);
        Listed listed = targets.listed(name);
        if (!listed.sha256().matches("[0-9a-f]{64}")) {
            throw new IOException("%s has no SHA-256 of %s".formatted(targets, name));
        }
        Optional<byte[]> kept = cache.read(name).filter(listed::fits);
        if (kept.isPresent()) {
            return kept.get();
        }
        byte[] content =
                load("targets/" + (root.consistentSnapshot() ? listed.sha256() + "." : "") + name);
        if (!listed.fits(content)) {
            throw notListed(name, targets);
        }
        cache.write(name, content);
        return content;
    }

    private Metadata newestRoot(Metadata first) throws IOException {
        Metadata root = first;
        for (int count = 0; count < MAXIMUM_ROOTS; count++) {
            Optional<Metadata> next = rootAfter(root);
            if (next.isEmpty()) {
                root.requireFresh(now);
                return root;
            }
            root = next.get();
        }
        throw new IOException("it has %d new roots or more".formatted(MAXIMUM_ROOTS));
    }

    private Optional<Metadata> rootAfter(Metadata root) throws IOException {
        String name = (root.version() + 1) + "." + Role.ROOT.file();
        Check successor =
                content -> {
                    Metadata next = signed(Role.ROOT, content, root);
                    next.requireSignedFor(next);
                    if (next.version() != root.version() + 1) {
                        throw new IOException("%s does not follow %s".formatted(next, root));
                    }
                    return next;
                };
        Optional<Metadata> kept = kept(name, successor);
        if (kept.isPresent()) {
            return kept;
        }
        Optional<byte[]> content = repository.read(name);
        if (content.isEmpty()) {
            return Optional.empty();
        }
        Metadata next = successor.of(content.get());
        cache.write(name, content.get());
        return Optional.of(next);
    }

    private Metadata timestamp(Metadata root) throws IOException {
        byte[] content = load(Role.TIMESTAMP.file());
        Metadata timestamp = signed(Role.TIMESTAMP, content, root);
        Optional<Metadata> known = known(Role.TIMESTAMP, root);
        if (known.isPresent()) {
            if (known.get().version() == timestamp.version()) {
                known.get().requireFresh(now);
                return known.get();
            }
            timestamp.requireNotBefore(known.get());
        }
        timestamp.requireFresh(now);
        cache.write(Role.TIMESTAMP.file(), content);
        return timestamp;
    }

    /** The snapshot that a timestamp lists, or the targets that a snapshot lists. */
    private Metadata listedIn(Metadata list, Role role, Metadata root) throws IOException {
        Listed listed = list.listed(role.file());
        Check thatOne =
                content -> {
                    Metadata read = signed(role, content, root);
                    if (!listed.fits(content) || read.version() != listed.version()) {
                        throw notListed(role.file(), list);
                    }
                    read.requireFresh(now);
                    return read;
                };
        Optional<Metadata> kept = kept(role.file(), thatOne);
        if (kept.isPresent()) {
            return kept.get();
        }
        byte[] content =
                load((root.consistentSnapshot() ? listed.version() + "." : "") + role.file());
        Metadata read = thatOne.of(content);
        // Targets may go away, and the snapshot watches over the version of their list.
        Optional<Metadata> known = role == Role.SNAPSHOT ? known(role, root) : Optional.empty();
        if (known.isPresent()) {
            read.requireNotBefore(known.get());
        }
        cache.write(role.file(), content);
        return read;
    }

    /**
     * What was seen last, expired or not. It is forgotten with the keys that signed it: that is how
     * a repository recovers from a thief who drove its versions up.
     */
    private Optional<Metadata> known(Role role, Metadata root) throws IOException {
        return kept(role.file(), content -> signed(role, content, root));
    }

    private Optional<Metadata> kept(String name, Check check) throws IOException {
        Optional<byte[]> content = cache.read(name);
        try {
            return content.isEmpty() ? Optional.empty() : Optional.of(check.of(content.get()));
        } catch (IOException outdatedOrDamaged) {
            return Optional.empty();
        }
    }

    private static Metadata signed(Role role, byte[] content, Metadata root) throws IOException {
        Metadata read = Metadata.read(role, content);
        read.requireSignedFor(root);
        return read;
    }

    private byte[] load(String name) throws IOException {
        return repository.read(name).orElseThrow(() -> new IOException(name + " is not there"));
    }

    private static IOException notListed(String name, Metadata list) {
        return new IOException("%s is not the one that %s lists".formatted(name, list));
    }
}
