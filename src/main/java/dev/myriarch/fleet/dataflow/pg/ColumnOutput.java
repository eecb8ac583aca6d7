package dev.myriarch.fleet.dataflow.pg;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Writes the same bytes as a {@code DataOutputStream}, which takes a lock for each number. Confined
 * to one thread.
 */
final class ColumnOutput {
    private ByteBuffer buffer = ByteBuffer.allocate(512);

    void write(byte[] bytes) {
        reserve(bytes.length).put(bytes);
    }

    void writeBoolean(boolean value) {
        writeByte(value ? 1 : 0);
    }

    void writeByte(int value) {
        reserve(Byte.BYTES).put((byte) value);
    }

    void writeShort(int value) {
        reserve(Short.BYTES).putShort((short) value);
    }

    void writeInt(int value) {
        reserve(Integer.BYTES).putInt(value);
    }

    void writeLong(long value) {
        reserve(Long.BYTES).putLong(value);
    }

    void writeFloat(float value) {
        writeInt(Float.floatToIntBits(value));
    }

    void writeDouble(double value) {
        writeLong(Double.doubleToLongBits(value));
    }

    byte[] toByteArray() {
        return Arrays.copyOf(buffer.array(), buffer.arrayOffset() + buffer.position());
    }

    private ByteBuffer reserve(int bytes) {
        if (buffer.remaining() < bytes) {
            buffer = ByteBuffer.allocate(2 * buffer.capacity() + bytes).put(buffer.flip());
        }
        return buffer;
    }
}
