package dev.myriarch.myrctl.server;

import dev.myriarch.platform.gen.view.WindowCalendarView;
import dev.myriarch.platform.gen.view.WindowSpanView;
import dev.myriarch.platform.gen.view.ZoneWindowsView;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Names the freezes that an action outside a rollout would break. Pure. */
final class FreezeWarnings {
    private FreezeWarnings() {}

    /**
     * @return one sentence for each fleet and each freeze that is in effect now
     */
    static List<String> of(WindowCalendarView calendar, Set<String> fleets) {
        String now = calendar.from();
        Map<String, Set<String>> zones = new TreeMap<>();
        for (ZoneWindowsView row : calendar.items()) {
            for (WindowSpanView span : row.spans()) {
                String freeze = span.freeze();
                if (freeze.isEmpty() || !span.from().equals(now)) {
                    continue;
                }
                row.fleets().stream()
                        .filter(fleets::contains)
                        .map(fleet -> "the freeze \"%s\" of fleet %s".formatted(freeze, fleet))
                        .forEach(name ->
                                zones.computeIfAbsent(name, _ -> new TreeSet<>())
                                        .add(row.timezone()));
            }
        }
        return zones.entrySet().stream()
                .map(each ->
                        "this ignores %s, which is in effect for hosts in %s; myrctl fleet restart waits for it"
                                .formatted(each.getKey(), String.join(", ", each.getValue())))
                .toList();
    }
}
