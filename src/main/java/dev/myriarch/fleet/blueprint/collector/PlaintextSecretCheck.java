package dev.myriarch.fleet.blueprint.collector;

import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.ConfigNode.Entry;
import dev.myriarch.fleet.blueprint.ConfigNode.ListNode;
import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.ConfigNode.ScalarLeaf;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.redaction.ConfigLocation;
import dev.myriarch.lib.redaction.Secrecy;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.platform.domain.IssueCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds secrets that a configuration contains literally. It reports only those that the detector is
 * certain of, because a false warning fails {@code validate --strict}. No message contains a value.
 * Pure.
 */
public final class PlaintextSecretCheck {
    private PlaintextSecretCheck() {}

    static List<Finding> check(MapNode tree) {
        List<Finding> findings = new ArrayList<>();
        SecretRedactor detector = SettingSecrets.detector();
        // The renderings of a fleet share most components, so each is examined on its own.
        tree.entries()
                .forEach((section, entry) -> {
                    for (ConfigNode component : components(entry.value())) {
                        MapNode alone =
                                new MapNode(
                                        tree.origin(),
                                        Map.of(
                                                section,
                                                new Entry(
                                                        entry.keyOrigin(),
                                                        Optional.empty(),
                                                        component)));
                        if (detector.hasSecrets(alone.toValue())) {
                            walk("", alone, detector.root(), findings);
                        }
                    }
                });
        return findings;
    }

    private static List<? extends ConfigNode> components(ConfigNode section) {
        return section instanceof MapNode(Origin origin, var entries)
                ? entries.entrySet().stream()
                        .map(each -> new MapNode(origin, Map.of(each.getKey(), each.getValue())))
                        .toList()
                : List.of(section);
    }

    /**
     * @param holder the setting, parameter or label
     */
    public static Finding finding(String holder, Origin origin) {
        return Finding.warning(
                IssueCode.PLAINTEXT_SECRET,
                origin,
                "%s holds a secret in plain text; write ${env:NAME} or ${file:PATH}, and rotate the secret"
                        .formatted(holder));
    }

    private static void walk(
            String name, ConfigNode node, ConfigLocation location, List<Finding> findings) {
        switch (node) {
            case MapNode map ->
                    map.entries()
                            .forEach((key, entry) ->
                                    walk(
                                            key.equals("value") ? pairName(map) : key,
                                            entry.value(),
                                            SettingSecrets.below(location, map, key),
                                            findings));
            case ListNode list when !SettingSecrets.hasOnlyScalars(list) ->
                    list.elements().forEach(each -> walk(name, each, location.element(), findings));
            case ListNode _, ScalarLeaf _ -> {
                if (SettingSecrets.detector().find(node.toValue(), location).stream()
                        .anyMatch(found -> found.secrecy() == Secrecy.CERTAIN)) {
                    findings.add(finding(Quote.of(name), node.origin()));
                }
            }
            case ConfigNode.TemplateLeaf _ -> {}
        }
    }

    /** Of a header in the form of a list. */
    private static String pairName(MapNode pair) {
        return pair.entries().get("name")
                        instanceof Entry(_, _, ScalarLeaf(_, Value.Text(String name)))
                ? name
                : "value";
    }
}
