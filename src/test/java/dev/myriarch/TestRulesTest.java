package dev.myriarch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules for the sources of tests: a failure can be repeated, and no skip is silent. */
final class TestRulesTest {
    /** SecureRandom and random UUIDs are allowed: they make keys and IDs, not test cases. */
    private static final Pattern UNSEEDED =
            Pattern.compile(
                    """
                    new\\s+(java\\.util\\.)?(Splittable)?Random\\(\\s*(\\)|System\\.|Instant\\.)
                    | \\b(Splittable)?Random::new
                    | [sS](eed|EED)\\s*=\\s*(System\\.(nanoTime|current)|new\\s+SecureRandom)
                    | ThreadLocalRandom | Math(\\.|::)random
                    | RandomGenerator\\.(of|getDefault)\\(
                    | shuffle\\([\\w.]+\\)
                    """,
                    Pattern.COMMENTS);

    /** Every way to skip a test without {@code Skip}, which prints the reason and fails in CI. */
    private static final Pattern SILENT_SKIP =
            Pattern.compile(
                    """
                    \\.(BDD)?Assumptions\\b | \\bTest(Aborted|Skipped)Exception\\b
                    | jupiter\\.api\\.(Disabled|condition)\\b | \\bExecutionCondition\\b
                    """,
                    Pattern.COMMENTS);

    @Test
    void randomTestsTakeTheirSeedFromSeeds() throws IOException {
        // These draw serial numbers and ports, which have to differ between processes.
        assertThat(matches(UNSEEDED, Set.of("TestCertificate.java", "ListenPorts.java")))
                .as("unseeded randomness; use Seeds.get() or Seeds.random()")
                .isEmpty();
    }

    @Test
    void testsAreSkippedOnlyThroughSkip() throws IOException {
        assertThat(matches(SILENT_SKIP, Set.of("Skip.java", "SkipTest.java")))
                .as("assumptions and conditions; use Skip.unless")
                .isEmpty();
    }

    /** scripts/checks/fuzz takes each class with this suffix as a target. */
    @Test
    void eachFuzzTestHasAnEntryPointAndACorpus() throws IOException {
        assertThat(sources("FuzzTest.java"))
                .allSatisfy(source ->
                        assertThat(source)
                                .content()
                                .contains(
                                        "public static void fuzzerTestOneInput(",
                                        "FuzzCorpus.replay("));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "new Random().nextLong()",
                "new java.util.SplittableRandom()",
                "new Random(System.nanoTime())",
                "long seed = System.nanoTime();",
                "ThreadLocalRandom.current()",
                "Math.random()",
                "RandomGenerator.getDefault()",
                "Collections.shuffle(keys);"
            })
    void findsUnseededRandomness(String source) {
        assertThat(source).containsPattern(UNSEEDED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "import static org.junit.jupiter.api.Assumptions.assumeTrue;",
                "import static org.assertj.core.api.BDDAssumptions.given;",
                "import org.junit.jupiter.api.Disabled;",
                "import org.junit.jupiter.api.condition.EnabledOnOs;",
                "throw new TestAbortedException();"
            })
    void findsSilentSkips(String source) {
        assertThat(source).containsPattern(SILENT_SKIP);
    }

    private static List<Path> sources(String suffix) throws IOException {
        List<Path> sources;
        try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
            sources = files.filter(file -> file.toString().endsWith(suffix)).toList();
        }
        assertThat(sources).isNotEmpty();
        return sources;
    }

    private static List<String> matches(Pattern forbidden, Set<String> exempt) throws IOException {
        List<String> found = new ArrayList<>();
        for (Path source : sources(".java")) {
            String name = source.getFileName().toString();
            if (!exempt.contains(name) && !name.equals("TestRulesTest.java")) {
                forbidden
                        .matcher(Files.readString(source))
                        .results()
                        .forEach(match -> found.add(source + ": " + match.group()));
            }
        }
        return found;
    }
}
