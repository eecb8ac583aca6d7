package dev.myriarch.delivery.temporary;

import static dev.myriarch.testing.AgentMessages.attribute;

import com.google.protobuf.ByteString;
import dev.myriarch.delivery.opamp.SessionHarness;
import dev.myriarch.delivery.opamp.session.OpampConversation;
import dev.myriarch.delivery.opamp.wire.OpampTransport;
import dev.myriarch.delivery.temporary.TemporaryChangePlanner.Request;
import dev.myriarch.delivery.temporary.otlp.RecordsEndpoint;
import dev.myriarch.delivery.temporary.pg.TemporaryChangeStorePg;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.FlowSample;
import dev.myriarch.fleet.dataflow.FlowStore;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.proto.AgentConfigFile;
import dev.myriarch.lib.proto.AgentConfigMap;
import dev.myriarch.lib.proto.AgentDescription;
import dev.myriarch.lib.proto.AgentRemoteConfig;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.AvailableComponents;
import dev.myriarch.lib.proto.ComponentDetails;
import dev.myriarch.lib.proto.EffectiveConfig;
import dev.myriarch.lib.proto.RemoteConfigStatus;
import dev.myriarch.lib.proto.RemoteConfigStatuses;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.domain.Role;
import dev.myriarch.testing.AgentMessages;
import dev.myriarch.testing.TestDatabase;
import dev.myriarch.testing.TestRepository;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/** A polling collector that runs its desired configuration, and the server's side of its taps. */
final class TemporaryChangeFixture implements AutoCloseable {
    static final AgentId AGENT = new AgentId(new UUID(7, 7));
    static final Principal ADMIN = new Principal("user:1", "Admin", Rights.everywhere(Role.ADMIN));
    static final String ALL = "{tap: true, tapBeforeProcessors: true, debugLog: true}";
    static final Probe TAP = new Probe.Tap("logs/app", false);
    static final Probe DEBUG = new Probe.DebugLog();

    static final String CONFIG =
            """
            receivers: {otlp: {protocols: {http: {endpoint: "localhost:4318"}}}}
            exporters: {otlp_http/backend: {endpoint: "http://backend.example.com"}}
            service: {pipelines: {logs/app: {receivers: [otlp], exporters: [otlp_http/backend]}}}
            """;

    final SessionHarness harness;
    final ConfigHash base;
    final TemporaryChangeReports reports;
    final TemporaryChanges changes;
    List<FlowSample> history = List.of();

    private final TestDatabase database;
    private final OpampConversation conversation;
    private Snapshot snapshot = snapshot(ALL, "{}");
    private long sequence;

    TemporaryChangeFixture(TestDatabase database) {
        this.database = database;
        harness = new SessionHarness(database);
        base = harness.render(CONFIG);
        harness.desired = Optional.of(base);
        reports = TemporaryChangeStorePg.reports(database.database(), harness.bus);
        changes = replica();
        conversation =
                harness.conversation(
                        SessionHarness.TOKEN,
                        "192.0.2.1",
                        OpampTransport.HTTP,
                        new SessionHarness.Sent());
        AgentRemoteConfig first = send(TemporaryChangeFixture::describe).orElseThrow();
        apply(first);
    }

    /** Shares no temporary change with the others except through the database. */
    TemporaryChanges replica() {
        TemporaryChangeReports own =
                TemporaryChangeStorePg.reports(database.database(), harness.bus);
        return new TemporaryChanges(
                new TemporaryChangePlanner(
                        harness.store,
                        new RestartGuard(
                                own.store(),
                                flows(),
                                hash -> Optional.ofNullable(harness.rendered.get(hash)),
                                () -> Optional.of("incident").filter(_ -> harness.readOnly),
                                "UTC")),
                own.writer(),
                () -> Optional.of(snapshot),
                RecordsEndpoint::newToken,
                harness.clock);
    }

    /** Only {@link FlowStore#find} is asked. */
    private FlowStore flows() {
        return (FlowStore)
                Proxy.newProxyInstance(
                        FlowStore.class.getClassLoader(),
                        new Class<?>[] {FlowStore.class},
                        (_, _, _) ->
                                Map.of(AGENT, new AgentFlow(history, Map.of(), Optional.empty())));
    }

    private static void describe(AgentToServer.Builder message) {
        AvailableComponents.Builder components =
                AvailableComponents.newBuilder().setHash(ByteString.copyFromUtf8("set"));
        Map.of(
                        "connectors", List.of("forward"),
                        "processors", List.of("filter"),
                        "exporters", List.of("otlp_http"))
                .forEach((kind, types) -> {
                    ComponentDetails.Builder details = ComponentDetails.newBuilder();
                    types.forEach(type ->
                            details.putSubComponentMap(
                                    type, ComponentDetails.getDefaultInstance()));
                    components.putComponents(kind, details.build());
                });
        message.setAvailableComponents(components)
                .setAgentDescription(
                        AgentDescription.newBuilder()
                                .addIdentifyingAttributes(
                                        attribute("service.name", "otelcol-contrib"))
                                .addNonIdentifyingAttributes(attribute("host.name", "edge-1")));
    }

    void redescribe(String version, long capabilities) {
        send(message -> {
            describe(message);
            message.setCapabilities(capabilities)
                    .getAgentDescriptionBuilder()
                    .addIdentifyingAttributes(attribute("service.version", version));
        });
    }

    void commit(String temporaryChanges, String policy) {
        snapshot = snapshot(temporaryChanges, policy);
    }

    /**
     * Lets operators start everything, in a boundary whose processor the agent does not run yet.
     */
    void requireProcessor(String signal) {
        snapshot =
                TestRepository.empty()
                        .blueprint(
                                "edge",
                                CONFIG.replace("[otlp],", "[otlp], processors: [redaction],")
                                        + "processors: {redaction: {}}")
                        .object(
                                "Boundary",
                                "team",
                                "{directory: team, agents: {}, requiredProcessors: [{id: redaction, blueprint: edge, signals: [%s]}]}"
                                        .formatted(signal))
                        .file(
                                "team/fleet.yaml",
                                """
                                apiVersion: myriarch.dev/v1alpha1
                                kind: Fleet
                                metadata: {name: edge}
                                spec:
                                  blueprint: edge
                                  temporaryChanges: {tap: true, tapBeforeProcessors: true, debugLog: true, role: operator}
                                """)
                        .snapshot();
    }

    /** The agent's assignment keeps the old name, as it does until the leader has evaluated it. */
    void renameFleet(String temporaryChanges, String policy) {
        snapshot = snapshot("renamed", temporaryChanges, policy);
    }

    private static Snapshot snapshot(String temporaryChanges, String policy) {
        return snapshot("edge", temporaryChanges, policy);
    }

    private static Snapshot snapshot(String fleet, String temporaryChanges, String policy) {
        return TestRepository.empty()
                .blueprint("edge", CONFIG)
                .object("RolloutPolicy", "default", policy)
                .object(
                        "Fleet",
                        fleet,
                        "{selector: {matchAttributes: {host.name: edge-1}}, blueprint: edge, temporaryChanges: %s}"
                                .formatted(temporaryChanges))
                .snapshot();
    }

    Agent agent() {
        return harness.agent(AGENT);
    }

    static Request request(Probe probe, boolean force) {
        return new Request(probe, Duration.ofMinutes(1), 3, Optional.empty(), force, "");
    }

    Optional<Obstacle> obstacle(Principal caller, Probe probe) {
        return changes.plan(agent(), caller, request(probe, false)).obstacle();
    }

    TemporaryChange start(Probe probe) {
        return changes.start(agent(), ADMIN, request(probe, false));
    }

    /** Starts a change that the collector applies. */
    TemporaryChange activate(Probe probe) {
        TemporaryChange change = start(probe);
        apply(poll().orElseThrow());
        return stored(change);
    }

    TemporaryChange stored(TemporaryChange change) {
        return reports.store().find(change.id()).orElseThrow();
    }

    /** Time passes, and the leader runs. */
    void after(Duration time) {
        harness.clock.advance(time);
        changes.reconcile();
    }

    /** What the agent is offered. */
    Optional<AgentRemoteConfig> poll() {
        return send(_ -> {});
    }

    void apply(AgentRemoteConfig offer) {
        report(offer, RemoteConfigStatuses.RemoteConfigStatuses_APPLYING, "");
        runs(offer);
        report(offer, RemoteConfigStatuses.RemoteConfigStatuses_APPLIED, "");
    }

    /** The agent reports it as its effective configuration. */
    void runs(AgentRemoteConfig offer) {
        send(message ->
                message.setEffectiveConfig(
                        EffectiveConfig.newBuilder()
                                .setConfigMap(
                                        AgentConfigMap.newBuilder()
                                                .putConfigMap(
                                                        "",
                                                        AgentConfigFile.newBuilder()
                                                                .setBody(
                                                                        ByteString.copyFromUtf8(
                                                                                text(offer)))
                                                                .build()))));
    }

    Optional<AgentRemoteConfig> report(
            AgentRemoteConfig offer, RemoteConfigStatuses status, String error) {
        return send(message ->
                message.setRemoteConfigStatus(
                        RemoteConfigStatus.newBuilder()
                                .setLastRemoteConfigHash(offer.getConfigHash())
                                .setStatus(status)
                                .setErrorMessage(error)));
    }

    static String text(AgentRemoteConfig offer) {
        return offer.getConfig()
                .getConfigMapMap()
                .values()
                .iterator()
                .next()
                .getBody()
                .toStringUtf8();
    }

    /** The server reads the agent again first, as it does after each event about it. */
    private Optional<AgentRemoteConfig> send(Consumer<AgentToServer.Builder> reports) {
        harness.sessions.find(AGENT).ifPresent(session -> session.wantRefresh());
        AgentToServer.Builder message = AgentMessages.of(AGENT, sequence++);
        reports.accept(message);
        return Optional.of(SessionHarness.answer(conversation, message.build()))
                .filter(ServerToAgent::hasRemoteConfig)
                .map(ServerToAgent::getRemoteConfig);
    }

    @Override
    public void close() {
        harness.close();
    }
}
