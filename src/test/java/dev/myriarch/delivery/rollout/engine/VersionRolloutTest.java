package dev.myriarch.delivery.rollout.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Policies;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutLab;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.TargetReason;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.TestAgent;
import dev.myriarch.delivery.rollout.Waiting;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.EngineEvent.Answer;
import dev.myriarch.delivery.rollout.decision.EngineEvent.ExecutorAnswered;
import dev.myriarch.delivery.rollout.decision.RolloutView.Surroundings;
import dev.myriarch.delivery.rollout.decision.UpdaterView;
import dev.myriarch.fleet.agent.PackageReport;
import dev.myriarch.fleet.agent.UpdateAttempt;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.platform.domain.ServerAvailability;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A version on its way to hosts with updaters: the executor is asked, and answers later. */
public class VersionRolloutTest {
    private static final String OLD = "0.162.0";
    private static final String NEW = "0.163.0";

    private final RolloutLab lab =
            RolloutLab.of(
                    RolloutKind.VERSION,
                    Policies.plain(RolloutKind.VERSION).policy(),
                    agent(0),
                    agent(1));

    /** With an updater beside its collector. */
    public static TestAgent agent(int number) {
        return TestAgent.number(number, RolloutLab.START.minusSeconds(60)).with(updater(number));
    }

    private static UpdaterView updater(int number) {
        return new UpdaterView(
                new AgentId(new UUID(8, number)),
                true,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private Effect.StartUpdates asked() {
        return lab.effects.stream()
                .filter(Effect.StartUpdates.class::isInstance)
                .map(Effect.StartUpdates.class::cast)
                .reduce((_, last) -> last)
                .orElseThrow();
    }

    private RolloutLab answer(Function<Effect.Update, Answer> answer) {
        return lab.decide(
                new ExecutorAnswered(
                        lab.now,
                        asked().updates().stream()
                                .collect(Collectors.toMap(each -> each, answer))));
    }

    private RolloutLab started() {
        lab.tick();
        return answer(_ -> new Answer.Started(""));
    }

    @Test
    void theExecutorIsAskedForAllTargetsAtOnceAndTheyStartWithItsAnswer() {
        lab.tick();
        assertThat(asked().updates())
                .extracting(Effect.Update::version, Effect.Update::attempt)
                .containsOnly(tuple(NEW, 1));
        assertThat(asked().updates()).hasSize(2);
        assertThat(lab.count(TargetStatus.PENDING)).isEqualTo(2);

        answer(_ -> new Answer.Started("job-7"));
        assertThat(lab.count(TargetStatus.IN_PROGRESS)).isEqualTo(2);
        assertThat(lab.target(0).state().executorReference()).contains("job-7");

        lab.agent(0, agent -> agent.version("v" + NEW)).agent(1, agent -> agent.version(NEW));
        lab.tick().after(Duration.ofSeconds(60));
        assertThat(lab.status()).isEqualTo(RolloutStatus.COMPLETED);
    }

    @ParameterizedTest
    @ValueSource(ints = {-20, 20})
    void theProcessOfTheNewVersionIsNoRestartDespiteClockSkew(int skewMillis) {
        started().after(Duration.ofSeconds(1));
        lab.agent(0, agent -> agent.version(NEW).restarted(lab.now.plusMillis(skewMillis))).tick();
        assertThat(lab.status(0)).isEqualTo(TargetStatus.VERIFYING);
        assertThat(lab.target(0).observations().relapses()).isZero();
    }

    @Test
    void theApplyTimeoutStartsAgainAfterAnOutageOfTheServer() {
        started();
        lab.agent(0, agent -> agent.offline(DisconnectCause.REPLICA_STOPPED, lab.now));
        restoreServerAfter(Duration.ofHours(2));
        assertThat(lab.count(TargetStatus.IN_PROGRESS)).isEqualTo(2);

        lab.agent(0, agent -> agent.online(lab.now).version(NEW))
                .tick()
                .after(Duration.ofSeconds(60));
        assertThat(lab.status(0)).isEqualTo(TargetStatus.SUCCEEDED);
        assertThat(lab.after(Duration.ofHours(1)).reason(1)).isEqualTo("apply_timeout");
    }

    @Test
    void anUpdaterHasTimeToReturnAfterAnOutageOfTheServer() {
        var offline =
                new UpdaterView(
                        updater(0).id(),
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());
        lab.agent(0, agent -> agent.with(offline)).tick();
        restoreServerAfter(Duration.ofHours(2));
        assertThat(lab.status(0).isOpen()).isTrue();
        assertThat(lab.after(RolloutLab.GRACE).reason(0)).isEqualTo(TargetReason.UPDATER.text());
    }

    private void restoreServerAfter(Duration outage) {
        lab.surroundings =
                lab.surroundings.with(
                        new ServerAvailability(
                                RolloutLab.GRACE,
                                lab.now.plus(outage),
                                Instant.EPOCH,
                                Instant.EPOCH));
        lab.after(outage);
    }

    @Test
    void whileACallRunsNothingElseIsAskedFor() {
        lab.tick();
        int calls = lab.effects.size();
        lab.surroundings = new Surroundings(RolloutLab.GRACE, true, false, true, false);
        lab.after(Duration.ofSeconds(5));
        assertThat(lab.effects).hasSize(calls);
    }

    /** A call may have reached the executor although nobody is left who hears the answer. */
    @Test
    void anAgentThatFallsIllWhileTheExecutorWorksIsNotExcused() {
        lab.agent(1, agent -> agent.unhealthy("disk full", lab.now)).tick();
        lab.write(
                RolloutDecider.decide(
                        lab.view(RolloutLab.TICK),
                        new EngineEvent.ExecutorNeeded(0, asked().updates()),
                        lab.now));
        lab.agent(0, agent -> agent.unhealthy("Supervisor is shutdown", lab.now));
        answer(_ -> new Answer.Started(""));

        lab.after(Duration.ofMinutes(30));
        assertThat(lab.status(0)).isEqualTo(TargetStatus.FAILED);
        assertThat(lab.reason(1)).isEqualTo("unhealthy_before");
    }

    @Test
    void whoeverLeadsNextCountsWhatTheExecutorWasAskedFor() {
        RolloutLab one =
                RolloutLab.of(
                        RolloutKind.VERSION,
                        Policies.plain(RolloutKind.VERSION).concurrent(1).policy(),
                        agent(0),
                        agent(1));
        one.tick();
        Effect.StartUpdates planned = (Effect.StartUpdates) one.effects.getLast();
        assertThat(planned.updates()).hasSize(1);
        one.write(
                RolloutDecider.decide(
                        one.view(RolloutLab.TICK),
                        new EngineEvent.ExecutorNeeded(0, planned.updates()),
                        one.now));
        AgentId asked = planned.updates().getFirst().agent();
        one.agent(asked, agent -> agent.offline(DisconnectCause.AGENT, one.now));
        one.effects.clear();

        one.after(Duration.ofSeconds(10));
        assertThat(one.effects).as("another agent takes the same place").isEmpty();
        one.agent(asked, agent -> agent.online(one.now)).tick();
        assertThat(one.effects).containsExactly(planned);

        one.request(OperatorAction.ABORT);
        assertThat(one.effects)
                .contains(
                        new Effect.CancelUpdates(
                                planned.rollout(), Map.of(planned.updates().getFirst(), "")));
        one.request(OperatorAction.RETRY_FAILED);
        assertThat(one.effects.getLast())
                .as("an update that was taken back is not made again under its name")
                .extracting(effect -> ((Effect.StartUpdates) effect).updates().getFirst().attempt())
                .isEqualTo(2);
    }

    @Test
    void aPackageThatIsNotThereYetIsAskedForAgain() {
        lab.tick();
        answer(_ -> new Answer.Later(Waiting.Code.ARTIFACT, "12 of 112 MB"));
        assertThat(lab.count(TargetStatus.PENDING)).isEqualTo(2);
        assertThat(RolloutWaiting.of(lab.view(RolloutLab.TICK), lab.now).targets().values())
                .extracting(Waiting::code, Waiting::text)
                .containsOnly(tuple(Waiting.Code.ARTIFACT, "12 of 112 MB"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPackageThatTakesLongIsAskedForTwiceAMinute(boolean isBack) {
        if (isBack) {
            started().request(OperatorAction.ROLLBACK);
        }

        assertThat(callsWhileDeferred(120)).isBetween(10, 20);
        assertThat(callsWhileDeferred(600)).isEqualTo(20);
    }

    private int callsWhileDeferred(int seconds) {
        int calls = 0;
        for (int second = 0; second < seconds; second++) {
            lab.effects.clear();
            lab.now = lab.now.plusSeconds(1);
            lab.tick();
            if (lab.effects.stream().anyMatch(Effect.StartUpdates.class::isInstance)) {
                answer(_ -> new Answer.Later(Waiting.Code.ARTIFACT, "not there yet"));
                calls++;
            }
        }
        return calls;
    }

    /** People take their time, and a collector that is being replaced is gone for a moment. */
    @Test
    void whileARequestHasToBeMergedItsTargetsKeepTheirPlaces() {
        lab.tick();
        Instant again = lab.now.plus(Duration.ofHours(1));
        answer(_ -> new Answer.Merging("somebody has to merge it", again));
        assertThat(RolloutWaiting.of(lab.view(RolloutLab.TICK), lab.now).targets().values())
                .extracting(Waiting::code, Waiting::text, Waiting::until)
                .containsOnly(
                        tuple(Waiting.Code.MERGE, "somebody has to merge it", Optional.empty()));
        lab.effects.clear();
        lab.agent(0, agent -> agent.offline(DisconnectCause.AGENT, lab.now));
        lab.after(Duration.ofMinutes(59));
        assertThat(lab.effects).as("nobody asks before").isEmpty();

        lab.after(Duration.ofMinutes(1));
        assertThat(asked().updates()).hasSize(2);
        answer(_ -> new Answer.Started("https://forge.example.com/1"));
        assertThat(lab.count(TargetStatus.IN_PROGRESS)).isEqualTo(2);
        assertThat(lab.target(0).state().startedAt()).contains(again);
    }

    @Test
    void aRequestThatNobodyNeedsAnyMoreIsTakenBack() {
        lab.tick();
        answer(_ -> new Answer.Merging("somebody has to merge it", lab.now.plusSeconds(30)));
        lab.delete(0).tick();
        assertThat(cancelled()).containsExactly(RolloutLab.id(0));
        lab.request(OperatorAction.ABORT);
        assertThat(cancelled()).containsExactly(RolloutLab.id(1));
    }

    private List<AgentId> cancelled() {
        return ((Effect.CancelUpdates)
                        lab.effects.stream()
                                .filter(Effect.CancelUpdates.class::isInstance)
                                .reduce((_, last) -> last)
                                .orElseThrow())
                .references().keySet().stream().map(Effect.Update::agent).toList();
    }

    @Test
    void whereTheExecutorCanStartNobodyTheRolloutHasFailed() {
        lab.tick();
        answer(_ -> new Answer.Failed("401 from the job server"));
        assertThat(lab.status()).isEqualTo(RolloutStatus.FAILED);
        assertThat(lab.reason(0)).isEqualTo("executor");
        lab.request(OperatorAction.RETRY_FAILED);
        assertThat(lab.status()).isEqualTo(RolloutStatus.RUNNING);
    }

    @Test
    void anUpdateThatStartedForAnAbortedRolloutIsTakenBack() {
        lab.tick();
        lab.request(OperatorAction.ABORT);
        answer(_ -> new Answer.Started("job-7"));
        assertThat(lab.effects.getLast())
                .isEqualTo(
                        new Effect.CancelUpdates(
                                asked().rollout(),
                                asked().updates().stream()
                                        .collect(Collectors.toMap(each -> each, _ -> "job-7"))));
    }

    @Test
    void anUpdaterThatCannotInstallFailsTheTargetWithItsError() {
        started();
        lab.now = lab.now.plusSeconds(9);
        lab.agent(0, agent -> agent.with(failed(lab.now.minusSeconds(60)))).tick();
        assertThat(lab.status(0)).as("a report of before").isEqualTo(TargetStatus.IN_PROGRESS);
        lab.agent(0, agent -> agent.with(failed(lab.now))).tick();
        assertThat(lab.status(0)).isEqualTo(TargetStatus.FAILED);
        assertThat(lab.target(0).state().message()).endsWith(": no space left on device");
    }

    @Test
    void anUpdaterThatHasAVersionWhichItsCollectorDoesNotRunIsNamed() {
        lab.agent(0, agent -> agent.with(installed("v" + NEW)));
        lab.agent(1, agent -> agent.with(installed(OLD)));
        started();
        String why =
                "the updater reports 0.163.0 as installed and will not install it again,"
                        + " but the collector reports 0.162.0";
        assertThat(RolloutWaiting.of(lab.view(RolloutLab.TICK), lab.now).targets().values())
                .hasSize(2)
                .filteredOn(waiting -> waiting.text().contains(why))
                .hasSize(1);

        lab.after(Duration.ofMinutes(30));
        assertThat(lab.target(0).state().message()).contains(why);
        assertThat(lab.target(1).state().message()).endsWith("it reports " + OLD);
    }

    private static UpdaterView installed(String version) {
        return reporting(
                new PackageReport.State(
                        version,
                        Optional.empty(),
                        "",
                        Optional.empty(),
                        PackageReport.Status.INSTALLED,
                        "",
                        OptionalInt.empty()),
                RolloutLab.START.minusSeconds(60));
    }

    private static UpdaterView failed(Instant at) {
        PackageReport.State state =
                new PackageReport.State(
                        OLD,
                        Optional.empty(),
                        "v" + NEW,
                        Optional.empty(),
                        PackageReport.Status.INSTALL_FAILED,
                        "no space left on device",
                        OptionalInt.empty());
        return reporting(state, at);
    }

    private static UpdaterView reporting(PackageReport.State state, Instant at) {
        return new UpdaterView(
                new AgentId(new UUID(8, 0)),
                true,
                Optional.empty(),
                Optional.of(new UpdaterView.Installation(state, at)),
                Optional.empty());
    }

    @Test
    void aHostWithoutAnUpdaterFailsAfterTheGracePeriod() {
        RolloutLab alone =
                RolloutLab.of(
                        RolloutKind.VERSION,
                        Policies.plain(RolloutKind.VERSION).policy(),
                        TestAgent.number(0, RolloutLab.START.minusSeconds(60)));
        alone.tick();
        assertThat(RolloutWaiting.of(alone.view(RolloutLab.TICK), alone.now).targets().values())
                .extracting(Waiting::code)
                .containsExactly(Waiting.Code.NO_UPDATER);
        assertThat(alone.after(Duration.ofMinutes(15)).reason(0)).isEqualTo("updater");
    }

    @Test
    void theProgressFollowsTheUpdaterEvenAfterTheTargetHasFailed() {
        started();
        assertThat(phase()).isEqualTo("offered");
        lab.agent(0, agent -> agent.with(attempt(UpdateAttempt.Phase.INSTALLING))).tick();
        assertThat(phase()).isEqualTo("installing");
        lab.after(Duration.ofMinutes(30));
        assertThat(lab.reason(0)).isEqualTo("apply_timeout");
        assertThat(phase()).isEqualTo("failed");
        lab.agent(0, agent -> agent.with(attempt(UpdateAttempt.Phase.ROLLED_BACK)));
        lab.after(Duration.ofMinutes(1));
        assertThat(phase()).isEqualTo("rolled_back");
    }

    private String phase() {
        return lab.target(0).progress().entries().get("phase") instanceof Value.Text(String text)
                ? text
                : "";
    }

    private static UpdaterView attempt(UpdateAttempt.Phase phase) {
        UpdateAttempt attempt =
                new UpdateAttempt(
                        phase,
                        NEW,
                        OLD,
                        false,
                        "",
                        Optional.of(RolloutLab.START),
                        Optional.of(RolloutLab.START),
                        List.of());
        return new UpdaterView(
                new AgentId(new UUID(8, 0)),
                true,
                Optional.of(attempt),
                Optional.empty(),
                Optional.empty());
    }

    @Test
    void aRollbackAsksTheExecutorForTheVersionBefore() {
        started();
        lab.agent(0, agent -> agent.version(NEW)).tick();
        lab.request(OperatorAction.ROLLBACK);
        assertThat(asked().updates()).extracting(Effect.Update::version).containsOnly(OLD);
        answer(_ -> new Answer.Started(""));
        assertThat(lab.status(1)).as("it never left").isEqualTo(TargetStatus.ROLLED_BACK);
        assertThat(lab.status()).isEqualTo(RolloutStatus.ROLLING_BACK);
        lab.agent(0, agent -> agent.version(OLD)).tick();
        assertThat(lab.status()).isEqualTo(RolloutStatus.ROLLED_BACK);
    }
}
