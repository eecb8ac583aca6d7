package dev.myriarch.app.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.testing.Browser;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.QuickstartCopy;
import dev.myriarch.testing.SigningAuthority;
import dev.myriarch.testing.Skip;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Chooses versions in a browser, for simulated hosts with updaters; web/e2e/versions.mjs has the
 * walk.
 */
class VersionWalkScenarioTest {

    private static final String FRAME =
            """
              blueprint: linux-host
              collector: {version: 0.161.0}
              update:
                executor: updater
                selection: {enabled: true, versionRange: '>=0.160.0, <0.170.0', requireReason: true}
            """;

    private static final String PROFILE =
            """
            behavior: {configApplyDelay: 1s, updaterInstallDuration: 4s, startupDuration: 200ms}
            groups:
              - {name: linux, version: 0.161.0, updater: true, hostnamePattern: "shop-{n}"}
            """;

    private static final String CHANGELOG =
            """
            ## v0.162.0

            ### Breaking changes

            - `exporter/otlp`: Wants a name (#12)
            - `receiver/kafka`: Has no brokers any more (#13)
            """;

    private final SigningAuthority signer = new SigningAuthority();
    @TempDir private Path folder;

    @Test
    void aVersionIsChosenInstalledAndPutOnHold() throws IOException {
        Skip.unless(
                Boolean.getBoolean("walk.versions"),
                VersionWalkScenarioTest.class,
                "takes a minute; -Dwalk.versions=true runs it, with CHROMIUM and a built UI");
        QuickstartCopy repository = QuickstartCopy.in(folder.resolve("repository"));
        repository.replace("fleets/fleets.yaml", "  blueprint: linux-host\n", FRAME);
        Path profile = Files.writeString(folder.resolve("profile.yaml"), PROFILE);
        HttpServer mirror = mirrorWithOnly("0.162.0");
        try (DevServer server =
                DevServer.withFleet(
                        repository.folder(),
                        folder.resolve("state"),
                        3,
                        profile,
                        settings(mirror))) {
            Browser.run(
                    server,
                    "versions.mjs",
                    Map.of("REPOSITORY", repository.folder().toString()),
                    Duration.ofMinutes(8));
        } finally {
            mirror.stop(0);
        }
    }

    private Map<String, String> settings(HttpServer mirror) throws IOException {
        return Map.of(
                "MYRIARCH_RELEASES_ENABLED",
                "true",
                "MYRIARCH_RELEASES_FIXTURE_DIR",
                releases().toString(),
                "MYRIARCH_ARTIFACTS_SOURCE_BASE_URL",
                "http://127.0.0.1:" + mirror.getAddress().getPort(),
                "MYRIARCH_ARTIFACTS_VERIFY_TRUSTED_ROOT_FILE",
                signer.writeRoot(folder.resolve("root.json")).toString(),
                "MYRIARCH_OUTBOUND_ALLOWED_CIDRS",
                "127.0.0.0/8");
    }

    private Path releases() throws IOException {
        Path releases = folder.resolve("releases");
        Path changelogs = Files.createDirectories(releases.resolve("changelogs"));
        List<String> all =
                Stream.of("0.170.0", "0.163.0", "0.162.0", "0.161.0", "0.160.0")
                        .map(VersionWalkScenarioTest::release)
                        .toList();
        Files.writeString(releases.resolve("releases.json"), "[" + String.join(",", all) + "]");
        Files.writeString(changelogs.resolve("opentelemetry-collector.md"), "## v0.162.0\n");
        Files.writeString(changelogs.resolve("opentelemetry-collector-contrib.md"), CHANGELOG);
        return releases;
    }

    /** Any program will do: simulated hosts do not start it. */
    private HttpServer mirrorWithOnly(String version) throws IOException {
        Files.copy(Path.of("/bin/true"), folder.resolve("otelcol-contrib"));
        Path file =
                Files.createDirectories(folder.resolve("mirror/v" + version))
                        .resolve(archive(version));
        try (ProcessUnderTest tar =
                ProcessUnderTest.start(
                        List.of("tar", "-czf", file.toString(), "otelcol-contrib"),
                        folder,
                        Map.of())) {
            assertThat(tar.awaitExit(Duration.ofMinutes(1))).isZero();
        }
        byte[] bytes = Files.readAllBytes(file);
        Files.writeString(Path.of(file + ".sha256"), Sha256.hex(bytes));
        Files.write(Path.of(file + ".sigstore.json"), signer.sign(bytes, version));
        HttpServer mirror =
                SimpleFileServer.createFileServer(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        folder.resolve("mirror"),
                        SimpleFileServer.OutputLevel.NONE);
        mirror.start();
        return mirror;
    }

    private static String release(String version) {
        return """
        {"tag_name": "v%1$s", "published_at": "2026-09-01T10:00:00Z",
         "html_url": "https://example.com/v%1$s",
         "assets": [{"name": "%2$s"}, {"name": "%2$s.sha256"}, {"name": "%2$s.sigstore.json"}]}
        """
                .formatted(version, archive(version));
    }

    private static String archive(String version) {
        return "otelcol-contrib_%s_linux_amd64.tar.gz".formatted(version);
    }
}
