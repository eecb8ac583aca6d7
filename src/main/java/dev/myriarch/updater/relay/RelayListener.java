package dev.myriarch.updater.relay;

import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.http.filter.ClientAddress;
import dev.myriarch.lib.http.net.BandwidthLimiter;
import dev.myriarch.lib.http.protocol.HttpLimits;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.lib.http.rest.ContentSource;
import dev.myriarch.lib.http.rest.Route;
import dev.myriarch.lib.http.rest.Router;
import dev.myriarch.lib.http.rest.RouterOptions;
import dev.myriarch.lib.http.server.ThreadHttpServer;
import dev.myriarch.lib.http.server.TlsIdentity;
import dev.myriarch.lib.settings.ListenAddress;
import dev.myriarch.updater.settings.RelayRules;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/**
 * Serves archives to hosts that present the relay key. An unauthenticated client can tie up little
 * memory or time: a request has a few lines and no body, and unauthenticated connections make room
 * for authenticated ones.
 */
final class RelayListener implements AutoCloseable {
    private static final String OPERATION = "relayedArchive";
    private static final Duration LAST_ANSWERS = Duration.ofSeconds(5);

    /** A host that is sent away loads over the line that the relay is there to spare. */
    private static final Duration BUSY_HOST = Duration.ofSeconds(30);

    /** Half of the systemd unit's TasksMax. */
    private static final int MAX_DOWNLOAD_THREADS = 128;

    private final Semaphore downloadThreads = new Semaphore(MAX_DOWNLOAD_THREADS);
    private final RelayedArchives archives;
    private final RelayKey key;
    private final BandwidthLimiter rate;
    private final ThreadHttpServer server;

    private RelayListener(
            RelayedArchives archives,
            RelayKey key,
            BandwidthLimiter rate,
            ThreadHttpServer server) {
        this.archives = archives;
        this.key = key;
        this.rate = rate;
        this.server = server;
    }

    static RelayListener open(
            RelayRules rules, Optional<TlsIdentity> tls, RelayedArchives archives, RelayKey key)
            throws IOException {
        RelayListener listener =
                new RelayListener(
                        archives,
                        key,
                        new BandwidthLimiter(rules.maxBytesPerSecond()),
                        ThreadHttpServer.create(
                                address(rules.listen()), limits(rules.maxConnections()), tls));
        listener.server.createContext("/", listener.router());
        listener.server.start();
        return listener;
    }

    private static InetSocketAddress address(ListenAddress address) {
        return address.host().isEmpty()
                ? new InetSocketAddress(address.port())
                : new InetSocketAddress(address.host(), address.port());
    }

    private static HttpLimits limits(int connections) {
        return new HttpLimits(
                new HttpLimits.Head(1 << 10, 4 << 10, 30, BUSY_HOST),
                new HttpLimits.Body(1 << 10, Duration.ofSeconds(5), 1024, 1 << 10),
                new HttpLimits.Connections(
                        connections + 10, 128, BUSY_HOST, BUSY_HOST, 256 << 10, 100),
                new HttpLimits.PreUpgrade(connections, Math.max(1, connections / 4), List.of()));
    }

    private Router router() {
        return new Router(
                RouterOptions.of(
                        Brand.RELAY_PATH, 1, new ClientAddress(List.of()), InstantSource.system()),
                List.of(new Route("GET", "/{sha256}", OPERATION, "custom")),
                Map.of(OPERATION, this::archive),
                List.of());
    }

    private ApiResponse archive(ApiRequest request) throws IOException {
        if (request.header("Authorization").filter(key::opens).isEmpty()) {
            throw new MyriarchException(
                    ErrorCode.UNAUTHORIZED, "the key from the server's offer is required");
        }
        request.provenAgent();
        String sha256 = request.path("sha256");
        Path file =
                Optional.of(sha256).filter(text -> text.matches("[0-9a-f]{64}")).isPresent()
                        ? archives.find(sha256).orElseThrow(RelayListener::notHere)
                        : refuse();
        return new ApiResponse.Content(
                new RelayDownload(
                        ContentSource.ofFile(file, rate), downloadThreads, archives::served),
                "application/octet-stream",
                '"' + sha256 + '"',
                Map.of());
    }

    private static Path refuse() {
        throw notHere();
    }

    private static MyriarchException notHere() {
        return new MyriarchException(ErrorCode.NOT_FOUND, "this relay does not have the archive");
    }

    /** With the real port. */
    int port() {
        return server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(LAST_ANSWERS);
    }
}
