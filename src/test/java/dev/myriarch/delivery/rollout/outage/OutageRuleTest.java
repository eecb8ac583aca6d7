package dev.myriarch.delivery.rollout.outage;

import static dev.myriarch.fleet.dataflow.FlowReports.EXPORTER;
import static dev.myriarch.fleet.dataflow.FlowReports.at;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.delivery.rollout.graph.Topology;
import dev.myriarch.delivery.rollout.senders.ConfiguredEndpoints;
import dev.myriarch.fleet.dataflow.ComponentError;
import dev.myriarch.fleet.dataflow.CurrentFlow;
import dev.myriarch.fleet.dataflow.Dropping;
import dev.myriarch.fleet.dataflow.ErrorCause;
import dev.myriarch.fleet.dataflow.FlowReports;
import dev.myriarch.fleet.dataflow.Outage;
import dev.myriarch.lib.redaction.ConfigText;
import dev.myriarch.platform.domain.AgentId;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A fleet's name says what is known about it. */
class OutageRuleTest {
    private static final AgentId AGENT = new AgentId(new UUID(0, 1));

    private static final class ByName implements OutageRule.Evidence {
        @Override
        public int onlineAgents(String fleet) {
            return fleet.equals("large") ? 100 : 1;
        }

        @Override
        public boolean isUnchanged(ExportFailure failure) {
            return !failure.fleet().startsWith("changed");
        }

        @Override
        public boolean hasDelivered(ExportFailure failure) {
            return !failure.fleet().equals("never-worked");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "control, 30, true",
        "control, -3600, false",
        "control, 600, false",
        "changed-too, 0, false",
        "never-worked, 0, false",
        "large, 0, false"
    })
    void needsAnUnchangedFleetThatFailedAtTheSameTime(String fleet, int since, boolean isOutage) {
        assertThat(
                        find(Optional.empty(), 700, failure("changed", 0), failure(fleet, since))
                                .isPresent())
                .isEqualTo(isOutage);
    }

    @Test
    void keepsItsStartAndEndsWithItsControlGroup() {
        Optional<Outage> first =
                find(
                        Optional.empty(),
                        30,
                        failure("changed", 10),
                        failure("control", 20),
                        failure("chronic", -900));
        assertThat(first.orElseThrow().fleets()).containsExactly("changed", "control");
        Optional<Outage> next =
                find(
                        first,
                        60,
                        failure("changed", 10),
                        failure("control", 20),
                        failure("changed-too", 0));
        assertThat(next.map(Outage::since)).contains(at(10));
        assertThat(
                        find(next, 900, failure("control", 20), failure("changed-too", 0))
                                .map(Outage::since))
                .as("after an outage of the server")
                .contains(at(10));
        assertThat(
                        find(next, 900, failure("control", 800), failure("changed", 800))
                                .map(Outage::since))
                .as("a new outage")
                .contains(at(800));
        assertThat(find(next, 149, failure("changed", 10), failure("changed-too", 0))).isPresent();
        assertThat(find(next, 150, failure("changed", 10), failure("changed-too", 0))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "https://user:pw@backend.test/key?token=1, HTTP Status Code 503, backend.test:443",
        "backend.test:4317, connection refused, backend.test:4317",
        "https://backend.test, HTTP Status Code 401, ''",
        "https://backend.test, Partial success response, ''",
        "https://backend.test, Exporting failed. Dropping data. failed to index document: a, ''",
        "https://backend.test, '', ''",
        "https://user:12/34@backend.test, timeout, endpoint #0d24",
        "https://s3cret.backend.test, timeout, endpoint #d9d5",
        "${env:GATEWAY}, timeout, ${env:GATEWAY}",
        "https://user:pw@${env:HOST}/key, timeout, ${env:HOST} #febe",
        "localhost:4317, timeout, localhost:4317",
        "127.0.0.1:4317, timeout, localhost:4317",
        "${env:GATEWAY:-backend.test:4317}, timeout, ${env:GATEWAY} #a54e"
    })
    void anUnavailableEndpointIsADestinationWhoseNameHasNoSecret(
            String endpoint, String error, String expected) {
        CurrentFlow flow =
                new CurrentFlow(
                        AGENT,
                        "host",
                        "f",
                        FlowReports.cumulative(0, 1, 0, 5).counts(),
                        Map.of(EXPORTER.component(), new ComponentError(AGENT, at(0), error)),
                        Optional.of(
                                new Dropping(
                                        at(0), EXPORTER, Dropping.Reason.EXPORT_FAILED, false)),
                        Optional.empty());
        ConfiguredEndpoints endpoints =
                ConfiguredEndpoints.named(
                        ConfigText.parse("exporters: {otlp: {endpoint: '%s'}}".formatted(endpoint))
                                .orElseThrow(),
                        text -> text.replace("s3cret", "*"));
        assertThat(ExportFailure.of(flow, endpoints).map(ExportFailure::destination).orElse(""))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "[otlp, file_log] | [otlp] | true",
                "other: 1 | other: 2 | true",
                "timeout: 1s | timeout: 2s | false",
                "token: a | token: b | false",
                "[batch] | [] | false",
                "file_log] | file_log, journald] | false"
            })
    void aControlGroupMayHaveChangesThatCannotBreakTheExporter(
            String from, String to, boolean isKept) {
        String config =
                """
                extensions: {bearer: {token: a}}
                exporters: {otlp: {timeout: 1s, auth: {authenticator: bearer}}, otlp/b: {other: 1}}
                service: {pipelines: {logs: {receivers: [otlp, file_log], processors: [batch], exporters: [otlp, otlp/b]}}}
                """;
        assertThat(
                        Topology.keepsPathTo(
                                Set.of(EXPORTER),
                                config.getBytes(StandardCharsets.UTF_8),
                                config.replace(from, to).getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(isKept);
    }

    @ParameterizedTest
    @CsvSource({
        "HTTP Status Code 401, false",
        "HTTP Status Code 422, false",
        "rpc error: code = Unauthenticated desc = no, false",
        "HTTP Status Code 429, true",
        "HTTP Status Code 503, true",
        "dial tcp backend.test:443: connection refused, true"
    })
    void aFindingIsRetryableUnlessItQuotesARejection(String error, boolean isRetryable) {
        CheckFinding finding =
                CheckFinding.of(
                        Subject.of(FindingCode.EXPORTS_FAIL, EXPORTER),
                        CheckFinding.Severity.REGRESSION,
                        "otlp: " + ErrorCause.of(error) + ", 100% of logs dropped",
                        new CheckFinding.Extent(0, at(0), 1, List.of()));
        assertThat(finding.isRetryableExport()).isEqualTo(isRetryable);
    }

    private static Optional<Outage> find(
            Optional<Outage> previous, int now, ExportFailure... failures) {
        return new OutageRule(previous, new ByName(), at(now))
                .find(List.of(failures))
                .map(OutageRule.Found::outage);
    }

    private static ExportFailure failure(String fleet, int since) {
        return new ExportFailure(
                AGENT,
                fleet,
                "backend.test:443",
                Set.of(EXPORTER),
                at(since),
                true,
                Optional.empty(),
                "");
    }
}
