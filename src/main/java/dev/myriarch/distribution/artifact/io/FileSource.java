package dev.myriarch.distribution.artifact.io;

import dev.myriarch.distribution.artifact.ReleasedFile;
import dev.myriarch.lib.files.CacheDirectory;
import java.nio.file.Path;

/** Where a {@link Fetcher} reads release files, which it then verifies. Thread-safe. */
public sealed interface FileSource permits ReleaseDownloadSite, InstallerDirectory {
    /** Hash and size of a written file. */
    record Content(String sha256, long bytes) {}

    /** A checksum or signature has the same URL with a suffix. */
    String url(ReleasedFile file);

    /** Reads a file that stands beside an artifact. */
    byte[] small(String url, int mostBytes) throws FetchException;

    /**
     * @param target an empty file of the cache
     * @param progress called now and then; may end the copy with an exception
     */
    Content copy(String url, CacheDirectory cache, Path target, Runnable progress)
            throws FetchException;
}
