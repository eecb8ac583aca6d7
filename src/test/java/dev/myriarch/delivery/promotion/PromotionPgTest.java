package dev.myriarch.delivery.promotion;

import static dev.myriarch.delivery.promotion.PromotionLab.AFTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.delivery.promotion.api.PromotionBodies;
import dev.myriarch.delivery.promotion.pg.PendingPromotionEvents;
import dev.myriarch.delivery.recovery.FleetRestarts;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.fleet.assignment.HostMatcher;
import dev.myriarch.fleet.gitops.model.FleetMatcher;
import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.testing.AgentReports;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Agent 1 is in staging and agent 2 in production, which waits for a soak of three minutes. */
final class PromotionPgTest {
    private static final String OWN = "\nparameters: {own: mine}";
    private static final String APPROVAL =
            "waves: [{name: all, percent: 100, requireApproval: true}]\n";
    private static final String WITH_POLICY =
            "rollout: {configPolicy: special, after: {fleets: [staging], soak: 3m}}";

    private final PromotionLab lab = new PromotionLab();

    @AfterEach
    void close() {
        lab.close();
    }

    @Test
    void aSourceWaitsForItsMaskUnderEveryNewLeader() {
        lab.start();
        lab.pipeline = RenderedPromotion.PIPELINE.formatted("{include: passwords}");
        String source = lab.commit("b");
        lab.runFor(2);
        lab.steps = "{logs: [{use: mask@1}]}";
        String mask = lab.commit();
        lab.runFor(2);

        assertThat(lab.offered(2)).isEqualTo("a a a");
        Stage stage = Stages.of(lab.promotion("production"), source).orElseThrow();
        assertThat(PromotionBodies.stage(stage, FleetScope.EVERYTHING).awaitedMask())
                .contains(mask);

        lab.runFor(2);
        assertThat(lab.promotion("production").revision()).contains(mask);
        assertThat(lab.stage(source)).isEqualTo("promoted");
    }

    @Test
    void aSharedChangeStartsAfterItsSoakAlsoForNewAndMovedAgents() {
        lab.start();
        assertThat(lab.offered(2)).isEqualTo("a a a");

        String change = lab.commit("b");
        lab.runFor(2);
        lab.enroll(3, "production");
        lab.enroll(4, "staging");
        lab.enroll(4, "production");
        lab.settle();

        assertThat(lab.offered(1)).isEqualTo("b a a");
        assertThat(Stream.of(2, 3, 4).map(lab::offered)).containsOnly("a a a");
        assertThat(lab.stage(change)).isEqualTo("soaking soaking");
        assertThat(lab.database.choice(3).revision()).contains("r1");

        lab.runFor(1);

        assertThat(Stream.of(2, 3, 4).map(lab::offered)).containsOnly("b a a");
        assertThat(lab.stage(change)).isEqualTo("promoted");
        assertThat(lab.audit("fleet.promote")).containsExactly("gitops soaked for 3m0s in staging");
        assertThat(lab.database.notices()).containsOnlyOnce("promotion PROMOTED");
    }

    @Test
    void aChangeOfProductionAloneDoesNotWaitEvenIfStagingHasFailedWithItsOwn() {
        lab.start();
        lab.rejected = "broken";
        lab.fleets.put("staging", "parameters: {own: broken}");
        lab.commit();

        lab.fleets.put("production", AFTER + OWN);
        lab.commit();

        assertThat(lab.offered(2)).isEqualTo("a a mine");
    }

    @Test
    void aLaterChangeOfProductionDoesNotCarryAFailedChangeAlong() {
        lab.start();
        lab.rejected = "broken";
        lab.commit("broken");
        lab.fleets.put("production", AFTER + OWN);
        String later = lab.commit();
        lab.runFor(4);
        lab.enroll(3, "production");

        assertThat(Stream.of(2, 3).map(lab::offered)).containsOnly("a a a");
        assertThat(lab.stage(later)).startsWith("held");
        assertThat(lab.database.notices()).containsOnlyOnce("promotion HELD");

        lab.commit("a");
        lab.settle();

        assertThat(Stream.of(2, 3).map(lab::offered)).containsOnly("a a mine");
    }

    @Test
    void aFixIsPromotedWithoutTheFailedRevisionBeforeIt() {
        lab.start();
        lab.rejected = "broken";
        lab.commit("broken");
        lab.commit("fixed");
        lab.runFor(2);
        assertThat(lab.offered(2)).isEqualTo("a a a");

        lab.runFor(2);
        assertThat(lab.offered(2)).isEqualTo("fixed a a");

        // The revert of a fix is no return to a good revision.
        lab.commit("broken");
        assertThat(lab.offered(2)).isEqualTo("fixed a a");
    }

    @Test
    void frequentCommitsDoNotStarveProductionAndTheirFilesAreKept() {
        lab.start();
        List<String> offered = new ArrayList<>();
        for (String mark : List.of("b", "c", "d", "e", "f")) {
            lab.extensions += ", pprof/4%1$s: {save_to_file: <%1$s>}".formatted(mark);
            lab.commit();
            lab.runFor(1);
            offered.add(lab.offered(2).substring("a a a".length()).strip());
        }
        assertThat(offered).containsExactly("", "", "b", "b c", "b c d");
    }

    /** The fix is of a value, of an inserted element of a list, or removes an edited one. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "<old> | <bad> | <fixed>",
                "[<old>] | [<old>, <bad>] | [<old>, <fixed>]",
                "[<old>] | [<old>, {key: <bad>}] | [<old>, {key: <fixed>}]",
                "[<fixed>, <old>] | [<fixed>, <bad>] | [<fixed>]"
            })
    void aValueThatIsFixedForwardDuringItsSoakNeverReachesProduction(
            String old, String bad, String fixed) {
        String extension = ", pprof/4: {save_to_file: %s}";
        lab.extensions = extension.formatted(old);
        lab.start();
        String before = lab.offered(2);
        lab.extensions = extension.formatted(bad);
        String change = lab.commit();
        lab.runFor(2);
        lab.extensions = extension.formatted(fixed);
        lab.commit();
        lab.runFor(2);

        assertThat(lab.offered(2)).isEqualTo(before);
        assertThat(lab.stage(change)).isEqualTo("replaced");

        lab.runFor(2);
        assertThat(lab.offered(2)).contains("fixed").doesNotContain("bad");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"[] | %s", "[<old>] | %s", "[{key: <old>}] | {key: %s}"})
    void aListElementThatMovesBeforeItsFixNeverReachesProduction(String old, String element) {
        String extension = ", pprof/4: {save_to_file: %s}";
        lab.extensions = extension.formatted(old);
        lab.start();
        for (String list : List.of("[%s]", "[first, %s]")) {
            lab.extensions = extension.formatted(list.formatted(element.formatted("<bad>")));
            lab.commit();
        }
        lab.runFor(2);
        lab.extensions = lab.extensions.replace("bad", "fixed");
        lab.commit();
        lab.runFor(2);
        assertThat(lab.offered(2)).doesNotContain("bad");

        lab.runFor(2);
        assertThat(lab.offered(2)).contains("fixed");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theFixOfAChangeThatStagingRevertedOrAbortedIsNeverShownAsHeld(boolean isReverted) {
        lab.policy = isReverted ? "" : APPROVAL;
        lab.fleets.put("staging", "rollout: {configPolicy: special}");
        lab.start();
        String change = lab.commit("b");
        if (isReverted) {
            lab.revert("staging");
        } else {
            lab.abort();
        }
        assertThat(lab.stage(change)).isEqualTo(isReverted ? "held reverted" : "held failed");

        lab.shared = "fixed";
        String fix = lab.apply();
        for (int pass = 0; pass < 5; pass++) {
            lab.pass();
            assertThat(lab.stage(fix)).as("pass %d", pass).doesNotContain("held");
        }
    }

    @Test
    void aBlueprintStepGoesThroughStagingAndIsRevertedByCommandAndInGit() {
        lab.start();
        lab.steps = "{logs: [{use: drop-logs-by-text@1, with: {text: <ping>}}]}";
        lab.commit();
        assertThat(lab.offered(1)).contains("ping");
        assertThat(lab.offered(2)).isEqualTo("a a a");

        lab.runFor(4);
        assertThat(lab.offered(2)).contains("ping");

        lab.revert("production");
        assertThat(lab.offered(2)).isEqualTo("a a a");

        lab.steps = "{}";
        lab.commit();
        assertThat(Stream.of(1, 2).map(lab::offered)).containsOnly("a a a");
    }

    @Test
    void aGitRevertNeverWaitsButItsRevertDoes() {
        lab.start();
        lab.commit("b");
        lab.runFor(4);

        lab.commit("a");
        assertThat(lab.offered(2)).isEqualTo("a a a");

        lab.commit("b");
        assertThat(lab.offered(2)).isEqualTo("a a a");
    }

    @Test
    void aGitRevertDoesNotWaitForAnotherChangeNorCarryItAlong() {
        lab.start();
        lab.commit("b");
        lab.runFor(4);
        lab.other = "x";
        lab.commit();

        lab.commit("a");
        assertThat(lab.offered(2)).isEqualTo("a a a");

        lab.runFor(4);
        assertThat(lab.offered(2)).isEqualTo("a x a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theRevertOfACommitFromBeforeAfterWaitsOnlyIfItWouldTakeBackAnotherChange(
            boolean isBehind) {
        lab.fleets.put("production", "");
        lab.start();
        lab.commit("b");
        lab.other = "x";
        lab.commit();
        lab.fleets.put("production", AFTER);
        lab.other = isBehind ? "y" : "x";
        lab.commit();

        lab.commit("a");
        assertThat(lab.offered(2)).isEqualTo(isBehind ? "b x a" : "a x a");

        lab.runFor(4);
        assertThat(lab.offered(2)).isEqualTo(isBehind ? "a y a" : "a x a");
    }

    @Test
    void theRevertOfAListElementDoesNotWaitIfAnotherOneSharesAValueWithIt() {
        String extension = ", pprof/4: {save_to_file: [%s]}";
        String first = "{key: <first>, action: delete}";
        String last = "{key: <last>, action: delete}";
        lab.extensions = extension.formatted("old");
        lab.start();
        for (String list : List.of(first + ", old", first + ", old, " + last)) {
            lab.extensions = extension.formatted(list);
            lab.commit();
            lab.runFor(4);
        }
        assertThat(lab.offered(2)).contains("first", "last");

        lab.extensions = extension.formatted("old, " + last);
        lab.commit();

        assertThat(lab.offered(2)).contains("last").doesNotContain("first");
    }

    @Test
    void theRevertOfARevertFromBeforeAfterWaits() {
        lab.fleets.put("production", "");
        lab.start();
        lab.commit("b");
        lab.commit("a");
        lab.fleets.put("production", AFTER);
        lab.commit();

        assertThat(lab.stage(lab.commit("b"))).isEqualTo("soaking soaking");
        assertThat(lab.offered(2)).isEqualTo("a a a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReturnToAChangeThatProductionItselfRevertedWaits(boolean hadAfter) {
        lab.fleets.put("production", hadAfter ? AFTER : "");
        lab.start();
        lab.commit("bad");
        lab.runFor(4);
        lab.revert("production");
        lab.commit("fixed");
        lab.runFor(4);
        lab.fleets.put("production", AFTER);
        lab.commit();

        assertThat(lab.stage(lab.commit("bad"))).isEqualTo("soaking soaking");
        assertThat(lab.offered(2)).isEqualTo("fixed a a");
    }

    @Test
    void revertsDoNotWaitAfterMorePromotionsThanTheRecordOfTheFleetKeeps() {
        lab.fleets.put("production", AFTER.replace("3m", "0s"));
        lab.start();
        lab.commit("b");
        for (int number = 0; number < 12; number++) {
            lab.settle();
            lab.other = "x" + number;
            lab.commit();
        }
        lab.settle();
        assertThat(lab.offered(2)).isEqualTo("b x11 a");
        lab.fleets.put("production", AFTER);
        lab.commit();

        lab.commit("a");
        assertThat(lab.offered(2)).isEqualTo("a x11 a");
    }

    @Test
    void aRevertInStagingHoldsTheChange() {
        lab.start();
        String change = lab.commit("b");
        lab.revert("staging");
        lab.runFor(4);

        assertThat(lab.offered(2)).isEqualTo("a a a");
        assertThat(lab.stage(change)).isEqualTo("held reverted");
    }

    @Test
    void aRevertInStagingWithdrawsAPromotionThatHasNotCompleted() {
        lab.policy = APPROVAL;
        lab.fleets.put("production", WITH_POLICY);
        lab.start();
        String change = lab.commit("b");
        lab.runFor(4);
        assertThat(lab.database.rollout().change().to()).isEqualTo(change);

        lab.revert("staging");
        lab.enroll(3, "production");

        assertThat(lab.database.rollouts().live()).isEmpty();
        assertThat(Stream.of(2, 3).map(lab::offered)).containsOnly("a a a");
        assertThat(lab.stage(change)).isEqualTo("held reverted");
    }

    @Test
    void aRevertInStagingLeavesACompletedPromotion() {
        lab.start();
        lab.commit("b");
        lab.runFor(4);

        lab.revert("staging");

        assertThat(lab.offered(2)).isEqualTo("b a a");
    }

    @Test
    void aPinInProductionDoesNotWaitAndLastsUntilAFixIsPromoted() {
        lab.start();
        lab.commit("b");
        lab.runFor(4);
        lab.other = "x";
        lab.commit();

        lab.revert("production");
        assertThat(lab.offered(2)).isEqualTo("a a a");

        lab.commit("fixed");
        lab.runFor(2);
        assertThat(lab.offered(2)).isEqualTo("a a a");
        assertThat(lab.database.fleetContext().pin("production")).isPresent();

        lab.runFor(2);
        assertThat(lab.offered(2)).isEqualTo("fixed x a");
        assertThat(lab.database.fleetContext().pin("production")).isEmpty();
    }

    @Test
    void anInventoryEntryForAllHostsOfAnEmptyUpstreamFleetIsHeld() {
        lab.commit();
        lab.enroll(2, "production");
        lab.inventory = "entries: [{match: {env: production}, parameters: {own: b}}]";
        lab.commit();
        assertThat(lab.offered(2)).isEqualTo("a a b");

        lab.inventory = "entries: [{selector: {}, parameters: {own: c}}]";
        String change = lab.commit();
        lab.runFor(4);

        assertThat(lab.stage(change)).isEqualTo("held no_agents");
        assertThat(lab.offered(2)).isEqualTo("a a b");
    }

    @Test
    void aFleetWithoutOnlineAgentsProvesNothing() {
        lab.commit();
        lab.enroll(2, "production");
        String change = lab.commit("b");
        lab.runFor(4);
        assertThat(lab.stage(change)).isEqualTo("held no_agents");

        lab.enroll(1, "staging");
        lab.runFor(1);
        lab.database.disconnect(1);
        lab.runFor(2);
        assertThat(lab.stage(change)).isEqualTo("waiting no_evidence");
        lab.runFor(2);
        assertThat(lab.stage(change)).isEqualTo("held no_agents");

        lab.database.reconnect(1);
        lab.runFor(3);
        assertThat(lab.offered(2)).isEqualTo("b a a");
    }

    @Test
    void aValueThatAnOperatorRevertedInStagingAfterItsSoakIsNotCopied() {
        lab.start();
        lab.fleets.put("staging", OWN);
        lab.commit();
        lab.runFor(4);
        lab.revert("staging");

        lab.fleets.put("production", AFTER + OWN);
        String copy = lab.commit();
        assertThat(lab.stage(copy)).isEqualTo("held reverted");

        lab.fleets.put("staging", "parameters: {own: fixed}");
        lab.commit();
        lab.runFor(4);
        assertThat(lab.offered(2)).isEqualTo("a a a");
    }

    /** Its rollout is superseded during the grace period, or completes after it. */
    @ParameterizedTest
    @ValueSource(ints = {1, 20})
    void aChangeForAnOfflineAgentSoaksOnlyOnceThatAgentRunsIt(int minutes) {
        lab.inventory = "entries: [{match: {host.name: host-1}, parameters: {own: fixed}}]";
        lab.start();
        lab.enroll(3, "staging");
        lab.settle();
        lab.database.disconnect(3);
        lab.fleets.putAll(Map.of("staging", OWN, "production", AFTER + OWN));
        String change = lab.commit();
        lab.runFor(minutes);
        lab.commit("b");
        lab.runFor(20);
        assertThat(lab.stage(change)).isEqualTo("waiting no_evidence");
        assertThat(lab.offered(2)).isEqualTo("a a a");

        lab.database.reconnect(3);
        lab.runFor(1);
        assertThat(lab.offered(2)).isEqualTo("a a a");
        lab.runFor(3);
        assertThat(lab.offered(2)).isEqualTo("b a mine");
    }

    @Test
    void aSupervisorVersionThatNoHostOfStagingReportsDoesNotSoak() {
        lab.start();
        String version = "\nhost: {supervisorVersion: 0.162.0}";
        lab.fleets.putAll(Map.of("staging", version, "production", AFTER + version));
        String change = lab.commit();
        lab.runFor(4);

        assertThat(lab.stage(change)).isEqualTo("waiting no_evidence");
    }

    @Test
    void aFaultInThePromotionOfOneFleetStopsNoOtherFleet() {
        lab.fleets.put("edge", AFTER);
        lab.start();
        lab.enroll(3, "edge");
        List<RuntimeException> failures = new ArrayList<>();
        lab.database.promotionFailures(failures::add);
        lab.database
                .database()
                .update(
                        "ALTER TABLE fleet_promotions ADD CONSTRAINT broken CHECK (fleet <> 'edge') NOT VALID",
                        _ -> {});
        lab.commit("b");
        lab.runFor(3);

        assertThat(Stream.of(1, 2, 3).map(lab::offered)).containsExactly("b a a", "b a a", "a a a");
        assertThat(failures).isNotEmpty();
    }

    @Test
    void aFaultInTheEvaluationOfOneFleetStopsNoOtherFleet() {
        lab.fleets.put("edge", AFTER);
        lab.start();
        lab.enroll(3, "edge");
        lab.commit("b");
        List<RuntimeException> failures = new ArrayList<>();
        lab.database.promotionFailures(failures::add);
        lab.database
                .database()
                .update(
                        "ALTER TABLE fleet_promotions ADD CONSTRAINT broken CHECK (fleet <> 'edge' OR promoted ->> 'revision' = 'r1' OR state ->> 'evaluated' = 'false')",
                        _ -> {});
        lab.runFor(4);
        lab.commit("c");

        assertThat(Stream.of(1, 2).map(lab::offered)).containsExactly("c a a", "b a a");
        assertThat(failures).isNotEmpty();
    }

    @Test
    void missingSelfTelemetryIsNotClean() {
        lab.fleets.put("staging", "selfTelemetry: {enabled: true}");
        lab.start();
        String change = lab.commit("b");
        lab.runFor(4);

        assertThat(lab.stage(change)).isEqualTo("waiting no_evidence");
    }

    @Test
    void timeWithoutALeaderDoesNotCount() {
        lab.start();
        String change = lab.commit("b");
        lab.database.clock().advance(Duration.ofHours(1));
        lab.settle();

        assertThat(lab.stage(change)).isEqualTo("soaking soaking");
    }

    @Test
    void aCopyOfWhatStagingGotBeforeAfterWasAddedWaitsForItsSoak() {
        lab.fleets.put("production", "");
        lab.start();
        lab.fleets.put("staging", "parameters: {own: big}");
        lab.commit();
        lab.fleets.put("production", AFTER);
        lab.commit();

        lab.fleets.put("production", AFTER + "\nparameters: {own: big}");
        lab.commit();
        lab.settle();
        assertThat(lab.offered(2)).isEqualTo("a a a");

        lab.runFor(4);
        assertThat(lab.offered(2)).isEqualTo("a a big");
    }

    @Test
    void aChangeInTheCommitThatAddsAfterWaitsAndRemovingItReleasesTheChange() {
        lab.fleets.put("production", "");
        lab.start();
        assertThat(lab.database.promotionStore().all()).isEmpty();

        lab.fleets.put("production", AFTER);
        lab.shared = "b";
        lab.apply();
        lab.database.connect(3, Map.of("env", "production"));
        assertThat(lab.offered(3)).isEmpty();
        lab.enroll(3, "production");
        lab.settle();
        assertThat(Stream.of(2, 3).map(lab::offered)).containsOnly("a a a");

        lab.fleets.put("production", "");
        lab.commit();
        lab.settle();

        assertThat(lab.offered(2)).isEqualTo("b a a");
        assertThat(lab.audit("fleet.promote"))
                .containsExactly("gitops a commit has changed the fleets that it waits for");
        assertThat(lab.database.promotionStore().all()).isEmpty();
    }

    @Test
    void renamingBothFleetsHoldsTheCommitThatWaits() {
        lab.start();
        lab.commit("b");
        lab.runFor(2);

        lab.fleets.clear();
        lab.fleets.putAll(
                Map.of("staging-2", "", "production-2", AFTER.replace("staging", "staging-2")));
        lab.commit();
        lab.enroll(3, "production");
        assertThat(Stream.of(2, 3).map(lab::offered)).containsOnly("a a a");

        lab.runFor(1);
        assertThat(Stream.of(2, 3).map(lab::offered)).containsOnly("a a a");
        assertThat(lab.database.promotionStore().all()).containsOnlyKeys("production-2");
        assertThat(lab.database.promotionStore().find("production-2").orElseThrow().stages())
                .anyMatch(each -> each.sentence().contains("fleet staging-2 was renamed"));
    }

    @Test
    void aNewFleetWaitsWhileItsUpstreamFleetTriesAChange() {
        lab.start();
        lab.commit("b");
        lab.fleets.put("edge", AFTER);
        lab.commit();
        lab.enroll(3, "edge");
        assertThat(lab.offered(3)).isEmpty();

        lab.runFor(4);
        assertThat(lab.offered(3)).isEqualTo("b a a");

        lab.fleets.put("later", AFTER);
        lab.commit();
        lab.enroll(4, "later");
        assertThat(lab.offered(4)).isEqualTo("b a a");
    }

    @Test
    void aHostOfANewInventoryEntryGetsThePromotedRevision() {
        lab.start();
        lab.commit("b");
        lab.inventory = "entries: [{match: {host.name: host-3}, parameters: {own: mine}}]";
        lab.commit();
        lab.enroll(3, "production");
        assertThat(lab.offered(3)).startsWith("a a ");

        lab.runFor(4);
        assertThat(lab.offered(3)).isEqualTo("b a mine");
    }

    @Test
    void aChainAddsItsSoaksAndEveryUpstreamFleetCounts() {
        lab.fleets.putAll(
                Map.of(
                        "dev",
                        "",
                        "qa",
                        "",
                        "staging",
                        AFTER.replace("staging", "dev"),
                        "production",
                        AFTER.replace("staging", "staging, qa")));
        lab.start();
        lab.enroll(3, "dev");
        String change = lab.commit("b");
        lab.runFor(4);
        assertThat(Stream.of(3, 1, 2).map(lab::offered)).containsExactly("b a a", "b a a", "a a a");
        assertThat(lab.stage(change)).isEqualTo("held no_agents soaking");

        lab.runFor(3);
        assertThat(lab.stage(change)).isEqualTo("held no_agents");

        lab.enroll(4, "qa");
        lab.runFor(4);
        assertThat(lab.offered(2)).isEqualTo("b a a");
    }

    @Test
    void aVersionWaitsUntilStagingHasRunItAlsoInALaterCommit() {
        String versions = "\ncollector: {version: %s}\nhost: {updaterVersion: %s}";
        lab.fleets.putAll(
                Map.of(
                        "staging",
                        versions.formatted("0.161.0", "1.0.0"),
                        "production",
                        AFTER + versions.formatted("0.161.0", "1.0.0")));
        lab.start();
        lab.fleets.put("staging", versions.formatted("0.162.0", "1.0.0"));
        lab.commit();
        lab.fleets.put("production", AFTER + versions.formatted("0.162.0", "1.1.0"));
        String change = lab.commit();
        lab.runFor(4);

        assertThat(lab.stage(change)).isEqualTo("waiting rolling_out");
        // The installer gets the versions of the fleet that matches the new host.
        assertThat(HostMatcher.of(lab.active(), Map.of("env", "production"), Map.of()).match())
                .isInstanceOfSatisfying(
                        FleetMatcher.Match.Member.class,
                        member ->
                                assertThat(member.fleet().collector().version())
                                        .map(Object::toString)
                                        .contains("0.161.0"));
        assertThat(lab.database.assignment(2).targetVersion()).contains("0.161.0");
        assertThat(lab.active().fleet("production").orElseThrow().host().updaterVersion())
                .map(Object::toString)
                .contains("1.0.0");

        lab.database.connect(1, Map.of("env", "staging", "service.version", "0.162.0"));
        lab.runFor(4);

        assertThat(lab.database.assignment(2).targetVersion()).contains("0.162.0");
        assertThat(lab.active().fleet("production").orElseThrow().host().updaterVersion())
                .map(Object::toString)
                .contains("1.1.0");
    }

    @Test
    void anUnfinishedUpgradeOfStagingHoldsOnlyThatVersion() {
        lab.start();
        lab.fleets.put("staging", "collector: {version: 0.162.0}");
        lab.commit();
        lab.commit("b");
        lab.runFor(4);
        assertThat(lab.offered(2)).isEqualTo("b a a");

        lab.fleets.put("production", AFTER + "\ncollector: {version: 0.162.0}");
        lab.commit();
        assertThat(lab.database.assignment(2).targetVersion()).isEmpty();

        lab.database.connect(1, Map.of("env", "staging", "service.version", "0.162.0"));
        lab.runFor(4);
        assertThat(lab.database.assignment(2).targetVersion()).contains("0.162.0");
    }

    @Test
    void aNewFleetNeverGetsAChangeThatIsRevertedDuringItsWait() {
        lab.start();
        lab.commit("b");
        lab.fleets.put("edge", AFTER);
        lab.commit();
        lab.enroll(3, "edge");
        lab.runFor(2);
        lab.commit("a");
        lab.runFor(2);
        assertThat(lab.offered(3)).isEmpty();

        lab.runFor(2);
        assertThat(lab.offered(3)).isEqualTo("a a a");
    }

    @Test
    void aRestartOfProductionKeepsThePromotedRevision() {
        lab.start();
        AgentReports.capabilities(
                new AgentStorePg(lab.database.database()),
                FleetInDatabase.id(2),
                0x400,
                lab.database.clock().instant());
        lab.database.health(
                2,
                Value.ofTexts(
                        Map.of("status", "StatusOK", "startTime", FleetInDatabase.NOW.toString())));
        lab.commit("b");

        new FleetRestarts(lab.database.fleetContext())
                .restart(
                        new RolloutId(UuidV7.create(lab.database.clock().instant())),
                        lab.active(),
                        lab.active().fleet("production").orElseThrow(),
                        "user:1",
                        "new key");
        lab.settle();

        assertThat(lab.database.rollout().change().to()).isEqualTo("r1");
        assertThat(lab.offered(2)).isEqualTo("a a a");
    }

    @Test
    void anOperatorSkipsTheWaitUpToOneRevision() {
        lab.start();

        assertThatThrownBy(() -> lab.promote("", false))
                .hasMessage("no revision is waiting for fleet production");
        String first = lab.commit("b");
        lab.other = "x";
        String second = lab.commit();

        assertThat(lab.promote(first, false).stage().state()).isEqualTo(Stage.State.SOAKING);
        lab.settle();

        assertThat(lab.offered(2)).isEqualTo("b a a");
        assertThat(lab.stage(second)).isEqualTo("soaking soaking");
        assertThat(lab.audit("fleet.skip_soak")).containsExactly("user:1 outage");
    }

    @Test
    void theAuthorsOfAllPromotedCommitsCountForTheRollout() {
        lab.policy = APPROVAL;
        lab.fleets.put("production", WITH_POLICY);
        lab.start();
        lab.database.author(Optional.of("first@example.com"));
        lab.commit("b");
        lab.database.author(Optional.of("second@example.com"));
        lab.fleets.put("production", WITH_POLICY + OWN);
        lab.commit();
        lab.runFor(4);

        assertThat(lab.database.rollout().notes().authors().emails())
                .containsExactly("first@example.com", "second@example.com");
    }

    @Test
    void thePreviousReleaseFindsOnlyItsOwnFieldsAndItsWritesRenewTheStages() {
        lab.start();
        lab.rejected = "broken";
        String change = lab.commit("broken");
        Promotion stored = lab.promotion("production");
        assertThat(stored.stages()).isEqualTo(stored.explained().stages());
        assertThat(
                        lab.database
                                .database()
                                .list(
                                        """
                                        SELECT jsonb_object_keys(part) AS name
                                        FROM fleet_promotions, jsonb_path_query(state, 'strict $.**') part WHERE jsonb_typeof(part) = 'object'
                                        """,
                                        _ -> {},
                                        row -> row.text("name")))
                .isSubsetOf(
                        """
                        fleets soak steps conditions observedAt brought evaluated staging health stop stoppedAt detail
                        number source revision declaredAs distribution seenAt own hashes versions needs passage
                        replaced promotedAt trials change state soaked startedLate cutShort
                        """
                                .split("\\s+", -1));

        lab.database
                .database()
                .update(
                        """
                        UPDATE fleet_promotions
                        SET state = jsonb_set(state, '{steps,1,skip}', '{"by": "user:1", "reason": "r", "at": "2026-01-01T00:00:00Z"}')
                        """,
                        _ -> {});
        assertThat(lab.stage(change)).isEqualTo("waiting");
        lab.settle();
        assertThat(lab.stage(change)).isEqualTo("promoted");
    }

    @Test
    void aWaitingRevertMentionsAHotfixOnlyIfThatWouldBeAccepted() {
        lab.fleets.put("production", AFTER.replace("3m", "0s"));
        lab.start();
        lab.fleets.put("production", AFTER.replace("3m", "0s") + OWN);
        lab.commit();
        lab.commit("b");
        lab.extensions = ", pprof/4: {}";
        lab.commit();
        lab.fleets.put("production", AFTER + OWN);
        lab.commit();
        lab.other = "x";
        lab.commit();
        String conflicting = lab.commit("a");
        lab.fleets.put("production", AFTER);
        String alone = lab.commit();

        assertThat(lab.offered(2)).isEqualTo("b a mine");
        assertThat(
                        new PendingPromotionEvents(
                                        new KeyValueStorePg(
                                                lab.database.database(), lab.database.clock()),
                                        lab.database.clock())
                                .list())
                .extracting(each -> each.event().text())
                .anyMatch(text ->
                        text.matches(
                                "revision " + conflicting + " .*only with the waiting commits"))
                .anyMatch(text -> text.matches("revision " + alone + " .*promoted alone"))
                .noneMatch(text -> text.matches("revision " + conflicting + " .*promoted alone"));
    }
}
