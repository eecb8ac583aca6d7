package dev.myriarch.lib.http.client;

import com.sun.net.httpserver.Headers;
import dev.myriarch.lib.http.net.Deadline;
import dev.myriarch.lib.http.protocol.ClientResponseHead;
import dev.myriarch.lib.http.protocol.InputBuffer;
import dev.myriarch.lib.http.protocol.RequestText;
import dev.myriarch.lib.http.transport.ConnectionRegistry;
import dev.myriarch.lib.http.transport.EventLoops;
import dev.myriarch.lib.http.transport.GracefulStop;
import dev.myriarch.lib.http.transport.HttpConnection;
import dev.myriarch.lib.http.transport.Watchdog;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * Connects to servers and leaves HTTP at once (RFC 9110 section 7.8). Its connections have the
 * deadlines of those of a server, watched by one thread for all. Thread-safe.
 */
public final class UpgradeClient implements AutoCloseable {
    private static final Duration WATCHDOG_INTERVAL = Duration.ofMillis(250);
    private static final int GOODBYES_PER_SECOND = 1000;

    private final Dialer dialer;
    private final ConnectionRegistry connections;
    private final EventLoops loops = new EventLoops("http-client-loop", 1);
    private final Watchdog watchdog;

    /** What came of a request. */
    public sealed interface Outcome {
        /** The server answered 101; the caller checks the rest, then starts or drops it. */
        record Switched(Headers headers, ClientConnection connection) implements Outcome {}

        /** Another answer; the connection is closed. */
        record Answered(int status, Headers headers) implements Outcome {}
    }

    /**
     * How servers are reached.
     *
     * @param tls for https addresses
     * @param proxy http address of one that makes tunnels, for all servers
     * @param maxConnections that may be open at once
     * @param watchInterval by how much a deadline may be missed; a client that rests wakes as often
     * @param isAgent sends no ALPN, like a supervisor: the server then delays the handshake for its
     *     admission rate instead of sending 429
     */
    public record Settings(
            SSLContext tls,
            Optional<URI> proxy,
            int maxConnections,
            Duration watchInterval,
            boolean isAgent) {
        /** An agent, directly, with deadlines that are kept to a quarter of a second. */
        public static Settings direct(SSLContext tls, int maxConnections) {
            return new Settings(tls, Optional.empty(), maxConnections, WATCHDOG_INTERVAL, true);
        }

        /** One direct connection, which does not wait among new agents. */
        public static Settings probe(SSLContext tls) {
            return new Settings(tls, Optional.empty(), 1, WATCHDOG_INTERVAL, false);
        }
    }

    public UpgradeClient(Settings settings) {
        dialer = new Dialer(settings);
        connections = new ConnectionRegistry(settings.maxConnections());
        watchdog = new Watchdog(connections.open(), settings.watchInterval());
        loops.start();
        watchdog.start();
    }

    /**
     * Sends a GET with {@code fields}, which name the protocol in {@code Upgrade}, and waits for
     * the head of the answer. Blocks, so it is called on a virtual thread.
     *
     * @param uri http or https, without user and fragment
     * @param limit for everything: connecting, TLS, request and answer. Looking up the address of
     *     the host is not bounded by it
     * @throws IOException when there is no answer, with a message that says what failed
     * @throws IllegalArgumentException for an address or fields that cannot be sent
     */
    public Outcome open(URI uri, Map<String, String> fields, Duration limit) throws IOException {
        byte[] request =
                RequestText.head(
                        "GET",
                        RequestText.target(uri),
                        uri,
                        Map.of("Connection", "Upgrade"),
                        fields);
        Deadline deadline = new Deadline(limit);
        HttpConnection connection = new HttpConnection(dialer.connect(uri, deadline));
        if (!connections.add(connection)) {
            connection.transport().close();
            throw new IOException("too many connections are open");
        }
        boolean switched = false;
        try {
            Outcome outcome = exchange(connection, request, deadline);
            switched = outcome instanceof Outcome.Switched;
            return outcome;
        } catch (IOException failure) {
            throw connection.expired()
                    ? new IOException("no response within " + limit.toMillis() + " ms", failure)
                    : failure;
        } finally {
            if (!switched) {
                connection.close();
                connections.remove(connection);
            }
        }
    }

    private Outcome exchange(HttpConnection connection, byte[] request, Deadline deadline)
            throws IOException {
        connection.open(deadline.left());
        connection.readDeadline(deadline.left());
        connection.write(request, 0, request.length, deadline.left());
        InputBuffer input = new InputBuffer(connection);
        ClientResponseHead head = ClientResponseHead.read(input);
        connection.readDeadline(Duration.ZERO);
        if (connection.expired()) {
            throw new IOException("the response came too late");
        }
        if (head.status() != 101) {
            return new Outcome.Answered(head.status(), head.headers());
        }
        connections.markUpgraded(connection);
        return new Outcome.Switched(
                head.headers(),
                new ClientConnection(connection, input.takeBuffered(), connections, loops));
    }

    /** Connections that are open now. */
    public int openConnections() {
        return connections.size();
    }

    /** Tells every connection to end and waits up to {@code limit}; what is left is reset. */
    public void close(Duration limit) {
        new GracefulStop(connections, GOODBYES_PER_SECOND, limit).run();
        loops.end();
        watchdog.end();
    }

    /** As {@link #close(Duration)} with five seconds. */
    @Override
    public void close() {
        close(Duration.ofSeconds(5));
    }
}
