package dev.myriarch.delivery.rollout.policy;

import dev.myriarch.fleet.gitops.model.RolloutPolicy.Freeze;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.FreezeTime;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.MaintenanceWindow;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.JsonObject;
import java.time.DayOfWeek;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.TextStyle;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Windows and freezes in stored policies, as they are written in the repository. */
final class WindowJson {
    private WindowJson() {}

    static Value write(MaintenanceWindow window) {
        return new Value.Mapping(entries(window));
    }

    private static Map<String, Value> entries(MaintenanceWindow window) {
        Map<String, Value> entries = new LinkedHashMap<>();
        entries.put(
                "days",
                Value.ofTexts(
                        new TreeSet<>(window.days()).stream().map(WindowJson::text).toList()));
        entries.put("start", Value.of(window.start().toString()));
        entries.put("end", Value.of(window.end().toString()));
        zone(entries, window.timezone());
        return entries;
    }

    private static void zone(Map<String, Value> entries, Optional<String> timezone) {
        timezone.ifPresent(zone -> entries.put("timezone", Value.of(zone)));
    }

    static Value write(Freeze freeze) {
        Map<String, Value> entries = new LinkedHashMap<>();
        entries.put("name", Value.of(freeze.name()));
        switch (freeze.time()) {
            case FreezeTime.Period(var from, var to, var timezone) -> {
                entries.put("from", Value.of(from.toString()));
                entries.put("to", Value.of(to.toString()));
                zone(entries, timezone);
            }
            case FreezeTime.Weekly(MaintenanceWindow window) -> entries.putAll(entries(window));
        }
        return new Value.Mapping(entries);
    }

    static MaintenanceWindow readWindow(JsonObject window) {
        return new MaintenanceWindow(
                window.texts("days").stream()
                        .map(name -> readDay(window, name))
                        .collect(Collectors.toSet()),
                LocalTime.parse(window.text("start")),
                LocalTime.parse(window.text("end")),
                window.optionalText("timezone"));
    }

    static Freeze readFreeze(JsonObject freeze) {
        FreezeTime time =
                freeze.has("from")
                        ? new FreezeTime.Period(
                                LocalDateTime.parse(freeze.text("from")),
                                LocalDateTime.parse(freeze.text("to")),
                                freeze.optionalText("timezone"))
                        : new FreezeTime.Weekly(readWindow(freeze));
        return new Freeze(freeze.text("name"), time);
    }

    private static String text(DayOfWeek day) {
        return day.getDisplayName(TextStyle.SHORT, Locale.ENGLISH);
    }

    private static DayOfWeek readDay(JsonObject window, String name) {
        return Arrays.stream(DayOfWeek.values())
                .filter(day -> text(day).equals(name))
                .findFirst()
                .orElseThrow(() -> window.invalid("days", "must be days of the week"));
    }
}
