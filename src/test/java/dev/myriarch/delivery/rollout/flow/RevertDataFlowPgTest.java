package dev.myriarch.delivery.rollout.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.recovery.FleetRestarts;
import dev.myriarch.delivery.recovery.FleetReverts;
import dev.myriarch.delivery.recovery.RevertPlan;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.flow.FakeCollector.Rates;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.testing.AgentReports;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Reverts and restarts go through the data flow check. */
final class RevertDataFlowPgTest {
    private static final String WAVES =
            "waves: [{name: canary, count: 1}, {name: all, percent: 100}]\n";

    private final ReportingFleet fleet =
            new ReportingFleet(2, WAVES, ReportingFleet.ON, Rates.sending(10));
    private final FleetInDatabase database = fleet.database;

    @AfterEach
    void close() {
        fleet.close();
    }

    @Test
    void revertMayLowerTheVolumeAgain() {
        fleet.rollOut("noisy", Rates.sending(500));
        fleet.act(OperatorAction.ACCEPT_FINDING, "volume_rose:receiver:otlp:logs");
        assertThat(fleet.runUntilStopped().state().status()).isEqualTo(RolloutStatus.COMPLETED);

        assertThat(expedite().state().status()).isEqualTo(RolloutStatus.COMPLETED);
        assertThat(fleet.started()).containsExactly("succeeded", "succeeded");
    }

    @Test
    void expeditedRevertStopsWhenItsCanaryLosesData() {
        fleet.rollOut("next", Rates.sending(10));
        fleet.rates = change -> change.equals("good") ? Rates.UNAUTHORIZED : Rates.sending(10);

        assertThat(expedite().state().status()).isEqualTo(RolloutStatus.PAUSED);
        assertThat(fleet.started()).containsExactly("failed data_flow");
    }

    @Test
    void restartStopsWhenItsCanaryLosesData() {
        AgentStorePg agents = new AgentStorePg(database.database());
        Instant now = database.clock().instant();
        AgentId canary = FleetInDatabase.id(1);
        AgentReports.capabilities(agents, canary, 0x400, now);
        new FleetRestarts(database.fleetContext())
                .restart(
                        new RolloutId(UuidV7.create(now)),
                        active(),
                        active().fleet("f").orElseThrow(),
                        "user:1",
                        "new key");
        fleet.step(Duration.ofSeconds(10));
        assertThat(agents.takeRestart(canary, database.clock().instant())).isTrue();
        fleet.rates = change -> change.equals("wrong key") ? Rates.UNAUTHORIZED : Rates.sending(10);
        fleet.restart(1, "wrong key");

        assertThat(fleet.runUntilStopped().state().status()).isEqualTo(RolloutStatus.PAUSED);
        assertThat(fleet.started()).containsExactly("failed data_flow");
    }

    private Rollout expedite() {
        FleetReverts reverts = new FleetReverts(database.fleetContext());
        Instant now = database.clock().instant();
        RevertPlan plan =
                reverts.plan(active(), active().fleet("f").orElseThrow(), "", _ -> "", () -> false);
        reverts.revert(
                UuidV7.create(now),
                active(),
                "f",
                plan,
                new Pin.Request("user:1", "test", true, now));
        return fleet.runUntilStopped();
    }

    private Snapshot active() {
        return database.snapshot().current().orElseThrow();
    }
}
