package dev.myriarch.delivery.rollout.simulation;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.controller.PlannerGoals;
import dev.myriarch.delivery.rollout.controller.TargetWorkQueue;
import dev.myriarch.delivery.rollout.decision.CatchUpFacts;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.engine.ActionRules;
import dev.myriarch.delivery.rollout.plan.CatchUpRules;
import dev.myriarch.platform.domain.AgentId;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;

/**
 * Reads, decides, writes and then does what follows, with time in between in which others act and
 * in which it may die. Confined to one run.
 */
final class Replica {
    private static final EngineEvent TICK = new EngineEvent.Tick();
    private static final int ROUNDS = 50;

    /** Targets of one decision in the runs that divide their rollouts. */
    private static final int PART = 2;

    private final World world;
    private final Chance chance;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Set<Object> busy = new HashSet<>();
    private final Map<RolloutId, TargetWorkQueue> agendas = new HashMap<>();
    private final Map<RolloutId, Integer> heard = new HashMap<>();
    private Duration skew = Duration.ZERO;
    private boolean isAlive = true;
    private boolean leads;
    private int life;

    Replica(World world, int number) {
        this.world = world;
        this.chance = Chance.of(world.seed(), -number - 1L);
    }

    Instant clock() {
        return world.now().plus(skew);
    }

    void setClock(Duration next) {
        skew = next;
    }

    boolean isAlive() {
        return isAlive;
    }

    boolean leads() {
        return isAlive && leads;
    }

    void lead(boolean next) {
        leads = next;
    }

    void end() {
        isAlive = false;
        leads = false;
        life++;
        busy.clear();
        agendas.clear();
    }

    void begin() {
        isAlive = true;
    }

    /** What the leader does again and again. */
    void pass() {
        Set<String> fleets = new TreeSet<>();
        if (busy.stream().anyMatch(String.class::isInstance)) {
            // One job reconciles and plans, so it waits for its last plan.
            world.stir();
        } else if (world.assignments().reconcile()) {
            world.store().agents().values().stream()
                    .filter(AgentRow::isWaiting)
                    .forEach(row -> row.view().fleet().ifPresent(fleets::add));
            world.store().live().forEach(kept -> fleets.add(kept.rollout().change().fleet()));
        }
        fleets.forEach(fleet -> once(fleet, () -> plan(fleet)));
        world.store()
                .live()
                .forEach(kept -> {
                    RolloutId id = kept.rollout().id();
                    once(id, () -> advance(id, 0));
                });
    }

    private void once(Object what, Runnable work) {
        if (busy.add(what)) {
            work.run();
        }
    }

    /** Mostly at once; what others do meanwhile comes first. */
    private void then(Runnable next) {
        if (chance.percent(80)) {
            next.run();
            return;
        }
        int current = life;
        world.after(
                chance.upTo(Duration.ofMillis(400)),
                () -> {
                    if (current == life) {
                        next.run();
                    }
                });
    }

    private FleetView withBacklogs(FleetView view) {
        return view.goal()
                .map(goal -> world.services().canaries().backlogs(goal, CatchUpRules.missed(view)))
                .map(backlogs -> view.withCatchUp(new CatchUpFacts(List.of(), backlogs, Map.of())))
                .orElse(view);
    }

    private void plan(String fleet) {
        if (world.surroundings().readOnly()) {
            busy.remove(fleet);
            return;
        }
        FleetView view =
                new FleetView(
                        fleet,
                        RolloutKind.CONFIG,
                        PlannerGoals.of(
                                world.services().runner(), world.promotions().active(), fleet),
                        candidates(fleet),
                        world.store().live(fleet, world.surroundings()),
                        Optional.empty(),
                        world.nextId(),
                        world.assignments().stopped(fleet));
        then(() -> {
            busy.remove(fleet);
            FleetView checked = withBacklogs(view);
            CatchUpRules.decide(checked, clock())
                    .waits()
                    .forEach(wait -> wait.until().ifPresent(world::planAgainAt));
            Decision decision =
                    world.services()
                            .canaries()
                            .plan(checked, each -> world.mind().plan(each, clock()));
            if (!world.write(decision, Optional.empty(), clock())) {
                world.stir();
                return;
            }
            follow(decision);
        });
    }

    private List<FleetView.Candidate> candidates(String fleet) {
        var moved = world.services().context().requested().moved();
        Set<AgentId> held =
                world.revisions()
                        .holding(fleet)
                        .map(pin -> moved.heldBy(world.promotions().active(), pin))
                        .orElse(Set.of());
        return world.store().lacking(fleet).stream()
                .filter(each -> !held.contains(each.agent().id()))
                .toList();
    }

    private void advance(RolloutId id, int round) {
        Optional<RolloutView> view = world.store().view(id, TICK, world.surroundings());
        if (view.isEmpty()) {
            busy.remove(id);
            return;
        }
        long read = world.store().writes();
        BrokenRule.unless(round < ROUNDS, "%s is due at once for ever", id);
        Optional<TargetWorkQueue.Part> part = part(view.get());
        RolloutView seen = part.map(each -> only(view.get(), each.agents())).orElse(view.get());
        EngineEvent tick = part.<EngineEvent>map(TargetWorkQueue.Part::tick).orElse(TICK);
        then(() -> {
            Instant now = clock();
            Decision decision = world.mind().decide(seen, tick, now);
            boolean written = world.write(decision, Optional.of(TICK), now);
            if (written) {
                part.ifPresent(_ -> agenda(id).learn(seen, decision, now));
                follow(decision);
            }
            boolean isAtOnce = decision.wakeAt().filter(at -> !at.isAfter(now)).isPresent();
            if (written && part.map(each -> each.isLast(decision, now)).orElse(!isAtOnce)) {
                busy.remove(id);
                boolean isAsRead =
                        world.store().writes() == read + (decision.changes().isEmpty() ? 0 : 1)
                                && world.isReadOnly() == view.get().surroundings().readOnly();
                if (isAsRead) {
                    world.rules().rests(id, now, chance);
                }
            } else {
                advance(id, round + 1);
            }
        });
    }

    private TargetWorkQueue agenda(RolloutId id) {
        return agendas.computeIfAbsent(id, _ -> new TargetWorkQueue(PART));
    }

    private Optional<TargetWorkQueue.Part> part(RolloutView whole) {
        RolloutId id = whole.rollout().id();
        if (world.seed() % 2 == 0 || !world.mind().divides() || !agenda(id).divides(whole)) {
            return Optional.empty();
        }
        if (world.replicas().stream().filter(each -> each.busy.contains(id)).count() > 1) {
            world.note(Situation.TWO_LEADERS_IN_A_DIVIDED_ROLLOUT);
        }
        List<AgentId> news = world.store().news(heard.getOrDefault(id, 0));
        heard.merge(id, news.size(), Integer::sum);
        world.mind().hear(agenda(id), news);
        return Optional.of(agenda(id).next(whole, clock(), () -> statuses(whole)));
    }

    private static SequencedMap<AgentId, TargetStatus> statuses(RolloutView whole) {
        SequencedMap<AgentId, TargetStatus> statuses = new LinkedHashMap<>();
        whole.targets()
                .forEach(each ->
                        statuses.put(each.target().agent(), each.target().state().status()));
        return statuses;
    }

    private static RolloutView only(RolloutView whole, List<AgentId> agents) {
        return whole.with(
                whole.targets().stream()
                        .filter(each -> agents.contains(each.target().agent()))
                        .toList());
    }

    /** Somebody asks this replica for something. */
    void act(RolloutId id, EngineEvent.Requested request, int attempts) {
        RolloutView view = world.store().view(id, request, world.surroundings()).orElseThrow();
        if (ActionRules.refusal(view, request).isPresent()) {
            return;
        }
        then(() -> {
            Decision decision = world.mind().decide(view, request, clock());
            if (world.write(decision, Optional.of(request), clock())) {
                follow(decision);
            } else if (attempts > 1) {
                act(id, request, attempts - 1);
            }
        });
    }

    private void ask(Effect.AskCheck question) {
        int current = life;
        world.telemetry()
                .ask(
                        question,
                        answer -> {
                            if (current == life) {
                                answered(question.rollout(), answer, 5);
                            }
                        });
        world.after(PATIENCE, () -> busy.remove(question));
    }

    /** The result may be lost, or arrive after other writes. */
    private void analyze(Effect.AskCheck round) {
        Optional<EngineEvent.Analyzed> result = world.services().analyze(round);
        int current = life;
        world.after(
                chance.between(Duration.ofMillis(5), Duration.ofSeconds(1)),
                () -> {
                    busy.remove(round);
                    result.filter(_ -> current == life && chance.percent(97))
                            .ifPresent(each -> answered(round.rollout(), each, 5));
                });
    }

    private void answered(RolloutId id, EngineEvent.CheckEvent answer, int attempts) {
        RolloutView view = world.store().view(id, answer, world.surroundings()).orElseThrow();
        then(() -> {
            Decision decision = world.mind().decide(view, answer, clock());
            if (world.write(decision, Optional.of(answer), clock())) {
                follow(decision);
            } else if (attempts > 1) {
                answered(id, answer, attempts - 1);
            }
        });
    }

    private void follow(Decision decision) {
        if (!decision.changes().isEmpty()) {
            world.stir();
        }
        then(() -> {
            for (Effect effect : decision.effects()) {
                if (effect instanceof Effect.PushConfig(var agents)) {
                    agents.forEach(world::push);
                }
                if (effect instanceof Effect.AskCheck question) {
                    once(
                            question,
                            question.check().equals(Analysis.NAME)
                                    ? () -> analyze(question)
                                    : () -> ask(question));
                }
            }
        });
    }
}
