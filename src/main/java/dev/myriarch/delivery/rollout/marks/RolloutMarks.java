package dev.myriarch.delivery.rollout.marks;

import dev.myriarch.delivery.rollout.CheckState;
import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.RevisionVerdict;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.TargetReason;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.WaveStatus;
import dev.myriarch.delivery.rollout.check.AnalysisJson;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.decision.CheckTexts;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.Mark;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the stored state of one rollout means for the marks of its fleet. Pure.
 *
 * @param targets started ones, those with a failure or a new pipeline error first
 */
public record RolloutMarks(Rollout rollout, List<Target> targets, Instant now) {
    private static final int MAX_HOSTS = 5;

    /**
     * @param failure the reason of a failed target; empty for any other
     */
    public record Target(AgentId agent, String host, int wave, int attempt, String failure) {}

    private record Found(Mark.Failure failure, String occurrence) {}

    /** A revert marks nothing: it brings a revision that the fleet has run before. */
    public FleetRevisions applyTo(FleetRevisions stored) {
        if (rollout.purpose() == RolloutPurpose.REVERT) {
            return stored;
        }
        FleetRevisions fleet = stored;
        for (Mark mark : stored.openMarks()) {
            if (isOwn(mark) && mark.kind() != Mark.Kind.REGRESSION) {
                fleet = settle(fleet, mark);
            }
        }
        Optional<Mark.Origin> origin =
                MarkTransitions.origin(
                        fleet, rollout.id().uuid(), rollout.request().createdAt(), trigger());
        if (origin.isPresent()) {
            for (Found each : failures(fleet)) {
                fleet =
                        MarkTransitions.found(
                                fleet, origin.get(), each.failure(), each.occurrence());
            }
        }
        return fleet;
    }

    /** Whether the rollout would mark the fleet again for this finding. */
    boolean stillShows(FleetRevisions fleet, Mark mark) {
        return findingsOf(mark).anyMatch(CheckFinding::isOpen)
                || closedRegression(MarkTransitions.without(fleet, mark)).isPresent();
    }

    private Mark.Trigger trigger() {
        return switch (rollout.change().kind()) {
            case CONFIG -> rollout.isRestart() ? Mark.Trigger.RESTART : Mark.Trigger.CONFIGURATION;
            case VERSION, SUPERVISOR, UPDATER -> Mark.Trigger.VERSION;
            case CONNECTION, SECRETS -> Mark.Trigger.RESTART;
        };
    }

    private boolean isOwn(Mark mark) {
        return mark.rollout().equals(rollout.id().uuid());
    }

    /** A version that fails in its waves never completes, which holds it without a mark. */
    private List<Found> failures(FleetRevisions fleet) {
        List<Found> all = new ArrayList<>(findings(CheckFinding.Severity.REGRESSION, ""));
        // What fails during a rollback says nothing more about the change.
        if (rollout.keepsConfiguration()
                || (RevisionVerdict.of(rollout) == FleetRevisions.State.STOPPED
                        && fleet.openMarks().stream()
                                .anyMatch(each -> isOwn(each) && !isPause(each)))) {
            return all;
        }
        all.addAll(findings(CheckFinding.Severity.PAUSE, ""));
        for (int index = 0; index < rollout.waves().size(); index++) {
            List<Found> checks = failedChecks(index);
            all.addAll(checks.isEmpty() ? failedTargets(index) : checks);
        }
        closedRegression(fleet).ifPresent(all::add);
        return all;
    }

    /** The previous release has kept only the text of a regression that outlasted its watch. */
    private Optional<Found> closedRegression(FleetRevisions fleet) {
        boolean isLatest =
                fleet.entries().reversed().stream()
                        .flatMap(each -> each.rollout().stream())
                        .limit(1)
                        .anyMatch(rollout.id().uuid()::equals);
        if (!isLatest || fleet.marks().stream().anyMatch(this::isOwn)) {
            return Optional.empty();
        }
        return rollout.analysis().stream()
                .flatMap(each -> each.doubts().stream())
                .filter(each -> each.part().isEmpty())
                .findFirst()
                .map(each ->
                        new Found(failure(Mark.Kind.REGRESSION, "", each.text(), List.of()), ""));
    }

    private List<Found> failedChecks(int index) {
        Rollout.Wave wave = rollout.waves().get(index);
        return wave.checks().stream()
                .filter(each -> each.standing() == CheckState.Standing.FAILED)
                .map(each ->
                        new Found(
                                failure(
                                        Mark.Kind.WAVE_CHECK,
                                        each.name(),
                                        CheckTexts.failed(
                                                Rollout.Wave.label(index, wave.name()), each),
                                        targets),
                                each.since().toString()))
                .toList();
    }

    /** Failures below the threshold of the policy count only if the change has worked nowhere. */
    private List<Found> failedTargets(int index) {
        Rollout.Wave wave = rollout.waves().get(index);
        boolean hasOnlyFailed =
                rollout.counts().of(TargetStatus.SUCCEEDED) == 0
                        && EnumSet.of(
                                        RolloutStatus.COMPLETED,
                                        RolloutStatus.SUPERSEDED,
                                        RolloutStatus.ABORTED)
                                .contains(rollout.state().status());
        if (wave.newFailures() == 0 || (wave.status() != WaveStatus.FAILED && !hasOnlyFailed)) {
            return List.of();
        }
        List<Target> failed =
                targets.stream()
                        .filter(each -> each.wave() == index && !each.failure().isEmpty())
                        .toList();
        String occurrence =
                "%d %d %d"
                        .formatted(
                                index,
                                wave.acknowledgedFailures(),
                                failed.stream().mapToInt(Target::attempt).max().orElse(0));
        List<Target> unhealthy =
                failed.stream()
                        .filter(each -> !each.failure().equals(TargetReason.DATA_FLOW.text()))
                        .toList();
        List<Found> all = new ArrayList<>();
        if (unhealthy.size() < failed.size()) {
            all.addAll(findings(CheckFinding.Severity.FAIL, occurrence));
        }
        if (!unhealthy.isEmpty()) {
            String text =
                    "%s failed in %s: %s"
                            .formatted(
                                    Plural.of(wave.newFailures(), "agent"),
                                    Rollout.Wave.label(index, wave.name()),
                                    unhealthy.getFirst().failure().replace('_', ' '));
            all.add(new Found(failure(Mark.Kind.HEALTH, "", text, unhealthy), occurrence));
        }
        return List.copyOf(all);
    }

    private List<Found> findings(CheckFinding.Severity severity, String occurrence) {
        return DataFlowNotes.measured(rollout).stream()
                .filter(each ->
                        each.isOpen()
                                && each.severity() == severity
                                && each.subject().code() != FindingCode.UNPROVEN)
                .map(each -> new Found(failure(each), occurrence + each.extent().since()))
                .toList();
    }

    /**
     * The agents of a finding about senders are of another fleet, so their gateways stand for it.
     */
    private Mark.Failure failure(CheckFinding finding) {
        return new Mark.Failure(
                finding.severity() == CheckFinding.Severity.REGRESSION
                        ? Mark.Kind.REGRESSION
                        : Mark.Kind.DATA_FLOW,
                finding.subject().id(),
                finding.text(),
                finding.extent().hosts(),
                finding.otherFleet().isPresent()
                        ? targets.stream().limit(MAX_HOSTS).map(Target::agent).toList()
                        : finding.extent().affected(),
                now,
                AnalysisJson.writeFinding(finding.withSeries(List.of())));
    }

    private Mark.Failure failure(Mark.Kind kind, String check, String text, List<Target> affected) {
        List<Target> some = affected.stream().limit(MAX_HOSTS).toList();
        return new Mark.Failure(
                kind,
                check,
                text,
                some.stream().map(Target::host).filter(each -> !each.isEmpty()).toList(),
                some.stream().map(Target::agent).toList(),
                now,
                "");
    }

    /** An operator who accepts a failure also accepts it where an earlier rollout had it. */
    private FleetRevisions settle(FleetRevisions stored, Mark mark) {
        Optional<String> by = acceptedBy(mark);
        if (by.isEmpty()) {
            boolean hasRecovered =
                    isPause(mark)
                            && findingsOf(mark).findAny().isEmpty()
                            && mark.failure().agents().stream().noneMatch(this::hasFailed);
            return hasRecovered
                    ? MarkTransitions.ended(
                            stored,
                            mark,
                            new MarkTransitions.Evidence(Mark.How.PASSED, mark.revision(), now, ""))
                    : stored;
        }
        FleetRevisions fleet = stored;
        for (Mark each : stored.openMarks()) {
            if (each.equals(mark)
                    || (!isOwn(each)
                            && each.covers(mark.revision())
                            && isSameFailure(each, mark))) {
                fleet =
                        MarkTransitions.ended(
                                fleet,
                                each,
                                new MarkTransitions.Evidence(
                                        Mark.How.ACCEPTED, mark.revision(), now, by.get()));
            }
        }
        return fleet;
    }

    private boolean isSameFailure(Mark earlier, Mark own) {
        return own.kind() == Mark.Kind.HEALTH
                ? earlier.kind() == Mark.Kind.HEALTH
                        && earlier.failure().agents().stream().allMatch(this::hasFailed)
                : earlier.failure().check().equals(own.failure().check());
    }

    /** Empty text after a resume, which only the timeline and the audit log attribute. */
    private Optional<String> acceptedBy(Mark mark) {
        if (mark.kind() == Mark.Kind.WAVE_CHECK) {
            return rollout.waves().reversed().stream()
                    .flatMap(each -> each.checks().stream())
                    .filter(each -> each.name().equals(mark.failure().check()))
                    .findFirst()
                    .filter(each -> each.standing() == CheckState.Standing.OVERRIDDEN)
                    .map(_ -> "");
        }
        if (findingsOf(mark).anyMatch(CheckFinding::pauses)) {
            return Optional.empty();
        }
        List<AgentId> agents = mark.failure().agents();
        boolean isResumed =
                !agents.isEmpty()
                        && agents.stream().allMatch(this::hasFailed)
                        && RevisionVerdict.of(rollout) != FleetRevisions.State.STOPPED
                        && rollout.waves().stream().allMatch(each -> each.newFailures() == 0);
        if (isResumed) {
            return Optional.of("");
        }
        return isPause(mark) && findingsOf(mark).noneMatch(CheckFinding::isOpen)
                ? findingsOf(mark)
                        .flatMap(each -> each.acceptance().stream())
                        .map(CheckFinding.Acceptance::by)
                        .findFirst()
                : Optional.empty();
    }

    /** Empty for a mark that has ended, or that does not come from the data flow analysis. */
    public static Optional<CheckFinding> findingOf(Mark mark) {
        return Optional.of(mark.failure().finding())
                .filter(each -> !each.isEmpty())
                .map(AnalysisJson::readFinding);
    }

    private static boolean isPause(Mark mark) {
        return findingOf(mark).filter(CheckFinding::pauses).isPresent();
    }

    private Stream<CheckFinding> findingsOf(Mark mark) {
        return DataFlowNotes.measured(rollout).stream()
                .filter(each -> each.subject().id().equals(mark.failure().check()));
    }

    private boolean hasFailed(AgentId agent) {
        return targets.stream()
                .anyMatch(each -> each.agent().equals(agent) && !each.failure().isEmpty());
    }
}
