package dev.myriarch.delivery.rollout.decision;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.lib.base.Plural;
import java.util.List;
import java.util.stream.Collectors;

/** Formats findings for timelines, notifications and the reason of a pause. */
public final class FindingTexts {
    /** Further findings are only counted; the rollout's analysis has them all. */
    private static final int MAX_LISTED = 10;

    private FindingTexts() {}

    public static String list(List<CheckFinding> findings) {
        int more = findings.size() - MAX_LISTED;
        return findings.stream()
                        .limit(MAX_LISTED)
                        .map(FindingTexts::withHosts)
                        .collect(Collectors.joining("; "))
                + (more > 0 ? "; and " + Plural.of(more, "more finding") : "");
    }

    public static String withHosts(CheckFinding finding) {
        CheckFinding.Extent extent = finding.extent();
        if (extent.hosts().isEmpty()) {
            return finding.text();
        }
        int others = extent.agents() - 1;
        return "%s (on %s%s)"
                .formatted(
                        finding.text(),
                        extent.hosts().getFirst(),
                        others > 0 ? " and " + others + " more" : "");
    }

    /** Such as {@code in wave 1 ("canary"), file_log/app: logs stopped, …}. */
    public static String inWave(Rollout rollout, List<CheckFinding> findings) {
        int wave = findings.stream().mapToInt(each -> each.extent().wave()).min().orElseThrow();
        return "in %s, %s"
                .formatted(
                        Rollout.Wave.label(wave, rollout.waves().get(wave).name()), list(findings));
    }
}
