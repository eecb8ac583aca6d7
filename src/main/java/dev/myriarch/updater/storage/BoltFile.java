package dev.myriarch.updater.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;

/**
 * Checks the structure of a bbolt file of format 2, in which {@code file_storage} keeps a queue or
 * read positions. The collector panics on a damaged one without naming it. Reads page headers and
 * keys, but no records. Confined to one check.
 */
final class BoltFile {
    private static final int MAGIC = 0xED0CDAED;
    private static final int FORMAT = 2;

    /** Of a bucket header, of a page header, and of each element that follows it. */
    private static final int HEADER_BYTES = 16;

    private static final int META_BYTES = 64;
    private static final int CHECKSUM_AT = 56;
    private static final int BRANCH = 1;
    private static final int LEAF = 2;
    private static final int MIN_PAGE_BYTES = 1024;
    private static final int MAX_PAGE_BYTES = 65_536;
    private static final int MAX_KEY_BYTES = 32_768;
    private static final int MAX_DEPTH = 64;

    /** No key is empty. */
    private static final byte[] UNBOUNDED = {};

    private final FileChannel file;
    private final Meta meta;
    private final BitSet visited = new BitSet();

    private record Meta(int format, int pageBytes, long root, long pages, long transaction) {}

    private BoltFile(FileChannel file, Meta meta) {
        this.file = file;
        this.meta = meta;
    }

    /** False for an empty file, an unknown format, and a file that a process writes meanwhile. */
    static boolean isDamaged(Path path) throws IOException {
        try (FileChannel file = FileChannel.open(path)) {
            Optional<Meta> found = latestMeta(file);
            if (found.isEmpty()) {
                return file.size() > 0;
            }
            Meta meta = found.get();
            return meta.format() == FORMAT
                    && !new BoltFile(file, meta)
                            .isIntact(meta.root(), UNBOUNDED, UNBOUNDED, 0, true)
                    && latestMeta(file).equals(found);
        }
    }

    /** The first two pages take turns. Only a valid one tells the size of a page. */
    private static Optional<Meta> latestMeta(FileChannel file) throws IOException {
        Optional<Meta> first = metaAt(file, 0);
        for (int at = MIN_PAGE_BYTES; at <= MAX_PAGE_BYTES; at *= 2) {
            Optional<Meta> second = metaAt(file, at);
            if (second.isPresent()) {
                return first.filter(each -> each.transaction() > second.get().transaction())
                        .or(() -> second);
            }
        }
        return first;
    }

    private static Optional<Meta> metaAt(FileChannel file, long position) throws IOException {
        ByteBuffer bytes = read(file, position + HEADER_BYTES, META_BYTES);
        // FNV-1a
        long checksum = 0xcbf29ce484222325L;
        for (int index = 0; index < CHECKSUM_AT; index++) {
            checksum = (checksum ^ Byte.toUnsignedLong(bytes.get(index))) * 0x100000001b3L;
        }
        return bytes.getInt(0) == MAGIC && bytes.getLong(CHECKSUM_AT) == checksum
                ? Optional.of(
                        new Meta(
                                bytes.getInt(4),
                                bytes.getInt(8),
                                bytes.getLong(16),
                                bytes.getLong(40),
                                bytes.getLong(48)))
                : Optional.empty();
    }

    /**
     * The keys in and below the page must ascend, from {@code lowest} to below {@code limit}.
     *
     * @param ofBuckets whether the page belongs to the top level, which holds only buckets
     */
    private boolean isIntact(long page, byte[] lowest, byte[] limit, int depth, boolean ofBuckets)
            throws IOException {
        if (page < 2 || page >= meta.pages() || depth > MAX_DEPTH) {
            return false;
        }
        long start = page * meta.pageBytes();
        ByteBuffer header = read(file, start, HEADER_BYTES);
        int type = header.getShort(8);
        long next = page + 1 + Integer.toUnsignedLong(header.getInt(12));
        if (header.getLong(0) != page || (type != BRANCH && type != LEAF) || !visit(page, next)) {
            return false;
        }
        if (type == BRANCH && header.getShort(10) == 0) {
            return false;
        }
        byte[] above = limit;
        for (long index = Short.toUnsignedLong(header.getShort(10)); index > 0; index--) {
            Element element = element(start + index * HEADER_BYTES, type);
            if (element.keyBytes() > MAX_KEY_BYTES || element.end() > next * meta.pageBytes()) {
                return false;
            }
            byte[] key = read(file, element.keyAt(), (int) element.keyBytes()).array();
            if (key.length == 0
                    || Arrays.compareUnsigned(key, lowest) < 0
                    || (above.length > 0 && Arrays.compareUnsigned(key, above) >= 0)) {
                return false;
            }
            boolean isChildIntact =
                    type == BRANCH
                            ? isIntact(element.child(), key, above, depth + 1, ofBuckets)
                            : element.isBucket() ? isBucketIntact(element, depth) : !ofBuckets;
            if (!isChildIntact) {
                return false;
            }
            above = key;
        }
        return true;
    }

    /**
     * A small bucket, such as a drained queue, is inline: its only page follows its header in the
     * value. bbolt accepts any order of keys there.
     */
    private boolean isBucketIntact(Element bucket, int depth) throws IOException {
        if (bucket.child() != 0) {
            return isIntact(bucket.child(), UNBOUNDED, UNBOUNDED, depth + 1, false);
        }
        long start = bucket.keyAt() + bucket.keyBytes() + HEADER_BYTES;
        ByteBuffer header = read(file, start, HEADER_BYTES);
        long data = start + (1 + Short.toUnsignedLong(header.getShort(10))) * HEADER_BYTES;
        if (header.getLong(0) != 0 || header.getShort(8) != LEAF || data > bucket.end()) {
            return false;
        }
        for (long at = start + HEADER_BYTES; at < data; at += HEADER_BYTES) {
            Element element = element(at, LEAF);
            if (element.isBucket() || element.keyBytes() == 0 || element.end() > bucket.end()) {
                return false;
            }
        }
        return true;
    }

    /** Returns false if one of the pages is outside the file, or is used twice. */
    private boolean visit(long first, long end) throws IOException {
        if (end > meta.pages()
                || end * meta.pageBytes() > file.size()
                || !visited.get((int) first, (int) end).isEmpty()) {
            return false;
        }
        visited.set((int) first, (int) end);
        return true;
    }

    /**
     * @param child the page below a branch, or the root of a bucket; 0 for none
     */
    private record Element(long keyAt, long keyBytes, long end, long child, boolean isBucket) {}

    private Element element(long position, int type) throws IOException {
        ByteBuffer bytes = read(file, position, HEADER_BYTES);
        boolean isBucket = type == LEAF && (bytes.getInt() & 1) != 0;
        long keyAt = position + Integer.toUnsignedLong(bytes.getInt());
        long keyBytes = Integer.toUnsignedLong(bytes.getInt());
        long valueAt = keyAt + keyBytes;
        return type == BRANCH
                ? new Element(keyAt, keyBytes, valueAt, bytes.getLong(), false)
                : new Element(
                        keyAt,
                        keyBytes,
                        valueAt + Integer.toUnsignedLong(bytes.getInt()),
                        isBucket ? read(file, valueAt, Long.BYTES).getLong() : 0,
                        isBucket);
    }

    /** With zeros beyond the end of the file. */
    private static ByteBuffer read(FileChannel file, long position, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length).order(ByteOrder.nativeOrder());
        int count = 0;
        while (count >= 0 && bytes.hasRemaining()) {
            count = file.read(bytes, position + bytes.position());
        }
        return bytes.clear();
    }
}
