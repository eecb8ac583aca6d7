package dev.myriarch.week;

import static dev.myriarch.myrctl.remote.ResponseFields.list;
import static dev.myriarch.myrctl.remote.ResponseFields.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a status says about a stopped change: the problem, its suspect, and the first answer. */
final class ChangeProblemPgTest {
    private static final WeekDatabase DATABASE = WeekDatabase.create();

    @TempDir private Path directory;
    private World world;
    private Week week;

    @BeforeEach
    void start() {
        world = new World(directory, DATABASE.emptied(), _ -> {});
        week = new Week(world, "");
    }

    @AfterEach
    void stop() {
        world.close();
    }

    @AfterAll
    static void dropDatabase() {
        DATABASE.close();
    }

    @Test
    void rejectedChangeIsOneProblemInItsFleetTheNextStageAndTheOverview() {
        String bad = run("start web-staging-policy.canary=on; push web.retry=v1-rejected; wait 2");

        Value next = next("web-staging");
        assertThat(text(next, "problem.title"))
                .isEqualTo("\"web.retry=v1-rejected\" failed in fleet web-staging");
        assertThat(text(next, "problem.error")).isEqualTo("invalid configuration");
        assertThat(next.at("problem").at("hosts").textsOrEmpty()).hasSize(1);
        assertThat(suspects(next)).containsExactly(bad);
        assertThat(text(recommended(next), "kind")).isEqualTo("undo");
        assertThat(text(recommended(next), "consequence")).contains("is pinned: it gets no new");
        String key = text(next, "problem.key");
        assertThat(text(next("web-production"), "problem.key")).isEqualTo(key);
        Value rollout = world.leader().get("/rollouts/" + text(next, "problem.rolloutId"));
        assertThat(rollout.at("next").at("problem")).isEqualTo(next.at("problem"));
        assertThat(list(world.leader().get("/stats/overview"), "troubles"))
                .extracting(each -> text(each, "problemKey"))
                .containsExactly(key);
    }

    @Test
    void commitIsBlamedIfOnlyChangedHostsCannotDeliverAndALaterCommitIsNot() {
        String bad = run("start web-staging-policy.canary=on; push web.retry=v1-drops; wait 4");
        assertThat(text(next("web-staging"), "problem.evidence"))
                .isEqualTo("only hosts with the change fail");

        run("push web.batch=v2; wait 4");

        Value next = next("web-staging");
        assertThat(suspects(next)).as(Json.write(next)).containsExactly(bad);
        assertThat(text(recommended(next), "commit.sha")).startsWith(bad);
    }

    @Test
    void commitIsBlamedIfTheOnlyHostDeliversAgainOnceItIsRestored() {
        String bad = run("start pay-staging-policy.restore=on; push pay.retry=v1-drops; wait 7");

        Value next = next("pay-staging");
        assertThat(text(next, "problem.evidence"))
                .as(Json.write(next))
                .isEqualTo("the failed hosts deliver again with their previous configuration");
        assertThat(suspects(next)).containsExactly(bad);
        assertThat(text(recommended(next), "kind")).isEqualTo("undo");
    }

    @Test
    void noCommitIsBlamedIfTheRestoredHostStillCannotDeliver() {
        run("start pay-staging-policy.restore=on; push pay.retry=v1; outage pay-staging; wait 7");

        Value next = next("pay-staging");
        assertThat(text(next, "problem.title"))
                .as(Json.write(next))
                .endsWith("the destination may be down");
        assertThat(suspects(next)).isEmpty();
        assertThat(text(recommended(next), "kind")).isEqualTo("wait");
    }

    @Test
    void undoneCommitIsAProblemUntilGitRevertsIt() {
        run("push pay-staging.queue=v1; wait 3; undo v1; wait 3");

        Value next = next("pay-staging");
        assertThat(text(next, "problem.title"))
                .isEqualTo(
                        "\"pay-staging.queue=v1\" is undone in fleet pay-staging, but not in Git");
        assertThat(text(next, "problem.severity")).isEqualTo("attention");
        assertThat(text(recommended(next), "kind")).isEqualTo("git_revert");

        run("git-revert v1; wait 3");
        assertThat(text(next("pay-staging"), "problem.key")).isEmpty();
    }

    /** Returns the latest commit. */
    private String run(String steps) {
        List.of(steps.split("; ", -1)).forEach(week::run);
        return world.git.head().shortSha();
    }

    private Value next(String fleet) {
        return world.history(FleetId.of(fleet)).at("revisionStatus").at("reason").at("next");
    }

    private static List<String> suspects(Value next) {
        return list(next, "problem.commits").stream()
                .map(each -> text(each, "sha").substring(0, 7))
                .toList();
    }

    private static Value recommended(Value next) {
        List<Value> marked =
                list(next, "answers").stream()
                        .filter(each -> each.at("recommended").equals(Value.of(true)))
                        .toList();
        assertThat(marked).as(Json.write(next)).hasSize(1);
        return marked.getFirst();
    }
}
