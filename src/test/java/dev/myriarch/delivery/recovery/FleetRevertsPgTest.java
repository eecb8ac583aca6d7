package dev.myriarch.delivery.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.delivery.preview.Preview;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.NewReference;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutOrigin;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.fleet.agent.StoppedRollout;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.AssignmentService;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.assignment.RevisionCache;
import dev.myriarch.fleet.assignment.RevisionStore;
import dev.myriarch.fleet.assignment.TestRevisions;
import dev.myriarch.fleet.assignment.pg.AssignmentStorePg;
import dev.myriarch.fleet.assignment.pg.RenderedConfigStorePg;
import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.platform.retention.RetainedData;
import dev.myriarch.platform.retention.pg.RetentionStorePg;
import dev.myriarch.testing.DirectBus;
import dev.myriarch.testing.TestRepository;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FleetRevertsPgTest {
    private static final String WINDOW = "maintenanceWindows: [{start: '02:00', end: '03:00'}]\n";
    private static final String OTHER = "block_profile_fraction: 3";

    private final RevertLab lab = new RevertLab();
    private final FleetInDatabase fleet = lab.fleet();
    private final FleetReverts reverts = new FleetReverts(fleet.fleetContext());

    @AfterEach
    void close() {
        lab.close();
    }

    @Test
    void planNamesTheRequiredProcessorThatTheEarlierRevisionLacks() {
        lab.start(RevertLab.WAVES);
        for (String revision : new String[] {"r2", "r3"}) {
            String config =
                    TestRepository.MINIMAL_CONFIG.replace(
                                    "exporters: [", "processors: [redaction], exporters: [")
                            + "processors: {redaction: {blocked_values: [%s]}}".formatted(revision);
            lab.commit(
                    revision,
                    TestRepository.empty()
                            .object("RolloutPolicy", "default", RevertLab.WAVES + "healthWait: 1s")
                            .blueprint("b", config)
                            .object(
                                    "Boundary",
                                    "team",
                                    "{directory: team, agents: {}, requiredProcessors: [{id: redaction, blueprint: b}]}")
                            .file(
                                    "team/f.yaml",
                                    "{apiVersion: myriarch.dev/v1alpha1, kind: Fleet, metadata: {name: f}, spec: {blueprint: b}}"));
            lab.finish();
        }

        assertThat(lab.plan("r1").unenforced()).containsExactly("redaction");
        assertThat(lab.plan("r2").unenforced()).isEmpty();
    }

    @Test
    void revertOfAFinishedRolloutGoesThroughWavesAndApprovalsAndPinsNewAgents() {
        lab.finishBad(RevertLab.APPROVAL);
        assertThat(lab.plan("").diff().changed()).isEqualTo(3);

        Pin pin = lab.revert("", false);
        lab.enroll(3);
        lab.apply();

        assertThat(fleet.rollout().id().uuid()).isEqualTo(pin.id());
        assertThat(fleet.rollout().request().reason()).isEqualTo("drops logs");
        assertThat(lab.status()).isEqualTo(RolloutStatus.WAITING_APPROVAL);
        assertThat(lab.offers()).containsExactlyInAnyOrder("good", "bad", "bad", "good");
        lab.finish();
        lab.enroll(4);
        assertThat(lab.offers()).containsOnly("good");
        assertThat(lab.plan("").refusal().orElseThrow()).contains("already pinned to r1");
    }

    @Test
    void revertIsRetriedWhenARolloutStopsBetweenItsReadAndItsWrite() {
        lab.start(RevertLab.APPROVAL);
        lab.commit("r2", "bad");
        lab.apply();
        AtomicInteger writes = new AtomicInteger();

        Pin pin = revertRacing(() -> lab.act(OperatorAction.ABORT, "user:2"), writes);

        assertThat(writes).hasValue(2);
        assertThat(reverts.planUnpin("f").pin().id()).isEqualTo(pin.id());
        lab.run();
        lab.finish();
        assertThat(lab.offers()).containsOnly("good");
    }

    @Test
    void retryDoesNotReplaceAnotherOperatorsRevert() {
        lab.finishBad(RevertLab.WAVES);

        assertThatThrownBy(
                        () -> revertRacing(() -> lab.requestRevert("", true), new AtomicInteger()))
                .hasMessageContaining("have changed meanwhile");

        assertThat(reverts.planUnpin("f").pin().request().expedited()).isTrue();
    }

    @Test
    void revertDoesNotReplaceAPinThatItsPlanLacks() {
        lab.finishBad(RevertLab.WAVES);
        RevertPlan plan = lab.plan("");
        lab.requestRevert("", true);
        Instant now = fleet.clock().instant();
        var request = new Pin.Request("user:1", "drops logs", false, now);

        assertThatThrownBy(
                        () -> reverts.revert(UuidV7.create(now), lab.active(), "f", plan, request))
                .hasMessageContaining("have changed meanwhile");

        assertThat(reverts.planUnpin("f").pin().request().expedited()).isTrue();
    }

    /** Requests an ordinary revert, and runs {@code other} just before its first write. */
    private Pin revertRacing(Runnable other, AtomicInteger writes) {
        RevisionStore store = TestRevisions.store(fleet.database());
        InvocationHandler handler =
                (_, method, arguments) -> {
                    if (method.getName().equals("write") && writes.incrementAndGet() == 1) {
                        other.run();
                    }
                    return method.invoke(store, arguments);
                };
        var racing =
                (RevisionStore)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {RevisionStore.class},
                                handler);
        Instant now = fleet.clock().instant();
        return new FleetReverts(fleet.fleetContext(new RevisionCache(racing, fleet.clock())))
                .revert(
                        UuidV7.create(now),
                        lab.active(),
                        "f",
                        lab.plan(""),
                        new Pin.Request("user:1", "drops logs", false, now));
    }

    @Test
    void expeditedRevertSkipsApprovalsAndWindowsAndIsAudited() {
        lab.finishBad(RevertLab.WAVES);
        lab.policy(RevertLab.APPROVAL + WINDOW);
        lab.commit("r3", "bad");
        lab.revert("", false);
        assertThat(lab.offers()).containsOnly("bad");

        lab.revert("", true);
        assertThat(lab.offers()).containsExactlyInAnyOrder("good", "bad", "bad");
        lab.apply();

        assertThat(lab.offers()).containsOnly("good");
        assertThat(fleet.rollouts().live()).isEmpty();
        assertThat(lab.audit("fleet.revert").getLast())
                .contains("user:1", "\"expedited\": true", "drops logs");
    }

    @Test
    void expeditedRevertStopsAtAFailedCanaryAndWaitsForAFreeze() {
        lab.finishBad(RevertLab.WAVES);
        lab.policy(
                RevertLab.WAVES
                        + "freezes: [{name: sale, from: '2026-04-01T00:00', to: '2026-06-01T00:00'}]\n");
        lab.commit("r3", "bad");
        lab.revert("", true);
        assertThat(lab.offers()).containsOnly("bad");

        lab.act(OperatorAction.OVERRIDE_FREEZE, "user:1");
        lab.run();
        fleet.refused(lab.offers().indexOf("good"), "cannot start");
        lab.run();

        assertThat(lab.status()).isEqualTo(RolloutStatus.PAUSED);
        assertThat(lab.offers()).containsExactlyInAnyOrder("good", "bad", "bad");
    }

    @Test
    void commitThatStillHasTheChangeIsHeldAndAFixEndsThePin() {
        lab.finishBad(RevertLab.WAVES);
        lab.revert("", false);
        lab.finish();
        Preview held =
                fleet.previewer()
                        .of(lab.repository("bad", OTHER).snapshot("r3"), _ -> Optional.empty());
        Preview fixed =
                fleet.previewer()
                        .of(lab.repository("fixed", OTHER).snapshot("r4"), _ -> Optional.empty());

        lab.commit("r3", "bad", OTHER);
        lab.enroll(3);
        assertThat(held.fleets()).isEmpty();
        assertThat(lab.offers()).containsOnly("good");
        assertThat(fleet.rollouts().live()).isEmpty();
        assertThat(lab.pin().orElseThrow().reverted().remaining())
                .containsExactly("extensions::pprof::save_to_file");

        lab.commit("r4", "fixed", OTHER);
        assertThat(fixed.fleets().getFirst().changed()).isEqualTo(3);
        assertThat(lab.pin()).isEmpty();
        assertThat(fleet.rollout().request().origin()).isEqualTo(RolloutOrigin.GITOPS);
        lab.finish();
        assertThat(lab.offers()).containsOnly("fixed");
        assertThat(lab.audit("fleet.unpin"))
                .singleElement()
                .asString()
                .contains("gitops", "r4 no longer has");
        assertThat(lab.plan("").to()).contains("r1");
    }

    @Test
    void unpinRollsOutWhatGitHasUnderThePolicy() {
        lab.finishBad(RevertLab.APPROVAL);
        lab.revert("", true);
        lab.finish();

        reverts.unpin(reverts.planUnpin("f"), "user:1", "false alarm");
        lab.run();
        lab.apply();

        assertThat(lab.status()).isEqualTo(RolloutStatus.WAITING_APPROVAL);
        assertThat(lab.offers()).containsExactlyInAnyOrder("bad", "good", "good");
        assertThatThrownBy(() -> reverts.unpin(reverts.planUnpin("f"), "user:1", ""))
                .hasMessage("fleet f is not pinned");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void revertReplacesARolloutThatIsWaitingOrPausedOnARejection(boolean rejected) {
        lab.start(RevertLab.APPROVAL);
        lab.commit("r2", "bad");
        RolloutId bad = fleet.rollout().id();
        int canary = lab.offers().indexOf("bad");
        if (rejected) {
            fleet.refused(canary, "invalid");
        } else {
            fleet.applied(canary);
        }
        lab.run();

        lab.revert("", false);

        assertThat(fleet.rollouts().find(bad).orElseThrow().state().status())
                .isEqualTo(RolloutStatus.SUPERSEDED);
        assertThat(fleet.rollout().counts().total()).isEqualTo(1);
        assertThat(fleet.assignment(canary).failed()).isEmpty();
        lab.finish();
        assertThat(lab.offers()).containsOnly("good");
    }

    @Test
    void revertOfARevertNeedsTheRevisionByName() {
        lab.finishBad(RevertLab.WAVES);
        lab.revert("", false);
        lab.finish();

        lab.revert("r2", false);
        lab.finish();

        assertThat(lab.offers()).containsOnly("bad");
        lab.commit("r3", "bad", OTHER);
        assertThat(lab.pin()).isEmpty();
    }

    @Test
    void commitThatTheFleetNeverRanIsNoTarget() {
        lab.start(RevertLab.APPROVAL);
        assertThat(lab.plan("").refusal().orElseThrow()).contains("no earlier revision");
        lab.commit("r2", "unapproved");
        lab.apply();

        assertThatThrownBy(() -> lab.revert("r2", true))
                .hasMessageContaining("is not a revision")
                .hasMessageEndingWith("choose from r1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void abortedRevertCanBeRepeatedOrLeftToGit(boolean inGit) {
        lab.finishBad(RevertLab.APPROVAL);
        lab.revert("", false);
        lab.act(OperatorAction.ABORT, "user:1");
        lab.run();
        assertThat(fleet.rollouts().live()).isEmpty();
        assertThat(fleet.withStoppedRollout(0, 1, 2).values()).containsOnly(StoppedRollout.REVERT);

        if (inGit) {
            lab.commit("r3", "good");
        } else {
            lab.revert("", false);
        }
        lab.enroll(3);
        assertThat(fleet.withStoppedRollout(0, 1, 2, 3)).isEmpty();
        lab.act(OperatorAction.APPROVE, "user:approver");
        lab.finish();

        assertThat(lab.offers()).containsOnly("good");
        assertThat(lab.pin().isEmpty()).isEqualTo(inGit);
    }

    @Test
    void tickTellsThePlannerOnceThatARollbackHasEnded() {
        lab.start(RevertLab.APPROVAL);
        lab.commit("r2", "bad");
        lab.apply();
        var leader = fleet.replica();
        lab.act(OperatorAction.ROLLBACK, "user:eve");
        leader.tick();
        assertThat(leader.takeEnded()).isFalse();

        lab.apply();
        leader.tick();

        assertThat(leader.takeEnded()).isTrue();
        assertThat(leader.takeEnded()).isFalse();
    }

    @Test
    void keepsTheRevisionsOfTenRolloutsHoweverManyOtherCommitsCome() {
        lab.start("");
        for (int number = 2; number <= 12; number++) {
            lab.commit("r" + number, "v" + number);
            lab.finish();
        }
        IntStream.range(0, 12).forEach(number -> lab.commit("other" + number, "v12"));

        assertThat(lab.plan("").revisions())
                .extracting(EarlierRevision::revision)
                .hasSize(10)
                .startsWith("r11")
                .endsWith("r2");
        assertThat(TestRevisions.store(fleet.database()).keptRevisions())
                .hasSize(12)
                .doesNotContain("r1");
    }

    @Test
    void pinOutlastsTheRetentionOfRollouts() {
        lab.finishBad(RevertLab.WAVES);
        lab.revert("", false);
        lab.finish();
        fleet.clock().advance(Duration.ofDays(400));
        new RetentionStorePg(fleet.database())
                .delete(RetainedData.FINISHED_ROLLOUTS, fleet.clock().instant(), 100);

        lab.commit("r3", "bad", OTHER);

        AssignmentHistory restarted =
                TestRevisions.cache(fleet.database(), fleet.clock()).before(lab.active());

        assertThat(
                        restarted
                                .assigned(lab.active().fleet("f").orElseThrow())
                                .orElseThrow()
                                .revision()
                                .revision())
                .isEqualTo("r1");
        assertThat(lab.plan("").revisions())
                .extracting(EarlierRevision::revision)
                .containsExactly("r2", "r1");
        assertThat(fleet.rollouts().live()).isEmpty();
    }

    @Test
    void replicaThatMissedTheEventStillAssignsThePinnedRevision() {
        lab.finishBad(RevertLab.WAVES);
        RevisionCache stale = TestRevisions.cache(fleet.database(), fleet.clock());
        assertThat(stale.pins()).isEmpty();
        lab.revert("", false);
        lab.finish();
        AgentStorePg agents = new AgentStorePg(fleet.database());
        AssignmentService replica =
                new AssignmentService(
                        fleet.snapshot(),
                        new AssignmentService.Stores(
                                agents,
                                new AssignmentStorePg(fleet.database()),
                                new RenderedConfigStorePg(fleet.database()),
                                stale),
                        _ -> Optional.empty(),
                        new DirectBus(),
                        fleet.clock(),
                        (_, _) -> {});

        assertThat(replica.assign(lab.agent(0))).isPresent();

        assertThat(fleet.assignment(0).assigned()).isEqualTo(fleet.assignment(0).desired());
    }

    @Test
    void differentPersonAppliesToTheRevertAndToCommitsThatWaitedForThePin() {
        fleet.author(Optional.of("user:ada@example.com"));
        lab.finishBad(RevertLab.APPROVAL + "approval: {differentPerson: true}\n");
        lab.revert("", false);
        lab.apply();
        assertThatThrownBy(() -> lab.act(OperatorAction.APPROVE, "user:1"))
                .hasMessageContaining("approve the revert, because you started it");
        lab.finish();
        fleet.author(Optional.of("user:bob@example.com"));
        lab.commit("r3", "bad", OTHER);
        fleet.author(Optional.of("user:eve@example.com"));
        lab.commit("r4", "good", OTHER);
        lab.apply();

        assertThatThrownBy(() -> lab.act(OperatorAction.APPROVE, "user:bob"))
                .hasMessageContaining("you wrote the commit");
        lab.finish();
    }

    @Test
    void planAndRolloutNameOnlyTheReferencesThatAreNew() {
        lab.start(RevertLab.WAVES);
        lab.commit("r2", "${env:OLD}");
        lab.finish();
        String next = "${env:OLD}${env:KEY}${file:/etc/key}${env:SITE:-none}";
        List<NewReference> expected =
                List.of(new NewReference("${env:KEY}", 3), new NewReference("${file:/etc/key}", 3));
        // As stored by an earlier version.
        fleet.database()
                .update(
                        "UPDATE rendered_configs SET host_references = NULL WHERE hash = ?",
                        parameters ->
                                parameters.text(fleet.assignment(0).desired().orElseThrow().hex()));

        assertThat(
                        fleet.previewer()
                                .of(lab.repository(next, "").snapshot("r3"), _ -> Optional.empty())
                                .fleets()
                                .getFirst()
                                .newReferences())
                .isEqualTo(expected);
        lab.commit("r3", next);
        assertThat(fleet.rollout().notes().plan().newReferences()).isEqualTo(expected);
    }

    @Test
    void agentWithoutAPreviousConfigurationNeedsOnlyWhatTheChangeAdds() {
        lab.start(RevertLab.WAVES);
        lab.commit("r2", "${env:OLD}");
        lab.finish();
        fleet.connect(3, Map.of());
        fleet.refused(3, "port 4317 is in use");
        String next = "${env:OLD}${env:KEY}";
        List<NewReference> expected = List.of(new NewReference("${env:KEY}", 4));

        Preview.FleetChange planned =
                fleet.previewer()
                        .of(lab.repository(next, "").snapshot("r3"), _ -> Optional.empty())
                        .fleets()
                        .getFirst();
        assertThat(planned.changes()).anyMatch(change -> change.refs().from().isEmpty());
        assertThat(planned.newReferences()).isEqualTo(expected);
        lab.commit("r3", next);
        assertThat(fleet.rollouts().changes(fleet.rollout().id(), 10, 0).items())
                .anyMatch(change -> change.refs().from().isEmpty());
        assertThat(fleet.rollout().notes().plan().newReferences()).isEqualTo(expected);
    }
}
