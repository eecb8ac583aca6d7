package dev.myriarch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.Skip;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The packagers with a fake JDK, in a path with a space. scripts/checks/archives uses the real JDK.
 */
final class PackagingScriptsTest {
    private static final String CHECKOUT =
            """
            (cd "$SOURCE" && cp -R --parents scripts examples/quickstart deploy/systemd pom.xml LICENSE THIRD_PARTY_NOTICES "$CHECKOUT")
            mkdir -p api src/main src/build web docs/operate target/lib jdk/bin
            echo '#!/bin/sh\ntouch "$2/$3"' >scripts/package/sbom
            echo 'JAVA_VERSION="25"' >jdk/release
            touch docs/operate/runbooks.md target/lib/a.jar target/myriarch.jar target/.built
            """;
    private static final String JPACKAGE =
            """
            until [ "$1" = --dest ]; do shift; done
            mkdir -p "$2/myriarchd" && cd "$2/myriarchd"
            mkdir -p bin lib/app lib/runtime/bin
            touch lib/app/myriarchd.cfg lib/runtime/java.security
            cp /bin/sh bin/myriarchd
            cp "$JAVA_HOME/bin/myriarch-sim" bin
            cp "$JAVA_HOME/bin/java" lib/runtime/bin
            """;

    /** Begins to write the cache. Each test appends what the server does next. */
    private static final String JAVA =
            """
            for argument; do
              case $argument in -XX:AOTCacheOutput=*) cache=${argument#*=} ;; esac
            done
            echo partial >"$cache"
            case $cache in */myrctl.aot) exit ;; esac
            touch "$cache.config"
            """;

    private final Path checkout;

    PackagingScriptsTest(@TempDir Path temporary) {
        checkout = temporary.resolve("with space");
    }

    @BeforeEach
    void createCheckout() throws IOException {
        Skip.unless(
                System.getProperty("os.name").equals("Linux"),
                getClass(),
                "the server is packaged on Linux only");
        Skip.unlessInstalled("objdump", getClass());
        Files.createDirectory(checkout);
        run(0, CHECKOUT);
        fake("javac", "");
        fake("jar", "");
        fake("jpackage", JPACKAGE);
        fake("myriarch-sim", "echo $$ >>pids; exec sleep 600");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void completeRehearsalGivesTheCacheIfTheServerStopsCleanly(int exitCode) throws IOException {
        // Agents appear only once the simulator runs. A child that Bash has forked but not yet
        // replaced would answer SIGTERM by running the script's EXIT trap.
        fake("myriarch-sim", "touch online; exec sleep 600");
        fake(
                "curl",
                """
                [ -f online ] || exit 1
                case $* in *status=offline*) rm online ;; esac
                echo '"total":1500'
                """);
        String server =
                """
                trap 'exit %d' TERM
                echo 'url: http://127.0.0.1:0'
                echo 'ready in 1 s'
                while :; do sleep 0.1; done
                """
                        .formatted(exitCode);
        fake("java", JAVA + server);

        assertThat(run(exitCode, "scripts/package/server dist; tar -tzf dist/*.tar.gz"))
                .contains(exitCode == 0 ? "myriarchd.aot\n" : "did not end well");
    }

    @Test
    void rehearsalTimeoutGivesArchiveAndImageWithoutCacheAndLeavesNoProcess() throws IOException {
        // Like PostgreSQL, the child is in another session. The server ignores SIGTERM.
        fake(
                "java",
                JAVA
                        + """
                        setsid sleep 600 &
                        printf '%s\\n' $! $$ >>pids
                        trap '' TERM
                        echo 'ready in 1 s'
                        exec sleep 600
                        """);

        assertThat(run(0, "scripts/package/server --rehearsal-timeout 5 dist"))
                .contains("timed out after 5 seconds", "WARNING: the server has no AOT cache");

        // On a busy machine, the timeout can come before the simulator starts.
        assertThat(Files.readAllLines(checkout.resolve("pids")))
                .hasSizeBetween(2, 3)
                .noneMatch(pid -> Files.exists(Path.of("/proc", pid, "exe")));
        assertThat(run(0, "tar -tzf dist/*.tar.gz"))
                .contains("bin/myriarchd", "myrctl.aot")
                .doesNotContain("myriarchd.aot");
        assertThat(run(0, "tar -xzOf dist/*.tar.gz ./REQUIREMENTS")).contains("with glibc 2.");
        assertThat(run(0, "scripts/package/images --only server --packed dist"))
                .contains(".oci.tar");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 124})
    void serverThatExitsDuringTheRehearsalGivesNoArchive(int exitCode) throws IOException {
        fake("java", JAVA + "echo out of memory >&2; exit " + exitCode);

        assertThat(run(1, "scripts/package/server dist"))
                .contains("the rehearsal ended before", "out of memory");
        assertThat(checkout.resolve("dist")).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource({
        "myriarch_1, myriarchd.aot, 0",
        "myriarch_1, myrctl.aot, 1",
        "myrctl-1, myrctl.aot, 0",
        "myrctl-1, myriarch.jar, 1",
        "myriarch-updater_1, myriarch.jar, 0"
    })
    void releaseWorkflowRequiresTheCaches(String archive, String file, int exitCode)
            throws IOException {
        String workflow = Files.readString(Path.of(".github/workflows/release.yml"));
        String step =
                workflow.split("Require the AOT caches\\s+run: \\|", 2)[1].split("\n +- ", 2)[0];
        run(
                0,
                "mkdir app dist; touch app/%s; tar -czf dist/%s.tar.gz ./app"
                        .formatted(file, archive));

        run(exitCode, step);
    }

    @ParameterizedTest
    @CsvSource({
        "2.17, 2.17, false",
        "2.28, 2.28, false",
        "2.34, 2.34, true",
        "ABI_DT_RELR, 2.36, true"
    })
    void reportsTheHighestGlibcAndTheSystemLibraries(String symbol, String glibc, boolean warns)
            throws IOException {
        fake("libjvm.so", "");
        fake(
                "objdump",
                """
                printf '  NEEDED  %s\\n' libz.so.1 libjvm.so libc.so.6
                printf '    0x0d696919 0x00 02 %s\\n' GLIBC_2.9 GLIBCXX_3.4 GLIBC_PRIVATE GLIBC_\
                """
                        + symbol);

        String output = run(0, "scripts/package/requirements myrctl jdk");

        assertThat(output)
                .contains("glibc " + glibc + " or newer", "libraries: libc.so.6 libz.so.1")
                .contains(Files.readAllLines(checkout.resolve("jdk/REQUIREMENTS")));
        assertThat(output.contains("WARNING")).isEqualTo(warns);
    }

    @ParameterizedTest
    @ValueSource(strings = {"server", "updater", "images", "linux", "rehearse-server"})
    void linuxPackagersSaySoFirstOnMacos(String packager) throws IOException {
        fake("uname", "echo Darwin");
        for (String tool : List.of("date", "find", "mkdir", "readlink", "sed")) {
            fake(tool, "echo illegal option >&2; exit 2");
        }

        assertThat(run(1, "scripts/package/" + packager)).hasLineCount(1).contains("Linux");
    }

    @Test
    void rehearsalTimeoutOfZeroStartsNoServer() throws IOException {
        fake("java", JAVA + "touch started");

        assertThat(run(0, "scripts/package/server --rehearsal-timeout 0 dist"))
                .doesNotContain("timed out");
        assertThat(checkout.resolve("started")).doesNotExist();
    }

    @Test
    void onlyThePackageOfASnapshotGetsTheTimeOfItsCommit() {
        String script =
                ". scripts/lib.sh; echo '  <version>%s</version>' >pom.xml; SOURCE_DATE_EPOCH=1767225601 %s build_version dated";

        assertThat(run(0, script.formatted("1.2.0-SNAPSHOT", "").replace(" dated", "")))
                .isEqualTo("1.2.0-SNAPSHOT");
        assertThat(run(0, script.formatted("1.2.0-SNAPSHOT", "")))
                .isEqualTo("1.2.0-SNAPSHOT.20260101000001");
        assertThat(run(0, script.formatted("1.2.0", ""))).isEqualTo("1.2.0");
        assertThat(run(0, script.formatted("1.2.0", "MYRIARCH_VERSION=2.0.0-rc.1")))
                .isEqualTo("2.0.0-rc.1");
        assertThat(run(1, script.formatted("1.2.0", "MYRIARCH_VERSION=v2")))
                .contains("v2 is not a version");
    }

    @Test
    void commitIsDirtyAfterAChangeButNotAfterABuild() {
        String print = "; . scripts/lib.sh; build_commit";
        String commit =
                "git init -q; git add .; git -c user.name=a -c user.email=a -c commit.gpgsign=false commit -qm a";
        assertThat(run(0, "(cd ..; " + commit + ")" + print)).isEqualTo("unknown");
        String head = run(0, commit + "; git rev-parse HEAD");

        assertThat(run(0, "mkdir dist; touch dist/a.deb" + print)).isEqualTo(head);
        assertThat(run(0, "touch src/New.java" + print)).isEqualTo(head + "-dirty");
        assertThat(run(0, "rm src/New.java; echo >>pom.xml" + print)).isEqualTo(head + "-dirty");
    }

    /** dpkg passes words, and rpm numbers. */
    @ParameterizedTest
    @CsvSource({
        "myriarch, after_install configure, try-restart",
        "myriarch, before_remove upgrade, ''",
        "myriarch, before_remove 1, ''",
        "myriarch, before_remove remove, disable",
        "myriarch, before_remove 0, disable",
        "myrctl, after_install 1, ''",
        "myrctl, before_remove remove, ''"
    })
    void upgradeRestartsTheServerAndOnlyItsRemovalStopsIt(String name, String hook, String action)
            throws IOException {
        fake("update-alternatives", "");
        fake("systemctl", "case $1 in daemon-reload | --quiet) ;; *) echo $1 >>actions ;; esac");
        String hooks =
                Files.readString(Path.of("src/build/package/hooks.sh"))
                        .replace("/run/systemd/system", ".");

        run(0, "touch actions; package=%s\n%s\n%s".formatted(name, hooks, hook));

        assertThat(checkout.resolve("actions")).hasContent(action);
    }

    private void fake(String name, String script) throws IOException {
        Path file =
                Files.writeString(
                        checkout.resolve("jdk/bin/" + name), "#!/bin/sh\n" + script + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    /** Returns both outputs of a script that has to end with {@code exitCode}. */
    private String run(int exitCode, String script) {
        Map<String, String> environment =
                Map.of(
                        "SOURCE",
                        Path.of("").toAbsolutePath().toString(),
                        "CHECKOUT",
                        checkout.toString(),
                        "JAVA_HOME",
                        checkout + "/jdk",
                        "PATH",
                        checkout + "/jdk/bin:" + System.getenv("PATH"),
                        "MYRIARCH_DEV_POSTGRES_BIN",
                        "unused");
        List<String> command = List.of("bash", "-eo", "pipefail", "-c", "exec 2>&1\n" + script);
        try (ProcessUnderTest process = ProcessUnderTest.start(command, checkout, environment)) {
            int actual = process.awaitEnd(Duration.ofMinutes(2));
            String output = String.join("\n", process.output());
            assertThat(actual).as(output).isEqualTo(exitCode);
            return output;
        }
    }
}
