package dev.myriarch.fleet.gitops.git;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.gitops.api.VisibleCommits;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.fleet.gitops.model.FleetEffects;
import dev.myriarch.fleet.gitops.model.GitRevert;
import dev.myriarch.fleet.gitops.model.RejectedRevision;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.view.CommitDescription;
import dev.myriarch.myrctl.view.CommitLines;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.gen.CommitSummaryDto;
import dev.myriarch.platform.gen.view.CommitSummaryView;
import dev.myriarch.testing.GitRepository;
import dev.myriarch.testing.TestRepository;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each fleet's own commits, and the printed {@code git revert}, which real Git runs. */
final class FleetCommitsServerTest {
    private static final FleetScope WEB =
            new FleetScope(Optional.of(Set.of("web")), Optional.empty());

    @TempDir private Path folder;
    private SyncedRepository repository;
    private GitRepository git;
    private String first;

    @BeforeEach
    void start() throws Exception {
        repository = new SyncedRepository(folder);
        git = repository.git;
        base(0);
        git.commit(
                "boundary.yaml",
                object(
                        "Boundary",
                        "payments",
                        "directory: pay\nagents: {matchAttributes: {pay: x}}\nfleets: [pay]"));
        set("web", 0);
        set("pay", 0);
        first = repository.apply();
    }

    @AfterEach
    void stop() {
        repository.close();
    }

    private static String object(String kind, String name, String spec) {
        return "apiVersion: myriarch.dev/v1alpha1\nkind: %s\nmetadata: {name: %s}\nspec:\n%s"
                .formatted(kind, name, spec.indent(2));
    }

    /** The selectors of the teams can overlap. */
    private static String fleet(String team, int size) {
        return object(
                "Fleet",
                team,
                "selector: {matchAttributes: {%s: x}}\nblueprint: base\nparameters: {size: s%d}"
                        .formatted(team, size));
    }

    private String base(int size) {
        return git.commit(
                "base.yaml",
                object(
                        "Blueprint",
                        "base",
                        "parameters: [{name: size, type: string, default: s%d}]\nconfig:\n%s"
                                .formatted(size, TestRepository.MINIMAL_CONFIG.indent(2))));
    }

    private String set(String team, int size) {
        return git.commit(team + "/fleet.yaml", fleet(team, size));
    }

    private String misspell(String team, int size) {
        return git.commit(team + "/fleet.yaml", fleet(team, size).replace("blueprint", "blueprnt"));
    }

    private GitRevert revert(String fleet, String from, String to) {
        return repository
                .history
                .log(List.of(from, to))
                .revert(fleet, Set.of(FleetEffects.Part.CONFIG), from, to, repository.active());
    }

    /** Returns the files that the command changes. */
    private List<String> run(GitRevert revert) {
        String head = git.git("rev-parse", "HEAD");
        git.git("-c", "alias.printed=!" + revert.command().orElseThrow(), "printed");
        return git.git("diff", "--name-only", head).lines().toList();
    }

    private List<CommitSummaryDto> listed(FleetScope scope, String search) {
        return new VisibleCommits(
                        repository.history,
                        Optional.of(repository.active()),
                        Optional.empty(),
                        scope)
                .page(search, "", 50, 0, _ -> Map.of())
                .items();
    }

    @Test
    void commitInUtf16WithoutAMarkIsRejectedAndStaysInTheHistory() throws Exception {
        Files.writeString(
                folder.resolve("served/fleet/web/fleet.yaml"),
                fleet("web", 1),
                StandardCharsets.UTF_16LE);
        String unmarked = git.commit("save as UTF-16");
        repository.reject();
        String repaired = set("web", 1);
        repository.changeLeader();
        repository.apply();

        assertThat(listed(WEB, "")).extracting(CommitSummaryDto::sha).contains(repaired, unmarked);
        assertThat(run(revert("web", first, repaired))).containsExactly("web/fleet.yaml");
        assertThat(git.git("diff", first)).isEmpty();
    }

    @Test
    void revertRestoresOneTeamAndLeavesTheOtherInARandomHistory() throws Exception {
        Random random = new Random(7);
        Map<String, List<String>> own = new TreeMap<>();
        for (int step = 1; step <= 20; step++) {
            String team = random.nextBoolean() ? "web" : "pay";
            List<String> commits = own.computeIfAbsent(team, _ -> new ArrayList<>());
            if (random.nextInt(3) == 0) {
                commits.addFirst(misspell(team, step));
                repository.reject();
            }
            if (random.nextInt(4) == 0) {
                repository.changeLeader();
            }
            if (random.nextInt(3) == 0) {
                git.git("checkout", "--quiet", "-B", "topic");
                set(team, step);
                git.git("checkout", "--quiet", "main");
                git.git("merge", "--quiet", "--no-ff", "--no-edit", "topic");
            } else {
                set(team, step);
            }
            commits.addFirst(git.git("rev-parse", "HEAD"));
            if (random.nextBoolean() || step == 20) {
                repository.apply();
            }
        }

        assertThat(own)
                .hasSize(2)
                .allSatisfy((team, commits) -> {
                    GitRevert revert = revert(team, first, repository.active().revision());
                    assertThat(revert.commits()).extracting(FleetCommit::sha).isEqualTo(commits);
                    assertThat(revert.fleets()).containsExactly(team);
                    assertThat(revert.conflicts()).isEmpty();
                    assertThat(run(revert)).containsExactly(team + "/fleet.yaml");
                });
        assertThat(git.git("diff", first)).isEmpty();
    }

    @Test
    void blockedTeamLearnsWhoseFileItIsAndLaterWhatShippedItsCommit() throws Exception {
        String typo = misspell("pay", 1);
        repository.reject();
        assertThat(listed(WEB, typo)).isEmpty();
        String blocked = set("web", 1);
        repository.reject();

        CommitSummaryDto seen = listed(WEB, "").getFirst();
        assertThat(seen.blockedBy().orElseThrow().text())
                .isEqualTo(
                        "pay/fleet.yaml of boundary payments is invalid, which blocks all commits");
        assertThat(Json.write(seen.toValue())).doesNotContain("blueprnt", "Change pay");
        assertThat(repository.history.rejected(repository.active()).orElseThrow().commitsOf("web"))
                .extracting(FleetCommit::sha)
                .containsExactly(blocked);

        set("pay", 1);
        String fix = repository.apply();
        assertThat(repository.history.rejected(repository.active())).isEmpty();
        assertThat(
                        CommitLines.rows(
                                listed(FleetScope.EVERYTHING, blocked).stream()
                                        .<Value>map(CommitSummaryDto::toValue)
                                        .toList()))
                .extracting(row -> CommitDescription.status(new CommitSummaryView(row)))
                .containsExactly(
                        "active",
                        "shipped with " + fix.substring(0, 7),
                        "shipped with " + fix.substring(0, 7));
        assertThat(listed(WEB, "")).allMatch(each -> each.blockedBy().isEmpty());
        assertThat(run(revert("web", first, fix))).containsExactly("web/fleet.yaml");
    }

    private RejectedRevision rejected() {
        return repository.history.rejected(repository.active()).orElseThrow();
    }

    private RejectedRevision.FirstSync firstSync() {
        return rejected().firstSync().orElseThrow();
    }

    @Test
    void revertOfTheBlockingCommitIsOfferedOnlyWhileItEndsTheBlockWithoutAConflict()
            throws Exception {
        String typo = misspell("pay", 1);
        repository.reject();
        misspell("web", 1);
        repository.reject();
        assertThat(firstSync().revision()).isEqualTo(typo);
        assertThat(firstSync().commit()).as("two causes").isEmpty();

        set("web", 1);
        repository.reject();
        assertThat(run(firstSync().revert().orElseThrow())).containsExactly("pay/fleet.yaml");
        repository.apply();

        String second = misspell("pay", 2);
        repository.reject();
        misspell("pay", 3);
        repository.reject();
        assertThat(firstSync().commit().map(FleetCommit::sha)).contains(second);
        assertThat(firstSync().revert()).as("the file has changed since").isEmpty();

        git.git("reset", "--hard", "HEAD~2");
        set("web", 2);
        misspell("pay", 4);
        repository.reject();
        assertThat(firstSync().commit()).as("dropped by a force push").isEmpty();
    }

    @Test
    void blamesNoCommitIfTheFirstBlockedSyncBroughtSeveral() throws Exception {
        set("web", 1);
        misspell("pay", 1);
        repository.reject();

        assertThat(firstSync().commit()).isEmpty();
        assertThat(firstSync().revert()).isEmpty();
    }

    @Test
    void teamBehindAnUnapprovedDeletionLearnsOfItAndCanRevertIt() throws Exception {
        git.commit("pay/fleet.yaml", fleet("pay", 0) + "  requireMoveApproval: true\n");
        repository.apply();
        String deletion = git.commit("pay/fleet.yaml", "");
        repository.hold();
        set("web", 1);
        repository.hold();

        assertThat(rejected().reason())
                .contains(
                        "the deletion of a fleet in pay/fleet.yaml of boundary payments awaits approval");
        assertThat(firstSync().commit().map(FleetCommit::sha)).contains(deletion);
        assertThat(run(firstSync().revert().orElseThrow())).containsExactly("pay/fleet.yaml");
        repository.apply();
    }

    @Test
    void typoAndItsRepairDoNotCountForOtherFleetsOfACommitBetweenThem() throws Exception {
        misspell("pay", 0);
        misspell("pay", 1);
        set("web", 1);
        git.git("reset", "--quiet", "--soft", "HEAD~2");
        String both = git.commit("Change both");
        set("pay", 1);
        String fix = repository.apply();

        assertThat(revert("web", first, fix).commits())
                .extracting(FleetCommit::sha)
                .containsExactly(both);
        assertThat(revert("pay", first, fix).commits()).hasSize(3);
    }

    @Test
    void revertNamesOtherFleetsAndLaterCommitsToTheSameFiles() throws Exception {
        String shared = base(1);
        repository.apply();
        String later = base(2);
        repository.apply();

        GitRevert revert = revert("web", first, shared);
        assertThat(revert.text(FleetScope.EVERYTHING))
                .isEqualTo("reverts 1 commit, which affects pay and web");
        assertThat(revert.text(WEB)).endsWith("web and 1 fleet that you cannot see");
        assertThat(revert.warnings(WEB))
                .singleElement()
                .asString()
                .contains("may conflict", later.substring(0, 7));

        run(revert("web", shared, later));
        repository.apply();
        assertThat(revert("web", first, shared).conflicts()).isEmpty();
        assertThat(revert("web", shared, later).command()).as("reverted already").isEmpty();

        misspell("pay", 1);
        String rejected = base(3);
        repository.reject();
        assertThat(revert("web", first, shared).conflicts())
                .extracting(FleetCommit::sha)
                .containsExactly(rejected);
    }

    @Test
    void revertOfAConfigurationKeepsARenameAndAVersion() throws Exception {
        String change = set("web", 1);
        repository.apply();
        String renamed = fleet("web", 1).replace("name: web", "name: shop");
        git.commit("web/fleet.yaml", renamed);
        String version =
                git.commit("web/fleet.yaml", renamed + "  collector: {version: 0.150.0}\n");
        repository.apply();

        assertThat(repository.history.log(List.of(first)).between("shop", first, version))
                .extracting(FleetCommit::sha)
                .containsExactly(version, change);
        assertThat(revert("shop", first, version).command())
                .contains("git revert --no-edit " + change.substring(0, 12));
        assertThat(revert("shop", first, version).fleets()).containsExactly("shop");
        assertThat(revert("pay", first, version).commits()).isEmpty();
    }

    @Test
    void forcePushEndsTheCommandAndACommitWithoutAChangeDoesNot() throws Exception {
        String change = set("web", 1);
        repository.apply();
        git.git("commit", "--quiet", "--allow-empty", "--message", "Run the pipeline again");
        repository.apply();
        assertThat(revert("web", first, change).command()).isPresent();

        git.git("reset", "--quiet", "--soft", first);
        git.git("commit", "--quiet", "--message", "Squash the history");
        repository.apply();

        assertThat(revert("web", first, change).command()).isEmpty();
    }

    @Test
    void revertNeverRemovesARequirement() throws Exception {
        String plain = set("web", 1);
        repository.apply();
        git.commit(
                "mask.yaml",
                object(
                        "Blueprint",
                        "mask",
                        "config: {processors: {redaction: {allow_all_keys: true}}}"));
        git.commit(
                "required.yaml",
                object(
                        "Boundary",
                        "security",
                        "directory: sec\nagents: {}\nrequiredProcessors: [{id: redaction, blueprint: mask}]"));
        git.git("reset", "--quiet", "--soft", plain);
        String required = set("web", 2);
        repository.apply();

        assertThat(revert("web", plain, required).command()).isEmpty();
        assertThat(revert("web", plain, required).text(WEB))
                .contains("masking that a boundary requires");
        assertThat(revert("web", first, plain).command()).isPresent();
    }

    @Test
    void mergeOfAGitPullIsRevertedAgainstItsSecondParent() throws Exception {
        String pushed = set("pay", 1);
        repository.apply();
        git.git("reset", "--quiet", "--hard", first);
        set("web", 1);
        git.git("merge", "--quiet", "--no-edit", pushed);
        set("web", 2);

        assertThat(run(revert("web", first, repository.apply()))).containsExactly("web/fleet.yaml");
        assertThat(git.git("diff", pushed)).isEmpty();
    }

    @Test
    void hotfixHasItsOwnCommitAndTheNextPromotionHasTheRest() throws Exception {
        String waiting = base(1);
        repository.apply();
        String fix = set("web", 1);
        repository.apply();
        String id = String.join("-", "f".repeat(40), first.substring(0, 7), fix.substring(0, 7));
        repository.execute(
                "INSERT INTO hotfix_revisions (revision, sources, parents) VALUES ('%s', '{%s,%s}', '{%s}')"
                        .formatted(id, first, fix, waiting));

        for (String name : List.of(id, ShortRevision.of(id), ShortRevision.argument(id))) {
            assertThat(revert("web", first, name).commits())
                    .extracting(FleetCommit::sha)
                    .containsExactly(fix);
            assertThat(revert("web", name, fix).commits())
                    .extracting(FleetCommit::sha)
                    .containsExactly(waiting);
        }
    }

    @Test
    void thereIsNoCommandUnlessTheCommitsAreKnownExactly() throws Exception {
        String one = set("web", 1);
        repository.apply();
        String two = set("web", 2);
        repository.apply();
        assertThat(revert("web", first, two).command()).isPresent();
        assertThat(revert("web", "0".repeat(40), two).command()).as("unknown start").isEmpty();
        assertThat(revert("web", "", two).command()).as("no earlier rollout").isEmpty();
        repository.execute("DELETE FROM gitops_syncs WHERE revision = '%s'".formatted(one));
        assertThat(revert("web", first, two).command()).as("deleted sync").isEmpty();

        String three = set("web", 3);
        repository.apply();
        assertThat(revert("web", two, three).command()).isPresent();
        String dropped = misspell("web", 3);
        repository.reject();
        git.git("reset", "--quiet", "--hard", first);
        set("web", 4);
        String forced = repository.apply();
        assertThat(revert("web", two, forced).command()).as("force push").isEmpty();
        assertThat(revert("web", two, three).command()).as("no longer on the branch").isEmpty();
        assertThat(listed(WEB, dropped).getFirst().shippedWith()).isEmpty();

        String added = set("db", 1);
        repository.apply();
        assertThat(revert("db", forced, added).text(WEB)).contains("would delete the fleet");
    }
}
