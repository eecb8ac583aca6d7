package dev.myriarch.delivery.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.preview.Preview;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.RolloutStatus;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Agents that await an approval do not become the canary of the next rollout. */
class CarriedApprovalPgTest {
    private final RevertLab lab = new RevertLab();

    @AfterEach
    void close() {
        lab.close();
    }

    @ParameterizedTest
    @CsvSource({"waves", "immediate"})
    void renamesDoNotResumeAnAbortedChange(String joining) {
        awaitApproval("joining: " + joining + "\n");
        lab.act(OperatorAction.ABORT, "user:eve");

        for (String name : List.of("g", "h", "f")) {
            lab.rename(name);
            lab.commit("r-" + name, "new");
            lab.apply();

            assertThat(lab.offers()).containsOnlyOnce("new");
            assertThat(lab.fleet().rollouts().live()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"waves", "immediate"})
    void renamesDoNotGetAroundAnApproval(String joining) {
        awaitApproval("joining: " + joining + "\n");

        for (String name : List.of("g", "h", "f")) {
            lab.rename(name);
            lab.commit("r-" + name, "new");
            lab.apply();

            assertThat(lab.offers()).containsOnlyOnce("new");
            assertThat(lab.status()).isEqualTo(RolloutStatus.WAITING_APPROVAL);
            assertThat(lab.fleet().rollouts().events(lab.fleet().rollout().id(), Long.MAX_VALUE, 9))
                    .anyMatch(each -> each.event().text().endsWith("in an earlier rollout"));
        }
        lab.act(OperatorAction.APPROVE, "user:eve");
        lab.finish();
        assertThat(lab.offers()).containsOnly("new");
    }

    @Test
    void furtherCommitsKeepTheCanaryWithoutAnotherApproval() {
        awaitApproval("");
        int canary = lab.offers().indexOf("new");

        for (int commit = 3; commit < 9; commit++) {
            lab.commit("r" + commit, "new" + commit);
            lab.apply();

            assertThat(lab.offers().indexOf("new" + commit)).isEqualTo(canary);
            assertThat(lab.offers()).containsOnly("good", "new" + commit);
        }
    }

    @Test
    void commitThatChangesOnlyWaitingAgentsNeedsTheApprovalAsThePlanSays() {
        awaitApproval("");
        String mark =
                "new[[ if ne (index .agent.attributes `host.name`) `host-%d` ]]er[[ end ]]"
                        .formatted(lab.offers().indexOf("new"));
        Preview plan =
                lab.fleet()
                        .previewer()
                        .of(lab.repository(mark, "").snapshot("next"), _ -> Optional.empty());

        lab.commit("r3", mark);
        lab.apply();

        assertThat(plan.fleets().getFirst().rollout().orElseThrow().waves())
                .containsExactly(
                        new Preview.PlannedWave("canary", 1, 0, true),
                        new Preview.PlannedWave("all", 1, 0, true));
        assertThat(lab.offers()).containsExactlyInAnyOrder("new", "good", "good");
        assertThat(lab.status()).isEqualTo(RolloutStatus.WAITING_APPROVAL);
    }

    @Test
    void renameDuringAFixDoesNotFinishTheRevertAtOnce() {
        lab.finishBad(RevertLab.APPROVAL);
        lab.revert("", false);
        lab.apply();
        lab.commit("r3", "fixed");
        lab.apply();

        lab.rename("g");
        lab.commit("r4", "fixed");
        lab.apply();

        assertThat(lab.offers()).containsExactlyInAnyOrder("fixed", "bad", "bad");
    }

    @Test
    void repeatedRevertKeepsWaitingUnlessItIsExpedited() {
        lab.finishBad(RevertLab.APPROVAL);
        for (int attempt = 0; attempt < 3; attempt++) {
            lab.revert("", false);
            lab.apply();
            assertThat(lab.offers()).containsOnlyOnce("good");
        }

        lab.revert("", true);
        lab.apply();

        assertThat(lab.offers()).containsOnly("good");
    }

    @Test
    void approvalIsNotCarriedPastACompletedRollout() {
        awaitApproval("");
        int waiting = lab.offers().indexOf("good");
        lab.commit("r3", "good");
        lab.apply();

        lab.commit(
                "r4",
                "good[[ if eq (index .agent.attributes `host.name`) `host-%d` ]]er[[ end ]]"
                        .formatted(waiting));

        assertThat(lab.offers()).containsOnlyOnce("gooder");
    }

    @Test
    void rolloutOfAnEmptiedFleetEndsAndItsChangeStillNeedsTheApproval() {
        lab.start(RevertLab.APPROVAL + "joining: waves\n");
        lab.commit("r2", "new");
        lab.apply();
        assertThat(lab.status()).isEqualTo(RolloutStatus.WAITING_APPROVAL);

        lab.select("{matchAttributes: {host.name: host-9}}");
        lab.commit("r3", "new");
        assertThat(lab.fleet().rollouts().live()).isEmpty();

        lab.select("{}");
        lab.commit("r4", "new");
        lab.enroll(3);
        lab.apply();
        assertThat(lab.status()).isEqualTo(RolloutStatus.WAITING_APPROVAL);
        assertThat(lab.offers()).filteredOn("good"::equals).hasSizeGreaterThanOrEqualTo(2);
        assertThat(lab.fleet().fleetContext().revisions().store().read().of("f").good())
                .hasValueSatisfying(good -> assertThat(good.revision()).isEqualTo("r1"));
    }

    private void awaitApproval(String more) {
        lab.start(RevertLab.APPROVAL + more);
        lab.commit("r2", "new");
        lab.apply();
        assertThat(lab.status()).isEqualTo(RolloutStatus.WAITING_APPROVAL);
    }
}
