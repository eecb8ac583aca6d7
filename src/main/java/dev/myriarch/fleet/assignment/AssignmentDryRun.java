package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.blueprint.render.RenderRequest;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Evaluates every agent against a candidate revision with the code that assigns agents, and stores
 * nothing. Thread-safe.
 */
public final class AssignmentDryRun {
    private final AgentScan agents;
    private final ComponentSets components;
    private final RevisionCache revisions;
    private final FleetRenderer renderer;
    private final StoppedChanges stopped;
    private final HeldChanges holds;
    private final MovedAgents moved;
    private final MaskingComparer masking;
    private final Function<Fleet, Optional<SemanticVersion>> versions;
    private final PinJudge judge;

    /** Receives the decision for each agent, on the calling thread. */
    @FunctionalInterface
    public interface Listener {
        void onDecision(Agent agent, AssignmentDecider.Decision decision);
    }

    /**
     * @param versions the target version of a fleet, which Git alone does not know
     */
    public AssignmentDryRun(
            AgentStore agents,
            AssignmentStore assignments,
            RevisionCache revisions,
            RenderedConfigs configs,
            Function<Fleet, Optional<SemanticVersion>> versions) {
        this.agents = new AgentScan(agents, assignments);
        this.components = new ComponentSets(agents);
        this.revisions = revisions;
        this.renderer = new FleetRenderer(agents, revisions);
        this.stopped = new StoppedChanges(agents, revisions);
        this.holds = new HeldChanges(agents, revisions, configs);
        this.moved = new MovedAgents(agents, revisions, configs);
        this.masking = new MaskingComparer(configs);
        this.versions = versions;
        this.judge =
                new PinJudge(
                        revisions,
                        renderer,
                        new HeldChanges(agents, revisions, configs),
                        new MaskingComparer(configs));
    }

    /**
     * What a revision would mean for a pin.
     *
     * @param waiting the {@link MovedAgents} that would keep their configuration until it ends
     * @param isRestored the pin is suspended or has ended, and would apply again
     */
    public record PinOutcome(
            Pin pin, PinJudge.Verdict verdict, Set<AgentId> waiting, boolean isRestored) {}

    /**
     * Whether the candidate returns Git to the backup's configuration for an agent that keeps
     * another one. It then gets a rollout, although its assignment stays the same.
     */
    public boolean replacesKeptConfig(Snapshot active, Snapshot candidate, Agent agent) {
        Optional<ConfigHash> backup = agent.assignment().desired();
        return agent.keepsConfig()
                && declaredHash(active, candidate, agent).equals(backup)
                && !declaredHash(active, active, agent).equals(backup);
    }

    /** What a revision renders for the agent, regardless of promotions and pins. */
    private Optional<ConfigHash> declaredHash(Snapshot active, Snapshot revision, Agent agent) {
        AssignmentHistory stored = revisions.before(active);
        Snapshot declared = revision.declared();
        var history =
                new AssignmentHistory(
                        declared, Map.of(), stored.state(), stored.kept(), stored.replaced());
        return agent.assignment()
                .fleet()
                .flatMap(declared::fleet)
                .flatMap(history::assigned)
                .flatMap(source -> renderer.hash(source, agent));
    }

    /** Whether a revert that the leader has yet to start makes this change in the agent's fleet. */
    public boolean isLeftToRevert(Snapshot active, Agent agent, AssignmentChange change) {
        AssignmentHistory history = revisions.before(active);
        return change.fleet()
                .filter(_ -> change.fleet().equals(agent.assignment().fleet()))
                .flatMap(history::pin)
                .filter(pin -> pin.state() == Pin.State.REQUESTED)
                .flatMap(history::pinned)
                .filter(pinned -> renderer.hash(pinned, agent).equals(change.assigned()))
                .isPresent();
    }

    /**
     * Returns the outcome for each fleet that is pinned or would be again, by name.
     *
     * @param isWithdrawn whether a fleet's promotion of a revision would be withdrawn
     */
    public List<PinOutcome> run(
            Snapshot candidate, BiPredicate<String, String> isWithdrawn, Listener listener) {
        Map<String, Pin> then = new TreeMap<>(revisions.reloadPins());
        Map<String, PinOutcome> pins = new TreeMap<>();
        Map<String, Pin> staying = new TreeMap<>();
        for (Pin pin : then.values().stream().filter(Pin::stands).toList()) {
            boolean isRestored = pin.isSuspended();
            List<Pin> next = new ArrayList<>();
            renderer.successors(pin, candidate)
                    .forEach(name -> next.add(pin.requestedAgain(name, pin.id())));
            if (next.isEmpty() || candidate.fleet(pin.fleet()).isPresent()) {
                next.addFirst(pin);
            }
            for (Pin each : next) {
                PinJudge.Verdict verdict = judge.judge(each, candidate, pin.fleet(), isWithdrawn);
                boolean stays = verdict instanceof PinJudge.Verdict.Stays;
                PinOutcome merged = pins.get(each.fleet());
                if (!stays
                        && merged != null
                        && merged.verdict() instanceof PinJudge.Verdict.Stays) {
                    continue;
                }
                if (stays || !isRestored) {
                    pins.put(each.fleet(), new PinOutcome(each, verdict, Set.of(), isRestored));
                }
                if (stays) {
                    staying.put(each.fleet(), pin);
                }
                // The pin of a deleted fleet still holds while its agents move to other fleets.
                boolean holds = stays || (pin.holds() && candidate.fleet(each.fleet()).isEmpty());
                then.put(each.fleet(), each.with(holds ? Pin.State.ACTIVE : Pin.State.RELEASED));
            }
        }
        Map<String, Set<AgentId>> waiting =
                decide(revisions.beforePreview(candidate, then), staying, listener);
        pins.replaceAll((fleet, each) ->
                new PinOutcome(
                        each.pin(),
                        each.verdict(),
                        waiting.getOrDefault(fleet, Set.of()),
                        each.isRestored()));
        return List.copyOf(pins.values());
    }

    /**
     * Returns by fleet the agents that would wait for the end of its pin.
     *
     * @param staying by fleet, the present pin that it would keep or inherit
     */
    private Map<String, Set<AgentId>> decide(
            AssignmentHistory history, Map<String, Pin> staying, Listener listener) {
        Map<String, Predicate<Agent>> isHeld = new TreeMap<>();
        staying.forEach((fleet, pin) -> isHeld.put(fleet, moved.heldAfter(history, pin)));
        Map<String, Set<AgentId>> waiting = new TreeMap<>();
        agents.each(agent -> {
            var decision =
                    AssignmentDecider.decide(
                            agent, components.of(agent), versions, history, masking);
            listener.onDecision(agent, decision);
            AssignmentChange change = decision.change();
            change.fleet()
                    .filter(_ -> !change.desired().equals(change.assigned()))
                    .filter(fleet -> isHeld.getOrDefault(fleet, _ -> false).test(agent))
                    .ifPresent(fleet ->
                            waiting.computeIfAbsent(fleet, _ -> new HashSet<>()).add(agent.id()));
        });
        return waiting;
    }

    /** What a revision would render with for an agent, without the components that it has now. */
    public static RenderRequest.AgentContext context(Snapshot candidate, Agent agent) {
        return AgentFacts.of(candidate, agent).context(Optional.empty());
    }

    public HeldChanges holds() {
        return holds;
    }

    /** As {@link StoppedChanges#among}. */
    public Set<AgentId> stopped(
            Snapshot candidate, String fleet, Map<AgentId, ConfigHash> assigned) {
        return stopped.among(revisions.beforePreview(candidate, Map.of()), fleet, assigned);
    }

    /** By new fleet of the candidate, the deleted one whose selector or agents it takes. */
    public Map<String, String> earlierNames(Snapshot active, Snapshot candidate) {
        List<Fleet> deleted =
                active.fleets().stream()
                        .filter(each -> candidate.fleet(each.name()).isEmpty())
                        .toList();
        Map<String, String> names = new TreeMap<>();
        for (Fleet fleet : candidate.fleets()) {
            if (active.fleet(fleet.name()).isEmpty()) {
                deleted.stream()
                        .filter(each ->
                                each.match().selector().equals(fleet.match().selector())
                                        || renderer.members(each.name())
                                                .anyMatch(
                                                        new FleetSource(candidate, fleet)::selects))
                        .findFirst()
                        .ifPresent(each -> names.put(fleet.name(), each.name()));
            }
        }
        return names;
    }
}
