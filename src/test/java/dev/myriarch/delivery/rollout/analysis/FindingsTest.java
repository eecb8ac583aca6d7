package dev.myriarch.delivery.rollout.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.decision.FindingTexts;
import dev.myriarch.delivery.rollout.senders.SenderFailure;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class FindingsTest {
    private static final List<CheckFinding> SENDERS =
            Findings.ofSenders(
                    List.of(
                            sender("payments", "pay-1"),
                            sender("payments", "pay-2"),
                            sender("web", "web-1")),
                    CheckFinding.Severity.PAUSE,
                    0);

    private static SenderFailure sender(String fleet, String host) {
        return new SenderFailure(
                fleet,
                new AgentId(new UUID(0, host.hashCode())),
                host,
                new ComponentSignal(
                        new ComponentRef(FlowComponentKind.EXPORTER, "otlp/vault"),
                        FlowSignal.LOGS),
                Instant.EPOCH,
                "tenant is unknown");
    }

    @Test
    void theTextsAndIdsOfSendersNameNothingOfTheirFleet() {
        assertThat(FindingTexts.list(SENDERS)).doesNotContain("pay", "web", "vault", "tenant");
        assertThat(SENDERS)
                .map(each -> each.subject().id())
                .hasSize(2)
                .doesNotHaveDuplicates()
                .allMatch(id -> id.matches("senders_failing:logs:[0-9a-f]{8}"));
    }

    @Test
    void aReaderGetsTheDetailsOfTheFleetsInScope() {
        assertThat(SENDERS)
                .map(each -> FindingTexts.withHosts(each.shownTo("payments"::equals)))
                .containsExactly(
                        "fleet payments, which sends to this one, began to drop logs at otlp/vault: tenant is unknown (on pay-1 and 1 more)",
                        "another fleet, which sends to this one, began to drop logs");
    }
}
