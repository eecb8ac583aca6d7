package dev.myriarch.fleet.assignment.pg;

import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.Mark;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.StoredText;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/** The table {@code fleet_marks}, on behalf of {@link FleetRevisionsPg}. */
final class FleetMarksPg {
    private static final String SELECT =
            "SELECT fleet, rollout_id, mark::text AS mark FROM fleet_marks ";
    private static final String DELETE = "DELETE FROM fleet_marks WHERE fleet = ANY (?)";
    private static final String INSERT =
            "INSERT INTO fleet_marks (fleet, position, rollout_id, ended_at, mark) VALUES (?, ?, ?, ?, ?)";

    private FleetMarksPg() {}

    static Map<String, List<Mark>> read(Jdbc jdbc, String filter, Jdbc.Binder binder) {
        return jdbc
                .list(
                        SELECT + filter + " ORDER BY fleet, position",
                        binder,
                        row ->
                                Map.entry(
                                        row.text("fleet"),
                                        mark(row.uuid("rollout_id"), row.text("mark"))))
                .stream()
                .collect(
                        Collectors.groupingBy(
                                Map.Entry::getKey,
                                Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    static void write(Jdbc transaction, List<FleetRevisions> fleets) {
        List<Jdbc.Binder> rows = new ArrayList<>();
        for (FleetRevisions fleet : fleets) {
            for (Mark mark : fleet.marks()) {
                int position = rows.size();
                rows.add(parameters ->
                        parameters
                                .text(fleet.fleet())
                                .integer(position)
                                .uuid(mark.rollout())
                                .instant(mark.end().map(Mark.End::at).orElse(null))
                                .json(StoredText.json(value(mark))));
            }
        }
        List<String> names = fleets.stream().map(FleetRevisions::fleet).toList();
        transaction.update(DELETE, parameters -> parameters.texts(names));
        if (!rows.isEmpty()) {
            transaction.batch(INSERT, rows);
        }
    }

    static Value value(Mark mark) {
        Map<String, Value> entries = new HashMap<>();
        entries.put("id", Value.of(mark.id()));
        entries.put("revision", Value.of(mark.revision()));
        entries.put("rolledOutAt", Value.of(mark.rolledOutAt().toString()));
        entries.put("ofConfiguration", Value.of(mark.isOfConfiguration()));
        entries.put("ofRestart", Value.of(mark.isOfRestart()));
        entries.put("earlier", Value.ofTexts(mark.origin().earlier()));
        entries.put("kind", Value.of(mark.kind().name()));
        entries.put("check", Value.of(mark.failure().check()));
        entries.put("text", Value.of(mark.text()));
        entries.put("hosts", Value.ofTexts(mark.hosts()));
        entries.put(
                "agents",
                Value.ofTexts(
                        mark.failure().agents().stream()
                                .map(each -> each.uuid().toString())
                                .toList()));
        entries.put("foundAt", Value.of(mark.foundAt().toString()));
        entries.put("finding", Value.of(mark.failure().finding()));
        entries.put("waitsFor", Value.of(mark.waitsFor()));
        if (mark.needsOnlyUptime()) {
            entries.put("onlyUptime", Value.of(true));
        }
        mark.end().ifPresent(end -> entries.put("end", value(end)));
        return new Value.Mapping(entries);
    }

    private static Value value(Mark.End end) {
        return new Value.Mapping(
                Map.of(
                        "how", Value.of(end.how().name()),
                        "revision", Value.of(end.revision()),
                        "at", Value.of(end.at().toString()),
                        "by", Value.of(end.by()),
                        "replaced", Value.ofTexts(end.replaced())));
    }

    private static Mark.Trigger trigger(JsonObject stored) {
        if (stored.optionalFlag("ofConfiguration").orElseThrow()) {
            return Mark.Trigger.CONFIGURATION;
        }
        return stored.flag("ofRestart") ? Mark.Trigger.RESTART : Mark.Trigger.VERSION;
    }

    static Mark mark(UUID rollout, String json) {
        JsonObject stored = JsonObject.readStored(json, "a failure of a fleet");
        return new Mark(
                stored.text("id"),
                new Mark.Origin(
                        stored.text("revision"),
                        rollout,
                        Instant.parse(stored.text("rolledOutAt")),
                        trigger(stored),
                        stored.texts("earlier")),
                new Mark.Failure(
                        Mark.Kind.valueOf(stored.text("kind")),
                        stored.text("check"),
                        stored.text("text"),
                        stored.texts("hosts"),
                        stored.texts("agents").stream()
                                .map(each -> new AgentId(UUID.fromString(each)))
                                .toList(),
                        Instant.parse(stored.text("foundAt")),
                        stored.text("finding")),
                new Mark.Missing(
                        stored.text("waitsFor"), stored.optionalFlag("onlyUptime").orElse(false)),
                stored.optionalObject("end").map(FleetMarksPg::end));
    }

    private static Mark.End end(JsonObject stored) {
        return new Mark.End(
                Mark.How.valueOf(stored.text("how")),
                stored.text("revision"),
                Instant.parse(stored.text("at")),
                stored.text("by"),
                stored.texts("replaced"));
    }
}
