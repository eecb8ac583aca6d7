package dev.myriarch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.distribution.artifact.io.PackagedInstallers;
import dev.myriarch.testing.ProcessUnderTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Finds, on any system, what would break the everyday scripts and tests on macOS. */
final class PortabilityTest {
    /** The scripts that these name are checked too. */
    private static final List<String> ENTRY_POINTS =
            List.of(
                    "lib.sh",
                    "dev",
                    "test",
                    "myrctl",
                    "myriarch-sim",
                    "myriarch-updater",
                    "format",
                    "release");

    private static final Set<String> NOT_FOR_MACOS =
            Set.of("check", "package/server", "package/updater", "package/images", "package/linux");
    private static final Pattern SCRIPT_REFERENCE = Pattern.compile("(?<=scripts/)[\\w./-]*\\w");
    private static final Pattern OTHER_LOOPBACK_ADDRESS =
            Pattern.compile("(?<![\\d.])127\\.(?!0\\.0\\.[01]\\b)\\d+\\.\\d+\\.\\d*");

    /** Without {@code ec_param_enc}, it writes a curve's parameters instead of its name. */
    private static final Pattern NOT_IN_LIBRESSL =
            Pattern.compile(
                    "ec_paramgen_curve(?!.*ec_param_enc)|openssl .* -(verify_hostname|checkhost|noenc|ext)\\b");

    private static final Pattern ED25519 = Pattern.compile("openssl .*(-algorithm ed25519|-rawin)");
    private static final Pattern OPENSSL_VERSION = Pattern.compile("OpenSSL \\d");

    /** These neither bind nor connect to the addresses that they name. */
    private static final Set<String> ADDRESSES_AS_DATA =
            Set.of("AddressPolicyTest", "PortabilityTest", "WaveChecksPgTest");

    @Test
    void scriptsNeedOnlyBash32AndBsdTools() throws IOException {
        List<String> scripts = new ArrayList<>(ENTRY_POINTS);
        List<String> problems = new ArrayList<>();
        for (int next = 0; next < scripts.size(); next++) {
            Path file = Path.of("scripts", scripts.get(next));
            String text = Files.readString(file);
            ShellPortability.problems(text).forEach(problem -> problems.add(file + ":" + problem));
            SCRIPT_REFERENCE
                    .matcher(text.replaceAll("(?m)^ *#.*", ""))
                    .results()
                    .map(MatchResult::group)
                    .filter(name -> !scripts.contains(name) && !NOT_FOR_MACOS.contains(name))
                    .filter(name -> Files.isRegularFile(Path.of("scripts", name)))
                    .forEach(scripts::add);
        }

        assertThat(scripts)
                .contains(
                        "tools/stages.sh",
                        "tools/list-tests",
                        "tools/check-report",
                        "package/myrctl");
        assertThat(problems)
                .as("fix these, or put \"# portable: REASON\" on the line before")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mapfile -t lines <file",
                "echo $BASHPID",
                "local -A seen",
                "wait -n",
                "read -r -t 0.5 line",
                "echo ${name,,}",
                "echo ${name@Q}",
                "echo ${a[-1]}",
                "run \"${@}\"",
                "if [[ -v name ]]; then",
                "make |& tee log",
                "exec {lock}>file",
                "echo {1..9..2}",
                "echo \"$(case $1 in a) echo b ;; esac)\"",
                ". <(env)",
                "a=(); run \"${a[@]}\"",
                "a=(one); a=(); run \"${a[*]}\"",
                "a=(\"$1\"/*.xml); run \"${a[@]}\"",
                "a=(\"$@\"); run \"${a[@]}\"",
                "a+=(one); run \"${a[@]}\"",
                "sed -i s/a/b/ file",
                "sed '0,/a/d' file",
                "sed 's/a\\+//' file",
                "grep -oP a file",
                "date -u -d @1",
                "now=$(date +%s%N)",
                "stat -c %s file",
                "find . -type f -printf %p",
                "head -n -1",
                "xargs -d , echo",
                "mv -T a b",
                "install -Dm644 a b",
                "du -sb .",
                "mktemp -d -p .",
                "readlink -m a",
                "base64 -w0",
                "touch -d @1 file",
                "tar -c --sort=name .",
                "cp -R --parents a b",
                "awk '{ print strftime() }'",
                "cores=$(nproc)",
                "timeout 5 make",
                "cat file | sha256sum",
                "cat /proc/meminfo",
                "# portable: only the next line\ntrue\nflock 9"
            })
    void findsUnportableShell(String script) {
        assertThat(ShellPortability.problems(script)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a=(); run ${a[@]+\"${a[@]}\"} \"${#a[@]}\" \"${!a[@]}\"",
                "a=(\"$java\" -ea); run \"${a[@]}\"",
                "sed -i.old s/a/b/ file | grep -i a",
                "! command -v flock >/dev/null || flock 9",
                "echo the timeout passed",
                "# mapfile needs Bash 4",
                "# portable: only Linux gets here\ncat /proc/meminfo"
            })
    void acceptsPortableShell(String script) {
        assertThat(ShellPortability.problems(script)).isEmpty();
    }

    @Test
    void manualAndEverydayTestsWorkWithLibreSsl() throws IOException {
        List<Path> files =
                new ArrayList<>(everydayTests().stream().map(PortabilityTest::source).toList());
        files.remove(source(getClass().getName()));
        files.add(source(PackagedInstallers.class.getName()));
        try (Stream<Path> pages = Files.walk(Path.of("docs"))) {
            pages.filter(page -> page.toString().endsWith(".md")).forEach(files::add);
        }
        List<String> found = new ArrayList<>();
        for (Path file : files) {
            libreSslProblems(Files.readString(file))
                    .forEach(problem -> found.add(file + ": " + problem));
        }

        assertThat(found).as("the openssl of macOS is LibreSSL 3.3").isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out key",
                "openssl verify -CAfile ca.crt -verify_hostname NAME new.crt",
                "openssl genpkey -algorithm ed25519"
            })
    void findsWhatLibreSslLacks(String text) {
        assertThat(libreSslProblems(text)).hasSize(1);
    }

    /** Ed25519 has no portable command, so the text has to name the version that it needs. */
    private static List<String> libreSslProblems(String text) {
        boolean namesVersion = OPENSSL_VERSION.matcher(text).find();
        return text.lines()
                .filter(line ->
                        NOT_IN_LIBRESSL.matcher(line).find()
                                || (!namesVersion && ED25519.matcher(line).find()))
                .toList();
    }

    @Test
    void everydayTestsUseOneLoopbackAddress() throws IOException {
        List<String> found = new ArrayList<>();
        for (String name : everydayTests()) {
            if (!ADDRESSES_AS_DATA.contains(name.substring(name.lastIndexOf('.') + 1))) {
                OTHER_LOOPBACK_ADDRESS
                        .matcher(Files.readString(source(name)))
                        .results()
                        .forEach(match -> found.add(name + ": " + match.group()));
            }
        }

        assertThat(found).as("macOS configures only 127.0.0.1").isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"127.0.0.2", "http://127.0.0.10:80", "127.1.0.1", "\"127.0.0.\" + host"})
    void findsOtherLoopbackAddresses(String source) {
        assertThat(source).containsPattern(OTHER_LOOPBACK_ADDRESS);
    }

    /** Nested and generated classes have no source file that {@link FileNameCaseTest} would see. */
    @ParameterizedTest
    @ValueSource(strings = {"target/classes/dev", "target/test-classes/dev"})
    void noClassFilesDifferOnlyInCase(String directory) throws IOException {
        try (Stream<Path> paths = Files.walk(Path.of(directory))) {
            Set<String> seen = new HashSet<>();
            assertThat(paths.filter(path -> !seen.add(path.toString().toLowerCase(Locale.ROOT))))
                    .isEmpty();
        }
    }

    private static Path source(String testClass) {
        return Path.of("src/test/java", testClass.replace('.', '/') + ".java");
    }

    private static List<String> everydayTests() {
        List<String> command = List.of("scripts/tools/list-tests", "test");
        try (ProcessUnderTest script = ProcessUnderTest.start(command, Path.of("."), Map.of())) {
            assertThat(script.awaitEnd(Duration.ofMinutes(1))).as("%s", script.errors()).isZero();
            assertThat(script.output()).isNotEmpty();
            return script.output();
        }
    }
}
