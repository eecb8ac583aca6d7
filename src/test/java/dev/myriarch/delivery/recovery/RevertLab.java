package dev.myriarch.delivery.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.preview.Preview;
import dev.myriarch.delivery.rollout.ActionPrecondition;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.assignment.pg.RenderedConfigStorePg;
import dev.myriarch.fleet.assignment.pg.RevisionStorePg;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.testing.AgentReports;
import dev.myriarch.testing.TestRepository;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Three agents of one fleet in PostgreSQL. Every host has a configuration of its own. */
final class RevertLab implements AutoCloseable {
    static final String WAVES = "waves: [{name: canary, count: 1}, {name: all, percent: 100}]\n";
    static final String APPROVAL =
            "waves: [{name: canary, count: 1}, {name: all, percent: 100, requireApproval: true}]\n";
    private static final long ACCEPTS_RESTART = 0x400;

    private final FleetInDatabase fleet = new FleetInDatabase("");
    private final AgentStorePg agents = new AgentStorePg(fleet.database());
    private final List<Integer> enrolled = new ArrayList<>();
    private String policy = WAVES;
    private String name = "f";
    private String selector = "{}";

    FleetInDatabase fleet() {
        return fleet;
    }

    /** Revision r1 with the mark "good". */
    void start(String policy) {
        this.policy = policy;
        commit("r1", "good");
        IntStream.range(0, 3).forEach(this::enroll);
    }

    /** For the next commits. */
    void policy(String next) {
        policy = next;
    }

    void select(String next) {
        selector = next;
    }

    void rename(String next) {
        name = next;
    }

    void commit(String revision, String mark) {
        commit(revision, mark, "");
    }

    void commit(String revision, String mark, String more) {
        commit(revision, repository(mark, more));
    }

    void commit(String revision, TestRepository repository) {
        fleet.clock().advance(Duration.ofSeconds(1));
        fleet.activate(revision, repository);
        run();
    }

    /**
     * @param more further settings beside the mark
     */
    TestRepository repository(String mark, String more) {
        return TestRepository.empty()
                .object("RolloutPolicy", "default", policy + "healthWait: 1s")
                .blueprint(
                        "b",
                        TestRepository.MINIMAL_CONFIG
                                + "extensions: {pprof: {save_to_file: \"<%s>[[ index .agent.attributes `host.name` ]]\", %s}}\n"
                                        .formatted(mark, more))
                .object("Fleet", name, "selector: %s\nblueprint: b".formatted(selector));
    }

    void enroll(int number) {
        enrolled.add(number);
        fleet.connect(number, Map.of());
        capabilities(number, ACCEPTS_RESTART);
        fleet.applied(number);
        fleet.health(
                number,
                Value.ofTexts(
                        Map.of(
                                "status",
                                "StatusOK",
                                "startTime",
                                fleet.clock().instant().toString())));
    }

    void capabilities(int number, long bits) {
        AgentReports.capabilities(
                agents, FleetInDatabase.id(number), bits, fleet.clock().instant());
    }

    void run() {
        fleet.runForSeconds(3, this::assertRolloutsAreRecorded);
    }

    private void assertRolloutsAreRecorded() {
        assertThat(
                        fleet.database()
                                .list(
                                        "SELECT id FROM rollouts WHERE "
                                                + RevisionStorePg.UNRECORDED,
                                        Jdbc.Binder.NONE,
                                        row -> row.uuid("id")))
                .as("rollouts that their decision did not record")
                .isEmpty();
    }

    /** Agents apply what they are offered, until the rollout ends or waits. */
    void apply() {
        for (int round = 0; round < 3; round++) {
            enrolled.stream()
                    .filter(number ->
                            !agent(number)
                                    .reported()
                                    .remoteConfig()
                                    .flatMap(Reported.RemoteConfig::hash)
                                    .equals(fleet.assignment(number).desired()))
                    .forEach(fleet::applied);
            run();
        }
    }

    /** The same with approvals. */
    void finish() {
        apply();
        if (!fleet.rollouts().live().isEmpty()) {
            act(OperatorAction.APPROVE, "user:approver");
            run();
            apply();
        }
        assertThat(fleet.rollouts().live()).isEmpty();
    }

    void act(OperatorAction action, String by) {
        var request =
                new EngineEvent.Requested(
                        action, new Person(by, Optional.of(by + "@example.com")), "test");
        assertThat(fleet.replica().act(fleet.rollout().id(), request, ActionPrecondition.NONE))
                .isNotNull();
    }

    void finishBad(String policy) {
        start(policy);
        commit("r2", "bad");
        finish();
        assertThat(offers()).containsOnly("bad");
    }

    RevertPlan plan(String to) {
        return new FleetReverts(fleet.fleetContext())
                .plan(active(), active().fleet(name).orElseThrow(), to, _ -> "", () -> false);
    }

    Pin revert(String to, boolean expedited) {
        Pin pin = requestRevert(to, expedited);
        run();
        return pin;
    }

    /** The leader has not seen it yet. */
    Pin requestRevert(String to, boolean expedited) {
        Instant now = fleet.clock().instant();
        return new FleetReverts(fleet.fleetContext())
                .revert(
                        UuidV7.create(now),
                        active(),
                        name,
                        plan(to),
                        new Pin.Request("user:1", "drops logs", expedited, now));
    }

    Preview preview(String mark) {
        return fleet.previewer().of(repository(mark, "").snapshot("next"), _ -> Optional.empty());
    }

    Optional<Pin> pin() {
        return fleet.fleetContext().pin(name);
    }

    RolloutStatus status() {
        return fleet.rollout().state().status();
    }

    Snapshot active() {
        return fleet.snapshot().current().orElseThrow();
    }

    Agent agent(int number) {
        return agents.find(FleetInDatabase.id(number)).orElseThrow();
    }

    /** The marks in the configurations that the agents are offered. */
    List<String> offers() {
        return enrolled.stream()
                .map(number ->
                        new RenderedConfigStorePg(fleet.database())
                                .find(fleet.assignment(number).desired().orElseThrow())
                                .orElseThrow())
                .map(body -> new String(body, StandardCharsets.UTF_8))
                .map(text -> text.substring(text.indexOf('<') + 1, text.indexOf('>')))
                .toList();
    }

    List<String> audit(String action) {
        return fleet.database()
                .list(
                        "SELECT actor || ' ' || details::text AS entry FROM audit_events WHERE action = ? ORDER BY id",
                        parameters -> parameters.text(action),
                        row -> row.text("entry"));
    }

    @Override
    public void close() {
        fleet.close();
    }
}
