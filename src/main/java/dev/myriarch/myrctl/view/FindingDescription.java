package dev.myriarch.myrctl.view;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.output.ByteRates;
import dev.myriarch.myrctl.remote.ResponseFields;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.util.List;
import java.util.OptionalDouble;

/** The hosts, start and measured values of one finding of a rollout's analysis. */
final class FindingDescription {
    private static final double MEBIBYTE = 1 << 20;

    /** These have no series of their own, so the server sends the exported items. */
    private static final List<String> SHOWN_BY_EXPORTS =
            List.of("new_warning", "crash_loop", "reports_stopped", "pipeline_changed");

    private FindingDescription() {}

    static String of(Value rollout, Value finding) {
        DescriptionBuilder out = new DescriptionBuilder(finding);
        List<Value> waves = ResponseFields.list(rollout, "waves");
        int wave = (int) ResponseFields.number(finding, "wave");
        out.field(out.text("code").equals("senders_failing") ? "Senders" : "Hosts", hosts(finding));
        out.field(
                "Since",
                out.text("since").replaceFirst("\\.\\d+Z$", "Z")
                        + DescriptionBuilder.around(" (%s)", Durations.ago(out.text("since"))),
                wave >= waves.size() || out.text("severity").equals("regression")
                        ? ""
                        : "in wave " + ResponseFields.text(waves.get(wave), "name"));
        if (!out.text("unit").isEmpty()) {
            out.field(
                    SHOWN_BY_EXPORTS.contains(out.text("code")) ? "Exported" : "Measured",
                    value(finding, ResponseFields.decimal(finding, "before")) + " before",
                    value(finding, ResponseFields.decimal(finding, "after")) + " with the change",
                    control(finding));
        }
        if (out.text("severity").equals("pause")) {
            out.field("ID", out.text("id"));
        }
        return out.toString();
    }

    /** The {@code hosts} of a finding or of a group of agents, and how many are not named. */
    static String hosts(Value subject) {
        List<String> names = subject.at("hosts").textsOrEmpty();
        long more = ResponseFields.number(subject, "agents") - names.size();
        if (more <= 0) {
            return String.join(", ", names);
        }
        return names.isEmpty()
                ? String.valueOf(more)
                : "%s and %d more".formatted(String.join(", ", names), more);
    }

    /** The control group's mean since the change: one period can fall between two scrapes. */
    private static String control(Value finding) {
        String changedAt = ResponseFields.text(finding, "changedAt");
        Instant from = changedAt.isEmpty() ? Instant.MIN : Instant.parse(changedAt);
        OptionalDouble mean =
                ResponseFields.list(finding, "series").stream()
                        .filter(point -> ResponseFields.at(point, "control").isPresent())
                        .filter(point ->
                                Instant.parse(ResponseFields.text(point, "at")).isAfter(from))
                        .mapToDouble(point -> ResponseFields.decimal(point, "control"))
                        .average();
        String group =
                ResponseFields.text(finding, "code").equals("senders_failing")
                        ? " on other senders"
                        : " on unchanged hosts";
        return mean.isEmpty() ? "" : value(finding, mean.getAsDouble()) + group;
    }

    private static String value(Value finding, double value) {
        return switch (ResponseFields.text(finding, "unit")) {
            case "items_per_second" -> rounded(value) + "/s";
            case "bytes_per_second" -> ByteRates.perDay(value) + " a day";
            case "percent" -> rounded(value) + " %";
            case "queue_size" -> rounded(value) + " queued";
            case "bytes" -> rounded(value / MEBIBYTE) + " MiB";
            case "cores" -> rounded(value) + " cores";
            default -> rounded(value);
        };
    }

    /** To three digits, as in the text of a finding. */
    private static String rounded(double value) {
        return BigDecimal.valueOf(value)
                .round(new MathContext(3))
                .stripTrailingZeros()
                .toPlainString();
    }
}
