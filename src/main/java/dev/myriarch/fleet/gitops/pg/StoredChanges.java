package dev.myriarch.fleet.gitops.pg;

import dev.myriarch.fleet.gitops.model.CommitChange;
import dev.myriarch.fleet.gitops.model.FleetEffects;
import dev.myriarch.fleet.gitops.model.FleetEffects.Part;
import dev.myriarch.fleet.gitops.model.LineEdit;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.json.JsonObject;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * What each commit of a revision changes, as JSON in {@code kv}. Deleted with the revision. The
 * previous release writes and reads only hash, subject, author and objects.
 */
final class StoredChanges {
    private static final String PUT =
            """
            INSERT INTO kv (key, value, updated_at) VALUES ('gitops/changes/' || ?, convert_to(?, 'UTF8'), ?)
            ON CONFLICT (key) DO UPDATE SET value = excluded.value, updated_at = excluded.updated_at
            WHERE ? OR convert_from(kv.value, 'UTF8')::jsonb ->> 'base' <> ?
            """;

    private static final String FIND =
            """
            SELECT revision, convert_from(value, 'UTF8') AS changes
            FROM unnest(?::text[]) AS revision JOIN kv ON key = 'gitops/changes/' || revision
            """;

    private StoredChanges() {}

    static void put(
            Jdbc jdbc, String base, String revision, List<CommitChange> changes, Instant now) {
        Value json =
                new Value.Mapping(
                        Map.of(
                                "base",
                                Value.of(base),
                                "commits",
                                new Value.Sequence(
                                        changes.stream().map(StoredChanges::write).toList())));
        jdbc.update(
                PUT,
                parameters ->
                        parameters
                                .text(revision)
                                .text(StorableJson.write(json))
                                .instant(now)
                                .bool(changes.stream().anyMatch(CommitChange::hasTitle))
                                .text(base));
    }

    private static Value write(CommitChange change) {
        Map<String, Value> fleets = new TreeMap<>();
        change.effects()
                .parts()
                .forEach((fleet, parts) ->
                        fleets.put(fleet, Value.ofTexts(parts.stream().map(Part::name).toList())));
        Map<String, Value> formerNames = new TreeMap<>();
        change.effects()
                .formerNames()
                .forEach((fleet, former) -> formerNames.put(fleet, Value.of(former)));
        Map<String, Value> fields = new TreeMap<>();
        fields.put("sha", Value.of(change.sha()));
        fields.put("subject", Value.of(change.subject()));
        fields.put("author", Value.of(change.author()));
        fields.put("objects", Value.ofTexts(List.copyOf(change.objects())));
        fields.put("fleets", new Value.Mapping(fleets));
        fields.put("formerNames", new Value.Mapping(formerNames));
        fields.put("overwrittenIn", Value.ofTexts(List.copyOf(change.overwrittenIn())));
        change.diff().ifPresent(diff -> fields.put("diff", write(diff)));
        return new Value.Mapping(fields);
    }

    /** Four line numbers for each edit. */
    private static String write(List<LineEdit> edits) {
        return edits.stream()
                .flatMap(each -> Stream.of(each.before(), each.after()))
                .map(lines -> lines.begin() + " " + lines.end())
                .collect(Collectors.joining(" "));
    }

    private static List<LineEdit> edits(String text) {
        return Stream.of(text.split(" ", -1))
                .filter(each -> !each.isEmpty())
                .map(Integer::valueOf)
                .gather(Gatherers.windowFixed(2))
                .map(ends -> new LineEdit.Lines(ends.getFirst(), ends.getLast()))
                .gather(Gatherers.windowFixed(2))
                .map(sides -> new LineEdit(sides.getFirst(), sides.getLast()))
                .toList();
    }

    private static Value write(CommitChange.Diff diff) {
        Map<String, String> edits = new TreeMap<>();
        diff.edits().forEach((file, each) -> edits.put(file, write(each)));
        return new Value.Mapping(
                Map.of(
                        "mainline",
                        Value.of(diff.mainline()),
                        "files",
                        Value.ofTexts(List.copyOf(diff.files())),
                        "leavesPath",
                        Value.of(diff.leavesPath()),
                        "before",
                        Value.of(diff.before()),
                        "after",
                        Value.of(diff.after()),
                        "edits",
                        Value.ofTexts(edits)));
    }

    static Map<String, List<CommitChange>> find(Jdbc jdbc, Collection<String> revisions) {
        return jdbc
                .list(
                        FIND,
                        parameters -> parameters.texts(Set.copyOf(revisions)),
                        row -> Map.entry(row.text("revision"), commits(parse(row.text("changes")))))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    static JsonObject parse(String json) {
        return JsonObject.readStored(json, "the commits of a revision");
    }

    static List<CommitChange> commits(JsonObject stored) {
        return stored.objects("commits").stream()
                .map(each ->
                        new CommitChange(
                                each.text("sha"),
                                each.text("subject"),
                                each.text("author"),
                                Set.copyOf(each.texts("objects")),
                                effects(each),
                                each.optionalObject("diff").map(StoredChanges::diff),
                                each.has("overwrittenIn")
                                        ? Set.copyOf(each.texts("overwrittenIn"))
                                        : Set.of()))
                .toList();
    }

    private static FleetEffects effects(JsonObject commit) {
        if (!commit.has("fleets")) {
            return FleetEffects.ofKeys(commit.texts("objects"), FleetEffects.CONTENT);
        }
        Map<String, Set<Part>> parts = new HashMap<>();
        // A commit to a shared blueprint has the same parts in every fleet.
        Map<Value, Set<Part>> decoded = new HashMap<>();
        commit.object("fleets")
                .entries()
                .forEach((fleet, names) ->
                        parts.put(fleet, decoded.computeIfAbsent(names, StoredChanges::parts)));
        return new FleetEffects(parts, commit.textMap("formerNames"));
    }

    private static Set<Part> parts(Value names) {
        return Arrays.stream(Part.values())
                .filter(part -> names.textsOrEmpty().contains(part.name()))
                .collect(Collectors.toUnmodifiableSet());
    }

    private static CommitChange.Diff diff(JsonObject diff) {
        Map<String, List<LineEdit>> edits = new HashMap<>();
        if (diff.has("edits")) {
            diff.textMap("edits").forEach((file, text) -> edits.put(file, edits(text)));
        }
        return new CommitChange.Diff(
                Math.toIntExact(diff.integer("mainline", 0, Integer.MAX_VALUE)),
                Set.copyOf(diff.texts("files")),
                diff.flag("leavesPath"),
                diff.text("before"),
                diff.text("after"),
                edits);
    }
}
