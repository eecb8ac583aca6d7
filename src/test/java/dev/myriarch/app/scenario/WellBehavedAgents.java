package dev.myriarch.app.scenario;

import com.google.protobuf.ByteString;
import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.lib.proto.AgentDescription;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.websocket.WebSocket;
import dev.myriarch.lib.websocket.WebSocketClient;
import dev.myriarch.lib.websocket.WebSocketHandler;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.testing.AgentMessages;
import dev.myriarch.testing.WebSocketDefaults;
import java.io.IOException;
import java.net.URI;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;

/** Agents that only report: the server answers each of their messages with one of its own. */
final class WellBehavedAgents implements AutoCloseable {
    private static final long REPORTS_STATUS = 1;
    private static final int MOST = 1000;

    private final URI endpoint;
    private final String token;
    private final WebSocketClient client;
    private final List<Agent> agents = new CopyOnWriteArrayList<>();
    private final AtomicInteger answers = new AtomicInteger();
    private final AtomicInteger lost = new AtomicInteger();

    WellBehavedAgents(URI endpoint, String token) {
        this.endpoint = endpoint;
        this.token = token;
        try {
            client =
                    new WebSocketClient(
                            SSLContext.getDefault(),
                            MOST,
                            new SecureRandom(),
                            InstantSource.system());
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    private final class Agent implements WebSocketHandler {
        private final AgentId id = new AgentId(UuidV7.create(Instant.now()));
        private final WebSocket socket;
        private long sequence;

        Agent() throws IOException {
            WebSocketClient.Result result =
                    client.connect(
                            endpoint,
                            Map.of("Authorization", "Bearer " + token),
                            WebSocketDefaults.CLIENT,
                            this);
            if (!(result instanceof WebSocketClient.Result.Opened(WebSocket opened))) {
                throw new IOException("not let in: " + result);
            }
            socket = opened;
        }

        private void send(AgentToServer.Builder message) throws IOException {
            byte[] body =
                    message.setInstanceUid(ByteString.copyFrom(id.toBytes()))
                            .setCapabilities(REPORTS_STATUS)
                            .setSequenceNum(sequence++)
                            .build()
                            .toByteArray();
            byte[] framed = new byte[1 + body.length];
            System.arraycopy(body, 0, framed, 1, body.length);
            socket.send(framed);
        }

        @Override
        public void opened(WebSocket opened) {}

        @Override
        public void binary(byte[] message) {
            answers.incrementAndGet();
        }

        @Override
        public void text(String message) {}

        @Override
        public void closed(CloseCause cause) {
            lost.incrementAndGet();
        }
    }

    /** Connects one more, which describes itself. */
    void connect() throws IOException {
        Agent agent = new Agent();
        agents.add(agent);
        agent.send(
                AgentToServer.newBuilder()
                        .setAgentDescription(
                                AgentDescription.newBuilder()
                                        .addIdentifyingAttributes(
                                                AgentMessages.attribute(
                                                        "service.name", "otelcol"))));
    }

    /** Every agent says that it is there; returns how many did. */
    int heartbeat() throws IOException {
        for (Agent agent : agents) {
            agent.send(AgentToServer.newBuilder());
        }
        return agents.size();
    }

    /** Messages of the server so far. */
    int answers() {
        return answers.get();
    }

    /** Connections that ended. */
    int lost() {
        return lost.get();
    }

    @Override
    public void close() {
        client.close();
    }
}
