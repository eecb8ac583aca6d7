package dev.myriarch.delivery.rollout;

import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.fleet.assignment.ChangeHold;
import dev.myriarch.fleet.assignment.ChangeHold.Kind;
import dev.myriarch.fleet.assignment.ChangeHold.Revision;
import dev.myriarch.fleet.assignment.ChangeHoldStore;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.lib.base.Plural;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Writes and releases {@link ChangeHold}s for the entries of a rollout's timeline, in the
 * transaction of the store. A rollout has at most one open hold of its own.
 *
 * @param rollout as it is now, which may be later than the entry
 * @param revisions of its fleet
 */
public record HoldRecorder(ChangeHoldStore holds, Rollout rollout, FleetRevisions revisions) {
    private static final String RELEASE =
            Objects.requireNonNullElse(
                    HoldRecorder.class.getPackage().getImplementationVersion(), "dev");

    /** Who ends the hold of a version, by rolling out another one. */
    private static final String GITOPS = "gitops";

    public void record(RolloutEvent event) {
        switch (rollout.change().kind()) {
            case CONFIG -> ofConfiguration(event);
            case VERSION -> ofVersion(event);
            // The history of a host package keeps its pause.
            case SUPERVISOR, UPDATER, CONNECTION, SECRETS -> {}
        }
    }

    /** The hold that the replacement of the live rollout would write, unless it has one. */
    public Optional<ChangeHold> ifReplaced() {
        var event = RolloutEvent.bySystem(rollout.state().updatedAt(), "superseded", "");
        return stop(event)
                .filter(_ -> rollout.change().kind() == RolloutKind.CONFIG && bringsNewChange())
                .filter(_ -> own().isEmpty())
                .map(stop -> ChangeHold.of(fleet(), change(), stop));
    }

    private Optional<ChangeHold> own() {
        return holds.open().stream().filter(each -> each.stopped(id())).findAny();
    }

    private void ofConfiguration(RolloutEvent event) {
        if (goesOn(event)) {
            release(this::isAboutRollout, event.actor(), event);
        } else if (bringsNewChange()) {
            stop(event).ifPresent(stop -> hold(change(), stop));
        }
    }

    private void ofVersion(RolloutEvent event) {
        var version = new ChangeHold.Version(VersionNotes.target(rollout));
        if (isPause(event)) {
            stop(event).ifPresent(stop -> hold(version, stop));
        } else if (goesOn(event) || List.of("aborted", "rolling_back").contains(event.type())) {
            release(this::isAboutRollout, event.actor(), event);
        } else if (event.type().equals("created")) {
            release(
                    hold ->
                            hold.subject() instanceof ChangeHold.Version held
                                    && !held.equals(version)
                                    && (hold.fleet().equals(fleet()) || sharesHosts(hold)),
                    GITOPS,
                    event);
        }
    }

    private boolean sharesHosts(ChangeHold hold) {
        return !Collections.disjoint(
                holds.targets(hold.stop().rollout().orElseThrow()).keySet(),
                holds.targets(id()).keySet());
    }

    /** An undo, a withdrawal, a restart and a catch-up bring only what the fleet has accepted. */
    private boolean bringsNewChange() {
        return rollout.purpose() == RolloutPurpose.CHANGE
                && !rollout.notes().has(RolloutFlag.WITHDRAWAL)
                && !rollout.notes().has(RolloutFlag.CATCH_UP);
    }

    private static boolean isByPerson(RolloutEvent event) {
        return !event.actor().equals(RolloutEvent.SYSTEM);
    }

    /** An accept can also pause, for the findings that are left. */
    private static boolean isPause(RolloutEvent event) {
        return event.type().equals("paused") && isByPerson(event) && OperatorPause.isOf(event);
    }

    private static boolean goesOn(RolloutEvent event) {
        return isByPerson(event) && List.of("resumed", "retried").contains(event.type());
    }

    private boolean isAboutRollout(ChangeHold hold) {
        return OperatorPause.isReleasedBy(rollout, hold);
    }

    private Optional<ChangeHold.Stop> stop(RolloutEvent event) {
        if (isByPerson(event)) {
            Optional<Kind> kind =
                    switch (event.type()) {
                        case "paused" -> Optional.of(Kind.PAUSE).filter(_ -> isPause(event));
                        case "aborted" -> Optional.of(Kind.ABORT);
                        case "rolling_back" -> Optional.of(Kind.ROLLBACK);
                        default -> Optional.empty();
                    };
            // The entry is "aborted", or "aborted: REASON".
            String reason = event.text().replaceFirst("^(paused|aborted|rolled back)(: |$)", "");
            return kind.map(each -> stop(each, reason, event));
        }
        return switch (event.type()) {
            case "rolling_back" -> Optional.of(stop(Kind.AUTOMATIC_ROLLBACK, event.text(), event));
            case "superseded" -> openFailure().map(text -> stop(Kind.FAILURE, text, event));
            default -> Optional.empty();
        };
    }

    private ChangeHold.Stop stop(Kind kind, String reason, RolloutEvent event) {
        return new ChangeHold.Stop(
                kind, event.actor(), reason, event.at(), Optional.of(id()), Optional.empty());
    }

    /**
     * As for a mark, failures below the policy's threshold count only if the change has worked
     * nowhere. A pause for missing evidence or for lost masking is no failure: the next rollout
     * pauses for the same reason.
     */
    private Optional<String> openFailure() {
        List<CheckFinding> findings =
                rollout.analysis().stream()
                        .flatMap(analysis -> analysis.findings().stream())
                        .filter(each ->
                                each.pauses() && each.subject().code() != FindingCode.UNPROVEN)
                        .toList();
        if (!findings.isEmpty()) {
            return Optional.of(findings.getFirst().text());
        }
        if (rollout.hasFailedCheck()) {
            return Optional.of("a wave check failed");
        }
        boolean hasWorked = rollout.counts().of(TargetStatus.SUCCEEDED) > 0;
        int failures =
                rollout.waves().stream()
                        .filter(wave -> wave.status() == WaveStatus.FAILED || !hasWorked)
                        .mapToInt(Rollout.Wave::newFailures)
                        .sum();
        return Optional.of(Plural.of(failures, "agent") + " failed").filter(_ -> failures > 0);
    }

    private ChangeHold.Subject change() {
        var stopped = new Revision(rollout.change().to(), fleet());
        return RolloutPurpose.previousRevision(rollout)
                .map(good -> new Revision(good, revisions.nameIn(good)))
                .<ChangeHold.Subject>map(good -> new ChangeHold.Revisions(good, stopped))
                .orElseGet(() -> new ChangeHold.Rendering(stopped, RELEASE));
    }

    /** A check does not weaken a person's hold, and a stop without a reason keeps the last one. */
    private void hold(ChangeHold.Subject subject, ChangeHold.Stop stop) {
        Optional<ChangeHold> own = own();
        if (own.isPresent() && stop.kind().isOfCheck()) {
            return;
        }
        Predicate<ChangeHold> isUpdated =
                earlier ->
                        holds.restop(
                                earlier.id(),
                                stop.reason().isEmpty()
                                        ? stop.withReason(earlier.stop().reason())
                                        : stop);
        if (own.filter(isUpdated).isEmpty()) {
            holds.add(ChangeHold.of(fleet(), subject, stop));
        }
    }

    private void release(Predicate<ChangeHold> ends, String by, RolloutEvent event) {
        for (ChangeHold hold : holds.open()) {
            if (ends.test(hold)) {
                boolean _ = holds.release(hold.id(), new ChangeHold.Release(by, event.at()));
            }
        }
    }

    private UUID id() {
        return rollout.id().uuid();
    }

    private String fleet() {
        return rollout.change().fleet();
    }
}
