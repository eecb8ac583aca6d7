package dev.myriarch.fleet.gitops.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.gitops.model.CommitLog;
import dev.myriarch.fleet.gitops.pg.CommitHistoryPg;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class CommitAttributionPgTest {
    @Test
    void revisionOfADirectoryCountsOnlyForFleetsWhoseAgentsRenderDifferently() throws Exception {
        try (InventoryLab lab = new InventoryLab(2)) {
            lab.put(
                    "Fleet",
                    "g",
                    "priority: 10\nselector: {matchAttributes: {labels.tier: own}}\nblueprint: b");
            lab.inventory("i", List.of(InventoryLab.entry(1, "labels: {tier: own}")));
            lab.sync();

            lab.inventory(
                    "j", List.of(InventoryLab.entry(1, "parameters: {address: 'localhost:2'}")));
            assertThat(changedByNextSync(lab)).containsExactly("g");

            lab.put(
                    "Blueprint",
                    "b",
                    "parameters: [{name: address, type: string, default: 'localhost:3'}]\nconfig:\n"
                            + InventoryLab.CONFIG.indent(2));
            assertThat(changedByNextSync(lab)).as("g overrides the default").containsExactly("f");
        }
    }

    private static List<String> changedByNextSync(InventoryLab lab) throws InterruptedException {
        String from = lab.store.appliedRevision().orElseThrow();
        assertThat(lab.sync()).isInstanceOf(SyncOutcome.Applied.class);
        String to = lab.store.appliedRevision().orElseThrow();
        CommitLog log = new CommitHistoryPg(lab.test.database()).log(List.of(from));
        return Stream.of("f", "g")
                .filter(fleet -> !log.between(fleet, from, to).isEmpty())
                .toList();
    }
}
