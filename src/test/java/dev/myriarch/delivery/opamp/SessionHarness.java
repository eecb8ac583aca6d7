package dev.myriarch.delivery.opamp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.opamp.decision.DecisionFixtures;
import dev.myriarch.delivery.opamp.session.AgentSessions;
import dev.myriarch.delivery.opamp.session.OpampConversation;
import dev.myriarch.delivery.opamp.session.PushChannel;
import dev.myriarch.delivery.opamp.session.SessionManager;
import dev.myriarch.delivery.opamp.spi.OpampMetrics;
import dev.myriarch.delivery.opamp.spi.OpampPorts;
import dev.myriarch.delivery.opamp.spi.OpampSettings;
import dev.myriarch.delivery.opamp.wire.MessageMapper;
import dev.myriarch.delivery.opamp.wire.OpampTransport;
import dev.myriarch.delivery.opamp.wire.Peer;
import dev.myriarch.delivery.temporary.pg.TemporaryChangeStorePg;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentEvent;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.fleet.agent.pg.UpdaterLinkStorePg;
import dev.myriarch.fleet.assignment.SecretWaits;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.http.net.PeerMemory;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.metrics.MetricRegistry;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.lib.redaction.KnownSecrets;
import dev.myriarch.lib.redaction.SecretFingerprints;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.lib.websocket.WebSocket;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.auth.pg.HostCredentialStorePg;
import dev.myriarch.platform.auth.token.AgentAuthenticator;
import dev.myriarch.platform.auth.token.AgentAuthenticator.AgentAuthentication;
import dev.myriarch.platform.auth.token.AgentCredentials;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.testing.AgentEvents;
import dev.myriarch.testing.DirectBus;
import dev.myriarch.testing.SettableClock;
import dev.myriarch.testing.TestDatabase;
import dev.myriarch.testing.TestRedactor;
import dev.myriarch.testing.WatchedDatabase;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A {@link SessionManager} with its stores and without sockets; the inventory starts empty.
 * Confined to one test.
 */
public final class SessionHarness implements AutoCloseable {
    public static final int SHARED_SESSIONS = 100;

    public static final AgentAuthentication.Accepted TOKEN =
            new AgentAuthentication.Accepted(
                    "token:1", Optional.empty(), Map.of("site", "lab"), false);

    private static final List<String> TABLES =
            List.of(
                    "agents",
                    "agent_events",
                    "component_sets",
                    "effective_configs",
                    "package_offers",
                    "artifacts",
                    "audit_events");
    private static final int MANY = 1000;

    public final SettableClock clock = new SettableClock(DecisionFixtures.NOW);

    /** What the manager asks. */
    public final WatchedDatabase database;

    /** What the test looks at and changes; it is not watched, and never out of reach. */
    public final AgentStorePg store;

    private final Database unwatched;
    public final AgentSessions sessions = new AgentSessions(SHARED_SESSIONS, 1);
    public final Map<ConfigHash, byte[]> rendered = new HashMap<>();
    public final List<AgentId> assigned = new ArrayList<>();
    public final DirectBus bus = new DirectBus();
    public final SessionManager manager;
    final OpampPorts.Inventory inventory;

    /** What updaters are offered; the manager is not told of changes. */
    public final StoredPackages packages;

    public final MetricRegistry registry = new MetricRegistry();
    private final OpampMetrics metrics;

    /** What a new assignment wants of every agent. */
    public Optional<ConfigHash> desired = Optional.empty();

    public boolean bridgeManaged;

    public volatile KnownSecrets knownSecrets = KnownSecrets.NONE;
    public volatile SecretFingerprints hostSecrets = SecretFingerprints.NONE;

    /** An administrator has stopped all changes. */
    public volatile boolean readOnly;

    /** As when the database does not answer for a moment. */
    public boolean renderedAway;

    /** How often something other than the database was asked for an answer. */
    public int portCalls;

    /** Tokens that are revoked. */
    public final Set<UUID> endedTokens = new HashSet<>();

    /** As when the database does not answer for a moment. */
    public boolean assignmentFails;

    private final ExecutorService pushes = Executors.newVirtualThreadPerTaskExecutor();
    private final SecretRedactor redactor =
            TestRedactor.create().knowing(() -> knownSecrets).removing(() -> hostSecrets);
    private final MessageMapper mapper = new MessageMapper(redactor, 1 << 20);

    public SessionHarness(TestDatabase test) {
        this(test, TestSettings.of("r1"));
    }

    public SessionHarness(TestDatabase test, OpampSettings settings) {
        test.deleteRows(TABLES);
        test.deleteRows(List.of("revoked_agents"));
        unwatched = test.database();
        store = new AgentStorePg(unwatched);
        database = new WatchedDatabase(unwatched);
        packages = new StoredPackages(unwatched, bus);
        OpampPorts ports =
                new OpampPorts(
                        new OpampPorts.Inventory(
                                new AgentStorePg(database),
                                new UpdaterLinkStorePg(database),
                                read -> {
                                    assign(read.id());
                                    return Optional.empty();
                                },
                                (_, _) -> Optional.empty(),
                                this::find,
                                SecretWaits.NONE,
                                _ -> isBridgeManaged(),
                                StoredPackages.ports(database),
                                database.transactions(each ->
                                        new OpampPorts.Audited(
                                                new AgentStorePg(each),
                                                new HostCredentialStorePg(each),
                                                new AuditLogPg(each))),
                                TemporaryChangeStorePg.reports(database, bus),
                                () -> readOnly),
                        new Authenticator(),
                        bus,
                        new OpampPorts.Web(
                                (_, _, _) -> false,
                                _ -> InetAddress.getLoopbackAddress(),
                                _ -> new AgentCredentials.Certificate.None()),
                        pushes,
                        redactor,
                        registry,
                        clock);
        inventory = ports.inventory();
        metrics = new OpampMetrics(ports.metrics());
        manager = new SessionManager(ports, settings, sessions, metrics);
    }

    private Optional<byte[]> find(ConfigHash hash) {
        portCalls++;
        if (renderedAway) {
            throw new IllegalStateException("no connection to the database");
        }
        return Optional.ofNullable(rendered.get(hash));
    }

    private boolean isBridgeManaged() {
        portCalls++;
        return bridgeManaged;
    }

    /** A configuration that can be offered. */
    public ConfigHash render(String yaml) {
        byte[] body = yaml.getBytes(StandardCharsets.UTF_8);
        ConfigHash hash = ConfigHash.of(body);
        rendered.put(hash, body);
        return hash;
    }

    private void assign(AgentId id) {
        portCalls++;
        if (assignmentFails) {
            throw new IllegalStateException("no connection to the database");
        }
        assigned.add(id);
        // An operator may have deleted it meanwhile.
        if (desired.isPresent() && store.find(id).isPresent()) {
            desire(id, desired.get());
        }
    }

    /** Sets what the server wants of an agent. */
    public void desire(AgentId id, ConfigHash hash) {
        int hits =
                unwatched.update(
                        """
                        UPDATE agents SET fleet_name = 'edge', assigned_config_hash = ?,
                          desired_config_hash = ? WHERE id = ?
                        """,
                        parameters -> parameters.text(hash.hex()).text(hash.hex()).uuid(id.uuid()));
        assertThat(hits).isEqualTo(1);
    }

    public Agent agent(AgentId id) {
        return store.find(id).orElseThrow();
    }

    public long agents() {
        return unwatched
                .one(
                        "SELECT count(*) AS agents FROM agents",
                        Jdbc.Binder.NONE,
                        row -> row.bigint("agents"))
                .orElseThrow();
    }

    /** Types of the events of an agent, the oldest first. */
    public List<String> eventTypes(AgentId id) {
        return AgentEvents.latest(store, id, MANY).reversed().stream()
                .map(AgentEvent::type)
                .toList();
    }

    /** The audit log, the oldest first. */
    public List<AuditEvent> audited() {
        return unwatched.list(
                """
                SELECT at, actor, action, target_type, target_id, result, details
                FROM audit_events ORDER BY id
                """,
                Jdbc.Binder.NONE,
                row ->
                        new AuditEvent(
                                row.instant("at"),
                                row.text("actor"),
                                row.text("action"),
                                row.text("target_type"),
                                row.text("target_id"),
                                row.text("result").equals("success"),
                                (Value.Mapping) Json.read(row.text("details"))));
    }

    public OpampConversation websocket() {
        return conversation(TOKEN, "192.0.2.1", OpampTransport.WEBSOCKET, new Sent());
    }

    public OpampConversation conversation(
            AgentAuthentication.Accepted credential,
            String address,
            OpampTransport transport,
            PushChannel channel) {
        return new OpampConversation(
                new Peer(credential, address, transport, Optional.empty()),
                transport == OpampTransport.HTTP ? Optional.empty() : Optional.of(channel),
                manager,
                mapper,
                clock);
    }

    /** A whole connection, with its socket open. */
    public OpampConnection connection(AgentAuthentication.Accepted credential, WebSocket socket) {
        OpampConnection connection =
                new OpampConnection(
                        new Peer(
                                credential,
                                "192.0.2.1",
                                OpampTransport.WEBSOCKET,
                                Optional.empty()),
                        channel ->
                                conversation(
                                        credential, "192.0.2.1", OpampTransport.WEBSOCKET, channel),
                        _ -> {},
                        _ -> {},
                        metrics,
                        PeerMemory.unlimited());
        connection.opened(socket);
        return connection;
    }

    /** Every row that agents have a part in, as JSON, without what the database numbers itself. */
    public List<String> rows() {
        return TABLES.stream().flatMap(table -> rows(table).stream()).toList();
    }

    private List<String> rows(String table) {
        return unwatched.list(
                """
                SELECT (to_jsonb(t) - 'used_at' - '%s')::text AS row FROM %s t ORDER BY 1
                """
                        .formatted(table.endsWith("events") ? "id" : "", table),
                Jdbc.Binder.NONE,
                row -> row.text("row"));
    }

    public static ServerToAgent answer(OpampConversation conversation, AgentToServer message) {
        return switch (conversation.receive(message)) {
            case OpampConversation.Reply.Answer(ServerToAgent answer) -> answer;
            case OpampConversation.Reply.Close(ServerToAgent _, String reason) ->
                    throw new AssertionError("closed: " + reason);
        };
    }

    @Override
    public void close() {
        pushes.close();
    }

    /** A channel that keeps what was pushed. */
    public static final class Sent implements PushChannel {
        public final List<ServerToAgent> messages = new ArrayList<>();
        public final List<Integer> closes = new CopyOnWriteArrayList<>();

        @Override
        public void send(ServerToAgent message) {
            messages.add(message);
        }

        @Override
        public void close(int code, String reason) {
            closes.add(code);
        }
    }

    private final class Authenticator implements AgentAuthenticator {
        @Override
        public AgentAuthentication authenticate(Optional<String> authorization, String client) {
            return TOKEN;
        }

        @Override
        public Set<UUID> ended(Set<UUID> tokens) {
            Set<UUID> ended = new HashSet<>(tokens);
            ended.retainAll(endedTokens);
            return ended;
        }
    }

    /** As another replica does it that takes the agent for gone. */
    public void forget(AgentId id) {
        int agents =
                unwatched.update(
                        "DELETE FROM agents WHERE id = ?",
                        parameters -> parameters.uuid(id.uuid()));
        assertThat(agents).isEqualTo(1);
    }
}
