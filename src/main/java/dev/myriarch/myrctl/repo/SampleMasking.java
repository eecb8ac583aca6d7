package dev.myriarch.myrctl.repo;

import dev.myriarch.fleet.masking.MaskingChange;
import dev.myriarch.fleet.masking.MaskingDiff;
import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.report.Markdown;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** What a change does to the masking of the sample agents, by fleet. Confined to one diff. */
final class SampleMasking {
    /** The rest of a comment is for the diffs. */
    private static final int MAX_IN_COMMENT = 20;

    private final Map<MaskingChange, Set<String>> fleets = new TreeMap<>();
    private final UnaryOperator<String> redact;

    SampleMasking(UnaryOperator<String> redact) {
        this.redact = redact;
    }

    void add(SampleRendering before, SampleRendering after) {
        if (before.rendered().isPresent() && after.rendered().isPresent()) {
            for (MaskingChange each :
                    MaskingDiff.of(before.rendered().get(), after.rendered().get()).changes()) {
                fleets.computeIfAbsent(each, _ -> new TreeSet<>()).add(after.fleet().orElseThrow());
            }
        }
    }

    /** Losses first. All but the gains are marked as warnings. */
    List<String> lines() {
        return lines("! ", "", UnaryOperator.identity());
    }

    String markdown() {
        List<String> lines = lines("\n> ⚠️ ", "\n", Markdown::escaped);
        StringBuilder out = new StringBuilder();
        lines.stream().limit(MAX_IN_COMMENT).forEach(each -> out.append(each).append('\n'));
        if (lines.size() > MAX_IN_COMMENT) {
            out.append(
                    "\n… and %d more changes of masking.\n"
                            .formatted(lines.size() - MAX_IN_COMMENT));
        }
        return out.toString();
    }

    private List<String> lines(String warning, String gain, UnaryOperator<String> escape) {
        List<String> lines = new ArrayList<>();
        fleets.forEach((change, names) -> {
            String text =
                    "%s: masking %s: %s"
                            .formatted(
                                    String.join(", ", names),
                                    change.kind().text(),
                                    redact.apply(change.text()));
            lines.add(
                    (change.kind() == MaskingChange.Kind.GAINED ? gain : warning)
                            + escape.apply(OutputText.plain(text)));
        });
        return lines;
    }

    List<Value> values() {
        List<Value> values = new ArrayList<>();
        fleets.forEach((change, names) -> {
            Map<String, Value> fields = new LinkedHashMap<>();
            fields.put("kind", Value.of(change.kind().text()));
            fields.put("signal", Value.of(change.signal().text()));
            fields.put("processor", Value.of(change.processor().id()));
            fields.put("message", Value.of(redact.apply(change.text())));
            fields.put("fleets", Value.ofTexts(List.copyOf(names)));
            values.add(new Value.Mapping(fields));
        });
        return values;
    }
}
