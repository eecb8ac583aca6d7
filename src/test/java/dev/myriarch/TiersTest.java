package dev.myriarch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.Bash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The list {@code .ci/tiers} leaves out no test class, check or benchmark. */
final class TiersTest {
    private static final Bash BASH = new Bash(Path.of(""));
    private static final Pattern CHECK_OR_BENCHMARK =
            Pattern.compile("(scripts/(?:checks|bench)/[\\w-]+)");

    /** A line of the list, as the scripts read it. */
    private record Line(String part, String keyword, String value) {}

    private final List<Line> lines =
            BASH.run(". scripts/lib.sh; . scripts/tools/tier-list.sh; tier_lines").stream()
                    .map(line -> line.split(" ", 3))
                    .map(words -> new Line(words[0], words[1], words[2]))
                    .toList();

    /** {@link TestGroupsTest} shows that the stages of the check have every class. */
    @Test
    void everyStageOfTheCheckIsInOnePart() throws IOException {
        List<String> stages = new ArrayList<>(List.of("integration", "scenarios"));
        values("check").forEach(value -> stages.addAll(List.of(value.split(" ", -1))));

        assertThat(stages)
                .containsExactlyInAnyOrder(
                        matches(Pattern.compile("\\$\\{selection:-(.*)}"), read("scripts/check"))
                                .getFirst()
                                .split(" ", -1));
        assertThat(lines).contains(new Line("gate", "check", "test error-prone lint"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"integration", "scenarios"})
    void everyClassOfAStageIsInAPart(String stage) {
        List<String> inParts =
                lines.stream()
                        .filter(line -> line.keyword().equals(stage))
                        .map(Line::part)
                        .distinct()
                        .flatMap(part -> list(stage + " " + part).stream())
                        .toList();

        assertThat(inParts).isNotEmpty().hasSameElementsAs(list(stage));
    }

    /** A renamed class would otherwise move from the gate to the full tier unnoticed. */
    @ParameterizedTest
    @ValueSource(strings = {"integration", "scenarios"})
    void everyPatternMatchesAClass(String stage) {
        List<String> classes = list(stage);

        assertThat(values(stage))
                .filteredOn(pattern -> {
                    String regex = pattern.replace(".", "[.]").replace("*", ".*");
                    return classes.stream()
                            .noneMatch(name -> name.matches("dev[.]myriarch[.]" + regex));
                })
                .as("patterns in .ci/tiers that match no class")
                .isEmpty();
    }

    @Test
    void everyCheckAndBenchmarkIsInAPartOrCalledFromOne() throws IOException {
        List<String> reached = new ArrayList<>(List.of("scripts/check"));
        reached.addAll(matches(CHECK_OR_BENCHMARK, String.join("\n", values("run"))));
        for (int next = 0; next < reached.size(); next++) {
            String commands =
                    read(reached.get(next)).replaceAll("(?m)^ *#.*|\\b(fail|echo) \".*", "");
            matches(CHECK_OR_BENCHMARK, commands).stream()
                    .filter(script -> !reached.contains(script))
                    .forEach(reached::add);
        }

        assertThat(Stream.of("scripts/checks", "scripts/bench").flatMap(TiersTest::files))
                .as("add a line \"run SCRIPT\" to .ci/tiers")
                .contains("scripts/checks/faults")
                .isSubsetOf(reached);
    }

    @Test
    void everyCommandStartsAnExecutableScript() {
        assertThat(values("run"))
                .map(command -> command.replaceAll("^(\\w+=\\S* )*", "").split(" ", 2)[0])
                .allSatisfy(script -> assertThat(Path.of(script)).isExecutable());
    }

    @Test
    void everyGroupOfHostTasksIsInOnePart() {
        String directory = "src/test/java/dev/myriarch/delivery/install/hosts";
        List<String> groups =
                matches(
                        Pattern.compile("/(?!HostTasks)(\\w+)Tasks\\.java"),
                        String.join("\n", files(directory).toList()));

        String onDefaultSystem = String.join("\n", values("run")).replaceAll(".* --debian .*", "");
        assertThat(matches(Pattern.compile("--only (\\w+)"), onDefaultSystem))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(groups);
    }

    @Test
    void theWorkflowsTakeTheirPartsFromTheList() throws IOException {
        assertThat(read(".github/workflows/ci.yml")).contains("- run: .ci/run\n");
        assertThat(read(".github/workflows/scheduled.yml"))
                .contains("scripts/tiers list", "scripts/tiers run")
                .doesNotContain("scripts/checks/");
        assertThat(read(".github/workflows/release.yml"))
                .contains("tiers:\n    uses: ./.github/workflows/scheduled.yml")
                .contains("publish:\n    needs: [tiers, build]");
    }

    private List<String> values(String keyword) {
        return lines.stream()
                .filter(line -> line.keyword().equals(keyword))
                .map(Line::value)
                .toList();
    }

    private static List<String> list(String arguments) {
        return BASH.run("scripts/tools/list-tests " + arguments);
    }

    private static List<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }

    private static Stream<String> files(String directory) {
        return BASH.run("find " + directory + " -type f").stream();
    }

    private static String read(String file) throws IOException {
        return Files.readString(Path.of(file));
    }
}
