package dev.myriarch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClasspathRoots;

import dev.myriarch.testing.Bash;
import dev.myriarch.testing.Skip;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** The groups of {@code scripts/tools/list-tests}, which the stages of the check run. */
final class TestGroupsTest {
    private static final Path CLASSES = Path.of("target/test-classes");
    private static final List<String> GROUPS = List.of("fast", "long", "integration", "scenarios");

    @Test
    void everyTestClassThatJunitFindsIsInExactlyOneGroup() {
        TestPlan plan =
                LauncherFactory.create()
                        .discover(
                                LauncherDiscoveryRequestBuilder.request()
                                        .selectors(selectClasspathRoots(Set.of(CLASSES)))
                                        .filters(ClassNameFilter.includeClassNamePatterns(".*Test"))
                                        .build());
        List<String> found =
                plan.getRoots().stream()
                        .flatMap(engine -> plan.getChildren(engine).stream())
                        .map(test -> ((ClassSource) test.getSource().orElseThrow()).getClassName())
                        .toList();

        assertThat(GROUPS.stream().flatMap(group -> list(group).stream()))
                .contains(TestGroupsTest.class.getName())
                .containsExactlyInAnyOrderElementsOf(found);
    }

    @Test
    void aStageRunsEachGroupOnce() throws IOException {
        String scripts =
                Files.readString(Path.of("scripts/test"))
                        + Files.readString(Path.of("scripts/check"));

        for (String group : GROUPS) {
            assertThat(scripts).containsOnlyOnce("run_java_tests " + group + " ");
        }
        String stages = scripts.split("selection=\" \\$\\{selection:-", 2)[1].split("}", 2)[0];
        assertThat(stages.split(" ")).contains("test", "integration", "scenarios");
    }

    @ParameterizedTest
    @CsvSource({
        ".ci/integration-tests, integration",
        ".ci/gate-tests, integration gate",
        ".ci/slow-tests, integration",
        ".ci/long-unit-tests, long"
    })
    void listsNameOnlyExistingClasses(String file, String group) throws IOException {
        assertThat(Files.readAllLines(Path.of(file)))
                .filteredOn(line -> !line.isBlank() && !line.startsWith("#"))
                .isSubsetOf(list(group));
    }

    @Test
    void documentsAndGoldenFilesAreCheckedFirstAlsoWhereThatNeedsPostgresql() {
        assertThat(list("fast"))
                .map(name -> name.substring(name.lastIndexOf('.') + 1))
                .contains(
                        "ApiReferenceTest",
                        "DocumentationTest",
                        "ManualExamplesTest",
                        "MetricsReferencePgTest",
                        "UncalledMethodsTest")
                .doesNotContain("AgentStorePgTest", "DevFleetScenarioTest");
    }

    /** scripts/test installs nothing, so a test that needs a program would never run there. */
    @Test
    void noClassOfScriptsTestCanSkipOrNeedsHelm() throws IOException {
        Map<String, Set<String>> references = references();
        Set<String> skipping =
                new HashSet<>(
                        Set.of(
                                Skip.class.getName(),
                                "dev.myriarch.delivery.catalogue.RenderedChart"));
        for (int before = 0; before < skipping.size(); ) {
            before = skipping.size();
            references.forEach((name, used) -> {
                if (used.stream().anyMatch(skipping::contains)) {
                    skipping.add(name);
                }
            });
        }
        assertThat(skipping).contains("dev.myriarch.delivery.executor.GiteaRolloutPgTest");
        // These test the skipping itself.
        skipping.removeAll(Set.of("dev.myriarch.testing.SkipTest", TestGroupsTest.class.getName()));

        assertThat(list("test").stream().filter(skipping::contains))
                .as(
                        "classes that use Skip or Helm, also through a fixture; add them to .ci/integration-tests")
                .isEmpty();
    }

    /** The classes that each class uses. A nested class counts as its outer class. */
    private static Map<String, Set<String>> references() throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(CLASSES.resolve("dev"))) {
            files = all.filter(file -> file.toString().endsWith(".class")).toList();
        }
        Map<String, Set<String>> references = new HashMap<>();
        for (Path file : files) {
            ClassModel model = ClassFile.of().parse(file);
            Set<String> used =
                    references.computeIfAbsent(outerName(model.thisClass()), _ -> new HashSet<>());
            for (PoolEntry entry : model.constantPool()) {
                if (entry instanceof ClassEntry type) {
                    used.add(outerName(type));
                }
            }
        }
        return references;
    }

    private static String outerName(ClassEntry type) {
        return type.asInternalName().split("\\$", 2)[0].replace('/', '.');
    }

    private static List<String> list(String group) {
        return new Bash(Path.of("")).run("scripts/tools/list-tests " + group);
    }
}
