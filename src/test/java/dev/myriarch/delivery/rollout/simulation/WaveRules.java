package dev.myriarch.delivery.rollout.simulation;

import static dev.myriarch.delivery.rollout.simulation.BrokenRule.unless;

import dev.myriarch.delivery.rollout.KeptRollout;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutFlag;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetCounts;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.WaveStatus;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Wave;
import dev.myriarch.platform.domain.AgentId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Each target has its wave for good, and waves begin one after the other. */
final class WaveRules {
    private WaveRules() {}

    static void checkPartition(Change.Create create, PolicySnapshot policy, World world) {
        List<RolloutTarget> targets = create.targets();
        long agents = targets.stream().map(RolloutTarget::agent).distinct().count();
        unless(agents == targets.size() && agents > 0, "an agent has two targets, or none has one");
        Set<AgentId> unapproved = world.approvalRules().everWaiting();
        if (RolloutFlag.AFTER_OUTAGE.isOn(create.rollout())) {
            world.note(Situation.OFFLINE_FLEET_RETURNS_IN_WAVES);
            checkShares(targets, policy, unapproved);
            return;
        }
        List<AgentView.Link> links =
                targets.stream()
                        .flatMap(target -> world.store().agent(target.agent()).stream())
                        .map(row -> row.view().link())
                        .toList();
        Instant read = create.rollout().request().createdAt().minusSeconds(2);
        if (links.size() < agents || links.stream().anyMatch(link -> link.since().isAfter(read))) {
            // The planner may have read these agents in another state.
            return;
        }
        Instant longAgo = create.rollout().request().createdAt().minus(Duration.ofMinutes(15));
        boolean wasServed =
                links.stream().anyMatch(link -> link.online() && link.since().isBefore(longAgo));
        Predicate<AgentView.Link> isExpected =
                link -> link.isLostByServer() && !(wasServed && link.since().isBefore(longAgo));
        List<RolloutTarget> present =
                IntStream.range(0, targets.size())
                        .filter(each ->
                                links.get(each).online() || isExpected.test(links.get(each)))
                        .mapToObj(targets::get)
                        .toList();
        if (!present.isEmpty()) {
            checkShares(present, policy, unapproved);
        }
    }

    /**
     * @param targets those whose agents can try the change
     * @param unapproved the waves before the first approval may be short of these
     */
    private static void checkShares(
            List<RolloutTarget> targets, PolicySnapshot policy, Set<AgentId> unapproved) {
        boolean isBeforeApproval = policy.waves().stream().anyMatch(Wave::requireApproval);
        int agents = targets.size();
        long chosen =
                targets.stream()
                        .filter(target -> policy.waves().get(target.wave()).selector().isPresent())
                        .count();
        for (int index = 0; index < policy.waves().size(); index++) {
            Wave wave = policy.waves().get(index);
            int last = index;
            long reached = targets.stream().filter(target -> target.wave() <= last).count();
            int share =
                    wave.count()
                            .map(count -> Math.min(count, agents))
                            .orElse((int) Math.ceil(wave.percent().orElse(0) * agents / 100.0));
            isBeforeApproval &= !wave.requireApproval();
            boolean hasNoOtherAgent =
                    isBeforeApproval
                            && reached > 0
                            && reached < share
                            && targets.stream()
                                    .filter(target -> target.wave() > last)
                                    .allMatch(target -> unapproved.contains(target.agent()));
            unless(
                    wave.selector().isPresent()
                            || reached == Math.max(share, chosen)
                            || hasNoOtherAgent,
                    "%d of %d connected agents are in the waves up to %s",
                    reached,
                    agents,
                    wave);
        }
    }

    static void checkWaves(KeptRollout before, KeptRollout after) {
        before.targets()
                .forEach((agent, target) -> {
                    RolloutTarget now = after.targets().get(agent);
                    unless(now != null && now.wave() == target.wave(), "%s lost its wave", agent);
                });
        List<Rollout.Wave> waves = after.rollout().waves();
        for (int index = 0; index < waves.size(); index++) {
            Rollout.Wave wave = waves.get(index);
            boolean begins =
                    wave.status() == WaveStatus.RUNNING
                            && wave.startedAt().isPresent()
                            && before.rollout().waves().get(index).startedAt().isEmpty();
            if (begins && open(wave.counts()) > 0) {
                checkBegin(after.rollout().purpose(), waves, index);
            }
        }
    }

    static void checkBegin(RolloutPurpose purpose, List<Rollout.Wave> waves, int index) {
        Rollout.Wave wave = waves.get(index);
        unless(
                !needsApproval(waves, index) || wave.approval().isPresent(),
                "the wave %s began without approval",
                wave.name());
        List<Rollout.Wave> before =
                waves.subList(0, index).stream()
                        .filter(each -> each.counts().total() > 0)
                        .filter(each ->
                                purpose != RolloutPurpose.REVERT
                                        || !triedOnlyUnhealthyAgents(each.counts()))
                        .toList();
        unless(
                before.isEmpty()
                        || wave.approval().isPresent()
                        || before.getLast().counts().of(TargetStatus.SUCCEEDED) > 0,
                "the wave %s began although no agent had succeeded in the wave before",
                wave.name());
        int open = waves.subList(0, index).stream().mapToInt(each -> open(each.counts())).sum();
        unless(open == 0, "the wave %s began while %d targets were open", wave.name(), open);
    }

    /** In a revert, such a wave asks for no approval; the wave before it decides. */
    private static boolean triedOnlyUnhealthyAgents(TargetCounts counts) {
        return counts.unhealthyBefore() > 0 && counts.eligible() == 0;
    }

    /** The approval of waves without agents is due at the next one that has some. */
    private static boolean needsApproval(List<Rollout.Wave> waves, int index) {
        return waves.get(index).requireApproval()
                || (index > 0
                        && waves.get(index - 1).status() == WaveStatus.SKIPPED
                        && needsApproval(waves, index - 1));
    }

    /** Whether this wave or an earlier one requires an approval that nobody has given yet. */
    static boolean lacksApproval(Rollout rollout, int wave) {
        return rollout.waves().subList(0, wave + 1).reversed().stream()
                .takeWhile(each -> each.approval().isEmpty())
                .anyMatch(Rollout.Wave::requireApproval);
    }

    private static int open(TargetCounts counts) {
        return TargetStatus.OPEN.stream().mapToInt(counts::of).sum();
    }
}
