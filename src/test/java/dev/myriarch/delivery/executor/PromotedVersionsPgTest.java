package dev.myriarch.delivery.executor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.history.pg.HistoryStorePg;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.testing.TestRepository;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The planning of versions while the leader has stored no promotion. */
final class PromotedVersionsPgTest {
    private static final String FLEET =
            "selector: {}\nblueprint: b\ncollector: {version: 0.162.0}\nupdate: {executor: manual}\n";
    private static final String OTHER =
            "selector: {matchAttributes: {env: other}}\npriority: 1\nblueprint: b\n";

    private final VersionLab lab = new VersionLab();

    @AfterEach
    void close() {
        lab.close();
    }

    private void apply(String revision, String fleet, String other) {
        lab.apply(
                revision,
                TestRepository.empty()
                        .object("RolloutPolicy", "default", "waves: [{name: all, percent: 100}]")
                        .blueprint("b", TestRepository.MINIMAL_CONFIG)
                        .object("Fleet", "f", FLEET + fleet)
                        .object("Fleet", "other", OTHER + other));
    }

    @Test
    void aFleetWithoutAStoredPromotionStopsNoOtherFleet() {
        apply("r1", "", "rollout: {after: {fleets: [f]}}");
        lab.report(1, "0.161.0");
        lab.run();

        assertThat(lab.rollout().change().to()).isEqualTo("0.162.0");
    }

    @Test
    void aFleetKeepsItsRolloutUntilItsPromotionIsStored() {
        apply("r1", "", "");
        lab.report(1, "0.161.0");
        lab.run();
        Rollout before = lab.rollout();

        apply("r2", "rollout: {after: {fleets: [other]}}", "");
        lab.leader().plans().plan();

        assertThat(lab.rollout().id()).isEqualTo(before.id());
    }

    @Test
    void aVersionIsUnplannedUntilThePlannerHasHandledIt() {
        HistoryStorePg store = new HistoryStorePg(lab.database());
        apply("r1", "", "");
        lab.report(1, "0.161.0");
        assertThat(store.hosts("f", RolloutKind.VERSION, false).hasUnplanned()).isTrue();

        lab.run();
        assertThat(store.hosts("f", RolloutKind.VERSION, false).hasUnplanned()).isFalse();
    }
}
