package dev.myriarch.delivery.rollout;

import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/**
 * One agent in a rollout.
 *
 * @param wave index of its wave
 * @param hostName as it was when the target was added; the agent may be gone
 * @param progress phase, steps, download and source, as the API shows them
 * @param observations what the engine has to remember
 * @param updatedAt guards updates: a write that expects another time changes no row
 */
public record RolloutTarget(
        AgentId agent,
        int wave,
        String hostName,
        Refs refs,
        State state,
        Value.Mapping progress,
        Observations observations,
        Instant updatedAt) {
    public RolloutTarget {
        Objects.requireNonNull(agent, "agent");
        Objects.requireNonNull(hostName, "hostName");
        Objects.requireNonNull(refs, "refs");
        Objects.requireNonNull(state, "state");
        Objects.requireNonNull(progress, "progress");
        Objects.requireNonNull(observations, "observations");
        Objects.requireNonNull(updatedAt, "updatedAt");
    }

    /** A target that was not started. */
    public static RolloutTarget planned(
            AgentId agent, int wave, String hostName, Refs refs, Instant now) {
        return new RolloutTarget(
                agent,
                wave,
                hostName,
                refs,
                State.PLANNED,
                Value.emptyMapping(),
                Observations.NONE,
                now);
    }

    /** This target in another state; its {@link #updatedAt} still is the one that was read. */
    public RolloutTarget with(State next) {
        return with(next, observations);
    }

    /** The same with other observations. */
    public RolloutTarget with(State next, Observations seen) {
        return new RolloutTarget(agent, wave, hostName, refs, next, progress, seen, updatedAt);
    }

    /** The same for an agent that has nothing that it could go back to. */
    public RolloutTarget withoutWayBack() {
        return returningTo("");
    }

    /** With another rollback target. */
    public RolloutTarget returningTo(String from) {
        return new RolloutTarget(
                agent,
                wave,
                hostName,
                new Refs(from, refs.to()),
                state,
                progress,
                observations,
                updatedAt);
    }

    /** The same with another progress. */
    public RolloutTarget with(Value.Mapping newProgress) {
        return new RolloutTarget(
                agent, wave, hostName, refs, state, newProgress, observations, updatedAt);
    }

    /**
     * Whether the executor was called for it, perhaps by an earlier leader, and may have started.
     */
    public boolean hasSlot() {
        return observations.asked().isPresent();
    }

    /** It got the change and is as unhealthy as before, which is no failure of the change. */
    public boolean wasUnhealthyBefore() {
        return state.status() == TargetStatus.SKIPPED
                && state.reason().equals(TargetReason.UNHEALTHY_BEFORE.text());
    }

    /**
     * @param from hash or version before, empty when there was none
     * @param to hash or version that it shall get
     */
    public record Refs(String from, String to) {
        public Refs {
            Objects.requireNonNull(from, "from");
            Objects.requireNonNull(to, "to");
        }
    }

    /**
     * @param reason code of why it has this status, such as {@code offline}; may be empty
     * @param message the same for people; may be empty
     * @param attempt 0 before the first start
     * @param executorReference job or delivery of the executor
     * @param verifiedAt when the health wait began
     */
    public record State(
            TargetStatus status,
            String reason,
            String message,
            int attempt,
            Optional<String> executorReference,
            Optional<Instant> startedAt,
            Optional<Instant> verifiedAt,
            Optional<Instant> finishedAt) {
        static final State PLANNED =
                new State(
                        TargetStatus.PENDING,
                        "",
                        "",
                        0,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());

        public State {
            Objects.requireNonNull(status, "status");
            Objects.requireNonNull(reason, "reason");
            Objects.requireNonNull(message, "message");
            if (attempt < 0) {
                throw new IllegalArgumentException("attempt " + attempt);
            }
        }

        /** The agent was offered the configuration or version. */
        public State started(Instant at, Optional<String> reference) {
            return new State(
                    TargetStatus.IN_PROGRESS,
                    "",
                    "",
                    attempt + 1,
                    reference,
                    Optional.of(at),
                    Optional.empty(),
                    Optional.empty());
        }

        /** An attempt that came to nothing before the agent was offered anything. */
        public State refused(String code, String text, Instant at) {
            return new State(
                    TargetStatus.FAILED,
                    code,
                    text,
                    attempt + 1,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(at));
        }

        /** The agent says that it has it, and the health wait begins, perhaps again. */
        public State verifying(Instant at) {
            return new State(
                    TargetStatus.VERIFYING,
                    "",
                    "",
                    attempt,
                    executorReference,
                    startedAt,
                    Optional.of(at),
                    Optional.empty());
        }

        /** The state while the agent is rolled back. The message keeps the original failure. */
        public State returning() {
            return new State(
                    TargetStatus.IN_PROGRESS,
                    "",
                    message,
                    attempt,
                    executorReference,
                    startedAt,
                    verifiedAt,
                    Optional.empty());
        }

        /** Nothing follows, unless an operator asks for it. */
        public State ended(TargetStatus end, String code, String text, Instant at) {
            return new State(
                    end,
                    code,
                    text,
                    attempt,
                    executorReference,
                    startedAt,
                    verifiedAt,
                    Optional.of(at));
        }

        /** The same after one more attempt. */
        public State attempted() {
            return new State(
                    status,
                    reason,
                    message,
                    attempt + 1,
                    executorReference,
                    startedAt,
                    verifiedAt,
                    finishedAt);
        }

        /** Not started, or not again. */
        public State waiting(TargetStatus waiting, String code, String text) {
            return new State(
                    waiting,
                    code,
                    text,
                    attempt,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
        }
    }

    /** What the executor last said of a target that it has not started. */
    public String lastAnswer() {
        return observations.deferral().map(Deferral::reason).orElse(state.message());
    }
}
