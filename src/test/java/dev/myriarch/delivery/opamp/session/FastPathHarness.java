package dev.myriarch.delivery.opamp.session;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.myriarch.delivery.opamp.OpampConnection;
import dev.myriarch.delivery.opamp.SessionHarness;
import dev.myriarch.delivery.opamp.decision.SessionState;
import dev.myriarch.lib.proto.AgentIdentification;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.PackageAvailable;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.lib.websocket.WebSocket;
import dev.myriarch.lib.websocket.WebSocketHandler;
import dev.myriarch.platform.auth.token.AgentAuthenticator.AgentAuthentication;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.testing.SettableClock;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A {@link SessionHarness} and its newest connection, which either tries the fast path ({@link
 * OpampConnection#answerNow}) first for each message, or never does. Confined to one test.
 */
public final class FastPathHarness implements AutoCloseable {
    public final SessionHarness harness;
    private final boolean asksNow;
    private final List<String> said = new ArrayList<>();
    public OpampConnection connection;
    int answeredNow;
    int declined;

    public FastPathHarness(SessionHarness harness, boolean asksNow) {
        this.harness = harness;
        this.asksNow = asksNow;
        this.connection = harness.connection(SessionHarness.TOKEN, new Socket());
    }

    /** The network loses the connection, and the agent comes back. */
    public void connect(AgentAuthentication.Accepted credential) {
        connection.closed(new WebSocketHandler.CloseCause(1006, false, "lost"));
        connection = harness.connection(credential, new Socket());
    }

    public static byte[] framed(AgentToServer message) {
        byte[] bytes = new byte[1 + message.getSerializedSize()];
        System.arraycopy(message.toByteArray(), 0, bytes, 1, bytes.length - 1);
        return bytes;
    }

    public void say(AgentToServer message) {
        say(framed(message));
    }

    void say(byte[] bytes) {
        Optional<byte[]> answer = asksNow ? asksNow(bytes) : Optional.empty();
        answer.ifPresentOrElse(this::heard, () -> connection.binary(bytes));
    }

    Optional<byte[]> asksNow(AgentToServer message) {
        return asksNow(framed(message));
    }

    /** Looks that nothing else is asked, and nothing happens without an answer. */
    private Optional<byte[]> asksNow(byte[] bytes) {
        List<SessionState> before = states();
        List<Object> outside = outside();
        harness.database.takeStatements();
        Optional<byte[]> answer = connection.answerNow(bytes);
        assertThat(harness.database.takeStatements()).isEmpty();
        assertThat(outside()).isEqualTo(outside);
        if (answer.isPresent()) {
            answeredNow++;
        } else {
            declined++;
            assertThat(states()).isEqualTo(before);
        }
        return answer;
    }

    private List<Object> outside() {
        return List.of(harness.portCalls, harness.bus.published(), List.copyOf(said));
    }

    private List<SessionState> states() {
        List<SessionState> states = new ArrayList<>();
        for (AgentSession session : harness.sessions.all()) {
            if (session.turn.tryLock()) {
                states.add(session.state());
                session.turn.unlock();
            }
        }
        return states;
    }

    private void heard(byte[] framed) {
        try {
            assertThat(framed[0]).isZero();
            ServerToAgent message = ServerToAgent.parser().parseFrom(framed, 1, framed.length - 1);
            said.add(withoutWhatIsRandom(message).toString());
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }

    /** New UIDs and download tokens. */
    private static ServerToAgent withoutWhatIsRandom(ServerToAgent message) {
        ServerToAgent.Builder same = message.toBuilder();
        if (message.hasAgentIdentification()) {
            same.setAgentIdentification(AgentIdentification.getDefaultInstance());
        }
        message.getPackagesAvailable()
                .getPackagesMap()
                .forEach((name, offered) -> {
                    PackageAvailable.Builder known = offered.toBuilder();
                    known.getFileBuilder().clearHeaders();
                    same.getPackagesAvailableBuilder().putPackages(name, known.build());
                });
        return same.build();
    }

    /** What the server sent and did on its connections since the last call. */
    public List<String> takeSaid() {
        List<String> taken = List.copyOf(said);
        said.clear();
        return taken;
    }

    public SettableClock clock() {
        return harness.clock;
    }

    public AgentSession session(AgentId id) {
        return harness.sessions.find(id).orElseThrow();
    }

    void push(AgentId id) {
        harness.sessions.find(id).ifPresent(harness.manager.pushes()::push);
    }

    public void refresh(AgentId id) {
        harness.sessions.find(id).ifPresent(AgentSession::wantRefresh);
    }

    void rivalAppeared(AgentId id) {
        harness.sessions
                .find(id)
                .ifPresent(session -> session.rivalAppeared(clock().instant(), false));
    }

    /** Sets what the server wants of an agent, where it is stored. */
    void desire(AgentId id, String yaml) {
        ConfigHash hash = harness.render(yaml);
        if (harness.store.find(id).isPresent()) {
            harness.desire(id, hash);
            push(id);
        }
    }

    /** Offers a package to an agent, while it is an updater. */
    void offerPackage(AgentId id, String version) {
        if (harness.store.find(id).filter(a -> a.kind() == AgentKind.UPDATER).isPresent()) {
            harness.packages.offer(id, version, clock().instant());
        }
    }

    /** Messages, nonsense, offers and whatever else was counted. */
    List<String> counted() {
        return harness.registry
                .expose()
                .lines()
                .filter(line -> line.startsWith("myriarch_opamp_"))
                // How long it took may differ, how often not.
                .filter(line -> !line.contains("_seconds_bucket") && !line.contains("_seconds_sum"))
                .toList();
    }

    @Override
    public void close() {
        harness.close();
    }

    private final class Socket implements WebSocket {
        private boolean open = true;

        @Override
        public void send(byte[] message) {
            heard(message);
        }

        @Override
        public void close(int code, String reason) {
            open = false;
        }

        @Override
        public void abort() {
            open = false;
        }

        @Override
        public boolean isOpen() {
            return open;
        }

        @Override
        public InetSocketAddress remoteAddress() {
            return new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        }
    }
}
