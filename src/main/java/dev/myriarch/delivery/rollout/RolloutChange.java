package dev.myriarch.delivery.rollout;

import dev.myriarch.delivery.rollout.backlog.Restart;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.flow.TargetFlow;
import dev.myriarch.delivery.rollout.flow.WaveFlow;
import dev.myriarch.fleet.dataflow.FlowSample;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One write of a decision. Each write names the state that it expects, so that when two replicas
 * decide on the same state only one takes effect.
 */
public sealed interface RolloutChange {
    /**
     * Another status. The first {@link RolloutStatus#RUNNING} sets the start, a status that is not
     * live the end.
     */
    record SetStatus(RolloutStatus expected, RolloutStatus next, String reason)
            implements RolloutChange {}

    /** Where a rollout is that keeps its status. */
    record SetProgress(
            RolloutStatus expected, int currentWave, Optional<Instant> wakeAt, RolloutNotes notes)
            implements RolloutChange {}

    /**
     * Another status of a wave. The first {@link WaveStatus#RUNNING} sets the start, a final status
     * the end.
     */
    record SetWaveStatus(int wave, WaveStatus expected, WaveStatus next) implements RolloutChange {}

    /** The stored policy, after a commit has edited its freezes. */
    record SetPolicy(Value.Mapping policy) implements RolloutChange {}

    /** Lets a wave begin that waits for its approval. */
    record ApproveWave(int wave, String by) implements RolloutChange {}

    /**
     * Stores the baseline for the checks of a wave: its hosts, the hosts to compare them with, and
     * the errors that its agents already report. Written before the first agent changes.
     */
    record NoteBefore(int wave) implements RolloutChange {}

    /** How far the checks of a wave are. */
    record SetChecks(int wave, List<CheckState> checks) implements RolloutChange {
        public SetChecks {
            checks = List.copyOf(checks);
        }
    }

    /**
     * Stores the current data flow of agents that are about to get the change.
     *
     * @param unproven those of them that already run the change of an unfinished rollout
     */
    record NoteFlowBefore(List<AgentId> agents, Set<AgentId> unproven) implements RolloutChange {
        public NoteFlowBefore {
            unproven = Set.copyOf(unproven);
            agents = List.copyOf(agents);
        }
    }

    /** Adds to the timeline what these restarts dropped, by the agents' reports. */
    record NoteRestarts(List<Restarted> restarts) implements RolloutChange {
        public NoteRestarts {
            restarts = List.copyOf(restarts);
        }

        /**
         * @param since when the agent was offered the change or the rollback
         * @param isConfirmed a new collector process runs what was offered, or is certain to
         * @param runningSince the process that stops was not started before this
         */
        public record Restarted(
                RolloutTarget target,
                Restart restart,
                Instant since,
                boolean isConfirmed,
                Instant runningSince) {
            /** The reports of an earlier process show what an earlier restart dropped. */
            public List<FlowSample> ofStoppedProcess(List<FlowSample> history) {
                return history.stream()
                        .filter(each -> !each.processStart().isBefore(runningSince))
                        .toList();
            }
        }
    }

    /** The state of the data flow analysis. */
    record SetAnalysis(Analysis analysis) implements RolloutChange {}

    /** The summaries of waves, by their index, and the new results of targets. */
    record SetDataFlow(Map<Integer, WaveFlow> waves, List<TargetFlow> results)
            implements RolloutChange {
        public SetDataFlow {
            waves = Map.copyOf(waves);
            results = List.copyOf(results);
        }
    }

    /** An operator took note of the failures of a wave. */
    record AcknowledgeFailures(int wave, int expected, int failures) implements RolloutChange {}

    /** A target, guarded by the {@link RolloutTarget#updatedAt} that was read. */
    record UpdateTarget(RolloutTarget target) implements RolloutChange {}

    /**
     * Ends every target that has one of these statuses now, whichever the decision has seen. Their
     * progress stays as it was.
     *
     * @param reason text of a {@link TargetReason}
     */
    record EndTargets(Set<TargetStatus> statuses, TargetStatus next, String reason)
            implements RolloutChange {
        public EndTargets {
            statuses = Set.copyOf(statuses);
        }
    }

    /**
     * Changes each of these targets as {@code Retry.again} says. Each must still be one that gets
     * another attempt.
     */
    record RetryTargets(List<AgentId> agents, RolloutKind kind, Instant at)
            implements RolloutChange {
        public RetryTargets {
            agents = List.copyOf(agents);
        }
    }

    /** Agents that came later; none of them is a target yet. */
    record AddTargets(List<RolloutTarget> targets) implements RolloutChange {
        public AddTargets {
            targets = List.copyOf(targets);
        }
    }

    record AddEvent(RolloutEvent event) implements RolloutChange {}
}
