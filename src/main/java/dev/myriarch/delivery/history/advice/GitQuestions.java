package dev.myriarch.delivery.history.advice;

import dev.myriarch.delivery.history.Circumstances.Fact;
import dev.myriarch.delivery.history.CommitStates;
import dev.myriarch.delivery.history.HistoryAction;
import dev.myriarch.delivery.history.HistoryEntry;
import dev.myriarch.delivery.history.HistoryEntry.OwnCommit;
import dev.myriarch.delivery.history.HistoryReader.View;
import dev.myriarch.delivery.history.HistoryReason;
import dev.myriarch.delivery.history.HistoryReason.Code;
import dev.myriarch.delivery.history.advice.NextAnswer.Kind;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.lib.base.output.ShellWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The next step when Git needs a repair: after an undo or a rollback, or while it is blocked. Pure.
 */
final class GitQuestions {

    private static final Map<Fact, String> UNPIN_CONDITIONS =
            Map.of(
                    Fact.REPLACED_BEFORE_UNDO,
                    "the fault is fixed by the later commits",
                    Fact.OTHER_UNDO,
                    "the other undone change is wanted",
                    Fact.ROLLED_BACK_FIX,
                    "the fix that was rolled back is right",
                    Fact.LOST_MASKING,
                    "the change of masking is intended");

    private GitQuestions() {}

    /**
     * The next step for a pin. If hosts have moved into the fleet, it first asks whether they
     * should stay, because ending the pin changes their configuration.
     */
    static NextStep ofPin(Situation at) {
        NextStep step = ofRevertedChange(at);
        if (!at.reason().has(Fact.MOVE_AWAITS_PIN)) {
            return step;
        }
        List<NextAnswer> otherwise =
                step.answers().isEmpty()
                        ? List.of(at.plain(Kind.WAIT, step.text()))
                        : step.answers();
        NextAnswer moveBack =
                at.plain(Kind.FIX, "move them back in Git before the pin ends")
                        .onlyIf("they should not");
        return NextStep.ask(
                "the hosts that moved in change when the pin ends, and myrctl plan shows what they lose, such as masking; should they stay in the fleet?",
                Stream.concat(
                                Stream.of(moveBack),
                                otherwise.stream()
                                        .map(each ->
                                                each.onlyIf(
                                                        each.when().isEmpty()
                                                                ? "they should"
                                                                : "they should, and "
                                                                        + each.when())))
                        .toList());
    }

    /**
     * The next step for a pinned fleet. It offers no unpin while the fix awaits its promotion,
     * because an unpin assigns the promoted revision, which lacks the fix.
     */
    private static NextStep ofRevertedChange(Situation at) {
        CommitStates commits = at.commits();
        List<OwnCommit> inGit = commits.standing(commits.withReason(Code.REVERTED));
        List<OwnCommit> promoted = possibleFixes(at, Code.PINNED);
        List<HistoryEntry> waiting = commits.withReason(Code.PROMOTION);
        if (promoted.isEmpty() && !waiting.isEmpty() && (inGit.isEmpty() || isBlocked(waiting))) {
            return at.stepFor(waiting.getLast().status().reason());
        }
        if (at.reason().has(Fact.FIX_AWAITS_PROMOTION) && !waiting.isEmpty()) {
            return at.stepFor(waiting.getLast().status().reason());
        }
        Optional<String> undone = at.reason().circumstances().undoneCommit();
        return undone.isPresent() ? ofUndo(at, inGit, undone.get()) : ofRevert(at, inGit);
    }

    /** The operator has named the bad commit, and the leader knows whether Git still has it. */
    private static NextStep ofUndo(Situation at, List<OwnCommit> inGit, String undone) {
        List<OwnCommit> bad = inGit.stream().filter(each -> each.sha().startsWith(undone)).toList();
        Optional<NextAnswer> unpin = unpinAfterRepair(at, inGit);
        if (unpin.isPresent()) {
            String otherwise =
                    at.reason().has(Fact.LOST_MASKING)
                            ? "commit a fix that keeps the masking"
                            : "commit a fix, and push";
            return NextStep.of(
                    at.problem(titleOfPin(at.commits(), List.of()), false, List.of()),
                    List.of(unpin.get(), at.plain(Kind.FIX, otherwise).onlyIf("it is not")),
                    _ -> false);
        }
        Optional<NextAnswer> repair =
                at.undoInGit(bad)
                        .filter(_ -> bad.stream().noneMatch(at.commits()::overwritesUnfinished));
        // Only the operator knows whether a commit that keeps a part of the change is the fix.
        List<NextAnswer> answers = laterFixes(at);
        String unfixed = answers.isEmpty() ? "" : "there is no fix yet, and ";
        repair.ifPresent(each -> answers.add(each.onlyIf(unfixed + allBad(bad))));
        if (repair.isEmpty() || !isOwnSingleCommit(at, bad)) {
            answers.add(
                    fix(at, bad, "")
                            .onlyIf(
                                    bad.isEmpty()
                                            ? "the fault is still in Git"
                                            : unfixed + "you can correct the fault"));
        }
        return NextStep.of(
                at.problem(titleOfPin(at.commits(), bad), false, bad),
                answers,
                each -> each.isRepair() && !bad.isEmpty());
    }

    /** Empty unless Git has no setting of the undone commit, and only a question keeps the pin. */
    private static Optional<NextAnswer> unpinAfterRepair(Situation at, List<OwnCommit> inGit) {
        Optional<OwnCommit> newest =
                Stream.concat(possibleFixes(at, Code.PINNED).stream(), inGit.stream()).findFirst();
        return UNPIN_CONDITIONS.entrySet().stream()
                .filter(each -> at.reason().has(each.getKey()))
                .findFirst()
                .flatMap(each ->
                        newest.map(commit ->
                                deliver(at, commit).about(commit).onlyIf(each.getValue())));
    }

    /** After {@code fleet revert}, any of the commits that it took back may be the bad one. */
    private static NextStep ofRevert(Situation at, List<OwnCommit> inGit) {
        List<NextAnswer> answers = laterFixes(at);
        boolean mayBeFixed = !answers.isEmpty();
        if (mayBeFixed && inGit.isEmpty()) {
            answers.add(fix(at, List.of(), "").onlyIf("the fault is still in Git"));
        } else {
            String unfixed = mayBeFixed ? "there is no fix yet, and " : "";
            repairsAfterRevert(at, inGit, mayBeFixed)
                    .forEach(each -> answers.add(each.onlyIf(unfixed + each.when())));
        }
        return NextStep.of(
                at.problem(titleOfPin(at.commits(), inGit), false, inGit),
                answers,
                _ -> !mayBeFixed && inGit.size() == 1);
    }

    private static List<NextAnswer> laterFixes(Situation at) {
        List<NextAnswer> answers = new ArrayList<>();
        ofPinnedFix(at).ifPresent(answers::add);
        awaitFix(at, "wait for its promotion").ifPresent(answers::add);
        return answers;
    }

    /** Any later commit of the fleet may have removed the change from Git, whatever its subject. */
    private static String titleOfPin(CommitStates commits, List<OwnCommit> suspects) {
        if (suspects.isEmpty()) {
            return "fleet %2$s is still pinned after an undo";
        }
        return commits.isLatest(suspects.getFirst())
                ? "%s is undone in fleet %s, but not in Git"
                : "%s is undone in fleet %s, which is still pinned";
    }

    /** How the fleet gets the later commits that its pin holds; empty if there are none. */
    static Optional<NextAnswer> ofPinnedFix(Situation at) {
        List<OwnCommit> later = possibleFixes(at, Code.PINNED);
        return later.stream()
                .findFirst()
                .map(newest ->
                        deliver(at, newest)
                                .about(newest)
                                .onlyIf(Situation.names(later) + " fixes the fault"));
    }

    private static List<NextAnswer> repairsAfterRevert(
            Situation at, List<OwnCommit> inGit, boolean mayBeFixed) {
        Optional<NextAnswer> revert = at.gitRevert(inGit);
        if (!mayBeFixed && revert.isPresent() && isOwnSingleCommit(at, inGit)) {
            return List.of(revert.get());
        }
        List<NextAnswer> answers = new ArrayList<>();
        if (inGit.size() > 1) {
            for (OwnCommit suspect : inGit.reversed()) {
                String condition = "only %s is bad".formatted(suspect.headline());
                revertAlone(at, suspect)
                        .ifPresent(each -> answers.add(each.about(suspect).onlyIf(condition)));
            }
        }
        revert.ifPresent(each -> answers.add(each.onlyIf(allBad(inGit))));
        answers.add(fix(at, inGit, "").onlyIf("you can correct the fault"));
        return List.copyOf(answers);
    }

    private static NextAnswer deliver(Situation at, OwnCommit fix) {
        boolean isRolledBack =
                at.commits()
                        .entryOfCommit(fix.sha())
                        .filter(each -> each.status().reason().has(Fact.ROLLED_BACK))
                        .isPresent();
        return isRolledBack
                ? at.plain(
                        Kind.FIX,
                        "commit another change of the fleet's configuration, because an unpin alone does not repeat the rolled-back rollout of "
                                + fix.label()
                                + "; resume the new rollout if it starts paused")
                : at.onFleet(
                        Kind.UNPIN,
                        "unpin",
                        "unpin fleet %s, which then gets %s".formatted(at.fleet(), fix.label()));
    }

    /**
     * Empty if the {@code git revert} may conflict, would revert other commits or an undo, or would
     * restore a commit that the question does not list.
     */
    private static Optional<NextAnswer> revertAlone(Situation at, OwnCommit commit) {
        CommitStates commits = at.commits();
        return at.reason().circumstances().partialUndos().stream()
                .filter(part ->
                        commits.standing(commits.entryOfRevision(part.revision()).stream().toList())
                                .equals(List.of(commit)))
                .findFirst()
                .filter(_ -> !commits.isUndo(commit) && !commits.overwritesUnfinished(commit))
                .map(part -> at.of(part, Kind.GIT_REVERT));
    }

    /**
     * @param entries those of a rollout that was rolled back or aborted, or that failed on every
     *     host
     */
    static NextStep ofEndedRollout(Situation at, List<HistoryEntry> entries) {
        HistoryReason reason = at.reason();
        List<OwnCommit> inGit = at.commits().standing(entries);
        List<HistoryEntry> waiting = at.commits().withReason(Code.PROMOTION);
        if (!waiting.isEmpty() && ((inGit.isEmpty() && !entries.isEmpty()) || isBlocked(waiting))) {
            return at.stepFor(waiting.getLast().status().reason());
        }
        Optional<NextAnswer> revert = at.gitRevert(inGit);
        boolean isKnownBad =
                reason.cause().detailCode().equals("rolled_back")
                        && !reason.has(Fact.MOVED_HOSTS)
                        && !reason.has(Fact.RETRYABLE_EXPORT);
        String title =
                switch (reason.cause().detailCode()) {
                    case "completed" -> "%s succeeded on no host of fleet %s";
                    case "aborted" -> "%s was aborted in fleet %s";
                    default -> "%s was rolled back in fleet %s";
                };
        ChangeProblem problem =
                at.problem(
                        title + (inGit.isEmpty() ? "" : ", and Git still has it"),
                        reason.cause().detailCode().equals("completed"),
                        inGit);
        if (isKnownBad && waiting.isEmpty() && revert.isPresent() && isOwnSingleCommit(at, inGit)) {
            return NextStep.of(problem, List.of(revert.get()), NextAnswer::isRepair);
        }
        List<NextAnswer> answers = new ArrayList<>();
        if (reason.has(Fact.MOVED_HOSTS)) {
            answers.add(
                    at.plain(
                                    Kind.FIX,
                                    "move them back in Git first; the rollout of any other change of the fleet includes the move")
                            .onlyIf(
                                    "the hosts that moved in are still in the fleet, and should not be"));
        }
        answers.addAll(repairs(at, inGit));
        at.offer(HistoryAction.Kind.REVERT, Kind.REVERT)
                .ifPresent(each ->
                        answers.add(each.onlyIf("the hosts should still lose the undone change")));
        at.offer(HistoryAction.Kind.RETRY, Kind.RETRY)
                .ifPresent(each ->
                        answers.add(each.onlyIf("you have repaired the hosts or the destination")));
        boolean isHeld = !inGit.isEmpty() && !at.view().holdsOf(at.fleet()).isEmpty();
        String then =
                isHeld
                        ? "; if it keeps a held value, resume its rollout"
                        : ", which starts a new rollout";
        answers.add(fix(at, inGit, then).onlyIf("you can correct the fault"));
        if (isHeld && inGit.size() > 1) {
            answers.add(
                    at.plain(
                                    Kind.MANUAL,
                                    "revert that commit in Git, push, and resume the rollout of the others")
                            .onlyIf("only one of the commits is bad"));
        }
        boolean needsRepair = !reason.has(Fact.RETRYABLE_EXPORT) && isRepairClear(at, inGit);
        return NextStep.of(problem, answers, each -> each.isRepair() && needsRepair);
    }

    /**
     * Only the operator knows whether a commit that awaits its promotion is the fix, and which of
     * several commits is bad. The revert of all could take a mask from the fleets that have it.
     */
    static boolean isRepairClear(Situation at, List<OwnCommit> inGit) {
        return inGit.size() <= 1 && possibleFixes(at, Code.PROMOTION).isEmpty();
    }

    /** The ways to end a stopped change in Git: a later commit that waits, or else an undo. */
    static List<NextAnswer> repairs(Situation at, List<OwnCommit> inGit) {
        Optional<NextAnswer> wait = awaitFix(at, "wait for its promotion");
        String unfixed = wait.isPresent() ? "there is no fix yet, and " : "";
        return Stream.concat(
                        wait.stream(),
                        at
                                .undoInGit(inGit)
                                .map(each -> each.onlyIf(unfixed + allBad(inGit)))
                                .stream())
                .toList();
    }

    /**
     * The next step while the server applies no commits. Only the affected fleet is offered the
     * approval of a held change, because that change can delete the fleet.
     */
    static NextStep ofBlockedSync(Situation at) {
        HistoryReason reason = at.reason();
        if (reason.outlook() == HistoryReason.Outlook.NEVER) {
            return NextStep.NOTHING;
        }
        Optional<NextAnswer> revert = at.offer(HistoryAction.Kind.GIT_REVERT, Kind.GIT_REVERT);
        if (reason.has(Fact.OWN_HELD_CHANGE) || reason.has(Fact.AWAITS_MOVE_APPROVAL)) {
            return NextStep.ask(
                    "is the held change of fleet %s intended?".formatted(at.fleet()),
                    List.of(
                            revert.filter(_ -> reason.has(Fact.OWN_HELD_CHANGE))
                                    .orElseGet(() -> at.plain(Kind.FIX, "undo it in Git"))
                                    .onlyIf("it is a mistake"),
                            approval(at).onlyIf("it is intended")));
        }
        NextAnswer owner =
                reason.code() == Code.HELD_BACK
                        ? at.plain(
                                Kind.WAIT,
                                "ask the team that made the held change to decide on it, and wait")
                        : at.plain(
                                Kind.FIX,
                                "fix the invalid file, or ask its team to; myrctl validate shows the error");
        return NextStep.ask(
                "can your commits wait for the owner of that file?",
                Stream.concat(
                                Stream.of(owner.onlyIf("they can")),
                                revert.map(each -> each.onlyIf("they cannot")).stream())
                        .toList());
    }

    private static NextAnswer approval(Situation at) {
        if (!at.reason().has(Fact.AWAITS_MOVE_APPROVAL)) {
            return at.plain(Kind.MANUAL, "have it confirmed or approved on the GitOps page");
        }
        String revision = at.reason().cause().revision();
        return at.answer(
                Kind.MANUAL,
                "run myrctl plan in a checkout of %s to see what the hosts lose, such as masking; then approve"
                        .formatted(ShortRevision.compact(revision)),
                "myrctl gitops approve-moves %s --fleet %s%s"
                        .formatted(revision, ShellWords.quote(at.fleet()), HistoryAction.REASON));
    }

    private static NextAnswer fix(Situation at, List<OwnCommit> commits, String then) {
        // Without the hashes, which a force push may have removed from Git.
        NextAnswer fix =
                at.plain(
                        Kind.FIX,
                        "commit a fix of " + Situation.names(commits, OwnCommit::headline) + then);
        return commits.stream().findFirst().map(fix::about).orElse(fix);
    }

    /**
     * Whether the latest waiting entry is blocked, so that no fix arrives until an operator acts.
     */
    static boolean isBlocked(List<HistoryEntry> waiting) {
        return waiting.getLast().status().reason().outlook() == HistoryReason.Outlook.BLOCKED;
    }

    private static Optional<NextAnswer> awaitFix(Situation at, String text) {
        List<OwnCommit> later = possibleFixes(at, Code.PROMOTION);
        return later.stream()
                .findFirst()
                .map(newest ->
                        at.plain(Kind.WAIT, text)
                                .about(newest)
                                .onlyIf(Situation.names(later) + " fixes the fault"));
    }

    /**
     * The commits that may fix the fault. An entry without commits only moves hosts, so it is no
     * fix.
     */
    private static List<OwnCommit> possibleFixes(Situation at, Code reason) {
        return at.commits()
                .standing(
                        at.commits().withReason(reason).stream()
                                .filter(each -> !each.commits().isEmpty())
                                .toList());
    }

    static String allBad(List<OwnCommit> commits) {
        return commits.size() == 1
                ? commits.getFirst().headline() + " is bad"
                : "all %d commits are bad".formatted(commits.size());
    }

    /**
     * Whether the {@code git revert} takes one commit from only this fleet and its adjacent stages.
     */
    private static boolean isOwnSingleCommit(Situation at, List<OwnCommit> commits) {
        return commits.size() == 1
                && at.reason().action(HistoryAction.Kind.GIT_REVERT).stream()
                        .flatMap(each -> each.fleets().stream())
                        .allMatch(other ->
                                other.equals(at.fleet())
                                        || follows(at.view(), other, at.fleet())
                                        || follows(at.view(), at.fleet(), other));
    }

    private static boolean follows(View view, String fleet, String upstream) {
        return view.fleet(fleet).filter(each -> each.upstreams().contains(upstream)).isPresent();
    }
}
