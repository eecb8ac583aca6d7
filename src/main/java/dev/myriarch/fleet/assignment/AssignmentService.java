package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentEvent;
import dev.myriarch.fleet.agent.AgentEventType;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.agent.Assignment;
import dev.myriarch.fleet.gitops.model.AffectedAgents;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.FleetMatcher;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.lib.base.BoundedCache;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.EventBus;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Gatherers;

/**
 * Loads, decides, stores and tells. Thread-safe: replicas may evaluate the same agent at the same
 * time, and the database decides whose evaluation counts.
 */
public final class AssignmentService implements AgentAssigner {
    private static final int ATTEMPTS = 3;
    private static final int CHUNK = 100;

    /** Beyond it, configurations with masking steps are stored more than once. */
    private static final int MAX_STORED_STEPS = 50_000;

    /** Each keeps a core busy, here or in the database, and agents and pages need theirs too. */
    private static final int WORKERS =
            Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, 4);

    private final ActiveSnapshot snapshot;
    private final Stores stores;
    private final ComponentSets components;
    private final MaskingComparer masking;
    private final RecentHashes recent = new RecentHashes();
    private final BoundedCache<ConfigHash, Boolean> storedSteps =
            BoundedCache.clearedWhenFull(MAX_STORED_STEPS);
    private final Function<Fleet, Optional<SemanticVersion>> versions;
    private final EventBus bus;
    private final InstantSource clock;
    private final BiConsumer<AssignmentDecider.Result, Duration> evaluated;

    /** What the service reads and writes. */
    public record Stores(
            AgentStore agents,
            AssignmentStore assignments,
            RenderedConfigStore configs,
            RevisionCache revisions) {}

    /**
     * @param versions the target version of a fleet
     * @param evaluated is told of each evaluation and how long it took, on the thread that makes it
     */
    public AssignmentService(
            ActiveSnapshot snapshot,
            Stores stores,
            Function<Fleet, Optional<SemanticVersion>> versions,
            EventBus bus,
            InstantSource clock,
            BiConsumer<AssignmentDecider.Result, Duration> evaluated) {
        this.snapshot = snapshot;
        this.stores = stores;
        this.components = new ComponentSets(stores.agents());
        this.masking = new MaskingComparer(stores.configs());
        this.versions = versions;
        this.bus = bus;
        this.clock = clock;
        this.evaluated = evaluated;
    }

    /**
     * A revision that another replica applied may not have arrived here yet, and the leader has
     * evaluated the agents that it knew with it only once. So whoever stored an evaluation looks
     * afterwards whether the revision still is the applied one: then the leader finds the agent.
     */
    @Override
    public Optional<Assigned> assign(Agent read) {
        Optional<Agent> agent = Optional.of(read);
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            Optional<Snapshot> before = snapshot.current();
            Map<String, Pin> pinned = stores.revisions().pins();
            Pass pass = new Pass();
            Optional<Assigned> assigned = agent.flatMap(known -> assign(known, pass));
            pass.publish(bus::tellOthers);
            // The leader evaluates a fleet after its pin has changed, but may have done so already.
            if (snapshot.reload().equals(before)
                    && (pass.assigned.isEmpty()
                            || stores.revisions().reloadPins().equals(pinned))) {
                return assigned;
            }
            agent = stores.agents().find(read.id());
        }
        throw new MyriarchException(
                ErrorCode.CONFLICT,
                "the revision changed %d times while agent %s was evaluated"
                        .formatted(ATTEMPTS, read.id()));
    }

    /**
     * What the active revision means for an agent; nothing is stored. Empty while there is none.
     *
     * @param path keys joined by {@code ::}; only values at or below it are told; empty for all
     * @param isOver asked before each template; the rendering ends when it is true
     */
    public Optional<AgentExplanation> explain(Agent agent, String path, BooleanSupplier isOver) {
        return snapshot.current()
                .map(current ->
                        AgentExplanation.of(
                                stores.revisions().before(current),
                                agent,
                                components.of(agent),
                                path,
                                isOver));
    }

    /**
     * Whether a fleet of the active revision matches an agent that has not registered; nothing is
     * rendered or stored. Empty while there is no revision.
     */
    public Optional<AssignmentDecider.Result> match(
            Map<String, String> attributes, Map<String, String> tokenLabels) {
        return snapshot.current()
                .map(current -> HostMatcher.of(current, attributes, tokenLabels).result());
    }

    /** Which revision an agent gets, and why. Empty when no fleet configures it. */
    public Optional<RevisionChoice> choice(Agent agent) {
        Assignment now = agent.assignment();
        Optional<Snapshot> active =
                snapshot.current().filter(_ -> now.assigned().isPresent() && now.error().isEmpty());
        return active.flatMap(each -> now.fleet().flatMap(each::fleet))
                .map(fleet ->
                        new JoiningAgent(
                                        fleet,
                                        agent,
                                        components.of(agent),
                                        stores.revisions().before(active.orElseThrow()))
                                .choice());
    }

    /**
     * An agent as a revision would see it with other attributes; nothing is stored.
     *
     * @param agent the one that exists, if any
     * @param attributes in place of what it reports; {@code labels.KEY} is a label of its token
     */
    public HypotheticalAgent suppose(
            Snapshot revision, Optional<Agent> agent, Map<String, String> attributes) {
        return HypotheticalAgent.of(revision, agent, agent.flatMap(components::of), attributes);
    }

    /** The fleet that an agent without one nearly belongs to, and what is missing, in words. */
    public Optional<String> nearestFleet(Agent agent) {
        return snapshot.current()
                .flatMap(current ->
                        FleetMatcher.nearest(
                                current.fleets(), AgentFacts.of(current, agent).view()))
                .map(FleetMatcher.Nearest::message);
    }

    /**
     * Evaluates the affected agents against the active snapshot. Repeatable. An agent that fails
     * does not keep the others from being evaluated.
     *
     * @return how many agents changed
     * @throws MyriarchException when some agents could not be evaluated; call again
     */
    public int reassignAffected(AffectedAgents affected) {
        return reassign(stores.assignments().agentIds(affected));
    }

    /** The same for these agents. */
    public int reassign(List<AgentId> ids) {
        stores.revisions().reloadPins();
        List<Future<Integer>> chunks = new ArrayList<>();
        try (ExecutorService workers =
                Executors.newFixedThreadPool(WORKERS, Thread.ofVirtual().factory())) {
            for (List<AgentId> chunk : ids.stream().gather(Gatherers.windowFixed(CHUNK)).toList()) {
                chunks.add(workers.submit(() -> reassign(chunk, new Pass())));
            }
        }
        int changed = 0;
        for (Future<Integer> chunk : chunks) {
            if (chunk.state() == Future.State.FAILED) {
                throw new MyriarchException(
                        ErrorCode.UNAVAILABLE,
                        "not all agents could be assigned",
                        chunk.exceptionNow());
            }
            changed += chunk.resultNow();
        }
        return changed;
    }

    private int reassign(List<AgentId> ids, Pass pass) {
        List<RuntimeException> failures = new ArrayList<>();
        List<Agent> again = evaluateAll(stores.agents().findBriefly(ids), pass, failures);
        for (Agent agent : again) {
            try {
                assign(agent, pass);
            } catch (RuntimeException e) {
                failures.add(e);
            }
        }
        pass.publish(bus::publish);
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
        return pass.assigned.size();
    }

    /**
     * Evaluates agents and stores what changed with one statement.
     *
     * @param failures takes those of agents that could not be evaluated
     * @return agents as they are now that somebody else changed meanwhile
     */
    private List<Agent> evaluateAll(
            List<Agent> agents, Pass pass, List<RuntimeException> failures) {
        Optional<Snapshot> current = snapshot.current();
        if (current.isEmpty()) {
            return List.of();
        }
        Instant now = clock.instant();
        List<AssignmentStore.Swap> swaps = new ArrayList<>();
        for (Agent agent : agents) {
            try {
                decide(current.get(), agent, now).ifPresent(swaps::add);
            } catch (RuntimeException e) {
                failures.add(e);
            }
        }
        if (swaps.isEmpty()) {
            return List.of();
        }
        Set<AgentId> stored = stores.assignments().compareAndSetAll(swaps, now);
        List<AgentId> lost = new ArrayList<>();
        for (AssignmentStore.Swap swap : swaps) {
            if (stored.contains(swap.id())) {
                pass.changed(swap);
            } else {
                lost.add(swap.id());
            }
        }
        return stores.agents().findBriefly(lost);
    }

    /** Empty when the agent is gone, or there is no snapshot. */
    private Optional<Assigned> assign(Agent read, Pass pass) {
        Agent agent = read;
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            Optional<Snapshot> current = snapshot.current();
            if (current.isEmpty()) {
                return Optional.empty();
            }
            Instant now = clock.instant();
            Optional<AssignmentStore.Swap> swap = decide(current.get(), agent, now);
            if (swap.isEmpty()) {
                return Optional.of(Assigned.of(agent.assignment()));
            }
            if (stores.assignments().compareAndSet(swap.get(), now)) {
                pass.changed(swap.get());
                return Optional.of(Assigned.of(swap.get(), now));
            }
            Optional<Agent> again = stores.agents().find(agent.id());
            if (again.isEmpty()) {
                return Optional.empty();
            }
            agent = again.get();
        }
        throw new MyriarchException(
                ErrorCode.CONFLICT,
                "the assignment of agent %s changed %d times while it was evaluated"
                        .formatted(agent.id(), ATTEMPTS));
    }

    /** What has to be stored of an agent; its configuration is stored already. */
    private Optional<AssignmentStore.Swap> decide(Snapshot current, Agent agent, Instant now) {
        Instant begin = clock.instant();
        AssignmentDecider.Decision decision =
                AssignmentDecider.decide(
                        agent,
                        components.of(agent),
                        versions,
                        stores.revisions().before(current),
                        masking);
        evaluated.accept(decision.result(), Duration.between(begin, clock.instant()));
        if (!decision.change().differsFrom(agent)) {
            // Release 0.6.0 stored no steps, and a narrower mask only pauses with them.
            decision.renderings().stream()
                    .filter(each -> each.hasSteps() && storedSteps.get(each.hash()) == null)
                    .forEach(each -> put(each, now));
            return Optional.empty();
        }
        decision.renderings().forEach(rendering -> put(rendering, now));
        return Optional.of(
                new AssignmentStore.Swap(
                        agent.id(),
                        agent.assignment(),
                        decision.change(),
                        events(agent.id(), agent.assignment(), decision, now)));
    }

    /** Many agents share a configuration, so one that was just stored is not stored again. */
    private void put(RenderedConfigStore.RenderedConfig rendering, Instant now) {
        if (!recent.contains(rendering.hash(), now)) {
            stores.configs().put(rendering, now);
            recent.add(rendering.hash(), now);
            if (rendering.hasSteps()) {
                storedSteps.put(rendering.hash(), true);
            }
        }
    }

    private static List<AgentEvent> events(
            AgentId id, Assignment before, AssignmentDecider.Decision decision, Instant now) {
        AssignmentChange change = decision.change();
        List<AgentEvent> events = new ArrayList<>();
        if (!change.fleet().equals(before.fleet())) {
            String text =
                    change.fleet()
                            .map(fleet -> "joined the fleet " + fleet)
                            .orElse("left its fleet");
            events.add(
                    AgentEventType.FLEET_CHANGED.event(
                            id,
                            now,
                            text,
                            Map.of(
                                    "from", before.fleet().orElse(""),
                                    "to", change.fleet().orElse(""))));
        }
        // That a Bridge is locked is told when something is held back from it, and is no failure.
        if (decision.result() != AssignmentDecider.Result.BRIDGE_LOCKED
                && !change.error().isEmpty()
                && !change.error().equals(before.error())) {
            events.add(
                    AgentEventType.ASSIGNMENT_FAILED.event(
                            id, now, change.error(), Map.of("fleet", change.fleet().orElse(""))));
        }
        boolean enters = !change.fleet().equals(before.fleet()) || before.assigned().isEmpty();
        if (enters && !decision.withheld().isEmpty()) {
            events.add(
                    AgentEventType.CONFIG_WITHHELD.event(
                            id,
                            now,
                            decision.withheld(),
                            Map.of("fleet", change.fleet().orElse(""))));
        }
        return events;
    }

    /** The agents that one call changed. Confined to a thread. */
    private final class Pass {
        private final List<AgentId> assigned = new ArrayList<>();
        private final List<AgentId> desired = new ArrayList<>();

        void changed(AssignmentStore.Swap swap) {
            assigned.add(swap.id());
            if (swap.change().changesDesired(swap.expected())) {
                desired.add(swap.id());
            }
        }

        /**
         * @param offers takes the event that makes replicas offer what is desired now
         */
        void publish(Consumer<BusEvent> offers) {
            if (!desired.isEmpty()) {
                offers.accept(new BusEvent.DesiredStateChanged(desired));
            }
            if (!assigned.isEmpty()) {
                bus.publish(new BusEvent.AssignmentChanged(assigned));
            }
        }
    }
}
