package dev.myriarch.delivery.history.advice;

import dev.myriarch.delivery.history.Circumstances.Fact;
import dev.myriarch.delivery.history.CommitStates;
import dev.myriarch.delivery.history.HistoryAction;
import dev.myriarch.delivery.history.HistoryEntry;
import dev.myriarch.delivery.history.HistoryEntry.OwnCommit;
import dev.myriarch.delivery.history.HistoryReason;
import dev.myriarch.delivery.history.HistoryReason.Code;
import dev.myriarch.delivery.history.HoldStatus;
import dev.myriarch.delivery.history.HostFault.Evidence;
import dev.myriarch.delivery.history.advice.NextAnswer.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The next step for a rollout, and for a failure that is open after it. Immutable. */
final class RolloutQuestions {
    private static final int MAX_UNDOS = 5;

    private final Situation at;
    private final HistoryReason reason;
    private final Evidence evidence;

    /** Whether the rollout has ended, so that it cannot be rolled back. */
    private final boolean isOver;

    private final List<HistoryEntry> entries;

    /** The commits that may be at fault, the newest first. */
    private final List<OwnCommit> suspects;

    /** The suspects without those that came after the first failure, which is still open. */
    private final List<OwnCommit> blamed;

    RolloutQuestions(Situation at) {
        this.at = at;
        reason = at.reason();
        evidence = at.fault().evidence();
        isOver = reason.code() == Code.REGRESSION;
        boolean isFromGit = reason.has(Fact.CONFIGURATION) || reason.has(Fact.VERSION_IN_GIT);
        // A rollout that only lets hosts catch up names an entry that has long completed.
        entries =
                at.commits().broughtBy(reason.cause()).stream()
                        .filter(each -> isFromGit && (isOver || each.status().state().isOpen()))
                        .toList();
        List<String> brought =
                reason.cause()
                        .rollout()
                        .map(at.view().of(at.fleet()).summary().brought()::get)
                        .orElse(List.of());
        suspects =
                at.commits().standing(entries).stream()
                        .filter(each -> brought.isEmpty() || brought.contains(each.sha()))
                        .toList();
        long firstFailed =
                entries.stream()
                        .flatMap(each -> each.status().failure().stream())
                        .flatMap(each ->
                                at.commits().entryOfRevision(each.cause().revision()).stream())
                        .mapToLong(HistoryEntry::number)
                        .min()
                        .orElse(0);
        List<OwnCommit> earlier =
                standingUpTo(firstFailed).stream().filter(suspects::contains).toList();
        blamed = earlier.isEmpty() ? suspects : earlier;
    }

    private List<OwnCommit> standingUpTo(long entry) {
        return at.commits()
                .standing(entries.stream().filter(each -> each.number() <= entry).toList());
    }

    static boolean needsDecision(HistoryReason reason) {
        return List.of("waiting_approval", "paused", "failed")
                .contains(reason.cause().detailCode());
    }

    NextStep ofRollout() {
        return switch (reason.cause().detailCode()) {
            case "waiting_approval" ->
                    reason.has(Fact.NEWER_ON_HOSTS) ? ofNewerSecrets() : ofApproval();
            case "paused" ->
                    reason.undoInGit().map(this::ofCarriedPause).orElseGet(() -> ofStop(true));
            case "failed" -> ofStop(false);
            case "aborted", "rolled_back", "completed" -> GitQuestions.ofEndedRollout(at, entries);
            case "freeze" ->
                    canItWait(
                            "the end of the freeze",
                            at.onRollout(Kind.OVERRIDE_FREEZE, "roll out despite the freeze")
                                    .onlyIf("it is urgent"));
            case "backlog" -> ofBacklog();
            case "exporter" -> ofEditedExporter();
            case "merge" ->
                    NextStep.only(at.plain(Kind.MANUAL, "review the rollout's merge request"));
            case "check" ->
                    NextStep.waiting(
                            "wait for the wave's checks; one that gets an error or no data may wait until you repair it");
            case "secret" ->
                    NextStep.waiting(
                            "wait until the hosts have the secret; the rollout says what they lack");
            default -> NextStep.waiting("wait for the rollout");
        };
    }

    private NextStep canItWait(String event, NextAnswer override) {
        return NextStep.ask(
                "can the change wait for %s?".formatted(event),
                List.of(
                        at.plain(Kind.WAIT, "wait; the rollout then continues automatically")
                                .onlyIf("it can"),
                        override));
    }

    /**
     * A host can have an earlier commit from a rollout that this one has replaced. If that commit
     * broke the exporter, the queue never drains.
     */
    private NextStep ofBacklog() {
        NextStep step =
                canItWait(
                        "the queues to drain",
                        at.onRollout(Kind.OVERRIDE_BACKLOG, "restart now and lose the queued data")
                                .onlyIf("it matters more than the queued data"));
        List<OwnCommit> earlier = suspects.stream().skip(1).toList();
        Stream<NextAnswer> undos =
                ifBad().stream()
                        .filter(each -> each.kind() == Kind.UNDO)
                        .filter(each -> earlier.contains(each.arguments().commit().orElseThrow()))
                        .map(each -> each.onlyIf(each.when() + " and keeps a queue from draining"));
        return NextStep.ask(step.text(), Stream.concat(step.answers().stream(), undos).toList());
    }

    /**
     * Waiting is safe only for a right edit: a host that has a wrong one may drop its queue. The
     * oldest commit leads, because later ones have usually only joined its wait.
     */
    private NextStep ofEditedExporter() {
        List<NextAnswer> answers = new ArrayList<>(ifBad().reversed());
        answers.add(
                at.plain(Kind.WAIT, "wait; the rollout continues when the exporter delivers")
                        .onlyIf("the settings are right"));
        answers.add(
                at.onRollout(
                                Kind.OVERRIDE_BACKLOG,
                                "change the waiting hosts now; they lose their queued data if the edit is wrong")
                        .onlyIf("you have verified the settings, and the change is urgent"));
        return NextStep.ask("are the exporter's new settings right?", answers);
    }

    private NextStep ofApproval() {
        return NextStep.ask(
                "should the next wave start?",
                Stream.concat(
                                Stream.of(
                                        at.onRollout(Kind.APPROVE, "approve the next wave")
                                                .onlyIf("it should")),
                                ifBad().stream())
                        .toList());
    }

    /** No host has changed yet, and an approval could hand out a retired key. */
    private NextStep ofNewerSecrets() {
        return NextStep.ask(
                "hosts may have newer secrets than the server, as after a restore; are the server's values the current ones?",
                List.of(
                        at.plain(
                                        Kind.MANUAL,
                                        "put the current values into the secrets' files, which replaces this rollout")
                                .onlyIf(
                                        "a secret was rotated after the backup, or you are not sure"),
                        at.onRollout(Kind.APPROVE, "replace the hosts' values with the server's")
                                .onlyIf("you have verified that none of them is retired")));
    }

    /**
     * The rollout has started paused. The question is about the change that the operator paused or
     * rolled back; nothing is known against the commits after it.
     */
    private NextStep ofCarriedPause(HistoryAction undo) {
        long last =
                at.commits().entryOfRevision(undo.revision()).map(HistoryEntry::number).orElse(0L);
        List<OwnCommit> held = standingUpTo(last);
        if (held.isEmpty()) {
            List<HistoryEntry> waiting = at.commits().withReason(Code.PROMOTION);
            return waiting.isEmpty()
                    ? ofStop(true)
                    : at.stepFor(waiting.getLast().status().reason());
        }
        List<NextAnswer> answers = new ArrayList<>(GitQuestions.repairs(at, held));
        for (NextAnswer each : ofStop(true).answers()) {
            if (each.kind() == Kind.RESUME) {
                answers.add(
                        at.onRollout(Kind.RESUME, "roll it out together with the later commits")
                                .about(held.getFirst())
                                .onlyIf("it is fine, or a later commit fixes it"));
            } else if (each.kind() != Kind.UNDO
                    || each.arguments().commit().filter(held::contains).isPresent()) {
                answers.add(each);
            }
        }
        // A revert in Git waits for the backlog of a host that cannot deliver; an undo does not.
        Predicate<NextAnswer> undoesAll =
                each ->
                        each.kind() == Kind.UNDO
                                && each.arguments().commit().equals(Optional.of(held.getLast()));
        Optional<HistoryReason> failure =
                entries.stream().flatMap(each -> each.status().failure().stream()).findFirst();
        if (failure.isPresent()
                && at.view().holdsOf(at.fleet()).stream().anyMatch(HoldStatus::isFailingOnHosts)) {
            answers.add(fix(held.getFirst()));
            answers.sort(Comparator.comparing(undoesAll.negate()::test));
            return NextStep.of(
                    at.problem("%s failed in fleet %s", true, held, failure.get()),
                    answers,
                    undoesAll);
        }
        String title = "the rollout in fleet %2$s is paused, because it still has %1$s";
        return NextStep.of(
                at.problem(title, false, held),
                answers,
                each -> each.isRepair() && GitQuestions.isRepairClear(at, held));
    }

    private NextStep ofStop(boolean isPaused) {
        List<NextAnswer> answers = new ArrayList<>(ifOutageOrBad());
        boolean hasFailedHosts = reason.has(Fact.FAILED_HOSTS);
        boolean hasFailedCheck = reason.has(Fact.FAILED_WAVE_CHECK);
        if (hasFailedHosts) {
            answers.add(
                    at.onRollout(Kind.RETRY, "try the failed hosts again").onlyIf(whenToRetry()));
        } else if (hasFailedCheck) {
            answers.add(
                    at.onRollout(Kind.RETRY, "run the wave's checks again")
                            .onlyIf("the check failed for another reason, which is gone"));
        }
        if (isPaused && reason.has(Fact.PAUSING_FINDING)) {
            accept().or(() -> at.offer(HistoryAction.Kind.OTHER, Kind.ACCEPT_FINDING))
                    .ifPresent(each -> answers.add(each.onlyIf("the effect is intended")));
        } else if (isPaused && reason.has(Fact.ACCEPTABLE_LOSS)) {
            accept().ifPresent(each -> answers.add(each.onlyIf("the loss is intended")));
        }
        if (isPaused && !reason.has(Fact.PAUSING_FINDING) && !reason.has(Fact.ONLY_FAILED_HOSTS)) {
            String skip = hasFailedCheck ? "skip the failed check, and " : "";
            answers.add(
                    at.onRollout(Kind.RESUME, skip + "continue with the remaining hosts")
                            .onlyIf(
                                    hasFailedHosts
                                            ? "the change is fine, and the failed hosts can stay behind"
                                            : "the change is fine"));
        }
        if (!isPaused || reason.has(Fact.RESTART) || reason.has(Fact.REVERT)) {
            answers.add(
                    at.onRollout(Kind.ABORT, "end the rollout")
                            .onlyIf(
                                    reason.has(Fact.REVERT)
                                            ? "the remaining hosts can keep the undone change"
                                            : "the remaining hosts can stay as they are"));
        }
        if (reason.has(Fact.REVERT)) {
            GitQuestions.ofPinnedFix(at).ifPresent(answers::add);
        }
        PromotionQuestions.ofHeldFix(at).ifPresent(answers::add);
        return withProblem(answers);
    }

    private String whenToRetry() {
        if (mayBeOutage()) {
            return "the destination has recovered, or you have repaired the hosts";
        }
        return reason.has(Fact.ACCEPTED_LOSS)
                ? "the accepted loss is their only fault"
                : "you have repaired the hosts or the destination";
    }

    NextStep ofOpenFailure() {
        if (reason.has(Fact.AWAITS_UPTIME)) {
            return NextStep.waiting(
                    "nothing to do; the failure ends automatically unless the fault returns");
        }
        Optional<HistoryEntry> pinned =
                entries.stream()
                        .filter(each -> each.status().reason().code() == Code.REVERTED)
                        .findFirst();
        if (pinned.isPresent()) {
            return at.stepFor(pinned.get().status().reason());
        }
        NextAnswer wait = at.plain(Kind.WAIT, "wait; the failure ends when its check passes");
        NextAnswer accept =
                accept().orElseGet(() ->
                        at.onFleet(
                                Kind.ACCEPT_FAILURES,
                                "accept",
                                "accept the failures of fleet " + at.fleet()));
        if (suspects.isEmpty() && !entries.isEmpty()) {
            return NextStep.ask(
                    "the change is undone in Git; can the failed check still pass?",
                    List.of(
                            wait.onlyIf("it can"),
                            accept.onlyIf("it cannot, and the fault is gone")));
        }
        List<NextAnswer> answers = new ArrayList<>(ifOutageOrBad());
        answers.add(
                accept.onlyIf(
                        "the effect is intended or harmless"
                                + (reason.has(Fact.MOVED_HOSTS)
                                                || suspects.stream().anyMatch(this::isMove)
                                        ? ", or the moved hosts have left again"
                                        : "")));
        if (!reason.has(Fact.RETRYABLE_EXPORT)) {
            answers.add(
                    at.plain(Kind.MANUAL, "repair that; the failure ends when its check passes")
                            .onlyIf(
                                    "the cause is not in Git, such as a backend that rejects data"));
        }
        List<HistoryEntry> all = at.view().of(at.fleet()).entries();
        if (!entries.isEmpty() && !entries.contains(all.getLast())) {
            answers.add(
                    wait.onlyIf("a later commit fixes it")
                            .about(CommitStates.of(all.getLast()).getFirst()));
        }
        return withProblem(answers);
    }

    /** Whether an outage explains the failure as well as the change does. */
    private boolean mayBeOutage() {
        return reason.has(Fact.RETRYABLE_EXPORT)
                && evidence != Evidence.UNCHANGED_HOSTS_DELIVER
                && evidence != Evidence.RESTORED_HOSTS_DELIVER;
    }

    /** False if only an operator or a guard has paused the rollout. */
    private boolean hasFinding() {
        return isFailure() || reason.has(Fact.PAUSING_FINDING);
    }

    private boolean isFailure() {
        return isOver
                || reason.code() == Code.STOPPED_ROLLOUT
                || Stream.of(Fact.FAILED_HOSTS, Fact.FAILED_WAVE_CHECK, Fact.RETRYABLE_EXPORT)
                        .anyMatch(reason::has);
    }

    private NextStep withProblem(List<NextAnswer> answers) {
        if (mayBeOutage() && evidence == Evidence.NONE && !isOver) {
            // A wrong endpoint looks the same, and waiting for it fills the queues.
            String title = "%s failed in fleet %s, or the destination is down";
            return NextStep.of(at.problem(title, true, blamed), answers, _ -> false);
        }
        if (mayBeOutage()) {
            boolean hasEnded = evidence == Evidence.OUTAGE_ENDED;
            String title =
                    hasEnded
                            ? "exports failed in fleet %2$s, and the destination may have been down"
                            : "exports are failing in fleet %2$s, and the destination may be down";
            Kind best = hasEnded ? Kind.RETRY : Kind.WAIT;
            return NextStep.of(
                    at.problem(title, true, List.of()), answers, each -> each.kind() == best);
        }
        String state =
                isOver
                        ? "is failing"
                        : isFailure()
                                ? "failed"
                                : hasFinding() ? "was paused by a check" : "is paused";
        NextAnswer repair = answers.getFirst();
        for (NextAnswer each : answers) {
            // The undo of the oldest suspect takes the later ones back too.
            if (repair.kind() == Kind.UNDO
                    && each.kind() == Kind.UNDO
                    && blamed.contains(each.arguments().commit().orElseThrow())) {
                repair = each;
            }
        }
        // After an acceptance, recommending the undo would contradict the operator's decision.
        boolean recommendsRepair = hasFinding() && !reason.has(Fact.ACCEPTED_LOSS);
        return NextStep.of(
                at.problem("%s " + state + " in fleet %s", isFailure(), blamed),
                answers,
                recommendsRepair ? repair::equals : _ -> false);
    }

    private String subject() {
        if (reason.has(Fact.RESTART)) {
            return "a file or secret on the hosts";
        }
        if (reason.has(Fact.MOVED_HOSTS)) {
            List<OwnCommit> others =
                    suspects.stream()
                            .filter(each -> !isMove(each) && !at.commits().isUndo(each))
                            .toList();
            return (others.isEmpty() ? "" : Situation.names(others) + " or ")
                    + "the move of hosts into the fleet";
        }
        return reason.has(Fact.REVERT) ? "the earlier revision" : Situation.names(blamed);
    }

    private Optional<NextAnswer> accept() {
        return suspects.stream().findFirst().map(each -> at.onCommit(Kind.ACCEPT, each));
    }

    /** Begins with the repair, unless an outage is as likely. */
    private List<NextAnswer> ifOutageOrBad() {
        List<NextAnswer> answers = new ArrayList<>(ifBad());
        if (hasFinding() && answers.stream().allMatch(each -> each.kind() == Kind.UNDO)) {
            answers.add(fix(blamed.getFirst()));
        }
        boolean needsRetry = !isOver && reason.has(Fact.FAILED_HOSTS);
        String wait =
                "wait for the exports to recover"
                        + (needsRetry ? ", then try the failed hosts again" : "");
        if (mayBeOutage()) {
            answers.replaceAll(each -> each.onlyIf("the destination is up, and " + each.when()));
            String orBack = needsRetry ? "" : ", or has only just come back";
            answers.addFirst(at.plain(Kind.WAIT, wait).onlyIf("the destination is down" + orBack));
        } else if (reason.has(Fact.RETRYABLE_EXPORT)) {
            answers.add(
                    at.plain(Kind.WAIT, wait)
                            .onlyIf(
                                    "the change is fine, and only the failed hosts cannot reach their destination"));
        }
        return answers;
    }

    private NextAnswer fix(OwnCommit commit) {
        return at.plain(Kind.FIX, "commit a fix, and push")
                .about(commit)
                .onlyIf("you can correct the fault");
    }

    /** Never empty. */
    private List<NextAnswer> ifBad() {
        if (!isOver && reason.has(Fact.MOVED_HOSTS)) {
            // An undo would give the moved hosts an earlier revision of this fleet, not what they
            // had.
            return onlyIfBad(
                    at.onRollout(
                            Kind.ROLLBACK,
                            "return the changed hosts, then undo the change in Git"));
        }
        boolean canReturn =
                !suspects.isEmpty() && at.commits().canReturnToBefore(entries.getFirst());
        if (canReturn && reason.has(Fact.CONFIGURATION)) {
            List<NextAnswer> undos =
                    Stream.concat(blamed.stream(), suspects.stream())
                            .distinct()
                            .filter(each -> !at.commits().isUndo(each))
                            .limit(MAX_UNDOS)
                            .map(each -> undo(each).onlyIf(each.headline() + " is bad"))
                            .toList();
            if (!undos.isEmpty()) {
                boolean lacksMove =
                        reason.has(Fact.MOVED_HOSTS) && suspects.stream().noneMatch(this::isMove);
                return lacksMove
                        ? Stream.concat(
                                        Stream.of(repair().onlyIf("the move is bad")),
                                        undos.stream())
                                .toList()
                        : undos;
            }
        }
        boolean canRollBack =
                !isOver
                        && (reason.has(Fact.VERSION_IN_GIT)
                                ? suspects.stream().noneMatch(at.commits()::isUndo)
                                : Stream.of(Fact.CHOSEN_VERSION, Fact.SECRETS, Fact.CONNECTION)
                                        .anyMatch(reason::has));
        NextAnswer answer =
                canRollBack
                        ? at.onRollout(
                                Kind.ROLLBACK, "return the changed hosts, then " + repair().text())
                        : repair();
        return onlyIfBad(answer);
    }

    private List<NextAnswer> onlyIfBad(NextAnswer answer) {
        return List.of(
                suspects.stream()
                        .findFirst()
                        .map(answer::about)
                        .orElse(answer)
                        .onlyIf(subject() + " is bad"));
    }

    /**
     * A revision that only moves hosts into the fleet has no commit of that fleet, and {@code
     * myrctl commit undo} rejects it.
     */
    private boolean isMove(OwnCommit suspect) {
        return entries.stream().noneMatch(each -> each.commits().contains(suspect));
    }

    private NextAnswer undo(OwnCommit suspect) {
        if (!isMove(suspect)) {
            return at.undo(suspect);
        }
        String inGit = "undo the change in Git";
        NextAnswer answer =
                isOver
                        ? at.plain(Kind.FIX, inGit)
                        : at.onRollout(Kind.ROLLBACK, "return the changed hosts, then " + inGit);
        return answer.about(suspect);
    }

    private NextAnswer repair() {
        if (reason.has(Fact.RESTART)) {
            return at.plain(Kind.MANUAL, "repair what the collectors read at startup");
        }
        if (reason.has(Fact.SECRETS)) {
            return at.plain(Kind.MANUAL, "restore the previous value in the secret's file");
        }
        if (reason.has(Fact.CONNECTION)) {
            return at.plain(Kind.MANUAL, "request a connection change with working settings");
        }
        if (reason.has(Fact.CHOSEN_VERSION)) {
            return at.plain(Kind.MANUAL, "choose a working version with myrctl fleet set-version");
        }
        if (reason.has(Fact.MOVED_HOSTS)) {
            return at.plain(Kind.FIX, "move the hosts back in Git, or commit a fix");
        }
        if (reason.has(Fact.REVERT)) {
            return at.plain(Kind.FIX, "undo an earlier commit too, or commit a fix");
        }
        return at.plain(
                Kind.FIX,
                reason.has(Fact.VERSION_IN_GIT) ? "set a working version in Git" : "commit a fix");
    }
}
