package dev.myriarch.fleet.gitops.parse;

import dev.myriarch.fleet.gitops.model.Inventory;
import dev.myriarch.fleet.gitops.model.Issues;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.platform.domain.AttributeView;
import dev.myriarch.platform.domain.IssueCode;
import dev.myriarch.platform.domain.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Reads inventories. */
final class InventoryDecoder {
    private InventoryDecoder() {}

    static Inventory decode(ObjectMeta meta, ObjectView spec, Issues issues) {
        List<Inventory.Entry> entries = new ArrayList<>();
        for (ObjectView view : spec.objects("entries")) {
            entries.add(
                    new Inventory.Entry(
                            view.text("name", ""),
                            selector(view, issues),
                            view.textMap("labels"),
                            view.parameterValues("parameters")));
        }
        return new Inventory(meta, entries);
    }

    private static Selector selector(ObjectView view, Issues issues) {
        boolean matches = view.has("match");
        if (matches == view.has("selector")) {
            issues.error(
                    matches ? IssueCode.SELECTOR_INVALID : IssueCode.MISSING_FIELD,
                    matches ? view.at("selector") : view.origin(),
                    "an entry needs either match or selector; this one has %s"
                            .formatted(matches ? "both" : "none"));
        }
        return matches
                ? match(view, issues)
                : SelectorDecoder.decode(view.object("selector"), issues);
    }

    private static Selector match(ObjectView view, Issues issues) {
        Map<String, String> wanted = view.textMap("match");
        if (wanted.isEmpty()) {
            issues.error(
                    IssueCode.SELECTOR_INVALID,
                    view.at("match"),
                    "match needs at least one attribute; to match every agent, use selector: {}");
        }
        if (wanted.keySet().stream().anyMatch(key -> key.startsWith(AttributeView.LABEL_PREFIX))) {
            issues.error(
                    IssueCode.SELECTOR_INVALID,
                    view.at("match"),
                    "match cannot use labels, because entries assign them; use selector for token labels");
        }
        return new Selector(wanted, List.of());
    }
}
