package dev.myriarch.myrctl.pipeline;

import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.report.Markdown;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects what a change does to the output of each test, and writes it. Confined to one thread,
 * except that any thread may create an entry.
 */
public final class DataDiffReport {
    /** Fits behind the longest plan or diff in a comment on GitHub, which takes 65,536. */
    private static final int MAX_MARKDOWN_LENGTH = 5_000;

    private static final int MAX_GAPS_BEFORE_DETAILS = 10;
    private static final int MAX_RECORDS_SHOWN = 3;
    private static final int MAX_VALUE_LENGTH = 100;

    private final List<Entry> entries = new ArrayList<>();
    private final Map<String, ChangeCoverage> coverageByFleet = new TreeMap<>();
    private final Map<String, List<ReplayFinding>> maskFindingsByTest = new LinkedHashMap<>();
    private final List<MaskFindings> masks = new ArrayList<>();
    private final SecretRedactor redactor;
    private int compared;

    /** Records are compared as they are, and redacted before they are shown. */
    public DataDiffReport(SecretRedactor redactor) {
        this.redactor = redactor;
    }

    /**
     * The result of one test.
     *
     * @param notes refused input, or why the test was not compared
     * @param coverage by fleet
     * @param masks after the change; they are no difference
     */
    public record Entry(
            String test,
            boolean isCompared,
            List<DataChange> changes,
            List<ReplayFinding> findings,
            List<String> notes,
            Map<String, ChangeCoverage> coverage,
            MaskFindings masks) {}

    public Entry compared(String test, String fleet, Replay before, Replay after) {
        MaskedValues maskedAfter = MaskedValues.of(after);
        MaskedValues masked = MaskedValues.of(before).plus(maskedAfter);
        UnaryOperator<String> hide = text -> masked.redact(text, redactor);
        List<DataChange> changes =
                Stream.concat(
                                before.exporters().keySet().stream(),
                                after.exporters().keySet().stream())
                        .distinct()
                        .sorted()
                        .map(exporter ->
                                DataChange.of(exporter, before.of(exporter), after.of(exporter)))
                        .filter(change -> !change.isEmpty())
                        .map(change -> change.redacted(redactor, masked))
                        .toList();
        List<String> notes =
                after.refusals().stream()
                        .filter(each -> !before.refusals().contains(each))
                        .map(hide)
                        .toList();
        return new Entry(
                test,
                true,
                changes,
                ReplayFindings.of(before, after, redactor, masked),
                notes,
                Map.of(fleet, ChangeCoverage.of(before, after)),
                MaskFindings.check(after, maskedAfter, hide));
    }

    public Entry notCompared(String test, String reason) {
        return new Entry(
                test,
                false,
                List.of(),
                List.of(),
                List.of("not compared: " + redactor.redactMessage(reason)),
                Map.of(),
                MaskFindings.NONE);
    }

    public void add(Entry entry) {
        compared += entry.isCompared() ? 1 : 0;
        entry.coverage().forEach(this::addCoverage);
        maskFindingsByTest.put(entry.test(), entry.masks().ofTest());
        addMasks(entry.masks());
        if (!entry.changes().isEmpty() || !entry.findings().isEmpty() || !entry.notes().isEmpty()) {
            entries.add(entry);
        }
    }

    public void addMasks(MaskFindings findings) {
        masks.add(findings);
    }

    public void addCoverage(String fleet, ChangeCoverage coverage) {
        coverageByFleet.merge(fleet, coverage, ChangeCoverage::plus);
    }

    /** The changed parts that no test shows, a sentence each. They are no difference. */
    public List<String> notCovered() {
        Map<String, List<String>> fleetsByGap = new LinkedHashMap<>();
        coverageByFleet.forEach((fleet, coverage) ->
                coverage.gaps()
                        .forEach(gap ->
                                fleetsByGap
                                        .computeIfAbsent(gap, _ -> new ArrayList<>())
                                        .add(fleet)));
        return fleetsByGap.entrySet().stream()
                .map(each ->
                        "in %s, %s"
                                .formatted(ReplayFindings.firstOf(each.getValue()), each.getKey()))
                .toList();
    }

    private static List<String> findings(Entry entry, boolean areWarnings) {
        return entry.findings().stream()
                .filter(each -> each.isWarning() == areWarnings)
                .map(each ->
                        "%s %s, %s"
                                .formatted(
                                        areWarnings ? "! warning:" : "-",
                                        entry.test(),
                                        each.text()))
                .toList();
    }

    private List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        entries.forEach(each -> warnings.addAll(findings(each, true)));
        maskFindings()
                .forEach(each ->
                        warnings.add(
                                "! warning: "
                                        + (each.test().isEmpty() ? "" : each.test() + ", ")
                                        + each.finding().text()));
        return warnings;
    }

    /**
     * @param test empty for a finding of all tests together
     */
    private record TestFinding(String test, ReplayFinding finding) {}

    private List<TestFinding> maskFindings() {
        List<TestFinding> all = new ArrayList<>();
        maskFindingsByTest.forEach(
                (test, findings) -> findings.forEach(each -> all.add(new TestFinding(test, each))));
        MaskFindings.ofProcessors(masks).forEach(each -> all.add(new TestFinding("", each)));
        return all;
    }

    public boolean differs() {
        return !entries.isEmpty();
    }

    private String summary() {
        long changed = entries.stream().filter(Entry::isCompared).count();
        long failed = entries.size() - changed;
        if (compared + failed == 0) {
            return "no data was compared: there are no pipeline tests";
        }
        int warnings = warnings().size();
        int gaps = notCovered().size();
        return "the data of %d of %s changes%s%s%s"
                .formatted(
                        changed,
                        Plural.of(compared, "pipeline test"),
                        failed == 0 ? "" : "; %d not compared".formatted(failed),
                        warnings == 0 ? "" : "; " + Plural.of(warnings, "warning"),
                        gaps == 0
                                ? ""
                                : "; %s not covered".formatted(Plural.of(gaps, "changed part")));
    }

    public String text(boolean stat) {
        return lines(stat, Integer.MAX_VALUE).map(line -> line + "\n").collect(Collectors.joining())
                + summary()
                + "\n";
    }

    /**
     * @param appendix follows the report, and counts against its length
     */
    public String markdown(String appendix) {
        List<String> lines = lines(false, MAX_GAPS_BEFORE_DETAILS).toList();
        StringBuilder block = new StringBuilder();
        for (int index = 0; index < lines.size(); index++) {
            String line = Ellipsis.inMiddle(lines.get(index), 500).replaceAll("`{3,}", "``");
            if (block.length() + line.length() + appendix.length() > MAX_MARKDOWN_LENGTH) {
                block.append("… and %s\n".formatted(Plural.of(lines.size() - index, "more line")));
                break;
            }
            block.append(line).append('\n');
        }
        return "<!-- myrctl:data -->\n### %s\n%s%s"
                .formatted(
                        summary(),
                        lines.isEmpty()
                                ? ""
                                : "\n" + Markdown.fenced("diff", block.toString()) + "\n",
                        appendix);
    }

    /** The details are last, because a comment is cut at its end. */
    private Stream<String> lines(boolean stat, int maxGaps) {
        List<String> lines = new ArrayList<>(warnings());
        if (!stat) {
            entries.forEach(entry -> lines.addAll(findings(entry, false)));
        }
        List<String> gaps = notCovered().stream().map(each -> "! not covered: " + each).toList();
        gaps.stream().limit(maxGaps).forEach(lines::add);
        for (Entry entry : entries) {
            entry.notes().forEach(note -> lines.add("! %s: %s".formatted(entry.test(), note)));
            for (DataChange change : entry.changes()) {
                lines.add(
                        "%s, %s: %d → %s, %d → %d bytes"
                                .formatted(
                                        entry.test(),
                                        change.exporter(),
                                        change.before().records(),
                                        Plural.of(change.after().records(), "record"),
                                        change.before().bytes(),
                                        change.after().bytes()));
                if (!stat) {
                    records(lines, "- %s dropped: %s", change.dropped());
                    records(lines, "+ %s added: %s", change.added());
                    change.fields().forEach(field -> lines.add(line(field)));
                }
            }
        }
        gaps.stream().skip(maxGaps).forEach(lines::add);
        return lines.stream().map(OutputText::plain);
    }

    private static void records(List<String> lines, String format, List<Value> records) {
        if (!records.isEmpty()) {
            String examples =
                    records.stream()
                            .map(each ->
                                    shown(
                                            Stream.of(each.at("name"), each.at("body"))
                                                    .filter(value -> !(value instanceof Value.Null))
                                                    .findFirst()
                                                    .orElse(each)))
                            .limit(MAX_RECORDS_SHOWN)
                            .collect(Collectors.joining(", "));
            lines.add(
                    format.formatted(
                            Plural.of(records.size(), "record"),
                            examples + (records.size() > MAX_RECORDS_SHOWN ? ", …" : "")));
        }
    }

    private static String line(DataChange.Field field) {
        String what =
                "%s %s in %s: "
                        .formatted(
                                field.name(), field.change(), Plural.of(field.records(), "record"));
        return switch (field.change()) {
            case "added" -> "+ " + what + shown(field.after());
            case "removed" -> "- " + what + shown(field.before());
            default -> "! " + what + shown(field.before()) + " → " + shown(field.after());
        };
    }

    static String shown(Value value) {
        return Ellipsis.inMiddle(Json.write(value), MAX_VALUE_LENGTH);
    }

    /** The tests that differ, for {@code --output json}. */
    public Value toValue() {
        return new Value.Sequence(entries.stream().map(DataDiffReport::toValue).toList());
    }

    /** The findings about masks, for {@code --output json}. */
    public Value masksToValue() {
        return new Value.Sequence(maskFindings().stream().map(DataDiffReport::toValue).toList());
    }

    private static Value toValue(TestFinding found) {
        Map<String, Value> fields = new TreeMap<>(toValue(found.finding()).entriesOrEmpty());
        fields.put("test", Value.of(found.test()));
        return object(fields);
    }

    private static Value toValue(Entry entry) {
        List<Value> exporters = entry.changes().stream().map(DataDiffReport::toValue).toList();
        List<Value> findings = entry.findings().stream().map(DataDiffReport::toValue).toList();
        return object(
                Map.of(
                        "test", Value.of(entry.test()),
                        "compared", Value.of(entry.isCompared()),
                        "notes", Value.ofTexts(entry.notes()),
                        "findings", new Value.Sequence(findings),
                        "exporters", new Value.Sequence(exporters)));
    }

    private static Value toValue(ReplayFinding finding) {
        return object(
                Map.of(
                        "kind", Value.of(finding.kind().text()),
                        "exporter", Value.of(finding.exporter()),
                        "records", Value.of(finding.records()),
                        "message", Value.of(finding.message())));
    }

    private static Value toValue(DataChange change) {
        List<Value> fields =
                change.fields().stream()
                        .map(field ->
                                object(
                                        Map.of(
                                                "name", Value.of(field.name()),
                                                "change", Value.of(field.change()),
                                                "records", Value.of(field.records()),
                                                "before", field.before(),
                                                "after", field.after())))
                        .toList();
        return object(
                Map.of(
                        "exporter", Value.of(change.exporter()),
                        "recordsBefore", Value.of(change.before().records()),
                        "recordsAfter", Value.of(change.after().records()),
                        "bytesBefore", Value.of(change.before().bytes()),
                        "bytesAfter", Value.of(change.after().bytes()),
                        "dropped", new Value.Sequence(change.dropped()),
                        "added", new Value.Sequence(change.added()),
                        "fields", new Value.Sequence(fields)));
    }

    private static Value object(Map<String, Value> fields) {
        return new Value.Mapping(new TreeMap<>(fields));
    }
}
