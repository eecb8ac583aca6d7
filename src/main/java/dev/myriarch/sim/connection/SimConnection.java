package dev.myriarch.sim.connection;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** The OpAMP connection of one simulated agent, over WebSocket or HTTP polling. */
public interface SimConnection {
    /**
     * Sends a message in protobuf; blocks until it is handed over.
     *
     * @throws IOException when the connection is gone, of which {@link Listener#lost} tells too
     */
    void send(byte[] message) throws IOException;

    /** Ends it properly. */
    void close();

    /** Drops it without a word, as a cut network does. */
    void cut();

    /** Opens connections; there is one dialer for all agents. */
    interface Dialer {
        /** Connects; blocks until it is decided. */
        Attempt dial(Listener listener);

        /** Ends all connections; those that are left after {@code limit} are dropped. */
        void close(Duration limit);
    }

    /** Hears what happens on a connection; calls come one after the other. */
    interface Listener {
        /** A message in protobuf, without a header. */
        void received(byte[] message, int offset);

        /**
         * The same on a thread that serves many connections and must not wait.
         *
         * @return whether the message is done with; else {@link #received} gets it
         */
        boolean receivedNow(byte[] message, int offset);

        /** The end, once. Not called for a connection that was never opened. */
        void lost(String reason);

        /** The end too, where only a message shows whether the server is there and takes it. */
        void futile(Attempt.Futile outcome);
    }

    /** What came of dialing. */
    sealed interface Attempt {
        record Opened(SimConnection connection) implements Attempt {}

        /** There is no connection, and the agent has to try again. */
        sealed interface Futile extends Attempt {}

        /**
         * The server answered with a refusal.
         *
         * @param status of HTTP
         */
        record Refused(int status, Optional<Duration> retryAfter) implements Futile {}

        /** Nobody answered. */
        record Failed(String reason) implements Futile {}
    }
}
