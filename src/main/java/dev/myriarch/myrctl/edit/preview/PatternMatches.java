package dev.myriarch.myrctl.edit.preview;

import dev.myriarch.delivery.edit.draft.PageObject;
import dev.myriarch.fleet.blueprint.TextPattern;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.otlp.OtlpRecords;
import dev.myriarch.myrctl.pipeline.ReplayRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Matches a pattern while the user types it. It uses RE2, as the collector does; a browser's
 * expressions have another syntax and can hang. Pure.
 *
 * @param texts one for each record or line
 */
public record PatternMatches(List<String> texts) {
    private static final int MAX_EXAMPLES = 2;
    private static final int MAX_SHOWN_LENGTH = 400;

    /** In multiples of a pattern's longest text, which takes about a tenth of a second. */
    private static final int MAX_WORK = 4;

    /**
     * @param field as a step or the page names it; a dot is the body
     */
    public static PatternMatches of(Stream<ReplayRecord> records, String field) {
        List<String> names =
                field.equals(".")
                        ? List.of("body")
                        : List.of(
                                "attributes." + field, "body." + field, "resource." + field, field);
        return new PatternMatches(
                records.map(each -> OtlpRecords.leaves(each.fields()))
                        .flatMap(leaves ->
                                names.stream()
                                        .flatMap(name -> Stream.ofNullable(leaves.get(name)))
                                        .limit(1))
                        .map(RecordRows::text)
                        .toList());
    }

    public Value match(String typed) {
        TextPattern pattern;
        try {
            pattern = TextPattern.compile(typed);
        } catch (IllegalArgumentException e) {
            return Value.ofTexts(Map.of("problem", String.valueOf(e.getMessage())));
        }
        List<PageObject> matched = new ArrayList<>();
        List<String> unmatched = new ArrayList<>();
        long remaining = (long) MAX_WORK * pattern.longestText();
        for (String text : texts) {
            if (text.length() <= Math.min(remaining, pattern.longestText())) {
                remaining -= text.length();
                pattern.find(text)
                        .ifPresentOrElse(
                                match -> matched.add(view(text, match)),
                                () -> unmatched.add(shown(text)));
            }
        }
        return new PageObject()
                .with("total", Value.of(texts.size()))
                .with("tested", Value.of(matched.size() + unmatched.size()))
                .with("matched", Value.of(matched.size()))
                .with("examples", matched.stream().limit(MAX_EXAMPLES))
                .with("unmatched", unmatched.stream().distinct().limit(MAX_EXAMPLES).toList())
                .toValue();
    }

    private static PageObject view(String text, TextPattern.Match match) {
        return new PageObject()
                .with("before", shown(text.substring(0, match.start())))
                .with("match", shown(text.substring(match.start(), match.end())))
                .with("after", shown(text.substring(match.end())))
                .with(
                        "groups",
                        match.groups().entrySet().stream()
                                .map(each ->
                                        new PageObject()
                                                .with("name", each.getKey())
                                                .with("value", shown(each.getValue()))));
    }

    private static String shown(String text) {
        return Ellipsis.inMiddle(text, MAX_SHOWN_LENGTH);
    }
}
