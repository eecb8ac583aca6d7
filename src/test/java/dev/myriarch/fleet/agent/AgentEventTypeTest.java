package dev.myriarch.fleet.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.Severity;
import dev.myriarch.testing.GoldenFiles;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class AgentEventTypeTest {
    private static final AgentId AGENT = new AgentId(new UUID(7, 1));

    @Test
    void anEventHasASeverityOfItsType() {
        assertThat(
                        AgentEventType.HEALTH_CHANGED
                                .event(
                                        AGENT,
                                        Instant.EPOCH,
                                        Severity.WARNING,
                                        "unhealthy",
                                        Map.of())
                                .severity())
                .isEqualTo("warning");
        assertThatThrownBy(() ->
                        AgentEventType.HEALTH_CHANGED.event(
                                AGENT, Instant.EPOCH, Severity.ERROR, "unhealthy", Map.of()))
                .hasMessage("health_changed cannot be error");
        assertThatThrownBy(() ->
                        AgentEventType.HEALTH_CHANGED.event(
                                AGENT, Instant.EPOCH, "unhealthy", Map.of()))
                .hasMessageContaining("say which severity");
    }

    @Test
    void theReferencePageIsMadeFromTheTypes() {
        StringBuilder page =
                new StringBuilder(
                        """
                        # Events of agents

                        What the page of an agent tells, and `GET /api/v1/agents/{id}/events`. The types are
                        stable; a newer version may know more of them.

                        <!-- Made from AgentEventType by AgentEventTypeTest with -Dgolden.update=true; edit there. -->

                        | Type | Severity | Meaning |
                        | --- | --- | --- |
                        """);
        for (AgentEventType type : AgentEventType.values()) {
            page.append(
                    "| `%s` | %s | %s |\n"
                            .formatted(
                                    type.text(),
                                    type.severities().stream()
                                            .map(Severity::text)
                                            .collect(Collectors.joining(" or ")),
                                    type.meaning()));
        }
        GoldenFiles.checkFile(Path.of("docs/reference/agent-events.md"), page.toString());
    }
}
