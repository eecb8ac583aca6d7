package dev.myriarch.delivery.rollout.engine;

import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.Waiting.Code;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.TargetView;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.SiteLimit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Counts how many more targets may start under the policy's overall and per-site concurrency
 * limits. Confined to one decision.
 */
public final class ConcurrencySlots {
    private final Optional<SiteLimit> siteLimit;
    private final Map<String, Integer> bySite = new HashMap<>();
    private int free;

    public ConcurrencySlots(PolicySnapshot policy, int running) {
        siteLimit = policy.gates().siteLimit();
        free = policy.maxConcurrent() == 0 ? Integer.MAX_VALUE : policy.maxConcurrent() - running;
    }

    /**
     * @param running targets of all waves that were started and are not final
     * @param statusOf status of a target by now
     */
    static ConcurrencySlots of(
            RolloutView view, int running, Function<RolloutTarget, TargetStatus> statusOf) {
        ConcurrencySlots slots = new ConcurrencySlots(view.policy(), running);
        for (TargetView each : view.targets()) {
            TargetStatus status = statusOf.apply(each.target());
            boolean isAsked = status.isOpen() && !status.isRunning() && each.target().hasSlot();
            slots.free -= isAsked ? 1 : 0;
            if (slots.siteLimit.isPresent() && (status.isRunning() || isAsked)) {
                each.agent().ifPresent(agent -> slots.count(agent.place().site()));
            }
        }
        return slots;
    }

    /** Counts for their sites the running targets that are in no view. */
    public ConcurrencySlots besides(Map<String, Integer> runningBySite) {
        runningBySite.forEach((site, running) -> bySite.merge(site, running, Integer::sum));
        return this;
    }

    /** Why an agent of this site cannot start now; empty when it can. */
    public Optional<Code> obstacle(String site) {
        if (free <= 0) {
            return Optional.of(Code.CONCURRENCY);
        }
        return siteLimit
                .filter(limit -> bySite.getOrDefault(site, 0) >= limit.limit())
                .map(_ -> Code.SITE_LIMIT);
    }

    public void take(String site) {
        free--;
        count(site);
    }

    private void count(String site) {
        if (siteLimit.isPresent()) {
            bySite.merge(site, 1, Integer::sum);
        }
    }
}
