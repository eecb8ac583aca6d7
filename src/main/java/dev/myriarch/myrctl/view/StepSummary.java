package dev.myriarch.myrctl.view;

import dev.myriarch.delivery.rollout.graph.StepChange;
import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.report.Markdown;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The changed sources, steps and destinations that a plan, a diff or a pull request comment begins
 * with. Each is listed once, under the fleets that have it. Confined to one command.
 */
public final class StepSummary {
    /** An argument that differs on each host must leave room for the rest. */
    private static final int MAX_CHARACTERS = Markdown.COMMENT_LIMIT / 6;

    private final Map<StepChange, Set<String>> fleets = new LinkedHashMap<>();

    /**
     * @param fleet empty if the command is about one fleet
     */
    public void add(String fleet, List<StepChange> changes) {
        changes.forEach(each -> fleets.computeIfAbsent(each, _ -> new TreeSet<>()).add(fleet));
    }

    /**
     * In the form of a diff; empty if no step changes.
     *
     * @param whole the option or command that shows the generated statements; empty if they follow
     */
    public String text(String whole) {
        return fleets.isEmpty() ? "" : lines(whole) + "\n";
    }

    public String markdown(String whole) {
        return fleets.isEmpty() ? "" : "\n" + Markdown.fenced("diff", lines(whole)) + "\n";
    }

    private String lines(String whole) {
        Map<String, List<StepChange>> groups = new LinkedHashMap<>();
        fleets.forEach((change, names) ->
                groups.computeIfAbsent(title(names), _ -> new ArrayList<>()).add(change));
        StringBuilder out = new StringBuilder();
        int omitted = 0;
        for (Map.Entry<String, List<StepChange>> group : groups.entrySet()) {
            String title = group.getKey();
            for (StepChange change : group.getValue()) {
                String block = title + lines(change);
                if (out.length() + block.length() > MAX_CHARACTERS) {
                    omitted++;
                } else {
                    out.append(block);
                    title = "";
                }
            }
        }
        if (omitted > 0) {
            out.append(
                    "… and %s\n"
                            .formatted(
                                    Plural.of(
                                            omitted,
                                            hasOnlySteps() ? "more changed step" : "more change")));
        }
        String generated = hasOnlySteps() ? "statements" : "configuration";
        return out
                + (whole.isEmpty()
                        ? ""
                        : "(%s shows the generated %s)\n".formatted(whole, generated));
    }

    private boolean hasOnlySteps() {
        return fleets.keySet().stream().allMatch(each -> each.role().isEmpty());
    }

    private String title(Set<String> changed) {
        String subject =
                hasOnlySteps() ? "changed steps" : "changed sources, steps and destinations";
        String names =
                changed.stream().filter(each -> !each.isEmpty()).collect(Collectors.joining(", "));
        return OutputText.plain(
                        names.isEmpty() ? subject + ":" : "%s in %s:".formatted(subject, names))
                + "\n";
    }

    private static String lines(StepChange step) {
        String sign =
                switch (step.kind()) {
                    case ADDED -> "+";
                    case REMOVED -> "-";
                    case CHANGED -> " ";
                };
        boolean isNamed =
                step.previousUse().isPresent() || !step.use().split("@", 2)[0].equals(step.name());
        String list = step.role().map(Reference.Role::field).orElse(step.pipeline());
        List<String> lines = new ArrayList<>();
        lines.add("%s %s: %s".formatted(sign, list, isNamed ? step.name() : step.use()));
        step.previousUse().ifPresent(use -> lines.add("-   use: " + use));
        if (isNamed) {
            lines.add((step.previousUse().isPresent() ? "+" : sign) + "   use: " + step.use());
        }
        for (StepChange.Argument argument : step.arguments()) {
            argument.from()
                    .ifPresent(value -> lines.add("-   %s: %s".formatted(argument.name(), value)));
            argument.to()
                    .ifPresent(value -> lines.add("+   %s: %s".formatted(argument.name(), value)));
        }
        return lines.stream()
                .map(line -> OutputText.plain(line) + "\n")
                .collect(Collectors.joining());
    }
}
