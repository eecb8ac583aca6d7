package dev.myriarch.app.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.myriarch.testing.SigningAuthority;
import dev.myriarch.testing.TestCertificate;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A mirror with a private CA. It also stands in for GitHub behind a proxy that inspects TLS. */
final class ReleaseSetupServerTest {
    private static final TestCertificate COMPANY = TestCertificate.authority("Company");
    private static final String LIST =
            "/github/repos/open-telemetry/opentelemetry-collector-releases/releases";

    @TempDir private Path folder;
    private final StringWriter screen = new StringWriter();
    private final HttpsServer server = HttpsServer.create();
    private List<String> networks = List.of("127.0.0.1/32");
    private String url = "";
    private String ca = "";

    ReleaseSetupServerTest() throws IOException {}

    @BeforeEach
    void start() throws IOException {
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(
                new HttpsConfigurator(COMPANY.issueFor("localhost").serverContext()));
        server.createContext(
                LIST,
                HttpHandlers.of(
                        200,
                        new Headers(),
                        "[{\"tag_name\": \"v0.164.0\", \"published_at\": \"2026-04-01T10:00:00Z\", \"assets\": []}]"));
        server.createContext("/empty" + LIST, HttpHandlers.of(200, new Headers(), "[]"));
        server.start();
        url = "https://localhost:" + server.getAddress().getPort();
        ca = COMPANY.writeCertificate(folder, "ca").toString();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void unreachableGithubIsAWarningWithItsCause() {
        assertThat(run(Optional.empty()).mirror()).isEmpty();
        assertThat(screen.toString())
                .contains("WARNING: the release check failed", "unknown authority")
                .doesNotContain("OK:");
    }

    @Test
    void skippedCheckClaimsNothing() {
        assertThat(
                        run(Optional.empty(), "--skip-release-check", "--mirror", url + "/typo")
                                .mirror())
                .endsWith("/typo");
        assertThat(screen.toString()).isEmpty();
    }

    @Test
    void mirrorMustListARelease() {
        fails("add the CA, for example in --mirror-ca-file", "--mirror", url);
        fails("has no repository", "--mirror", url + "/typo", "--mirror-ca-file", ca);
        fails("lists no release", "--mirror", url + "/empty", "--mirror-ca-file", ca);
        fails("without a user", "--mirror", url.replace("//", "//ada:hunter2@"));
        fails("--trusted-root", "--mirror", url, "--trusted-root", ca);
        networks = List.of();
        fails("to --allow-cidr", "--mirror", url, "--mirror-ca-file", ca);
    }

    @Test
    void asksForAMirrorAfterGithubFails() throws Exception {
        networks = List.of();
        Path root = folder.resolve("root.json");
        new SigningAuthority().writeRoot(root);

        ReleaseSetup.Source source =
                run(answering(url + "/", "", "", "", "", ca, root.toString(), ""));

        assertThat(source.mirror()).isEqualTo(url);
        assertThat(source.networks()).contains("127.0.0.1/32");
        assertThat(source.files()).containsOnlyKeys(SetupFile.MIRROR_CA, SetupFile.SIGSTORE_ROOT);
        assertThat(screen.toString())
                .contains("OK: the server can list")
                .doesNotContain("--mirror");
    }

    @Test
    void enterContinuesWithoutReleases() {
        assertThat(run(answering("")).mirror()).isEmpty();
        assertThat(screen.toString()).containsSubsequence("ERROR: releases", "WARNING: ");
    }

    private void fails(String advice, String... options) {
        assertThatThrownBy(() -> run(Optional.empty(), options))
                .hasMessageContaining(advice)
                .hasMessageNotContaining("hunter2");
    }

    private static Optional<SetupDialog.Prompt> answering(String... answers) {
        Iterator<String> remaining = List.of(answers).iterator();
        return Optional.of((_, _) -> Optional.of(remaining.next()));
    }

    private ReleaseSetup.Source run(Optional<SetupDialog.Prompt> prompt, String... options) {
        SetupDialog dialog = new SetupDialog(prompt, new PrintWriter(screen));
        ReleaseSetup setup =
                new ReleaseSetup(
                        List.of(options).contains("--mirror")
                                ? Map.of()
                                : Map.of("MYRIARCH_RELEASES_GITHUB_API_URL", url + "/github"));
        CommandLine.populateCommand(setup, options);
        RepositorySetup.Remote remote =
                new RepositorySetup.Remote(
                        "https://git/fleet", "main", "", "", networks, "", Map.of());
        return dialog.step(
                "releases",
                () -> setup.run(dialog, SettingsDirectory.at(folder.resolve("etc")), remote));
    }
}
