package dev.myriarch.testing;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * Input that arrives in fragments, as from a network, to test that a parser's result does not
 * depend on the fragment boundaries.
 */
public final class FragmentedInput {
    private final byte[] bytes;
    private final IntSupplier sizes;
    private int position;

    private FragmentedInput(byte[] bytes, IntSupplier sizes) {
        this.bytes = bytes;
        this.sizes = sizes;
    }

    /**
     * What {@code parse} makes of the whole input, which must equal what it makes of the same bytes
     * one by one, in sevens and in random pieces; the pieces depend on nothing but the input.
     */
    public static <T> T inEveryCut(byte[] input, Function<FragmentedInput, T> parse) {
        T whole = parse.apply(whole(input));
        Random random = new Random(Arrays.hashCode(input));
        List<Supplier<IntSupplier>> cuts =
                List.of(() -> () -> 1, () -> () -> 7, () -> () -> 1 + random.nextInt(40));
        for (Supplier<IntSupplier> cut : cuts) {
            T other = parse.apply(new FragmentedInput(input, cut.get()));
            if (!other.equals(whole)) {
                throw new AssertionError(
                        "in one piece: %s%nin several pieces: %s".formatted(whole, other));
            }
        }
        return whole;
    }

    /** The input in one piece. */
    public static FragmentedInput whole(byte[] input) {
        return new FragmentedInput(input, () -> Integer.MAX_VALUE);
    }

    /** The next piece, or -1 at the end. */
    public int read(byte[] target, int offset, int length) {
        return read(ByteBuffer.wrap(target, offset, length));
    }

    /** The next piece, or -1 at the end. */
    public int read(ByteBuffer target) {
        int left = bytes.length - position;
        if (left == 0) {
            return -1;
        }
        int count = Math.min(Math.min(sizes.getAsInt(), target.remaining()), left);
        target.put(bytes, position, count);
        position += count;
        return count;
    }
}
