package dev.myriarch.delivery.rollout.engine;

import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.OperatorOverride;
import dev.myriarch.delivery.rollout.OperatorPause;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.TargetCounts;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.decision.BacklogRules;
import dev.myriarch.delivery.rollout.decision.ConfigGate;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.FindingTexts;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Which actions an operator may take now, and why not the others. */
public final class ActionRules {
    private static final Set<OperatorAction> ACCEPTING =
            Set.of(OperatorAction.ACCEPT_VOLUME_DROP, OperatorAction.ACCEPT_FINDING);

    private ActionRules() {}

    /**
     * One action as the API shows it.
     *
     * @param refusal why it is not allowed now, for people; empty when it is
     * @param needsReason whether it is refused without one
     */
    public record Allowed(OperatorAction action, Optional<String> refusal, boolean needsReason) {
        public Allowed {
            Objects.requireNonNull(action, "action");
        }

        public boolean isAllowed() {
            return refusal.isEmpty();
        }
    }

    /** Every action in a stable order, for this person. The view needs no targets. */
    public static List<Allowed> actions(RolloutView view, Person person) {
        return Arrays.stream(OperatorAction.values())
                .filter(action ->
                        !ACCEPTING.contains(action)
                                || view.checksDataFlow()
                                || (action == OperatorAction.ACCEPT_FINDING
                                        && !view.rollout().notes().masking().losses().isEmpty()))
                .filter(action ->
                        action != OperatorAction.OVERRIDE_BACKLOG
                                || BacklogRules.appliesTo(view.rollout()))
                .map(action ->
                        new Allowed(
                                action,
                                refusal(view, action, person),
                                whyReason(view, action).isPresent()))
                .toList();
    }

    private static Optional<String> refusal(
            RolloutView view, OperatorAction action, Person person) {
        return refusal(view, action)
                .or(() ->
                        action == OperatorAction.APPROVE
                                ? SeparateApproverRule.refusal(view, person)
                                : Optional.empty());
    }

    /**
     * Why the action is not allowed now, whoever asks; empty when it is. The view needs no targets.
     */
    public static Optional<String> refusal(RolloutView view, OperatorAction action) {
        RolloutStatus status = view.rollout().state().status();
        return switch (action) {
            case PAUSE ->
                    status == RolloutStatus.PAUSED && !OperatorPause.holds(view.rollout())
                            ? Optional.empty()
                            : pause(status);
            case RESUME -> resume(view, status, false);
            case ABORT -> status.isLive() ? Optional.empty() : Optional.of(over(status));
            case APPROVE -> approve(status);
            case ROLLBACK ->
                    view.rollout().isRestart()
                            ? Optional.of(
                                    "a restart cannot be rolled back; fix the hosts and retry, or abort it")
                            : rollback(status, view.rollout().change().kind());
            case RETRY_FAILED -> retry(view, status);
            case OVERRIDE_FREEZE -> overrideFreeze(view, status);
            case OVERRIDE_BACKLOG -> overrideBacklog(view.rollout(), status);
            case ACCEPT_VOLUME_DROP, ACCEPT_FINDING -> accept(view.rollout(), action, "");
        };
    }

    /** The same with what the operator says. */
    public static Optional<String> refusal(RolloutView view, EngineEvent.Requested request) {
        boolean consents = request.action() == OperatorAction.RESUME && request.allowUnmasked();
        return (consents
                        ? resume(view, view.rollout().state().status(), true)
                        : refusal(view, request.action(), request.person()))
                .or(() ->
                        request.action() == OperatorAction.ACCEPT_FINDING
                                ? accept(view.rollout(), request.action(), request.finding())
                                : Optional.empty())
                .or(() ->
                        request.reason().isBlank()
                                ? whyReason(view, request.action())
                                : Optional.empty());
    }

    /** Whether a paused rollout resumes automatically once its findings are accepted. */
    public static boolean resumesOnAcceptance(Rollout rollout) {
        return AnalysisSteps.isPausedForFindings(rollout);
    }

    /** Why the action takes a reason; empty when it does not. */
    private static Optional<String> whyReason(RolloutView view, OperatorAction action) {
        if (action == OperatorAction.OVERRIDE_FREEZE) {
            return Optional.of("overriding a freeze requires a reason");
        }
        if (action == OperatorAction.OVERRIDE_BACKLOG) {
            return Optional.of("discarding queued data requires a reason");
        }
        if (OperatorSteps.goesOn(action) && ConfigGate.isHeld(view.rollout())) {
            return Optional.of(
                    "the configuration is incompatible with this version; give a reason to continue");
        }
        return action == OperatorAction.RESUME
                ? CheckSteps.stuck(view.rollout(), view.policy()).stream()
                        .findFirst()
                        .map(check ->
                                "check %s has not passed; give a reason to skip it"
                                        .formatted(check.name()))
                : Optional.empty();
    }

    private static Optional<String> overrideFreeze(RolloutView view, RolloutStatus status) {
        if (!status.isLive()) {
            return Optional.of(over(status));
        }
        if (view.policy().gates().freezes().isEmpty()) {
            return Optional.of("the rollout's policy has no freezes");
        }
        return view.rollout().notes().has(OperatorOverride.Kind.FREEZE)
                ? Optional.of("the freezes are already overridden")
                : Optional.empty();
    }

    private static Optional<String> overrideBacklog(Rollout rollout, RolloutStatus status) {
        if (!status.isLive()) {
            return Optional.of(over(status));
        }
        if (!BacklogRules.appliesTo(rollout) || status == RolloutStatus.ROLLING_BACK) {
            return Optional.of("this rollout does not wait for backlogs");
        }
        return BacklogRules.isOverridden(rollout)
                ? Optional.of("backlogs are already overridden")
                : Optional.empty();
    }

    private static Optional<String> resume(
            RolloutView view, RolloutStatus status, boolean allowUnmasked) {
        if (status != RolloutStatus.PAUSED) {
            return Optional.of("only a paused rollout can be resumed; " + is(status));
        }
        List<CheckFinding> allowed =
                allowUnmasked ? view.rollout().notes().masking().open() : List.of();
        return Optional.of(
                        DataFlowNotes.pausing(view.rollout()).stream()
                                .filter(each -> !allowed.contains(each))
                                .toList())
                .filter(open -> !open.isEmpty())
                .map(open ->
                        "the rollout cannot resume while a finding is open: "
                                + FindingTexts.inWave(view.rollout(), open));
    }

    /**
     * @param finding an ID; empty for any
     */
    private static Optional<String> accept(Rollout rollout, OperatorAction action, String finding) {
        RolloutStatus status = rollout.state().status();
        if (!status.isLive()) {
            return Optional.of(over(status));
        }
        if (status == RolloutStatus.PAUSED
                && !AnalysisSteps.acceptedBy(rollout, action, finding).isEmpty()) {
            return Optional.empty();
        }
        if (action == OperatorAction.ACCEPT_VOLUME_DROP) {
            boolean isAccepted =
                    DataFlowNotes.findings(rollout).stream()
                            .anyMatch(
                                    each -> !each.isOpen() && each.subject().code().isVolumeDrop());
            return Optional.of(
                    isAccepted
                            ? "the volume drop is already accepted"
                            : "the rollout is not paused for a volume drop");
        }
        List<String> open =
                DataFlowNotes.acceptable(rollout).stream()
                        .map(each -> each.idAmong(DataFlowNotes.findings(rollout)))
                        .toList();
        return Optional.of(
                status != RolloutStatus.PAUSED || open.isEmpty()
                        ? "the rollout is not paused for a finding that can be accepted"
                        : "no open finding that can be accepted has this ID; these are open: "
                                + String.join(", ", open));
    }

    private static Optional<String> pause(RolloutStatus status) {
        return switch (status) {
            case PENDING, RUNNING, WAITING_APPROVAL -> Optional.empty();
            case PAUSED -> Optional.of("the rollout is already paused");
            case FAILED -> Optional.of("the rollout has failed, so there is nothing to pause");
            case ROLLING_BACK -> Optional.of("a rollback cannot be paused; abort it instead");
            case COMPLETED, ABORTED, ROLLED_BACK, SUPERSEDED -> Optional.of(over(status));
        };
    }

    private static Optional<String> approve(RolloutStatus status) {
        return switch (status) {
            case WAITING_APPROVAL -> Optional.empty();
            case PAUSED -> Optional.of("the rollout is paused; resume it first");
            case PENDING, RUNNING, FAILED, ROLLING_BACK ->
                    Optional.of("no wave is awaiting approval; " + is(status));
            case COMPLETED, ABORTED, ROLLED_BACK, SUPERSEDED -> Optional.of(over(status));
        };
    }

    private static Optional<String> rollback(RolloutStatus status, RolloutKind kind) {
        return switch (status) {
            case RUNNING, WAITING_APPROVAL, PAUSED, FAILED -> Optional.empty();
            case PENDING -> Optional.of("no agent has started yet; abort the rollout instead");
            case ROLLING_BACK -> Optional.of("the rollout is already being rolled back");
            case COMPLETED, ABORTED, ROLLED_BACK, SUPERSEDED ->
                    Optional.of(
                            over(status)
                                    + switch (kind) {
                                        case CONFIG -> "; revert the fleet instead";
                                        case VERSION, SUPERVISOR, UPDATER ->
                                                "; revert the change in Git instead";
                                        case CONNECTION ->
                                                "; restore the previous settings and request another change instead";
                                        case SECRETS ->
                                                "; restore the previous value in its file instead";
                                    });
        };
    }

    private static Optional<String> retry(RolloutView view, RolloutStatus status) {
        return switch (status) {
            case RUNNING, WAITING_APPROVAL, PAUSED, FAILED, COMPLETED -> again(view, 0);
            // A version may have been chosen by a person, and then there is no commit to change.
            case ABORTED ->
                    view.rollout().change().kind().isVersioned()
                            ? again(view, view.rollout().counts().of(TargetStatus.CANCELLED))
                            : Optional.of(over(status));
            case PENDING -> Optional.of("no agent has started yet");
            case ROLLING_BACK -> Optional.of("the rollout is being rolled back");
            // The same secret or connection request cannot be committed again.
            case ROLLED_BACK ->
                    view.rollout().change().kind().isHostPackage()
                            ? again(view, view.rollout().counts().total())
                            : Optional.of(over(status));
            case SUPERSEDED -> Optional.of(over(status));
        };
    }

    private static Optional<String> again(RolloutView view, int aborted) {
        TargetCounts counts = view.rollout().counts();
        if (counts.of(TargetStatus.FAILED) + counts.of(TargetStatus.SKIPPED) + aborted == 0
                && !view.rollout().hasFailedCheck()) {
            return Optional.of("no agent failed or was skipped");
        }
        return view.surroundings().replaced()
                ? Optional.of("the fleet has a newer rollout")
                : Optional.empty();
    }

    private static String over(RolloutStatus status) {
        return status == RolloutStatus.COMPLETED
                ? "this rollout is already complete"
                : "this rollout was " + words(status);
    }

    private static String is(RolloutStatus status) {
        return "this one is " + words(status);
    }

    private static String words(RolloutStatus status) {
        return status.text().replace('_', ' ');
    }
}
