package dev.myriarch.myrctl.view;

import dev.myriarch.lib.base.output.ByteRates;
import dev.myriarch.platform.gen.view.AnalysisFindingView;
import dev.myriarch.platform.gen.view.RolloutView;
import dev.myriarch.platform.gen.view.RolloutWaveView;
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

    static String of(RolloutView rollout, AnalysisFindingView finding) {
        DescriptionBuilder out = new DescriptionBuilder();
        List<RolloutWaveView> waves = rollout.waves();
        int wave = (int) finding.wave();
        out.field(
                finding.code().equals("senders_failing") ? "Senders" : "Hosts",
                hosts(finding.hosts(), finding.agents()));
        out.field(
                "Since",
                finding.since().replaceFirst("\\.\\d+Z$", "Z")
                        + DescriptionBuilder.around(" (%s)", Durations.ago(finding.since())),
                wave >= waves.size() || finding.severity().equals("regression")
                        ? ""
                        : "in wave " + waves.get(wave).name());
        if (!finding.unit().isEmpty()) {
            out.field(
                    SHOWN_BY_EXPORTS.contains(finding.code()) ? "Exported" : "Measured",
                    value(finding, finding.before()) + " before",
                    value(finding, finding.after()) + " with the change",
                    control(finding));
        }
        if (finding.severity().equals("pause")) {
            out.field("ID", finding.id());
        }
        return out.toString();
    }

    /** The named hosts among a number of agents, and how many are not named. */
    static String hosts(List<String> names, long agents) {
        long more = agents - names.size();
        if (more <= 0) {
            return String.join(", ", names);
        }
        return names.isEmpty()
                ? String.valueOf(more)
                : "%s and %d more".formatted(String.join(", ", names), more);
    }

    /** The control group's mean since the change: one period can fall between two scrapes. */
    private static String control(AnalysisFindingView finding) {
        String changedAt = finding.changedAt();
        Instant from = changedAt.isEmpty() ? Instant.MIN : Instant.parse(changedAt);
        OptionalDouble mean =
                finding.series().stream()
                        .filter(point -> point.controlIsPresent())
                        .filter(point -> Instant.parse(point.at()).isAfter(from))
                        .mapToDouble(point -> point.control())
                        .average();
        String group =
                finding.code().equals("senders_failing")
                        ? " on other senders"
                        : " on unchanged hosts";
        return mean.isEmpty() ? "" : value(finding, mean.getAsDouble()) + group;
    }

    private static String value(AnalysisFindingView finding, double value) {
        return switch (finding.unit()) {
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
