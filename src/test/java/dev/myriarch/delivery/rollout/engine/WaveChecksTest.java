package dev.myriarch.delivery.rollout.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.CheckReply;
import dev.myriarch.delivery.rollout.CheckState;
import dev.myriarch.delivery.rollout.CheckState.Standing;
import dev.myriarch.delivery.rollout.CheckStateJson;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.Policies;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutLab;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.Waiting;
import dev.myriarch.delivery.rollout.check.CheckResult;
import dev.myriarch.delivery.rollout.decision.Checks;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent.Answer;
import dev.myriarch.delivery.rollout.decision.EngineEvent.CheckAnswered;
import dev.myriarch.delivery.rollout.decision.EngineEvent.ExecutorAnswered;
import dev.myriarch.delivery.rollout.decision.EngineEvent.Requested;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.gitops.model.CheckCondition;
import dev.myriarch.fleet.gitops.model.CheckQuery;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.NoData;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.PrometheusServer;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Question;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Wave;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.WaveCheck;
import dev.myriarch.platform.domain.DisconnectCause;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Waves that ask whether the telemetry is still there before the next one begins. */
final class WaveChecksTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Person ADA = new Person("user:ada", Optional.empty());
    private static final CheckReply GOOD = new CheckReply.Measured(0, "");
    private static final CheckReply BAD = new CheckReply.Measured(3.2, "");
    private static final CheckReply DOWN = new CheckReply.Trouble("p.example answered 503");

    /** The first agent changes alone, and then there are checks. */
    private static Policies policy(WaveCheck... checks) {
        return policy(RolloutKind.CONFIG, checks);
    }

    private static Policies policy(RolloutKind kind, WaveCheck... checks) {
        Wave canary =
                new Wave(
                        "canary",
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(1),
                        false,
                        List.of(checks));
        return Policies.plain(kind).waves(canary, Policies.share("all", 100));
    }

    private static WaveCheck refused(NoData noData) {
        return new WaveCheck(
                "refused",
                new Question.Metrics(
                        new PrometheusServer(
                                "https://p.example", Optional.empty(), Optional.empty(), Map.of()),
                        new CheckQuery("x"),
                        CheckCondition.parse("value <= 0.1").orElseThrow(),
                        noData),
                MINUTE,
                3,
                Duration.ofMinutes(15));
    }

    /** The canary is ready, and its check is asked for the first time. */
    private static RolloutLab atChecks(Policies policies) {
        RolloutLab lab = RolloutLab.config(policies.policy(), 3).tick().allApply();
        lab.after(policies.policy().timing().healthWait());
        assertThat(lab.count(TargetStatus.SUCCEEDED)).isEqualTo(1);
        return lab;
    }

    private static Effect.AskCheck asked(RolloutLab lab) {
        return (Effect.AskCheck)
                lab.effects.stream()
                        .filter(Effect.AskCheck.class::isInstance)
                        .reduce((_, last) -> last)
                        .orElseThrow();
    }

    private static RolloutLab answer(RolloutLab lab, CheckReply reply) {
        return answer(lab, asked(lab), reply);
    }

    private static RolloutLab answer(RolloutLab lab, Effect.AskCheck asked, CheckReply reply) {
        return lab.decide(
                new CheckAnswered(
                        asked.wave(), asked.check(), asked.due(), reply, Optional.of(0.5), "x"));
    }

    private static CheckState state(RolloutLab lab) {
        return lab.kept().rollout().waves().getFirst().checks().getFirst();
    }

    private static Waiting waiting(RolloutLab lab) {
        return RolloutWaiting.of(lab.view(RolloutLab.TICK), lab.now).rollout().orElseThrow();
    }

    private static boolean hasSecondWave(RolloutLab lab) {
        return lab.kept().rollout().waves().get(1).startedAt().isPresent();
    }

    @Test
    void theNextWaveWaitsForAsManyPassesInARow() {
        RolloutLab lab = atChecks(policy(refused(NoData.WAIT)));
        answer(lab, GOOD).after(MINUTE);
        answer(lab, BAD).after(MINUTE);
        answer(lab, GOOD).after(MINUTE);
        answer(lab, GOOD).after(Duration.ofSeconds(20));

        assertThat(hasSecondWave(lab)).isFalse();
        assertThat(waiting(lab).code()).isEqualTo(Waiting.Code.CHECK);
        assertThat(waiting(lab).text())
                .isEqualTo("waiting for refused: 2 of 3 passes, next in 40s");
        lab.after(MINUTE);
        answer(lab, GOOD);

        assertThat(state(lab).standing()).isEqualTo(Standing.PASSED);
        assertThat(state(lab).samples()).hasSize(5);
        assertThat(hasSecondWave(lab)).isTrue();
    }

    @Test
    void aCheckWithoutAResultNotifiesOnceAfterItsTimeout() {
        RolloutLab lab = atChecks(policy(refused(NoData.WAIT)));
        var stuck =
                new Effect.Notify(
                        lab.kept().rollout().id(),
                        "rollout.stuck",
                        "check refused in wave 1 (\"canary\") has no result after its timeout: p.example answered 503");
        answer(lab, DOWN).after(Duration.ofMinutes(15));
        assertThat(lab.effects).doesNotContain(stuck);

        answer(lab, DOWN).after(Duration.ofMinutes(15));
        answer(lab, DOWN);

        assertThat(lab.effects).containsOnlyOnce(stuck);
        assertThat(lab.status()).isEqualTo(RolloutStatus.RUNNING);
    }

    @Test
    void aNewVersionIsCheckedAsWell() {
        PolicySnapshot policy = policy(RolloutKind.VERSION, refused(NoData.WAIT)).policy();
        RolloutLab lab =
                RolloutLab.of(
                        RolloutKind.VERSION,
                        policy,
                        VersionRolloutTest.agent(0),
                        VersionRolloutTest.agent(1));
        lab.tick();
        Effect.Update update = ((Effect.StartUpdates) lab.effects.getLast()).updates().getFirst();
        lab.decide(new ExecutorAnswered(lab.now, Map.of(update, new Answer.Started(""))));
        lab.agent(update.agent(), agent -> agent.version(update.version())).tick();
        lab.after(policy.timing().healthWait());

        answer(lab, BAD).after(Duration.ofMinutes(15));
        answer(lab, BAD);

        assertThat(lab.status()).isEqualTo(RolloutStatus.PAUSED);
        assertThat(hasSecondWave(lab)).isFalse();
    }

    @Test
    void anAnswerThatDoesNotPassFailsTheWaveAtTheTimeout() {
        RolloutLab lab = atChecks(policy(refused(NoData.WAIT)));
        answer(lab, BAD).after(Duration.ofMinutes(14));
        answer(lab, BAD);
        assertThat(lab.status()).isEqualTo(RolloutStatus.RUNNING);
        assertThat(state(lab).nextAt())
                .as("it is decided in time")
                .isEqualTo(state(lab).since().plus(Duration.ofMinutes(15)));
        lab.after(MINUTE);
        answer(lab, BAD);

        assertThat(lab.status()).isEqualTo(RolloutStatus.PAUSED);
        assertThat(lab.kept().rollout().state().reason())
                .isEqualTo("check refused in wave 1 (\"canary\") failed: 3.2 is not <= 0.1");
        assertThat(lab.effects)
                .filteredOn(Effect.Notify.class::isInstance)
                .extracting(effect -> ((Effect.Notify) effect).type())
                .containsExactly("rollout.paused");
    }

    @Test
    void thePolicyMayWantTheWayBack() {
        RolloutLab lab = atChecks(policy(refused(NoData.WAIT)).rollback());
        lab.after(Duration.ofMinutes(15));
        answer(lab, BAD);
        assertThat(lab.status()).isEqualTo(RolloutStatus.ROLLING_BACK);

        lab.with(TargetStatus.IN_PROGRESS)
                .forEach(target -> lab.agent(target.agent(), agent -> agent.applies(lab.now)));
        assertThat(lab.tick().status()).isEqualTo(RolloutStatus.ROLLED_BACK);
    }

    @Test
    void whoeverDoesNotAnswerNeitherPassesNorFailsIt() {
        RolloutLab lab = atChecks(policy(refused(NoData.WAIT)));
        for (int hour = 0; hour < 5; hour++) {
            answer(lab, DOWN).after(Duration.ofHours(1));
        }

        assertThat(lab.status()).isEqualTo(RolloutStatus.RUNNING);
        assertThat(hasSecondWave(lab)).isFalse();
        assertThat(waiting(lab).text()).startsWith("waiting for refused: p.example answered 503");
        assertThat(Duration.between(state(lab).samples().getLast().at(), state(lab).nextAt()))
                .as("it is left alone for longer and longer")
                .isEqualTo(Duration.ofMinutes(5));
        answer(lab, GOOD).after(MINUTE);
        answer(lab, GOOD).after(MINUTE);
        answer(lab, GOOD);
        assertThat(hasSecondWave(lab)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"WAIT, CHECKING, 0", "PASS, PASSED, 3", "FAIL, FAILED, 0"})
    void thePolicySaysWhatNoDataMeans(NoData noData, Standing standing, int passes) {
        RolloutLab lab = atChecks(policy(refused(noData)));
        for (int time = 0; time < 3; time++) {
            answer(lab, new CheckReply.Nothing("the query returned no data"))
                    .after(Duration.ofMinutes(8));
        }

        assertThat(state(lab).standing()).isEqualTo(standing);
        assertThat(state(lab).passes()).isEqualTo(passes);
    }

    @Test
    void aPassWithoutDataEndsTheWaveAndStaysUnproven() {
        Policies policies = policy(refused(NoData.PASS));
        RolloutLab lab = atChecks(policies);
        for (int time = 0; time < 3; time++) {
            answer(lab, new CheckReply.Nothing("the query returned no data")).after(MINUTE);
        }
        lab.allApply().after(policies.policy().timing().healthWait());

        assertThat(lab.status()).isEqualTo(RolloutStatus.COMPLETED);
        assertThat(state(lab).standing()).isEqualTo(Standing.PASSED);
        assertThat(state(lab).result()).isEqualTo(CheckResult.INCONCLUSIVE);
        assertThat(lab.kept().rollout().state().reason())
                .isEqualTo("unproven: check refused in wave 1 (\"canary\") had no data");
    }

    @Test
    void theFindingOfAFailedCheckBeginsAfterItsLastPass() {
        RolloutLab lab = atChecks(policy(refused(NoData.WAIT)));
        answer(lab, GOOD).after(MINUTE);
        Instant firstFailure = lab.now;
        answer(lab, BAD).after(Duration.ofMinutes(15));
        answer(lab, BAD);

        assertThat(Checks.ofWave(lab.kept().rollout(), 0, state(lab)).findings())
                .extracting(finding -> finding.extent().since())
                .containsExactly(firstFailure);
    }

    @Test
    void anAnswerThatComesLateOrTwiceChangesNothing() {
        RolloutLab lab = atChecks(policy(refused(NoData.WAIT)));
        Effect.AskCheck first = asked(lab);
        answer(lab, GOOD);
        answer(lab, first, GOOD);
        answer(lab, first, BAD);
        assertThat(state(lab).samples()).hasSize(1);

        lab.after(MINUTE).request(OperatorAction.PAUSE);
        answer(lab, GOOD);
        assertThat(state(lab).samples()).hasSize(1);
        lab.request(OperatorAction.RESUME);
        assertThat(state(lab).standing()).as("it is asked again").isEqualTo(Standing.CHECKING);
        answer(lab, GOOD);
        assertThat(state(lab).passes()).isEqualTo(2);
    }

    /** Who led before may have had a clock that was years ahead. */
    @Test
    void aClockThatWasWrongHoldsUpNobody() {
        RolloutLab lab = atChecks(policy(refused(NoData.WAIT)));
        Instant right = lab.now;
        lab.now = right.plus(Duration.ofDays(3650));
        answer(lab, GOOD);
        lab.now = right.plus(MINUTE);
        lab.effects.clear();
        lab.tick();
        answer(lab, GOOD);

        assertThat(state(lab).passes()).isEqualTo(2);
        assertThat(state(lab).nextAt()).isEqualTo(right.plus(MINUTE).plus(MINUTE));
    }

    @Test
    void aQuestionWhoseAnswerIsLostIsAskedAgain() {
        RolloutLab lab = atChecks(policy(refused(NoData.WAIT)));
        Effect.AskCheck first = asked(lab);
        lab.effects.clear();
        Duration patience =
                Duration.between(lab.now, lab.kept().rollout().state().wakeAt().orElseThrow());

        lab.after(patience);

        assertThat(asked(lab)).isEqualTo(first);
        assertThat(lab.kept().rollout().state().wakeAt()).contains(lab.now.plus(patience));
    }

    /** Both what said no, and what nobody can ask. */
    @ParameterizedTest
    @EnumSource(
            value = RolloutStatus.class,
            names = {"RUNNING", "PAUSED"})
    void anOperatorGoesOnWithoutACheckAndSaysWhy(RolloutStatus status) {
        RolloutLab lab = atChecks(policy(refused(NoData.WAIT)));
        if (status == RolloutStatus.PAUSED) {
            lab.after(Duration.ofMinutes(15));
            answer(lab, BAD);
        } else {
            answer(lab, DOWN).request(OperatorAction.PAUSE);
        }
        Requested silent = new Requested(OperatorAction.RESUME, ADA, "");
        assertThat(ActionRules.refusal(lab.view(silent), silent).orElseThrow())
                .isEqualTo("check refused has not passed; give a reason to skip it");

        Requested resume = new Requested(OperatorAction.RESUME, ADA, "a known gap");
        assertThat(
                        ActionRecord.done(lab.view(resume), resume, lab.now)
                                .details()
                                .entries()
                                .get("overriddenChecks"))
                .asString()
                .contains("value <= 0.1", "overridden");
        lab.decide(resume);

        assertThat(state(lab).standing()).isEqualTo(Standing.OVERRIDDEN);
        assertThat(hasSecondWave(lab)).isTrue();
    }

    @Test
    void aFailedCheckCanBeAskedAgain() {
        RolloutLab lab = atChecks(policy(refused(NoData.WAIT)));
        lab.after(Duration.ofMinutes(15));
        answer(lab, BAD).request(OperatorAction.RETRY_FAILED);

        assertThat(lab.status()).isEqualTo(RolloutStatus.RUNNING);
        assertThat(state(lab)).isEqualTo(CheckState.begin(refused(NoData.WAIT), lab.now));
        assertThat(hasSecondWave(lab)).isFalse();
    }

    @Test
    void aWaveThatNobodyTriedHasNothingToLookAt() {
        Policies policies = policy(refused(NoData.WAIT));
        RolloutLab lab = RolloutLab.config(policies.policy(), 3);
        int canary =
                lab.kept().targets().values().stream()
                        .filter(target -> target.wave() == 0)
                        .mapToInt(target -> (int) target.agent().uuid().getLeastSignificantBits())
                        .findFirst()
                        .orElseThrow();
        lab.agent(canary, agent -> agent.offline(DisconnectCause.AGENT, lab.now)).tick();
        lab.after(policies.policy().timing().offlineGracePeriod());

        assertThat(lab.status(canary)).isEqualTo(TargetStatus.SKIPPED);
        assertThat(lab.status()).isEqualTo(RolloutStatus.WAITING_APPROVAL);
        assertThat(lab.effects).noneMatch(Effect.AskCheck.class::isInstance);
    }

    /** It was to be looked at, and nobody has. */
    @Test
    void theOthersDoNotFollowByThemselvesWhenNobodyTriedWhatIsToBeChecked() {
        Wave share =
                new Wave(
                        "some",
                        Optional.empty(),
                        Optional.of(33),
                        Optional.empty(),
                        false,
                        List.of(refused(NoData.WAIT)));
        Policies policies =
                Policies.plain(RolloutKind.CONFIG).waves(share, Policies.share("all", 100));
        RolloutLab lab = RolloutLab.config(policies.policy(), 3);
        lab.kept().targets().values().stream()
                .filter(target -> target.wave() == 0)
                .forEach(target ->
                        lab.agent(
                                target.agent(),
                                agent -> agent.offline(DisconnectCause.AGENT, lab.now)));
        lab.tick().after(policies.policy().timing().offlineGracePeriod());

        assertThat(lab.count(TargetStatus.SKIPPED)).isEqualTo(1);
        assertThat(lab.status()).isEqualTo(RolloutStatus.WAITING_APPROVAL);
    }

    @Test
    void retryOfAnEarlierWaveRunsItsChecksAlthoughTheLastWaveHasNone() {
        var policy = policy(refused(NoData.WAIT)).policy();
        RolloutLab lab = RolloutLab.config(policy, 1);
        lab.agent(0, agent -> agent.offline(DisconnectCause.AGENT, lab.now));
        lab.tick().after(policy.timing().offlineGracePeriod());
        assertThat(lab.status()).isEqualTo(RolloutStatus.COMPLETED);

        lab.agent(0, agent -> agent.online(lab.now)).request(OperatorAction.RETRY_FAILED);
        lab.tick().allApply().after(policy.timing().healthWait());
        for (int time = 0; time < 3; time++) {
            assertThat(lab.status()).isEqualTo(RolloutStatus.RUNNING);
            answer(lab, GOOD).after(MINUTE);
        }
        assertThat(lab.status()).isEqualTo(RolloutStatus.COMPLETED);
    }

    @Test
    void anotherAttemptAfterTheEndIsCheckedToo() {
        Wave all =
                new Wave(
                        "all",
                        Optional.empty(),
                        Optional.of(100),
                        Optional.empty(),
                        false,
                        List.of(refused(NoData.WAIT)));
        Policies policies = Policies.plain(RolloutKind.CONFIG).waves(all);
        RolloutLab lab = RolloutLab.config(policies.policy(), 2);
        lab.agent(1, agent -> agent.offline(DisconnectCause.AGENT, lab.now));
        lab.tick().allApply().after(policies.policy().timing().offlineGracePeriod());
        for (int time = 0; time < 3; time++) {
            answer(lab, GOOD).after(MINUTE);
        }
        assertThat(lab.status()).isEqualTo(RolloutStatus.COMPLETED);

        lab.agent(1, agent -> agent.online(lab.now)).request(OperatorAction.RETRY_FAILED);
        lab.tick().allApply().after(policies.policy().timing().healthWait());
        assertThat(lab.count(TargetStatus.SUCCEEDED)).isEqualTo(2);
        assertThat(lab.status()).isEqualTo(RolloutStatus.RUNNING);
        assertThat(state(lab).standing()).isEqualTo(Standing.CHECKING);
        for (int time = 0; time < 3; time++) {
            answer(lab, GOOD).after(MINUTE);
        }
        assertThat(lab.status()).isEqualTo(RolloutStatus.COMPLETED);
    }

    @Test
    void whatIsStoredIsReadBack() {
        RolloutLab lab = atChecks(policy(refused(NoData.WAIT)));
        answer(lab, new CheckReply.Measured(Double.POSITIVE_INFINITY, "")).after(MINUTE);
        List<CheckState> checks = answer(lab, GOOD).kept().rollout().waves().getFirst().checks();

        assertThat(CheckStateJson.read(CheckStateJson.write(checks))).isEqualTo(checks);
        assertThat(CheckStateJson.read(CheckStateJson.write(List.of()))).isEmpty();
    }
}
