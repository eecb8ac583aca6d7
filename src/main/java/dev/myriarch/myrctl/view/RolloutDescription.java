package dev.myriarch.myrctl.view;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.remote.ResponseFields;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/** {@code myrctl describe rollout}. */
public final class RolloutDescription {
    private RolloutDescription() {}

    /**
     * @param failed the first targets that failed
     */
    public static String of(Value rollout, List<Value> failed) {
        DescriptionBuilder out = new DescriptionBuilder(rollout);
        RolloutVerdict verdict = new RolloutVerdict(rollout);
        out.field("ID", out.text("id"));
        out.field("Fleet", out.text("fleetName"));
        out.field("Kind", kind(rollout), out.text("expedited").equals("true") ? "expedited" : "");
        out.field("Commit", commit(rollout), out.phrase("by %s", "causedBy.author"));
        out.field("From", ShortId.ofHash(out.text("fromRef")));
        out.field("To", ShortId.ofHash(out.text("toRef")), out.text("description"));
        out.field("Policy", out.text("policyName"));
        String creator = out.text("createdByName").isEmpty() ? "createdBy" : "createdByName";
        out.field(
                "Created",
                Durations.ago(out.text("createdAt")),
                out.phrase("by %s", creator),
                out.text("requestReason"));
        out.field("Finished", Durations.ago(out.text("finishedAt")));
        out.field("Status", Terms.rollout(out.text("status")));
        out.field(
                "Reason",
                out.text("statusReason").equals(out.text("waiting.text"))
                        ? ""
                        : verdict.withReferences(out.text("statusReason")));
        out.field(
                "Agents",
                progress(rollout) + " done",
                out.phrase("%s failed", "counts.failed"),
                out.phrase("%s skipped", "counts.skipped"),
                out.phrase("%s rolled back", "counts.rolledBack"));
        out.field("Volume", out.text("volume.text"));
        out.field("Not checked", out.text("dataFlowNotChecked"));
        out.field(
                "Most common error", verdict.withReferences(out.text("failures.mostCommonError")));
        out.field("Waiting", verdict.withReferences(out.text("waiting.text")));
        out.field("Next", out.list("next.answers").isEmpty() ? out.text("waiting.next") : "");
        out.field("Watched for regressions", watch(out.text("analysis.watchedUntil")));
        List<Value> commits = out.list("commits");
        out.lines("Commits", commits.size() > 1 ? CommitLines.of(commits) : List.of());
        out.table(
                "Declared effects",
                out.list("declarations"),
                Column.of("KIND", "kind"),
                Column.of("COMPONENT", "component"),
                Column.of("SIGNAL", "signal"),
                new Column("EFFECT", RolloutDescription::declaredEffect),
                new Column(
                        "FILE",
                        each ->
                                ResponseFields.text(each, "file")
                                        + ":"
                                        + ResponseFields.text(each, "line")));
        List<Value> waves = out.list("waves");
        out.table(
                "Waves",
                waves,
                Column.of("NAME", "name"),
                Column.of("STATUS", "status", status -> Terms.wave(status, out.text("status"))),
                new Column("DONE", RolloutDescription::progress),
                Column.of("FAILED", "counts.failed"),
                Column.of("SKIPPED", "counts.skipped"),
                Column.of("APPROVED BY", "approvedByName"));
        out.lines(
                "Checks",
                waves.stream()
                        // The checks of a wave without agents never run, so they are not pending.
                        .filter(wave -> !ResponseFields.text(wave, "status").equals("skipped"))
                        .flatMap(wave -> checks(wave).stream())
                        .map(verdict::withReferences)
                        .toList());
        out.table(
                "Failed agents",
                failed,
                Column.of("HOST", "hostname"),
                Column.of("ID", "agentId", ShortId::of),
                Column.of("ERROR", "lastError", verdict::withReferences));
        out.table(
                "Newly needed on the hosts",
                out.list("newReferences"),
                Column.of("REFERENCE", "reference"),
                Column.of("AGENTS", "agents"));
        out.issues("warnings");
        String lead = verdict.text();
        return lead.isEmpty() ? out.toString() : lead + "\n" + out;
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
    public static String kind(Value rollout) {
        String hostPackage = ResponseFields.text(rollout, "hostPackage");
        if (!hostPackage.isEmpty()) {
            return hostPackage;
        }
        String purpose = ResponseFields.text(rollout, "purpose");
        return purpose.equals("revert") || purpose.equals("restart")
                ? purpose
                : ResponseFields.text(rollout, "kind");
    }

    /** The hash and subject of the commit that started a rollout; empty if none did. */
    public static String commit(Value rollout) {
        return (ShortId.ofHash(ResponseFields.text(rollout, "causedBy.sha"))
                        + " "
                        + ResponseFields.text(rollout, "causedBy.subject"))
                .strip();
    }

    /** Of a rollout or a wave. */
    static String progress(Value counted) {
        return ResponseFields.number(counted, "counts.succeeded")
                + "/"
                + ResponseFields.number(counted, "counts.total");
    }

    private static List<String> checks(Value wave) {
        List<String> lines = new ArrayList<>();
        if (ResponseFields.at(wave, "dataFlow").isPresent()) {
            lines.add(check(wave, "data flow", wave.at("dataFlow")));
        }
        ResponseFields.list(wave, "checks")
                .forEach(
                        check -> lines.add(check(wave, ResponseFields.text(check, "name"), check)));
        return lines;
    }

    private static String check(Value wave, String name, Value check) {
        return "wave %s, %s: %s%s"
                .formatted(
                        ResponseFields.text(wave, "name"),
                        name,
                        Terms.words(ResponseFields.text(check, "state")),
                        DescriptionBuilder.around(": %s", ResponseFields.text(check, "text")));
    }

    private static String bound(Value declaration, String field) {
        return BigDecimal.valueOf(ResponseFields.decimal(declaration, field))
                .stripTrailingZeros()
                .toPlainString();
    }

    private static String declaredEffect(Value declaration) {
        String effect = ResponseFields.text(declaration, "effect");
        return switch (effect) {
            case "factor" -> "factor " + ResponseFields.text(declaration, "factor");
            case "between" ->
                    "between %s and %s"
                            .formatted(
                                    bound(declaration, "minFactor"),
                                    bound(declaration, "maxFactor"));
            default ->
                    declaration.at("mayBeIdle").equals(Value.of(true))
                            ? effect + ", may be idle"
                            : effect;
        };
    }
}
