package dev.myriarch.myrctl.edit.save;

import static dev.myriarch.delivery.edit.draft.DraftFixture.BLUEPRINT;
import static dev.myriarch.delivery.edit.draft.DraftFixture.FLEET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.delivery.edit.draft.DraftFixture;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.GitRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DraftSaverTest {
    private static final String FACTOR =
            "factors: {linux-hosts logs filter/drop-debug-logs: '0.4'}";

    private Path folder;
    private DraftFixture edit;
    private GitRepository git;

    @BeforeEach
    void addAFilter(@TempDir Path temporary) {
        folder = temporary;
        edit = DraftFixture.starter(folder);
        git = GitRepository.in(folder, DraftSaverTest.class);
        git.commit("Start");
        edit.add("drop-debug-logs", "");
    }

    private SavePlan plan(String options) {
        return new SavePlanner(edit.cli, edit.root)
                .plan(
                        edit.draft,
                        new ReviewSamples(List.of(), Optional.empty()),
                        DraftFixture.yaml("{" + options + "}"));
    }

    private Value commit(SavePlan plan, String branch) {
        return new DraftSaver(edit.cli, edit.root)
                .save(plan, Value.ofTexts(Map.of("id", plan.id(), "branch", branch)));
    }

    private void write(SavePlan plan) {
        new DraftSaver(edit.cli, edit.root).save(plan, Value.ofTexts(Map.of("id", plan.id())));
    }

    @Test
    void commitsOnlyItsFilesAndLeavesOtherWorkAsItWas() throws IOException {
        CommandRun.in(folder, "test", "gitops", "--update");
        git.commit("Add golden files");
        CommandRun.write(folder, "notes.txt", "staged");
        git.git("add", "notes.txt");
        CommandRun.write(folder, "notes.txt", "edited again");
        edit.editOnDisk("policies/default.yaml", "2m", "3m");
        String status = git.git("status", "--porcelain");

        commit(plan(FACTOR), "less-debug");

        assertThat(git.git("status", "--porcelain")).isEqualTo(status);
        assertThat(git.git("log", "--format=%an %s", "main..less-debug"))
                .isEqualTo("Ada linux-hosts: drop debug logs");
        assertThat(git.git("show"))
                .contains(
                        "{processor: filter/drop-debug-logs, signal: logs, factor: 0.4}",
                        "- no records were run",
                        "- not covered: the processor filter/drop-debug-logs in logs");
        assertThat(edit.printed.toString())
                .contains(
                        "git push -u origin less-debug",
                        "## Fleets\n\n- linux-hosts",
                        ": 0.4 (stated by the author",
                        "has no working preview");
        assertThat(git.git("diff", "--name-only", "main", "HEAD"))
                .contains("samples/golden/linux.yaml");
        assertThat(CommandRun.in(folder, "test", "gitops").exitCode()).isZero();
        CommandRun validation = CommandRun.in(folder, "validate", "--strict", "gitops");
        assertThat(validation.exitCode()).as(validation.transcript()).isZero();
    }

    @Test
    void commitsUncommittedEditsThatThePreviewShowedOnlyWithConsent() throws IOException {
        edit.editOnDisk(FLEET, "gateway.example.com", "other.example.com");
        assertThatThrownBy(() -> commit(plan(""), "b"))
                .hasMessageContaining("the preview depends on");
        edit.editOnDisk(BLUEPRINT, "[memory_limiter, resource/host]", "[memory_limiter]");
        assertThatThrownBy(() -> commit(plan(""), "b"))
                .hasMessageContaining(BLUEPRINT + " has uncommitted edits");
        git.git("rm", "--quiet", "gitops/policies/checked.yaml");
        CommandRun.write(edit.root, "samples/tests/private.yaml", "sample: linux\n");
        edit.refresh();

        commit(plan("includeUncommitted: true"), "b");

        assertThat(git.git("show"))
                .contains("other.example.com", "signal: traces, effect: leavesPath");
        assertThat(git.git("status", "--porcelain", "-uall"))
                .isEqualTo("?? gitops/samples/tests/private.yaml");
    }

    @Test
    void reviewWarnsOfLostMaskingAndOnlyNotesAGain() throws IOException {
        edit.add("mask", "");
        Value added = plan(FACTOR).toValue();
        assertThat(added.at("notes").textsOrEmpty()).contains("logs: mask now finds secrets");
        assertThat(added.at("findings").textsOrEmpty()).noneMatch(each -> each.startsWith("logs:"));

        edit.flush();
        git.commit("Mask secrets");
        edit.remove("transform/mask");

        assertThat(plan("").toValue().at("findings").textsOrEmpty())
                .startsWith("logs: mask no longer finds secrets, so data may be exported unmasked");
    }

    @Test
    void aFailedCommitLeavesNoTraceAndCanBeRepeated() throws IOException {
        Path hook = folder.resolve(".git/hooks/pre-commit");
        CommandRun.write(
                folder, ".git/hooks/pre-commit", "#!/bin/sh\necho needs a ticket\nexit 1\n");
        Files.setPosixFilePermissions(hook, PosixFilePermissions.fromString("rwx------"));
        SavePlan plan = plan(FACTOR);

        Map.of(
                        "b",
                        "needs a ticket",
                        "main",
                        "exists",
                        "a b",
                        "not a valid",
                        "--force",
                        "not a valid",
                        "main/b",
                        "git switch failed")
                .forEach((branch, message) -> {
                    assertThatThrownBy(() -> commit(plan, branch))
                            .hasMessageContaining(message)
                            .hasMessageEndingWith("Nothing was saved.");
                    assertThat(git.git("status", "--porcelain")).isEmpty();
                    assertThat(git.git("branch")).isEqualTo("* main");
                });
        Files.delete(hook);
        assertThat(commit(plan, "b").at("commit")).isEqualTo(Value.of(git.git("rev-parse", "b")));
    }

    @Test
    void writesNothingAfterTheFilesOrTheCommitHaveChanged() throws IOException {
        SavePlan plan = plan(FACTOR);
        git.commit("Another");
        assertThatThrownBy(() -> commit(plan, "b")).hasMessageContaining("another commit");
        edit.editOnDisk(FLEET, "Linux hosts", "Mine");
        assertThatThrownBy(() -> write(plan)).hasMessageContaining("review it again");
        assertThat(git.git("status", "--porcelain")).isEqualTo("M gitops/" + FLEET);
    }

    @Test
    void followsNoLink(@TempDir Path outside) throws IOException {
        SavePlan earlier = plan(FACTOR);
        Files.createSymbolicLink(edit.root.resolve("changes"), outside);
        assertThatThrownBy(() -> write(earlier)).hasMessageContaining("review it again");
        assertThatThrownBy(() -> write(plan(FACTOR)))
                .hasMessageContaining("changes is a symbolic link");
        assertThat(outside).isEmptyDirectory();
        assertThat(git.git("diff")).isEmpty();
    }

    @Test
    void savesWithoutGitAndDeclaresADirectionWithoutRecords(@TempDir Path plain)
            throws IOException {
        edit = DraftFixture.starter(plain);
        edit.add("drop-debug-logs", "");
        assertThatThrownBy(() -> plan(FACTOR.replace("0.4", "40 %")))
                .hasMessageContaining("must be fewer, more, or");
        assertThatThrownBy(() -> plan(FACTOR.replace("0.4", "1 to 0.4")))
                .hasMessageContaining("must be fewer, more, or");
        assertThat(Json.write(plan(FACTOR.replace("0.4", "0.4 to 1")).toValue()))
                .contains("between: [0.4, 1]");
        assertThat(Json.write(plan(FACTOR.replace("0.4", "")).toValue()))
                .contains("has no expected effect in linux-hosts")
                .doesNotContain("kind: Change");
        assertThatThrownBy(() -> commit(plan(""), "b"))
                .hasMessageContaining("not a git repository");

        write(plan(""));

        assertThat(edit.onDisk(BLUEPRINT)).contains("use: drop-debug-logs@");
        assertThat(edit.printed.toString()).contains("in linux-hosts: fewer (not measured");
    }

    @Test
    void namesEveryFleetAndAStageThatDoesNotTestTheChange(@TempDir Path other) throws IOException {
        edit = DraftFixture.teams(other);
        edit.add("parse-json", "");
        assertThat(Json.write(plan("").toValue().at("fleets")))
                .contains("gets it after web-staging")
                .doesNotContain("payments");
        edit.apply("type: scope, scope: fleet");
        assertThat(Json.write(plan("").toValue().at("fleets")))
                .contains("web-staging, which does not test");

        CommandRun.write(
                edit.root,
                "platform/fleet.yaml",
                "apiVersion: myriarch.dev/v1alpha1\nkind: Fleet\nmetadata: {name: infra}\nspec: {selector: {matchAttributes: {team: infra}}, blueprint: base, parameters: {team: infra}}\n");
        edit.open("infra");
        edit.add("parse-json", "");
        assertThat(plan("").toValue().at("fleets").elementsOrEmpty()).hasSize(1);
        edit.apply("type: scope, scope: blueprint");
        assertThat(plan("").toValue().at("fleets").elementsOrEmpty()).hasSize(5);
    }
}
