package dev.myriarch.delivery.promotion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.recovery.FleetReverts;
import dev.myriarch.delivery.recovery.RevertPlan;
import dev.myriarch.delivery.rollout.ActionPrecondition;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.assignment.RevisionStore;
import dev.myriarch.fleet.assignment.pg.RenderedConfigStorePg;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.testing.TestRepository;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Fleets with one blueprint in PostgreSQL, and agents that apply what they are offered. Every pass
 * is that of a new leader.
 */
final class PromotionLab implements AutoCloseable {
    static final String AFTER = "rollout: {after: {fleets: [staging], soak: 3m}}";
    private static final Duration STEP = Duration.ofSeconds(30);
    private static final Pattern MARK = Pattern.compile("<(\\w*)>");

    final FleetInDatabase database = new FleetInDatabase("");

    /** By name, the further fields of each fleet in the next commit. */
    final Map<String, String> fleets = new TreeMap<>(Map.of("staging", "", "production", AFTER));

    String shared = "a";
    String other = "a";
    String policy = "";
    String inventory = "";
    String steps = "{}";
    String pipeline = TestRepository.MINIMAL_CONFIG;

    /** Further extensions, each after a comma. */
    String extensions = "";

    /** Agents reject a configuration with this mark. */
    String rejected = "none";

    private final Map<Integer, Optional<ConfigHash>> agents = new TreeMap<>();
    private int commits;

    /** Commit r1, with agent 1 in staging and agent 2 in production. */
    void start() {
        commit();
        enroll(1, "staging");
        enroll(2, "production");
    }

    /** A fleet selects the environment that its name starts with. */
    void enroll(int number, String environment) {
        database.connect(number, Map.of("env", environment));
        agents.put(number, Optional.empty());
        pass();
    }

    /** It applies no further offer. */
    void vanish(int number) {
        agents.remove(number);
        database.vanish(number);
    }

    void delete(int number) {
        agents.remove(number);
        database.database()
                .update(
                        "DELETE FROM agents WHERE id = ?",
                        parameters -> parameters.uuid(FleetInDatabase.id(number).uuid()));
    }

    String commit(String nextShared) {
        shared = nextShared;
        return commit();
    }

    /** Applies the commit, and lets its rollouts run. */
    String commit() {
        String revision = apply();
        settle();
        return revision;
    }

    /** The leader has not seen it yet. */
    String apply() {
        database.clock().advance(Duration.ofSeconds(1));
        database.activate("r" + ++commits, repository());
        return "r" + commits;
    }

    TestRepository repository() {
        TestRepository repository =
                TestRepository.empty()
                        .object(
                                "RolloutPolicy",
                                "default",
                                "waves: [{name: all, percent: 100}]\nhealthWait: 1s")
                        .object(
                                "RolloutPolicy",
                                "special",
                                "healthWait: 1s\n"
                                        + (policy.isEmpty()
                                                ? "waves: [{name: all, percent: 100}]"
                                                : policy))
                        .object(
                                "Blueprint",
                                "b",
                                "parameters: [{name: own, type: string, default: a}]\nsteps: %s\nconfig:\n"
                                                .formatted(steps)
                                        + (pipeline
                                                        + "extensions: {pprof/1: {save_to_file: <%s>}, pprof/2: {save_to_file: <%s>}, pprof/3: {save_to_file: \"<[[ .params.own ]]>\"}%s}\n"
                                                                .formatted(
                                                                        shared, other, extensions))
                                                .indent(2));
        for (var fleet : fleets.entrySet()) {
            repository =
                    repository.object(
                            "Fleet",
                            fleet.getKey(),
                            "selector: {matchAttributes: {env: %s}}\nblueprint: b\n%s"
                                    .formatted(fleet.getKey().split("-")[0], fleet.getValue()));
        }
        return inventory.isEmpty()
                ? repository
                : repository.object("Inventory", "hosts", inventory);
    }

    void settle() {
        for (int round = 0; round < 5; round++) {
            database.clock().advance(Duration.ofSeconds(1));
            pass();
        }
    }

    void runFor(int minutes) {
        for (long step = 0; step < Duration.ofMinutes(minutes).dividedBy(STEP); step++) {
            database.clock().advance(STEP);
            pass();
        }
        settle();
    }

    void pass() {
        database.run();
        agents.replaceAll((number, had) -> {
            Optional<ConfigHash> desired = database.assignment(number).desired();
            if (desired.equals(had)) {
                return had;
            }
            if (offered(number).contains(rejected)) {
                database.refused(number, "no such setting");
            } else {
                database.applied(number);
            }
            return desired;
        });
    }

    /**
     * The marks shared, other and own of the agent's desired configuration, such as {@code b a a}.
     */
    String offered(int number) {
        return database.assignment(number)
                .desired()
                .flatMap(new RenderedConfigStorePg(database.database())::find)
                .map(body ->
                        MARK.matcher(new String(body, StandardCharsets.UTF_8))
                                .results()
                                .map(each -> each.group(1))
                                .collect(Collectors.joining(" ")))
                .orElse("");
    }

    Promotion promotion(String fleet) {
        return database.promotionStore().find(fleet).orElseThrow();
    }

    /** The state of a revision in production, and the reasons of its waits. */
    String stage(String revision) {
        Stage stage = Stages.of(promotion("production"), revision).orElseThrow();
        return Stream.concat(
                        Stream.of(stage.state().text()),
                        stage.waits().stream().map(each -> each.reason().text()))
                .collect(Collectors.joining(" "));
    }

    SoakSkips skips() {
        RevisionStore revisions = database.fleetContext().revisions().store();
        return new SoakSkips(
                database.promotionStore(), revisions, new HotfixCheck(revisions, database.clock()));
    }

    /** As an operator of production. The leader has not seen it yet. */
    PromotionChoice promote(String revision, boolean isHotfix) {
        return skips().skip(
                        "production",
                        new PromotionChoice.Request(revision, isHotfix),
                        "",
                        new PromotionStep.Skip("user:1", "outage", database.clock().instant()));
    }

    Snapshot active() {
        return database.snapshot().current().orElseThrow();
    }

    void revert(String fleet) {
        requestRevert(fleet);
        settle();
    }

    /** The leader has not seen it yet. */
    void requestRevert(String fleet) {
        FleetReverts reverts = new FleetReverts(database.fleetContext());
        Instant now = database.clock().instant();
        RevertPlan plan =
                reverts.plan(
                        active(), active().fleet(fleet).orElseThrow(), "", _ -> "", () -> false);
        assertThat(
                        reverts.revert(
                                        UuidV7.create(now),
                                        active(),
                                        fleet,
                                        plan,
                                        new Pin.Request("user:1", "bad", false, now))
                                .holds())
                .isTrue();
    }

    /** Aborts the only live rollout. */
    void abort() {
        database.replica()
                .act(
                        database.rollout().id(),
                        new EngineEvent.Requested(
                                OperatorAction.ABORT,
                                new Person("user:1", Optional.empty()),
                                "bad"),
                        ActionPrecondition.NONE);
        settle();
    }

    List<String> audit(String action) {
        return database.database()
                .list(
                        "SELECT actor || ' ' || (details ->> 'reason') AS entry FROM audit_events WHERE action = ? ORDER BY id",
                        parameters -> parameters.text(action),
                        row -> row.text("entry"));
    }

    @Override
    public void close() {
        database.close();
    }
}
