package dev.myriarch.myrctl.repo;

import dev.myriarch.delivery.rollout.graph.StepDiff;
import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.DiffText;
import dev.myriarch.myrctl.report.Markdown;
import dev.myriarch.myrctl.view.StepSummary;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A change of renderings, and the samples that have exactly this one.
 *
 * @param samples names
 * @param steps empty if none changes
 */
record RenderingChange(Kind kind, List<String> samples, Optional<StepDiff> steps) {
    private static final String WHOLE = "myrctl diff --full";
    private static final String MARKDOWN_START = "<!-- myrctl:diff -->\n### ";

    RenderingChange {
        samples = List.copyOf(samples);
    }

    /**
     * @param before fleet, empty for none
     * @param after fleet, empty for none
     * @param hunks unified diff without a header
     */
    record Kind(Optional<String> before, Optional<String> after, String hunks) {
        String fleets() {
            String from = before.orElse("no fleet");
            String to = after.orElse("no fleet");
            return from.equals(to) ? from : from + " → " + to;
        }

        long lines(char sign) {
            return hunks.lines().filter(line -> line.charAt(0) == sign).count();
        }
    }

    private String title() {
        return "%s (%s)".formatted(String.join(", ", samples), kind.fleets());
    }

    private String hunks(boolean isFull) {
        return isFull
                ? kind.hunks()
                : DiffText.shortened(steps.map(StepDiff::foldedDiff).orElse(kind.hunks()), WHOLE);
    }

    private static StepSummary steps(List<RenderingChange> changes) {
        var summary = new StepSummary();
        changes.forEach(each ->
                each.steps.ifPresent(diff -> summary.add(each.kind.fleets(), diff.changes())));
        return summary;
    }

    /** Comes before {@link #text}. */
    static String stepsText(List<RenderingChange> changes, boolean isFull) {
        return steps(changes).text(isFull ? "" : WHOLE);
    }

    /** False if the list of steps shows all of it. */
    private boolean hasLines(boolean isFull) {
        return isFull || steps.filter(diff -> diff.foldedDiff().isEmpty()).isEmpty();
    }

    private String stat() {
        return "+%d -%d".formatted(kind.lines('+'), kind.lines('-'));
    }

    static String text(
            List<RenderingChange> changes, List<String> summary, boolean stat, boolean isFull) {
        StringBuilder out = new StringBuilder();
        for (RenderingChange each : changes) {
            if (stat) {
                out.append("%s %s\n".formatted(each.title(), each.stat()));
            } else if (each.hasLines(isFull)) {
                out.append("--- base: %s\n+++ head: %s\n".formatted(each.title(), each.title()));
                out.append(each.hunks(isFull));
            }
        }
        summary.forEach(line -> out.append(line).append('\n'));
        return out.append(sum(changes)).append('\n').toString();
    }

    private static String sum(List<RenderingChange> changes) {
        int agents = changes.stream().mapToInt(each -> each.samples.size()).sum();
        return changes.isEmpty()
                ? "no sample agent's configuration changes"
                : "%d distinct change%s for %d sample agent%s"
                        .formatted(
                                changes.size(),
                                changes.size() == 1 ? "" : "s",
                                agents,
                                agents == 1 ? "" : "s");
    }

    /** In place of "no change" when there was no configuration to compare. */
    static String nothingCompared(boolean asMarkdown) {
        return (asMarkdown ? MARKDOWN_START : "")
                + "nothing was compared: add a sample agent that a compared fleet selects\n";
    }

    static String markdown(
            List<RenderingChange> changes,
            List<String> summary,
            SampleMasking masking,
            boolean isFull) {
        StringBuilder out = new StringBuilder(MARKDOWN_START);
        out.append(sum(changes))
                .append('\n')
                .append(steps(changes).markdown(isFull ? "" : WHOLE))
                .append(masking.markdown());
        if (!changes.isEmpty()) {
            out.append('\n');
            summary.forEach(line -> out.append("- ").append(line).append('\n'));
        }
        for (int index = 0; index < changes.size(); index++) {
            RenderingChange each = changes.get(index);
            if (!each.hasLines(isFull)) {
                continue;
            }
            String block =
                    "\n<details><summary>%s %s</summary>\n\n%s\n</details>\n"
                            .formatted(
                                    each.title(),
                                    isFull || each.steps.isEmpty()
                                            ? each.stat()
                                            : "besides the steps",
                                    Markdown.fenced("diff", each.hunks(isFull)));
            if (out.length() + block.length() > Markdown.COMMENT_LIMIT) {
                out.append("\n… and %d more.\n".formatted(changes.size() - index));
                break;
            }
            out.append(block);
        }
        return out.toString();
    }

    Value.Mapping toValue() {
        Map<String, Value> fields = new LinkedHashMap<>();
        fields.put("samples", Value.ofTexts(samples));
        fields.put("fleetBefore", kind.before().map(Value::of).orElse(Value.ofNull()));
        fields.put("fleetAfter", kind.after().map(Value::of).orElse(Value.ofNull()));
        fields.put("added", Value.of(kind.lines('+')));
        fields.put("removed", Value.of(kind.lines('-')));
        fields.put("diff", Value.of(kind.hunks()));
        return new Value.Mapping(fields);
    }
}
