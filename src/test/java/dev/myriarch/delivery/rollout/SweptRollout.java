package dev.myriarch.delivery.rollout;

import dev.myriarch.delivery.rollout.controller.PagedTargetScan;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.TargetView;
import dev.myriarch.delivery.rollout.engine.TargetStarter;
import dev.myriarch.platform.domain.AgentId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A rollout in memory, as a {@link PagedTargetScan} reads it. It proves nothing about SQL.
 *
 * @param whole the rollout with all its targets
 */
public record SweptRollout(Supplier<RolloutView> whole, Consumer<Decision> writer)
        implements PagedTargetScan.Store {
    @Override
    public RolloutView view(List<AgentId> targets) {
        RolloutView view = whole.get();
        return view.with(
                view.targets().stream()
                        .filter(each -> targets.contains(each.target().agent()))
                        .toList());
    }

    @Override
    public SequencedMap<AgentId, TargetStatus> statuses(Rollout rollout) {
        return needed(rollout, _ -> true);
    }

    @Override
    public SequencedMap<AgentId, TargetStatus> outsideQueue(Rollout rollout) {
        return needed(rollout, each -> !TargetStarter.isWaiting(each) || each.hasSlot());
    }

    private SequencedMap<AgentId, TargetStatus> needed(
            Rollout rollout, Predicate<RolloutTarget> wanted) {
        RolloutView.Needed needed = RolloutView.needed(rollout, new EngineEvent.Tick());
        SequencedMap<AgentId, TargetStatus> statuses = new LinkedHashMap<>();
        whole.get().targets().stream()
                .map(TargetView::target)
                .filter(wanted)
                .filter(each -> needed.statuses().contains(each.state().status()))
                .filter(each -> needed.laterWaves() || each.wave() <= rollout.state().currentWave())
                .forEach(each -> statuses.put(each.agent(), each.state().status()));
        return statuses;
    }

    @Override
    public boolean write(Decision decision) {
        writer.accept(decision);
        return true;
    }
}
