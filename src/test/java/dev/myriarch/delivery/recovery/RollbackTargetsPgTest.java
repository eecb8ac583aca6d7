package dev.myriarch.delivery.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.ActionPrecondition;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.testing.TestRepository;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which hosts a rollback covers, and what they return to. */
class RollbackTargetsPgTest {
    private static final String RETURNS_FAILED = "rollbackFailedAgents: true\n";
    private static final String AUTOMATIC = "rollbackFailedAgents: false\nonFailure: rollback\n";
    private static final String ONE_WAVE = "waves: [{name: all, percent: 100}]\n";

    private final RevertLab lab = new RevertLab();
    private final FleetInDatabase fleet = lab.fleet();
    private final Map<Integer, String> inventory = new TreeMap<>();
    private String policy = "";
    private String name = "f";
    private String steps = "";
    private int commits;

    @AfterEach
    void close() {
        lab.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"running", "aborted", "paused"})
    void aFailedHostThatAnUndoHadNotReachedGetsTheUndosConfiguration(String undo) {
        start(RETURNS_FAILED + ONE_WAVE + "maxConcurrent: 1\n");
        commit("bad");
        settle();
        assertThat(lab.offers()).containsOnly("bad");

        lab.revert("", false);
        switch (undo) {
            case "aborted" -> lab.act(OperatorAction.ABORT, "user:1");
            case "paused" -> lab.act(OperatorAction.PAUSE, "user:1");

            default -> {}
        }
        int missed = lab.offers().lastIndexOf("bad");
        policy = RETURNS_FAILED + ONE_WAVE;
        commit("fixed");

        assertThat(lab.offers().get(missed)).isEqualTo("fixed");

        fleet.refused(missed, "invalid");
        lab.run();

        assertThat(lab.offers().get(missed)).isEqualTo("good");
    }

    @Test
    void aHostThatFailsWithTheGitRevertOfAnUndoneChangeDoesNotGetThatChangeBack() {
        start(RETURNS_FAILED + RevertLab.WAVES);
        commit("bad");
        settle();
        lab.revert("", false);
        lab.act(OperatorAction.ABORT, "user:1");
        int missed = lab.offers().lastIndexOf("bad");
        policy = RETURNS_FAILED + ONE_WAVE;
        commit("good");
        assertThat(lab.offers().get(missed)).isEqualTo("good");

        fleet.refused(missed, "port in use");
        lab.run();

        assertThat(lab.offers()).containsOnly("good");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRollbackDoesNotReturnAHostToAnAbortedChange(boolean isAutomatic) {
        start((isAutomatic ? AUTOMATIC : "") + RevertLab.APPROVAL);
        commit("bad");
        lab.apply();
        int canary = lab.offers().indexOf("bad");
        lab.act(OperatorAction.ABORT, "user:1");
        policy = (isAutomatic ? AUTOMATIC : "") + ONE_WAVE;
        commit("fixed");
        assertThat(lab.offers()).containsOnly("fixed");

        if (isAutomatic) {
            List.of(0, 1, 2).forEach(host -> fleet.refused(host, "invalid"));
        } else {
            lab.act(OperatorAction.ROLLBACK, "user:1");
        }
        settleRollback();

        assertThat(lab.offers()).containsOnly("good");
        assertThat(last().state().status()).isEqualTo(RolloutStatus.ROLLED_BACK);
        assertThat(last().state().reason())
                .isEqualTo("all agents of this rollout were rolled back");
        assertThat(timeline())
                .anyMatch(each -> each.contains("host-%d has a held change".formatted(canary)));
    }

    @Test
    void theRollbackOfAnUndoReturnsToTheUndoneChange() {
        start(RevertLab.WAVES);
        commit("bad");
        settle();
        lab.revert("", false);

        lab.act(OperatorAction.ROLLBACK, "user:1");
        settleRollback();

        assertThat(lab.offers()).containsOnly("bad");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRollbackIncludesAHostThatOnlyASupersededRolloutChanged(boolean hasSucceeded) {
        start(RevertLab.APPROVAL);
        commit("bad");
        int canary = lab.offers().indexOf("bad");
        if (hasSucceeded) {
            lab.apply();
        }
        inventory.put((canary + 1) % 3, "own");
        commit("bad");
        assertThat(fleet.rollouts().outcomes(last().id()))
                .noneMatch(each -> each.agent().equals(FleetInDatabase.id(canary)));

        lab.act(OperatorAction.ROLLBACK, "user:1");
        settleRollback();

        assertThat(lab.offers()).containsOnly("good");
        assertThat(last().state().reason())
                .isEqualTo("all agents of this rollout were rolled back");
    }

    @Test
    void aRollbackIncludesAHostThatJoinedBeforeARename() {
        start("joining: immediate\n" + RevertLab.APPROVAL);
        commit("bad");
        lab.apply();
        lab.enroll(3);
        assertThat(lab.offers().get(3)).isEqualTo("bad");
        name = "renamed";
        commit("bad");

        lab.act(OperatorAction.ROLLBACK, "user:1");
        settleRollback();

        assertThat(lab.offers()).containsOnly("good");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void withoutConsentOnlyTheHostsThatHadNotSucceededLoseANewMask(boolean isAutomatic) {
        int canary = startMask(isAutomatic ? AUTOMATIC : "");
        List<Integer> others = Stream.of(0, 1, 2).filter(host -> host != canary).toList();

        if (isAutomatic) {
            others.forEach(host -> fleet.refused(host, "invalid"));
        } else {
            lab.act(OperatorAction.ROLLBACK, "user:1");
        }
        settleRollback();

        assertThat(lab.offers()).containsExactlyInAnyOrder("masked", "good", "good");
        assertThat(lab.offers().get(canary)).isEqualTo("masked");
        assertThat(last().state().status()).isEqualTo(RolloutStatus.ROLLED_BACK);
        assertThat(last().state().reason())
                .isEqualTo(
                        ("the rollback is incomplete; the rollback removes masking from host-%d, host-%d, where the change had failed or not yet succeeded;"
                                        + " the change stays on host-%d, which would lose masking; to finish the rollback, run myrctl fleet revert f --to r1 --allow-unmasked")
                                .formatted(others.get(0), others.get(1), canary));
        lab.revert("r1", false);
        actWithConsent(OperatorAction.RESUME);
        settleRollback();
        assertThat(lab.offers()).containsOnly("good");
    }

    @Test
    void theNextRolloutComparesWithTheMaskThatARollbackHasKept() {
        int canary = startMask("");
        lab.act(OperatorAction.ROLLBACK, "user:1");
        settleRollback();
        String masked = fleet.assignment(canary).desired().orElseThrow().hex();

        steps = "";
        commit("good");

        assertThat(fleet.rollouts().outcomes(last().id()))
                .extracting(each -> each.refs().from())
                .containsExactly(masked);
    }

    @Test
    void aHealthyHostThatJoinedWithANewMaskKeepsIt() {
        startMask("joining: immediate\n");
        lab.enroll(3);
        lab.enroll(4);
        fleet.refused(4, "invalid");

        lab.act(OperatorAction.ROLLBACK, "user:1");
        settleRollback();

        assertThat(lab.offers().subList(3, 5)).containsExactly("masked", "good");
    }

    @Test
    void withConsentARollbackRemovesANewMaskEverywhere() {
        startMask("");

        actWithConsent(OperatorAction.ROLLBACK);
        settleRollback();

        assertThat(lab.offers()).containsOnly("good");
        assertThat(last().state().reason())
                .isEqualTo("all agents of this rollout were rolled back");
    }

    @Test
    void aRepeatedRollbackWithConsentIncludesTheHostsThatTheFirstSkipped() {
        int canary = startMask("");
        int other = (canary + 1) % 3;
        fleet.applied(other);
        lab.act(OperatorAction.ROLLBACK, "user:1");
        lab.run();
        fleet.refused(other, "disk full");

        lab.run();
        assertThat(last().state().status()).isEqualTo(RolloutStatus.FAILED);
        assertThat(last().state().reason()).contains("the change stays on host-" + canary);

        actWithConsent(OperatorAction.ROLLBACK);
        lab.run();

        assertThat(lab.offers()).containsOnly("good");
    }

    private void actWithConsent(OperatorAction action) {
        var request =
                new EngineEvent.Requested(
                        action, new Person("user:1", Optional.empty()), "", "", true);
        assertThat(fleet.replica().act(last().id(), request, ActionPrecondition.NONE)).isNotNull();
    }

    /** Returns the canary, which has succeeded. The other two hosts are applying the mask. */
    private int startMask(String more) {
        start(more + RevertLab.WAVES);
        steps = "{use: mask@2, with: {find: [emails]}}";
        commit("masked");
        int canary = lab.offers().indexOf("masked");
        fleet.applied(canary);
        lab.run();
        assertThat(lab.offers()).containsOnly("masked");
        return canary;
    }

    private void start(String first) {
        policy = first;
        commit("good");
        List.of(0, 1, 2).forEach(lab::enroll);
    }

    private void commit(String site) {
        TestRepository repository =
                TestRepository.empty()
                        .object("RolloutPolicy", "default", policy + "healthWait: 1s")
                        .object(
                                "Blueprint",
                                "b",
                                """
                                parameters: [{name: site, type: string, default: %s}]
                                steps: {logs: [%s]}
                                config:
                                  extensions: {pprof: {save_to_file: "<[[ .params.site ]]>[[ index .agent.attributes `host.name` ]]"}}
                                  receivers: {otlp: {protocols: {http: {}}}}
                                  exporters: {debug: {}}
                                  service: {pipelines: {logs: {receivers: [otlp], exporters: [debug]}}}
                                """
                                        .formatted(site, steps))
                        .object("Fleet", name, "selector: {}\nblueprint: b");
        String entries =
                inventory.entrySet().stream()
                        .map(each ->
                                "{match: {host.name: host-%d}, parameters: {site: %s}}"
                                        .formatted(each.getKey(), each.getValue()))
                        .collect(Collectors.joining(", ", "entries: [", "]"));
        lab.commit(
                "r" + ++commits,
                inventory.isEmpty() ? repository : repository.object("Inventory", "i", entries));
    }

    private void settle() {
        lab.apply();
        lab.apply();
        assertThat(fleet.rollouts().live()).isEmpty();
    }

    private void settleRollback() {
        lab.run();
        settle();
    }

    private Rollout last() {
        return fleet.rollouts()
                .find(
                        new RolloutId(
                                fleet.database()
                                        .one(
                                                "SELECT id FROM rollouts ORDER BY created_at DESC LIMIT 1",
                                                _ -> {},
                                                row -> row.uuid("id"))
                                        .orElseThrow()))
                .orElseThrow();
    }

    private List<String> timeline() {
        return fleet.database()
                .list("SELECT text FROM rollout_events", _ -> {}, row -> row.text("text"));
    }
}
