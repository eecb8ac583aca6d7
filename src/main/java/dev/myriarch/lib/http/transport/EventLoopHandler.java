package dev.myriarch.lib.http.transport;

/**
 * The callbacks through which an {@link EventLoop} drives an upgraded connection. They run on the
 * loop's thread; after the loop has ended, {@link #handOver} may run on any thread.
 */
interface EventLoopHandler {
    /**
     * Bytes, or the end, have arrived and nobody else reads. Does what can be done without waiting.
     *
     * @return false when a thread has to go on; {@link #handOver} follows
     */
    boolean arrived(LoopBuffers buffers);

    /** From now on a thread of its own reads, which is started here. */
    void handOver();

    /** It cannot go on: {@link #arrived} failed, or the loop ends. Must drop the connection. */
    void drop();
}
