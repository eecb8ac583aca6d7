package dev.myriarch.distribution.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.distribution.release.ChangeImpact.Group;
import dev.myriarch.distribution.release.ChangeImpact.Scope;
import dev.myriarch.distribution.release.Release.Change;
import dev.myriarch.distribution.release.Release.ChangeKind;
import dev.myriarch.platform.domain.AgentId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangeImpactTest {
    private static final AgentId SAMPLE =
            AgentId.parse("0198c7a0-0000-7000-8000-000000000001").orElseThrow();

    private static ChangeImpact.Impact impact(String component, Group... groups) {
        return new ChangeImpact(List.of(groups))
                .of(new Change(ChangeKind.BREAKING, component, "text", List.of(), "owner/name"));
    }

    private static Group group(String fleet, long agents, String... components) {
        return new Group(fleet, List.of(components), agents, SAMPLE);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    receiver/filelog           | receiver/file_log
                    receiver/file_log          | receiver/filelog
                    filelogreceiver            | receiver/file_log
                    receiver/icmpcheckreceiver | receiver/icmpcheck
                    exporter/otlp              | exporter/otlp_grpc
                    exporter/otlp_grpc         | exporter/otlp
                    otlpexporter               | exporter/otlp_grpc
                    processor/tailsampling     | processor/tail_sampling
                    deltatocumulative          | processor/deltatocumulative
                    pkg/ottl                   | processor/transform
                    pkg/stanza                 | receiver/filelog
                    internal/kafka             | exporter/kafka
                    receiver/a, receiver/otlp  | receiver/otlp
                    """)
    void namesOfTheSameComponentMeet(String changed, String used) {
        assertThat(impact(changed, group("edge", 7, used)).agents()).isEqualTo(7);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    receiver/otlp     | exporter/otlp      | COMPONENT
                    receiver/kafka    | exporter/kafka     | COMPONENT
                    pkg/ottl          | receiver/otlp      | COMPONENT
                    all               | receiver/otlp      | GENERAL
                    service/telemetry | receiver/otlp      | GENERAL
                    receiver          | receiver/otlp      | GENERAL
                    cmd/opampsupervisor | receiver/otlp    | TOOL
                    """)
    void othersDoNot(String changed, String used, Scope scope) {
        ChangeImpact.Impact impact = impact(changed, group("edge", 7, used));
        assertThat(impact.uses()).isEmpty();
        assertThat(impact.scope()).isEqualTo(scope);
    }

    @Test
    void aCollectorWithTwoOfTheComponentsCountsOnce() {
        ChangeImpact.Impact impact =
                impact(
                        "pkg/kafka",
                        group("edge", 2, "exporter/kafka", "receiver/kafka"),
                        group("edge", 3, "receiver/kafka"),
                        group("core", 4, "receiver/otlp"));
        assertThat(impact.agents()).isEqualTo(5);
        assertThat(impact.uses())
                .extracting(use -> use.fleet() + " " + use.component() + " " + use.agents())
                .containsExactly("edge receiver/kafka 5", "edge exporter/kafka 2");
    }
}
