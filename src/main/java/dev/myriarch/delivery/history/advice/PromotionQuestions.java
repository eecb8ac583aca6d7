package dev.myriarch.delivery.history.advice;

import dev.myriarch.delivery.history.Circumstances.Fact;
import dev.myriarch.delivery.history.CommitStates;
import dev.myriarch.delivery.history.HistoryAction;
import dev.myriarch.delivery.history.HistoryEntry;
import dev.myriarch.delivery.history.HistoryEntry.OwnCommit;
import dev.myriarch.delivery.history.HistoryReason;
import dev.myriarch.delivery.history.HistoryReason.Code;
import dev.myriarch.delivery.history.RevisionStatus;
import dev.myriarch.delivery.history.advice.NextAnswer.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The next step for a commit that waits for an upstream fleet. Pure. */
final class PromotionQuestions {
    private PromotionQuestions() {}

    static NextStep of(Situation at) {
        return switch (at.reason().cause().detailCode()) {
            case "soaking", "rolling_out" -> ofSoak(at);
            case "no_evidence", "no_agents" ->
                    at.reason().has(Fact.UNCONFIRMABLE) ? ofUnconfirmable(at) : withoutEvidence(at);
            case "failing", "failed", "reverted" ->
                    ofUpstreamRollout(at)
                            .or(() -> ofUpstream(at).map(step -> withHotfix(at, step)))
                            .orElseGet(() -> ofFailure(at));
            default -> NextStep.NOTHING;
        };
    }

    /** A soak needs an operator only if it delays the revert of a change that the hosts have. */
    private static Optional<NextStep> ofDelayedRevert(Situation at) {
        CommitStates commits = at.commits();
        List<HistoryEntry> behindOthers =
                commits.withReason(Code.PROMOTION).stream()
                        .skip(1)
                        .filter(each -> canPromote(each.status().reason()))
                        .toList();
        return commits.standing(behindOthers).stream()
                .filter(commits::undoesCommitInEffect)
                .findFirst()
                .map(revert ->
                        NextStep.ask(
                                "can the revert %s wait for the commits before it?"
                                        .formatted(revert.title()),
                                List.of(
                                        at.plain(Kind.WAIT, "wait for the soak").onlyIf("it can"),
                                        at.onCommit(Kind.PROMOTE, revert).onlyIf("it is urgent"))));
    }

    /** While a later commit is held, no fix that follows it reaches a stopped rollout. */
    static Optional<NextAnswer> ofHeldFix(Situation at) {
        List<HistoryEntry> waiting = at.commits().withReason(Code.PROMOTION);
        if (waiting.isEmpty() || !GitQuestions.isBlocked(waiting)) {
            return Optional.empty();
        }
        return skipWait(
                new Situation(
                        at.view(),
                        at.scope(),
                        at.fleet(),
                        at.commits(),
                        waiting.getLast().status().reason()),
                "a later commit fixes it, and you know that the held commits are fine for this fleet");
    }

    private static NextStep ofSoak(Situation at) {
        return ofDelayedRevert(at)
                .orElseGet(() ->
                        at.reason().cause().detailCode().equals("soaking")
                                ? NextStep.NOTHING
                                : NextStep.waiting(
                                        "wait for the rollout in fleet "
                                                + at.reason().cause().fleet()));
    }

    private static NextStep withoutEvidence(Situation at) {
        String upstream = at.reason().cause().fleet();
        if (at.reason().has(Fact.UPSTREAM_OUTAGE) && at.scope().sees(upstream)) {
            return ofDelayedRevert(at)
                    .orElse(
                            NextStep.waiting(
                                    "wait for the destination of fleet %s to recover"
                                            .formatted(upstream)));
        }
        // A rollout restarts the hosts, which interrupts their reports.
        if (rollingOutUpstream(at).findAny().isPresent()) {
            return NextStep.waiting("wait for the rollout in fleet " + upstream);
        }
        List<NextAnswer> answers = new ArrayList<>();
        answers.add(
                at.plain(
                                Kind.WAIT,
                                "wait; the soak continues when fleet %s has hosts and data for the change"
                                        .formatted(upstream))
                        .onlyIf("it can"));
        at.offer(HistoryAction.Kind.OTHER, Kind.MANUAL)
                .ifPresent(each -> answers.add(each.onlyIf("only its offline hosts prevent that")));
        skipWait(at, "it cannot, and you have checked the change yourself").ifPresent(answers::add);
        return NextStep.ask("can fleet %s still test the change?".formatted(upstream), answers);
    }

    /** The upstream fleet's entries whose rollout continues without an operator. */
    private static Stream<HistoryEntry> rollingOutUpstream(Situation at) {
        String upstream = at.reason().cause().fleet();
        if (!at.scope().sees(upstream)) {
            return Stream.empty();
        }
        return at.view().of(upstream).entries().stream()
                .filter(each -> each.status().reason().code() == Code.ROLLOUT)
                .filter(each ->
                        NextSteps.choose(at.view(), at.scope(), upstream, each.status().reason())
                                        .kind()
                                == NextStep.Kind.WAIT);
    }

    /**
     * Advises waiting while the upstream fleet reverts or retries the revision; otherwise empty.
     */
    private static Optional<NextStep> ofUpstreamRollout(Situation at) {
        HistoryReason.Cause cause = at.reason().cause();
        boolean isReverted = cause.detailCode().equals("reverted");
        if (rollingOutUpstream(at)
                .noneMatch(each ->
                        each.revision().equals(cause.revision())
                                || (isReverted && each.status().reason().has(Fact.REVERT)))) {
            return Optional.empty();
        }
        NextAnswer wait = at.plain(Kind.WAIT, "wait for the rollout in fleet " + cause.fleet());
        return Optional.of(
                NextStep.ask(
                        "can the commits wait for fleet %s?".formatted(cause.fleet()),
                        Stream.concat(Stream.of(wait.onlyIf("they can")), hotfix(at).stream())
                                .toList()));
    }

    private static NextStep ofUnconfirmable(Situation at) {
        List<NextAnswer> answers = new ArrayList<>();
        answers.add(
                at.plain(Kind.FIX, "commit a fix, or undo the change in Git")
                        .onlyIf("it does not"));
        skipWait(at, "it does").ifPresent(answers::add);
        return NextStep.ask(
                "does your backend have the data that you expect from fleet %s?"
                        .formatted(at.reason().cause().fleet()),
                answers);
    }

    /**
     * Reuses the next step of the stopped or failing upstream fleet, so both give the same advice.
     */
    private static Optional<NextStep> ofUpstream(Situation at) {
        String upstream = at.reason().cause().fleet();
        if (!at.scope().sees(upstream) || !at.view().isCurrent(upstream)) {
            return Optional.empty();
        }
        RevisionStatus status = at.view().status(upstream);
        return status.reason()
                .filter(each ->
                        status.state() == HistoryEntry.State.STOPPED || each.code() == Code.PINNED)
                .or(() -> status.running().flatMap(each -> each.status().failure()))
                .map(reason -> NextSteps.choose(at.view(), at.scope(), upstream, reason));
    }

    private static NextStep withHotfix(Situation at, NextStep step) {
        return step.kind() == NextStep.Kind.QUESTION
                ? hotfix(at).map(step::plus).orElse(step)
                : step;
    }

    /**
     * The next step if the upstream fleet has no step to reuse, or the caller cannot see that
     * fleet.
     */
    private static NextStep ofFailure(Situation at) {
        HistoryReason reason = at.reason();
        String upstream = reason.cause().fleet();
        NextAnswer wait = at.plain(Kind.WAIT, "wait for fleet %s to recover".formatted(upstream));
        Optional<HistoryAction> undo =
                reason.action(HistoryAction.Kind.GIT_REVERT)
                        .or(() -> reason.action(HistoryAction.Kind.COMMIT));
        boolean canRecover =
                reason.outlook() == HistoryReason.Outlook.HELD || !at.scope().sees(upstream);
        if (undo.isEmpty() && canRecover) {
            return at.scope().sees(upstream)
                            && reason.cause().detailCode().equals("failing")
                            && rollingOutUpstream(at).findAny().isEmpty()
                    ? ofUnexplainedFailure(at, wait)
                    : NextStep.only(wait);
        }
        List<OwnCommit> suspects =
                at.commits()
                        .standing(
                                undo
                                        .flatMap(each ->
                                                at.commits().entryOfRevision(each.revision()))
                                        .stream()
                                        .toList());
        List<NextAnswer> answers = new ArrayList<>();
        if (canRecover) {
            answers.add(wait.onlyIf("the fault has another cause, such as an outage"));
        }
        at.gitRevert(suspects)
                .ifPresent(each -> answers.add(each.onlyIf(GitQuestions.allBad(suspects))));
        List<OwnCommit> others = otherSuspects(at, suspects);
        NextAnswer fix =
                others.isEmpty()
                        ? at.plain(Kind.FIX, "commit a fix for both fleets")
                                .onlyIf("you can correct the fault")
                        : at.plain(
                                        Kind.FIX,
                                        "commit a fix for both fleets, or undo the bad commit in Git")
                                .onlyIf("another commit is bad, or you can correct the fault");
        answers.add(suspects.stream().findFirst().map(fix::about).orElse(fix));
        hotfix(at)
                .or(() -> skipWait(at, "you know that the waiting commits are fine for this fleet"))
                .ifPresent(answers::add);
        String alternative =
                others.isEmpty()
                        ? ""
                        : ", or another waiting commit (%s)".formatted(Situation.names(others));
        return NextStep.ask(
                "is %s bad%s?".formatted(Situation.names(suspects), alternative), answers);
    }

    /**
     * Asks why the upstream fleet is failing. No check blames a commit for hosts that failed before
     * it, but the commit can still be what keeps them failing.
     */
    private static NextStep ofUnexplainedFailure(Situation at, NextAnswer wait) {
        String fix = "commit a fix, or undo the bad commit in Git";
        return NextStep.ask(
                "why is fleet %s failing?".formatted(at.reason().cause().fleet()),
                List.of(
                        wait.onlyIf("the cause is an outage or a host"),
                        at.plain(Kind.FIX, fix).onlyIf("the cause is its configuration")));
    }

    /**
     * The other waiting commits that may have caused the upstream failure; a stage names only one
     * revision. Commits that are offered as a hotfix are left out: they need no further soak.
     */
    private static List<OwnCommit> otherSuspects(Situation at, List<OwnCommit> named) {
        String revision = at.reason().cause().revision();
        List<HistoryEntry> held =
                at.commits().withReason(Code.PROMOTION).stream()
                        .filter(each -> each.status().reason().cause().revision().equals(revision))
                        .filter(each ->
                                each.status().reason().action(HistoryAction.Kind.HOTFIX).isEmpty())
                        .toList();
        return at.commits().standing(held).stream()
                .filter(each -> !named.contains(each) && !at.commits().isUndo(each))
                .toList();
    }

    /**
     * Offers to skip the wait. If that would also promote a failed commit, it offers only {@code
     * fleet promote}, and the operator must check that a later commit fixes the failure.
     */
    private static Optional<NextAnswer> skipWait(Situation at, String condition) {
        if (!at.reason().has(Fact.CARRIES_FAILURE)) {
            return promote(at, HistoryAction.Kind.PROMOTE)
                    .or(() -> at.offer(HistoryAction.Kind.PROMOTE, Kind.MANUAL))
                    .map(each -> each.onlyIf(condition));
        }
        return at.offer(HistoryAction.Kind.PROMOTE, Kind.MANUAL)
                .map(each ->
                        each.onlyIf(
                                condition
                                        + ", and --dry-run shows that each failed commit is fixed"));
    }

    private static Optional<NextAnswer> hotfix(Situation at) {
        return promote(at, HistoryAction.Kind.HOTFIX)
                .map(each ->
                        each.onlyIf(
                                each.arguments().commit().orElseThrow().headline() + " is urgent"));
    }

    /**
     * Whether {@code commit promote} would work. It never promotes another commit that has failed,
     * so behind such a commit it works only as a hotfix.
     */
    private static boolean canPromote(HistoryReason reason) {
        return !reason.has(Fact.PART_OF_LATER_REVISION)
                && (!reason.has(Fact.CARRIES_FAILURE)
                        || reason.action(HistoryAction.Kind.HOTFIX).isPresent());
    }

    private static Optional<NextAnswer> promote(Situation at, HistoryAction.Kind operation) {
        return at.reason()
                .action(operation)
                .flatMap(each -> at.commits().entryOfRevision(each.revision()))

                // The fleet may already have the commit as a hotfix.
                .filter(entry -> entry.status().reason().code() == Code.PROMOTION)
                .filter(entry -> !entry.status().reason().has(Fact.PART_OF_LATER_REVISION))
                // An entry has no own commit if it is a shared edit that the fleet overrides.
                .flatMap(entry -> entry.commits().stream().findFirst())
                .map(commit -> at.onCommit(Kind.PROMOTE, commit));
    }
}
