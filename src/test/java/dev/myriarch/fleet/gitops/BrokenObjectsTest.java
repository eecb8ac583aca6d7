package dev.myriarch.fleet.gitops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.gitops.io.RepositoryLimits;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import dev.myriarch.fleet.gitops.validate.SnapshotValidator;
import dev.myriarch.platform.domain.IssueCode;
import dev.myriarch.testing.TestRepository;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** One run tells the mistakes of every object, and none that only follows from another. */
final class BrokenObjectsTest {
    private static final String LINUX = "selector: {matchAttributes: {os.type: linux}}\n";
    private static final TestRepository SOUND =
            TestRepository.empty()
                    .blueprint("good", TestRepository.MINIMAL_CONFIG)
                    .object("Fleet", "good", LINUX + "blueprint: good")
                    .object("SampleAgent", "s", "attributes: {os.type: linux}");

    @Test
    void errorsOfAllPhasesAreToldTogether() {
        TestRepository repository =
                SOUND.object("Fleet", "parsed", LINUX + "priority: high\nblueprint: good")
                        .object("Fleet", "referring", LINUX + "blueprint: godo")
                        .blueprint("rendered", "receivers: {nop: }")
                        .object("Fleet", "rendered", LINUX + "priority: 5\nblueprint: rendered");

        SnapshotValidator.Result result = repository.validate();

        assertThat(result.snapshot()).isEmpty();
        assertThat(result.issues())
                .filteredOn(Issue::isError)
                .extracting(Issue::code, Issue::object)
                .extracting(Object::toString)
                .containsExactlyInAnyOrder(
                        "(\"invalid_field\", \"Fleet/parsed\")",
                        "(\"blueprint_not_found\", \"Fleet/referring\")",
                        "(\"invalid_pipeline\", \"Blueprint/rendered\")");
        assertThat(result.issues())
                .extracting(Issue::message)
                .anyMatch(each -> each.endsWith("did you mean good?"));
        assertThat(result.soundPart().fleets())
                .extracting(Fleet::name)
                .containsExactly("good", "rendered");
    }

    @Test
    void whatFollowsFromABrokenObjectIsNotTold() {
        TestRepository repository =
                SOUND.object("Blueprint", "base", "config: 7")
                        .object("Blueprint", "child", "extends: base")
                        .object("Fleet", "f", LINUX + "priority: 9\nblueprint: child")
                        .object("Fleet", "g", "selector: {}\npriority: -1\nblueprint: base");

        assertThat(repository.issues())
                .filteredOn(Issue::isError)
                .extracting(Issue::object)
                .containsExactly("Blueprint/base");
    }

    @Test
    void fileThatIsNoYamlMayHoldWhatIsMissing() {
        TestRepository repository =
                SOUND.file("broken.yaml", "a: [")
                        .object("Fleet", "f", LINUX + "priority: 9\nblueprint: elsewhere");

        assertThat(repository.issues()).extracting(Issue::code).containsExactly("yaml_syntax");
    }

    @Test
    void emptyFilesAndPathsWithDotsAreWarnings() {
        TestRepository repository =
                SOUND.file("empty.yaml", "---\n")
                        .file("later.yaml", "# nothing yet\n")
                        .object("Blueprint", "b", "remove: [receivers.otlp, 'receivers::a.b']");

        assertThat(repository.validate().snapshot()).isPresent();
        assertThat(repository.issues())
                .extracting(Issue::code, Issue::file)
                .extracting(Object::toString)
                .containsExactly(
                        "(\"invalid_field\", \"Blueprint-b.yaml\")",
                        "(\"missing_field\", \"empty.yaml\")");
    }

    @Test
    void whatIsTooLargeIsNotRead() {
        RepositoryFile broken =
                new RepositoryFile("a.yaml", "a: [".getBytes(StandardCharsets.UTF_8));
        Issue tooLarge =
                Issue.error(
                        IssueCode.REPOSITORY_TOO_LARGE,
                        "",
                        "more than " + RepositoryLimits.DEFAULT.totalBytes());

        assertThat(
                        SnapshotValidator.validate(
                                        "r",
                                        List.of(broken),
                                        List.of(tooLarge),
                                        TimeBudget.UNLIMITED)
                                .issues())
                .containsExactly(tooLarge);
    }
}
