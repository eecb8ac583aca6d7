package dev.myriarch.app.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.myrctl.fix.PastedRepository;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A repository of 0.7.0 gets references while a real collector queues lines for a backend that is
 * down.
 */
class ConvertedCopiesScenarioTest {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final Pattern LINE = Pattern.compile("line-\\d{4}");
    private static final int LINES = 300;

    @TempDir Path directory;

    private final AtomicBoolean isDown = new AtomicBoolean();
    private final AtomicInteger refused = new AtomicInteger();
    private final List<String> written = new ArrayList<>();
    private final Queue<String> received = new ConcurrentLinkedQueue<>();

    @Test
    void collectorKeepsRunningAndDeliversEachLineOnce() throws IOException {
        Optional<Path> peers = Supervisor.folder();
        Skip.unless(
                peers.isPresent(),
                getClass(),
                "MYRIARCH_TEST_PEERS names no directory with the real supervisor; scripts/tools/peers builds it");
        HttpServer backend = backend();
        Path repository = directory.resolve("gitops");
        pasted("127.0.0.1:" + backend.getAddress().getPort()).writeTo(repository);
        try (DevServer server =
                        DevServer.start(
                                repository,
                                directory.resolve("state"),
                                0,
                                Map.of("MYRIARCH_ROLLOUTS_PLAN_INTERVAL", "1s"));
                Supervisor supervisor = start(peers.orElseThrow(), server)) {
            writeLines();
            Await.until("the first lines arrive", SOON, () -> received.size() >= LINES);
            isDown.set(true);
            writeLines();
            Await.until("the backend refuses a request", SOON, () -> refused.get() > 0);
            List<Long> collector = children(supervisor);
            String revision = revision(server);

            CommandRun fix = CommandRun.in(directory, "fix", "--only", "references");

            assertThat(fix.out())
                    .as(fix.transcript())
                    .contains("converted source shop", "converted destination loki");
            Await.until(
                    "the server applies the references",
                    SOON,
                    () -> !revision(server).equals(revision));
            writeLines();
            int attempts = refused.get();
            Await.until("the collector retries", SOON, () -> refused.get() > attempts);

            isDown.set(false);
            Await.until("the backlog arrives", SOON, () -> received.containsAll(written));

            assertThat(received).containsExactlyInAnyOrderElementsOf(written);
            assertThat(children(supervisor)).hasSize(1).isEqualTo(collector);
            assertThat(server.api().get("/rollouts").at("items").elementsOrEmpty()).isEmpty();
        } finally {
            backend.stop(0);
        }
    }

    /** Only Loki gets the logs, and nothing leaves this machine. */
    private PastedRepository pasted(String backend) {
        return PastedRepository.of("shop")
                .replace("/var/log/shop/*.log", directory.resolve("shop.log").toString())
                .replace("default: end", "default: beginning")
                .replace("https://loki.example.com", "http://" + backend)
                .replace("gateway.example.com:4317", backend)
                .replace("127.0.0.1:4317", "127.0.0.1:${env:OTLP_GRPC_PORT}")
                .replace(
                        "processors: [resource/host]\n          exporters: [otlp_grpc]",
                        "processors: [resource/host]\n          exporters: []");
    }

    private Supervisor start(Path peers, DevServer server) throws IOException {
        Path host = Files.createDirectories(directory.resolve("host"));
        return Supervisor.start(
                Supervisor.Setup.of(peers, server.url(), server.enrollmentToken(), host)
                        .withEnvironment("GATEWAY_TOKEN", "unused")
                        .withEnvironment(
                                "MYRIARCH_STATE_DIRECTORY", host.resolve("state").toString()));
    }

    private HttpServer backend() throws IOException {
        HttpServer backend =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        backend.createContext(
                "/otlp/v1/logs",
                exchange -> {
                    try (exchange;
                            var body = new GZIPInputStream(exchange.getRequestBody())) {
                        String text = new String(body.readAllBytes(), StandardCharsets.ISO_8859_1);
                        boolean refuses = isDown.get();
                        if (refuses) {
                            refused.incrementAndGet();
                        } else {
                            LINE.matcher(text)
                                    .results()
                                    .forEach(each -> received.add(each.group()));
                        }
                        exchange.sendResponseHeaders(refuses ? 503 : 200, -1);
                    }
                });
        backend.start();
        return backend;
    }

    private void writeLines() throws IOException {
        List<String> lines =
                IntStream.range(written.size(), written.size() + LINES)
                        .mapToObj("line-%04d"::formatted)
                        .toList();
        Files.write(
                directory.resolve("shop.log"),
                lines,
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        written.addAll(lines);
    }

    private static List<Long> children(Supervisor supervisor) {
        return supervisor.process().process().children().map(ProcessHandle::pid).toList();
    }

    private static String revision(DevServer server) {
        return ApiClient.text(server.api().get("/gitops/status"), "appliedCommit.sha");
    }
}
