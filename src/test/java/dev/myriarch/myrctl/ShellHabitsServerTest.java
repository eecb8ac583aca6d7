package dev.myriarch.myrctl;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.TestCertificate;
import dev.myriarch.testing.TunnelProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** myrctl as a process without a locale, started by the script that the archives have. */
class ShellHabitsServerTest {
    private static final String PRELUDE =
            """
            unset LANG LC_ALL LC_CTYPE HTTPS_PROXY https_proxy NO_PROXY no_proxy
            export MYRCTL_TOKEN=myra_madeup MYRCTL_CA_FILE=$PWD/ca.crt
            mkdir -p bin
            (. "$SCRIPTS/lib.sh"; myrctl_launcher) >bin/myrctl
            echo 'exec "$JAVA" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Djdk.net.hosts.file="$home/hosts" dev.myriarch.myrctl.Myrctl "$@"' >>bin/myrctl
            chmod +x bin/myrctl
            PATH=$PWD/bin:$PATH
            """;
    private static final String MASK = "myrctl add step mask --blueprint linux-host --param ";

    private final List<String> headersAtServer = new CopyOnWriteArrayList<>();
    @TempDir private Path folder;
    private HttpsServer server;
    private TunnelProxy proxy;

    @BeforeEach
    void start() throws IOException {
        Skip.unless(Files.exists(Path.of("/proc/self/cmdline")), getClass(), "it needs Linux");
        TestCertificate authority = TestCertificate.authority("private");
        authority.writeCertificate(folder, "ca");
        // No name is looked up outside this machine.
        Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost direct.test\n");
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(
                new HttpsConfigurator(
                        authority
                                .issueFor("fleet.test", "direct.test", "localhost")
                                .serverContext()));
        server.createContext(
                "/",
                exchange -> {
                    headersAtServer.addAll(exchange.getRequestHeaders().keySet());
                    byte[] body = "{\"items\":[],\"total\":0}".getBytes(StandardCharsets.UTF_8);
                    exchange.sendResponseHeaders(200, body.length);
                    exchange.getResponseBody().write(body);
                    exchange.close();
                });
        server.start();
        proxy = new TunnelProxy(server.getAddress().getPort());
    }

    @AfterEach
    void stop() throws IOException {
        if (server != null) {
            proxy.close();
            server.stop(0);
        }
    }

    /** From a file, so that the locale of the test does not change the script's bytes. */
    private CommandRun shell(String script) throws IOException {
        Path file = Files.writeString(folder.resolve("script"), PRELUDE + script);
        Map<String, String> environment =
                Map.of(
                        "JAVA", System.getProperty("java.home") + "/bin/java",
                        "CLASSPATH", System.getProperty("java.class.path"),
                        "SCRIPTS", Path.of("scripts").toAbsolutePath().toString(),
                        "PORT", Integer.toString(server.getAddress().getPort()),
                        "PROXY", proxy.uri().getAuthority());
        try (ProcessUnderTest process =
                ProcessUnderTest.start(List.of("bash", file.toString()), folder, environment)) {
            int exitCode = process.awaitEnd(Duration.ofMinutes(2));
            return new CommandRun(
                    exitCode,
                    String.join("\n", process.output()),
                    String.join("\n", process.errors()));
        }
    }

    private void createRepository() {
        assertThat(CommandRun.in(folder, "init", ".", "--gateway", "127.0.0.1:4317").exitCode())
                .isZero();
    }

    @Test
    void proxyGetsItsPasswordAndTheServerDoesNot() throws IOException {
        CommandRun run =
                shell(
                        "https_proxy=jane:p%40ss@$PROXY MYRCTL_SERVER=https://fleet.test myrctl get fleets");

        assertThat(run.exitCode()).as(run.transcript()).isZero();
        assertThat(proxy.heads().getFirst())
                .startsWith("CONNECT fleet.test:443")
                .contains("Basic amFuZTpwQHNz")
                .doesNotContain("myra_");
        assertThat(headersAtServer).contains("Authorization").doesNotContain("Proxy-authorization");
    }

    @ParameterizedTest
    @CsvSource({
        "direct.test, NO_PROXY=.test",
        "localhost, NO_PROXY=other",
        "localhost, HTTPS_PROXY=::"
    })
    void loopbackAndExemptServersAreCalledDirectly(String host, String variable)
            throws IOException {
        CommandRun run =
                shell(
                        "HTTPS_PROXY=$PROXY %s MYRCTL_SERVER=https://%s:$PORT myrctl get fleets"
                                .formatted(variable, host));

        assertThat(run.exitCode()).as(run.transcript()).isZero();
        assertThat(proxy.asked()).isEmpty();
    }

    @Test
    void errorNamesTheProxyWithoutItsPassword() throws IOException {
        CommandRun run =
                shell(
                        "HTTPS_PROXY=jane:hidden@$PROXY MYRCTL_SERVER=https://other.test myrctl get fleets");

        assertThat(run.exitCode()).isEqualTo(5);
        assertThat(run.err())
                .contains(
                        "through the proxy " + proxy.uri().getAuthority(),
                        "add other.test to NO_PROXY")
                .doesNotContain("hidden");
    }

    @Test
    void argumentIsReadAsUtf8() throws IOException {
        createRepository();

        CommandRun run = shell(MASK + "fields=teléfono");

        assertThat(run.exitCode()).as(run.transcript()).isZero();
        assertThat(folder.resolve("gitops/blueprints/linux-host.yaml"))
                .content(StandardCharsets.UTF_8)
                .contains("teléfono");
    }

    @ParameterizedTest
    @CsvSource({"C", "C.UTF-8"})
    void argumentThatCannotBeDecodedIsRefused(String locale) throws IOException {
        createRepository();

        CommandRun run = shell("LC_ALL=" + locale + " " + MASK + "fields=$'tel\\xe9fono'");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("argument 7 is not valid", "UTF-8");
        assertThat(folder.resolve("gitops/blueprints/linux-host.yaml"))
                .content()
                .doesNotContain("fono");
    }

    @Test
    void pathsOutsideAsciiAreFound() throws IOException {
        createRepository();

        CommandRun run =
                shell(
                        "mkdir josé; mv gitops josé/año; cd josé; myrctl validate año; code=$?; cd ..; rm -r josé; exit $code");

        assertThat(run.exitCode()).as(run.transcript()).isZero();
    }

    @Test
    void workingDirectoryThatCannotBeDecodedIsRefused() throws IOException {
        CommandRun run =
                shell(
                        "mkdir $'jos\\xe9'; cd jos*; myrctl init; code=$?; cd ..; rmdir jos*; exit $code");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("working directory is not valid", "UTF-8");
    }

    @Test
    void importReadsAProcessSubstitution() throws IOException {
        CommandRun run =
                shell(
                        "myrctl import <(echo '%s') --name piped"
                                .formatted(StandardInputTest.CONFIG));

        assertThat(run.exitCode()).as(run.transcript()).isZero();
    }

    @Test
    void fullDiskIsReportedAndAClosedPipeIsNot() throws IOException {
        CommandRun full = shell("myrctl version >/dev/full");
        CommandRun closed = shell("myrctl version | true");

        assertThat(full.exitCode()).isEqualTo(2);
        assertThat(full.err()).contains("standard output cannot be written: No space left");
        assertThat(closed.err()).isEmpty();
    }
}
