package dev.myriarch.delivery.opamp;

import com.google.protobuf.ByteString;
import dev.myriarch.delivery.opamp.session.OpampConversation;
import dev.myriarch.delivery.opamp.session.Presence;
import dev.myriarch.delivery.opamp.session.PushChannel;
import dev.myriarch.delivery.opamp.session.SessionManager;
import dev.myriarch.delivery.opamp.spi.OpampMetrics;
import dev.myriarch.delivery.opamp.wire.AgentMessage;
import dev.myriarch.delivery.opamp.wire.HeartbeatParser;
import dev.myriarch.delivery.opamp.wire.MessageCodec;
import dev.myriarch.delivery.opamp.wire.OpampTransport;
import dev.myriarch.delivery.opamp.wire.Peer;
import dev.myriarch.delivery.opamp.wire.ServerMessages;
import dev.myriarch.lib.http.net.PeerMemory;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.lib.websocket.WebSocket;
import dev.myriarch.lib.websocket.WebSocketHandler;
import dev.myriarch.platform.domain.DisconnectCause;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One WebSocket of an agent, or of a gateway that speaks for many. Messages come on the reading
 * thread; pushes and the end of the server come on others.
 */
public final class OpampConnection implements WebSocketHandler, PushChannel {
    private static final int CLOSE_GOING_AWAY = 1001;
    private static final int CLOSE_PROTOCOL = 1002;
    private static final int CLOSE_UNSUPPORTED = 1003;
    private static final int CLOSE_NORMAL = 1000;
    private static final int CLOSE_TRY_AGAIN = 1013;

    /** A peer that only sends nonsense is sent away. */
    private static final int MAX_MALFORMED = 10;

    private final Peer peer;
    private final OpampMetrics metrics;
    private final PeerMemory memory;
    private final OpampConversation conversation;
    private final Consumer<OpampConnection> onOpened;
    private final Consumer<OpampConnection> onClosed;
    private volatile @Nullable WebSocket socket;
    private volatile boolean stopping;
    private volatile boolean closing;
    private volatile Optional<Presence.Ending> credentialEnded = Optional.empty();
    private volatile Optional<Presence.Ending> goneAway = Optional.empty();
    private int malformed;
    private boolean awaitsThread;

    /**
     * @param conversation builds the conversation on this channel
     * @param onClosed called once, after the sessions ended
     */
    OpampConnection(
            Peer peer,
            Function<PushChannel, OpampConversation> conversation,
            Consumer<OpampConnection> onOpened,
            Consumer<OpampConnection> onClosed,
            OpampMetrics metrics,
            PeerMemory memory) {
        this.peer = peer;
        this.memory = memory;
        this.metrics = metrics;
        this.conversation = conversation.apply(new Handle());
        this.onOpened = onOpened;
        this.onClosed = onClosed;
    }

    /** Hands calls on; the connection itself does not leave its constructor half built. */
    private final class Handle implements PushChannel {
        @Override
        public void send(ServerToAgent message) throws IOException {
            OpampConnection.this.send(message);
        }

        @Override
        public void close(int code, String reason) {
            OpampConnection.this.close(code, reason);
        }
    }

    Peer peer() {
        return peer;
    }

    @Override
    public void opened(WebSocket opened) {
        socket = opened;
        onOpened.accept(this);
    }

    @Override
    public void binary(byte[] bytes) {
        burst(List.of(bytes));
    }

    @Override
    public boolean beginsBurst(byte[] bytes) {
        // The messages of a gateway are about different agents.
        return !peer.credential().multiplex();
    }

    @Override
    public void burst(List<byte[]> messages) {
        awaitsThread(false);
        Queue<byte[]> open = new ArrayDeque<>(messages);
        while (!open.isEmpty() && !closing) {
            int bytes = open.stream().mapToInt(message -> message.length).sum();
            Runnable reply =
                    conversation
                            .messageLimiter()
                            .run(memory, bytes, () -> reply(open))
                            .orElse(() ->
                                    close(
                                            CLOSE_TRY_AGAIN,
                                            "too many large messages are worked on"));
            // Sending may wait for the agent, and others wait for their turn.
            reply.run();
        }
    }

    /** Takes the first message, and those that are stored with it; what it gives sends answers. */
    private Runnable reply(Queue<byte[]> open) {
        // While the messages waited, their credential may have ended or the server begun to stop.
        if (closing) {
            return () -> {};
        }
        return switch (MessageCodec.readFramed(open.remove())) {
            case MessageCodec.Decoded.Malformed(String reason) -> {
                metrics.malformed(OpampTransport.WEBSOCKET);
                yield () -> {
                    answer(ServerMessages.badRequest(ByteString.EMPTY, reason));
                    if (++malformed >= MAX_MALFORMED) {
                        close(CLOSE_PROTOCOL, "too many malformed messages");
                    }
                };
            }
            case MessageCodec.Decoded.Message(AgentToServer first) -> {
                malformed = 0;
                List<AgentToServer> together = withFollowers(first, open);
                long since = System.nanoTime();
                OpampConversation.Reply reply = conversation.receive(together);
                together.forEach(_ -> metrics.received(OpampTransport.WEBSOCKET, since));
                yield () -> answer(together, reply);
            }
        };
    }

    private List<AgentToServer> withFollowers(AgentToServer first, Queue<byte[]> open) {
        List<AgentToServer> together = new ArrayList<>(List.of(first));
        while (!open.isEmpty()
                && MessageCodec.readFramed(open.element())
                        instanceof MessageCodec.Decoded.Message(AgentToServer next)
                && conversation.takesTogether(together, next)) {
            together.add(next);
            open.remove();
        }
        return together;
    }

    /** Each message gets an answer, and the last one says what there is to say. */
    private void answer(List<AgentToServer> together, OpampConversation.Reply reply) {
        for (AgentToServer earlier : together.subList(0, together.size() - 1)) {
            answer(ServerMessages.to(earlier.getInstanceUid()).build());
        }
        switch (reply) {
            case OpampConversation.Reply.Answer(ServerToAgent answer) -> answer(answer);
            case OpampConversation.Reply.Close(ServerToAgent last, String reason) -> {
                answer(last);
                // A message that crosses goAway finds its session ended, and has broken no rule.
                if (!stopping) {
                    close(SessionManager.CLOSE_POLICY, reason);
                }
            }
        }
    }

    @Override
    public Optional<byte[]> answerNow(byte[] bytes) {
        Optional<AgentMessage> heartbeat = HeartbeatParser.read(bytes);
        long since = System.nanoTime();
        Optional<byte[]> answer =
                heartbeat.filter(_ -> credentialEnded.isEmpty()).flatMap(conversation::receiveNow);
        awaitsThread(answer.isEmpty());
        if (answer.isPresent()) {
            malformed = 0;
            metrics.received(OpampTransport.WEBSOCKET, since);
            metrics.sent();
        }
        return answer;
    }

    /**
     * A message counts as load from its arrival, because a replica that is short of CPU could admit
     * thousands of agents before their first messages get a thread.
     */
    private void awaitsThread(boolean awaits) {
        if (awaits && !awaitsThread) {
            conversation.messageLimiter().begin(0);
        } else if (!awaits && awaitsThread) {
            conversation.messageLimiter().end(0);
        }
        awaitsThread = awaits;
    }

    @Override
    public void text(String message) {
        close(CLOSE_UNSUPPORTED, "OpAMP messages are binary");
    }

    @Override
    public void closed(CloseCause cause) {
        awaitsThread(false);
        try {
            Presence.Ending closed = Presence.Ending.of(disconnectCause(cause));
            conversation.end(credentialEnded.orElse(goneAway.orElse(closed)));
        } finally {
            onClosed.accept(this);
        }
    }

    private DisconnectCause disconnectCause(CloseCause cause) {
        if (stopping || (cause.code() == CLOSE_GOING_AWAY && !cause.byPeer())) {
            return DisconnectCause.REPLICA_STOPPED;
        }
        boolean planned = cause.code() == CLOSE_NORMAL || cause.code() == CLOSE_GOING_AWAY;
        return planned && cause.byPeer() ? DisconnectCause.AGENT : DisconnectCause.NETWORK;
    }

    /** A peer that is gone is noticed by the reader, which is where this runs. */
    private void answer(ServerToAgent message) {
        try {
            send(message);
        } catch (IOException gone) {
            WebSocket current = socket;
            if (current != null) {
                current.abort();
            }
        }
    }

    @Override
    public void send(ServerToAgent message) throws IOException {
        WebSocket current = socket;
        if (current == null) {
            throw new IOException("the connection is not open yet");
        }
        current.send(MessageCodec.writeFramed(message));
        metrics.sent();
    }

    @Override
    public void close(int code, String reason) {
        closing = true;
        WebSocket current = socket;
        if (current != null) {
            current.close(code, reason);
        }
    }

    /** Nothing that comes from now on counts. The agent comes back and is refused. */
    public void credentialEnded(Presence.Ending ending) {
        credentialEnded = Optional.of(ending);
        close(SessionManager.CLOSE_POLICY, CredentialWatch.ENDED);
    }

    /**
     * Closes in order, so that the agent can resume on any replica. Waits for the database first,
     * because a client reconnects without delay. A session that is too busy for a resume point gets
     * the same ending when the socket closes, unless its agent has reconnected by then.
     */
    void goAway(Presence.Ending ending) {
        goneAway = Optional.of(ending);
        stopping = true;
        closing = true;
        try {
            conversation.handOver(ending);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            disconnect();
        }
    }

    /** Closes without a resume point, so the agent's next connection brings its full state. */
    void disconnect() {
        stopping = true;
        close(CLOSE_GOING_AWAY, "the server asks the agent to reconnect");
    }
}
