package dev.myriarch.delivery.promotion.pg;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.promotion.Promotion;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.testing.TestDatabase;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PromotionStorePgTest {
    private static String state(String flags) {
        return """
        {"fleets": ["staging"], "soak": "PT20M", "conditions": {}, "observedAt": "2026-01-01T00:00:00Z", "brought": [], "evaluated": false,
         "steps": [{"number": 0, "source": {"revision": "r1", "declaredAs": "f", "distribution": "otelcol-contrib"},
           "seenAt": "2026-01-01T00:00:00Z", "own": {"hashes": "1 2", "versions": {}}, "needs": [], "passage": "RAN", "replaced": false,
           "trials": {"staging": {"state": "SOAKED", "change": {"hashes": "1 2", "versions": {}}, "soaked": "PT20M", "cutShort": [],
             "versions": {}, "startedLate": false, "proof": {"idle": false, "unproven": ["logs: no traffic"]%s}}}}]}
        """
                .formatted(flags);
    }

    private final TestDatabase test = TestDatabase.create();
    private final InstantSource clock = InstantSource.system();
    private final PromotionStorePg store =
            new PromotionStorePg(
                    test.database(),
                    AuditLogPg::new,
                    each -> new PendingPromotionEvents(new KeyValueStorePg(each, clock), clock));

    @AfterEach
    void close() {
        test.close();
    }

    /** The proofs of releases 0.4.0, 0.6.0 and 0.7.0. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                ", \"needsOperator\": false",
                ", \"needsOperator\": false, \"renamed\": false"
            })
    void onlyTheFirstWriteOfWhatWasReadHitsWhicheverReleaseStoredIt(String flags) {
        test.database()
                .update(
                        "INSERT INTO fleet_promotions (fleet, promoted, kept, brought, state) VALUES ('f', '{}', '{}', '{}', ?)",
                        parameters -> parameters.json(state(flags)));
        Promotion read = store.find("f").orElseThrow();
        Promotion next = read.evaluated(true);

        assertThat(store.write(Optional.of(read), next, List.of())).isTrue();

        assertThat(store.write(Optional.of(read), read, List.of())).isFalse();
        assertThat(store.find("f")).contains(next);
    }
}
