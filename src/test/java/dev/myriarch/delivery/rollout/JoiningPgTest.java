package dev.myriarch.delivery.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.preview.Preview;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.fleet.agent.AgentEvent;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.agent.Description;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.fleet.assignment.AssignmentService;
import dev.myriarch.fleet.assignment.TestRevisions;
import dev.myriarch.fleet.assignment.pg.AssignmentStorePg;
import dev.myriarch.fleet.assignment.pg.RenderedConfigStorePg;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.platform.retention.RetainedData;
import dev.myriarch.platform.retention.pg.RetentionStorePg;
import dev.myriarch.testing.AgentReports;
import dev.myriarch.testing.DirectBus;
import dev.myriarch.testing.TestRepository;
import dev.myriarch.testing.WatchedDatabase;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What agents get that enter a fleet. Every host has a configuration of its own. */
class JoiningPgTest {
    private static final String ROLLBACK = "onFailure: rollback\n";
    private static final String WAVES = "joining: waves\n";
    private static final String TOLERANT = "failureThreshold: {maxFailed: 5}\n";
    private static final String PER_HOST = "[[ index .agent.attributes `host.name` ]]";
    private static final String NONE = "no configuration";

    private final FleetInDatabase fleet = new FleetInDatabase("");
    private final AgentStorePg agents = new AgentStorePg(fleet.database());
    private String policy = "";
    private String suffix = "-" + PER_HOST;

    @AfterEach
    void close() {
        fleet.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", WAVES})
    void newAgentGetsLastGoodRevisionDuringAndAfterRollback(String joining) {
        start(ROLLBACK + joining);
        int canary = failCanary();
        assertThat(status()).isEqualTo(RolloutStatus.ROLLING_BACK);
        enroll(3);
        fleet.applied(canary);
        run();
        enroll(4);
        run();

        assertThat(fleet.rollouts().live()).isEmpty();
        assertThat(offers(3, 4)).containsExactly("good-host-3", "good-host-4");
        assertThat(reason(4)).contains("failed or was stopped", "last good revision r1");
    }

    @Test
    void rollbackOutlastsUnrelatedCommitsRetentionAndEveryAgentThatSawIt() {
        rollBack();
        commit("r3", repository("f", "bad").blueprint("other", TestRepository.MINIMAL_CONFIG));
        IntStream.range(0, 3).forEach(this::delete);
        commit("r4", repository("f", "bad"));
        fleet.clock().advance(Duration.ofDays(400));
        for (RetainedData data :
                List.of(RetainedData.FINISHED_ROLLOUTS, RetainedData.RENDERED_CONFIGS)) {
            new RetentionStorePg(fleet.database()).delete(data, fleet.clock().instant(), 100);
        }
        run();

        WatchedDatabase watched = new WatchedDatabase(fleet.database());
        AssignmentService restarted = replica(watched);
        IntStream.range(3, 23).forEach(number -> enroll(restarted, number));
        run();

        assertThat(offers(3, 22)).containsExactly("good-host-3", "good-host-22");
        assertThat(watched.takeStatements())
                .as("status, row versions, revisions, marks and files, once for all agents")
                .filteredOn(sql -> !sql.contains("fleet_pins"))
                .hasSize(5);
        assertThat(fleet.rollouts().live()).isEmpty();
        assertThat(
                        fleet.previewer()
                                .of(repository("f", "bad").snapshot("r5"), _ -> Optional.empty())
                                .fleets())
                .isEmpty();
        assertThat(TestRevisions.store(fleet.database()).keptRevisions())
                .containsExactlyInAnyOrder("r1", "r2", "r4");
    }

    @Test
    void fixReachesNewAgentsByRolloutAndBecomesTheGoodRevision() {
        rollBack();
        enroll(3);
        commit("r3", repository("f", "fixed"));
        enroll(4);
        assertThat(offers(4)).containsExactly("good-host-4");
        finish();
        enroll(5);

        assertThat(offers(3, 4, 5)).containsExactly("fixed-host-3", "fixed-host-4", "fixed-host-5");
        assertThat(TestRevisions.store(fleet.database()).keptRevisions())
                .as("r1 stays for a revert")
                .containsExactlyInAnyOrder("r1", "r2", "r3");
    }

    @Test
    void changeThatIsRevertedAndCommittedAgainReachesNewAgentsOnlyByItsRollout() {
        rollBack();
        commit("r3", repository("f", "good"));
        commit("r4", repository("f", "bad"));
        enroll(3);
        run();

        assertThat(offers(3)).containsExactly("good-host-3");
        assertThat(reason(3)).contains("last good revision r3");
        act(OperatorAction.RESUME);
        run();
        canary("bad");
        finish();
        assertThat(offers(0, 1, 2, 3)).allMatch(offer -> offer.startsWith("bad"));
    }

    @Test
    void newAgentJoinsPausedRolloutWhenItIsResumed() {
        start("");
        failCanary();
        enroll(3);
        run();
        assertThat(status()).isEqualTo(RolloutStatus.PAUSED);
        assertThat(offers(3)).containsExactly("good-host-3");

        act(OperatorAction.RESUME);
        finish();
        assertThat(offers(3)).containsExactly("bad-host-3");
    }

    @Test
    void commitThatReplacesFailedRolloutIsUnprovenForNewAgents() {
        start("");
        failCanary();
        commit("r3", repository("f", "bad-and-more"));
        enroll(3);

        assertThat(status()).isEqualTo(RolloutStatus.RUNNING);
        assertThat(offers(3)).containsExactly("good-host-3");
    }

    @Test
    void abortedChangeStaysAwayFromNewAgents() {
        start("");
        failCanary();
        act(OperatorAction.ABORT);
        enroll(3);
        run();

        assertThat(offers(3)).containsExactly("good-host-3");
        assertThat(fleet.rollouts().live()).isEmpty();
    }

    @Test
    void renameDoesNotReleaseARolledBackChange() {
        rollBack();
        commit("r3", repository("renamed", "bad"));
        enroll(3);

        assertThat(offers(0, 1, 2, 3)).allMatch(offer -> offer.startsWith("good"));
        assertThat(fleet.rollouts().live()).isEmpty();
    }

    @Test
    void upgradedDatabaseGivesWhatEqualAgentsWereRolledBackTo() {
        suffix = "";
        rollBack();
        forgetRevisions();
        commit("r3", repository("f", "bad"));
        enroll(replica(new WatchedDatabase(fleet.database())), 3);
        run();

        assertThat(offers(3)).containsExactly("good");
        assertThat(fleet.rollouts().live()).isEmpty();
    }

    @Test
    void upgradedDatabaseWithholdsChangeWhenNothingGoodIsKnownForTheHost() {
        rollBack();
        forgetRevisions();
        commit("r3", repository("f", "bad"));
        enroll(replica(new WatchedDatabase(fleet.database())), 3);
        run();
        assertThat(offers(3)).containsExactly(NONE);
        assertThat(reason(3)).contains("no good revision", "has no configuration until");

        commit("r4", repository("f", "fixed"));
        finish();
        assertThat(offers(3)).containsExactly("fixed-host-3");
    }

    @Test
    void upgradedDatabaseForgetsRollbackThatWasFixed() {
        rollBack();
        for (String mark : List.of("fixed", "later")) {
            commit(mark, repository("f", mark));
            finish();
        }
        forgetRevisions();
        commit("r5", repository("f", "next"));
        enroll(replica(new WatchedDatabase(fleet.database())), 3);

        assertThat(offers(3)).containsExactly("next-host-3");
    }

    @Test
    void upgradedDatabaseServesNewAgentsAfterARevertThatNoAgentOfTheRollbackShows() {
        rollBack();
        commit("r3", repository("f", "good"));
        IntStream.range(0, 3).forEach(this::delete);
        forgetRevisions();
        run();
        enroll(3);

        assertThat(offers(3)).containsExactly("good-host-3");
    }

    @Test
    void fleetThatIsCreatedAgainAfterARollbackRollsOutItsNewConfiguration() {
        rollBack();
        commit("r3", TestRepository.empty().blueprint("b", TestRepository.MINIMAL_CONFIG));
        enroll(3);
        commit("r4", repository("f", "fixed"));
        finish();

        assertThat(offers(0, 1, 2, 3)).allMatch(offer -> offer.startsWith("fixed"));
    }

    @Test
    void canaryThatFailsBelowTheThresholdKeepsTheChangeFromNewAgents() {
        start(TOLERANT);
        failCanary();
        enroll(3);

        assertThat(status()).isEqualTo(RolloutStatus.WAITING_APPROVAL);
        assertThat(offers(3)).containsExactly("good-host-3");
    }

    @Test
    void changeThatEveryAgentRejectedIsNotGoodAfterAResume() {
        start(TOLERANT);
        failCanary();
        act(OperatorAction.APPROVE);
        run();
        IntStream.range(0, 3).forEach(number -> fleet.refused(number, "invalid endpoint"));
        run();
        act(OperatorAction.RESUME);
        run();
        assertThat(fleet.rollouts().live()).isEmpty();
        enroll(3);

        assertThat(offers(3)).containsExactly("good-host-3");
    }

    @Test
    void agentThatFailedInACompletedRolloutFollowsItsFleetThroughRenames() {
        start(WAVES + TOLERANT);
        failCanary();
        finish();
        commit("r3", repository("renamed", "other"));
        finish();
        commit("r4", repository("f", "bad"));
        finish();

        assertThat(offers(0, 1, 2)).allMatch(offer -> offer.startsWith("bad"));
    }

    @Test
    void rolloutForOtherHostsDoesNotReleaseRolledBackChange() {
        rollBack();
        suffix =
                "-"
                        + PER_HOST
                        + "[[ if eq (index .agent.attributes `host.name`) `host-0` ]]-own[[ end ]]";
        commit("r3", repository("f", "bad"));
        finish();
        enroll(3);
        run();

        assertThat(offers(0, 1, 3)).containsExactly("bad-host-0-own", "good-host-1", "good-host-3");
        assertThat(fleet.rollouts().live()).isEmpty();
    }

    @Test
    void immediateGivesNewAgentsTheActiveRevision() {
        start("");
        commit("r2", repository("f", "next"));

        enroll(3);

        assertThat(offers(3)).containsExactly("next-host-3");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void immediateGivesAgentsThatACommitMovesTheActiveRevision(boolean isRename) {
        start("");
        TestRepository moved = isRename ? repository("g", "other") : withOtherFleet("{}");
        Preview plan = fleet.previewer().of(moved.snapshot("r2"), _ -> Optional.empty());

        commit("r2", moved);

        assertThat(plan.fleets().stream().mapToInt(each -> each.atOnce()).sum()).isEqualTo(3);
        assertThat(offers(0, 1, 2)).allMatch(offer -> offer.startsWith("other"));
        assertThat(fleet.rollouts().live()).isEmpty();
    }

    /** A fleet without agents needs no rollout, so its good revision proves nothing. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void agentsThatACommitMovesDuringARolloutGoThroughTheWavesOfTheirNewFleet(boolean hasExisted) {
        start("");
        if (hasExisted) {
            commit("r2", withOtherFleet("{matchAttributes: {host.name: nobody}}"));
        }
        TestRepository next = repository("f", "next");
        commit(
                "r2-next",
                hasExisted ? withOtherFleet(next, "{matchAttributes: {host.name: nobody}}") : next);
        canary("next");
        RolloutId left = fleet.rollout().id();
        TestRepository moved = hasExisted ? withOtherFleet("{}") : repository("g", "other");
        Preview plan = fleet.previewer().of(moved.snapshot("r3"), _ -> Optional.empty());

        commit("r3", moved);

        assertThat(plan.fleets()).isNotEmpty().allMatch(each -> each.atOnce() == 0);
        assertThat(offers(0, 1, 2)).filteredOn(offer -> offer.startsWith("other")).hasSize(1);
        assertThat(fleet.rollouts().find(left).orElseThrow().state().status())
                .isEqualTo(RolloutStatus.SUPERSEDED);
        commit("r4", moved);
        assertThat(offers(0, 1, 2)).filteredOn(offer -> offer.startsWith("other")).hasSize(1);
        finish();
        assertThat(offers(0, 1, 2)).allMatch(offer -> offer.startsWith("other"));
    }

    @Test
    void immediateGivesAnAgentThatReportsOtherAttributesItsNewFleetAtOnce() {
        start("");
        commit("r2", withOtherFleet("{matchAttributes: {role: gateway}}"));

        fleet.connect(0, Map.of("role", "gateway"));

        assertThat(offers(0, 1)).containsExactly("other-host-0", "good-host-1");
    }

    private TestRepository withOtherFleet(String selector) {
        return withOtherFleet(repository("f", "good"), selector);
    }

    private TestRepository withOtherFleet(TestRepository repository, String selector) {
        return repository
                .blueprint(
                        "c",
                        TestRepository.MINIMAL_CONFIG
                                + "extensions: {pprof: {save_to_file: \"<other%s>\"}}\n"
                                        .formatted(suffix))
                .object(
                        "Fleet",
                        "g",
                        "selector: %s\npriority: 1\nblueprint: c".formatted(selector));
    }

    @Test
    void wavesKeepNewAgentsOnTheLastGoodRevisionUntilTheirWave() {
        start(WAVES);
        commit("r2", repository("f", "next"));
        enroll(3);
        assertThat(offers(3)).containsExactly("good-host-3");
        assertThat(reason(3)).contains("joining: waves");

        finish();
        enroll(4);
        assertThat(offers(3, 4)).containsExactly("next-host-3", "next-host-4");
    }

    @Test
    void wavesStopBrokenRenameAtTheCanaryAndRollItBack() {
        start(WAVES + ROLLBACK);
        Preview.FleetChange plan =
                fleet.previewer()
                        .of(repository("renamed", "bad").snapshot("r2"), _ -> Optional.empty())
                        .fleets()
                        .getFirst();
        assertThat(plan.atOnce()).isZero();
        assertThat(plan.rollout().orElseThrow().waves())
                .extracting(Preview.PlannedWave::agents)
                .containsExactly(1, 2);

        commit("r2", repository("renamed", "bad"));
        enroll(3);
        int canary = canary("bad");
        fleet.refused(canary, "invalid endpoint");
        run();
        fleet.applied(canary);
        run();
        enroll(4);
        run();

        assertThat(offers(0, 1, 2, 3, 4)).allMatch(offer -> offer.startsWith("good"));
        assertThat(fleet.rollouts().live()).isEmpty();
    }

    @Test
    void renameThatRendersTheSameNeedsNoRollout() {
        start(WAVES);
        commit("r2", repository("renamed", "good"));

        assertThat(fleet.rollouts().live()).isEmpty();
        assertThat(TestRevisions.store(fleet.database()).read().fleets())
                .containsOnlyKeys("renamed");
    }

    @Test
    void firstFleetOfConnectedAgentsHasWavesAndRollbackLeavesTheOthersUnconfigured() {
        policy = WAVES + ROLLBACK;
        IntStream.range(0, 3).forEach(number -> fleet.connect(number, Map.of()));
        commit("r1", repository("f", "bad"));
        RolloutId rollout = fleet.rollout().id();
        fleet.refused(canary("bad"), "invalid endpoint");
        run();
        enroll(3);
        run();

        assertThat(fleet.rollouts().find(rollout).orElseThrow().state().status())
                .isEqualTo(RolloutStatus.ROLLED_BACK);
        assertThat(offers(0, 1, 2, 3)).filteredOn(NONE::equals).hasSize(3);
        commit("r2", repository("f", "fixed"));
        finish();
        assertThat(offers(0, 1, 2, 3)).allMatch(offer -> offer.startsWith("fixed"));
    }

    @ParameterizedTest
    @EnumSource(
            names = {"PENDING", "RUNNING", "WAITING_APPROVAL", "PAUSED", "FAILED", "ROLLING_BACK"})
    void rolloutOfRenamedFleetEnds(RolloutStatus status) {
        start("");
        commit("r2", repository("f", "next"));
        RolloutId id = fleet.rollout().id();
        fleet.database()
                .update(
                        "UPDATE rollouts SET status = ?",
                        parameters -> parameters.text(status.text()));
        commit("r3", repository("renamed", "next"));

        Rollout ended = fleet.rollouts().find(id).orElseThrow();
        assertThat(ended.state().status()).isEqualTo(RolloutStatus.SUPERSEDED);
        assertThat(ended.state().reason()).isEqualTo("the fleet was deleted or renamed in Git");
        assertThat(ended.counts().of(TargetStatus.CANCELLED)).isEqualTo(3);
    }

    private TestRepository repository(String name, String mark) {
        return TestRepository.empty()
                .object(
                        "RolloutPolicy",
                        "default",
                        policy
                                + "waves: [{name: canary, count: 1}, {name: all, percent: 100}]\nhealthWait: 1s")
                .blueprint(
                        "b",
                        TestRepository.MINIMAL_CONFIG
                                + "extensions: {pprof: {save_to_file: \"<%s%s>\"}}\n"
                                        .formatted(mark, suffix))
                .object("Fleet", name, "selector: {}\nblueprint: b");
    }

    /** Three agents run revision r1. */
    private void start(String fields) {
        policy = fields;
        commit("r1", repository("f", "good"));
        IntStream.range(0, 3).forEach(this::enroll);
        assertThat(offers(0, 1, 2)).allMatch(offer -> offer.startsWith("good"));
    }

    private int failCanary() {
        commit("r2", repository("f", "bad"));
        int canary = canary("bad");
        fleet.refused(canary, "invalid endpoint");
        run();
        return canary;
    }

    private void rollBack() {
        start(ROLLBACK);
        fleet.applied(failCanary());
        run();
        assertThat(fleet.rollouts().live()).isEmpty();
    }

    /** The tables as the migration creates them. */
    private void forgetRevisions() {
        fleet.database()
                .update(
                        "TRUNCATE fleet_revisions, kept_revisions, kept_files, change_holds",
                        Jdbc.Binder.NONE);
        fleet.database().update("UPDATE rollout_events SET is_recorded = false", Jdbc.Binder.NONE);
        fleet.database()
                .update(
                        "UPDATE rollouts SET recorded_at = NULL, annotations = annotations - 'previousRevision'",
                        Jdbc.Binder.NONE);
    }

    private int canary(String mark) {
        List<Integer> changed =
                IntStream.range(0, 3)
                        .filter(number -> offer(number).startsWith(mark))
                        .boxed()
                        .toList();
        assertThat(changed).hasSize(1);
        return changed.getFirst();
    }

    private void commit(String revision, TestRepository repository) {
        fleet.clock().advance(Duration.ofSeconds(1));
        fleet.activate(revision, repository);
        run();
    }

    private void run() {
        fleet.runForSeconds(3, () -> {});
    }

    /** Every agent applies what it is offered, until no rollout is left. */
    private void finish() {
        for (int round = 0; round < 4; round++) {
            IntStream.range(0, 5)
                    .filter(number -> agents.find(FleetInDatabase.id(number)).isPresent())
                    .filter(number -> fleet.assignment(number).sync().matches("pending|drift"))
                    .filter(number -> fleet.assignment(number).desired().isPresent())
                    .forEach(fleet::applied);
            run();
            if (!fleet.rollouts().live().isEmpty() && status() == RolloutStatus.WAITING_APPROVAL) {
                act(OperatorAction.APPROVE);
            }
        }
        assertThat(fleet.rollouts().live()).isEmpty();
    }

    private void act(OperatorAction action) {
        act(fleet.rollout().id(), action);
    }

    private void act(RolloutId rollout, OperatorAction action) {
        var request =
                new EngineEvent.Requested(action, new Person("user:1", Optional.empty()), "test");
        assertThat(fleet.replica().act(rollout, request, ActionPrecondition.NONE)).isNotNull();
    }

    private RolloutStatus status() {
        return fleet.rollout().state().status();
    }

    private void delete(int number) {
        var id = FleetInDatabase.id(number);
        AgentReports.offline(agents, id, "replica", DisconnectCause.AGENT, fleet.clock().instant());
        assertThat(agents.delete(id)).isTrue();
    }

    private void enroll(int number) {
        fleet.connect(number, Map.of());
        if (fleet.assignment(number).desired().isPresent()) {
            fleet.applied(number);
        }
    }

    private void enroll(AssignmentService replica, int number) {
        Description description =
                new Description(
                        Map.of("host.name", "host-" + number), Map.of(), Map.of(), Map.of(), 0);
        var id = FleetInDatabase.id(number);
        AgentReports.describe(
                agents, id, AgentKind.COLLECTOR, description, "token", fleet.clock().instant());
        AgentReports.online(agents, id, "other", "websocket", "127.0.0.1", fleet.clock().instant());
        assertThat(replica.assign(agents.find(id).orElseThrow())).isPresent();
    }

    /** A replica that has just started; it reads revisions from {@code watched}. */
    private AssignmentService replica(WatchedDatabase watched) {
        return new AssignmentService(
                fleet.snapshot(),
                new AssignmentService.Stores(
                        agents,
                        new AssignmentStorePg(fleet.database()),
                        new RenderedConfigStorePg(fleet.database()),
                        TestRevisions.cache(watched, fleet.clock())),
                _ -> Optional.empty(),
                new DirectBus(),
                fleet.clock(),
                (_, _) -> {});
    }

    private List<String> offers(int... numbers) {
        return IntStream.of(numbers).mapToObj(this::offer).toList();
    }

    /** The mark in the stored configuration that the agent is offered. */
    private String offer(int number) {
        return fleet.assignment(number)
                .desired()
                .map(hash -> new RenderedConfigStorePg(fleet.database()).find(hash).orElseThrow())
                .map(body -> new String(body, StandardCharsets.UTF_8))
                .map(text -> text.substring(text.indexOf('<') + 1, text.indexOf('>')))
                .orElse(NONE);
    }

    private String reason(int number) {
        return agents.events(FleetInDatabase.id(number), Optional.empty(), 10).stream()
                .map(AgentStore.StoredEvent::event)
                .filter(event -> event.type().equals("config_withheld"))
                .map(AgentEvent::text)
                .findFirst()
                .orElse("");
    }
}
