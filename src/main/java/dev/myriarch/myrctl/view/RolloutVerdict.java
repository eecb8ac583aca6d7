package dev.myriarch.myrctl.view;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.platform.gen.view.AnalysisFindingView;
import dev.myriarch.platform.gen.view.ChangedHostsView;
import dev.myriarch.platform.gen.view.DroppedByRestartsView;
import dev.myriarch.platform.gen.view.RolledBackHostsView;
import dev.myriarch.platform.gen.view.RolloutView;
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

    private final RolloutView rollout;
    private final String kind;
    private final List<AnalysisFindingView> open;

    public RolloutVerdict(RolloutView rollout) {
        this.rollout = rollout;
        kind = RolloutDescription.kind(RolloutDescription.summary(rollout));
        open =
                rollout.analysis().findings().stream()
                        .filter(each -> !each.acceptedAtIsPresent())
                        .toList();
    }

    /** The findings that no operator has accepted, the most severe first. */
    public List<AnalysisFindingView> open() {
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

    private String text(List<AnalysisFindingView> findings) {
        List<String> lines = new ArrayList<>();
        if (rollout.analysis().isPresent()) {
            lines.add("Verdict: " + headline());
        }
        for (int index = 0; index < findings.size(); index++) {
            lines.add("Finding %d: %s".formatted(index + 1, findings.get(index).text()));
            FindingDescription.of(rollout, findings.get(index))
                    .lines()
                    .forEach(line -> lines.add("  " + line));
        }
        for (AnalysisFindingView finding : rollout.analysis().findings()) {
            if (finding.acceptedAtIsPresent()) {
                String name = finding.acceptedByName();
                lines.add(
                        "Accepted by %s: %s"
                                .formatted(
                                        name.isEmpty() ? finding.acceptedBy() : name,
                                        acceptedText(finding)));
            }
        }
        for (String part : rollout.analysis().unproven()) {
            if (open.stream().noneMatch(each -> each.text().endsWith(part))) {
                lines.add("Unproven: " + part);
            }
        }
        rollout.analysis().notChecked().forEach(what -> lines.add("Not checked: " + what));
        RolledBackHostsView returned = rollout.rolledBackAfterFailure();
        if (returned.isPresent()) {
            lines.add(
                    "Returned to the previous configuration: "
                            + FindingDescription.hosts(returned.hosts(), returned.agents()));
        }
        if (rollout.stillChanged().isPresent()) {
            lines.add(stillChanged());
        }
        if (kind.equals("secrets") && UNFINISHED.contains(rollout.status())) {
            lines.add(
                    "Hosts installed during this rollout keep its value, also after a rollback: see \"myrctl get host-secrets\"");
        }
        DroppedByRestartsView dropped = rollout.droppedByRestarts();
        if (dropped.isPresent()) {
            lines.add(
                    "Dropped by restarts: %s, on %s"
                            .formatted(
                                    dropped.text(),
                                    FindingDescription.hosts(dropped.hosts(), dropped.agents())));
        }
        if (has("regression")) {
            lines.add("Preceded by: " + cause());
        }
        lines.addAll(NextStepText.unlessWaiting(rollout.next()));
        return lines.stream()
                .map(line -> OutputText.plain(line) + "\n")
                .collect(Collectors.joining());
    }

    /** An accepted failure is also listed as open, for as long as its hosts count as failed. */
    private String acceptedText(AnalysisFindingView accepted) {
        boolean stillFails =
                open.stream()
                        .anyMatch(each ->
                                each.severity().equals("fail") && each.id().equals(accepted.id()));
        return accepted.text()
                + (stillFails ? "; the finding stays open until the failed hosts are retried" : "");
    }

    /** Equal for two verdicts that differ only in ages and measured values. */
    public List<?> identity() {
        return List.of(
                rollout.analysis().result(),
                findingsIdentity(),
                NextStepText.unlessWaiting(rollout.next()),
                String.join(", ", rollout.analysis().unproven()),
                rollout.analysis().notChecked().size(),
                rollout.stillChanged().agentsText(),
                rollout.droppedByRestarts().text(),
                rollout.rolledBackAfterFailure().agentsText());
    }

    /** The part of {@link #identity} that stands for the open findings. */
    public List<String> findingsIdentity() {
        return open.stream().map(each -> each.id() + each.agentsText()).toList();
    }

    /**
     * Replaces the open findings in another text of the rollout by their numbers. The server stores
     * such a text once and keeps measuring, so the figures in it may differ.
     */
    public String withReferences(String text) {
        String shortened = text;
        for (int index = 0; index < open.size(); index++) {
            String finding = open.get(index).text();
            String pattern =
                    Arrays.stream(finding.split(NUMBER, -1))
                            .map(Pattern::quote)
                            .collect(Collectors.joining(NUMBER));
            // Two findings can differ in a digit alone, so an exact match goes first.
            String reference = "finding " + (index + 1);
            if (shortened.contains(finding)) {
                shortened = finding.isEmpty() ? shortened : shortened.replace(finding, reference);
            } else if (open.stream().filter(each -> each.text().matches(pattern)).count() == 1) {
                shortened = shortened.replaceAll(pattern, Matcher.quoteReplacement(reference));
            }
        }
        return shortened;
    }

    private String headline() {
        if (open.isEmpty()) {
            return rollout.analysis().result() + ", " + rollout.analysis().text();
        }
        String findings = Plural.of(open.size(), "open finding");
        if (has("regression")) {
            return "regression after the rollout completed, " + findings;
        }
        boolean asks = !hasFailure() && !GIVEN_UP.contains(rollout.status());
        return (asks ? "needs a decision, " : "failed, ") + findings;
    }

    private boolean has(String severity) {
        return open.stream().anyMatch(each -> each.severity().equals(severity));
    }

    private String stillChanged() {
        ChangedHostsView changed = rollout.stillChanged();
        // In a revert, "the change" would be read as the one that it undoes.
        boolean isRevert = kind.equals("revert");
        if (!List.of("paused", "failed", "aborted").contains(rollout.status())) {
            return (isRevert
                            ? "Failed with the earlier revision: "
                            : "Failed, and still running the change: ")
                    + FindingDescription.hosts(changed.hosts(), changed.agents());
        }
        long failed = changed.failedAgents();
        return (isRevert ? "Reached by the undo: " : "Still running the change: ")
                + (changed.agents() == 0
                        ? "no host"
                        : FindingDescription.hosts(changed.hosts(), changed.agents())
                                + (failed == 0 ? "" : " (%d failed)".formatted(failed)));
    }

    private String cause() {
        String commit = RolloutDescription.commit(RolloutDescription.summary(rollout));
        if (!commit.isEmpty()) {
            return "commit "
                    + commit
                    + DescriptionBuilder.around(", by %s", rollout.causedBy().author());
        }
        return "the %s rollout to %s".formatted(kind, ShortId.ofHash(rollout.toRef()));
    }
}
