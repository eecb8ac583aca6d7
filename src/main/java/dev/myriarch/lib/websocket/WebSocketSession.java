package dev.myriarch.lib.websocket;

import dev.myriarch.lib.http.net.PeerMemory;
import dev.myriarch.lib.http.transport.IdleConnectionHandler;
import dev.myriarch.lib.http.transport.UpgradedConnection;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/**
 * One WebSocket from its opening to its end, on either side. One thread at a time reads and calls
 * the handler. Between two messages, with nothing read ahead, it rests: no thread waits, and {@link
 * IdleFrameHandler} sees what arrives first.
 */
final class WebSocketSession implements WebSocket, IdleConnectionHandler {
    private static final System.Logger LOG = System.getLogger("dev.myriarch.websocket");

    /**
     * @param maskKeys gives a fresh key that nobody can foresee for each frame of a client, and
     *     nothing for a server
     */
    record Role(Side side, Supplier<OptionalInt> maskKeys) {
        static Role server() {
            return new Role(Side.SERVER, OptionalInt::empty);
        }
    }

    private final UpgradedConnection connection;
    private final Side side;
    private final WebSocketOptions options;
    private final WebSocketHandler handler;
    private final WebSocketSender out;
    private final IdleFrameHandler idleFrames;
    private volatile boolean pongDue;

    /** Nothing has arrived since the ping interval passed. */
    private volatile boolean silent;

    WebSocketSession(
            UpgradedConnection connection,
            Role role,
            WebSocketOptions options,
            WebSocketHandler handler) {
        this.connection = connection;
        this.side = role.side();
        this.options = options;
        this.handler = handler;
        out = new WebSocketSender(connection, role.maskKeys(), options);
        idleFrames = new IdleFrameHandler(connection, side, options, handler);
    }

    /** The work of a turn before it reads. */
    @FunctionalInterface
    private interface Beginning {
        void run() throws IOException;
    }

    /** The first turn. */
    void run() {
        connection.onStopping(() -> later(() -> close(CloseCodes.GOING_AWAY, goodbye())));
        connection.onSilence(options.pingInterval(), this::schedulePing);
        turn(() -> handler.opened(this));
    }

    @Override
    public boolean arrived(ByteBuffer arrived, ByteBuffer answers) {
        received();
        return out.answerNow(() -> idleFrames.answer(arrived, answers));
    }

    @Override
    public void resume() {
        turn(this::finishAnswers);
    }

    private void finishAnswers() throws IOException {
        if (idleFrames.takeUnsent()) {
            out.flush();
        }
        Optional<RuntimeException> failure = idleFrames.takeFailure();
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    /** Runs on the reading thread until the WebSocket rests or the connection has ended. */
    private void turn(Beginning beginning) {
        Optional<WebSocketHandler.CloseCause> cause =
                Optional.of(
                        new WebSocketHandler.CloseCause(
                                CloseCodes.ABNORMAL, false, "internal error"));
        try {
            cause = serve(beginning);
        } finally {
            if (cause.isPresent()) {
                out.end();
                tellClosed(cause.get());
            }
        }
    }

    private String goodbye() {
        return switch (side) {
            case SERVER -> "the server stops";
            case CLIENT -> "the client stops";
        };
    }

    private void tellClosed(WebSocketHandler.CloseCause cause) {
        try {
            handler.closed(cause);
        } catch (RuntimeException failure) {
            LOG.log(System.Logger.Level.ERROR, "a WebSocket handler failed at the end", failure);
        }
    }

    /** Empty when it rests. */
    private Optional<WebSocketHandler.CloseCause> serve(Beginning beginning) {
        MessageBatch batch = new MessageBatch(this::handOver, options.memory());
        FrameInput input = new FrameInput(target -> read(target, batch), this::received);
        try (MessageReader reader = new MessageReader(input, side, options, System::nanoTime)) {
            beginning.run();
            try {
                return readAll(input, reader, batch);
            } finally {
                // What came before a broken frame counts.
                batch.handOver();
            }
        } catch (WebSocketFailure failure) {
            return Optional.of(fail(failure.code(), failure.reason(), input));
        } catch (IOException lost) {
            return Optional.of(ended("the connection was lost"));
        } catch (RuntimeException failure) {
            LOG.log(System.Logger.Level.ERROR, "a WebSocket handler failed", failure);
            return Optional.of(fail(CloseCodes.INTERNAL_ERROR, "internal error", input));
        }
    }

    /** Whole messages don't wait for the rest of the next one. */
    private int read(ByteBuffer target, MessageBatch batch) throws IOException {
        if (!batch.isEmpty() && !connection.hasArrived()) {
            batch.handOver();
        }
        return connection.read(target);
    }

    private Optional<WebSocketHandler.CloseCause> readAll(
            FrameInput input, MessageReader reader, MessageBatch batch) throws IOException {
        while (true) {
            if (batch.isEmpty()
                    && input.isEmpty()
                    && reader.betweenMessages()
                    && connection.rest(this)) {
                return Optional.empty();
            }
            Incoming incoming = reader.read();
            if (!(incoming instanceof Incoming.Binary)) {
                batch.handOver();
            }
            switch (incoming) {
                case Incoming.Close(CloseFrame frame) -> {
                    return Optional.of(peerClosed(frame));
                }
                case Incoming.End _ -> {
                    return Optional.of(ended("the connection ended without a closing handshake"));
                }
                case Incoming.Text(String text) when out.isOpen() -> handler.text(text);
                case Incoming.Binary(byte[] payload) when out.isOpen() -> {
                    if (!batch.isEmpty() || handler.beginsBurst(payload)) {
                        batch.add(payload, !input.isEmpty() || connection.hasArrived());
                    } else {
                        handler.binary(payload);
                    }
                }
                case Incoming.Ping(byte[] payload) when out.isOpen() ->
                        out.sendUnlessClosing(Opcode.PONG, payload);
                case Incoming.Text _, Incoming.Binary _, Incoming.Ping _, Incoming.Pong _ -> {
                    // After our close frame nothing counts any more but that of the peer.
                }
            }
        }
    }

    /** It may have begun to close while they came. */
    private void handOver(List<byte[]> messages) {
        if (out.isOpen()) {
            handler.burst(messages);
        }
    }

    private WebSocketHandler.CloseCause peerClosed(CloseFrame frame) {
        boolean byPeer = out.isOpen();
        if (byPeer) {
            out.close(new CloseFrame(frame.code(), ""));
        }
        return new WebSocketHandler.CloseCause(frame.code(), byPeer, frame.reason());
    }

    /** Says why, then reads until the peer is done, so that a reset cannot overtake the reason. */
    private WebSocketHandler.CloseCause fail(int code, String reason, FrameInput input) {
        if (!out.isOpen()) {
            return ownClose();
        }
        close(code, reason);
        try {
            input.drain();
        } catch (IOException lost) {
            LOG.log(System.Logger.Level.DEBUG, "a failed WebSocket ended: {0}", lost.getMessage());
        }
        return new WebSocketHandler.CloseCause(code, false, reason);
    }

    private WebSocketHandler.CloseCause ownClose() {
        CloseFrame own = out.ownClose();
        return new WebSocketHandler.CloseCause(own.code(), false, own.reason());
    }

    private WebSocketHandler.CloseCause ended(String reason) {
        if (!out.dropReason().isEmpty()) {
            return new WebSocketHandler.CloseCause(CloseCodes.ABNORMAL, false, out.dropReason());
        }
        if (out.isClosing()) {
            return ownClose();
        }
        if (!connection.expired()) {
            return new WebSocketHandler.CloseCause(CloseCodes.ABNORMAL, true, reason);
        }
        // Only two deadlines can pass while open, that of a pong and that of a write.
        return new WebSocketHandler.CloseCause(
                CloseCodes.ABNORMAL,
                false,
                pongDue ? "no response to a ping" : WebSocketSender.NOT_ACCEPTED);
    }

    @Override
    public void send(byte[] message) throws IOException {
        try (PeerMemory.Hold memory = options.memory().open(PeerMemory.Kind.AGENTS)) {
            if (!memory.resize(message.length)) {
                close(CloseCodes.TRY_AGAIN_LATER, "too many messages wait to be read");
                throw new IOException("no room for a message that the peer has still to read");
            }
            Optional<byte[]> compressed = MessageDeflater.compress(message, options);
            out.send(Opcode.BINARY, compressed.isPresent(), compressed.orElse(message));
        }
    }

    @Override
    public void close(int code, String reason) {
        if (!CloseCodes.mayBeSent(code)) {
            throw new IllegalArgumentException("not a close code that may be sent: " + code);
        }
        out.close(new CloseFrame(code, reason));
    }

    @Override
    public void abort() {
        out.drop("dropped by this side");
    }

    private void schedulePing() {
        silent = true;
        later(this::ping);
    }

    private void ping() {
        if (!out.isOpen()) {
            return;
        }
        // The deadline first: after the flag, bytes that arrive in between would take the flag and
        // leave the deadline, which then no pong takes away.
        connection.readDeadline(options.pongTimeout());
        pongDue = true;
        if (!silent) {
            // A message overtook this thread. While its handler runs, no pong would be read.
            received();
        }
        keepCloseDeadline();
        try {
            out.send(Opcode.PING, false, new byte[0]);
        } catch (IOException dropped) {
            LOG.log(System.Logger.Level.DEBUG, "a ping failed: {0}", dropped.getMessage());
        }
    }

    /** Whatever arrives shows that the peer is there. */
    private void received() {
        silent = false;
        if (pongDue) {
            pongDue = false;
            connection.readDeadline(Duration.ZERO);
            keepCloseDeadline();
        }
    }

    /** Another thread may have started to close just before the read deadline was changed. */
    private void keepCloseDeadline() {
        if (out.isClosing()) {
            connection.readDeadline(options.closeTimeout());
        }
    }

    /** Off the thread of the server that tells us, which must not wait for a peer. */
    private static void later(Runnable action) {
        Thread.ofVirtual().inheritInheritableThreadLocals(false).start(action);
    }

    @Override
    public boolean isOpen() {
        return out.isOpen() && out.dropReason().isEmpty();
    }

    @Override
    public InetSocketAddress remoteAddress() {
        return connection.remoteAddress();
    }
}
