package dev.myriarch.delivery.version;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.version.pg.VersionSelectionStorePg;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.pg.GitopsStorePg;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.testing.DirectBus;
import dev.myriarch.testing.ReusedDatabase;
import dev.myriarch.testing.SettableClock;
import dev.myriarch.testing.TestRepository;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SelectionKeeperPgTest {
    private static final Instant NOW = Instant.parse("2026-05-01T12:00:00Z");

    private final ReusedDatabase test = ReusedDatabase.acquire();
    private final GitopsStorePg gitops = new GitopsStorePg(test.database());
    private final ActiveSnapshot snapshot = new ActiveSnapshot(gitops, "https://myriarch.test");
    private final VersionSelectionStorePg store = new VersionSelectionStorePg(test.database());
    private final VersionTargets targets = new VersionTargets(store);
    private final DirectBus bus = new DirectBus();
    private final SelectionKeeper keeper =
            new SelectionKeeper(
                    snapshot,
                    targets,
                    test.database()
                            .transactions(transaction ->
                                    new SelectionKeeper.Stores(
                                            new VersionSelectionStorePg(transaction),
                                            new AuditLogPg(transaction))),
                    bus,
                    new SettableClock(NOW));

    @AfterEach
    void close() {
        test.close();
    }

    @Test
    void eachRuleTakesEffectOnceAndIsRecorded() {
        apply("r1", "0.149.0", ">=0.149.0");
        choose("0.149.1");
        keeper.reconcile();
        assertThat(target().source()).isEqualTo(VersionTarget.Source.UI);
        assertThat(audit()).isEmpty();

        apply("r2", "0.149.0", "<=0.149.0");
        keeper.reconcile();
        keeper.reconcile();
        assertThat(target().source()).isEqualTo(VersionTarget.Source.HOLD);
        assertThat(store.find("f").orElseThrow().invalid()).isPresent();
        assertThat(audit()).containsExactly("gitops fleet.version.invalidated f");

        apply("r3", "0.148.0", "<=0.149.0");
        keeper.reconcile();
        keeper.reconcile();
        assertThat(target().version().map(Object::toString)).contains("0.148.0");
        assertThat(store.list()).isEmpty();
        assertThat(audit())
                .containsExactly(
                        "gitops fleet.version.invalidated f", "gitops fleet.version.superseded f");
        assertThat(bus.published())
                .containsExactly(
                        new BusEvent.FleetVersionChanged("f"),
                        new BusEvent.FleetVersionChanged("f"));
    }

    @Test
    void theChoiceOfADeletedFleetIsDeleted() {
        apply("r1", "0.149.0", ">=0.149.0");
        choose("0.149.1");
        TestRepository empty = TestRepository.empty().blueprint("b", TestRepository.MINIMAL_CONFIG);
        gitops.apply(empty.snapshot("r2"), empty.files(), List.of(), NOW);

        keeper.reconcile();

        assertThat(store.list()).isEmpty();
        assertThat(audit()).containsExactly("gitops fleet.version.removed f");
    }

    private void apply(String revision, String version, String range) {
        TestRepository repository =
                TestRepository.empty()
                        .blueprint("b", TestRepository.MINIMAL_CONFIG)
                        .object(
                                "Fleet",
                                "f",
                                """
                                blueprint: b
                                collector: {version: %s}
                                update:
                                  executor: manual
                                  selection: {enabled: true, versionRange: '%s'}
                                """
                                        .formatted(version, range));
        gitops.apply(repository.snapshot(revision), repository.files(), List.of(), NOW);
    }

    private void choose(String version) {
        assertThat(
                        store.replace(
                                Optional.empty(),
                                new VersionSelection(
                                        "f",
                                        SemanticVersion.parseStrict(version).orElseThrow(),
                                        new VersionSelection.Choice("user:1", NOW, ""),
                                        SemanticVersion.parseStrict("0.149.0"),
                                        "r1",
                                        Optional.empty(),
                                        Optional.empty())))
                .isTrue();
    }

    private VersionTarget target() {
        Fleet fleet = snapshot.current().orElseThrow().fleet("f").orElseThrow();
        return targets.of(fleet);
    }

    private List<String> audit() {
        return test.database()
                .list(
                        "SELECT actor, action, target_id FROM audit_events"
                                + " WHERE action LIKE 'fleet.%' ORDER BY id",
                        Jdbc.Binder.NONE,
                        row ->
                                "%s %s %s"
                                        .formatted(
                                                row.text("actor"),
                                                row.text("action"),
                                                row.text("target_id")));
    }
}
