package dev.myriarch.myrctl.view;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.ResponseFields;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The verdict of a rollout's analysis as text: each open finding once, what is unproven, which
 * hosts still run the change, and the commands that an operator can run next. Immutable.
 */
public final class RolloutVerdict {
    private static final String NUMBER = "\\d[\\d.]*+";

    /** In these statuses no decision lets the change continue. */
    private static final List<String> GIVEN_UP =
            List.of("failed", "aborted", "rolling_back", "rolled_back", "superseded");

    private static final List<String> UNFINISHED =
            List.of("paused", "failed", "aborted", "rolling_back", "rolled_back");

    private final Value rollout;
    private final List<Value> open;

    public RolloutVerdict(Value rollout) {
        this.rollout = rollout;
        open =
                ResponseFields.list(rollout, "analysis.findings").stream()
                        .filter(each -> !isAccepted(each))
                        .toList();
    }

    private static boolean isAccepted(Value finding) {
        return ResponseFields.at(finding, "acceptedAt").isPresent();
    }

    /** The findings that no operator has accepted, the most severe first. */
    public List<Value> open() {
        return open;
    }

    /** Whether an open finding fails agents, so that no operator can accept it. */
    public boolean hasFailure() {
        return has("fail");
    }

    /** Empty if the rollout has no checks, has not stopped, and has no failed host to name. */
    public String text() {
        return text(open);
    }

    /** For a reader who has already seen the open findings. */
    public String textWithoutFindings() {
        return text(List.of());
    }

    private String text(List<Value> findings) {
        List<String> lines = new ArrayList<>();
        if (ResponseFields.at(rollout, "analysis").isPresent()) {
            lines.add("Verdict: " + headline());
        }
        for (int index = 0; index < findings.size(); index++) {
            lines.add("Finding %d: %s".formatted(index + 1, field(findings.get(index), "text")));
            FindingDescription.of(rollout, findings.get(index))
                    .lines()
                    .forEach(line -> lines.add("  " + line));
        }
        for (Value finding : ResponseFields.list(rollout, "analysis.findings")) {
            if (isAccepted(finding)) {
                String name = field(finding, "acceptedByName");
                lines.add(
                        "Accepted by %s: %s"
                                .formatted(
                                        name.isEmpty() ? field(finding, "acceptedBy") : name,
                                        acceptedText(finding)));
            }
        }
        for (String part : rollout.at("analysis").at("unproven").textsOrEmpty()) {
            if (open.stream().noneMatch(each -> field(each, "text").endsWith(part))) {
                lines.add("Unproven: " + part);
            }
        }
        rollout.at("analysis")
                .at("notChecked")
                .textsOrEmpty()
                .forEach(what -> lines.add("Not checked: " + what));
        ResponseFields.at(rollout, "rolledBackAfterFailure")
                .map(FindingDescription::hosts)
                .ifPresent(hosts -> lines.add("Returned to the previous configuration: " + hosts));
        if (ResponseFields.at(rollout, "stillChanged").isPresent()) {
            lines.add(stillChanged());
        }
        if (RolloutDescription.kind(rollout).equals("secrets")
                && UNFINISHED.contains(field(rollout, "status"))) {
            lines.add(
                    "Hosts installed during this rollout keep its value, also after a rollback: see \"myrctl get host-secrets\"");
        }
        ResponseFields.at(rollout, "droppedByRestarts")
                .map(each ->
                        "Dropped by restarts: %s, on %s"
                                .formatted(field(each, "text"), FindingDescription.hosts(each)))
                .ifPresent(lines::add);
        if (has("regression")) {
            lines.add("Preceded by: " + cause());
        }
        lines.addAll(NextStepText.unlessWaiting(rollout.at("next")));
        return lines.stream()
                .map(line -> OutputText.plain(line) + "\n")
                .collect(Collectors.joining());
    }

    /** An accepted failure is also listed as open, for as long as its hosts count as failed. */
    private String acceptedText(Value accepted) {
        boolean stillFails =
                open.stream()
                        .anyMatch(each ->
                                field(each, "severity").equals("fail")
                                        && field(each, "id").equals(field(accepted, "id")));
        return field(accepted, "text")
                + (stillFails ? "; the finding stays open until the failed hosts are retried" : "");
    }

    /** Equal for two verdicts that differ only in ages and measured values. */
    public List<?> identity() {
        return List.of(
                field(rollout, "analysis.result"),
                findingsIdentity(),
                NextStepText.unlessWaiting(rollout.at("next")),
                field(rollout, "analysis.unproven"),
                rollout.at("analysis").at("notChecked").textsOrEmpty().size(),
                field(rollout, "stillChanged.agents"),
                field(rollout, "droppedByRestarts.text"),
                field(rollout, "rolledBackAfterFailure.agents"));
    }

    /** The part of {@link #identity} that stands for the open findings. */
    public List<String> findingsIdentity() {
        return open.stream().map(each -> field(each, "id") + field(each, "agents")).toList();
    }

    /**
     * Replaces the open findings in another text of the rollout by their numbers. The server stores
     * such a text once and keeps measuring, so the figures in it may differ.
     */
    public String withReferences(String text) {
        String shortened = text;
        for (int index = 0; index < open.size(); index++) {
            String finding = field(open.get(index), "text");
            String pattern =
                    Arrays.stream(finding.split(NUMBER, -1))
                            .map(Pattern::quote)
                            .collect(Collectors.joining(NUMBER));
            // Two findings can differ in a digit alone, so an exact match goes first.
            String reference = "finding " + (index + 1);
            if (shortened.contains(finding)) {
                shortened = finding.isEmpty() ? shortened : shortened.replace(finding, reference);
            } else if (open.stream().filter(each -> field(each, "text").matches(pattern)).count()
                    == 1) {
                shortened = shortened.replaceAll(pattern, Matcher.quoteReplacement(reference));
            }
        }
        return shortened;
    }

    private String headline() {
        if (open.isEmpty()) {
            return field(rollout, "analysis.result") + ", " + field(rollout, "analysis.text");
        }
        String findings = Plural.of(open.size(), "open finding");
        if (has("regression")) {
            return "regression after the rollout completed, " + findings;
        }
        boolean asks = !hasFailure() && !GIVEN_UP.contains(field(rollout, "status"));
        return (asks ? "needs a decision, " : "failed, ") + findings;
    }

    private boolean has(String severity) {
        return open.stream().anyMatch(each -> field(each, "severity").equals(severity));
    }

    private String stillChanged() {
        Value changed = rollout.at("stillChanged");
        // In a revert, "the change" would be read as the one that it undoes.
        boolean isRevert = RolloutDescription.kind(rollout).equals("revert");
        if (!List.of("paused", "failed", "aborted").contains(field(rollout, "status"))) {
            return (isRevert
                            ? "Failed with the earlier revision: "
                            : "Failed, and still running the change: ")
                    + FindingDescription.hosts(changed);
        }
        long failed = ResponseFields.number(changed, "failedAgents");
        return (isRevert ? "Reached by the undo: " : "Still running the change: ")
                + (ResponseFields.number(changed, "agents") == 0
                        ? "no host"
                        : FindingDescription.hosts(changed)
                                + (failed == 0 ? "" : " (%d failed)".formatted(failed)));
    }

    private String cause() {
        String commit = RolloutDescription.commit(rollout);
        if (!commit.isEmpty()) {
            return "commit "
                    + commit
                    + DescriptionBuilder.around(", by %s", field(rollout, "causedBy.author"));
        }
        return "the %s rollout to %s"
                .formatted(
                        RolloutDescription.kind(rollout), ShortId.ofHash(field(rollout, "toRef")));
    }

    private static String field(Value value, String path) {
        return ResponseFields.text(value, path);
    }
}
