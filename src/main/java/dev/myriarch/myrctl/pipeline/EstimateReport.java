package dev.myriarch.myrctl.pipeline;

import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.output.ByteRates;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.pipeline.SavingEstimate.Basis;
import dev.myriarch.myrctl.pipeline.SavingEstimate.Exporter;
import dev.myriarch.myrctl.pipeline.SavingEstimate.Rates;
import dev.myriarch.myrctl.report.Markdown;
import dev.myriarch.myrctl.view.Shares;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the estimates that follow the report of {@code diff --data}; nothing without any. */
public record EstimateReport(List<SavingEstimate> estimates) {
    /** A part of the length that {@link DataDiffReport} has in a comment. */
    private static final int MAX_MARKDOWN_LENGTH = 2_000;

    public boolean isEmpty() {
        return estimates.isEmpty();
    }

    public String text() {
        return estimates.stream()
                .map(each ->
                        lines(each)
                                .map(OutputText::plain)
                                .collect(Collectors.joining("\n", "\n", "\n")))
                .collect(Collectors.joining());
    }

    public String markdown() {
        if (isEmpty()) {
            return "";
        }
        String text = text().substring(1);
        if (text.length() > MAX_MARKDOWN_LENGTH) {
            text = text.substring(0, text.lastIndexOf('\n', MAX_MARKDOWN_LENGTH) + 1) + "…\n";
        }
        return "\n" + Markdown.fenced("text", text) + "\n";
    }

    private static Stream<String> lines(SavingEstimate estimate) {
        List<String> lines = new ArrayList<>();
        estimate.exporters().forEach(each -> lines.add(each.id() + ": " + change(each)));
        if (lines.isEmpty()) {
            lines.add(
                    estimate.isPartial()
                            ? "no estimate, because the sample cannot show all of the change"
                            : "the size of the sample does not change");
        }
        lines.add("basis: " + basis(estimate));
        estimate.notes().forEach(each -> lines.add("note: " + each));
        return Stream.concat(
                Stream.of(
                        "estimate for fleet %s, pipeline %s:"
                                .formatted(estimate.fleet(), estimate.pipeline())),
                lines.stream().map(line -> "  " + line));
    }

    private static String change(Exporter exporter) {
        long before = exporter.before().bytes();
        long after = exporter.after().bytes();
        String verb = after < before ? "saves" : "adds";
        String share = before == 0 ? "" : Shares.percent(Math.abs(before - after), before);
        if (exporter.rates().isEmpty()) {
            return before == 0
                    ? "adds %s of the sample, and got none of it before"
                            .formatted(ByteRates.size((double) after))
                    : "%s about %s of the pipeline's bytes".formatted(verb, share);
        }
        Rates rates = exporter.rates().get();
        return "%s %s %s a day%s"
                .formatted(
                        verb,
                        rates.isUpperLimit() ? "up to" : "about",
                        ByteRates.perDay(Math.abs(rates.before() - rates.after())),
                        before == 0
                                ? ""
                                : ", %s of the pipeline's %s"
                                        .formatted(share, ByteRates.perDay(rates.before())));
    }

    private static String basis(SavingEstimate estimate) {
        Basis basis = estimate.basis();
        boolean hasRates = estimate.exporters().stream().anyMatch(each -> each.rates().isPresent());
        return "%s (%s) from %s (%s), sampled %s the processors; %suncompressed"
                .formatted(
                        Plural.of(basis.sample().records(), "record"),
                        ByteRates.size((double) basis.sample().bytes()),
                        Plural.of(basis.hosts().size(), "host"),
                        Ellipsis.inMiddle(String.join(", ", basis.hosts()), 100),
                        basis.isProcessed() ? "after" : "before",
                        hasRates
                                ? "current rates of %s; "
                                        .formatted(Plural.of(basis.agents(), "agent"))
                                : "");
    }

    public Value toValue() {
        return new Value.Sequence(estimates.stream().map(EstimateReport::toValue).toList());
    }

    private static Value toValue(SavingEstimate estimate) {
        Basis basis = estimate.basis();
        Map<String, Value> fields = new LinkedHashMap<>();
        fields.put("fleet", Value.of(estimate.fleet()));
        fields.put("pipeline", Value.of(estimate.pipeline()));
        fields.put("tests", Value.ofTexts(basis.tests()));
        fields.put("hosts", Value.ofTexts(basis.hosts()));
        fields.put("position", Value.of(basis.isProcessed() ? "after" : "before"));
        fields.put("sampleRecords", Value.of(basis.sample().records()));
        fields.put("sampleBytes", Value.of(basis.sample().bytes()));
        if (basis.agents() > 0) {
            fields.put("agentsReporting", Value.of(basis.agents()));
        }
        fields.put(
                "exporters",
                new Value.Sequence(
                        estimate.exporters().stream().map(EstimateReport::toValue).toList()));
        fields.put("partial", Value.of(estimate.isPartial()));
        fields.put("notes", Value.ofTexts(estimate.notes()));
        return new Value.Mapping(fields);
    }

    private static Value toValue(Exporter exporter) {
        Map<String, Value> fields = new LinkedHashMap<>();
        fields.put("exporter", Value.of(exporter.id()));
        fields.put("sampleBytesBefore", Value.of(exporter.before().bytes()));
        fields.put("sampleBytesAfter", Value.of(exporter.after().bytes()));
        exporter.rates()
                .ifPresent(rates -> {
                    fields.put(
                            "beforeBytesPerDay",
                            Value.of(Math.round(rates.before() * ByteRates.SECONDS_PER_DAY)));
                    fields.put(
                            "afterBytesPerDay",
                            Value.of(Math.round(rates.after() * ByteRates.SECONDS_PER_DAY)));
                    fields.put("upperLimit", Value.of(rates.isUpperLimit()));
                });
        return new Value.Mapping(fields);
    }
}
