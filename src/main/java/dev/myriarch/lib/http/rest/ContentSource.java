package dev.myriarch.lib.http.rest;

import dev.myriarch.lib.http.net.BandwidthLimiter;
import dev.myriarch.lib.http.server.ResponseOutput;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.Optional;

/** Bytes of known length, of which any part can be read. */
public interface ContentSource {
    long length();

    Optional<Instant> modifiedAt();

    /** Writes {@code count} bytes from {@code first} on, all of them within the length. */
    void copy(long first, long count, OutputStream out) throws IOException;

    /** Lets go of what it holds; called once, whether or not anything was copied. */
    default void release() throws IOException {}

    static ContentSource ofBytes(byte[] bytes) {
        return new Bytes(bytes);
    }

    /**
     * A file as it is now, whose bytes go out no faster than {@code rate} allows. It is opened once
     * they are wanted; one that became shorter ends the answer early, which the client notices.
     */
    static ContentSource ofFile(Path file, BandwidthLimiter rate) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        return new FileBytes(
                file,
                attributes.size(),
                Optional.of(attributes.lastModifiedTime().toInstant()),
                rate);
    }

    /** A file that is open: its bytes stay the same when another one takes its name. */
    static ContentSource ofOpenFile(FileChannel file, Instant modifiedAt, BandwidthLimiter rate)
            throws IOException {
        return new OpenFile(file, file.size(), Optional.of(modifiedAt), rate);
    }

    /** In memory. */
    record Bytes(byte[] bytes) implements ContentSource {
        @Override
        public long length() {
            return bytes.length;
        }

        @Override
        public Optional<Instant> modifiedAt() {
            return Optional.empty();
        }

        @Override
        public void copy(long first, long count, OutputStream out) throws IOException {
            out.write(bytes, Math.toIntExact(first), Math.toIntExact(count));
        }
    }

    /**
     * In a file. The system sends it where it can; else it is read piece by piece, so that what the
     * client does not take is not read.
     */
    record FileBytes(Path file, long length, Optional<Instant> modifiedAt, BandwidthLimiter rate)
            implements ContentSource {
        @Override
        public void copy(long first, long count, OutputStream out) throws IOException {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
                new OpenFile(channel, length, modifiedAt, rate).copy(first, count, out);
            }
        }
    }

    /** In a file that somebody has opened. */
    record OpenFile(
            FileChannel channel, long length, Optional<Instant> modifiedAt, BandwidthLimiter rate)
            implements ContentSource {
        private static final int PIECE = 64 << 10;

        /** Waits for a client that has taken enough for now; small, because it is copied. */
        private static final int WAITING_PIECE = 1 << 10;

        private static final int TRANSFER = 1 << 20;

        @Override
        public void copy(long first, long count, OutputStream out) throws IOException {
            long done = 0;
            while (done < count) {
                long sent = send(first + done, count - done, out);
                rate.pause(sent);
                done += sent;
            }
        }

        @Override
        public void release() throws IOException {
            channel.close();
        }

        private long send(long first, long count, OutputStream out) throws IOException {
            long sent =
                    out instanceof ResponseOutput answer
                            ? answer.transfer(channel, first, Math.min(TRANSFER, count))
                            : -1;
            if (sent > 0) {
                return sent;
            }
            int most = sent == 0 ? WAITING_PIECE : PIECE;
            ByteBuffer piece = ByteBuffer.allocate((int) Math.min(most, count));
            int read = channel.read(piece, first);
            if (read < 0) {
                throw new EOFException("the file became shorter while it was sent");
            }
            out.write(piece.array(), 0, read);
            return read;
        }
    }
}
