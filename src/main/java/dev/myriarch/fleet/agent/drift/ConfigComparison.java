package dev.myriarch.fleet.agent.drift;

import dev.myriarch.fleet.agent.ConfigProof;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.diff.LineDiff;
import dev.myriarch.lib.redaction.ConfigText;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.List;
import java.util.Optional;

/**
 * Two configurations side by side, with secrets redacted.
 *
 * @param proof the verdict, when an offer is compared with an effective configuration
 * @param changes the first {@link #MAX_CHANGES} changed values, in {@link Mode#EXACT} only
 */
public record ConfigComparison(
        Mode mode,
        Optional<ConfigProof> proof,
        List<Row> rows,
        Counts counts,
        List<Change> changes) {
    /** Of both configurations together. */
    static final int MAX_CHARACTERS = 800_000;

    static final int MAX_ROWS = 40_000;
    static final int MAX_CHANGES = 50;

    public enum Mode {
        /** Rows are marked by the findings of {@link EffectiveConfigComparator}. */
        DRIFT,
        /** Any unequal value is a change. */
        EXACT,
        /** Line by line, because one side is not a YAML mapping. */
        TEXT,
        /** No rows, because a limit is exceeded. */
        TOO_LARGE
    }

    public enum Kind {
        SAME,
        CHANGED,
        REMOVED,
        ADDED,
        /** Only reported, and no drift. */
        EXTRA,
        /** Offered but not reported, and no drift. */
        OMITTED,
        /** Reported as another text that may mean the same. */
        UNCERTAIN
    }

    /** One line of either configuration, or of both. */
    public record Row(Kind kind, Optional<String> from, Optional<String> to) {}

    /** Values, not lines: unequal, only on the first side, only on the second side. */
    public record Counts(int changed, int removed, int added) {
        static final Counts NONE = new Counts(0, 0, 0);
    }

    public record Change(String path, String from, String to) {}

    /**
     * @param offer as it was rendered, with its secrets
     * @param report as it is stored, without secrets
     */
    public static ConfigComparison drift(
            ConfigHash offerHash,
            String offer,
            ConfigHash reportHash,
            String report,
            SecretRedactor redactor) {
        Optional<OfferedConfig> offered = OfferedConfig.of(offer, redactor);
        DriftFindings findings =
                EffectiveConfigComparator.findings(offerHash, offered, reportHash, report);
        return of(redactor.redactConfig(offer), report, Optional.of(findings));
    }

    /** Both texts are without secrets. */
    public static ConfigComparison exact(String from, String to) {
        return of(from, to, Optional.empty());
    }

    private static ConfigComparison of(String from, String to, Optional<DriftFindings> findings) {
        Optional<ConfigProof> proof = findings.map(DriftFindings::proof);
        ConfigComparison tooLarge =
                new ConfigComparison(Mode.TOO_LARGE, proof, List.of(), Counts.NONE, List.of());
        if (from.length() + to.length() > MAX_CHARACTERS
                || OversizedReport.reasonIn(from).isPresent()
                || OversizedReport.reasonIn(to).isPresent()) {
            return tooLarge;
        }
        Optional<Value.Mapping> left = ConfigText.parse(from);
        Optional<Value.Mapping> right = ConfigText.parse(to);
        ConfigComparison comparison =
                left.isPresent() && right.isPresent()
                        ? ConfigTreeAligner.align(left.get(), right.get(), findings)
                        : new ConfigComparison(
                                Mode.TEXT, proof, textRows(from, to), Counts.NONE, List.of());
        return comparison.rows().size() > MAX_ROWS ? tooLarge : comparison;
    }

    private static List<Row> textRows(String from, String to) {
        return LineDiff.lines(from.lines().toList(), to.lines().toList()).stream()
                .map(line -> {
                    Optional<String> text = Optional.of(line.text());
                    return switch (line.sign()) {
                        case '-' -> new Row(Kind.REMOVED, text, Optional.empty());
                        case '+' -> new Row(Kind.ADDED, Optional.empty(), text);
                        default -> new Row(Kind.SAME, text, text);
                    };
                })
                .toList();
    }
}
