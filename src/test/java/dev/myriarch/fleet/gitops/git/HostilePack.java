package dev.myriarch.fleet.gitops.git;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.zip.Deflater;

/** A pack as no Git makes it: a few kilobytes that want a lot of memory. */
final class HostilePack {
    private static final int BLOB = 3;
    private static final int DIFFERENCE = 6;

    /** Most that one instruction of a difference copies. */
    private static final int COPY = 0xFFFFFF;

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    /**
     * @param objects how many the pack says that it has
     */
    HostilePack(int objects) {
        bytes.writeBytes(
                ByteBuffer.allocate(12).putInt(0x5041434B).putInt(2).putInt(objects).array());
    }

    /** Adds a file of zeros; returns where it is. */
    int addZeros(int size) {
        int at = bytes.size();
        head(BLOB, size);
        deflate(new byte[size]);
        return at;
    }

    /** Adds all of another file and a byte more; returns where it is. */
    int addLonger(int base, int baseSize, int last) {
        int at = bytes.size();
        ByteArrayOutputStream difference = new ByteArrayOutputStream();
        size(difference, baseSize);
        size(difference, baseSize + 1);
        if (baseSize > COPY) {
            throw new IllegalArgumentException("one instruction has to be enough");
        }
        difference.write(0x80 | 0x70);
        difference.write(baseSize);
        difference.write(baseSize >> 8);
        difference.write(baseSize >> 16);
        difference.write(1);
        difference.write(last);
        head(DIFFERENCE, difference.size());
        offset(at - base);
        deflate(difference.toByteArray());
        return at;
    }

    private void head(int type, int size) {
        int rest = size >> 4;
        bytes.write((rest > 0 ? 0x80 : 0) | (type << 4) | (size & 0xF));
        if (rest > 0) {
            size(bytes, rest);
        }
    }

    private static void size(ByteArrayOutputStream out, int size) {
        int rest = size;
        while (rest > 0x7F) {
            out.write(0x80 | (rest & 0x7F));
            rest >>= 7;
        }
        out.write(rest);
    }

    private void offset(int distance) {
        byte[] text = new byte[5];
        int at = text.length - 1;
        text[at] = (byte) (distance & 0x7F);
        for (int rest = (distance >> 7) - 1; rest >= 0; rest = (rest >> 7) - 1) {
            text[--at] = (byte) (0x80 | (rest & 0x7F));
        }
        bytes.write(text, at, text.length - at);
    }

    private void deflate(byte[] content) {
        try (Deflater deflater = new Deflater()) {
            deflater.setInput(content);
            deflater.finish();
            byte[] buffer = new byte[8192];
            while (!deflater.finished()) {
                bytes.write(buffer, 0, deflater.deflate(buffer));
            }
        }
    }

    InputStream stream() {
        try {
            byte[] content = bytes.toByteArray();
            bytes.writeBytes(MessageDigest.getInstance("SHA-1").digest(content));
            return new ByteArrayInputStream(bytes.toByteArray());
        } catch (NoSuchAlgorithmException impossible) {
            throw new AssertionError(impossible);
        }
    }
}
