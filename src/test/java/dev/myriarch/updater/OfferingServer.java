package dev.myriarch.updater;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpExchange;
import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.http.protocol.HttpLimits;
import dev.myriarch.lib.http.server.TestServer;
import dev.myriarch.lib.http.tls.TlsFiles;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.ComponentHealth;
import dev.myriarch.lib.proto.DownloadableFile;
import dev.myriarch.lib.proto.PackageAvailable;
import dev.myriarch.lib.proto.PackageType;
import dev.myriarch.lib.proto.PackagesAvailable;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.lib.websocket.WebSocket;
import dev.myriarch.lib.websocket.WebSocketHandler;
import dev.myriarch.lib.websocket.WebSocketOptions;
import dev.myriarch.lib.websocket.WebSocketUpgrade;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.SigningAuthority;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/**
 * What one updater sees of a server, over TLS. It is a fake, because a real server offers nothing
 * to an updater without a real supervisor beside it.
 */
public final class OfferingServer implements WebSocketHandler, AutoCloseable {
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Set<String> ENDS = Set.of("succeeded", "failed", "rolled_back");

    private final SigningAuthority signer = new SigningAuthority();
    private final List<AgentToServer> heard = new CopyOnWriteArrayList<>();
    private final List<WebSocket> sockets = new CopyOnWriteArrayList<>();
    private final TestServer server;
    private volatile byte[] archive = new byte[0];
    public final Path caFile;
    public final Path trustedRoot;

    public OfferingServer(Path folder) throws IOException {
        TlsFiles files = TlsFiles.in(folder);
        caFile = files.authorityFile();
        trustedRoot = signer.writeRoot(folder.resolve("root.json"));
        server = TestServer.start(HttpLimits.defaults(), files.identity(), this::answer);
    }

    public String endpoint() {
        return server.webSocketUri("/v1/opamp").toString();
    }

    private void answer(HttpExchange exchange) throws IOException {
        if (exchange.getRequestURI().getPath().equals("/v1/opamp")) {
            WebSocketUpgrade.accept(exchange, WebSocketOptions.defaults(), this);
            return;
        }
        try (exchange) {
            exchange.sendResponseHeaders(200, archive.length);
            exchange.getResponseBody().write(archive);
        }
    }

    /** The next such message; those before it are forgotten. */
    public AgentToServer await(String what, Predicate<AgentToServer> wanted) {
        return Await.present(
                what,
                LONG,
                () ->
                        heard.isEmpty()
                                ? Optional.empty()
                                : Optional.of(heard.removeFirst()).filter(wanted));
    }

    void askForHeartbeats(int seconds) {
        ServerToAgent.Builder message = ServerToAgent.newBuilder();
        message.getConnectionSettingsBuilder()
                .getOpampBuilder()
                .setHeartbeatIntervalSeconds(seconds);
        send(message.build());
    }

    /** Signs and offers an archive, and returns what the updater says when the attempt is over. */
    public ComponentHealth offer(String version, byte[] content) {
        archive = content;
        ByteString hash = ByteString.copyFrom(HexFormat.of().parseHex(Sha256.hex(content)));
        DownloadableFile file = file(content, signer.sign(content, version));
        PackageAvailable offered =
                PackageAvailable.newBuilder()
                        .setVersion("v" + version)
                        .setHash(hash)
                        .setFile(file)
                        .build();
        send(
                ServerToAgent.newBuilder()
                        .setPackagesAvailable(
                                PackagesAvailable.newBuilder()
                                        .setAllPackagesHash(hash)
                                        .putPackages("", offered))
                        .build());
        return attempt(
                await(
                        "the end of the update to " + version,
                        message -> isOver(attempt(message), version)));
    }

    /** Offers a version of a host package that the host has kept, and returns the offer's hash. */
    public ByteString offerKept(String name, String version) {
        return offerHostPackage(name, version, PackageAvailable.newBuilder());
    }

    /** The same for a package that is no file. Every HTTP route then returns {@code json}. */
    public ByteString offerContent(String name, String version, String json) {
        archive = json.getBytes(UTF_8);
        return offerKept(name, version);
    }

    /** The same for a file, which the workflow with this URL signs at the version's tag. */
    public ByteString offerProgram(String name, String version, byte[] content, String workflow) {
        archive = content;
        byte[] signature = signer.signAs(workflow + "@refs/tags/v" + version, content);
        return offerHostPackage(
                name, version, PackageAvailable.newBuilder().setFile(file(content, signature)));
    }

    private DownloadableFile file(byte[] content, byte[] signature) {
        return DownloadableFile.newBuilder()
                .setDownloadUrl(server.uri("/api/v1/artifacts/1.tar.gz").toString())
                .setContentHash(ByteString.copyFrom(Sha256.digest(content)))
                .setSignature(ByteString.copyFrom(signature))
                .build();
    }

    private ByteString offerHostPackage(
            String name, String version, PackageAvailable.Builder offer) {
        ByteString hash = ByteString.copyFrom(HexFormat.of().parseHex(Sha256.hex(name + version)));
        PackageAvailable offered =
                offer.setType(PackageType.PackageType_Addon)
                        .setVersion(version)
                        .setHash(hash)
                        .build();
        send(
                ServerToAgent.newBuilder()
                        .setPackagesAvailable(
                                PackagesAvailable.newBuilder()
                                        .setAllPackagesHash(hash)
                                        .putPackages(name, offered))
                        .build());
        return hash;
    }

    private static boolean isOver(ComponentHealth attempt, String version) {
        return ENDS.contains(attempt.getStatus())
                && part(attempt, "version").getStatus().equals("v" + version);
    }

    private static ComponentHealth attempt(AgentToServer message) {
        return part(message.getHealth(), Brand.UPDATE_COMPONENT);
    }

    private static ComponentHealth part(ComponentHealth whole, String name) {
        return whole.getComponentHealthMapOrDefault(name, ComponentHealth.getDefaultInstance());
    }

    private void send(ServerToAgent message) {
        try {
            sockets.getLast()
                    .send(
                            ByteString.copyFrom(new byte[1])
                                    .concat(message.toByteString())
                                    .toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void opened(WebSocket socket) {
        sockets.add(socket);
    }

    @Override
    public void binary(byte[] bytes) {
        try {
            AgentToServer message = AgentToServer.parser().parseFrom(bytes, 1, bytes.length - 1);
            heard.add(message);
            if (!message.hasAgentDisconnect()) {
                send(ServerToAgent.newBuilder().setInstanceUid(message.getInstanceUid()).build());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void text(String message) {}

    @Override
    public void closed(CloseCause cause) {
        // The trial of a connection change is newer than the connection that gets the responses.
        if (sockets.size() > 1) {
            sockets.removeIf(socket -> !socket.isOpen());
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
