package dev.myriarch.delivery.rollout.io;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.CheckReply;
import dev.myriarch.fleet.gitops.model.CheckQuery;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.PrometheusServer;
import dev.myriarch.lib.http.net.Cidr;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.FailureLogs;
import dev.myriarch.testing.ListenPorts;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.Skip;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real Prometheus, which looks at itself under the names of three hosts. */
final class PrometheusScenarioTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String ODD = "o'neil\"|.*\\";

    @TempDir private Path folder;

    @Test
    void itUnderstandsTheQuestions() throws IOException {
        Path program = Skip.unlessInstalled("prometheus", getClass());
        int port = ListenPorts.next();
        Path config =
                Files.writeString(
                        folder.resolve("prometheus.yml"),
                        """
                        scrape_configs:
                          - job_name: self
                            scrape_interval: 1s
                            static_configs:
                              - {targets: ["127.0.0.1:%1$d"], labels: {host: web-1.example}}
                              - {targets: ["127.0.0.1:%1$d"], labels: {host: web-1-example}}
                              - {targets: ["127.0.0.1:%1$d"], labels: {host: 'o''neil"|.*\\'}}
                        """
                                .formatted(port));
        List<String> command =
                List.of(
                        program.toString(),
                        "--config.file=" + config,
                        "--storage.tsdb.path=" + folder.resolve("data"),
                        "--web.listen-address=127.0.0.1:" + port);
        try (ProcessUnderTest _ =
                FailureLogs.add("prometheus", ProcessUnderTest.start(command, folder, Map.of()))) {
            Asker asker = new Asker(port);
            Await.until(
                    "three hosts are up",
                    LIMIT,
                    () -> asker.ask("sum(up)").equals(new CheckReply.Measured(3, "")));

            CheckQuery query =
                    new CheckQuery(
                            "sum(up{host=~\"[[ hosts ]]\"}) + 0 * sum(up{host=~'[[ others ]]'})");
            assertThat(asker.ask(query.with(List.of("web-1.example"), List.of(ODD))))
                    .as("a dot is a dot, and odd names are names")
                    .isEqualTo(new CheckReply.Measured(1, ""));
            assertThat(
                            asker.ask(
                                    new CheckQuery("sum(up{host=~'[[ hosts ]]'})")
                                            .with(List.of(), List.of())))
                    .as("nobody is not everybody")
                    .isInstanceOf(CheckReply.Nothing.class);
            assertThat(asker.ask("sum(up)", Instant.now().minus(Duration.ofHours(1))))
                    .isInstanceOf(CheckReply.Nothing.class);
            assertThat(((CheckReply.Trouble) asker.ask("up")).text())
                    .isEqualTo("the query returned 3 series; wrap it in sum, max or avg");
            assertThat(((CheckReply.Trouble) asker.ask("sum(up")).text())
                    .startsWith("127.0.0.1 returned 400: ")
                    .contains("parse error");
        }
    }

    private static final class Asker {
        private final Prometheus prometheus =
                new Prometheus(
                        new Outbound(
                                                new Outbound.Settings(
                                                        List.of(Cidr.parse("127.0.0.0/8")),
                                                        Optional.empty(),
                                                        Optional.empty()))
                                        .http()
                                ::send,
                        Duration.ofSeconds(30));
        private final PrometheusServer server;

        Asker(int port) {
            server =
                    new PrometheusServer(
                            "http://127.0.0.1:" + port,
                            Optional.empty(),
                            Optional.empty(),
                            Map.of());
        }

        CheckReply ask(String query) {
            return ask(query, Instant.now());
        }

        CheckReply ask(String query, Instant at) {
            return prometheus.ask(server, Optional.empty(), query, at);
        }
    }
}
