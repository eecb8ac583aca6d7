package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.remote.ResponseFields;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Names the freezes that an action outside a rollout would break. Pure. */
final class FreezeWarnings {
    private FreezeWarnings() {}

    /**
     * @param calendar the response of {@code GET /windows}
     * @return one sentence for each fleet and each freeze that is in effect now
     */
    static List<String> of(Value calendar, Set<String> fleets) {
        String now = ResponseFields.text(calendar, "from");
        Map<String, Set<String>> zones = new TreeMap<>();
        for (Value row : ResponseFields.list(calendar, "items")) {
            for (Value span : ResponseFields.list(row, "spans")) {
                String freeze = ResponseFields.text(span, "freeze");
                if (freeze.isEmpty() || !ResponseFields.text(span, "from").equals(now)) {
                    continue;
                }
                row.at("fleets").textsOrEmpty().stream()
                        .filter(fleets::contains)
                        .map(fleet -> "the freeze \"%s\" of fleet %s".formatted(freeze, fleet))
                        .forEach(name ->
                                zones.computeIfAbsent(name, _ -> new TreeSet<>())
                                        .add(ResponseFields.text(row, "timezone")));
            }
        }
        return zones.entrySet().stream()
                .map(each ->
                        "this ignores %s, which is in effect for hosts in %s; myrctl fleet restart waits for it"
                                .formatted(each.getKey(), String.join(", ", each.getValue())))
                .toList();
    }
}
