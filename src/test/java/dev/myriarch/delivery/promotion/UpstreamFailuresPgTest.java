package dev.myriarch.delivery.promotion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.history.RecordedHistories;
import dev.myriarch.delivery.rollout.ActionPrecondition;
import dev.myriarch.delivery.rollout.CheckReply;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.Mark;
import dev.myriarch.fleet.assignment.RevisionStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Staging has the hosts 1 and 3, and production has host 2. */
final class UpstreamFailuresPgTest {
    @AutoClose private final PromotionLab lab = new PromotionLab();

    @BeforeEach
    void start() {
        lab.start();
        lab.enroll(3, "staging");
    }

    @Test
    void aHostThatVanishesHoldsThePromotionUntilItsAgentIsDeleted() {
        lab.commit("b");
        lab.database.vanish(3);
        lab.runFor(4);
        assertThat(lab.offered(2)).isEqualTo("a a a");
        assertThat(lab.promotion("production").condition("staging").detail())
                .startsWith("host-3 ran the change");
        assertThat(lab.stage("r2")).startsWith("held");

        assertThat(lab.promotion("production").condition("staging").commands())
                .containsExactly("myrctl agent delete " + FleetInDatabase.id(3).uuid());
        lab.delete(3);
        lab.runFor(4);
        assertThat(lab.offered(2)).isEqualTo("b a a");
    }

    @Test
    void theHostsAreNamedAlsoWhenNoneIsLeft() {
        lab.commit("b");
        lab.vanish(1);
        lab.vanish(3);
        lab.runFor(4);

        Upstream.Condition staging = lab.promotion("production").condition("staging");
        assertThat(lab.stage("r2")).isEqualTo("held no_agents");
        assertThat(staging.hosts()).containsExactly("host-1", "host-3");
        assertThat(staging.commands()).isEmpty();
    }

    @Test
    void aHostThatVanishedWithAValueOfStagingHoldsItsCopyUnderLaterCommits() {
        lab.fleets.put("staging", "parameters: {own: big}");
        lab.commit();
        lab.vanish(3);
        lab.database.clock().advance(Duration.ofDays(2));
        lab.runFor(1);
        lab.fleets.put("production", PromotionLab.AFTER + "\nparameters: {own: big}");
        lab.commit("b");
        lab.runFor(4);
        assertThat(lab.promotion("production").condition("staging").hosts())
                .as(lab.stage("r3"))
                .containsExactly("host-3");
        assertThat(lab.offered(2)).isEqualTo("a a a");

        lab.delete(3);
        lab.runFor(4);
        assertThat(lab.offered(2)).isEqualTo("b a big");
    }

    @Test
    void aRegressionWithdrawsAPromotionThatHasNotCompleted() {
        lab.policy = "waves: [{name: all, percent: 100, requireApproval: true}]";
        lab.fleets.put(
                "production",
                "rollout: {configPolicy: special, after: {fleets: [staging], soak: 3m}}");
        lab.commit("b");
        lab.runFor(4);
        assertThat(lab.stage("r2")).isEqualTo("promoted");

        regress();
        assertThat(lab.stage("r2")).isEqualTo("held failed");
        assertThat(lab.database.rollouts().findLive("production", RolloutKind.CONFIG)).isEmpty();
        assertThat(lab.audit("fleet.promote"))
                .last()
                .asString()
                .contains("failed in an upstream fleet");

        lab.promote("r2", false);
        lab.runFor(1);
        act(OperatorAction.APPROVE);
        assertThat(lab.offered(2)).isEqualTo("b a a");
    }

    @Test
    void aRegressionNeitherTakesBackACompletedChangeNorEndsAPin() {
        lab.commit("b");
        lab.runFor(4);
        regress();
        assertThat(lab.offered(2)).isEqualTo("b a a");

        lab.revert("production");
        assertThat(lab.stage("r2")).isEqualTo("promoted");
        assertThat(lab.database.revisions("production").pin()).isPresent();
    }

    @Test
    void aFixCanStillComeWhileTheFailedCheckIsRepeated() {
        RecordedHistories histories = new RecordedHistories(lab.database);
        lab.commit("b");
        regress();
        String fix = lab.commit("c");
        histories.record();
        assertThat(lab.stage(fix)).isEqualTo("held failed");
        assertThat(histories.outcome("production", fix)).isEqualTo("HELD PROMOTION");

        lab.revert("staging");
        histories.record();
        assertThat(histories.outcome("production", fix)).isEqualTo("BLOCKED PROMOTION");
    }

    @Test
    void aPreviewBlamesOnlyCommitsWithAFailureOfTheirOwn() {
        lab.commit("b");
        regress();
        lab.other = "x";
        lab.commit();
        lab.extensions = ", pprof/4: {}";
        lab.commit();
        regress();

        assertThat(
                        lab.skips()
                                .preview("production", new PromotionChoice.Request("", false))
                                .carried())
                .extracting(PromotionChoice.Carried::hasFailed)
                .containsExactly(true, false, true);
    }

    @Test
    void oneNewPodDoesNotReplaceTwoThatVanished() {
        lab.commit("b");
        for (int pod : List.of(4, 5)) {
            lab.database.connect(pod, Map.of("env", "staging", "k8s.pod.name", "pod-" + pod));
            lab.database.applied(pod);
        }
        lab.database.vanish(4);
        lab.database.vanish(5);
        lab.settle();

        lab.enroll(6, "staging");
        lab.runFor(4);
        assertThat(lab.offered(2)).as(lab.stage("r2")).isEqualTo("a a a");

        lab.enroll(7, "staging");
        lab.runFor(4);
        assertThat(lab.offered(2)).as(lab.stage("r2")).isEqualTo("b a a");
    }

    @Test
    void aPlannedStopAReplacedPodAndAHostThatWasGoneBeforeHoldNothing() {
        lab.enroll(4, "staging");
        lab.vanish(4);
        lab.database.clock().advance(Duration.ofDays(2));
        lab.commit("b");
        lab.database.disconnect(3);
        lab.database.connect(5, Map.of("env", "staging", "k8s.pod.name", "pod"));
        lab.database.applied(5);
        lab.database.vanish(5);
        lab.settle();
        assertThat(lab.promotion("production").condition("staging").detail())
                .startsWith("host-5 ran");

        lab.enroll(6, "staging");
        lab.runFor(4);
        assertThat(lab.offered(2)).as(lab.stage("r2")).isEqualTo("b a a");
    }

    @Test
    void aRetryThatSucceedsClearsTheFailedRevision() {
        lab.rejected = "b";
        lab.commit("b");
        assertThat(marks()).containsExactly("HEALTH r2 open");

        lab.rejected = "none";
        act(OperatorAction.RETRY_FAILED);
        assertThat(marks()).containsExactly("HEALTH r2 open");
        lab.database.applied(1);
        lab.database.applied(3);
        lab.runFor(4);
        assertThat(marks()).containsExactly("HEALTH r2 PASSED r2");
        assertThat(lab.offered(2)).isEqualTo("b a a");
    }

    @Test
    void aResumeAcceptsTheFailure() {
        lab.rejected = "b";
        lab.commit("b");
        act(OperatorAction.RESUME);
        assertThat(marks()).containsExactly("HEALTH r2 ACCEPTED r2");
    }

    @Test
    void aRollbackIsNoEvidenceAndARevertInGitIs() {
        lab.rejected = "b";
        lab.commit("b");
        act(OperatorAction.ROLLBACK);
        lab.runFor(1);
        assertThat(marks()).containsExactly("HEALTH r2 open");

        lab.commit("a");
        assertThat(marks()).containsExactly("HEALTH r2 RESTORED r3");
    }

    @Test
    void acceptLeavesAFailureOpenThatItDoesNotName() {
        lab.rejected = "b";
        lab.commit("b");
        String seen = lab.database.revisions("staging").marks().getFirst().id();
        lab.commit("bb");

        assertThat(
                        lab.database
                                .acceptance()
                                .accept(
                                        lab.active(),
                                        "staging",
                                        List.of(seen),
                                        "user:1",
                                        "harmless")
                                .open())
                .hasSize(1);
        assertThat(marks()).containsExactly("HEALTH r2 ACCEPTED r3", "HEALTH r3 open");
        assertThat(lab.audit("fleet.accept")).containsExactly("user:1 harmless");
    }

    @Test
    void aWaveCheckEndsItsMarkOnlyWithDataAndAgainstItsOriginalValue() {
        commitChecked("b", new CheckReply.Measured(10, ""), 100);
        commitChecked("c", new CheckReply.Nothing("empty"), 10);
        commitChecked("d", new CheckReply.Measured(10, ""), 10);
        assertThat(marks()).containsExactly("WAVE_CHECK r2 open");

        commitChecked("e", new CheckReply.Measured(100, ""), 10);
        assertThat(marks()).containsExactly("WAVE_CHECK r2 PASSED r5");
    }

    @Test
    void aWaveCheckWithoutDataHoldsThePromotionUntilItPassesWithData() {
        commitChecked("b", new CheckReply.Nothing("empty"), 100);
        lab.runFor(4);
        assertThat(lab.offered(2)).isEqualTo("a a a");

        lab.other = "c";
        commitChecked("b", new CheckReply.Measured(100, ""), 100);
        lab.runFor(4);
        assertThat(lab.offered(2)).isEqualTo("b c a");
    }

    private void commitChecked(String shared, CheckReply reply, double before) {
        lab.fleets.put("staging", "rollout: {configPolicy: special}");
        lab.policy =
                "waves: [{name: all, percent: 100, checks: [{name: sent, prometheus: {url: \"https://prometheus.test\", query: sent}, passWhen: ratio >= 0.9, passes: 1, interval: 10s, timeout: 30s, noData: pass}]}]";
        List<Effect.AskCheck> asked = new ArrayList<>();
        lab.database.checks(asked::add);
        lab.commit(shared);
        lab.runFor(1);
        Effect.AskCheck check = asked.getLast();
        lab.database
                .replica()
                .answered(
                        check.rollout(),
                        new EngineEvent.CheckAnswered(
                                check.wave(),
                                check.check(),
                                check.due(),
                                reply,
                                Optional.of(before),
                                ""));
        lab.settle();
    }

    /** Marks what staging runs, with a failure that only an operator can end. */
    private void regress() {
        RevisionStore store = lab.skips().revisions();
        RevisionStore.State read = store.read();
        FleetRevisions staging = read.of("staging");
        FleetRevisions.Entry entry = staging.entries().getLast();
        Instant now = lab.database.clock().instant();
        List<String> earlier =
                staging.entries().stream()
                        .map(FleetRevisions.Entry::revision)
                        .filter(each -> !each.equals(entry.revision()))
                        .toList();
        List<Mark> marks = new ArrayList<>(staging.marks());
        marks.add(
                new Mark(
                        entry.revision(),
                        new Mark.Origin(
                                entry.revision(),
                                entry.rollout().orElseThrow(),
                                entry.at(),
                                Mark.Trigger.CONFIGURATION,
                                earlier),
                        new Mark.Failure(
                                Mark.Kind.REGRESSION,
                                "",
                                "logs are dropped",
                                List.of(),
                                List.of(),
                                now,
                                ""),
                        "",
                        Optional.empty()));
        assertThat(store.write(read, List.of(staging.withMarks(marks)), List.of(), now)).isTrue();
        lab.settle();
    }

    private void act(OperatorAction action) {
        lab.database
                .replica()
                .act(
                        lab.database.rollout().id(),
                        new EngineEvent.Requested(
                                action, new Person("user:1", Optional.empty()), "test"),
                        ActionPrecondition.NONE);
        lab.settle();
    }

    private List<String> marks() {
        return lab.database.revisions("staging").marks().stream()
                .map(each ->
                        "%s %s %s"
                                .formatted(
                                        each.kind(),
                                        each.revision(),
                                        each.end()
                                                .map(end -> end.how() + " " + end.revision())
                                                .orElse("open")))
                .toList();
    }
}
