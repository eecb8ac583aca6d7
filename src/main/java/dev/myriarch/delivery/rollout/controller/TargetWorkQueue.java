package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.RolloutNotes;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetCounts;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.WaveStatus;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.StartPermit;
import dev.myriarch.delivery.rollout.controller.QueuedTarget.Stage;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.DecisionContext;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.RolloutView.Surroundings;
import dev.myriarch.delivery.rollout.decision.TargetView;
import dev.myriarch.delivery.rollout.decision.UnloadedTargetSummary;
import dev.myriarch.delivery.rollout.decision.Verdict;
import dev.myriarch.delivery.rollout.engine.ConcurrencySlots;
import dev.myriarch.delivery.rollout.engine.RollbackRules;
import dev.myriarch.delivery.rollout.engine.RolloutDraft;
import dev.myriarch.delivery.rollout.engine.TargetStarter;
import dev.myriarch.delivery.rollout.engine.WaveSteps;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ServerAvailability;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects the targets of a large rollout that a tick has to load: those whose agents or updaters
 * have changed, those that are due, and the next ready ones for which a slot is free.
 *
 * <p>Each target is still evaluated on its current rows. Whenever the rollout differs from what the
 * last part, its executor or its analysis wrote, the queue is rebuilt with every target due, so a
 * new leader needs no state from the previous one. Not thread-safe.
 */
public final class TargetWorkQueue {
    /** News can be lost when the database fails over, and a window closes without any. */
    private static final Duration MAX_AGE = Duration.ofMinutes(5);

    /** Each statement of a write may add a microsecond to the time of the rollout. */
    private static final Duration ONE_WRITE = Duration.ofMillis(1);

    private final int size;

    /** In the order in which they may start. */
    private final Map<AgentId, QueuedTarget> items = new LinkedHashMap<>();

    /**
     * The updates of all parts go to the executor together, because it takes one call at a time.
     * {@code ExecutorSteps.ask} checks rules and slots again.
     */
    private final Map<AgentId, Proposal> proposals = new LinkedHashMap<>();

    private int lost;
    private int expiries;
    private Optional<Outline> expected = Optional.empty();
    private Instant lastWrite = Instant.MIN;
    private Instant validUntil = Instant.MIN;

    private record Proposal(int wave, Effect.Update update) {}

    /**
     * What verdicts depend on besides a target, its agent and the time.
     *
     * <p>No verdict depends on whether the executor is busy. The server's availability only extends
     * deadlines, which are evaluated again when they are due; in a reconnect storm it would rebuild
     * the queue every few seconds, and drop the proposals each time.
     */
    private record Outline(
            RolloutStatus status,
            int currentWave,
            List<WaveStatus> waves,
            boolean awaitsAgent,
            Value.Mapping policy,
            RolloutNotes notes,
            Optional<StartPermit> release,
            Surroundings around,
            Map<TargetStatus, Integer> counts) {
        static Outline of(RolloutView view, Map<TargetStatus, Integer> moves) {
            Rollout rollout = view.rollout();
            Map<TargetStatus, Integer> counts = new EnumMap<>(TargetStatus.class);
            TargetCounts before = rollout.counts();
            for (TargetStatus status : TargetStatus.values()) {
                counts.put(status, before.of(status) + moves.getOrDefault(status, 0));
            }
            return new Outline(
                    rollout.state().status(),
                    rollout.state().currentWave(),
                    rollout.waves().stream().map(Rollout.Wave::status).toList(),
                    WaveSteps.awaitsAgent(new RolloutDraft(view, rollout.state().updatedAt())),
                    rollout.policy(),
                    rollout.notes(),
                    rollout.analysis().map(Analysis::release),
                    view.surroundings()
                            .withBusyExecutor()
                            .with(ServerAvailability.uninterrupted(Duration.ZERO)),
                    counts);
        }
    }

    /**
     * The targets for one decision, and its event.
     *
     * @param updates what the earlier parts have proposed; only in a part without targets
     */
    public record Part(List<AgentId> agents, EngineEvent.Tick tick, List<Effect> updates) {
        public Part {
            agents = List.copyOf(agents);
            updates = List.copyOf(updates);
        }

        /** Whether nothing is left for this tick after the decision. */
        public boolean isLast(Decision decision, Instant now) {
            return agents.isEmpty()
                    && decision.rolloutChanges()
                            .allMatch(RolloutChange.SetProgress.class::isInstance)
                    && decision.wakeAt()
                            .filter(at -> !at.isAfter(now) && !at.equals(tick.unloaded().due()))
                            .isEmpty();
        }
    }

    /**
     * @param size the most targets of one decision, and so of one transaction
     */
    public TargetWorkQueue(int size) {
        this.size = size;
    }

    /** A small rollout is read at once. */
    public boolean divides(RolloutView view) {
        return view.rollout().counts().total() > size;
    }

    /** The rows of these agents have changed. */
    public void hear(Collection<AgentId> agents) {
        agents.forEach(agent -> items.computeIfPresent(agent, (_, item) -> item.dueAtOnce()));
    }

    /**
     * @param view needs no targets
     * @param begin of the tick; what becomes due later waits for the next one
     * @param targets lists those that a tick needs, in their order
     */
    public Part next(
            RolloutView view,
            Instant begin,
            Supplier<SequencedMap<AgentId, TargetStatus>> targets) {
        Instant now = begin.truncatedTo(ChronoUnit.MICROS);
        if (!isCurrent(view)) {
            rebuild(view, view.surroundings().readOnly() ? Map.of() : targets.get());
            validUntil = now.plus(MAX_AGE);
        } else if (!now.isBefore(validUntil)) {
            expire();
            validUntil = now.plus(MAX_AGE);
        }
        boolean isBusy = view.surroundings().executorBusy();
        // Nobody starts before it is known how those fare that were started.
        Set<AgentId> chosen =
                choose(item -> item.stage() == Stage.STARTED && !item.due().isAfter(now));
        Map<String, Integer> bySite = Map.of();
        if (chosen.isEmpty()) {
            int taken = view.rollout().counts().inProgress() + reservedBesides(chosen);
            ConcurrencySlots slots =
                    new ConcurrencySlots(view.policy(), taken)
                            .besides(slotsBySite(view.policy(), chosen));
            chosen =
                    choose(item ->
                            !item.due(isBusy).isAfter(now) || (!isBusy && takesSlot(slots, item)));
            bySite = slotsBySite(view.policy(), chosen);
        }
        List<Effect> updates = chosen.isEmpty() ? takeProposals(view.rollout(), now) : List.of();
        UnloadedTargetSummary unloaded =
                new UnloadedTargetSummary(
                        dueBesides(chosen, now, isBusy),
                        items.size() - chosen.size(),
                        lost,
                        bySite,
                        reservedBesides(chosen));
        return new Part(List.copyOf(chosen), new EngineEvent.Tick(unloaded), updates);
    }

    private boolean isCurrent(RolloutView view) {
        return expected.equals(Optional.of(Outline.of(view, Map.of())))
                && !view.rollout().state().updatedAt().isAfter(lastWrite);
    }

    private void rebuild(RolloutView view, Map<AgentId, TargetStatus> targets) {
        items.clear();
        proposals.clear();
        lost = 0;
        targets.forEach((agent, status) ->
                QueuedTarget.unknown(view.rollout().state().status(), status)
                        .ifPresent(item -> items.put(agent, item)));
        expected = Optional.of(Outline.of(view, Map.of()));
        lastWrite = view.rollout().state().updatedAt();
    }

    /**
     * A ready target is evaluated before it starts, so one part of them is enough. All would be
     * quadratic work, because a longer queue also lasts longer.
     */
    private void expire() {
        int parts = Math.ceilDiv(items.size(), size);
        int position = expiries++;
        for (Map.Entry<AgentId, QueuedTarget> each : items.entrySet()) {
            if (each.getValue().stage() != Stage.READY || Math.floorMod(position++, parts) == 0) {
                each.setValue(each.getValue().dueAtOnce());
            }
        }
    }

    private Set<AgentId> choose(Predicate<QueuedTarget> wanted) {
        Set<AgentId> chosen = new LinkedHashSet<>();
        for (Map.Entry<AgentId, QueuedTarget> each : items.entrySet()) {
            if (chosen.size() == size) {
                break;
            }
            if (wanted.test(each.getValue())) {
                chosen.add(each.getKey());
            }
        }
        return chosen;
    }

    private static boolean takesSlot(ConcurrencySlots slots, QueuedTarget item) {
        boolean isNext = item.stage() == Stage.READY && slots.obstacle(item.site()).isEmpty();
        if (isNext) {
            slots.take(item.site());
        }
        return isNext;
    }

    private Stream<QueuedTarget> besides(Set<AgentId> chosen) {
        return items.entrySet().stream()
                .filter(each -> !chosen.contains(each.getKey()))
                .map(Map.Entry::getValue);
    }

    private int reservedBesides(Set<AgentId> chosen) {
        return (int) besides(chosen).filter(QueuedTarget::isReserved).count();
    }

    private Map<String, Integer> slotsBySite(PolicySnapshot policy, Set<AgentId> chosen) {
        return policy.gates().siteLimit().isEmpty()
                ? Map.of()
                : besides(chosen)
                        .filter(item -> item.stage() == Stage.STARTED || item.isReserved())
                        .collect(Collectors.toMap(QueuedTarget::site, _ -> 1, Integer::sum));
    }

    private Instant dueBesides(Set<AgentId> chosen, Instant now, boolean isBusy) {
        Instant due =
                besides(chosen)
                        .map(item -> item.due(isBusy))
                        .min(Instant::compareTo)
                        .orElse(Verdict.NEVER);
        return due.isBefore(now) ? now : due;
    }

    private List<Effect> takeProposals(Rollout rollout, Instant now) {
        Map<Integer, List<Effect.Update>> byWave = new TreeMap<>();
        proposals.forEach((agent, proposal) -> {
            byWave.computeIfAbsent(proposal.wave(), _ -> new ArrayList<>()).add(proposal.update());
            items.computeIfPresent(agent, (_, item) -> item.sent(now));
        });
        proposals.clear();
        List<Effect> starts = new ArrayList<>();
        byWave.forEach((wave, all) -> starts.add(new Effect.StartUpdates(rollout.id(), wave, all)));
        return starts;
    }

    /**
     * The decision about a part is written.
     *
     * @param now not before the time of the write
     */
    public void learn(RolloutView view, Decision decision, Instant now) {
        Map<AgentId, RolloutTarget> written = decision.writtenTargets();
        DecisionContext context = new DecisionContext(view, now.truncatedTo(ChronoUnit.MICROS));
        boolean awaitsAgent = WaveSteps.awaitsAgent(new RolloutDraft(view, context.now()));
        boolean hasClosed = false;
        for (TargetView before : view.targets()) {
            AgentId agent = before.target().agent();
            RolloutTarget after = written.getOrDefault(agent, before.target());
            Optional<QueuedTarget> item = QueuedTarget.of(context, before.with(after), awaitsAgent);
            QueuedTarget known =
                    item.isPresent() ? items.put(agent, item.get()) : items.remove(agent);
            proposals.remove(agent);
            lost += RollbackRules.isLost(after) ? 1 : 0;
            hasClosed |=
                    known != null
                            && known.stage() == Stage.READY
                            && known.due().equals(Verdict.NEVER)
                            && after.state().status() == TargetStatus.WAITING_WINDOW;
        }
        if (hasClosed) {
            // Otherwise the queue would find its window closed slot by slot.
            items.replaceAll((_, item) -> item.stage() == Stage.READY ? item.dueAtOnce() : item);
        }
        for (Effect effect : decision.effects()) {
            if (effect instanceof Effect.StartUpdates start) {
                start.updates().forEach(update -> propose(new Proposal(start.wave(), update)));
            }
        }
        expect(view, decision, now);
    }

    private void propose(Proposal proposal) {
        AgentId agent = proposal.update().agent();
        proposals.put(agent, proposal);
        items.computeIfPresent(agent, (_, item) -> item.proposed());
    }

    /**
     * A request to the executor, its answer, or a round of the analysis is written. Only the
     * targets that it has changed become due.
     *
     * @param now not before the time of the write
     */
    public void learnOutsideTick(RolloutView view, Decision decision, Instant now) {
        if (!isCurrent(view)) {
            expected = Optional.empty();
            return;
        }
        decision.writtenTargets()
                .forEach((agent, target) -> {
                    proposals.remove(agent);
                    items.compute(
                            agent,
                            (_, known) ->
                                    known != null && TargetStarter.isWaiting(target)
                                            ? known.dueAtOnce()
                                            : QueuedTarget.unknown(
                                                            view.rollout().state().status(),
                                                            target.state().status())
                                                    .orElse(null));
                });
        expect(view, decision, now);
    }

    private void expect(RolloutView view, Decision decision, Instant now) {
        Map<AgentId, RolloutTarget> written = decision.writtenTargets();
        Map<TargetStatus, Integer> moves = new EnumMap<>(TargetStatus.class);
        for (TargetView each : view.targets()) {
            RolloutTarget after = written.getOrDefault(each.target().agent(), each.target());
            moves.merge(each.target().state().status(), -1, Integer::sum);
            moves.merge(after.state().status(), 1, Integer::sum);
        }
        boolean hasNewStatus =
                decision.rolloutChanges().anyMatch(RolloutChange.SetStatus.class::isInstance);
        expected = hasNewStatus ? Optional.empty() : Optional.of(Outline.of(view, moves));
        Instant read = view.rollout().state().updatedAt();
        lastWrite =
                decision.changes().isEmpty()
                        ? read
                        : (now.isAfter(read) ? now : read).plus(ONE_WRITE);
    }
}
