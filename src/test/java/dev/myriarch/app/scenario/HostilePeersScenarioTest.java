package dev.myriarch.app.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.sun.management.UnixOperatingSystemMXBean;
import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.lib.proto.AgentConfigFile;
import dev.myriarch.lib.proto.AgentConfigMap;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.EffectiveConfig;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A server with 256 MiB of heap between ten thousand peers that mean no good and five hundred
 * agents that do. {@code MYRIARCH_TEST_HOSTILE_ROUNDS} makes it longer.
 */
class HostilePeersScenarioTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int HOSTILE = 10_000;
    private static final int AGENTS = 500;
    private static final int ROUNDS =
            Integer.parseInt(System.getenv().getOrDefault("MYRIARCH_TEST_HOSTILE_ROUNDS", "1"));

    /** For the agents, the JVM and its libraries. */
    private static final int OTHER_DESCRIPTORS = 1500;

    private static final String ACCEPTED = "myriarch_http_accepted_connections_total";
    private static final String SHOWN =
            "(myriarch_peer_memory|myriarch_http_[a-z]*_?connections|jvm_memory_used).*";

    private static final String UPGRADE =
            String.join(
                    "\r\n",
                    "Connection: Upgrade",
                    "Upgrade: websocket",
                    "Sec-WebSocket-Version: 13",
                    "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==",
                    "");
    private static final String JSON = "Content-Type: application/json\r\n";
    private static final String PROTOBUF = "Content-Type: application/x-protobuf\r\n";

    @TempDir private Path folder;

    /** As many as this process, and so the server, may open. */
    private static int hostile() {
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                && unix.getMaxFileDescriptorCount() < HOSTILE + OTHER_DESCRIPTORS) {
            int possible = (int) unix.getMaxFileDescriptorCount() - OTHER_DESCRIPTORS;
            System.out.println(
                    "HostilePeersScenarioTest: only %d hostile connections, because a process may open %d files (ulimit -n)"
                            .formatted(possible, unix.getMaxFileDescriptorCount()));
            return possible;
        }
        return HOSTILE;
    }

    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS) // for many rounds; each has its own limit
    void everyHeartbeatOfGoodAgentsIsAnswered() throws IOException {
        Map<String, String> settings =
                Map.of(
                        "MYRIARCH_OPAMP_CONNECT_RATE_LIMIT", "10000",
                        "MYRIARCH_OPAMP_CONNECT_RATE_PER_IP", "1000");
        try (DevServer server =
                        DevServer.start(
                                Path.of("examples/quickstart"),
                                folder.resolve("state"),
                                0,
                                settings);
                WellBehavedAgents agents =
                        new WellBehavedAgents(
                                URI.create("ws://127.0.0.1:" + server.port() + "/v1/opamp"),
                                server.enrollmentToken())) {
            for (int i = 0; i < AGENTS; i++) {
                agents.connect();
            }
            int sent = AGENTS;
            for (int round = 0; round < ROUNDS; round++) {
                sent = attack(server, agents, sent);
            }
            assertThat(agents.lost()).isZero();
            assertThat(server.process().process().isAlive()).isTrue();
        }
    }

    /** Returns how many messages of good agents were sent, and answered, by its end. */
    private static int attack(DevServer server, WellBehavedAgents agents, int before)
            throws IOException {
        int count = hostile();
        int sent = before;
        int rounds = 0;
        try (HostilePeers hostile = new HostilePeers(server.port())) {
            begin(hostile, server, count);
            boolean last = false;
            while (!last) {
                last = hostile.done();
                sent += agents.heartbeat();
                rounds++;
                int expected = sent;
                Await.until(
                        "an answer to each of " + expected + " messages; there are fewer",
                        LIMIT,
                        () -> agents.answers() >= expected);
            }
            agents.connect();
            sent++;
            int expected = sent;
            Await.until("a newcomer is answered", LIMIT, () -> agents.answers() >= expected);
            String metrics = metrics(server);
            System.out.println(
                    "HostilePeersScenarioTest: %d hostile connections, %d sent away while sending; %d rounds of heartbeats, %d messages answered\n%s"
                            .formatted(count, hostile.ended(), rounds, agents.answers(), metrics));
            assertThat(accepted(metrics)).isGreaterThanOrEqualTo(count);
            assertThat(agents.answers()).isEqualTo(expected);
        }
        return sent;
    }

    /** Lines that say how tight it was. */
    private static String metrics(DevServer server) throws IOException {
        try (InputStream in = server.url().resolve("/metrics").toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.matches(SHOWN))
                    .collect(Collectors.joining("\n"));
        }
    }

    private static double accepted(String metrics) {
        return metrics.lines()
                .filter(line -> line.startsWith(ACCEPTED))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.indexOf(' '))))
                .sum();
    }

    /** Each kind does what costs most of what it may do. */
    private static void begin(HostilePeers hostile, DevServer server, int count) {
        String agent = "Authorization: Bearer " + server.enrollmentToken() + "\r\n";
        String viewer = "Authorization: Bearer " + server.apiToken() + "\r\n";
        byte[] upgrade = HostilePeers.head("GET /v1/opamp", agent + UPGRADE);
        AgentId large = new AgentId(UuidV7.create(Instant.now()));
        int some = count / 100;
        // A large configuration, which people then ask for and do not read.
        hostile.attack(some / 4, List.of(upgrade, HostilePeers.message(configuration(large))));
        hostile.attack(
                some * 2,
                List.of(
                        HostilePeers.head(
                                "GET /api/v1/agents/" + large.uuid() + "/effective-config",
                                viewer)));
        hostile.attack(some * 3, List.of(HostilePeers.head("GET /openapi.yaml", "")));
        hostile.attack(
                some * 2,
                List.of(
                        HostilePeers.unfinished(
                                "POST /v1/opamp", agent + PROTOBUF, 4 << 20, 1 << 20)));
        hostile.attack(
                some * 10,
                List.of(HostilePeers.head("GET /", "X: " + "x".repeat(30_000) + "\r\nY: ")));
        hostile.attack(
                some * 30,
                List.of(HostilePeers.unfinished("POST /api/v1/auth/dev-login", JSON, 8192, 8191)));
        int rest = count - some / 4 - some * 47;
        hostile.attack(rest, List.of(upgrade, HostilePeers.fragment(64 << 10)));
    }

    private static byte[] configuration(AgentId agent) {
        StringBuilder text = new StringBuilder("receivers:\n  otlp:\n");
        for (int i = 0; i < 9000; i++) {
            text.append("    k%07d: \"%s\"\n".formatted(i, "v".repeat(80)));
        }
        byte[] body =
                AgentToServer.newBuilder()
                        .setInstanceUid(ByteString.copyFrom(agent.toBytes()))
                        .setCapabilities(1 | 4)
                        .setEffectiveConfig(
                                EffectiveConfig.newBuilder()
                                        .setConfigMap(
                                                AgentConfigMap.newBuilder()
                                                        .putConfigMap(
                                                                "",
                                                                AgentConfigFile.newBuilder()
                                                                        .setBody(
                                                                                ByteString
                                                                                        .copyFromUtf8(
                                                                                                text
                                                                                                        .toString()))
                                                                        .build())))
                        .build()
                        .toByteArray();
        byte[] framed = new byte[1 + body.length];
        System.arraycopy(body, 0, framed, 1, body.length);
        return framed;
    }
}
