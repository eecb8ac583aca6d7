package dev.myriarch.lib.files;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Reads a tar stream (POSIX ustar with pax and GNU long names) entry by entry. Only files, folders
 * and symbolic links are known, and there are at most 20 000. Names are as they stand in the
 * archive: whoever writes files makes sure that they stay in their folder. Confined to one thread.
 */
public final class TarInput {
    private static final int BLOCK = 512;
    private static final int MAX_ENTRIES = 20_000;
    private static final int MAX_NAME_BYTES = 8192;

    /** Each keeps up to {@link #MAX_NAME_BYTES} in memory; real entries have one or two. */
    private static final int MAX_EXTENDED_HEADERS = 8;

    private final InputStream in;
    private final long mostBytes;
    private long bytes;
    private int entries;

    /** The unread bytes of the current entry; {@code padding} fills its last block. */
    private long left;

    private long padding;

    /** Values of extended headers for the next entry. */
    private final Map<String, String> extended = new HashMap<>();

    /**
     * @param in stays open
     * @param mostBytes of all files together: a small archive can unpack to more than any disk has
     */
    public TarInput(InputStream in, long mostBytes) {
        this.in = in;
        this.mostBytes = mostBytes;
    }

    public enum Kind {
        FILE,
        FOLDER,
        LINK
    }

    /**
     * @param size of the content in bytes
     * @param executable for its owner
     * @param target of a link; empty for others
     */
    public record Entry(Kind kind, String name, long size, boolean executable, String target) {
        public Entry {
            Objects.requireNonNull(kind, "kind");
            Objects.requireNonNull(name, "name");
            Objects.requireNonNull(target, "target");
        }
    }

    /** The next entry, empty at the end mark; what was not read of the last one is passed over. */
    public Optional<Entry> next() throws IOException {
        for (int headers = 0; headers <= MAX_EXTENDED_HEADERS; headers++) {
            pass();
            byte[] header = in.readNBytes(BLOCK);
            if (header.length < BLOCK) {
                throw new EOFException("the archive ends inside a header");
            }
            if (isZero(header)) {
                return Optional.empty();
            }
            if (++entries > MAX_ENTRIES) {
                throw new IOException(
                        "the archive has more than %d entries".formatted(MAX_ENTRIES));
            }
            requireChecksum(header);
            left = octal(header, 124, 12);
            bytes += left;
            if (bytes > mostBytes) {
                throw new IOException(
                        "the archive unpacks to more than %d bytes".formatted(mostBytes));
            }
            padding = (BLOCK - left % BLOCK) % BLOCK;
            Optional<Entry> entry = entry(header);
            if (entry.isPresent()) {
                extended.clear();
                return entry;
            }
        }
        throw new IOException(
                "the archive has an entry with more than %d extended headers"
                        .formatted(MAX_EXTENDED_HEADERS));
    }

    /** Goes on to the file of this name; empty when there is none in the rest of the archive. */
    public Optional<Entry> find(String name) throws IOException {
        Optional<Entry> entry = next();
        while (entry.isPresent() && !isFile(entry.get(), name)) {
            entry = next();
        }
        return entry;
    }

    private static boolean isFile(Entry entry, String name) {
        return entry.kind() == Kind.FILE && entry.name().replaceFirst("^\\./", "").equals(name);
    }

    /** Reads the content of the current entry; -1 at its end. */
    public int read(byte[] target) throws IOException {
        if (left == 0) {
            return -1;
        }
        int count = in.read(target, 0, (int) Math.min(target.length, left));
        if (count < 0) {
            throw new EOFException("the archive ends inside a file");
        }
        left -= count;
        return count;
    }

    private void pass() throws IOException {
        in.skipNBytes(left + padding);
        left = 0;
        padding = 0;
    }

    /** Empty for headers that only say something about the next entry. */
    private Optional<Entry> entry(byte[] header) throws IOException {
        char type = (char) header[156];
        switch (type) {
            case 'x' -> readPax();
            case 'g' -> pass();
            case 'L' -> extended.put("path", longName());
            case 'K' -> extended.put("linkpath", longName());
            case '0', '\0' -> {
                return Optional.of(entry(Kind.FILE, header, ""));
            }
            case '5' -> {
                return Optional.of(entry(Kind.FOLDER, header, ""));
            }
            case '2' -> {
                String target = extended.getOrDefault("linkpath", text(header, 157, 100));
                return Optional.of(entry(Kind.LINK, header, target));
            }
            default ->
                    throw new IOException("the archive has an entry of unknown type " + (int) type);
        }
        return Optional.empty();
    }

    private Entry entry(Kind kind, byte[] header, String target) throws IOException {
        // GNU tar ends the magic with a space and keeps other things in the place of the prefix.
        String prefix = header[262] == 0 ? text(header, 345, 155) : "";
        String name = text(header, 0, 100);
        String ustar = prefix.isEmpty() ? name : prefix + "/" + name;
        boolean executable = (octal(header, 100, 8) & 0100) != 0;
        return new Entry(kind, extended.getOrDefault("path", ustar), left, executable, target);
    }

    /** Records of the form "length key=value\n"; the length counts the whole record. */
    private void readPax() throws IOException {
        String records = longName();
        for (int at = 0; at < records.length(); ) {
            int space = records.indexOf(' ', at);
            long end = space < 0 ? -1 : at + number(records.substring(at, space), 10);
            int equals = records.indexOf('=', Math.max(space, 0));
            if (end <= space || end > records.length() || equals < 0 || equals >= end) {
                throw new IOException("the archive has a damaged extended header");
            }
            extended.put(
                    records.substring(space + 1, equals),
                    records.substring(equals + 1, (int) end - 1));
            at = (int) end;
        }
    }

    /** Names beyond ASCII are not expected; each byte counts as one character. */
    private String longName() throws IOException {
        if (left > MAX_NAME_BYTES) {
            throw new IOException("the archive has a name of %d bytes".formatted(left));
        }
        byte[] content = in.readNBytes((int) left);
        left = 0;
        pass();
        return text(content, 0, content.length);
    }

    private static void requireChecksum(byte[] header) throws IOException {
        long sum = 0;
        for (int at = 0; at < BLOCK; at++) {
            sum += at >= 148 && at < 156 ? ' ' : header[at] & 0xFF;
        }
        if (sum != octal(header, 148, 8)) {
            throw new IOException("the archive has a header with a wrong checksum");
        }
    }

    private static boolean isZero(byte[] header) {
        for (byte one : header) {
            if (one != 0) {
                return false;
            }
        }
        return true;
    }

    private static long octal(byte[] header, int offset, int length) throws IOException {
        String digits = text(header, offset, length).strip();
        return digits.isEmpty() ? 0 : number(digits, 8);
    }

    private static long number(String digits, int radix) throws IOException {
        try {
            long number = Long.parseLong(digits, radix);
            if (number < 0) {
                throw new NumberFormatException("negative");
            }
            return number;
        } catch (NumberFormatException e) {
            throw new IOException("the archive has a damaged header", e);
        }
    }

    private static String text(byte[] header, int offset, int length) {
        int end = offset;
        while (end < offset + length && header[end] != 0) {
            end++;
        }
        return new String(header, offset, end - offset, StandardCharsets.ISO_8859_1);
    }
}
