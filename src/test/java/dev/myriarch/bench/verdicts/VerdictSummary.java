package dev.myriarch.bench.verdicts;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/** The totals of a run of the benchmark, for each group that has a case in it. Pure. */
record VerdictSummary(Map<Case, Outcome> outcomes) {

    /** The fleets of public-contents count no contents, so their faults are expected to pass. */
    boolean hasWrongVerdict() {
        return where((change, each) ->
                        change.group() != Case.Group.PUBLIC_CONTENTS && !isRight(change, each))
                        .count()
                > 0;
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        for (Case.Group group : Case.Group.values()) {
            VerdictSummary members = where((change, _) -> change.group() == group);
            if (members.count() > 0) {
                lines.addAll(members.lines(group));
            }
        }
        return lines;
    }

    private List<String> lines(Case.Group group) {
        List<String> lines = new ArrayList<>();
        VerdictSummary right = where(VerdictSummary::isRight);
        lines.add(
                "%s: %d of %d (%d%%)"
                        .formatted(
                                group.title,
                                right.count(),
                                count(),
                                100 * right.count() / count()));
        if (group == Case.Group.EVERYDAY_BAD) {
            lines.add(
                    "    %d before the merge, %d at the canary"
                            .formatted(
                                    right.where((_, each) ->
                                                    each.status().equals(Outcome.NOT_MERGED))
                                            .count(),
                                    right.where((_, each) -> each.changed().size() == 1).count()));
        }
        VerdictSummary wrong =
                where((change, each) ->
                        change.isGood()
                                && change.isDeclaredByMyrctl()
                                && each.grade(change) == Outcome.Grade.WRONG);
        if (wrong.count() > 0) {
            VerdictSummary advised = wrong.where((_, each) -> each.declaring().corrections() > 0);
            lines.add(
                    "    following the advice once was enough: %d of %d; stopped without advice: %d"
                            .formatted(
                                    advised.where((_, each) ->
                                                    each.declaring().corrections() == 1
                                                            && each.status().equals("completed"))
                                            .count(),
                                    advised.count(),
                                    wrong.count() - advised.count()));
        }
        int invalid = where((change, each) -> each.grade(change) == Outcome.Grade.INVALID).count();
        if (invalid > 0) {
            lines.add("    invalid runs, counted as wrong: " + invalid);
        }
        return lines;
    }

    private static boolean isRight(Case change, Outcome outcome) {
        return outcome.grade(change) == Outcome.Grade.RIGHT;
    }

    private VerdictSummary where(BiPredicate<Case, Outcome> test) {
        return new VerdictSummary(
                outcomes.entrySet().stream()
                        .filter(each -> test.test(each.getKey(), each.getValue()))
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    private int count() {
        return outcomes.size();
    }
}
