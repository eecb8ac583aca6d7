package dev.myriarch.week;

/**
 * Watches a week, and throws a {@link Violation}. It reads IDs and codes from the API, but never a
 * text.
 */
interface Invariant {
    /** Its number in docs/develop/testing.md. */
    int id();

    /** Before each tick and check, to note the state of the world. */
    default void observe() {}

    default void beforeTick() {}

    /** After the server has accepted a command, and before any host gets its result. */
    default void requested(Request request) {}

    default void check(World.Delivery delivery) {}

    /** After each step. */
    default void check(Views views) {}
}
