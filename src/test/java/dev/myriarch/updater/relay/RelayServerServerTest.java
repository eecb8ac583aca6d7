package dev.myriarch.updater.relay;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.http.protocol.HttpLimits;
import dev.myriarch.lib.http.server.TestServer;
import dev.myriarch.lib.outbound.HttpCall;
import dev.myriarch.lib.outbound.HttpCaller;
import dev.myriarch.lib.outbound.HttpOptions;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.testing.RawServer;
import dev.myriarch.updater.disk.RealDisk;
import dev.myriarch.updater.host.PackageDownload;
import dev.myriarch.updater.install.OfferedPackage;
import dev.myriarch.updater.install.Outcome;
import dev.myriarch.updater.install.Progress;
import dev.myriarch.updater.settings.UpdaterSettings;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A relay between a server that counts and the downloads of hosts. */
class RelayServerServerTest {
    private static final int HOSTS = 20;
    private static final String KEY = "a key";

    @TempDir private Path folder;

    private final Map<String, byte[]> archives = new HashMap<>();
    private final AtomicInteger asked = new AtomicInteger();
    private final AtomicInteger ranges = new AtomicInteger();
    private int bytes = 200_000;
    private TestServer server;
    private RelayServer relay;

    @BeforeEach
    void open() throws IOException {
        server = TestServer.start(HttpLimits.defaults(), this::answer);
        relay = relay("https");
    }

    @AfterEach
    void close() throws Exception {
        relay.close();
        server.close();
    }

    private void answer(HttpExchange exchange) throws IOException {
        asked.incrementAndGet();
        if (exchange.getRequestHeaders().containsKey("Range")) {
            ranges.incrementAndGet();
        }
        assertThat(exchange.getRequestHeaders().keySet()).noneMatch(name -> name.contains("relay"));
        byte[] archive =
                archives.getOrDefault(exchange.getRequestURI().getPath().substring(1), new byte[0]);
        exchange.sendResponseHeaders(200, archive.length);
        exchange.getResponseBody().write(archive);
        exchange.close();
    }

    private UpdaterSettings settings(String scheme) {
        return UpdaterSettings.READER
                .parse(
                        """
                        server: {endpoint: 'ws://127.0.0.1/v1/opamp'}
                        update: {allowedUrlPrefixes: ['%s']}
                        relay: {site: a, url: '%s://127.0.0.1:1', listen: '127.0.0.1:0', maxCacheBytes: 1048576}
                        """
                                .formatted(server.uri("/"), scheme),
                        Map.of())
                .settings();
    }

    private RelayServer relay(String scheme) throws IOException {
        UpdaterSettings settings = settings(scheme);
        return RelayServer.open(
                settings.relay(),
                settings.update().downloads(),
                folder.resolve("relay"),
                new RealDisk(),
                Outbound.ofHost(Optional.empty(), Optional.empty()).http());
    }

    /** A small archive, as the server offers it. */
    private OfferedPackage offer(int seed, Map<String, String> headers) {
        byte[] archive = new byte[bytes];
        new Random(seed).nextBytes(archive);
        archives.put("archive" + seed, archive);
        Map<String, Secret> secrets = new HashMap<>();
        headers.forEach((name, value) -> secrets.put(name, new Secret(value)));
        return new OfferedPackage(
                "v1.0." + seed,
                server.uri("/archive" + seed).toString(),
                secrets,
                Sha256.hex(archive),
                "");
    }

    private Outcome relays(OfferedPackage offer) {
        List<Progress> heard = new ArrayList<>();
        relay.installer().install(offer, heard::add);
        return heard.getLast().outcome().orElseThrow();
    }

    private Map<String, String> named(String key) {
        return Map.of(
                Brand.RELAY_HEADER,
                "https://127.0.0.1:" + relay.port(),
                Brand.RELAY_CERTIFICATE_HEADER,
                relay.certificateSha256(),
                Brand.RELAY_KEY_HEADER,
                key);
    }

    private Path load(OfferedPackage offer, String host) {
        try {
            return new PackageDownload(
                            Outbound.ofHost(Optional.empty(), Optional.empty()).http(),
                            new RealDisk(),
                            folder.resolve(host),
                            settings("https").update().downloads())
                    .load(offer, () -> {});
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void twentyHostsCostTheServerOneArchive() throws Exception {
        assertThat(relays(offer(1, Map.of(Brand.RELAY_KEY_HEADER, KEY))))
                .isEqualTo(new Outcome.Succeeded());
        OfferedPackage offer = offer(1, named(KEY));
        try (ExecutorService hosts = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Path>> loads = new ArrayList<>();
            for (int host = 0; host < HOSTS; host++) {
                String name = "host-" + host;
                loads.add(hosts.submit(() -> load(offer, name)));
            }
            for (Future<Path> each : loads) {
                assertThat(Sha256.hex(Files.readAllBytes(each.get()))).isEqualTo(offer.sha256());
            }
        }
        assertThat(asked).hasValue(1);
        assertThat(relay.archives().report())
                .containsEntry("held:" + offer.sha256(), "200000")
                .containsEntry("loaded", "200000")
                .containsEntry("served", "4000000");
    }

    @Test
    void whoDoesNotShowTheKeyGetsNothingAndMakesItLoadNothing() throws Exception {
        OfferedPackage offer = offer(1, named("another key"));
        assertThat(status(offer.sha256(), KEY)).isEqualTo(401);
        relays(offer(1, Map.of(Brand.RELAY_KEY_HEADER, KEY)));
        assertThat(status(offer.sha256(), "another key")).isEqualTo(401);
        assertThat(status(offer.sha256(), KEY)).isEqualTo(200);
        assertThat(status("0".repeat(64), KEY)).isEqualTo(404);
        assertThat(status("..%2Frelay.key", KEY)).isEqualTo(400);
        assertThat(asked).hasValue(1);

        // The host falls back, and is whole.
        assertThat(load(offer, "host")).exists();
        assertThat(asked).hasValue(2);
    }

    private int status(String name, String key) throws IOException {
        HttpCaller caller =
                Outbound.ofHost(Optional.empty(), Optional.empty())
                        .http(HttpOptions.knowing(relay.certificateSha256()));
        return caller.send(
                        HttpCall.get(
                                URI.create(
                                        "https://127.0.0.1:%d/archives/%s"
                                                .formatted(relay.port(), name)),
                                Map.of("Authorization", "Bearer " + key),
                                new HttpCall.Limits(Duration.ofSeconds(30), 1 << 20, 0)))
                .status();
    }

    @Test
    void whatARelayLiesIsThrownAwayAndTheServerAskedForAllOfIt() throws Exception {
        AtomicInteger lies = new AtomicInteger();
        try (TestServer liar =
                TestServer.start(
                        HttpLimits.defaults(),
                        exchange -> {
                            lies.incrementAndGet();
                            exchange.sendResponseHeaders(200, bytes);
                            exchange.getResponseBody().write(new byte[bytes]);
                            exchange.close();
                        })) {
            String url = liar.uri("").toString();
            OfferedPackage offer = offer(1, Map.of(Brand.RELAY_HEADER, url));
            assertThat(Sha256.hex(Files.readAllBytes(load(offer, "host"))))
                    .isEqualTo(offer.sha256());
        }
        assertThat(lies).hasValue(1);
        // Without a range: none of its bytes stayed.
        assertThat(asked).hasValue(1);
        assertThat(ranges).hasValue(0);
    }

    /** Any host can name such an address, and would hold up the updates of its whole site. */
    @Test
    void anAddressThatCannotBeCalledLeadsToTheServer() throws Exception {
        OfferedPackage offer = offer(1, Map.of(Brand.RELAY_HEADER, "http://127.0.0.1:99999"));
        assertThat(load(offer, "host")).exists();
        assertThat(asked).hasValue(1);
    }

    /** Dead in the middle, leading elsewhere, talking for ever, no HTTP at all. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 200 OK\r\nContent-Length: 200000\r\n\r\nhalf",
                "HTTP/1.1 302 Found\r\nLocation: http://127.0.0.1:1/\r\n\r\n",
                "HTTP/1.1 200 OK\r\n…",
                "…"
            })
    void whateverARelayDoesTheServerHasTheArchive(String answer) throws Exception {
        try (RawServer odd =
                new RawServer(socket -> {
                    RawServer.head(socket);
                    OutputStream out = socket.getOutputStream();
                    out.write(answer.replace("…", "").getBytes(StandardCharsets.US_ASCII));
                    while (answer.endsWith("…")) {
                        out.write("Again: and again\r\n".getBytes(StandardCharsets.US_ASCII));
                    }
                })) {
            String url = "http://127.0.0.1:" + odd.port();
            assertThat(load(offer(1, Map.of(Brand.RELAY_HEADER, url)), "host")).exists();
        }
        assertThat(asked).hasValue(1);
        assertThat(ranges).hasValue(0);
    }

    @Test
    void oneConnectionThatFailsDoesNotSendAHostToTheServer() throws Exception {
        AtomicInteger connections = new AtomicInteger();
        try (RawServer crowded =
                new RawServer(socket -> {
                    RawServer.head(socket);
                    if (connections.incrementAndGet() > 1) {
                        OutputStream out = socket.getOutputStream();
                        out.write(
                                "HTTP/1.1 200 OK\r\nContent-Length: 200000\r\n\r\n"
                                        .getBytes(StandardCharsets.US_ASCII));
                        out.write(archives.get("archive1"));
                    }
                })) {
            String url = "http://127.0.0.1:" + crowded.port();
            assertThat(load(offer(1, Map.of(Brand.RELAY_HEADER, url)), "host")).exists();
        }
        assertThat(connections).hasValue(2);
        assertThat(asked).hasValue(0);
    }

    /** Nobody could tell before whether the disk has room for it. */
    @Test
    void whoDoesNotSayHowMuchItSendsIsNoUse() throws Exception {
        try (TestServer endless =
                TestServer.start(
                        HttpLimits.defaults(),
                        exchange -> {
                            exchange.sendResponseHeaders(200, 0);
                            exchange.getResponseBody().write(archives.get("archive1"));
                            exchange.close();
                        })) {
            String url = endless.uri("").toString();
            assertThat(load(offer(1, Map.of(Brand.RELAY_HEADER, url)), "host")).exists();
        }
        assertThat(asked).hasValue(1);
    }

    @Test
    void theOldestArchiveMakesRoomAndWhatIsHeldOutlivesARestart() throws Exception {
        bytes = 600_000;
        OfferedPackage first = offer(1, Map.of(Brand.RELAY_KEY_HEADER, KEY));
        OfferedPackage second = offer(2, Map.of(Brand.RELAY_KEY_HEADER, KEY));
        relays(first);
        relays(second);
        assertThat(status(first.sha256(), KEY)).isEqualTo(404);
        String certificate = relay.certificateSha256();
        relay.close();
        relay = relay("https");
        assertThat(relay.certificateSha256()).isEqualTo(certificate);
        assertThat(status(second.sha256(), KEY)).isEqualTo(200);
        assertThat(relays(second)).isEqualTo(new Outcome.Succeeded());
        assertThat(asked).hasValue(2);
    }

    @Test
    void anArchiveThatCannotBeLoadedIsTold() {
        OfferedPackage offer = offer(1, Map.of(Brand.RELAY_KEY_HEADER, KEY));
        archives.put("archive1", new byte[] {1});
        assertThat(relays(offer)).isInstanceOf(Outcome.Failed.class);
        assertThat(relay.archives().report())
                .hasEntrySatisfying(
                        "failed:" + offer.sha256(),
                        reason -> assertThat(reason).contains("SHA-256 does not match"));
    }
}
