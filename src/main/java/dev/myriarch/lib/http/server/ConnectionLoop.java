package dev.myriarch.lib.http.server;

import com.sun.net.httpserver.Filter;
import com.sun.net.httpserver.HttpHandler;
import dev.myriarch.lib.base.CriticalThread;
import dev.myriarch.lib.http.net.PeerMemory;
import dev.myriarch.lib.http.protocol.HeadParser;
import dev.myriarch.lib.http.protocol.InputBuffer;
import dev.myriarch.lib.http.protocol.RequestBody;
import dev.myriarch.lib.http.protocol.RequestFailure;
import dev.myriarch.lib.http.protocol.RequestHead;
import dev.myriarch.lib.http.protocol.ResponseHead;
import dev.myriarch.lib.http.transport.HandshakeQueue;
import dev.myriarch.lib.http.transport.HttpConnection;
import dev.myriarch.lib.http.transport.TlsTransport;
import dev.myriarch.lib.http.transport.UpgradeHandler;
import dev.myriarch.lib.http.transport.UpgradedBytes;
import dev.myriarch.lib.http.transport.UpgradedConnectionDriver;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/** Serves the requests of one connection, one after the other, on its virtual thread. */
final class ConnectionLoop implements Runnable {
    private static final System.Logger LOG = System.getLogger("dev.myriarch.http");
    private static final Duration LINGER = Duration.ofSeconds(3);
    private static final long LINGER_BYTES = 64L << 20;

    private final HttpConnection connection;
    private final ServerRuntime runtime;
    private final InputBuffer input;
    private final PeerMemory.Hold memory;
    private final HeadBytes headBytes;
    private boolean handedOver;

    /** Present from the TLS handshake until the first response. */
    private Optional<HandshakeQueue.Turn> turn = Optional.empty();

    /** What becomes of the connection after a request. */
    private enum Next {
        REQUEST,
        CLOSE,
        GONE,
        UPGRADED
    }

    ConnectionLoop(HttpConnection connection, ServerRuntime runtime) {
        this.connection = connection;
        this.runtime = runtime;
        memory = runtime.memory().open(PeerMemory.Kind.ANONYMOUS);
        headBytes = new HeadBytes(connection, memory);
        input = new InputBuffer(headBytes);
    }

    @Override
    public void run() {
        try {
            if (opened()) {
                serve();
            }
        } catch (IOException peerGone) {
            LOG.log(System.Logger.Level.DEBUG, "a connection ended: {0}", peerGone.getMessage());
        } catch (RuntimeException bug) {
            LOG.log(System.Logger.Level.ERROR, "serving a connection failed", bug);
        } finally {
            endTurn();
            memory.close();
            if (!handedOver) {
                connection.close();
                runtime.left(connection);
            }
        }
    }

    private boolean opened() {
        if (!(connection.transport() instanceof TlsTransport tls)) {
            return true;
        }
        turn = runtime.opening().open(connection, tls, runtime);
        return turn.isPresent();
    }

    private void endTurn() {
        turn.ifPresent(HandshakeQueue.Turn::close);
        turn = Optional.empty();
    }

    private void serve() throws IOException {
        Next next = Next.REQUEST;
        for (int count = 0; next == Next.REQUEST; count++) {
            try {
                Optional<RequestHead> head = nextHead(count == 0);
                if (head.isEmpty()) {
                    connection.sendGathered();
                    return;
                }
                runtime.counters().requests.increment();
                next = handle(head.get());
            } catch (RequestFailure failure) {
                runtime.counters().badRequests.increment();
                runtime.counters().refused(failure.status());
                LOG.log(
                        System.Logger.Level.DEBUG,
                        "rejected a request of {0} with {1}: {2}",
                        connection.transport().remoteAddress(),
                        failure.status(),
                        failure.reason());
                answer(failure.status(), failure.reason());
                next = Next.CLOSE;
            }
        }
        if (next == Next.CLOSE) {
            closeGently();
        }
    }

    /** Empty when the connection ends before another request. */
    private Optional<RequestHead> nextHead(boolean first) throws IOException {
        headBytes.begin(input.buffered());
        input.readFrom(headBytes);
        if (first) {
            connection.readDeadline(runtime.limits().head().readTimeout());
        }
        if (input.buffered() == 0 && !awaitRequest(first)) {
            return Optional.empty();
        }
        if (!first) {
            connection.readDeadline(runtime.limits().head().readTimeout());
        }
        try {
            RequestHead head = HeadParser.parse(input, runtime.limits());
            connection.readDeadline(Duration.ZERO);
            requireNotExpired();
            return Optional.of(head);
        } catch (EOFException ended) {
            requireNotExpired();
            return Optional.empty();
        }
    }

    private boolean awaitRequest(boolean first) throws IOException {
        if (!first) {
            input.release();
            connection.renew();
            connection.readDeadline(runtime.limits().connections().idleTimeout());
        }
        connection.idle(true);
        // Checked after the flag is up: whoever stops the server sets its flag first, then looks.
        boolean there = !runtime.connections().stopping() && input.peek() >= 0;
        connection.idle(false);
        return there;
    }

    private void requireNotExpired() throws RequestFailure {
        if (connection.expired()) {
            throw new RequestFailure(408, "the request head came too slowly");
        }
    }

    private Next handle(RequestHead head) throws IOException {
        if (!head.method().equals("GET")) {
            // It may take long, and the answers before it are done.
            connection.sendGathered();
        }
        if (head.hasBody()) {
            input.readFrom(new BodyReadTimeout(connection, runtime.limits().body()));
        }
        ServerContext context =
                runtime.contexts()
                        .find(head.target().uri().getRawPath())
                        .orElse(runtime.fallback());
        ExchangeMemory held =
                new ExchangeMemory(
                        runtime.memory(), memory, headBytes.count(), connection::markKnown);
        ServerExchange exchange =
                new ServerExchange(head, context, connection, input, runtime, held);
        exchange.handshakeTurn(turn);
        runHandler(exchange, context);
        endTurn();
        if (exchange.upgrade().isPresent()) {
            connection.sendGathered();
            handOver(exchange.upgrade().get());
            return Next.UPGRADED;
        }
        exchange.close();
        if (!exchange.output().complete()) {
            connection.sendGathered();
            connection.abort();
            return Next.GONE;
        }
        if (exchange.closeAfter()) {
            return Next.CLOSE;
        }
        return dropBody(exchange.requestBody());
    }

    private static Next dropBody(RequestBody body) throws IOException {
        try {
            body.readAllRest();
            return Next.REQUEST;
        } catch (RequestFailure tooSlow) {
            // The answer is out; a second one would be taken for that of the next request.
            return Next.CLOSE;
        }
    }

    private void runHandler(ServerExchange exchange, ServerContext context) throws IOException {
        try {
            HttpHandler handler = context.getHandler();
            if (handler == null) {
                handler = FallbackResponses::answer;
            }
            new Filter.Chain(context.getFilters(), handler).doFilter(exchange);
        } catch (RequestFailure failure) {
            if (exchange.headersSent()) {
                throw new IOException("the request failed after its response began", failure);
            }
            throw failure;
        } catch (IOException | RuntimeException | StackOverflowError failure) {
            CriticalThread.survive(failure);
            if (connection.broken()) {
                throw new IOException("the peer is gone", failure);
            }
            LOG.log(
                    System.Logger.Level.ERROR,
                    "the handler of " + context.getPath() + " failed",
                    failure);
            answerFailed(exchange);
            return;
        }
        if (!exchange.headersSent() && !exchange.abandoned()) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "the handler of {0} sent no response",
                    context.getPath());
            answerFailed(exchange);
        }
    }

    /** 500 where that is still possible; an answer that began stays incomplete and is cut off. */
    private static void answerFailed(ServerExchange exchange) throws IOException {
        if (!exchange.headersSent()) {
            exchange.getResponseHeaders().clear();
            FallbackResponses.text(exchange, 500, "the request could not be served");
        } else {
            exchange.abandon();
        }
    }

    private void handOver(UpgradeHandler handler) {
        runtime.connections().markUpgraded(connection);
        runtime.connectionLimiter().leave(connection);
        handedOver = true;
        // A fresh thread: the stack of this one still holds the request and its handler.
        new UpgradedConnectionDriver(
                        connection,
                        new UpgradedBytes(connection, input.takeBuffered()),
                        runtime.connections(),
                        runtime.counters().arrivals)
                .begin(runtime.loops(), handler);
    }

    /** Answers a request that has no exchange, because its head was not understood. */
    private void answer(int status, String reason) throws IOException {
        connection.readDeadline(Duration.ZERO);
        byte[] body = FallbackResponses.problem(status, reason);
        byte[] head =
                new ResponseHead(status)
                        .field("Date", runtime.date().text())
                        .field("Content-Type", FallbackResponses.PROBLEM_TYPE)
                        .field("Content-Length", Integer.toString(body.length))
                        .field("Connection", "close")
                        .bytes();
        byte[] all = Arrays.copyOf(head, head.length + body.length);
        System.arraycopy(body, 0, all, head.length, body.length);
        connection.write(all, 0, all.length, runtime.limits().connections().writeTimeout());
    }

    /**
     * Half-closes, then reads what the peer still sends: closing with unread bytes sends a reset,
     * which can overtake the answer.
     */
    private void closeGently() throws IOException {
        connection.shutdownOutput();
        input.takeBuffered();
        input.readFrom(connection);
        connection.readDeadline(LINGER);
        byte[] dropped = new byte[8192];
        long total = 0;
        int count = 0;
        while (count >= 0 && total < LINGER_BYTES) {
            count = input.read(dropped, 0, dropped.length);
            total += Math.max(0, count);
        }
    }
}
