package dev.myriarch.myrctl.view;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.remote.ResponseFields;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;

/** The hosts, start and measured values of one finding of a rollout's analysis. */
final class FindingDescription {
    private static final double MEBIBYTE = 1 << 20;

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
                    "Measured",
                    value(finding, ResponseFields.decimal(finding, "before")) + " before",
                    value(finding, ResponseFields.decimal(finding, "after")) + " with the change",
                    control(finding));
        }
        if (out.text("severity").equals("pause")) {
            out.field("If intended", NextCommands.accept(rollout, finding));
        }
        return out.toString();
    }

    /** The {@code hosts} of a finding or of {@code stillChanged}, and how many are not named. */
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

    /** The control group in the last period, or in the one before if its reports are later. */
    private static String control(Value finding) {
        return ResponseFields.list(finding, "series").reversed().stream()
                .limit(2)
                .filter(point -> ResponseFields.at(point, "control").isPresent())
                .findFirst()
                .map(point ->
                        value(finding, ResponseFields.decimal(point, "control"))
                                + " on unchanged hosts")
                .orElse("");
    }

    private static String value(Value finding, double value) {
        return switch (ResponseFields.text(finding, "unit")) {
            case "items_per_second" -> rounded(value) + "/s";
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
