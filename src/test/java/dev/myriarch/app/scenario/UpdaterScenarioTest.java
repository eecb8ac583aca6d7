package dev.myriarch.app.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.app.scenario.ClusterUnderTest.Replica;
import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.proto.AgentDescription;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.DownloadableFile;
import dev.myriarch.lib.proto.KeyValue;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.lib.sigstore.BundleVerdict;
import dev.myriarch.lib.sigstore.BundleVerifier;
import dev.myriarch.lib.sigstore.ExpectedSigner;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.testing.AgentMessages;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.ReleaseMirror;
import dev.myriarch.testing.SigningAuthority;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two processes of {@code myriarchd serve}, a mirror with a signed release, a collector on one
 * replica and an updater that polls both.
 */
class UpdaterScenarioTest {
    private static final AgentId UPDATER = new AgentId(new UUID(81, 1));
    private static final String VERSION = "0.162.0";
    private static final String PLATFORM = "linux/amd64";

    @TempDir private Path folder;

    private final TestDatabase database = TestDatabase.createEmpty();
    private final HttpClient client = HttpClient.newHttpClient();
    private final ReleaseMirror mirror = ReleaseMirror.start();
    private long sequence;

    @AfterEach
    void stop() {
        mirror.close();
        client.shutdownNow();
        database.close();
    }

    @Test
    void anUpdaterIsOfferedTheVersionOfItsFleetAndLoadsItFromEitherReplica() throws Exception {
        byte[] archive = mirror.release(VERSION, PLATFORM, ReleaseMirror.program(PLATFORM));
        Path root = mirror.authority().writeRoot(folder.resolve("trusted_root.json"));
        Map<String, String> settings =
                Map.of(
                        "MYRIARCH_ARTIFACTS_SOURCE_BASE_URL",
                        mirror.url(),
                        "MYRIARCH_ARTIFACTS_ALLOW_INSECURE_SOURCE",
                        "true",
                        "MYRIARCH_ARTIFACTS_VERIFY_TRUSTED_ROOT_FILE",
                        root.toString(),
                        "MYRIARCH_OUTBOUND_ALLOWED_CIDRS",
                        "127.0.0.1/32,::1/128");
        try (ClusterUnderTest cluster = new ClusterUnderTest(folder, database.url(), "10s")) {
            Replica one = cluster.start("one", settings);
            Replica two = cluster.start("two", settings);
            String token = cluster.enrollmentToken("edge-1");
            try (TestAgent collector = TestAgent.connect(one.endpoint(), token, "edge-1")) {
                Await.until(
                        "the first configuration",
                        ClusterUnderTest.SOON,
                        () -> collector.hasConfigWith("check_interval"));
                ServerToAgent first = poll(two, token, described(collector.id(), "EDGE-1"));
                assertThat(first.hasPackagesAvailable()).isFalse();
                assertThat(linked(one, collector.id())).isEqualTo(UPDATER.toString());
                assertThat(linked(two, UPDATER)).isEqualTo(collector.id().toString());

                cluster.collectorVersion(VERSION);
                DownloadableFile file =
                        Await.present(
                                "the offer",
                                ClusterUnderTest.SOON,
                                Await.attempt(() ->
                                        poll(one, token, heartbeat())
                                                .getPackagesAvailable()
                                                .getPackagesOrThrow("")
                                                .getFile()));
                assertThat(file.getDownloadUrl())
                        .startsWith("https://myriarch.example/api/v1/artifacts/")
                        .endsWith("/content/otelcol-contrib_0.162.0_linux_amd64.tar.gz");
                assertThat(file.getContentHash().toByteArray()).isEqualTo(Sha256.digest(archive));
                assertThat(verdict(root, file)).isInstanceOf(BundleVerdict.Verified.class);

                // One of them fetched it for the rollout, the other one does for this host.
                assertThat(load(one, file, "").body()).isEqualTo(archive);
                assertThat(load(two, file, "").body()).isEqualTo(archive);
                HttpResponse<byte[]> rest = load(two, file, "bytes=100-");
                assertThat(rest.statusCode()).isEqualTo(206);
                assertThat(rest.body()).isEqualTo(Arrays.copyOfRange(archive, 100, archive.length));
                DownloadableFile without = file.toBuilder().clearHeaders().build();
                assertThat(load(one, without, "").statusCode()).isEqualTo(401);
            }
        }
    }

    /** As the updater checks it. */
    private static BundleVerdict verdict(Path root, DownloadableFile file) throws IOException {
        return BundleVerifier.trusting(root)
                .verify(
                        file.getContentHash().toByteArray(),
                        file.getSignature().toByteArray(),
                        ExpectedSigner.of(".*/base-release\\.yaml@.*", SigningAuthority.ISSUER)
                                .withTag("v" + VERSION));
    }

    /** Loads the file from a replica, which a proxy would have chosen. */
    private HttpResponse<byte[]> load(Replica replica, DownloadableFile file, String range)
            throws IOException, InterruptedException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(
                                replica.url().resolve(URI.create(file.getDownloadUrl()).getPath()))
                        .timeout(ClusterUnderTest.SOON);
        file.getHeaders()
                .getHeadersList()
                .forEach(header -> request.header(header.getKey(), header.getValue()));
        if (!range.isEmpty()) {
            request.header("Range", range);
        }
        return client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
    }

    private static String linked(Replica replica, AgentId agent) {
        return ApiClient.text(replica.api().get("/agents/" + agent), "linkedAgent.id");
    }

    private ServerToAgent poll(Replica replica, String token, AgentToServer message)
            throws IOException, InterruptedException {
        HttpRequest request =
                HttpRequest.newBuilder(
                                URI.create("http://" + replica.url().getAuthority() + "/v1/opamp"))
                        .header("Authorization", "Bearer " + token)
                        .header("Content-Type", "application/x-protobuf")
                        .timeout(ClusterUnderTest.SOON)
                        .POST(HttpRequest.BodyPublishers.ofByteArray(message.toByteArray()))
                        .build();
        HttpResponse<byte[]> response =
                client.send(request, HttpResponse.BodyHandlers.ofByteArray());
        assertThat(response.statusCode()).isEqualTo(200);
        return ServerToAgent.parser().parseFrom(response.body());
    }

    private AgentToServer heartbeat() {
        return AgentMessages.of(UPDATER, sequence++, 0x2819).build();
    }

    private AgentToServer described(AgentId collector, String host) {
        return heartbeat().toBuilder()
                .setAgentDescription(
                        AgentDescription.newBuilder()
                                .addIdentifyingAttributes(
                                        attribute("service.name", Brand.UPDATER_SERVICE_NAME))
                                .addNonIdentifyingAttributes(attribute("host.name", host))
                                .addNonIdentifyingAttributes(
                                        attribute(
                                                Brand.COLLECTOR_UID_ATTRIBUTE,
                                                collector.toString())))
                .build();
    }

    private static KeyValue attribute(String key, String value) {
        return AgentMessages.attribute(key, value);
    }
}
