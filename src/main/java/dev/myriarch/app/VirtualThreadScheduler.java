package dev.myriarch.app;

/** Sets the JDK's system properties for virtual threads, unless the operator has set them. */
final class VirtualThreadScheduler {
    /**
     * Carrier threads beyond one for each core. TLS handshakes may occupy one for each core, and
     * other connections need the next. More of them compete with the JIT compiler after a start.
     */
    private static final int SPARE_CARRIERS = 1;

    private VirtualThreadScheduler() {}

    /** Must run before the first virtual thread starts: the JDK reads the properties once. */
    static void configure() {
        // Platform threads poll the sockets. By default virtual threads do, and in a burst each
        // response of the database then waits twice in the scheduler's queue.
        System.getProperties().putIfAbsent("jdk.pollerMode", "1");
        int carriers = Runtime.getRuntime().availableProcessors() + SPARE_CARRIERS;
        System.getProperties()
                .putIfAbsent("jdk.virtualThreadScheduler.parallelism", Integer.toString(carriers));
    }
}
