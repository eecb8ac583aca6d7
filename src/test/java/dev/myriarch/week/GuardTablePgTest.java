package dev.myriarch.week;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs every cell of the table in docs/reference/guards.md against a server. {@code
 * -Dguards.only=REGEX} selects cells, such as {@code RETRY/.*}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class GuardTablePgTest {
    private static final Path PAGE = Path.of("docs/reference/guards.md");
    private static final String HOLDS = "holds";

    /** Shorter than the freeze, and long enough for every way without a guard. */
    private static final int OBSERVED_TICKS = 6;

    private final WeekDatabase database = WeekDatabase.create();

    @AfterAll
    void closeDatabase() {
        database.close();
    }

    @TestFactory
    Stream<DynamicTest> everyGuardHoldsUnlessThePageGivesAReason(@TempDir Path directory)
            throws IOException {
        List<List<String>> rows = table("| Way | Pause |");
        List<String> reasons = table("| Exemption |").stream().skip(1).map(List::getFirst).toList();
        assertThat(rows.getFirst().stream().skip(1).map(each -> Guard.valueOf(constant(each))))
                .containsExactly(Guard.values());
        assertThat(rows.stream().skip(1).map(row -> GuardedWay.valueOf(constant(row.getFirst()))))
                .containsExactly(GuardedWay.values());
        assertThat(
                        rows.stream()
                                .skip(1)
                                .flatMap(row -> row.stream().skip(1))
                                .filter(cell -> !cell.equals(HOLDS)))
                .hasSameElementsAs(reasons);

        List<DynamicTest> tests = new ArrayList<>();
        for (List<String> row : rows.subList(1, rows.size())) {
            GuardedWay way = GuardedWay.valueOf(constant(row.getFirst()));
            // An exempt cell also shows that the way changes the host within the observed time.
            if (row.stream().skip(1).allMatch(HOLDS::equals)) {
                tests.add(cell(directory, way, Optional.empty(), false));
            }
            Iterator<String> cells = row.listIterator(1);
            for (Guard guard : Guard.values()) {
                tests.add(cell(directory, way, Optional.of(guard), cells.next().equals(HOLDS)));
            }
        }
        return tests.stream()
                .filter(each ->
                        each.getDisplayName().matches(System.getProperty("guards.only", ".*")));
    }

    private DynamicTest cell(Path directory, GuardedWay way, Optional<Guard> guard, boolean holds) {
        String name = way + "/" + guard.map(Guard::name).orElse("NONE");
        return DynamicTest.dynamicTest(
                name,
                () -> {
                    try (World world = new World(directory, database.emptied(), _ -> {})) {
                        var fleet = new GuardedFleet(world, guard);
                        BooleanSupplier changed = way.begin(fleet);
                        assertThat(fleet.within(OBSERVED_TICKS, changed))
                                .as(() -> name + " changes the host; " + fleet.describe())
                                .isEqualTo(!holds);
                        if (holds) {
                            if (fleet.has(Guard.WAVE_CHECK)) {
                                fleet.until(() -> fleet.status().equals("paused"));
                                assertThat(fleet.describe()).contains("errors");
                                assertThat(fleet.show())
                                        .containsSubsequence(
                                                "myrctl rollout retry",
                                                "skip the failed check",
                                                "myrctl rollout resume");
                                assertThat(changed.getAsBoolean()).isFalse();
                            }
                            fleet.lift();
                            fleet.until(changed);
                        }
                    }
                });
    }

    @Test
    void moveThatLosesAProcessorPausesAtItsFirstHost(@TempDir Path directory) {
        try (World world = new World(directory, database.emptied(), _ -> {})) {
            var fleet = new GuardedFleet(world, Optional.empty());
            fleet.addFleet("masked", 2, "service.name: otelcol-contrib");
            fleet.edit("shop", ", attributes/mask]", "]");
            fleet.edit("shop", "batch.v0", "batch.v1");
            fleet.start(2);
            fleet.delete("masked");
            fleet.push();

            BooleanSupplier moved = () -> !fleet.host(2).runs().get("batch").equals("v0");
            assertThat(fleet.within(OBSERVED_TICKS, moved)).isFalse();
            assertThat(fleet.describe()).contains("paused", "attributes/mask", "leavesPath");
            assertThat(fleet.show())
                    .contains("myrctl rollout rollback")
                    .doesNotContain("commit undo");

            fleet.run("commit accept " + world.git.head().sha());
            fleet.until(moved);
        }
    }

    @Test
    void fleetIsUpToDateOnceAMoveIsRolledBackAndUndoneInGit(@TempDir Path directory) {
        try (World world = new World(directory, database.emptied(), _ -> {})) {
            var fleet = new GuardedFleet(world, Optional.empty());
            fleet.addFleet("masked", 2, "service.name: otelcol-contrib");
            fleet.edit("shop", ", attributes/mask]", "]");
            fleet.start(2);
            String first = world.git.head().sha();
            fleet.delete("masked");
            String move = fleet.push();
            fleet.until(() -> fleet.status().equals("paused"));
            fleet.run("rollout rollback shop");
            fleet.until(() -> fleet.status().equals("rolled_back"));
            world.tick();
            List<String> status = List.of("status", "shop");
            assertThat(world.leader().myrctl(status).transcript()).contains("1 commit behind");
            assertThat(fleet.attempt("fleet revert shop --to " + first).transcript())
                    .contains("leaves out 2 agents", "move the hosts back in Git");

            fleet.addFleet("masked", 2, "service.name: otelcol-contrib");
            fleet.push();
            world.tick();
            assertThat(world.leader().myrctl(status).transcript())
                    .contains("the moved hosts have left again");
            fleet.run("commit accept %s --fleet shop".formatted(move));
            world.tick();

            assertThat(world.leader().myrctl(status).transcript())
                    .doesNotContain("behind", "unresolved", "commit a fix");
        }
    }

    @Test
    void hostThatMovesIntoAPinnedFleetChangesOnlyAfterThePin(@TempDir Path directory) {
        try (World world = new World(directory, database.emptied(), _ -> {})) {
            GuardedFleet fleet = besideMaskedFleet(world, Optional.of(Guard.BACKLOG));
            String first = world.git.head().sha();
            complete(fleet, "batch.v1", "batch.v2");
            complete(fleet, "batch.v2", "batch.v3");
            fleet.run("fleet revert shop");
            fleet.delete("masked");
            fleet.push();
            assertHeld(fleet, "shop", "v2");

            fleet.rename();
            fleet.push();
            assertHeld(fleet, "store", "v2");

            assertThat(fleet.attempt("fleet revert store --dry-run --to " + first).transcript())
                    .contains("1 of 2 agents");
            fleet.run("fleet revert store --to " + first);
            assertHeld(fleet, "store", "v1");

            fleet.engage();
            fleet.edit("shop", "batch.v3", "batch.v1");
            String fix = fleet.push();
            assertThat(fleet.within(OBSERVED_TICKS, hasMoved(fleet))).as(fleet::describe).isFalse();
            fleet.lift();
            fleet.until(() -> fleet.status().equals("paused"));
            assertThat(fleet.describe()).contains("attributes/mask", "leavesPath");
            fleet.run("commit accept " + fix);
            fleet.until(() -> fleet.status().equals("completed"));
        }
    }

    /** The pin ends by a revert in Git, a fix, or an unpin. */
    @ParameterizedTest
    @ValueSource(strings = {"batch.v1", "batch.v3", "unpin"})
    void adviceReturnsAHostWhoseMovePausesAfterThePin(
            String end, @TempDir Path directory, @TempDir Path checkout) throws IOException {
        try (World world = new World(directory, database.emptied(), _ -> {})) {
            GuardedFleet fleet = besideMaskedFleet(world, Optional.empty());
            complete(fleet, "batch.v1", "batch.v2");
            fleet.run("fleet revert shop");
            fleet.advance();
            fleet.delete("masked");
            assertThat(fleet.plan(checkout))
                    .contains(
                            "1 agent from another fleet would change only when the pin ends",
                            "attributes/mask")
                    .doesNotContain("waves of the policy");
            fleet.push();
            assertThat(statusOf(fleet))
                    .containsSubsequence("move them back in Git", "git revert")
                    .doesNotContain("fixes the fault");

            if (end.equals("unpin")) {
                fleet.run("fleet unpin shop");
            } else {
                fleet.edit("shop", "batch.v2", end);
                assertThat(fleet.plan(checkout))
                        .contains("waves of the policy")
                        .doesNotContain("only when the pin ends");
                fleet.push();
            }
            fleet.until(() -> fleet.status().equals("paused"));
            assertThat(List.of(statusOf(fleet), fleet.show()))
                    .allSatisfy(text ->
                            assertThat(text)
                                    .contains("the move of hosts", "rollout rollback")
                                    .doesNotContain("commit undo"));

            fleet.run("rollout rollback shop");
            fleet.until(() -> fleet.status().equals("rolled_back"));
            assertThat(fleet.within(OBSERVED_TICKS, hasMoved(fleet))).isFalse();
            assertThat(statusOf(fleet)).contains("back in Git");

            fleet.addFleet("masked", 2, "host.name: web-production-2");
            fleet.push();
            assertThat(fleet.within(OBSERVED_TICKS, hasMoved(fleet))).isFalse();
            if (end.equals("batch.v1")) {
                assertThat(statusOf(fleet)).contains("the moved hosts have left again");
            } else if (end.equals("batch.v3")) {
                assertThat(statusOf(fleet))
                        .contains("commit another change")
                        .doesNotContain("which then gets");
                assertThat(fleet.attempt("fleet unpin shop --dry-run").transcript())
                        .contains("does not repeat");

                fleet.edit("all", "queue.v0", "queue.v1");
                fleet.push();
                fleet.until(() -> fleet.status().equals("paused"));
                fleet.run("rollout resume shop");
                fleet.until(() -> fleet.host(1).runs().get("batch").equals("v3"));
            }
        }
    }

    @Test
    void movedHostStaysOutOfARevertWhosePinAWithdrawalHasEnded(@TempDir Path directory) {
        try (World world = new World(directory, database.emptied(), _ -> {})) {
            GuardedFleet fleet = duringPromotedRollout(world);
            fleet.run("commit undo --yes " + world.git.head().sha());
            world.tick();
            assertThat(fleet.status()).isEqualTo("running");
            fleet.delete("masked");
            fleet.push();

            fleet.until(() -> fleet.status().equals("paused"));
            assertThat(statusOf(fleet))
                    .contains("attributes/mask", "rollout rollback", "rollout accept-finding");
        }
    }

    @Test
    void advisedAcceptanceWorksIfARolloutBroughtAMoveAndAnotherCommit(@TempDir Path directory) {
        try (World world = new World(directory, database.emptied(), _ -> {})) {
            GuardedFleet fleet = duringPromotedRollout(world);
            fleet.until(() -> fleet.status().equals("completed"));
            fleet.edit("shop", "batch.v2", "batch.v3");
            fleet.push();
            fleet.delete("masked");
            fleet.push();
            fleet.until(() -> fleet.host(2).runs().get("batch").equals("v3"));
            fleet.until(() -> fleet.status().equals("paused"));
            fleet.run("rollout rollback shop");
            fleet.until(() -> fleet.status().equals("rolled_back"));
            fleet.addFleet("masked", 2, "host.name: web-production-2");
            fleet.push();
            fleet.edit("shop", "batch.v3", "batch.v4");
            fleet.push();
            fleet.until(() -> fleet.host(1).runs().get("batch").equals("v4"));
            fleet.until(() -> fleet.status().equals("completed"));

            Pattern accept = Pattern.compile("myrctl (\\w+ accept .*) --reason REASON");
            // One rollout had the move alone, and the one that superseded it had both.
            for (int rollout = 0; rollout < 2; rollout++) {
                var advice = accept.matcher(statusOf(fleet)).results().findFirst();
                fleet.run(advice.orElseThrow().group(1));
            }
            assertThat(statusOf(fleet)).doesNotContain("unresolved");
        }
    }

    @Test
    void adviceReturnsAMovedHostThatJoinedARolloutLate(@TempDir Path directory) {
        try (World world = new World(directory, database.emptied(), _ -> {})) {
            GuardedFleet fleet = duringPromotedRollout(world);
            fleet.edit("shop", "batch.v2", "batch.v3");
            String held = fleet.push();
            fleet.run("rollout pause staging");
            fleet.delete("masked");
            fleet.push();

            fleet.until(() -> fleet.status().equals("paused"));
            assertThat(statusOf(fleet)).contains("it follows " + held.substring(0, 7));
            assertThat(List.of(statusOf(fleet), fleet.show()))
                    .allSatisfy(text ->
                            assertThat(text)
                                    .contains("the move of hosts", "rollout rollback")
                                    .doesNotContain("commit undo"));

            fleet.run("rollout rollback shop");
            fleet.until(() -> !hasMoved(fleet).getAsBoolean());
        }
    }

    /** The first host has just got Git's head, after a staging fleet with the third host. */
    private static GuardedFleet duringPromotedRollout(World world) {
        GuardedFleet fleet = besideMaskedFleet(world, Optional.empty());
        fleet.addFleet("staging", 2, "host.name: web-production-3");
        fleet.edit("staging", "blueprint: staging", "blueprint: shop");
        fleet.edit(
                "shop",
                "configPolicy: shop",
                "configPolicy: shop, after: {fleets: [staging], soak: 10s}");
        fleet.edit("shop", "healthWait: 5s", "healthWait: 30s");
        fleet.start(1);
        fleet.edit("shop", "batch.v1", "batch.v2");
        fleet.push();
        fleet.until(() -> fleet.host(1).runs().get("batch").equals("v2"));
        return fleet;
    }

    private static String statusOf(GuardedFleet fleet) {
        fleet.world.tick();
        return fleet.world.leader().myrctl(List.of("status", "shop")).transcript();
    }

    @Test
    void revertLeavesOutAHostWhoseMoveWasRolledBack(@TempDir Path directory) {
        try (World world = new World(directory, database.emptied(), _ -> {})) {
            GuardedFleet fleet = besideMaskedFleet(world, Optional.empty());
            String first = world.git.head().sha();
            complete(fleet, "batch.v1", "batch.v2");
            fleet.delete("masked");
            fleet.push();
            fleet.until(() -> fleet.status().equals("paused"));
            fleet.run("rollout rollback shop");
            fleet.until(() -> fleet.status().equals("rolled_back"));

            fleet.run("fleet revert shop --to " + first);
            assertHeld(fleet, "shop", "v1");

            fleet.edit("shop", "batch.v2", "batch.v3");
            fleet.push();
            fleet.until(() -> fleet.status().equals("paused"));
            assertThat(fleet.describe()).contains("attributes/mask", "leavesPath");
        }
    }

    @Test
    void laterRollbackLeavesOutAHostWhoseMoveWasRolledBack(@TempDir Path directory) {
        try (World world = new World(directory, database.emptied(), _ -> {})) {
            GuardedFleet fleet = besideMaskedFleet(world, Optional.empty());
            String first = world.git.head().sha();
            complete(fleet, "batch.v1", "batch.v2");
            fleet.delete("masked");
            fleet.push();
            fleet.until(() -> fleet.status().equals("paused"));
            fleet.run("rollout rollback shop");
            fleet.until(() -> fleet.status().equals("rolled_back"));
            fleet.run("fleet revert shop --to " + first);
            fleet.advance();
            fleet.run("fleet unpin shop");
            fleet.until(() -> fleet.status().equals("paused"));
            fleet.run("rollout resume shop");
            fleet.until(() -> fleet.host(1).runs().get("batch").equals("v2"));

            fleet.run("rollout rollback shop");

            assertThat(fleet.within(OBSERVED_TICKS, hasMoved(fleet))).as(fleet::describe).isFalse();
            assertThat(fleet.host(1).runs().get("batch")).isEqualTo("v1");
        }
    }

    @Test
    void revertIncludesAMovedHostThatRunsTheRevertedChange(@TempDir Path directory) {
        try (World world = new World(directory, database.emptied(), _ -> {})) {
            GuardedFleet fleet = besideMaskedFleet(world, Optional.empty());
            fleet.edit("all", "queue.v0", "queue.v1");
            fleet.push();
            fleet.advance();
            fleet.until(GuardedWay.runs(fleet, "v1"));
            fleet.run("fleet revert shop");
            fleet.delete("masked");
            fleet.push();

            fleet.until(GuardedWay.runs(fleet, "v0"));
        }
    }

    @Test
    void revertLeavesOutAMovedHostThatAlwaysHadTheRevertedValue(@TempDir Path directory) {
        try (World world = new World(directory, database.emptied(), _ -> {})) {
            GuardedFleet fleet = besideMaskedFleet(world, Optional.empty());
            complete(fleet, "batch.v1", "batch.v0");
            fleet.run("fleet revert shop");
            fleet.delete("masked");
            fleet.push();

            assertHeld(fleet, "shop", "v1");
        }
    }

    /** The second host is in a fleet with a processor that the first one's lacks. */
    private static GuardedFleet besideMaskedFleet(World world, Optional<Guard> guard) {
        var fleet = new GuardedFleet(world, guard);
        fleet.addFleet("masked", 2, "host.name: web-production-2");
        fleet.edit("shop", ", attributes/mask]", "]");
        fleet.edit("shop", "batch.v0", "batch.v1");
        fleet.start(2);
        return fleet;
    }

    private static void complete(GuardedFleet fleet, String before, String after) {
        fleet.edit("shop", before, after);
        fleet.push();
        fleet.advance();
    }

    private static BooleanSupplier hasMoved(GuardedFleet fleet) {
        return () -> !fleet.host(2).runs().get("batch").equals("v0");
    }

    private static void assertHeld(GuardedFleet fleet, String name, String pinned) {
        assertThat(fleet.within(OBSERVED_TICKS, hasMoved(fleet))).as(fleet::describe).isFalse();
        assertThat(fleet.host(1).runs().get("batch")).isEqualTo(pinned);
        assertThat(fleet.world.leader().myrctl(List.of("status", name)).transcript())
                .contains("web-production-2", "until the pin ends");
    }

    @Test
    void adviceLeadsThroughAHeldMoveIntoAPinnedFleet(
            @TempDir Path directory, @TempDir Path checkout) throws IOException {
        try (World world = new World(directory, database.emptied(), _ -> {})) {
            var fleet = new GuardedFleet(world, Optional.empty());
            fleet.addFleet("masked", 2, "host.name: web-production-2");
            fleet.edit("shop", ", attributes/mask]", "]");
            String own = fleet.push();
            fleet.edit("masked", "  priority:", "  requireMoveApproval: true\n  priority:");
            fleet.start(2);
            String foreign = world.git.head().sha();
            fleet.edit("shop", "batch.v0", "batch.v1");
            fleet.push();
            fleet.advance();
            fleet.run("fleet revert shop --to " + foreign);
            fleet.advance();
            fleet.delete("masked");
            String move = fleet.push();
            world.tick();

            assertThat(world.leader().myrctl(List.of("status", "masked")).transcript())
                    .contains("myrctl plan", "approve-moves %s --fleet masked".formatted(move));
            assertThat(world.leader().myrctl(List.of("status", "shop")).transcript())
                    .doesNotContain("approve-moves");
            assertThat(fleet.plan(checkout))
                    .contains("attributes/mask", "shop is pinned to " + own.substring(0, 7));
            String approve = "gitops approve-moves --fleet masked ";
            assertThat(fleet.attempt(approve + move.substring(0, 6)).exitCode()).isNotZero();
            assertThat(fleet.attempt(approve + own.substring(0, 7)).exitCode()).isNotZero();
            fleet.run(approve + move.substring(0, 7));
            world.push();
            assertHeld(fleet, "shop", "v0");
        }
    }

    @Test
    void fleetThatIsRestoredAfterAMoveIntoAPinnedFleetInheritsNoPin(
            @TempDir Path directory, @TempDir Path checkout) throws IOException {
        try (World world = new World(directory, database.emptied(), _ -> {})) {
            GuardedFleet fleet = besideMaskedFleet(world, Optional.empty());
            complete(fleet, "batch.v1", "batch.v2");
            fleet.run("fleet revert shop");
            fleet.advance();
            fleet.delete("masked");
            fleet.push();

            fleet.addFleet("masked", 2, "host.name: web-production-2");
            assertThat(fleet.plan(checkout))
                    .contains("shop is pinned")
                    .doesNotContain("masked is pinned");
            fleet.push();

            assertThat(fleet.within(OBSERVED_TICKS, hasMoved(fleet))).isFalse();
            assertThat(fleet.plan(checkout))
                    .contains("shop is pinned")
                    .doesNotContain("masked is pinned");
        }
    }

    @Test
    void moveIsExcusedByTheDeclarationInItsCommit(@TempDir Path directory) {
        try (World world = new World(directory, database.emptied(), _ -> {})) {
            var fleet = new GuardedFleet(world, Optional.empty());
            fleet.addFleet("one", 2, "host.name: web-production-1");
            fleet.addFleet("two", 2, "host.name: web-production-2");
            fleet.edit("shop", ", attributes/mask]", "]");
            fleet.start(3);
            fleet.delete("one");
            fleet.edit(
                    "shop",
                    "percent: 100}",
                    """
                    percent: 100}
                    ---
                    apiVersion: myriarch.dev/v1alpha1
                    kind: Change
                    metadata: {name: move}
                    spec: {fleets: [shop], expect: [{processor: attributes/mask, effect: leavesPath}]}
                    """);
            fleet.push();
            fleet.until(() -> fleet.status().equals("completed"));

            fleet.delete("two");
            fleet.push();
            fleet.until(() -> fleet.status().equals("paused"));
        }
    }

    @Test
    void pauseFollowsAHostIntoAFleetWithANewerRollout(@TempDir Path directory) {
        try (World world = new World(directory, database.emptied(), _ -> {})) {
            var fleet = new GuardedFleet(world, Optional.empty());
            fleet.addFleet("old", 2, "host.name: web-production-2");
            fleet.edit("old", "second,", "second, requireApproval: true,");
            fleet.start(2);
            GuardedWay.pushChange(fleet);
            fleet.run("rollout pause old");
            world.tick();
            fleet.edit("shop", "batch.v0", "batch.v1");
            fleet.push();
            fleet.advance();
            fleet.delete("old");
            fleet.push();

            assertThat(fleet.within(OBSERVED_TICKS, GuardedWay.runs(fleet, "v1"))).isFalse();
            fleet.run("rollout resume shop");
            fleet.until(GuardedWay.runs(fleet, "v1"));
        }
    }

    @Test
    void rollbackIncludesAHostThatJoinedDuringASupersededRollout(@TempDir Path directory) {
        try (World world = new World(directory, database.emptied(), _ -> {})) {
            GuardedFleet fleet = GuardedWay.immediate(new GuardedFleet(world, Optional.empty()));
            fleet.start(1);
            GuardedWay.pushChange(fleet);
            fleet.join();
            fleet.edit("all", "queue.v1", "queue.v2");
            fleet.push();
            fleet.edit("all", "queue.v2", "queue.v3");
            fleet.push();
            assertThat(fleet.host(2).runs().get("queue")).isEqualTo("v1");

            fleet.run("rollout rollback shop");

            fleet.until(GuardedWay.runs(fleet, "v0"));
        }
    }

    @Test
    void rollbackIncludesAJoinedHostThatTheSupersedingRolloutDoesNotChange(
            @TempDir Path directory) {
        try (World world = new World(directory, database.emptied(), _ -> {})) {
            GuardedFleet fleet = GuardedWay.immediate(new GuardedFleet(world, Optional.empty()));
            fleet.start(1);
            GuardedWay.pushChange(fleet);
            fleet.join();
            world.tick();
            fleet.edit(
                    "shop",
                    "batch.v0",
                    "'batch.v[[ if eq (attr \"host.name\") \"web-production-1\" ]]1[[ else ]]0[[ end ]]'");
            fleet.push();
            assertThat(fleet.host(1).runs().get("batch")).isEqualTo("v1");
            assertThat(fleet.host(2).runs().get("queue")).isEqualTo("v1");

            fleet.run("rollout rollback shop");

            fleet.until(GuardedWay.runs(fleet, "v0"));
        }
    }

    @Test
    void rollbackIncludesAHostThatJoinedWithTheChange(@TempDir Path directory) {
        try (World world = new World(directory, database.emptied(), _ -> {})) {
            GuardedFleet fleet = GuardedWay.immediate(new GuardedFleet(world, Optional.empty()));
            // No other host has had the configuration that the new one returns to.
            fleet.edit("shop", "batch.v0", "'[[ attr \"host.name\" ]]'");
            fleet.start(1);
            GuardedWay.pushChange(fleet);
            fleet.join();
            assertThat(fleet.host(2).runs().get("queue")).isEqualTo("v1");
            assertThat(fleet.attempt("rollout rollback shop --dry-run").transcript())
                    .containsSubsequence(
                            "--- now: 1 agent", "--- now: 1 agent", "+        value: queue.v0");

            fleet.run("rollout rollback shop");

            fleet.until(GuardedWay.runs(fleet, "v0"));
            assertThat(fleet.within(OBSERVED_TICKS, GuardedWay.runs(fleet, "v1"))).isFalse();
            assertThat(fleet.status()).isEqualTo("rolled_back");
        }
    }

    /** With its header. */
    private static List<List<String>> table(String header) throws IOException {
        return Files.readAllLines(PAGE).stream()
                .dropWhile(line -> !line.startsWith(header))
                .takeWhile(line -> line.startsWith("|"))
                .filter(line -> !line.startsWith("| ---"))
                .map(line -> List.of(line.substring(2, line.length() - 2).split(" \\| ", -1)))
                .toList();
    }

    private static String constant(String title) {
        return title.replace("`", "").replaceAll("[ -]", "_").toUpperCase(Locale.ROOT);
    }
}
