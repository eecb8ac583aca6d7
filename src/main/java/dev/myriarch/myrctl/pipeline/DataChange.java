package dev.myriarch.myrctl.pipeline;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.redaction.SecretRedactor;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How the records of one exporter differ between two revisions. */
record DataChange(
        String exporter,
        Size before,
        Size after,
        List<Value> dropped,
        List<Value> added,
        List<Field> fields) {
    /**
     * @param bytes as uncompressed OTLP JSON
     */
    record Size(int records, long bytes) {
        static Size of(RecordSet set) {
            return new Size(
                    set.records().size(),
                    set.requests().stream()
                            .mapToLong(each ->
                                    Json.write(each).getBytes(StandardCharsets.UTF_8).length)
                            .sum());
        }
    }

    /**
     * @param name such as {@code attributes.user.id}
     * @param change "added", "removed" or "changed"
     * @param before of the first such record; null for none
     */
    record Field(String name, String change, int records, Value before, Value after) {}

    static DataChange of(String exporter, RecordSet before, RecordSet after) {
        List<RecordChange> changes = RecordPairing.of(before.records(), after.records());
        return new DataChange(
                exporter,
                Size.of(before),
                Size.of(after),
                sorted(
                        changes.stream()
                                .filter(each -> each.after().isEmpty())
                                .flatMap(each -> each.before().stream())),
                sorted(
                        changes.stream()
                                .filter(each -> each.before().isEmpty())
                                .flatMap(each -> each.after().stream())),
                fields(changes));
    }

    /** The order of concurrent pipelines varies. */
    private static List<Value> sorted(Stream<ReplayRecord> records) {
        return records.map(each -> Map.entry(Json.writeSorted(each.fields()), each.fields()))
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .toList();
    }

    static List<Field> fields(List<RecordChange> changes) {
        Map<String, List<RecordChange.Field>> groups =
                changes.stream()
                        .flatMap(each -> each.fields().stream())
                        .collect(
                                Collectors.groupingBy(
                                        each -> each.name() + " " + each.change(),
                                        TreeMap::new,
                                        Collectors.toList()));
        return groups.values().stream()
                .map(group -> {
                    RecordChange.Field first = group.getFirst();
                    return new Field(
                            first.name(),
                            first.change(),
                            group.size(),
                            first.before().orElse(Value.ofNull()),
                            first.after().orElse(Value.ofNull()));
                })
                .toList();
    }

    /** Without secrets and masked values in the records and fields that a report shows. */
    DataChange redacted(SecretRedactor redactor, MaskedValues masked) {
        return new DataChange(
                exporter,
                before,
                after,
                dropped.stream().map(each -> masked.redact("", each, redactor)).toList(),
                added.stream().map(each -> masked.redact("", each, redactor)).toList(),
                fields.stream()
                        .map(field ->
                                new Field(
                                        masked.redact(field.name(), redactor),
                                        field.change(),
                                        field.records(),
                                        masked.redact(field.name(), field.before(), redactor),
                                        masked.redact(field.name(), field.after(), redactor)))
                        .toList());
    }

    /** Sizes alone do not count: they vary with how the collector batches. */
    boolean isEmpty() {
        return dropped.isEmpty() && added.isEmpty() && fields.isEmpty();
    }
}
