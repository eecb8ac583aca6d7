package dev.myriarch.delivery.rollout.decision;

import dev.myriarch.delivery.rollout.CheckReply;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.Waiting;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.flow.TargetFlow;
import dev.myriarch.delivery.rollout.flow.WaveFlow;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Why a decision about a rollout is due. */
public sealed interface EngineEvent {
    /** Time has passed, or an agent has reported something. */
    record Tick(UnloadedTargetSummary unloaded) implements EngineEvent {
        /** On a view with all the targets that a tick needs. */
        public Tick() {
            this(UnloadedTargetSummary.NONE);
        }
    }

    /**
     * An operator asks for something; {@code ActionRules.refusal} says whether it is allowed.
     *
     * @param reason may be empty
     * @param finding the ID for {@link OperatorAction#ACCEPT_FINDING}; empty for other actions
     * @param allowUnmasked the person consents to the masking that the action loses
     */
    record Requested(
            OperatorAction action,
            Person person,
            String reason,
            String finding,
            boolean allowUnmasked)
            implements EngineEvent {
        public Requested(OperatorAction action, Person person, String reason, String finding) {
            this(action, person, reason, finding, false);
        }

        public Requested(OperatorAction action, Person person, String reason) {
            this(action, person, reason, "");
        }

        public Requested {
            Objects.requireNonNull(action, "action");
            Objects.requireNonNull(person, "person");
            Objects.requireNonNull(reason, "reason");
        }

        /** Reference of the principal. */
        public String by() {
            return person.reference();
        }
    }

    /** A request to retry whose targets were read beforehand, so that the view needs none. */
    record RetryPrepared(Requested request, Retry retry) implements EngineEvent {}

    /**
     * The executor is about to be asked for these updates. A call may take minutes, so each is
     * decided about anew: the decision has those as {@link Effect.StartUpdates} that may begin, and
     * writes down that they are asked for. Whoever leads next may not hear the answer.
     */
    record ExecutorNeeded(int wave, List<Effect.Update> updates) implements EngineEvent {
        public ExecutorNeeded {
            updates = List.copyOf(updates);
        }
    }

    /**
     * The result of {@link Effect.StartUpdates}.
     *
     * @param calledAt when the call began; reports of before are about something else
     */
    record ExecutorAnswered(Instant calledAt, Map<Effect.Update, Answer> answers)
            implements EngineEvent {
        public ExecutorAnswered {
            Objects.requireNonNull(calledAt, "calledAt");
            answers = Map.copyOf(answers);
        }

        /** Whom the answers are about. */
        public Set<AgentId> agents() {
            return answers.keySet().stream().map(Effect.Update::agent).collect(Collectors.toSet());
        }
    }

    /** Something went wrong in the executor after it had accepted updates. */
    sealed interface ExecutorFailure extends EngineEvent {
        /** The targets that the decision's view must have. */
        List<AgentId> agents();

        /** The executor has given up these updates, each with its reason. */
        record OfUpdates(Map<Effect.Update, String> reasons) implements ExecutorFailure {
            public OfUpdates {
                reasons = Map.copyOf(reasons);
            }

            @Override
            public List<AgentId> agents() {
                return reasons.keySet().stream().map(Effect.Update::agent).toList();
            }
        }

        /** {@link Effect.CancelUpdates} did not work, so hosts may still change. */
        record OfCancellation(String reason) implements ExecutorFailure {
            @Override
            public List<AgentId> agents() {
                return List.of();
            }
        }
    }

    /** The result of {@link Effect.AskCheck}. */
    sealed interface CheckEvent extends EngineEvent {
        /** The targets that the decision's view must have. */
        default List<AgentId> agents() {
            return List.of();
        }
    }

    /**
     * The answer of a wave's check to {@link Effect.AskCheck}, whose {@code wave}, {@code check}
     * and {@code due} it repeats.
     *
     * @param before what the query said when the wave began; empty when that was not asked, or not
     *     answered
     * @param query as it was asked, cut for people; empty for pipelines
     */
    record CheckAnswered(
            int wave,
            String check,
            Instant due,
            CheckReply reply,
            Optional<Double> before,
            String query)
            implements CheckEvent {
        public CheckAnswered {
            Objects.requireNonNull(check, "check");
            Objects.requireNonNull(due, "due");
            Objects.requireNonNull(reply, "reply");
            Objects.requireNonNull(before, "before");
            Objects.requireNonNull(query, "query");
        }
    }

    /**
     * A round of the data flow analysis, whose {@code due} it repeats.
     *
     * @param waves the summaries of waves, by their index
     * @param targets those with a new result; the decision's view must have them
     * @param isSoaking another fleet waits for the completed rollout, so its watch has no end yet
     * @param read the rollout as the round has read it
     */
    record Analyzed(
            Instant due,
            Analysis analysis,
            Map<Integer, WaveFlow> waves,
            List<TargetFlow> targets,
            boolean isSoaking,
            Optional<Rollout> read)
            implements CheckEvent {

        public Analyzed {
            waves = Map.copyOf(waves);
            targets = List.copyOf(targets);
        }

        @Override
        public List<AgentId> agents() {
            return targets.stream().map(TargetFlow::agent).toList();
        }
    }

    /** What an executor says about one target. */
    sealed interface Answer {
        /**
         * @param reference job or delivery, may be empty
         */
        record Started(String reference) implements Answer {}

        /** The host cannot take the package any more, which says nothing about the package. */
        record Ineligible(String reason) implements Answer {}

        /**
         * Not yet, and no mistake: the target is asked for again, less often the longer it takes.
         *
         * @param code such as {@link Waiting.Code#ARTIFACT}
         */
        record Later(Waiting.Code code, String reason) implements Answer {}

        /**
         * A request is open that people have to merge before anything changes. The target keeps its
         * place among those that change, and is asked for again to hear what became of the request.
         *
         * @param again when to ask
         */
        record Merging(String reason, Instant again) implements Answer {}

        record Failed(String message) implements Answer {}
    }
}
