package dev.myriarch.delivery.recovery.commit;

import dev.myriarch.delivery.promotion.PromotionChoice;
import dev.myriarch.delivery.recovery.RevertPlan;
import dev.myriarch.delivery.recovery.plan.ActionPlan;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.marks.RolloutMarks;
import dev.myriarch.fleet.assignment.ChangeHold;
import dev.myriarch.fleet.assignment.Mark;
import dev.myriarch.lib.base.Plural;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What an action on a commit would do in one fleet. */
public sealed interface FleetAction {
    String fleet();

    /** One sentence: what happens, or why nothing does. */
    String summary();

    /** The fleet stays as it is. */
    record Skip(String fleet, Reason reason, String summary) implements FleetAction {}

    /** The API shows the names in lower case. */
    enum Reason {
        /** Only another commit can undo it. */
        GIT,
        /** There is nothing to do. */
        NONE,
        REFUSED
    }

    /** An action that changes something. */
    sealed interface Change extends FleetAction {
        /** Identifies the plan. It changes when the operator has to review the plan again. */
        String id();
    }

    /**
     * @param held the revisions around the commit; empty if their files are gone
     * @param rollback an unfinished rollout whose rollback also takes the commit back
     */
    record Revert(
            String fleet,
            RevertPlan revert,
            Optional<ChangeHold.Revisions> held,
            ActionPlan plan,
            Optional<RolloutId> rollback)
            implements Change {
        @Override
        public String summary() {
            return plan.summary();
        }

        @Override
        public String id() {
            return plan.id();
        }
    }

    record Promote(String fleet, PromotionChoice choice, ActionPlan plan) implements Change {
        @Override
        public String summary() {
            return plan.summary();
        }

        @Override
        public String id() {
            return choice.id();
        }
    }

    /** A finding for which a rollout has paused. */
    record Pause(RolloutId rollout, CheckFinding finding) {}

    /**
     * A rollout that an operator or failed agents have paused.
     *
     * @param needsRetry whether its failed agents can take the change once it is accepted
     */
    record StaysPaused(RolloutId rollout, boolean needsRetry) {
        String command() {
            return "myrctl rollout %s %s".formatted(needsRetry ? "retry" : "resume", rollout);
        }
    }

    /**
     * @param marks the open failures, of which some repeat a finding in {@code pauses}
     * @param laterFleets those in which findings about volume, pipelines and log contents are
     *     accepted in advance
     */
    record Accept(
            String fleet,
            List<Pause> pauses,
            List<Mark> marks,
            List<String> laterFleets,
            List<StaysPaused> staysPaused)
            implements Change {
        /** The text of each failure, once. */
        public List<String> failures() {
            return Stream.concat(
                            pauses.stream().map(each -> each.finding().text()),
                            marks.stream().filter(each -> !repeatsPause(each)).map(Mark::text))
                    .toList();
        }

        private boolean repeatsPause(Mark mark) {
            return pauses.stream()
                    .anyMatch(each ->
                            each.rollout().uuid().equals(mark.rollout())
                                    && each.finding()
                                            .subject()
                                            .id()
                                            .equals(mark.failure().check()));
        }

        List<CheckFinding> findings() {
            return Stream.concat(
                            pauses.stream().map(Pause::finding),
                            marks.stream()
                                    .filter(each -> !repeatsPause(each))
                                    .flatMap(each -> RolloutMarks.findingOf(each).stream()))
                    .toList();
        }

        @Override
        public String summary() {
            return "fleet %s accepts %s".formatted(fleet, Plural.of(failures().size(), "failure"))
                    + (laterFleets.isEmpty()
                            ? ""
                            : "; those about volume, pipelines and log contents are also accepted in "
                                    + String.join(", ", laterFleets))
                    + staysPaused.stream()
                            .map(each ->
                                    "; its rollout stays paused until you run: " + each.command())
                            .collect(Collectors.joining());
        }

        @Override
        public String id() {
            return ActionPlan.idOf(
                    Stream.of(
                                    Stream.of(fleet),
                                    pauses.stream()
                                            .map(each ->
                                                    each.rollout()
                                                            + " "
                                                            + each.finding().subject().exactId()),
                                    marks.stream().map(Mark::id),
                                    laterFleets.stream())
                            .flatMap(each -> each));
        }
    }
}
