package dev.myriarch.delivery.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.testing.ReleaseMirror;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.TestCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The command for Linux in real shells, with a real curl and archive. Stand-ins only for what needs
 * root: sudo, id, and the place of the private directory. The installer in the archive tells how it
 * was called.
 */
final class LinuxCommandServerTest {
    private static final String TOKEN = "myre_" + "t".repeat(32);
    private static final Platform LINUX = new Platform("linux", "amd64");
    private static final String INSTALLER =
            """
            printf 'stdin=%s\\n' "$(cat)"
            while [ $# -gt 0 ]; do
              printf 'argument=%s\\n' "$1"
              [ "$1" != --token-file ] || printf 'token=%s\\n' "$(cat "$2")"
              [ "$1" != --ca-file ] || cat "$2"
              shift
            done
            exit 22
            """;

    @TempDir private Path folder;
    private final byte[] archive =
            ReleaseMirror.archive(
                    "deploy/scripts/install-linux.sh", INSTALLER.getBytes(StandardCharsets.UTF_8));
    private final List<String> requests = Collections.synchronizedList(new ArrayList<>());
    private final List<String> seen = Collections.synchronizedList(new ArrayList<>());
    private HttpServer server;
    private boolean oneLine = true;
    private Optional<String> privateCas = Optional.empty();
    private volatile String bootstrap = InstallCommandText.linuxBootstrap(Optional.empty());

    @BeforeEach
    void start() throws IOException {
        Skip.unlessInstalled("curl", LinuxCommandServerTest.class);
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
        Path bin = Files.createDirectories(folder.resolve("bin"));
        Files.createDirectories(folder.resolve("root"));
        program(bin, "sudo", "exec \"$@\"");
        program(bin, "id", "echo 0");
        program(
                bin,
                "mktemp",
                "[ \"$2\" = /root/myriarch-install.XXXXXXXXXX ] && exec /usr/bin/env -S PATH=/usr/bin:/bin mktemp -d \"%s/root/XXXXXXXXXX\""
                        .formatted(folder));
    }

    private static void program(Path bin, String name, String text) throws IOException {
        Path file = Files.writeString(bin.resolve(name), "#!/bin/sh\n" + text + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        if (exchange.getRequestURI().toString().endsWith("/bootstrap.sh")
                && !exchange.getRequestHeaders().containsKey("Authorization")) {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(bootstrap.getBytes(StandardCharsets.UTF_8));
            }
            return;
        }
        requests.add(
                exchange.getRequestURI()
                        + " "
                        + exchange.getRequestHeaders().getFirst("Authorization"));
        lookForTheToken();
        try (exchange) {
            if (exchange.getRequestURI().getPath().contains("0.9.9")) {
                exchange.getResponseHeaders().set("Location", "/elsewhere");
                exchange.sendResponseHeaders(302, -1);
                return;
            }
            exchange.sendResponseHeaders(200, archive.length);
            exchange.getResponseBody().write(archive);
        }
    }

    /** Everybody on the host may read arguments; root and the user may read the environment. */
    private void lookForTheToken() throws IOException {
        try (Stream<Path> processes = Files.list(Path.of("/proc"))) {
            for (Path process :
                    processes
                            .filter(each -> each.getFileName().toString().matches("\\d+"))
                            .toList()) {
                for (String file : List.of("cmdline", "environ")) {
                    try {
                        String text =
                                Files.readString(
                                        process.resolve(file), StandardCharsets.ISO_8859_1);
                        if (text.contains(TOKEN)) {
                            seen.add(process + "/" + file + ": " + text);
                        }
                        if (text.contains("--proto")) {
                            seen.add("curl");
                        }
                    } catch (IOException gone) {
                        // It ended, or is not ours.
                    }
                }
            }
        }
    }

    private record Run(int code, List<String> lines) {}

    private String command(String variant, String version, String sha256) {
        Map<String, String> site =
                Map.of(
                        "site.type", "store",
                        "site.id", "0042",
                        "site.name", "Köln 東京 St. John's #5 (north) 100% ~a=b, c@d:e/f+g",
                        "deployment.environment.name", "lab_1");
        CommandRequest request =
                CommandRequest.check(
                        new CommandRequest.Raw(
                                variant,
                                List.of("linux/x86_64"),
                                site,
                                Optional.of("edge"),
                                Optional.empty(),
                                Map.of("linux", folder.resolve("my token").toString()),
                                true,
                                new HostOptions(
                                        List.of(),
                                        Optional.empty(),
                                        Optional.empty(),
                                        Optional.empty(),
                                        Optional.empty(),
                                        oneLine)),
                        Set.of(LINUX),
                        true);
        return InstallCommandText.of(
                new InstallCommandText.Facts(
                        (server instanceof HttpsServer ? "https://localhost:" : "http://127.0.0.1:")
                                + server.getAddress().getPort(),
                        new BundleName(SemanticVersion.parseStrict(version).orElseThrow(), LINUX),
                        sha256,
                        Optional.empty(),
                        Optional.empty(),
                        privateCas),
                request);
    }

    private Run run(String shell, String command) throws Exception {
        Path script = Files.writeString(folder.resolve("command"), command);
        ProcessBuilder builder = new ProcessBuilder(shell, script.toString());
        builder.environment().put("PATH", folder.resolve("bin") + ":" + System.getenv("PATH"));
        Path output = folder.resolve("output");
        Process process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
        int code = process.waitFor();
        try (Stream<Path> left = Files.list(folder.resolve("root"))) {
            assertThat(left).as("the private directory is gone").isEmpty();
        }
        return new Run(code, Files.readAllLines(output));
    }

    @ParameterizedTest
    @CsvSource({"sh, true", "bash, true", "sh, false", "bash, false"})
    void theInstallerGetsEveryValueAsItIs(String shell, boolean isOneLine) throws Exception {
        oneLine = isOneLine;
        String command =
                command("lab", "0.1.0", Sha256.hex(archive))
                        .replace(InstallCommandText.TOKEN_PLACEHOLDER, TOKEN);
        Run run = run(shell, command);

        assertThat(run.lines())
                .contains(
                        "stdin=",
                        "token=" + TOKEN,
                        "argument=--site-name",
                        "argument=Köln 東京 St. John's #5 (north) 100% ~a=b, c@d:e/f+g",
                        "argument=--environment",
                        "argument=lab_1",
                        "argument=--fleet",
                        "argument=edge",
                        "argument=--insecure");
        assertThat(run.code()).as("that of the installer").isEqualTo(22);
        assertThat(requests)
                .containsExactly(
                        "/api/v1/install/bundles/myriarch-updater_0.1.0_linux_amd64.tar.gz Bearer "
                                + TOKEN);
        assertThat(seen).as("the token is in no argument and no environment").containsOnly("curl");
    }

    @Test
    void whatIsWrongEndsItBeforeAnythingIsUnpacked() throws Exception {
        String good = Sha256.hex(archive);
        Run without = run("sh", command("lab", "0.1.0", good));
        assertThat(without.lines()).anyMatch(line -> line.startsWith("ERROR [option_missing]"));
        assertThat(without.code()).isEqualTo(12);
        Run strange =
                run(
                        "sh",
                        command("lab", "0.1.0", good)
                                .replace(InstallCommandText.TOKEN_PLACEHOLDER, "myre_$(id)"));
        assertThat(strange.code()).isEqualTo(13);
        assertThat(requests).isEmpty();

        Run other =
                run(
                        "sh",
                        command("lab", "0.1.0", "ab".repeat(32))
                                .replace(InstallCommandText.TOKEN_PLACEHOLDER, TOKEN));
        assertThat(other.lines()).anyMatch(line -> line.startsWith("ERROR [checksum_mismatch]"));
        assertThat(other.code()).isEqualTo(31);
        Run sentAway =
                run(
                        "sh",
                        command("lab", "0.9.9", good)
                                .replace(InstallCommandText.TOKEN_PLACEHOLDER, TOKEN));
        assertThat(sentAway.code()).isEqualTo(30);
        assertThat(requests).as("redirects are not followed").hasSize(2);
    }

    @Test
    void asksForTheTokenOnATerminalWithoutEchoingIt() throws Exception {
        Skip.unlessInstalled("script", LinuxCommandServerTest.class);
        String command = command("token_prompt", "0.1.0", Sha256.hex(archive));
        Files.writeString(folder.resolve("pasted"), command.replace("'=https'", "'=http'"));
        Files.writeString(folder.resolve("typed"), "\n" + TOKEN + "\n");

        Run run =
                run(
                        "sh",
                        """
                        cd %s
                        await() { timeout 60 sh -c "until grep -q '$1' output; do sleep 0.1; done"; }
                        { await token:; cat typed; await token=; } | script -qec 'sh pasted' /dev/null
                        """
                                .formatted(folder));

        assertThat(run.lines())
                .contains("argument=--delete-token-file")
                .filteredOn(line -> line.contains(TOKEN))
                .containsExactly("token=" + TOKEN);
    }

    /**
     * Serves HTTPS with a certificate of the issuer, and returns a command that reads a token file.
     */
    private String overTls(TestCertificate issuer, Optional<String> configuredCas)
            throws IOException {
        server.stop(0);
        HttpsServer secure =
                HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        secure.setHttpsConfigurator(new HttpsConfigurator(issuer.issue("server").serverContext()));
        secure.createContext("/", this::answer);
        secure.start();
        server = secure;
        privateCas = configuredCas;
        bootstrap = InstallCommandText.linuxBootstrap(configuredCas);
        Files.writeString(folder.resolve("my token"), TOKEN);
        return command("token_file", "0.1.0", Sha256.hex(archive));
    }

    @Test
    void oneLineGivesTheInstallerThePrivateCaAndTheTokenOfAFile() throws Exception {
        TestCertificate authority = TestCertificate.authority("private");
        String command = overTls(authority, Optional.of(authority.pem()));

        assertThat(command).hasLineCount(1).hasSizeLessThan(1024);
        assertThat(run("sh", command).lines())
                .contains("token=" + TOKEN)
                .containsSequence(authority.pem().lines().toList());

        Files.delete(folder.resolve("my token"));
        assertThat(run("sh", command).code()).as("there is no file").isEqualTo(15);
    }

    @Test
    void storedCommandBringsThePrivateCaAndOutlastsAChangeOfTheScript() throws Exception {
        oneLine = false;
        TestCertificate authority = TestCertificate.authority("private");
        String command = overTls(authority, Optional.of(authority.pem()));
        bootstrap = "echo of a later release";

        assertThat(run("sh", command).lines())
                .contains("token=" + TOKEN)
                .containsSequence(authority.pem().lines().toList());
    }

    @Test
    void tokenIsNotSentToAServerThatTheCaDidNotCertify() throws Exception {
        TestCertificate other = TestCertificate.authority("other");

        Run withCa =
                run("sh", overTls(other, Optional.of(TestCertificate.authority("private").pem())));
        Run withoutCa = run("sh", overTls(other, Optional.empty()));

        assertThat(withCa.lines()).anyMatch(line -> line.contains("the token was not sent"));
        assertThat(withoutCa.lines()).anyMatch(line -> line.contains("no script from"));
        assertThat(List.of(withCa.code(), withoutCa.code())).containsOnly(30);
        assertThat(requests).isEmpty();
    }

    @Test
    void changedBootstrapScriptIsNotRun() throws Exception {
        String command = command("lab", "0.1.0", Sha256.hex(archive));
        for (String changed :
                List.of(
                        "echo ran\n" + bootstrap,
                        bootstrap + "\necho ran",
                        bootstrap.substring(0, bootstrap.length() / 2))) {
            bootstrap = changed;

            assertThat(run("sh", command))
                    .isEqualTo(
                            new Run(
                                    31,
                                    List.of("ERROR [checksum_mismatch] copy the command again")));
        }
    }

    @Test
    void onlyTheLabVariantUsesPlainHttp() throws Exception {
        Files.writeString(folder.resolve("my token"), TOKEN);

        Run run = run("sh", command("token_file", "0.1.0", Sha256.hex(archive)));

        assertThat(run.lines()).anyMatch(line -> line.startsWith("ERROR [download_failed]"));
        assertThat(requests).isEmpty();
    }
}
