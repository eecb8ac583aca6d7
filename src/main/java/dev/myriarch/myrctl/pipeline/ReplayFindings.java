package dev.myriarch.myrctl.pipeline;

import dev.myriarch.delivery.rollout.backlog.ExporterConnection;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.myrctl.pipeline.ReplayFinding.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares what each destination gets in two replays of one input. Pure; confined to one
 * destination.
 */
public final class ReplayFindings {
    /** Backends tell hosts, services and spans apart by these. */
    private static final Pattern IDENTITY =
            Pattern.compile(
                    """
                    traceId | spanId | parentSpanId | resource\\.(
                      service\\.(name|namespace|instance\\.id) | (host|container)\\.(name|id)
                    | k8s\\.\\w+\\.(name|uid) | deployment\\.environment(\\.name)? )
                    """,
                    Pattern.COMMENTS);

    private static final Set<String> TIMES = Set.of("time", "startTime", "endTime");
    private static final int MAX_GROUPS_SHOWN = 5;

    private final List<String> exporters;
    private final List<RecordChange> changes;
    private final SecretRedactor redactor;
    private final MaskedValues masked;
    private final List<ReplayFinding> findings = new ArrayList<>();

    private ReplayFindings(
            List<String> exporters,
            List<RecordChange> changes,
            SecretRedactor redactor,
            MaskedValues masked) {
        this.exporters = exporters;
        this.changes = changes;
        this.redactor = redactor;
        this.masked = masked;
    }

    /**
     * The most urgent first.
     *
     * @param masked of both replays
     */
    public static List<ReplayFinding> of(
            Replay before, Replay after, SecretRedactor redactor, MaskedValues masked) {
        MaskingLoss masking = new MaskingLoss(before, after, redactor, masked);
        List<ReplayFinding> all = new ArrayList<>();
        for (List<String> exporters : destinations(before, after)) {
            List<RecordChange> changes =
                    RecordPairing.of(before.records(exporters), after.records(exporters));
            var destination = new ReplayFindings(exporters, changes, redactor, masked);
            destination.findDuplicates(before, after);
            destination.findCollisions();
            destination.findChangedFields();
            destination.findDropped(before, joinedLines(before, after, changes));
            all.addAll(masking.at(exporters, changes));
            all.addAll(destination.findings);
        }
        all.sort(Comparator.comparing(ReplayFinding::kind));
        return all;
    }

    /** Groups the exporters by where they connect; for one in both replays, after the change. */
    static Collection<List<String>> destinations(Replay before, Replay after) {
        Map<String, ExporterConnection> connections = new TreeMap<>();
        for (Replay side : List.of(before, after)) {
            side.exporters()
                    .keySet()
                    .forEach(id -> connections.put(id, ExporterConnection.of(side.config(), id)));
        }
        Map<ExporterConnection, List<String>> groups = new LinkedHashMap<>();
        connections.forEach((id, connection) ->
                groups.computeIfAbsent(connection, _ -> new ArrayList<>()).add(id));
        return groups.values();
    }

    private void add(Kind kind, long records, String message) {
        findings.add(new ReplayFinding(kind, String.join(", ", exporters), (int) records, message));
    }

    private String shown(String name, Value value) {
        return DataDiffReport.shown(masked.redact(name, value, redactor));
    }

    private void findDuplicates(Replay before, Replay after) {
        // The parts of a record that unroll splits all have its ID.
        boolean splits =
                Pipelines.forReplay(after.config()).used("processors").stream()
                        .anyMatch(id -> IsolationRules.type(id).equals("unroll"));
        Predicate<ReplayRecord> hasId = record -> !splits && record.id().isPresent();
        long added = copies(after.records(exporters), hasId);
        for (List<String> destination : destinations(before, before)) {
            added -=
                    copies(
                            before.records(
                                    destination.stream().filter(exporters::contains).toList()),
                            hasId);
        }
        // Without an ID, a duplicate is an added record that repeats a kept one.
        Map<List<Value>, List<ReplayRecord>> kept =
                later(each -> each.before().isPresent())
                        .filter(hasId.negate())
                        .collect(Collectors.groupingBy(ReplayFindings::content));
        added +=
                later(each -> each.before().isEmpty())
                        .filter(hasId.negate())
                        .filter(copy ->
                                kept.getOrDefault(content(copy), List.of()).stream()
                                        .anyMatch(each -> hasSameSender(copy, each)))
                        .count();
        if (added > 0) {
            add(
                    Kind.DUPLICATES,
                    added,
                    "the destination gets %s".formatted(Plural.of(added, "duplicate record")));
        }
    }

    private Stream<ReplayRecord> later(Predicate<RecordChange> wanted) {
        return changes.stream().filter(wanted).flatMap(each -> each.after().stream());
    }

    private static List<Value> content(ReplayRecord record) {
        return record.values("name", "time", "attributes", "value", "spanId", "body");
    }

    /** One path may add resource attributes that the other does not. */
    private static boolean hasSameSender(ReplayRecord one, ReplayRecord other) {
        Map<String, Value> resource = other.fields().at("resource").entriesOrEmpty();
        return one.fields().at("resource").entriesOrEmpty().entrySet().stream()
                .allMatch(each ->
                        resource.getOrDefault(each.getKey(), each.getValue())
                                .equals(each.getValue()));
    }

    /** Beyond the first of each record. */
    private static long copies(List<ReplayRecord> records, Predicate<ReplayRecord> hasId) {
        List<ReplayRecord> numbered = records.stream().filter(hasId).toList();
        return (long) numbered.size() - counts(numbered, ReplayRecord::id).size();
    }

    private static <K> Map<K, Long> counts(
            List<ReplayRecord> records, Function<ReplayRecord, K> key) {
        return records.stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.counting()));
    }

    private static List<Value> series(ReplayRecord point) {
        return point.values("name", "resource", "scope", "attributes");
    }

    /**
     * A series that now has the points of several. An aggregation leaves one point for each time.
     */
    private void findCollisions() {
        Map<List<Value>, List<ReplayRecord>> origins = new LinkedHashMap<>();
        for (RecordChange change : changes) {
            change.after()
                    .filter(each -> each.fields().at("signal").equals(Value.of("metrics")))
                    .ifPresent(point ->
                            change.before()
                                    .ifPresent(
                                            origins.computeIfAbsent(
                                                            series(point), _ -> new ArrayList<>())
                                                    ::add));
        }
        Map<List<Value>, Long> sizes = counts(earlier(_ -> true), ReplayFindings::series);
        origins.values()
                .removeIf(points ->
                        points.size()
                                <= points.stream()
                                        .mapToLong(each -> sizes.getOrDefault(series(each), 0L))
                                        .max()
                                        .orElse(0));
        List<ReplayRecord> points = origins.values().stream().flatMap(List::stream).toList();
        if (!points.isEmpty()) {
            List<String> names =
                    origins.keySet().stream()
                            .map(each -> shown("name", each.getFirst()))
                            .distinct()
                            .sorted()
                            .toList();
            add(
                    Kind.COLLISION,
                    points.size(),
                    "%d metric series become %d without aggregation, so a backend overwrites or rejects points: %s"
                            .formatted(
                                    counts(points, ReplayFindings::series).size(),
                                    origins.size(),
                                    firstOf(names)));
        }
    }

    private List<ReplayRecord> earlier(Predicate<RecordChange> wanted) {
        return changes.stream().filter(wanted).flatMap(each -> each.before().stream()).toList();
    }

    private void findChangedFields() {
        for (DataChange.Field field : DataChange.fields(changes)) {
            boolean isTime = TIMES.contains(field.name());
            if (isTime
                    || (IDENTITY.matcher(field.name()).matches()
                            && !field.change().equals("added"))) {
                var example =
                        new ReplayFinding.Example(
                                shown(field.name(), field.before()),
                                shown(field.name(), field.after()),
                                !(field.before() instanceof Value.Null));
                findings.add(
                        new ReplayFinding(
                                isTime ? Kind.TIMESTAMP : Kind.IDENTITY,
                                String.join(", ", exporters),
                                field.records(),
                                "the %s of %s changes: %s"
                                        .formatted(
                                                isTime ? "timestamp" : "identity",
                                                Plural.of(field.records(), "record"),
                                                field.name()),
                                Optional.of(example)));
            }
        }
    }

    /** The earlier records whose line now arrives only as a part of multiline records. */
    static Set<ReplayRecord.Id> joinedLines(
            Replay before, Replay after, List<RecordChange> changes) {
        Set<Optional<ReplayRecord.Id>> arrived =
                changes.stream()
                        .flatMap(each -> each.after().stream())
                        .map(ReplayRecord::id)
                        .collect(Collectors.toSet());
        Set<String> joined = new HashSet<>();
        Set<String> others = new HashSet<>();
        for (ReplayRecord record : received(after)) {
            List<String> lines =
                    RecordPatterns.text(record.fields().at("body"))
                            .lines()
                            .map(String::strip)
                            .toList();
            (lines.size() > 1 && arrived.contains(record.id()) ? joined : others).addAll(lines);
        }
        joined.removeAll(others);
        return received(before).stream()
                .filter(each ->
                        joined.contains(RecordPatterns.text(each.fields().at("body")).strip()))
                .flatMap(each -> each.id().stream())
                .collect(Collectors.toSet());
    }

    private static List<ReplayRecord> received(Replay replay) {
        return replay.steps().stream()
                .filter(each -> each.section().equals("receivers"))
                .flatMap(each -> each.after().records().stream())
                .toList();
    }

    private void findDropped(Replay before, Set<ReplayRecord.Id> joined) {
        List<ReplayRecord> dropped =
                earlier(each ->
                        each.after().isEmpty()
                                && each.before()
                                        .flatMap(ReplayRecord::id)
                                        .filter(joined::contains)
                                        .isEmpty());
        addDropped("source", dropped, before::sourceOf);
        addDropped("service", dropped, ReplayRecord::service);
    }

    /** The largest share first, so that a quiet source that loses all its records is shown. */
    private void addDropped(
            String dimension, List<ReplayRecord> dropped, Function<ReplayRecord, String> key) {
        Map<String, Long> lost = new TreeMap<>(counts(dropped, key));
        if (lost.keySet().stream().allMatch(String::isEmpty)) {
            return;
        }
        Map<String, Long> all = counts(earlier(_ -> true), key);
        List<String> groups =
                lost.entrySet().stream()
                        .sorted(
                                Comparator.comparingDouble(each ->
                                        (double) all.getOrDefault(each.getKey(), 0L)
                                                / each.getValue()))
                        .map(each ->
                                "%d of %d from %s"
                                        .formatted(
                                                each.getValue(),
                                                all.get(each.getKey()),
                                                each.getKey().isEmpty()
                                                        ? "no " + dimension
                                                        : shown(
                                                                dimension,
                                                                Value.of(each.getKey()))))
                        .toList();
        add(
                Kind.DROPPED,
                dropped.size(),
                "dropped by %s: %s".formatted(dimension, firstOf(groups)));
    }

    static String firstOf(List<String> texts) {
        return firstOf(texts, MAX_GROUPS_SHOWN);
    }

    static String firstOf(List<String> texts, int max) {
        int omitted = texts.size() - max;
        return texts.stream().limit(max).collect(Collectors.joining(", "))
                + (omitted > 0 ? ", and %d more".formatted(omitted) : "");
    }
}
