package dev.myriarch.myrctl.view;

import static dev.myriarch.myrctl.view.DescriptionBuilder.around;

import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.platform.gen.view.FleetCommitView;
import dev.myriarch.platform.gen.view.RolloutCountsView;
import dev.myriarch.platform.gen.view.RolloutDeclarationView;
import dev.myriarch.platform.gen.view.RolloutSummaryView;
import dev.myriarch.platform.gen.view.RolloutTargetView;
import dev.myriarch.platform.gen.view.RolloutView;
import dev.myriarch.platform.gen.view.RolloutWaveView;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/** {@code myrctl describe rollout}. */
public final class RolloutDescription {
    private RolloutDescription() {}

    /**
     * @param failed the first targets that failed
     */
    public static String of(RolloutView rollout, List<RolloutTargetView> failed) {
        DescriptionBuilder out = new DescriptionBuilder();
        RolloutVerdict verdict = new RolloutVerdict(rollout);
        out.field("ID", rollout.id());
        out.field("Fleet", rollout.fleetName());
        out.field("Kind", kind(summary(rollout)), rollout.expedited() ? "expedited" : "");
        out.field("Commit", commit(summary(rollout)), around("by %s", rollout.causedBy().author()));
        out.field("From", ShortId.ofHash(rollout.fromRef()));
        out.field("To", ShortId.ofHash(rollout.toRef()), rollout.description());
        out.field("Policy", rollout.policyName());
        String creator =
                rollout.createdByName().isEmpty() ? rollout.createdBy() : rollout.createdByName();
        out.field(
                "Created",
                Durations.ago(rollout.createdAt()),
                around("by %s", creator),
                rollout.requestReason());
        out.field("Finished", Durations.ago(rollout.finishedAt()));
        out.field("Status", Terms.rollout(rollout.status()));
        out.field(
                "Reason",
                rollout.statusReason().equals(rollout.waiting().text()) || isHeldByAnother(rollout)
                        ? ""
                        : verdict.withReferences(rollout.statusReason()));
        rollout.holds().forEach(each -> out.field("Held", each.text()));
        out.field(
                "Agents",
                progress(rollout.counts()) + " done",
                around("%s failed", rollout.counts().failedText()),
                around("%s skipped", rollout.counts().skippedText()),
                around("%s rolled back", rollout.counts().rolledBackText()));
        out.field("Volume", rollout.volume().text());
        out.field("Not checked", rollout.dataFlowNotChecked());
        out.field(
                "Most common error", verdict.withReferences(rollout.failures().mostCommonError()));
        out.field("Waiting", verdict.withReferences(rollout.waiting().text()));
        out.field("Next", rollout.next().answers().isEmpty() ? rollout.waiting().next() : "");
        out.field("Watched for regressions", watch(rollout.analysis().watchedUntil()));
        List<FleetCommitView> commits = rollout.commits();
        out.lines("Commits", commits.size() > 1 ? CommitLines.of(commits) : List.of());
        out.table(
                "Declared effects",
                rollout.declarations(),
                Column.of("KIND", row -> row.kind()),
                Column.of("COMPONENT", row -> row.component()),
                Column.of("SIGNAL", row -> row.signal()),
                Column.of("EFFECT", RolloutDescription::declaredEffect),
                Column.of("FILE", each -> each.file() + ":" + each.lineText()));
        List<RolloutWaveView> waves = rollout.waves();
        out.table(
                "Waves",
                waves,
                Column.of("NAME", row -> row.name()),
                Column.of(
                        "STATUS",
                        row -> row.status(),
                        status -> Terms.wave(status, rollout.status())),
                Column.of("DONE", row -> progress(row.counts())),
                Column.of("FAILED", row -> row.counts().failedText()),
                Column.of("SKIPPED", row -> row.counts().skippedText()),
                Column.of("APPROVED BY", row -> row.approvedByName()));
        out.lines(
                "Checks",
                waves.stream()
                        // The checks of a wave without agents never run, so they are not pending.
                        .filter(wave -> !wave.status().equals("skipped"))
                        .flatMap(wave -> checks(wave).stream())
                        .map(verdict::withReferences)
                        .toList());
        out.table(
                "Failed agents",
                failed,
                Column.of("HOST", row -> row.hostname()),
                Column.of("ID", row -> row.agentId(), ShortId::of),
                Column.of("ERROR", row -> row.lastError(), verdict::withReferences));
        out.table(
                "Newly needed on the hosts",
                rollout.newReferences(),
                Column.of("REFERENCE", row -> row.reference()),
                Column.of("AGENTS", row -> row.agentsText()));
        out.issues(rollout.warnings());
        String lead = verdict.text();
        return lead.isEmpty() ? out.toString() : lead + "\n" + out;
    }

    /** The hold then says in words what the status reason says with a rollout's ID. */
    private static boolean isHeldByAnother(RolloutView rollout) {
        return rollout.startedAt().isEmpty() && !rollout.holds().isEmpty();
    }

    /** The fields that a list of rollouts has too. */
    public static RolloutSummaryView summary(RolloutView rollout) {
        return new RolloutSummaryView(rollout.raw());
    }

    /** Empty once the watch has ended. */
    private static String watch(String until) {
        String left = Durations.until(until);
        return left.isEmpty() || left.equals("0s") ? "" : "another " + left;
    }

    /**
     * {@code revert} and {@code restart} and the host packages are kinds for users, but not in the
     * API.
     */
    public static String kind(RolloutSummaryView rollout) {
        String hostPackage = rollout.hostPackage();
        if (!hostPackage.isEmpty()) {
            return hostPackage;
        }
        String purpose = rollout.purpose();
        return purpose.equals("revert") || purpose.equals("restart") ? purpose : rollout.kind();
    }

    /** The subject and hash of the commit that started a rollout; empty if none did. */
    public static String commit(RolloutSummaryView rollout) {
        return ShortRevision.withSubject(
                ShortId.ofHash(rollout.causedBy().sha()), rollout.causedBy().subject());
    }

    /** Of a rollout or a wave. */
    static String progress(RolloutCountsView counts) {
        return counts.succeeded() + "/" + counts.total();
    }

    private static List<String> checks(RolloutWaveView wave) {
        List<String> lines = new ArrayList<>();
        if (wave.dataFlow().isPresent()) {
            lines.add(check(wave, "data flow", wave.dataFlow().state(), wave.dataFlow().text()));
        }
        wave.checks()
                .forEach(
                        check -> lines.add(check(wave, check.name(), check.state(), check.text())));
        return lines;
    }

    private static String check(RolloutWaveView wave, String name, String state, String text) {
        return "wave %s, %s: %s%s"
                .formatted(wave.name(), name, Terms.words(state), around(": %s", text));
    }

    private static String bound(double factor) {
        return BigDecimal.valueOf(factor).stripTrailingZeros().toPlainString();
    }

    private static String declaredEffect(RolloutDeclarationView declaration) {
        String effect = declaration.effect();
        return switch (effect) {
            case "factor" -> "factor " + declaration.factorText();
            case "between" ->
                    "between %s and %s"
                            .formatted(
                                    bound(declaration.minFactor()), bound(declaration.maxFactor()));
            default -> declaration.mayBeIdle() ? effect + ", may be idle" : effect;
        };
    }
}
