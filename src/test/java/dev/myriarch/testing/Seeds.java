package dev.myriarch.testing;

import java.security.SecureRandom;
import java.util.Random;

/**
 * The seed of random tests. It is fixed, so a test has the same result in every run. {@code
 * -Dtest.seed=random} draws a new seed for each test, and {@code -Dtest.seed=N} repeats a run.
 */
public final class Seeds {
    private static final String PROPERTY = "test.seed";
    static final long FIXED = 20_260_101;

    private Seeds() {}

    /** Returns the seed, and prints it with the name of the calling test. */
    public static long get() {
        long seed = parse(System.getProperty(PROPERTY, ""));
        System.out.printf("SEED %s: repeat with -D%s=%d%n", caller(), PROPERTY, seed);
        return seed;
    }

    /** A generator with the seed of {@link #get}. */
    public static Random random() {
        return new Random(get());
    }

    static long parse(String setting) {
        try {
            return switch (setting) {
                case "" -> FIXED;
                case "random" -> new SecureRandom().nextLong();
                default -> Long.parseLong(setting);
            };
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "-D%s=%s: use an integer or \"random\"".formatted(PROPERTY, setting), e);
        }
    }

    private static String caller() {
        StackWalker.StackFrame frame =
                StackWalker.getInstance()
                        .walk(frames ->
                                frames.filter(each ->
                                                !each.getClassName().equals(Seeds.class.getName()))
                                        .findFirst())
                        .orElseThrow();
        String type = frame.getClassName();
        return type.substring(type.lastIndexOf('.') + 1) + "#" + frame.getMethodName();
    }
}
