package dev.myriarch.delivery.rollout.pg;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutNotes;
import dev.myriarch.delivery.rollout.RolloutOrigin;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.WaveStatus;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentEvent;
import dev.myriarch.fleet.agent.Assignment;
import dev.myriarch.fleet.agent.Description;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.fleet.assignment.AssignmentChange;
import dev.myriarch.fleet.assignment.AssignmentStore;
import dev.myriarch.fleet.assignment.RenderedConfigStore;
import dev.myriarch.fleet.assignment.pg.AssignmentStorePg;
import dev.myriarch.fleet.assignment.pg.RenderedConfigStorePg;
import dev.myriarch.fleet.blueprint.render.ConfigSteps;
import dev.myriarch.lib.base.Transactions;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.GroupCommitDatabase;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.PoolOptions;
import dev.myriarch.lib.db.PooledDatabase;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.testing.AgentEvents;
import dev.myriarch.testing.AgentReports;
import dev.myriarch.testing.TestDatabase;
import dev.myriarch.testing.WatchedDatabase;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The start of a target changes four stores, and all of them or none. */
class TargetStartPgTest {
    private static final TestDatabase TEST = TestDatabase.create();
    private static final Instant NOW = Instant.parse("2026-05-01T12:00:00Z");
    private static final RolloutId ROLLOUT = new RolloutId(new UUID(1, 1));
    private static final AgentId AGENT = new AgentId(new UUID(7, 1));
    private static final ConfigHash NEXT = ConfigHash.of(new byte[] {1});

    private final WatchedDatabase database =
            new WatchedDatabase(new GroupCommitDatabase(TEST.database()));
    private final Transactions<Stores> transactions = database.transactions(Stores::new);
    private final Stores outside = new Stores(TEST.database());

    private record Stores(
            Database database,
            RolloutStorePg rollouts,
            AssignmentStorePg assignments,
            AgentStorePg agents,
            AuditLogPg audit) {
        Stores(Database database) {
            this(
                    database,
                    new RolloutStorePg(database),
                    new AssignmentStorePg(database),
                    new AgentStorePg(database),
                    new AuditLogPg(database));
        }
    }

    @AfterAll
    static void close() {
        TEST.close();
    }

    @BeforeEach
    void prepare() {
        TEST.clear(List.of("rollouts", "agents", "audit_events"));
        new RenderedConfigStorePg(TEST.database())
                .put(
                        new RenderedConfigStore.RenderedConfig(
                                NEXT,
                                new byte[] {1},
                                "linux",
                                "b",
                                "r1",
                                List.of("b"),
                                ConfigSteps.NONE),
                        NOW);
        assertThat(
                        AgentReports.describe(
                                outside.agents,
                                AGENT,
                                AgentKind.COLLECTOR,
                                new Description(Map.of(), Map.of(), Map.of(), Map.of(), 0),
                                "token:1",
                                NOW))
                .isTrue();
        assertThat(outside.rollouts.create(rollout(), List.of(target()))).isTrue();
    }

    private static Rollout rollout() {
        return new Rollout(
                ROLLOUT,
                new Rollout.Change(RolloutKind.CONFIG, "linux", "c0ffee", "decade"),
                new Rollout.Request(RolloutPurpose.CHANGE, RolloutOrigin.GITOPS, "gitops", "", NOW),
                Value.emptyMapping(),
                RolloutNotes.NONE,
                Rollout.State.created(NOW),
                List.of(Rollout.Wave.planned("all", false, WaveStatus.PENDING)));
    }

    private static RolloutTarget target() {
        return RolloutTarget.planned(AGENT, 0, "host", new RolloutTarget.Refs("", NEXT.hex()), NOW);
    }

    /** Throws when one of the stores does not find what it expects. */
    private static boolean start(Stores stores) {
        RolloutTarget.State started =
                new RolloutTarget.State(
                        TargetStatus.IN_PROGRESS,
                        "",
                        "",
                        1,
                        Optional.empty(),
                        Optional.of(NOW),
                        Optional.empty(),
                        Optional.empty());
        must(
                RolloutWrites.write(
                        stores.database,
                        ROLLOUT,
                        List.of(new RolloutChange.UpdateTarget(target().with(started))),
                        NOW));
        Assignment before = stores.agents.find(AGENT).orElseThrow().assignment();
        must(
                stores.assignments.compareAndSet(
                        new AssignmentStore.Swap(
                                AGENT,
                                before,
                                new AssignmentChange(
                                        Map.of(),
                                        Optional.of("linux"),
                                        Optional.of(NEXT),
                                        Optional.of(NEXT),
                                        Optional.empty(),
                                        ""),
                                List.of()),
                        NOW));
        stores.agents.addEvent(
                new AgentEvent(AGENT, NOW, "offered", "info", "", Value.emptyMapping()));
        stores.audit.record(
                new AuditEvent(
                        NOW,
                        "system",
                        "rollout.start_target",
                        "agent",
                        AGENT.toString(),
                        true,
                        Value.emptyMapping()));
        return true;
    }

    private static void must(boolean hit) {
        if (!hit) {
            throw new IllegalStateException("another replica came first");
        }
    }

    private void expectStarted(boolean started) {
        int expected = started ? 1 : 0;
        assertThat(outside.rollouts.targets(ROLLOUT).getFirst().state().attempt())
                .isEqualTo(expected);
        assertThat(agent().assignment().desired())
                .isEqualTo(started ? Optional.of(NEXT) : Optional.empty());
        assertThat(AgentEvents.latest(outside.agents, AGENT, 9)).hasSize(expected);
        assertThat(
                        TEST.database()
                                .list(
                                        "SELECT action FROM audit_events",
                                        Jdbc.Binder.NONE,
                                        row -> row.text("action")))
                .hasSize(expected);
    }

    private Agent agent() {
        return outside.agents.find(AGENT).orElseThrow();
    }

    @Test
    void allStoresChangeTogether() {
        assertThat(transactions.run(TargetStartPgTest::start)).isTrue();
        expectStarted(true);
    }

    @Test
    void aFailureOfTheLastStoreUndoesTheFirst() {
        database.setFailing(sql -> sql.contains("INTO audit_events"));
        assertThatThrownBy(() -> transactions.run(TargetStartPgTest::start))
                .hasMessageContaining("out of reach");
        expectStarted(false);
    }

    @Test
    void aStoreThatMissesUndoesTheOthers() {
        assertThatThrownBy(() ->
                        transactions.run(stores -> {
                            boolean started = start(stores);
                            // The target has changed, so the same start cannot hit it again.
                            return started && start(stores);
                        }))
                .hasMessageContaining("came first");
        expectStarted(false);
    }

    @Test
    void aSerializationFailureRepeatsAllStores() {
        AtomicInteger runs = new AtomicInteger();
        try (PooledDatabase elsewhere = new PooledDatabase(TEST.url(), PoolOptions.DEFAULT)) {
            boolean started =
                    database.inTransaction(transaction -> {
                        transaction.update(
                                "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ",
                                Jdbc.Binder.NONE);
                        Stores stores = new Stores(transaction);
                        assertThat(stores.agents.find(AGENT)).isPresent();
                        if (runs.incrementAndGet() == 1) {
                            elsewhere.update("UPDATE agents SET healthy = true", Jdbc.Binder.NONE);
                        }
                        return start(stores);
                    });
            assertThat(started).isTrue();
        }
        assertThat(runs).hasValue(2);
        expectStarted(true);
    }
}
