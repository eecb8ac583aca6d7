package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.declare.PlanDeclarations;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.myrctl.report.Markdown;
import dev.myriarch.myrctl.view.Durations;
import dev.myriarch.myrctl.view.MaskingText;
import dev.myriarch.myrctl.view.PlanDiffs;
import dev.myriarch.myrctl.view.PlanSteps;
import dev.myriarch.myrctl.view.StageText;
import dev.myriarch.myrctl.view.StepSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Formats a plan as text or Markdown: first the warnings about what is lost, then the changes of
 * each fleet.
 */
final class PlanFormatter {
    private static final String LEFT_OUT =
            "\nThe diff is too long for a comment; `myrctl plan` shows it.\n";

    private PlanFormatter() {}

    static boolean isValid(Value plan) {
        return is(plan, "valid");
    }

    /** Whether a valid revision would await a confirmation or an approval. */
    static boolean isHeld(Value plan) {
        return !plain(plan, "confirmation").isEmpty()
                || !ResponseFields.list(plan, "moveApprovals").isEmpty();
    }

    /** For a terminal. */
    static String text(Value plan, PlanDiffs.Detail detail) {
        return steps(plan, detail).text(whole(detail)) + text(shown(plan, detail), detail, true);
    }

    /** As in release 0.6.0: without steps and masking. */
    static String forScripts(Value plan, PlanDiffs.Detail detail) {
        return text(plan, detail, false);
    }

    private static StepSummary steps(Value plan, PlanDiffs.Detail detail) {
        return detail == PlanDiffs.Detail.NONE ? new StepSummary() : PlanSteps.summary(plan);
    }

    private static String whole(PlanDiffs.Detail detail) {
        return detail == PlanDiffs.Detail.FULL ? "" : "myrctl plan --full";
    }

    private static Value shown(Value plan, PlanDiffs.Detail detail) {
        return detail == PlanDiffs.Detail.FULL ? plan : PlanSteps.folded(plan);
    }

    private static String text(Value plan, PlanDiffs.Detail detail, boolean namesMasking) {
        PlanDiffs printer = new PlanDiffs(detail);
        StringBuilder out = new StringBuilder();
        for (String line : warnings(plan, namesMasking)) {
            out.append("! ").append(line).append('\n');
        }
        for (Value fleet : ResponseFields.list(plan, "fleets")) {
            out.append(title(fleet)).append('\n');
            details(fleet, namesMasking)
                    .forEach(line -> out.append("    ").append(line).append('\n'));
            out.append(printer.text(fleet));
        }
        PlanDeclarations.blocks(plan, false).forEach(out::append);
        hostVersions(plan).forEach(line -> out.append(line).append('\n'));
        stages(plan).forEach(line -> out.append(line).append('\n'));
        return out.append(sum(plan)).append('\n').toString();
    }

    /** A comment for a merge request; the first line lets a bot find and replace its own. */
    static String markdown(Value plan, PlanDiffs.Detail detail) {
        PlanDiffs printer = new PlanDiffs(detail);
        StringBuilder out = new StringBuilder("<!-- myrctl:plan -->\n### ");
        out.append(Markdown.escaped(sum(plan))).append('\n');
        out.append(steps(plan, detail).markdown(whole(detail)));
        out.append(
                fitting(
                        warnings(plan, true).stream()
                                .map(line -> "\n> ⚠️ " + Markdown.escaped(line) + "\n")
                                .toList(),
                        Markdown.COMMENT_LIMIT / 3,
                        "warnings"));
        out.append(
                fitting(
                        hostVersions(plan).stream()
                                .map(line -> "\n" + Markdown.escaped(line) + "\n")
                                .toList(),
                        Markdown.COMMENT_LIMIT / 6,
                        "versions"));
        out.append(
                fitting(
                        stages(plan).stream()
                                .map(line -> "\n- " + Markdown.escaped(line) + "\n")
                                .toList(),
                        Markdown.COMMENT_LIMIT / 6,
                        "stages"));
        out.append(
                fitting(
                        PlanDeclarations.blocks(plan, true),
                        Markdown.COMMENT_LIMIT / 6,
                        "declarations"));
        List<Value> fleets = ResponseFields.list(shown(plan, detail), "fleets");
        // Diffs get the room that is left when every fleet is named.
        int room = Markdown.COMMENT_LIMIT - out.length();
        int spare =
                room
                        - fleets.stream()
                                .mapToInt(each -> summary(each).length() + LEFT_OUT.length())
                                .sum();
        List<String> blocks = new ArrayList<>();
        for (Value fleet : fleets) {
            String diffs = printer.markdown(fleet);
            boolean fits = diffs.isEmpty() || diffs.length() <= spare;
            spare -= fits ? diffs.length() : 0;
            blocks.add(summary(fleet) + (fits ? diffs : LEFT_OUT));
        }
        return out.append(fitting(blocks, room, "fleets")).toString();
    }

    /** As many blocks as there is room for, and the number of the others. */
    private static String fitting(List<String> blocks, int room, String what) {
        StringBuilder out = new StringBuilder();
        for (int index = 0; index < blocks.size(); index++) {
            if (out.length() + blocks.get(index).length() > room) {
                return out + "\n… and %d more %s.\n".formatted(blocks.size() - index, what);
            }
            out.append(blocks.get(index));
        }
        return out.toString();
    }

    private static String summary(Value fleet) {
        return details(fleet, true).stream()
                .map(line -> "- " + Markdown.escaped(line) + "\n")
                .collect(
                        Collectors.joining(
                                "", "\n**" + Markdown.escaped(title(fleet)) + "**\n\n", ""));
    }

    private static List<String> warnings(Value plan, boolean namesMasking) {
        List<String> lines = new ArrayList<>();
        for (Value fleet : ResponseFields.list(plan, "fleets")) {
            MaskingText.warnings(masking(fleet, namesMasking))
                    .forEach(each -> lines.add(plain(fleet, "name") + ": " + each));
        }
        ResponseFields.list(plan, "moves").forEach(move -> lines.add(plain(move, "text")));
        for (Value approval : ResponseFields.list(plan, "moveApprovals")) {
            lines.add(
                    "%s: it would wait until an operator of %s approves it"
                            .formatted(plain(approval, "text"), plain(approval, "fleet")));
        }
        ResponseFields.list(plan, "losses").forEach(loss -> lines.add(loss(loss)));
        ResponseFields.list(plan, "fleets").stream()
                .filter(fleet -> ResponseFields.number(fleet, "atOnce") > 0)
                .forEach(fleet -> lines.add(withoutRollout(fleet)));
        for (Value fleet : ResponseFields.list(plan, "fleets")) {
            ResponseFields.list(fleet, "newReferences")
                    .forEach(each -> lines.add(newReference(fleet, each)));
        }
        for (Value pin : ResponseFields.list(plan, "pins")) {
            lines.add(pin(pin));
            long waiting = ResponseFields.number(pin, "waitingAgents");
            if (waiting > 0) {
                lines.add(
                        "%s: %s from another fleet would change only when the pin ends"
                                .formatted(plain(pin, "fleet"), Plural.of(waiting, "agent")));
            }
        }
        ResponseFields.list(plan, "rolloutNotices")
                .forEach(each -> lines.add(plain(each, "fleet") + ": " + plain(each, "text")));
        lines.addAll(PlanDeclarations.warnings(plan));
        String confirmation = plain(plan, "confirmation");
        if (!confirmation.isEmpty()) {
            lines.add(confirmation);
        }
        if (isHeld(plan)) {
            lines.add("while the revision waits, it blocks the commits of all teams");
        }
        withoutSoak(plan).ifPresent(lines::add);
        List<Value> removed = ResponseFields.list(plan, "removed");
        if (!removed.isEmpty()) {
            lines.add(
                    "deleted: "
                            + removed.stream()
                                    .map(OutputText::shown)
                                    .collect(Collectors.joining(", ")));
        }
        for (Value issue : ResponseFields.list(plan, "issues")) {
            if (plain(issue, "severity").equals("info")) {
                // A note would head every merge request as a warning; validate shows it.
                continue;
            }
            long line = ResponseFields.number(issue, "line");
            lines.add(
                    "%s: %s%s: %s"
                            .formatted(
                                    plain(issue, "severity"),
                                    plain(issue, "file"),
                                    line > 0 ? ":" + line : "",
                                    plain(issue, "message")));
        }
        return lines;
    }

    /** For the fleets that have {@code rollout.after}, but need no proof of this change. */
    private static Optional<String> withoutSoak(Value plan) {
        List<String> fleets =
                ResponseFields.list(plan, "stages").stream()
                        .filter(stage ->
                                !plain(stage, "soak").isEmpty()
                                        && ResponseFields.list(stage, "after").isEmpty())
                        .map(stage -> plain(stage, "fleet"))
                        .toList();
        if (fleets.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                ("the change of %s gets no soak: unless it is a revert or has already soaked under the same path,"
                                + " only its own waves test it, even if you copied the value from an earlier stage")
                        .formatted(String.join(", ", fleets)));
    }

    private static List<String> hostVersions(Value plan) {
        List<String> lines = new ArrayList<>();
        for (Value change : ResponseFields.list(plan, "hostVersions")) {
            String from = plain(change, "from");
            lines.add(
                    "%s: %s %s%s, in waves on the hosts that allow it"
                            .formatted(
                                    plain(change, "fleet"),
                                    plain(change, "program"),
                                    from.isEmpty() ? "" : from + " to ",
                                    plain(change, "to")));
        }
        return lines;
    }

    private static List<String> stages(Value plan) {
        return StageText.planned(ResponseFields.list(plan, "stages"));
    }

    private static String pin(Value pin) {
        String fleet = plain(pin, "fleet");
        String revision = ShortRevision.withLabel(plain(pin, "revision"), plain(pin, "label"));
        if (is(pin, "ends")) {
            return "%s is pinned to %s; this revision ends the pin".formatted(fleet, revision);
        }
        List<String> remaining = pin.at("remaining").textsOrEmpty();
        String settings =
                remaining.isEmpty()
                        ? ""
                        : ": this revision still has the reverted "
                                + OutputText.plain(String.join(", ", remaining));
        if (!is(pin, "appliesAgain")) {
            return "%s is pinned to %s and stays pinned%s".formatted(fleet, revision, settings);
        }
        String commit = plain(pin, "undoneCommit");
        return ("%s would be pinned to %s again, so that its hosts do not get what an operator undid%s%s;"
                        + " the fleet then gets no new configuration until you revert or correct that in Git, or unpin the fleet")
                .formatted(
                        fleet,
                        revision,
                        commit.isEmpty()
                                ? ""
                                : " (commit %s)".formatted(ShortRevision.compact(commit)),
                        settings);
    }

    private static String withoutRollout(Value fleet) {
        long agents = ResponseFields.number(fleet, "atOnce");
        return ("%d %s of %s would change without a rollout; with \"joining: waves\" in the fleet's"
                        + " RolloutPolicy, agents that enter it go through its waves")
                .formatted(agents, agents == 1 ? "agent" : "agents", plain(fleet, "name"));
    }

    private static String newReference(Value fleet, Value reference) {
        String advice =
                switch (plain(reference, "hostSecret")) {
                    case "granted" ->
                            "the configuration waits on each host until it has this host secret; a host that comes from another fleet needs \"myrctl agent credential HOST --fleet %s\""
                                    .formatted(plain(fleet, "name"));
                    case "not_granted" ->
                            "the fleet does not get this host secret, so its collectors would not start: add it to the server's hosts.secrets first";
                    default -> "provide it before the rollout";
                };
        return "%s is newly needed on the hosts of %s of %s; %s"
                .formatted(
                        plain(reference, "reference"),
                        agents(reference),
                        plain(fleet, "name"),
                        advice);
    }

    private static String loss(Value loss) {
        String fleet = plain(loss, "fleet");
        return "%s%s %s: %s (%s)"
                .formatted(
                        agents(loss),
                        fleet.isEmpty() ? "" : " of " + fleet,
                        ResponseFields.number(loss, "agents") == 1
                                ? "keeps its configuration"
                                : "keep their configuration",
                        plain(loss, "reason"),
                        ResponseFields.list(loss, "examples").stream()
                                .map(OutputText::shown)
                                .collect(Collectors.joining(", ")));
    }

    private static String title(Value fleet) {
        return "%s: %d of %s"
                .formatted(
                        plain(fleet, "name"),
                        ResponseFields.number(fleet, "changed"),
                        agents(fleet));
    }

    private static List<String> details(Value fleet, boolean namesMasking) {
        List<String> lines = new ArrayList<>();
        long atOnce = ResponseFields.number(fleet, "atOnce");
        if (atOnce > 0) {
            lines.add("at once: " + atOnce);
        }
        List<Value> waves = ResponseFields.list(fleet, "rollout.waves");
        if (!waves.isEmpty()) {
            lines.add(
                    "waves of the policy %s: %s"
                            .formatted(
                                    plain(fleet, "rollout.policy"),
                                    waves.stream()
                                            .map(PlanFormatter::wave)
                                            .collect(Collectors.joining(", "))));
            lines.add(
                    "%s: %s"
                            .formatted(
                                    end(
                                            plain(fleet, "rollout.estimate.earliestEnd"),
                                            plain(fleet, "rollout.estimate.latestEnd")),
                                    plain(fleet, "rollout.estimate.because")));
        }
        String replaces = plain(fleet, "rollout.replaces");
        String follows = plain(fleet, "rollout.follows");
        if (!replaces.isEmpty()) {
            lines.add("ends the rollout " + replaces);
        }
        if (!follows.isEmpty()) {
            lines.add("starts after the rollout " + follows);
        }
        String version = plain(fleet, "version.to");
        if (!version.isEmpty()) {
            lines.add(
                    "version %s for %d, by %s"
                            .formatted(
                                    version,
                                    ResponseFields.number(fleet, "version.agents"),
                                    plain(fleet, "version.executor")));
        }
        lines.addAll(MaskingText.gains(masking(fleet, namesMasking)));
        lines.addAll(pipelineChanges(fleet));
        lines.addAll(restartCosts(fleet));
        return lines;
    }

    private static Value masking(Value fleet, boolean isNamed) {
        return isNamed ? fleet.at("pipelines").at("masking") : Value.ofNull();
    }

    /** Files that are sent again are among the restart costs. */
    private static List<String> pipelineChanges(Value fleet) {
        List<String> lines = new ArrayList<>();
        for (Value change : ResponseFields.list(fleet, "pipelines.changes")) {
            if (!plain(change, "kind").equals("sent_again")) {
                lines.add(
                        "pipelines of %s: %s".formatted(agents(change), plain(change, "message")));
            }
        }
        long omitted = ResponseFields.number(fleet, "pipelines.omittedChanges");
        if (omitted > 0) {
            lines.add("and " + Plural.of(omitted, "more pipeline change"));
        }
        long unchecked = ResponseFields.number(fleet, "pipelines.uncheckedAgents");
        if (unchecked > 0) {
            lines.add("pipelines were not compared for " + Plural.of(unchecked, "agent"));
        }
        return lines;
    }

    private static List<String> restartCosts(Value fleet) {
        List<String> lines = new ArrayList<>();
        for (Value cost : ResponseFields.list(fleet, "restart.costs")) {
            lines.add("restart of %s: %s".formatted(agents(cost), plain(cost, "message")));
        }
        long omitted = ResponseFields.number(fleet, "restart.omittedCosts");
        if (omitted > 0) {
            lines.add("and " + Plural.of(omitted, "more restart cost"));
        }
        long restarts = ResponseFields.number(fleet, "restart.agents");
        long checked = ResponseFields.number(fleet, "restart.checked");
        if (checked < restarts) {
            lines.add(
                    "restart costs were checked for %d of %d agents".formatted(checked, restarts));
        }
        return lines;
    }

    private static String end(String earliest, String latest) {
        if (earliest.isEmpty()) {
            return "finish time unknown";
        }
        return latest.isEmpty()
                ? "takes at least " + Durations.roundedUntil(earliest)
                : "takes %s to %s (if every step runs to its timeout)"
                        .formatted(
                                Durations.roundedUntil(earliest), Durations.roundedUntil(latest));
    }

    private static String wave(Value wave) {
        long offline = ResponseFields.number(wave, "offline");
        return "%s %d%s%s"
                .formatted(
                        plain(wave, "name"),
                        ResponseFields.number(wave, "agents"),
                        offline > 0 ? " (%d offline)".formatted(offline) : "",
                        is(wave, "requireApproval") ? " after an approval" : "");
    }

    private static String sum(Value plan) {
        String name = ShortRevision.of(plain(plan, "revision"));
        return isValid(plan)
                ? "revision %s changes %d of %s"
                        .formatted(name, ResponseFields.number(plan, "changed"), agents(plan))
                : "revision %s is not valid and would not be applied".formatted(name);
    }

    private static String agents(Value value) {
        long agents = ResponseFields.number(value, "agents");
        return agents + (agents == 1 ? " agent" : " agents");
    }

    private static String plain(Value value, String path) {
        return OutputText.plain(ResponseFields.text(value, path));
    }

    private static boolean is(Value value, String path) {
        return ResponseFields.at(value, path).equals(Optional.of(Value.of(true)));
    }
}
