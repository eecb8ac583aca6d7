package dev.myriarch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.ProcessUnderTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The checks of {@code scripts/tools/toolchain.sh}, with shell functions in place of the tools. */
final class ToolchainScriptTest {
    private static final String SUPPORTED_MACHINE =
            """
            set -euo pipefail
            . scripts/lib.sh
            PATH=$HOME/bin os=Linux macos=15.1 node=26.0.0 maven=3.10.0 maven_jdk=25.0.1
            uname() { echo "$os"; }
            sw_vers() { echo "$macos"; }
            node() { echo "v$node"; }
            mvn() { printf 'Apache Maven %s\\nJava version: %s, vendor\\n' "$maven" "$maven_jdk"; }
            npm() { :; }
            git() { :; }
            system_jdks() { :; }
            """;

    private Path home;

    @BeforeEach
    void installJdk(@TempDir Path temporary) throws IOException {
        home = temporary.resolve("my home");
        jdk("jdk", "25.0.1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "node=27.1.0",
                "maven=4.0.0-rc-5",
                "os=Darwin macos=12.3",
                "os=Darwin macos=26.0.1",
                "os=MINGW64_NT; unset -f node"
            })
    void acceptsSupportedVersionsSilently(String machine) {
        assertThat(output(machine + "; need_build_tools")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    node=18.20.0            | Node 18.20.0 is not supported | nodejs.org
                    node=25.9.0             | Node 25.9.0 is not supported  | 26 or newer
                    node=23.12.0 os=Darwin  | Node 23.12.0 is not supported | brew install node
                    node() { return 1; }    | "node --version" failed       | nodejs.org
                    unset -f node           | Node is missing               | nodejs.org
                    unset -f npm            | npm is missing                | nodejs.org
                    maven=3.9.9             | Maven 3.9.9 is not supported  | maven.apache.org
                    unset -f mvn; os=Darwin | Maven is missing              | brew install maven
                    mvn() { echo a; echo b; } | "mvn --version" failed (a)  | 3.10 or newer
                    maven_jdk=1.8.0_402     | Maven uses JDK 8              | ~/.mavenrc
                    unset JAVA_HOME         | no JDK was found              | adoptium.net
                    JAVA_HOME= os=Darwin    | no JDK was found              | brew install openjdk@25
                    unset -f git            | git is missing                | system's package
                    os=FreeBSD              | FreeBSD is not supported      | Linux, macOS
                    os=Darwin macos=11.7    | macOS 11.7 is not supported   | 12.3 or newer
                    os=Darwin macos=12.2    | macOS 12.2 is not supported   | 12.3 or newer
                    os=MSYS; use_postgres   | MSYS is not supported         | WSL 2
                    """)
    void rejectsWithOneLineAndAdviceForTheSystem(String machine, String problem, String advice) {
        assertThat(error(machine + "; need_build_tools"))
                .startsWith("dev: " + problem)
                .contains(advice);
    }

    @Test
    void namesTheVersionOfAnOldJdk() throws IOException {
        jdk("jdk", "21.0.4");

        assertThat(error("use_jdk")).startsWith("dev: JDK 21 is not supported; set JAVA_HOME");
    }

    @Test
    void prefersJavaHomeThenJdk25ThenTheNewest() throws IOException {
        String choose = "use_jdk; echo \"$JAVA_HOME\"";
        jdk("jdk", "17.0.2");
        jdk(".jdks/a", "26.0.1");
        String newest = jdk(".jdks/b", "27");
        assertThat(output(choose)).containsExactly(newest);

        String preferred = jdk("Library/Java/JavaVirtualMachines/a/Contents/Home", "25");
        jdk("Library/Java/JavaVirtualMachines/b/Contents/Home", "26");
        assertThat(output(choose)).containsExactly(preferred);

        String explicit = jdk("jdk", "26");
        assertThat(output(choose)).containsExactly(explicit);
    }

    @Test
    void aotCacheIsOutdatedAfterAJdkUpgrade() throws IOException {
        Files.setLastModifiedTime(Files.createFile(home.resolve("jar")), FileTime.fromMillis(0));
        Files.createFile(home.resolve("cache"));
        String check = "aot_cache_is_current ~/cache ~/jar || echo outdated";
        assertThat(output("aot_cache_key ~/jar >~/cache.key; " + check)).isEmpty();

        jdk("jdk", "25.0.2");

        assertThat(output(check)).containsExactly("outdated");
    }

    private String jdk(String name, String version) throws IOException {
        Path jdk = home.resolve(name);
        Path javac = Files.createDirectories(jdk.resolve("bin")).resolve("javac");
        assertThat(Files.writeString(javac, "").toFile().setExecutable(true)).isTrue();
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
        return jdk.toString();
    }

    private List<String> output(String script) {
        try (ProcessUnderTest shell = start(script)) {
            assertThat(shell.awaitEnd(Duration.ofMinutes(1))).as("%s", shell.errors()).isZero();
            assertThat(shell.errors()).isEmpty();
            return shell.output();
        }
    }

    private String error(String script) {
        try (ProcessUnderTest shell = start(script)) {
            assertThat(shell.awaitEnd(Duration.ofMinutes(1))).isEqualTo(1);
            assertThat(shell.output()).isEmpty();
            assertThat(shell.errors()).hasSize(1);
            return shell.errors().getFirst();
        }
    }

    private ProcessUnderTest start(String script) {
        return ProcessUnderTest.start(
                List.of("bash", "-c", SUPPORTED_MACHINE + script, "scripts/dev"),
                Path.of("."),
                Map.of(
                        "HOME",
                        home.toString(),
                        "JAVA_HOME",
                        home + "/jdk",
                        "CDPATH",
                        ".",
                        "LC_ALL",
                        "C"));
    }
}
