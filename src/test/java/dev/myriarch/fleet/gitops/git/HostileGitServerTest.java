package dev.myriarch.fleet.gitops.git;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.myriarch.fleet.gitops.io.RepositoryLimits;
import dev.myriarch.fleet.gitops.sync.RepositorySource.Fetch;
import dev.myriarch.lib.http.net.Cidr;
import dev.myriarch.lib.outbound.Outbound;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a server in the place of a Git server may cost. */
final class HostileGitServerTest {
    private static final long MEMORY = 16 << 20;

    /** Then it gives up, so that a test that fails does not take all memory. */
    private static final long ENOUGH = 64 << 20;

    private static final String ADVERTISEMENT = "application/x-git-upload-pack-advertisement";
    private static final String HASH = "a".repeat(40);
    private static final String REFS =
            packet("# service=git-upload-pack\n")
                    + "0000"
                    + packet(
                            HASH
                                    + " refs/heads/main\0multi_ack_detailed no-done side-band-64k shallow\n");

    /** Of a branch whose number has eight digits. */
    private static final String LINE = "0042" + HASH + " refs/heads/n%08d\n";

    private final AtomicLong sent = new AtomicLong();
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private Fetch fetch() {
        String url = "http://localhost:%d/fleet.git".formatted(server.getAddress().getPort());
        GitSettings.Access access =
                new GitSettings.Access(
                        "", Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
        GitSettings.Limits limits =
                new GitSettings.Limits(
                        RepositoryLimits.DEFAULT, 1 << 30, MEMORY, Duration.ofMinutes(2));
        Outbound outbound =
                new Outbound(
                        new Outbound.Settings(
                                List.of(Cidr.parse("127.0.0.0/8"), Cidr.parse("::1/128")),
                                Optional.empty(),
                                Optional.empty()));
        try (GitSource source =
                new GitSource(
                        new GitSettings(url, "main", "", Optional.empty(), access, limits),
                        outbound)) {
            return source.fetch(Optional.empty());
        }
    }

    private static String packet(String text) {
        return "%04x%s".formatted(text.length() + 4, text);
    }

    private void send(HttpExchange exchange, String type, String head, String line)
            throws IOException {
        exchange.getResponseHeaders().add("Content-Type", type);
        exchange.sendResponseHeaders(200, 0);
        try (exchange;
                OutputStream out = exchange.getResponseBody()) {
            out.write(head.getBytes(StandardCharsets.US_ASCII));
            for (int i = 0; sent.get() < ENOUGH; i++) {
                byte[] next = line.formatted(i).getBytes(StandardCharsets.US_ASCII);
                out.write(next);
                sent.addAndGet(next.length);
            }
        } catch (IOException gone) {
            // As it should be.
        }
    }

    @Test
    void branchesWithoutEndAreNotKept() {
        server.createContext("/", exchange -> send(exchange, ADVERTISEMENT, REFS, LINE));

        assertRefused("branches and tags is too large");
    }

    @Test
    void onlyTheProtocolOfGitServersIsSpoken() {
        server.createContext(
                "/", exchange -> send(exchange, "text/plain", "", HASH + "\trefs/heads/%08d\n"));

        assertRefused("localhost does not respond like a Git server");
    }

    @Test
    void messagesWithoutEndAreNotKept() {
        server.createContext(
                "/",
                exchange -> {
                    if (exchange.getRequestMethod().equals("GET")) {
                        exchange.getResponseHeaders().add("Content-Type", ADVERTISEMENT);
                        exchange.sendResponseHeaders(200, 0);
                        exchange.getResponseBody()
                                .write((REFS + "0000").getBytes(StandardCharsets.US_ASCII));
                        exchange.close();
                    } else {
                        send(
                                exchange,
                                "application/x-git-upload-pack-result",
                                "0000" + packet("NAK\n"),
                                packet("\2" + "x".repeat(1000) + "\n"));
                    }
                });

        assertRefused("branches and tags is too large");
    }

    private void assertRefused(String reason) {
        Fetch fetch = fetch();
        assertThat(fetch)
                .isInstanceOfSatisfying(
                        Fetch.Failed.class,
                        failed -> assertThat(failed.message()).contains(reason));
        assertThat(sent.get()).isLessThan(MEMORY);
    }
}
