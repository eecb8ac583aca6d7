package dev.myriarch.platform.auth.pg;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Row;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.domain.Role;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Columns {@code role} and {@code fleets}, which is null for an unlimited scope, else {@code {seen,
 * changed}} with the names; what is left out means all.
 */
final class RightsColumns {
    private static final String SEEN = "seen";
    private static final String CHANGED = "changed";

    private RightsColumns() {}

    static @Nullable String json(FleetScope fleets) {
        if (!fleets.isLimited()) {
            return null;
        }
        Map<String, Value> entries = new LinkedHashMap<>();
        fleets.seen().ifPresent(names -> entries.put(SEEN, Value.ofTexts(List.copyOf(names))));
        fleets.changed()
                .ifPresent(names -> entries.put(CHANGED, Value.ofTexts(List.copyOf(names))));
        return Json.write(new Value.Mapping(entries));
    }

    /** Column {@code fleets} may also be a list with those of several rows, all of which limit. */
    static Rights read(Row row) {
        Role role =
                Role.of(row.text("role"))
                        .orElseThrow(() -> new IllegalStateException("the column is checked"));
        String stored = row.optionalText("fleets").orElse("[]");
        String list = stored.startsWith("[") ? stored : "[" + stored + "]";
        JsonObject all = JsonObject.readStored("{\"all\":" + list + "}", "fleets");
        FleetScope fleets = FleetScope.EVERYTHING;
        for (JsonObject each : all.objects("all")) {
            fleets = fleets.and(new FleetScope(names(each, SEEN), names(each, CHANGED)));
        }
        return new Rights(role, fleets);
    }

    private static Optional<Set<String>> names(JsonObject stored, String key) {
        return stored.has(key) ? Optional.of(Set.copyOf(stored.texts(key))) : Optional.empty();
    }
}
