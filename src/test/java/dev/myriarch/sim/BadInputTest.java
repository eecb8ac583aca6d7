package dev.myriarch.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.base.GracefulShutdown;
import dev.myriarch.testing.HelpOptions;
import dev.myriarch.testing.LogCapture;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** One clear line for each mistake of a person, however many agents meet it. */
class BadInputTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    run --server localhost:8080        | must start with ws, wss, http or https: write ws://HOST:PORT/v1/opamp
                    run --server ws:///v1/opamp        | --server must have a host
                    run --server ws://a:b@host/        | --server must have a host and no user
                    run --profile mxied                | quickstart
                    run --duration soon                | --duration soon is not a valid duration: try 30s or 10m
                    run --output xml                   | --output xml: must be text or json
                    run --ca-file missing.pem          | --ca-file
                    torture --server http://localhost/ | torture requires WebSocket
                    torture --server ws://127.0.0.1:1/ | no response from ws://127.0.0.1:1/
                    """)
    void aWrongOptionIsToldInOneLine(String command, String expected) {
        StringWriter errors = new StringWriter();
        CommandLine line =
                MyriarchSim.commandLine(new GracefulShutdown(Duration.ZERO))
                        .setErr(new PrintWriter(errors));

        assertThat(line.execute(command.split(" "))).isEqualTo(1);

        assertThat(errors.toString().lines())
                .singleElement()
                .asString()
                .startsWith("myriarch-sim: ")
                .contains(expected);
    }

    @Test
    void everyCommandHasHelp() {
        assertThat(
                        HelpOptions.missing(
                                MyriarchSim.commandLine(new GracefulShutdown(Duration.ZERO))))
                .isEmpty();
    }

    @Test
    void moreAgentsThanOpenFilesNamesTheLimitAndTheCommandThatRaisesIt() {
        assertThatThrownBy(() -> FileLimit.check(30_000, 20_000))
                .isInstanceOf(SimException.class)
                .hasMessageContaining("20000")
                .hasMessageContaining("ulimit -Hn 30200")
                .hasMessageContaining("at most 19800");
        FileLimit.check(19_800, 20_000);
    }

    @Test
    void aWebPageInPlaceOfOpampEndsTheRunWithThePath() {
        List<String> hopeless = new ArrayList<>();

        new ConnectionEventLog(InstantSource.system(), hopeless::add).refused(200);

        assertThat(hopeless).singleElement().asString().contains("web page", "/v1/opamp");
    }

    @Test
    void whatHappensToEveryAgentIsToldOnce() {
        try (LogCapture log = LogCapture.of("dev.myriarch.sim")) {
            ConnectionEventLog notices = new ConnectionEventLog(InstantSource.system(), _ -> {});
            notices.answered();
            for (int agent = 0; agent < 30_000; agent++) {
                notices.refused(401);
                notices.unreachable("connection refused");
            }
            notices.answered();

            // The logger is shared with simulators that other tests have just stopped.
            assertThat(log.lines().stream().filter(line -> !line.contains("127.0.0.1")).toList())
                    .isEqualTo(
                            List.of(
                                    "WARNING " + ConnectionEventLog.refusal(401),
                                    "WARNING the server is not responding; agents will keep retrying: connection refused",
                                    "INFO the server is responding again"));
        }
    }
}
