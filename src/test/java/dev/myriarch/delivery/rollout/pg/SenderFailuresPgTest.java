package dev.myriarch.delivery.rollout.pg;

import static dev.myriarch.fleet.dataflow.FlowReports.EXPORTER;
import static dev.myriarch.fleet.dataflow.FlowReports.at;
import static dev.myriarch.fleet.dataflow.FlowReports.cumulative;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.senders.SenderFailure;
import dev.myriarch.fleet.dataflow.AgentReport;
import dev.myriarch.fleet.dataflow.CollectorLogEntry;
import dev.myriarch.fleet.dataflow.LogsReport;
import dev.myriarch.fleet.dataflow.pg.ReportWriterPg;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.testing.TestDatabase;
import dev.myriarch.testing.TestRepository;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SenderFailuresPgTest {
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final String LISTENER =
            "receivers: {otlp: {protocols: {grpc: {endpoint: '0.0.0.0:%d'}}}}";
    private static final String EXPORTS = "exporters: {otlp: {endpoint: '%s'}}";

    private final Jdbc jdbc = DATABASE.database();
    private final AgentId gateway =
            agent(
                    "gateways",
                    "gw-1.example.com",
                    LISTENER.formatted(5317),
                    LISTENER.formatted(5317));

    @AfterAll
    static void close() {
        DATABASE.close();
    }

    @AfterEach
    void clear() {
        DATABASE.clear(List.of("agents", "rollouts"));
    }

    private String store(String insert, String config) {
        byte[] body = config.getBytes(StandardCharsets.UTF_8);
        String hash = ConfigHash.of(body).toString();
        jdbc.update(
                insert + " ON CONFLICT DO NOTHING",
                parameters -> parameters.text(hash).bytes(body));
        return hash;
    }

    private String rendered(String config) {
        return store(
                "INSERT INTO rendered_configs (hash, body, fleet, blueprint, revision, created_at, used_at) VALUES (?, ?, '', '', '', now(), now())",
                config);
    }

    private AgentId agent(String fleet, String host, String rendered, String effective) {
        UUID id = UUID.randomUUID();
        String desired = rendered(rendered);
        String reported =
                store(
                        "INSERT INTO effective_configs (hash, body, content_type, created_at, used_at) VALUES (?, ?, '', now(), now())",
                        effective);
        jdbc.update(
                """
                INSERT INTO agents (id, kind, fleet_name, host_name, desired_config_hash, effective_config_hash,
                  non_identifying, online, created_at, updated_at)
                VALUES (?, 'collector', ?, ?, ?, ?, '{"host.ip": ["127.0.0.1", "192.0.2.7"]}', true, now(), now())
                """,
                parameters ->
                        parameters.uuid(id).text(fleet).text(host).text(desired).text(reported));
        return new AgentId(id);
    }

    /** It begins to drop data at second 60. */
    private AgentId dropping(String fleet, String host, String rendered, String effective) {
        AgentId agent =
                agent(fleet, host, EXPORTS.formatted(rendered), EXPORTS.formatted(effective));
        CollectorLogEntry error =
                new CollectorLogEntry(
                        at(50), at(50), 1, true, Optional.of(EXPORTER.component()), "401");
        new ReportWriterPg(DATABASE.database())
                .write(
                        List.of(
                                new AgentReport(agent, "", at(30), cumulative(0, 30, 0, 300)),
                                new AgentReport(
                                        agent,
                                        "",
                                        at(50),
                                        new LogsReport(List.of(error), List.of())),
                                new AgentReport(agent, "", at(60), cumulative(0, 60, 0, 600))));
        return agent;
    }

    private void changed(AgentId agent, String from, long finished) {
        String before = rendered(from);
        jdbc.update(
                """
                WITH rollout AS (
                  INSERT INTO rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, policy, status, created_at, updated_at)
                  VALUES (gen_random_uuid(), 'config', '', '', '', 'gitops', '', '{}', 'completed', now(), now()) RETURNING id)
                INSERT INTO rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status,
                  created_at, started_at, finished_at, updated_at)
                SELECT id, ?, 0, '', ?, '', 'succeeded', now(), ?, ?, now() FROM rollout
                """,
                parameters ->
                        parameters
                                .uuid(agent.uuid())
                                .text(before)
                                .instant(at(finished - 5))
                                .instant(at(finished)));
    }

    private List<SenderFailure> find(String declared, long since) {
        TestRepository repository =
                TestRepository.empty()
                        .blueprint("b", TestRepository.MINIMAL_CONFIG)
                        .object(
                                "Fleet",
                                "web",
                                "blueprint: b\nselector: {matchAttributes: {role: web}}\n")
                        .object(
                                "Fleet",
                                "gateways",
                                "blueprint: b\nselector: {matchAttributes: {role: gw}}\nrollout: {senders: [%s]}\n"
                                        .formatted(declared));
        return new SenderFailuresPg(jdbc, () -> Optional.of(repository.snapshot()))
                .find("gateways", List.of(gateway), at(since));
    }

    @Test
    void findsSendersByTheirEffectiveOrElseRenderedEndpoint() {
        AgentId byName = dropping("web", "name", "${env:GATEWAY}", "gw-1:5317");
        dropping("web", "address", "192.0.2.7:5317", "");
        dropping("web", "overridden", "${env:GATEWAY:-gw-1:5317}", "gw-2:5317");
        dropping("web", "other port", "gw-1:9000", "gw-1:9000");
        dropping("web", "local", "localhost:5317", "localhost:5317");
        dropping("gateways", "same fleet", "gw-1:5317", "gw-1:5317");
        assertThat(find("", 60))
                .contains(new SenderFailure("web", byName, "name", EXPORTER, at(60), "401"))
                .map(SenderFailure::host)
                .containsExactlyInAnyOrder("name", "address");
        assertThat(find("", 61)).isEmpty();
    }

    @Test
    void findsSendersOfAListenerThatTheChangeMoved() {
        dropping("web", "web-1", "gw-1:4317", "gw-1:4317");
        assertThat(find("", 40)).isEmpty();
        changed(gateway, LISTENER.formatted(4317), 45);
        assertThat(find("", 40)).hasSize(1);
    }

    @Test
    void findsDeclaredSendersBehindALoadBalancer() {
        dropping("web", "web-1", "balancer:443", "balancer:443");
        dropping("db", "db-1", "balancer:443", "balancer:443");
        assertThat(find("", 40)).isEmpty();
        assertThat(find("web", 40)).map(SenderFailure::host).containsExactly("web-1");
    }

    @Test
    void findsASenderThatWasChangedAfterItBeganToDrop() {
        changed(dropping("web", "changed later", "gw-1:5317", ""), "{}", 600);
        assertThat(find("web", 40)).map(SenderFailure::host).containsExactly("changed later");
    }

    @Test
    void leavesOutSendersThatAreOfflineOrWereChangedThemselves() {
        changed(dropping("web", "changed", "gw-1:5317", ""), "{}", 50);
        changed(dropping("web", "changed earlier", "gw-1:5317", ""), "{}", 30);
        AgentId offline = dropping("web", "offline", "gw-1:5317", "");
        jdbc.update(
                "UPDATE agents SET online = false WHERE id = ?",
                parameters -> parameters.uuid(offline.uuid()));
        assertThat(find("web", 40)).map(SenderFailure::host).containsExactly("changed earlier");
    }
}
