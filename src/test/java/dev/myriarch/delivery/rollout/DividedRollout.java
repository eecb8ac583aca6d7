package dev.myriarch.delivery.rollout;

import dev.myriarch.delivery.rollout.controller.PartialTick;
import dev.myriarch.delivery.rollout.controller.TargetWorkQueue;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.TargetView;
import dev.myriarch.delivery.rollout.engine.RolloutDecider;
import dev.myriarch.delivery.rollout.engine.TargetStarter;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A rollout in memory, as a {@link PartialTick} reads it. It proves nothing about SQL.
 *
 * @param whole the rollout with all its targets
 */
public record DividedRollout(Supplier<RolloutView> whole, Consumer<Decision> writer)
        implements PartialTick.Store {
    /** Decides about the next part; empty when another has to follow. */
    public Optional<Decision> decidePart(TargetWorkQueue queue, Instant now) {
        return new PartialTick(queue, this, () -> now).decide(whole.get().with(List.of()), now);
    }

    @Override
    public RolloutView with(RolloutView view, List<AgentId> targets) {
        return view.with(
                whole.get().targets().stream()
                        .filter(each -> targets.contains(each.target().agent()))
                        .toList());
    }

    @Override
    public SequencedMap<AgentId, TargetStatus> statuses(Rollout rollout) {
        RolloutView.Needed needed = RolloutView.needed(rollout, new EngineEvent.Tick());
        SequencedMap<AgentId, TargetStatus> statuses = new LinkedHashMap<>();
        whole.get().targets().stream()
                .map(TargetView::target)
                .filter(each -> needed.statuses().contains(each.state().status()))
                .filter(each -> needed.laterWaves() || each.wave() <= rollout.state().currentWave())
                .forEach(each -> statuses.put(each.agent(), each.state().status()));
        return statuses;
    }

    @Override
    public Decision decide(RolloutView view, EngineEvent tick, Instant now) {
        return RolloutDecider.decide(view, tick, now);
    }

    @Override
    public List<AgentId> requested(Rollout rollout) {
        return whole.get().targets().stream()
                .map(TargetView::target)
                .filter(each -> TargetStarter.isWaiting(each) && each.hasSlot())
                .map(RolloutTarget::agent)
                .toList();
    }

    @Override
    public boolean write(Decision decision) {
        writer.accept(decision);
        return true;
    }
}
