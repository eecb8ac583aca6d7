package dev.myriarch.fleet.gitops.model;

import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.platform.domain.IssueCode;
import dev.myriarch.platform.domain.Selector;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Compares the inventory of a revision with agents that are added one by one. Keeps only the
 * distinct values of the attributes that entries refer to. Confined to one thread.
 */
public final class InventoryCoverageCheck {
    private static final int MAX_MESSAGE_CONDITIONS = 200;

    private final Snapshot snapshot;
    private final ReportedSpellings spellings;
    private final BitSet matched = new BitSet();
    private int agents;

    /**
     * @param agentNoun how messages call one of the agents, such as {@code a sample agent}
     */
    public InventoryCoverageCheck(Snapshot snapshot, String agentNoun) {
        this.snapshot = snapshot;
        Set<String> keys = new HashSet<>();
        for (Inventory.Entry entry : snapshot.entries()) {
            keys.addAll(entry.selector().keys());
        }
        this.spellings = new ReportedSpellings(keys, agentNoun);
    }

    /**
     * @param view the agent's attribute view without the labels of the inventory
     */
    public void add(Map<String, String> view) {
        agents++;
        snapshot.matchingEntries(view).forEach(matched::set);
        spellings.add(view);
    }

    /** Without any agent there are no findings. */
    public InventoryCoverage result() {
        Warnings unmatched = new Warnings(IssueCode.INVENTORY_UNMATCHED);
        Warnings nearMisses = new Warnings(IssueCode.INVENTORY_NEAR_MISS);
        int position = 0;
        for (Inventory inventory : agents == 0 ? List.<Inventory>of() : snapshot.inventories()) {
            for (int index = 0; index < inventory.entries().size(); index++, position++) {
                Selector selector = inventory.entries().get(index).selector();
                // An entry that matches some of its listed hosts can still misspell another one.
                Optional<String> nearMiss =
                        matched.get(position) && selector.matchExpressions().isEmpty()
                                ? Optional.empty()
                                : spellings.nearMiss(selector, matched.get(position));
                if (nearMiss.isPresent()) {
                    nearMisses.add(inventory, index, nearMiss::get);
                } else if (!matched.get(position)) {
                    unmatched.add(
                            inventory,
                            index,
                            () ->
                                    "no agent %smatches this entry: %s"
                                            .formatted(
                                                    snapshot.limit(inventory).isPresent()
                                                            ? "inside the boundary "
                                                            : "",
                                                    conditions(selector)));
                }
            }
        }
        return new InventoryCoverage(
                snapshot.entries().size(), agents, unmatched.findings(), nearMisses.findings());
    }

    private static String conditions(Selector selector) {
        String words = String.join(" and ", selector.words());
        return words.length() <= MAX_MESSAGE_CONDITIONS
                ? words
                : Ellipsis.afterCodePoints(words, MAX_MESSAGE_CONDITIONS / 2);
    }

    private static final class Warnings {
        private final IssueCode code;
        private final List<Issue> examples = new ArrayList<>();
        private int count;

        Warnings(IssueCode code) {
            this.code = code;
        }

        void add(Inventory inventory, int index, Supplier<String> message) {
            count++;
            if (examples.size() < InventoryCoverage.MAX_EXAMPLES) {
                examples.add(
                        Issue.of(Finding.warning(code, inventory.origin(index), message.get())));
            }
        }

        InventoryCoverage.Findings findings() {
            return new InventoryCoverage.Findings(count, examples);
        }
    }
}
