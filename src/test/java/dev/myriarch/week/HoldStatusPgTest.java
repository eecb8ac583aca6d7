package dev.myriarch.week;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.history.HistoryReader;
import dev.myriarch.delivery.history.api.HoldBodies;
import dev.myriarch.delivery.history.pg.HistoryStorePg;
import dev.myriarch.delivery.notify.Notices;
import dev.myriarch.delivery.rollout.pg.RolloutStorePg;
import dev.myriarch.lib.db.PooledDatabase;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.platform.domain.FleetScope;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What people see of a held change. */
final class HoldStatusPgTest {
    private static final WeekDatabase DATABASE = WeekDatabase.create();

    @TempDir private Path directory;
    private PooledDatabase database;
    private World world;
    private Week week;

    @BeforeEach
    void start() {
        database = DATABASE.emptied();
        world = new World(directory, database, _ -> {});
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
    void abortedChangeHasOneSentenceEverywhereUntilAResumeReleasesIt() {
        String bad = run("start web-staging-policy.canary=on; wait 2; push web.retry=v1");
        run("wait 1; abort web-staging; wait 1");
        String held =
                "\"web.retry=v1\" (%s), aborted by operator (test). web-staging-1 still runs it"
                        .formatted(bad);
        assertThat(myrctl("status web-staging")).containsPattern("Held: +\\Q" + held + "\n");

        run("push web.batch=v2; wait 2");

        assertThat(myrctl("status")).containsOnlyOnce("Held in ").contains("web-staging: " + held);
        assertThat(myrctl("rollout show web-staging"))
                .contains(held)
                .doesNotContain("Still running the change: no host");
        assertThat(notifiedHold("web-staging")).isEqualTo(held + ".");
        assertThat(myrctl("rollout resume web-staging --yes"))
                .contains("Releases the hold of " + held);
        assertThat(myrctl("status")).doesNotContain("Held");
    }

    @Test
    void holdOfTwoCommitsNamesTheOneThatGitStillHasAlsoAfterARename() {
        String bad = run("start; commit web.filter=v1");
        run("push web.batch=v2; wait 3; promote web-production; rollback web-production; wait 2");
        assertThat(myrctl("status web-production"))
                .contains("and \"web.filter=v1\" (%s), rolled back by operator".formatted(bad))
                .contains("If only one of the commits is bad: ")
                .doesNotContain("still run");

        run("git-revert v2; wait 12; rename web-production; wait 2");

        assertThat(myrctl("status"))
                .containsPattern(
                        "Held in web-production\\S*: \"web.filter=v1\" \\(\\w+\\), rolled back");
    }

    @Test
    void holdOfAFleetThatTheCallerDoesNotSeeNamesNothing() {
        run("start web-staging-policy.canary=on; wait 2; push web.retry=v1");
        run("wait 1; abort web-staging; wait 1");
        HistoryReader.View view = view();
        var scope = new FleetScope(Optional.of(Set.of("pay-staging")), Optional.empty());

        assertThat(HoldBodies.of(view.holds(), view, scope).orElseThrow().toString())
                .contains("stopped in another fleet")
                .doesNotContain("web", "operator");
    }

    private HistoryReader.View view() {
        var store = new HistoryStorePg(database);
        return new HistoryReader.View(Optional.empty(), store.all(), store.holds());
    }

    private String notifiedHold(String fleet) {
        var rollouts = new RolloutStorePg(database);
        var rollout = rollouts.live(fleet).stream().findFirst().orElseThrow();
        return Notices.rollout(
                        "key",
                        "rollout.paused",
                        "",
                        rollout,
                        rollouts.failures(rollout),
                        view(),
                        List.of(),
                        world.now())
                .orElseThrow()
                .facts()
                .getOrDefault("Held", "");
    }

    private String myrctl(String arguments) {
        CommandRun run = world.leader().myrctl(List.of(arguments.split(" ", -1)));
        assertThat(run.exitCode()).as(run.transcript()).isZero();
        return run.transcript();
    }

    private String run(String steps) {
        List.of(steps.split("; ", -1)).forEach(week::run);
        return world.git.head().shortSha();
    }
}
