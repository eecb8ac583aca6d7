package dev.myriarch.distribution.artifact.io;

import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.files.CacheDirectory;
import dev.myriarch.lib.outbound.HttpStream;
import dev.myriarch.lib.outbound.OutboundException;
import dev.myriarch.lib.outbound.OutboundException.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One file on its way to the disk. When the connection ends early, the rest is asked for, as long
 * as the source says that the file is the same. Confined to one thread.
 */
final class Download {
    private static final int PIECE = 64 << 10;

    /** A source that breaks off again and again keeps others from being fetched. */
    private static final int MOST_TRIES = 10;

    private static final Set<Kind> PASSING = Set.of(Kind.BROKEN, Kind.TIMEOUT, Kind.UNREACHABLE);

    private final ReleaseDownloadSite source;
    private final CacheDirectory directory;
    private final String url;
    private final Runnable progress;
    private MessageDigest digest = Sha256.newDigest();
    private long count;

    /** Of the part that is there; empty: the source cannot go on with it. */
    private Optional<String> version = Optional.empty();

    /**
     * @param progress called with every piece; may end the download with an exception
     */
    Download(ReleaseDownloadSite source, CacheDirectory directory, String url, Runnable progress) {
        this.source = source;
        this.directory = directory;
        this.url = url;
        this.progress = progress;
    }

    FileSource.Content to(Path file) throws FetchException {
        try (FileChannel out = FileChannel.open(file, StandardOpenOption.WRITE)) {
            long before = -1;
            // A source that sends nothing new twice is not asked again.
            for (int tries = 1; ; tries++) {
                try {
                    receive(out);
                    return new FileSource.Content(HexFormat.of().formatHex(digest.digest()), count);
                } catch (OutboundException e) {
                    if (!PASSING.contains(e.kind()) || count <= before || tries == MOST_TRIES) {
                        throw FetchException.missing(
                                ReleaseDownloadSite.fileName(url) + ": " + e.getMessage(), e);
                    }
                    before = count;
                }
            }
        } catch (IOException e) {
            throw FetchException.missing(
                    "%s cannot be written to the cache: %s"
                            .formatted(
                                    ReleaseDownloadSite.fileName(url),
                                    hasRoom(1 << 20)
                                            ? "check the disk that holds artifacts.dir"
                                            : "the disk of artifacts.dir is full"),
                    e);
        }
    }

    private void receive(FileChannel out) throws IOException, FetchException {
        try (HttpStream answer = source.large(url, rest())) {
            boolean goesOn = answer.status() == 206 && beginsAt(answer, count);
            if (!goesOn) {
                ReleaseDownloadSite.requireStatus(url, answer.status(), 200);
                startAnew(out);
            }
            version = answer.header("ETag").filter(tag -> tag.startsWith("\""));
            requireRoom(answer);
            copy(answer.body(), out);
        }
    }

    private Map<String, String> rest() {
        return count > 0 && version.isPresent()
                ? Map.of("Range", "bytes=" + count + "-", "If-Range", version.get())
                : Map.of();
    }

    private static boolean beginsAt(HttpStream answer, long offset) {
        return answer.header("Content-Range")
                .filter(range -> range.startsWith("bytes " + offset + "-"))
                .isPresent();
    }

    private void startAnew(FileChannel out) throws IOException {
        out.truncate(0);
        digest = Sha256.newDigest();
        count = 0;
    }

    private void requireRoom(HttpStream answer) throws FetchException {
        long wanted =
                answer.header("Content-Length")
                        .filter(length -> length.matches("[0-9]{1,18}"))
                        .map(Long::parseLong)
                        .orElse(0L);
        if (!hasRoom(wanted)) {
            throw FetchException.missing(
                    "%s needs %d MiB, and the disk of artifacts.dir has less"
                            .formatted(ReleaseDownloadSite.fileName(url), (wanted >> 20) + 1));
        }
    }

    private boolean hasRoom(long bytes) {
        try {
            return directory.usableBytes() >= bytes;
        } catch (IOException e) {
            return false;
        }
    }

    private void copy(InputStream in, FileChannel out) throws IOException, FetchException {
        byte[] piece = new byte[PIECE];
        for (int length = in.read(piece); length >= 0; length = in.read(piece)) {
            ByteBuffer buffer = ByteBuffer.wrap(piece, 0, length);
            while (buffer.hasRemaining()) {
                out.write(buffer);
            }
            digest.update(piece, 0, length);
            count += length;
            if (count > source.mostBytes()) {
                throw FetchException.refused(
                        ReleaseDownloadSite.fileName(url)
                                + " is larger than artifacts.maxDownloadBytes");
            }
            progress.run();
        }
    }
}
