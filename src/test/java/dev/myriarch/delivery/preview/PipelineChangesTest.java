package dev.myriarch.delivery.preview;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.RolloutStore.RefChange;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.platform.domain.AgentId;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class PipelineChangesTest {
    private static final String CONFIG =
            """
            receivers: {otlp: {protocols: {grpc: {endpoint: "HOST:4317"}}}}
            service: {pipelines: {logs: {receivers: [otlp], exporters: [otlp]}}}
            """;

    @Test
    void hostsWithTheirOwnAddressesShareOneEntryAndUnknownOnesAreCounted() {
        Map<Character, String> hosts = Map.of('a', "10.0.0.1", 'b', "10.0.0.2", 'f', "localhost");

        PipelineChanges found =
                PipelineChanges.of(
                        List.of(change("a", 1), change("b", 2), change("c", 4)),
                        hash ->
                                Optional.ofNullable(hosts.get(hash.hex().charAt(0)))
                                        .map(host ->
                                                CONFIG.replace("HOST", host)
                                                        .getBytes(StandardCharsets.UTF_8)),
                        Map.of());

        assertThat(found.changes())
                .extracting(each -> each.agents() + ": " + each.change().text())
                .containsExactly(
                        "3: the receiver otlp no longer listens for grpc on port 4317 of its earlier address, which can lock senders out");
        assertThat(found.unchecked()).isEqualTo(4);
    }

    @Test
    void bracketsAroundTheSameAddressLockNoSenderOut() {
        PipelineChanges found =
                PipelineChanges.of(
                        List.of(change("a", 1)),
                        hash ->
                                Optional.of(
                                        CONFIG.replace(
                                                        "HOST",
                                                        hash.hex().startsWith("a")
                                                                ? "${env:POD_IP}"
                                                                : "[${env:POD_IP}]")
                                                .getBytes(StandardCharsets.UTF_8)),
                        Map.of());

        assertThat(found.unchecked()).isZero();
        assertThat(found.changes())
                .noneMatch(each -> each.change().text().contains("no longer listens"));
    }

    private static RefChange change(String from, int agents) {
        return new RefChange(
                new RolloutTarget.Refs(from.repeat(64), "f".repeat(64)),
                agents,
                new AgentId(new UUID(0, agents)));
    }
}
