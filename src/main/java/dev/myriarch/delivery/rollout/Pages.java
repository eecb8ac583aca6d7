package dev.myriarch.delivery.rollout;

/** Bounds of pages. */
final class Pages {
    private static final int MAX_LIMIT = 500;

    private Pages() {}

    static void check(int limit, int offset) {
        if (limit < 1 || limit > MAX_LIMIT || offset < 0) {
            throw new IllegalArgumentException("limit or offset out of range");
        }
    }
}
