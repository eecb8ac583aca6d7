package dev.myriarch.fleet.gitops.git;

import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.jgit.lib.AnyObjectId;
import org.eclipse.jgit.lib.ObjectChecker;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the memory in which JGit unpacks a commit. An object that is stored as a difference needs
 * the one before it, and that again another; JGit keeps them while differences to them are left.
 * How many those are only the garbage collector can tell. Confined to one fetch.
 */
final class UnpackedObjects extends ObjectChecker {
    private final long most;
    private List<WeakReference<byte[]>> objects = new ArrayList<>();
    private long bytes;

    /**
     * @param most bytes of all objects that are in use at once
     */
    UnpackedObjects(long most) {
        this.most = most;
    }

    /** JGit shows each object that it has unpacked. Whether its content is well made, Git said. */
    @Override
    public void check(@Nullable AnyObjectId id, int type, byte[] content) {
        objects.add(new WeakReference<>(content));
        bytes += content.length;
        if (bytes <= most) {
            return;
        }
        System.gc();
        forgetUnused();
        // With a half to go, collections stay rare.
        if (bytes > most / 2) {
            throw new UncheckedIOException(tooLarge(most));
        }
    }

    private void forgetUnused() {
        List<WeakReference<byte[]>> used = new ArrayList<>();
        bytes = 0;
        for (WeakReference<byte[]> object : objects) {
            byte[] content = object.get();
            if (content != null) {
                used.add(object);
                bytes += content.length;
            }
        }
        objects = used;
    }

    static GitFailure tooLarge(long most) {
        return new GitFailure(
                ("unpacking the commit needs more than the %d MiB of memory available: keep large files"
                                + " elsewhere, or increase the heap (-Xmx)")
                        .formatted(most >> 20));
    }
}
