package dev.myriarch.updater.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.http.net.Cidr;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.testing.ReleaseMirror;
import dev.myriarch.updater.disk.RealDisk;
import dev.myriarch.updater.install.HostService.Identity;
import dev.myriarch.updater.install.OfferedPackage;
import dev.myriarch.updater.settings.UpdateRules;
import dev.myriarch.updater.settings.UpdateRules.Activation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The packages are described in their folder. */
class PreparerServerTest {
    private static final Path PACKAGES = Path.of("src/test/resources/updater");
    private static final Path ROOT = Path.of("src/test/resources/sigstore/cases/trusted_root.json");
    private static final String WORKFLOW =
            "^https://github\\.com/open-telemetry/opentelemetry-collector-releases/\\.github/workflows/base-release\\.yaml@refs/tags/v[0-9.]+$";

    @TempDir private Path folder;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final CountDownLatch over = new CountDownLatch(1);
    private final List<String> asked = Collections.synchronizedList(new ArrayList<>());
    private final DownloadMeterTest.Recorder download = new DownloadMeterTest.Recorder();
    private HttpServer server;
    private Optional<URI> tufRepository = Optional.empty();
    private Optional<Path> trustedRoot = Optional.of(ROOT);
    private String signer = WORKFLOW;
    private Duration idleTimeout = Duration.ofSeconds(60);
    private long maximum = 1 << 20;
    private long minimumFree;

    @BeforeEach
    void startServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.start();
        serve("/packages/whole", Integer.MAX_VALUE);
    }

    @AfterEach
    void stopServer() {
        over.countDown();
        server.stop(0);
        threads.close();
    }

    /** Sends the archive whose name ends the path; each answer is cut after some bytes. */
    private void serve(String path, int bytes) {
        server.createContext(
                path,
                exchange -> {
                    String range = header(exchange, "Range");
                    asked.add(range);
                    byte[] whole = archive(name(exchange));
                    int from =
                            range.isEmpty()
                                    ? 0
                                    : Integer.parseInt(range.replaceAll("bytes=|-$", ""));
                    exchange.getResponseHeaders()
                            .set(
                                    "Content-Range",
                                    "bytes %d-%d/%d"
                                            .formatted(from, whole.length - 1, whole.length));
                    exchange.sendResponseHeaders(from > 0 ? 206 : 200, whole.length - from);
                    exchange.getResponseBody()
                            .write(whole, from, Math.min(bytes, whole.length - from));
                    exchange.getResponseBody().flush();
                    exchange.close();
                });
    }

    private static String header(HttpExchange exchange, String name) {
        return Optional.ofNullable(exchange.getRequestHeaders().getFirst(name)).orElse("");
    }

    private static String name(HttpExchange exchange) {
        return exchange.getRequestURI().getPath().replaceFirst(".*/", "");
    }

    private static byte[] archive(String name) throws IOException {
        return Files.readAllBytes(PACKAGES.resolve(name + ".tar.gz"));
    }

    private String address(String path) {
        return "http://127.0.0.1:%d%s".formatted(server.getAddress().getPort(), path);
    }

    private OfferedPackage offer(String path, String name) throws IOException {
        return new OfferedPackage(
                "v1.1.0",
                address(path) + "/" + name,
                Map.of("Authorization", new Secret("Bearer myrd_1")),
                Sha256.hex(archive(name)),
                Files.readString(PACKAGES.resolve(name + ".tar.gz.sigstore.json")));
    }

    private String prepare(OfferedPackage offer) throws IOException {
        UpdateRules rules =
                new UpdateRules(
                        new UpdateRules.Place(folder, "otelcol", Activation.SYMLINK, 2),
                        new UpdateRules.Service("supervisor", folder),
                        new UpdateRules.Versions(
                                Optional.empty(), false, Duration.ofMinutes(10), true),
                        new UpdateRules.Downloads(
                                List.of(address("/packages")),
                                maximum,
                                idleTimeout,
                                minimumFree,
                                true),
                        new UpdateRules.Signatures(
                                true,
                                trustedRoot.filter(_ -> tufRepository.isEmpty()),
                                tufRepository,
                                signer,
                                "https://token.actions.githubusercontent.com",
                                List.of()),
                        new UpdateRules.Health(
                                Optional.empty(),
                                Optional.empty(),
                                Duration.ofSeconds(1),
                                1,
                                Duration.ofSeconds(1)));
        Outbound outbound =
                new Outbound(
                        new Outbound.Settings(
                                List.of(Cidr.parse("127.0.0.0/8")),
                                Optional.empty(),
                                Optional.empty()));
        return new Preparer(rules, folder.resolve("spool"), new RealDisk(), outbound.http())
                .prepare(
                        offer,
                        folder.resolve("staging"),
                        new Identity("", Optional.of(Map.of("PATH", Systemd.PATH))),
                        download);
    }

    private void refused(OfferedPackage offer, String reason) {
        assertThatThrownBy(() -> prepare(offer))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void nothingIsPreparedWhileTheRepositoryOfKeysThatIsNamedHasNone() throws IOException {
        try (ReleaseMirror empty = ReleaseMirror.start()) {
            tufRepository = Optional.of(URI.create(empty.url()));
            refused(
                    offer("/packages/whole", "good"),
                    "no trusted root of Sigstore came from localhost");
            assertThat(empty.requests())
                    .as("without the token of the offer")
                    .containsExactly("11.root.json - -");
        }
    }

    /** The built-in keys are those of the public Sigstore, which did not sign the test package. */
    @Test
    void withoutSettingsTheKeysAreRequestedFromTheServerAndElseTheBuiltInOnesCount()
            throws IOException {
        trustedRoot = Optional.empty();
        serve("/packages/api/v1/artifacts/1", Integer.MAX_VALUE);
        List<String> requested = new CopyOnWriteArrayList<>();
        server.createContext(
                "/packages/api/v1/artifacts/tuf",
                exchange -> {
                    requested.add(name(exchange) + header(exchange, "Authorization"));
                    exchange.sendResponseHeaders(404, -1);
                    exchange.close();
                });
        refused(
                offer("/packages/api/v1/artifacts/1", "good"),
                "the package signature was rejected");
        assertThat(requested).as("without the token of the offer").containsExactly("11.root.json");
    }

    @Test
    void aGenuinePackageIsReadyToRun() throws IOException {
        Files.writeString(folder.resolve("effective.yaml"), "receivers: {}\n");
        String sha256 = prepare(offer("/packages/whole", "good"));
        Path program = folder.resolve("staging/otelcol");
        assertThat(program).isExecutable();
        assertThat(sha256).isEqualTo(Sha256.hex(Files.readAllBytes(program)));
        assertThat(folder.resolve("staging")).isDirectoryNotContaining("glob:**README*");
        assertThat(folder.resolve("spool")).isEmptyDirectory();
        assertThat(download.isCompleted).isTrue();
        assertThat(download.percents).isNotEmpty().allMatch(percent -> percent <= 100);
    }

    @ParameterizedTest
    @CsvSource({
        "another-version, calls itself «otelcol version 1.0.9»",
        "another-distribution, does not contain otelcol",
        "another-platform, for another platform",
    })
    void aValidSignatureDoesNotMakeItTheRightProgram(String name, String reason)
            throws IOException {
        refused(offer("/packages/whole", name), reason);
    }

    @Test
    void aSignatureOfAnotherReleaseOrSignerOrFileIsRefused() throws IOException {
        OfferedPackage good = offer("/packages/whole", "good");
        refused(
                new OfferedPackage("v1.2.0", good.url(), Map.of(), good.sha256(), good.signature()),
                "the package signature was rejected: it was signed by https://github.com/");
        refused(
                new OfferedPackage(
                        good.version(),
                        good.url(),
                        Map.of(),
                        good.sha256(),
                        offer("/packages/whole", "another-version").signature()),
                "different content");
        signer = "^https://github\\.com/somebody/else$";
        refused(good, "not the expected signer");
        assertThat(folder.resolve("staging")).doesNotExist();
    }

    @Test
    void anotherContentThanOfferedIsRefused() throws IOException {
        OfferedPackage good = offer("/packages/whole", "good");
        refused(
                new OfferedPackage(
                        good.version(),
                        address("/packages/whole/another-version"),
                        Map.of(),
                        good.sha256(),
                        good.signature()),
                "SHA-256 does not match");
        assertThat(folder.resolve("spool")).isEmptyDirectory();
    }

    @Test
    void aConfigurationThatIsNotAcceptedIsNotToldToOthers() throws IOException {
        Files.writeString(folder.resolve("effective.yaml"), "password: refused\n");
        assertThatThrownBy(() -> prepare(offer("/packages/whole", "good")))
                .hasMessageContaining("does not accept the current configuration")
                .hasMessageNotContaining("password");
    }

    @Test
    void aDownloadGoesOnWhereTheConnectionBroke() throws IOException {
        serve("/packages/cut", 100);
        prepare(offer("/packages/cut", "good"));
        assertThat(asked).containsExactly("", "bytes=100-", "bytes=200-", "bytes=300-");
    }

    @Test
    void aDownloadResumesAfterARestartOfTheServer() throws Exception {
        InetSocketAddress address = server.getAddress();
        CountDownLatch started = new CountDownLatch(1);
        server.createContext(
                "/packages/restart",
                exchange -> {
                    byte[] whole = archive("good");
                    exchange.sendResponseHeaders(200, whole.length);
                    exchange.getResponseBody().write(whole, 0, 100);
                    exchange.getResponseBody().flush();
                    started.countDown();
                });
        OfferedPackage good = offer("/packages/restart", "good");
        idleTimeout = Duration.ofSeconds(3);
        Future<String> prepared = threads.submit(() -> prepare(good));
        started.await();
        server.stop(0);
        assertThatThrownBy(() -> prepared.get(1, TimeUnit.SECONDS))
                .isInstanceOf(TimeoutException.class);

        server = HttpServer.create(address, 0);
        serve("/packages/restart", Integer.MAX_VALUE);
        // It listens, but answers nothing for longer than the idle timeout.
        assertThatThrownBy(() -> prepared.get(5, TimeUnit.SECONDS))
                .isInstanceOf(TimeoutException.class);
        server.start();

        assertThat(prepared.get()).hasSize(64);
        assertThat(asked).as("also the request that timed out").containsOnly("bytes=100-");
    }

    @Test
    void aServerThatStaysDownFailsTheDownload() throws IOException {
        OfferedPackage good = offer("/packages/whole", "good");
        server.stop(0);
        idleTimeout = Duration.ofMillis(500);
        refused(good, "is not accepting connections");
    }

    @Test
    void whatADamagedDiskLeftIsLoadedOnceMore() throws IOException {
        OfferedPackage good = offer("/packages/whole", "good");
        Files.createDirectory(folder.resolve("spool"));
        Files.writeString(folder.resolve("spool/" + good.sha256() + ".part"), "x".repeat(50));
        Files.writeString(folder.resolve("spool/" + "0".repeat(64) + ".part"), "of another one");
        prepare(good);
        assertThat(asked).containsExactly("bytes=50-", "");
    }

    @Test
    void aServerThatSaysNothingMoreIsLeft() throws IOException {
        server.createContext(
                "/packages/stalled",
                exchange -> {
                    exchange.sendResponseHeaders(200, 1000);
                    exchange.getResponseBody().flush();
                    await();
                });
        idleTimeout = Duration.ofMillis(500);
        refused(offer("/packages/stalled", "good"), "nothing arrived for");
    }

    private void await() {
        try {
            over.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void aBusyServerIsAskedAgain() throws IOException {
        server.createContext(
                "/packages/busy",
                exchange -> {
                    asked.add("busy");
                    exchange.getResponseHeaders().set("Retry-After", "0");
                    exchange.sendResponseHeaders(503, -1);
                    exchange.close();
                });
        refused(offer("/packages/busy", "good"), "failed after 10 attempts");
        assertThat(asked).hasSize(10);
    }

    @Test
    void aProxyWithoutAReplicaUsesUpNoAttempt() throws IOException {
        server.createContext(
                "/packages/proxied",
                exchange -> {
                    asked.add("proxied");
                    if (asked.size() < 10) {
                        exchange.getResponseHeaders().set("Retry-After", "0");
                    }
                    exchange.getResponseHeaders().set("Location", address("/packages/whole/good"));
                    exchange.sendResponseHeaders(asked.size() <= 10 ? 503 : 302, -1);
                    exchange.close();
                });
        prepare(offer("/packages/proxied", "good"));
    }

    @Test
    void redirectsLeadOnlyToAllowedAddressesAndAnEnd() throws IOException {
        redirect("/packages/away", "http://127.0.0.2/packages/whole/good");
        refused(offer("/packages/away", "good"), "http://127.0.0.2:80 are not allowed");
        refused(offer("/packages/a b", "good"), "not a plain http or https URL");
        redirect("/packages/on", address("/packages/whole/good"));
        prepare(offer("/packages/on", "good"));
        redirect("/packages/round", address("/packages/round/good"));
        refused(offer("/packages/round", "good"), "too many times");
    }

    private void redirect(String path, String target) {
        server.createContext(
                path,
                exchange -> {
                    exchange.getResponseHeaders().set("Location", target);
                    exchange.sendResponseHeaders(302, -1);
                    exchange.close();
                });
    }

    @Test
    void sizeAndSpaceAreBounded() throws IOException {
        OfferedPackage good = offer("/packages/whole", "good");
        minimumFree = 1L << 60;
        refused(good, "update.minimumFreeBytes");
        minimumFree = 0;
        maximum = 100;
        assertThatThrownBy(() -> prepare(good)).hasMessageContaining("too large");
    }
}
