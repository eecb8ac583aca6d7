package dev.myriarch.fleet.gitops.pg;

import dev.myriarch.fleet.gitops.sync.AgentMoves;
import dev.myriarch.fleet.gitops.sync.FleetLosses.Departures;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.json.JsonObject;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/** The agent moves of a revision, as JSON in {@code kv}. They are deleted with their commit. */
final class StoredMoves {
    private static final String PUT =
            """
            INSERT INTO kv (key, value, updated_at) VALUES ('gitops/moves/' || ?, convert_to(?, 'UTF8'), ?)
            ON CONFLICT (key) DO UPDATE SET value = excluded.value, updated_at = excluded.updated_at
            """;

    private static final String DELETE = "DELETE FROM kv WHERE key = 'gitops/moves/' || ?";

    private static final String FIND =
            "SELECT convert_from(value, 'UTF8') AS moves FROM kv WHERE key = 'gitops/moves/' || ?";

    private StoredMoves() {}

    static void put(Jdbc jdbc, String revision, AgentMoves moves, Instant now) {
        if (moves.equals(AgentMoves.NONE)) {
            jdbc.update(DELETE, parameters -> parameters.text(revision));
            return;
        }
        Value.Mapping json =
                new Value.Mapping(
                        Map.of(
                                "deleted",
                                Value.ofTexts(moves.removals().fleets()),
                                "secondApprovals",
                                Value.ofTexts(moves.removals().secondApprovals()),
                                "departures",
                                new Value.Sequence(
                                        moves.departures().stream()
                                                .map(StoredMoves::write)
                                                .toList()),
                                "approvals",
                                new Value.Sequence(
                                        moves.approvals().stream()
                                                .map(StoredMoves::write)
                                                .toList())));
        jdbc.update(
                PUT,
                parameters ->
                        parameters.text(revision).text(StorableJson.write(json)).instant(now));
    }

    private static Value write(Departures departures) {
        Map<String, Value> takenBy = new TreeMap<>();
        departures.takenBy().forEach((fleet, agents) -> takenBy.put(fleet, Value.of(agents)));
        return new Value.Mapping(
                Map.of(
                        "fleet", Value.of(departures.fleet()),
                        "members", Value.of(departures.members()),
                        "lost", Value.of(departures.lost()),
                        "takenBy", new Value.Mapping(takenBy)));
    }

    private static Value write(AgentMoves.Approval approval) {
        Map<String, String> fields =
                new TreeMap<>(Map.of("fleet", approval.fleet(), "change", approval.change()));
        approval.given()
                .ifPresent(given ->
                        fields.putAll(Map.of("by", given.name(), "at", given.at().toString())));
        return Value.ofTexts(fields);
    }

    static AgentMoves find(Jdbc jdbc, String revision) {
        return jdbc.one(FIND, parameters -> parameters.text(revision), row -> row.text("moves"))
                .map(json -> JsonObject.readStored(json, "the agent moves of a revision"))
                .map(moves ->
                        new AgentMoves(
                                moves.objects("departures").stream()
                                        .map(StoredMoves::departures)
                                        .toList(),
                                moves.objects("approvals").stream()
                                        .map(StoredMoves::approval)
                                        .toList(),
                                removals(moves)))
                .orElse(AgentMoves.NONE);
    }

    /** None for moves that an older release stored, which lack these fields. */
    private static AgentMoves.Removals removals(JsonObject moves) {
        return moves.has("deleted")
                ? new AgentMoves.Removals(moves.texts("deleted"), moves.texts("secondApprovals"))
                : AgentMoves.Removals.NONE;
    }

    private static Departures departures(JsonObject fields) {
        JsonObject counts = fields.object("takenBy");
        Map<String, Long> takenBy = new TreeMap<>();
        counts.entries().keySet().forEach(fleet -> takenBy.put(fleet, count(counts, fleet)));
        return new Departures(
                fields.text("fleet"), count(fields, "members"), count(fields, "lost"), takenBy);
    }

    private static long count(JsonObject fields, String key) {
        return fields.integer(key, 0, Long.MAX_VALUE);
    }

    private static AgentMoves.Approval approval(JsonObject fields) {
        return new AgentMoves.Approval(
                fields.text("fleet"),
                fields.text("change"),
                fields.optionalText("by")
                        .map(name ->
                                new AgentMoves.Approver(name, Instant.parse(fields.text("at")))));
    }
}
