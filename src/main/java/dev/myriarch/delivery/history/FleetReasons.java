package dev.myriarch.delivery.history;

import dev.myriarch.delivery.history.Circumstances.Fact;
import dev.myriarch.delivery.history.HistoryAction.Kind;
import dev.myriarch.delivery.history.HistoryReason.Cause;
import dev.myriarch.delivery.history.HistoryReason.Code;
import dev.myriarch.delivery.history.HistoryReason.Outlook;
import dev.myriarch.delivery.promotion.Stage;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.plan.CatchUpWait;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.Mark;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.fleet.gitops.model.RejectedRevision;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.platform.domain.FleetScope;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The reasons that come from Git, promotions, pins and failures. Pure. */
final class FleetReasons {
    static final HistoryReason RUNNING = Code.RUNNING.because("the fleet runs it");
    static final HistoryReason UNPLANNED =
            Code.PENDING.because("the server has not planned the rollout yet");
    static final HistoryReason UNRECORDED =
            Code.UNAVAILABLE
                    .because("the server has not processed the latest sync for the fleet yet")
                    .withDetails(
                            List.of(
                                    "if this lasts, check that a replica of this release leads, and read its log"));
    static final HistoryReason NO_AGENTS =
            Code.NO_AGENTS.because("the fleet has no agents").with(Outlook.BLOCKED);
    static final HistoryReason HOTFIX_ENDED =
            Code.LATER_COMMIT
                    .because("the fleet has moved on to another revision")
                    .with(Outlook.NEVER);
    static final HistoryReason CHANGES_STOPPED =
            Code.CHANGES_STOPPED
                    .because("an administrator has stopped all changes")
                    .withActions(
                            List.of(
                                    HistoryAction.manual(
                                            Kind.OTHER,
                                            "ask an administrator to allow changes again")));
    static final HistoryAction FIX = HistoryAction.manual(Kind.COMMIT, "commit a fix");

    private static final int MAX_PARTIAL_UNDOS = 5;

    private FleetReasons() {}

    static HistoryReason followed(HistoryEntry by) {
        return Code.LATER_COMMIT
                .because("the fleet has moved on to " + by.label())
                .with(Cause.of(by.revision()))
                .with(Outlook.NEVER);
    }

    /** The reason of an entry that needs no promotion itself, such as one that only moves hosts. */
    static HistoryReason behindPromotion(HistoryEntry earlier) {
        return Code.PENDING.because(
                "it follows %s, which awaits its promotion; a move of hosts does not wait for that promotion"
                        .formatted(earlier.label()));
    }

    /**
     * Names what undid an entry. After a force push it names no commit, because the new head may be
     * an older commit of another team.
     */
    static HistoryReason undone(FleetHistory history, int undoing) {
        Optional<HistoryEntry> by = history.at(undoing);
        if (by.isEmpty()
                || by.get().commits().stream().allMatch(each -> each.headSubject().isEmpty())) {
            return undone(by.map(HistoryEntry::label).orElse("a later commit"), by);
        }
        boolean isReset =
                history.entries().stream()
                        .limit(undoing)
                        .flatMap(each -> Stream.of(each.revision(), each.source().through()))
                        .anyMatch(by.get().revision()::equals);
        return undone(isReset ? "a reset of the repository" : "a force push or a later commit", by);
    }

    static HistoryReason undone() {
        return undone("a later commit", Optional.empty());
    }

    private static HistoryReason undone(String actor, Optional<HistoryEntry> by) {
        return Code.UNDONE
                .because(
                        "%s undid or overwrote the change before it completed in the fleet"
                                .formatted(actor))
                .with(Cause.of(by.map(HistoryEntry::revision).orElse("")))
                .with(Outlook.NEVER);
    }

    static HistoryReason unmanaged(String obstacle) {
        return Code.UNMANAGED_VERSION
                .because(obstacle)
                .with(Outlook.BLOCKED)
                .withActions(
                        List.of(
                                HistoryAction.manual(
                                        Kind.OTHER,
                                        "install the version on the hosts, or change it in Git")));
    }

    /**
     * @param index of an entry that the pin keeps from the hosts
     */
    static HistoryReason pinned(Pin pin, FleetHistory history, int index, FleetFacts facts) {
        int first = history.indexOf(pin.revision(), Instant.MAX, facts.syncs()) + 1;
        int last = history.indexOf(pin.reverted().revision(), Instant.MAX, facts.syncs());
        Optional<String> undone = pin.request().undoneCommit();
        Optional<HistoryEntry.OwnCommit> commit =
                undone.flatMap(prefix ->
                        history.entries().stream()
                                .flatMap(each -> each.commits().stream())
                                .filter(each -> each.sha().startsWith(prefix))
                                .findFirst());
        // Any later commit may have removed the change, also one that the undo took back with it.
        boolean isLatest =
                history.after(last).isEmpty()
                        && commit.map(each -> CommitStates.isLatest(history, each)).orElse(true);
        String git = isLatest ? "Git still has the change" : "no later commit has ended the pin";
        String warning =
                facts.whyPinned()
                                .filter(_ -> !isLatest)
                                .map(why -> "; the pin stays because " + why.clause())
                                .orElse("")
                        + unenforcedWarning(facts);
        String change =
                commit.map(HistoryEntry.OwnCommit::title)
                        .or(() -> undone.map(ShortRevision::compact))
                        .orElse("the change");
        HistoryReason reason =
                index <= last
                        ? Code.REVERTED.because(
                                "an operator undid %s, and %s%s".formatted(change, git, warning))
                        : Code.PINNED.because("the fleet is pinned after an undo" + warning);
        List<HistoryAction> partialUndos =
                undone.isPresent() || first == last || last - first >= MAX_PARTIAL_UNDOS
                        ? List.of()
                        : IntStream.rangeClosed(first, last)
                                .mapToObj(each ->
                                        facts.remedies()
                                                .undo(
                                                        history.revisionBefore(each),
                                                        history.entries().get(each).revision()))
                                .filter(each -> each.kind() == Kind.GIT_REVERT)
                                .toList();
        List<String> details =
                new ArrayList<>(
                        undone.isPresent()
                                ? List.of(
                                        pin.request().reason(),
                                        "the fleet is pinned: it gets no new configuration until Git has a fix, or an operator unpins it")
                                : List.of("reason of the revert: " + pin.request().reason()));
        facts.revisions().revertedBefore(pin).stream()
                .map(each -> history.indexOf(each.revision(), Instant.MAX, facts.syncs()))
                .flatMap(each -> history.at(each).stream())
                .forEach(each ->
                        details.add(
                                "an operator undid %s earlier; unpin only if Git has a fix for that too"
                                        .formatted(each.label())));
        boolean isRolledBack =
                facts.rollouts().stream()
                        .filter(each -> each.change().kind() == RolloutKind.CONFIG)
                        .limit(1)
                        .filter(Rollout::isRolledBackChange)
                        .anyMatch(each ->
                                index
                                        <= history.indexOf(
                                                each.change().to(), Instant.MAX, facts.syncs()));
        String unpin =
                "let fleet %s follow Git again, including the undone change".formatted(pin.fleet());
        Circumstances circumstances =
                new Circumstances(Set.of(), partialUndos, undone, HostFault.NONE)
                        .plus(
                                Fact.MOVE_AWAITS_PIN,
                                facts.catchUps().stream().anyMatch(CatchUpWait::isForPin))
                        .plus(Fact.ROLLED_BACK, isRolledBack);
        HistoryAction repair =
                commit.flatMap(own ->
                                new CommitStates(history)
                                        .entryOfCommit(own.sha())
                                        .flatMap(entry ->
                                                facts.remedies()
                                                        .undoCommit(entry.revision(), own.sha())))
                        .orElseGet(() ->
                                facts.remedies().undo(pin.revision(), pin.reverted().revision()));
        return reason.with(Outlook.BLOCKED)
                .with(Cause.of(pin.reverted().revision()))
                .with(facts.whyPinned().map(circumstances::plus).orElse(circumstances))
                .withDetails(details)
                .withActions(
                        List.of(
                                repair,
                                HistoryAction.ofFleet(Kind.UNPIN, unpin, pin.fleet(), "", "")));
    }

    /**
     * @param index of the first mark's entry
     */
    static HistoryReason failure(
            List<Mark> marks, FleetHistory history, int index, FleetFacts facts) {
        String since = history.at(index).map(each -> " since " + each.label()).orElse("");
        Mark first = marks.getFirst();
        FleetRevisions own = facts.revisions();
        List<HistoryAction> actions = new ArrayList<>();
        // Without a later change, a restart has only hidden the fault.
        boolean awaitsUptime =
                own.openMarks().stream().allMatch(Mark::needsOnlyUptime)
                        && own.good()
                                .filter(good ->
                                        history.indexOf(good.revision(), Instant.MAX, facts.syncs())
                                                > index)
                                .isPresent();
        if (first.isOfConfiguration()) {
            actions.add(
                    own.replacements().stream()
                            .map(FleetRevisions.Replacement::earlier)
                            .filter(own::isKnownGood)
                            .findFirst()
                            .map(good ->
                                    revert(
                                            own.fleet(),
                                            good.revision(),
                                            "revert fleet %s to its last revision without a failure"))
                            .orElseGet(() ->
                                    facts.remedies()
                                            .undo(
                                                    history.revisionBefore(index),
                                                    first.revision())));
        } else {
            actions.add(
                    HistoryAction.manual(
                            Kind.OTHER,
                            first.isOfRestart()
                                    ? "check the secrets and files that the collectors read when they restarted"
                                    : "return to the previous version, or repair the hosts"));
        }
        facts.remedies().accept(own.fleet()).ifPresent(actions::add);
        return Code.REGRESSION
                .because(
                        first.kind() == Mark.Kind.REGRESSION
                                ? "a regression is unresolved" + since
                                : "a failed check is unresolved" + since)
                .with(
                        new Cause(
                                "",
                                first.revision(),
                                "",
                                first.hosts(),
                                Optional.of(new RolloutId(first.rollout())),
                                Optional.empty()))
                .withDetails(
                        marks.stream()
                                .flatMap(each ->
                                        Stream.of(
                                                each.text(),
                                                each.waitsFor().isEmpty()
                                                        ? ""
                                                        : "it waits for " + each.waitsFor()))
                                .toList())
                .withActions(actions)
                .with(
                        Circumstances.of(marks, facts.rollouts())
                                .plus(Fact.AWAITS_UPTIME, awaitsUptime));
    }

    static HistoryAction revert(String fleet, String to, String text) {
        return HistoryAction.ofFleet(Kind.REVERT, text.replace("%s", fleet), fleet, "--to", to);
    }

    static HistoryReason promotion(Stage stage, FleetHistory history, FleetFacts facts) {
        boolean hasFailed =
                stage.waits().stream()
                        .anyMatch(wait ->
                                wait.reason() == Stage.Reason.FAILED
                                        || wait.reason() == Stage.Reason.REVERTED
                                        || wait.reason() == Stage.Reason.PINNED);
        // A failure that can be accepted also ends when its check passes, as it does after a fix.
        List<String> recheck =
                stage.remedies().stream()
                        .filter(each -> hasFailed && each.kind() == Stage.Remedy.Kind.ACCEPT)
                        .map(each ->
                                "if fleet %s already runs a fix, the failure ends when its check passes; that fleet's status names the missing evidence"
                                        .formatted(each.fleet()))
                        .toList();
        Outlook otherwise = stage.state() == Stage.State.HELD ? Outlook.HELD : Outlook.COMING;
        FleetScope own =
                new FleetScope(Optional.of(Set.of(facts.revisions().fleet())), Optional.empty());
        Cause cause =
                stage.blocker()
                        .map(wait ->
                                new Cause(
                                        wait.reason().text(),
                                        wait.revision(),
                                        wait.upstream(),
                                        wait.hosts(),
                                        Optional.empty(),
                                        stage.expectedAt()
                                                .map(at -> at.truncatedTo(ChronoUnit.SECONDS))))
                        .orElse(Cause.NONE);
        return new HistoryReason(
                Code.PROMOTION,
                RevisionLabels.withOwnCommits(sentence(stage), history) + unenforcedWarning(facts),
                hasFailed && recheck.isEmpty() ? Outlook.BLOCKED : otherwise,
                cause,
                Stream.concat(stage.details(own).stream(), recheck.stream()).toList(),
                Stream.concat(stage.details(FleetScope.EVERYTHING).stream(), recheck.stream())
                        .toList(),
                facts.remedies().of(stage),
                Circumstances.NONE
                        .plus(
                                Fact.UPSTREAM_OUTAGE,
                                stage.blocker().filter(Stage.Wait::isForDestination).isPresent())
                        .plus(Fact.CARRIES_FAILURE, facts.remedies().carriesFailure(stage))
                        .plus(
                                Fact.UNCONFIRMABLE,
                                stage.blocker().filter(Stage.Wait::isUnconfirmable).isPresent()));
    }

    /** Empty unless a pin or a pending promotion keeps a required processor from the hosts. */
    private static String unenforcedWarning(FleetFacts facts) {
        List<String> unenforced = facts.remedies().unenforced();
        return unenforced.isEmpty()
                ? ""
                : "; data may be exported without the required " + String.join(", ", unenforced);
    }

    /**
     * A stage leaves out the subject where that is the change itself, as in "soaking in fleet
     * staging".
     */
    private static String sentence(Stage stage) {
        boolean hasSubject =
                stage.blocker()
                        .filter(wait ->
                                wait.revision().equals(stage.revision())
                                        && wait.reason() != Stage.Reason.SOAKING
                                        && wait.reason() != Stage.Reason.ROLLING_OUT)
                        .isPresent();
        return (hasSubject ? "" : "it is ") + stage.sentence();
    }

    /** Adds that a later commit awaits its promotion, because it may be the fix. */
    static HistoryReason withLaterCommit(HistoryReason stopped, HistoryReason waiting) {
        return new HistoryReason(
                stopped.code(),
                stopped.text() + ", while a later commit awaits its promotion",
                stopped.outlook(),
                stopped.cause(),
                Stream.concat(
                                Stream.of("the later commit waits because " + waiting.text()),
                                stopped.details().stream())
                        .toList(),
                List.of(),
                stopped.actions(),
                stopped.circumstances());
    }

    /** Adds that the sync is blocked, because the fix may be pushed but not applied. */
    static HistoryReason withRejection(HistoryReason reason, HistoryReason rejection) {
        return new HistoryReason(
                reason.code(),
                reason.text() + "; also, " + rejection.text(),
                reason.outlook(),
                reason.cause(),
                Stream.concat(reason.details().stream(), rejection.details().stream()).toList(),
                reason.upstreamDetails(),
                Stream.concat(reason.actions().stream(), rejection.actions().stream()).toList(),
                reason.circumstances().plus(Fact.BLOCKED_SYNC, true));
    }

    /** The reason for a blocked sync. It names neither other fleets nor their commits' subjects. */
    static HistoryReason rejected(RejectedRevision blocked, String fleet) {
        HistoryReason reason = rejected(blocked.revision(), blocked.isHeld(), blocked.reason());
        List<HistoryAction> actions = new ArrayList<>(reason.actions());
        List<String> details = new ArrayList<>();
        blocked.firstSync()
                .ifPresent(first -> {
                    String sha = first.commit().map(FleetCommit::sha).orElse(first.revision());
                    String name = ShortRevision.compact(sha);
                    details.add(
                            "the first blocked sync was %s, at %s"
                                    .formatted(name, first.at().truncatedTo(ChronoUnit.SECONDS)));
                    first.revert()
                            .ifPresent(revert ->
                                    actions.add(FleetRemedies.gitRevert(name, revert, sha)));
                });
        boolean isOwn =
                !blocked.held().isEmpty()
                        && blocked.held().stream().allMatch(each -> each.fleet().equals(fleet));
        boolean mustApprove =
                blocked.held().stream()
                        .anyMatch(each -> each.awaitsFleet() && each.fleet().equals(fleet));
        return reason.withDetails(details)
                .withActions(actions)
                .with(
                        Circumstances.NONE
                                .plus(Fact.OWN_HELD_CHANGE, isOwn)
                                .plus(Fact.AWAITS_MOVE_APPROVAL, mustApprove));
    }

    static HistoryReason rejected(String revision, boolean isHeld, String text) {
        return (isHeld ? Code.HELD_BACK : Code.REJECTED)
                .because(text)
                .with(Cause.of(revision))
                .with(isHeld ? Outlook.COMING : Outlook.BLOCKED)
                .withActions(
                        List.of(
                                isHeld
                                        ? HistoryAction.manual(
                                                Kind.OTHER,
                                                "ask the team that made the held change to decide on it")
                                        : HistoryAction.manual(
                                                Kind.COMMIT, "commit a fix of the invalid files")));
    }
}
