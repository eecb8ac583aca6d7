package dev.myriarch.fleet.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.json.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ShortCauseTest {
    @Test
    void anUnknownComponentIsNamedWithoutWhatLedThere() {
        String message =
                """
                failed to get config: cannot unmarshal the configuration: decoding failed due to the following error(s):

                'receivers' unknown type: "hostmetrics" for id: "hostmetrics" (valid values: [otlp \
                filelog]): Agent exited unexpectedly with exit code 1 while applying configuration\
                """;

        assertThat(ShortCause.of(message)).isEqualTo("unknown receiver type hostmetrics");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "invalid configuration: service::pipelines: no pipelines"
                        + "|service::pipelines: no pipelines",
                "Error: cannot start pipelines: listen tcp: address already in use; Agent process"
                        + " exited unexpectedly, exit code=1"
                        + "|listen tcp: address already in use",
                "Agent exited unexpectedly with exit code 1|Agent exited unexpectedly with exit code 1",
                "port 4317 is in use: Agent process PID=23707 exited unexpectedly, exit code=1. Will"
                        + " restart in a bit...|port 4317 is in use",
                "Agent process PID=23707 exited unexpectedly, exit code=1. Will restart in a bit..."
                        + "|Agent process exited unexpectedly, exit code=1",
                "rpc error: code = Unavailable desc = connection refused|connection refused",
                "rpc error: code = Unavailable desc = connection error: desc = \"transport: Error"
                        + " while dialing: dial tcp 10.0.0.7:4317: connect: connection refused\""
                        + "|dial tcp 10.0.0.7:4317: connect: connection refused",
                "not retryable error: Permanent error: rpc error: code = Unauthenticated desc ="
                        + " bad key $1|bad key $1",
                "export: rpc error: code = PermissionDenied desc = |export: PermissionDenied",
                "listen tcp 10.1.2.3:4317: bind: address already in use|listen tcp :4317: bind: address already in use",
                "listen tcp [fd00::7]:4317: bind: address already in use|listen tcp :4317: bind: address already in use",
                "read tcp 10.1.2.3:50412->10.0.0.7:4317: i/o timeout|read tcp 10.0.0.7:4317: i/o timeout",
                "error: |error:",
                "no space left|no space left",
            })
    void theUsefulPartStays(String message, String cause) {
        assertThat(ShortCause.of(message)).isEqualTo(cause);
    }

    @Test
    void whateverIsSaidIsShortAndOneLine() {
        assertThat(ShortCause.of("")).isEmpty();
        assertThat(ShortCause.of("a\n\tb")).isEqualTo("a b");
        assertThat(ShortCause.of("(valid values: [".repeat(100_000))).hasSizeLessThanOrEqualTo(240);
    }

    @Test
    void longErrorKeepsItsEnd() {
        assertThat(ShortCause.of("exporters::otlp: " + "step: ".repeat(2000) + "permission denied"))
                .hasSize(240)
                .startsWith("exporters::otlp")
                .endsWith("permission denied");
    }

    @Test
    void errorsOfSeveralComponentsGroupInAnyOrder() {
        assertThat(
                        ShortCause.of(
                                "Error: invalid configuration: receivers::a: x\nexporters::b: y\n"))
                .isEqualTo(
                        ShortCause.of(
                                "Error: invalid configuration: exporters::b: y\nreceivers::a: x\n"))
                .isEqualTo("exporters::b: y; receivers::a: x");
    }

    @Test
    void aStartIsNamedOnlyWhereNothingSaysMore() {
        String starting =
                """
                {"healthy":false,"status":"StatusStarting","components":{"extensions":{"healthy":false,
                "status":"StatusStarting","components":{"extension:opamp":{"healthy":false,
                "status":"StatusStarting"}}},"pipeline:logs":{"healthy":false,"components":{
                "exporter:otlp":{"healthy":false,"status":"%s"}}}}}
                """;

        assertThat(ShortCause.ofHealth(Json.read(starting.formatted("StatusStarting"))))
                .isEqualTo("starting");
        assertThat(ShortCause.ofHealth(Json.read(starting.formatted("StatusRecoverableError"))))
                .isEqualTo("exporter:otlp: StatusRecoverableError");
    }

    @Test
    void aHealthyAgentHasNoCause() {
        assertThat(ShortCause.ofHealth(Json.read("{\"healthy\":true,\"lastError\":\"old\"}")))
                .isEmpty();
        assertThat(ShortCause.ofHealth(Json.read("[1]"))).isEmpty();
    }
}
