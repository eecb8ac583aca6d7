package dev.myriarch.delivery.preview;

import dev.myriarch.delivery.preview.Preview.Loss;
import dev.myriarch.delivery.preview.Preview.LossKind;
import dev.myriarch.delivery.rollout.NewReference;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.RolloutTarget.Refs;
import dev.myriarch.delivery.rollout.VersionRef;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.Assignment;
import dev.myriarch.fleet.assignment.AssignmentChange;
import dev.myriarch.fleet.assignment.AssignmentDecider.Decision;
import dev.myriarch.fleet.assignment.AssignmentDryRun;
import dev.myriarch.fleet.assignment.RenderedConfigStore;
import dev.myriarch.fleet.assignment.RenderedConfigs;
import dev.myriarch.fleet.blueprint.collector.HostReferences;
import dev.myriarch.fleet.blueprint.render.ConfigSteps;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.FleetLosses;
import dev.myriarch.fleet.masking.MaskingOutline;
import dev.myriarch.fleet.masking.OutlineReader;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;

/** Collects the result of evaluating all agents, by fleet. Confined to one preview. */
final class DryRunResults implements AssignmentDryRun.Listener {
    private static final int MAX_EXAMPLES = 5;

    /** A template can give each agent a reason of its own. */
    private static final int MAX_REASONS = 100;

    /** Where every agent has a configuration of its own, texts of all would fill the memory. */
    private static final long MAX_BYTES = 32L << 20;

    private final Map<String, Members> fleets = new TreeMap<>();
    private final Map<LossKey, LossCount> losses = new LinkedHashMap<>();
    private final Map<ConfigHash, byte[]> texts = new HashMap<>();
    private final Map<ConfigHash, ConfigSteps> steps = new HashMap<>();
    private final OutlineReader reader = new OutlineReader();
    private final Map<ConfigHash, MaskingOutline> outlines = new HashMap<>();
    private final Map<String, Set<String>> references = new HashMap<>();
    private final Map<Set<String>, Set<String>> distinctReferences = new HashMap<>();
    private final FleetLosses.Counter moves;
    private long bytes;
    private int agents;

    private final Snapshot candidate;

    private final Optional<Snapshot> active;

    private final BiPredicate<Agent, AssignmentChange> isLeftToRevert;

    DryRunResults(
            Optional<Snapshot> active,
            Snapshot candidate,
            BiPredicate<Agent, AssignmentChange> isLeftToRevert) {
        this.isLeftToRevert = isLeftToRevert;
        this.active = active;
        this.candidate = candidate;
        this.moves = new FleetLosses.Counter(candidate);
    }

    private record LossKey(LossKind kind, Optional<String> fleet, String reason) {}

    private static final class LossCount {
        private final List<String> examples = new ArrayList<>();
        private int agents;
    }

    /** A fleet as it would be. */
    static final class Members {
        /** Agents that are to get something else than now, or than the active revision has. */
        private final Map<AgentId, AssignmentChange> touched = new LinkedHashMap<>();

        /** Those of them that replace a configuration which they have kept after a restore. */
        private final Set<AgentId> due = new HashSet<>();

        /** Agents that restart for another version only, by the configuration that they keep. */
        private final Map<ConfigHash, List<AgentId>> updated = new HashMap<>();

        private Optional<String> version = Optional.empty();
        private int outdated;
        private int agents;

        Map<AgentId, AssignmentChange> touched() {
            return touched;
        }

        Set<AgentId> due() {
            return due;
        }

        /** The target version if it changes; as DISTRIBUTION/VERSION if the distribution does. */
        Optional<String> version() {
            return version;
        }

        /** Collectors that run another version than {@link #version}. */
        int outdated() {
            return outdated;
        }

        int agents() {
            return agents;
        }
    }

    @Override
    public void onDecision(Agent agent, Decision decision) {
        // Updaters belong to a host whose collector is counted, and the others join no fleet.
        agents +=
                switch (agent.kind()) {
                    case UPDATER, SDK, READ_ONLY_COLLECTOR -> 0;
                    case COLLECTOR, BRIDGE, UNKNOWN -> 1;
                };
        AssignmentChange change = decision.change();
        Assignment before = agent.assignment();
        moves.add(before.fleet(), change.fleet());
        lossOf(decision, before).ifPresent(key -> count(key, agent));
        change.fleet()
                .ifPresent(fleet ->
                        join(fleets.computeIfAbsent(fleet, _ -> new Members()), agent, decision));
    }

    /**
     * After {@link #onDecision}, for an agent that needs a rollout of its desired configuration.
     */
    void addDue(Agent agent, AssignmentChange change) {
        change.fleet()
                .map(fleets::get)
                .ifPresent(members -> {
                    members.touched.put(agent.id(), change);
                    members.due.add(agent.id());
                });
    }

    private void join(Members members, Agent agent, Decision decision) {
        AssignmentChange change = decision.change();
        Assignment before = agent.assignment();
        members.agents++;
        boolean isOffered = change.assigned().equals(before.desired());
        boolean isKnown = change.assigned().equals(before.assigned());
        if (change.error().isEmpty()
                && (!isOffered || !isKnown)
                && !isLeftToRevert.test(agent, change)) {
            members.touched.put(agent.id(), change);
        }
        if (!isOffered) {
            decision.renderings().forEach(this::keep);
        }
        int outdated = members.outdated;
        change.targetVersion().ifPresent(version -> countVersion(members, agent, change, version));
        if (members.outdated > outdated && !members.touched.containsKey(agent.id())) {
            before.desired()
                    .ifPresent(hash ->
                            members.updated
                                    .computeIfAbsent(hash, _ -> new ArrayList<>())
                                    .add(agent.id()));
        }
    }

    private void countVersion(
            Members members, Agent agent, AssignmentChange change, String version) {
        boolean runsIt = version.equals(agent.description().version());
        Optional<String> distribution = change.fleet().flatMap(this::newDistribution);
        if (distribution.isPresent()) {
            members.version = Optional.of(VersionRef.of(distribution.get(), version));
            members.outdated +=
                    runsIt && distribution.get().equals(agent.description().serviceName()) ? 0 : 1;
        } else if (!change.targetVersion().equals(agent.assignment().targetVersion())) {
            members.version = change.targetVersion();
            members.outdated += runsIt ? 0 : 1;
        }
    }

    /** Empty unless the revision changes the distribution of an existing fleet. */
    private Optional<String> newDistribution(String fleet) {
        Optional<String> before =
                active.flatMap(snapshot -> snapshot.fleet(fleet))
                        .map(found -> found.collector().distribution());
        return candidate
                .fleet(fleet)
                .map(found -> found.collector().distribution())
                .filter(after -> before.isPresent() && !before.get().equals(after));
    }

    /**
     * @param stored has the configurations that agents are offered now
     */
    List<NewReference> newReferences(List<RolloutStore.RefChange> changes, RenderedConfigs stored) {
        Map<String, Integer> agents = new HashMap<>();
        Set<String> neededBefore = new HashSet<>();
        if (changes.stream().anyMatch(change -> change.refs().from().isEmpty())) {
            changes.forEach(
                    change -> neededBefore.addAll(references(change.refs().from(), stored)));
        }
        for (RolloutStore.RefChange change : changes) {
            String from = change.refs().from();
            Set<String> added = new HashSet<>(references(change.refs().to(), stored));
            if (!added.isEmpty()) {
                added.removeAll(from.isEmpty() ? neededBefore : references(from, stored));
            }
            added.forEach(reference -> agents.merge(reference, change.agents(), Integer::sum));
        }
        return NewReference.listed(agents);
    }

    PipelineChanges pipelineChanges(List<RolloutStore.RefChange> changes, RenderedConfigs stored) {
        return PipelineChanges.of(changes, new PlannedConfigs(texts, steps, stored), outlines);
    }

    RestartCosts restartCosts(
            Members members, List<RolloutStore.RefChange> changes, RenderedConfigs stored) {
        List<RolloutStore.RefChange> restarts = new ArrayList<>(changes);
        members.updated.forEach((hash, ids) ->
                restarts.add(
                        new RolloutStore.RefChange(
                                new Refs(hash.hex(), hash.hex()), ids.size(), ids.getFirst())));
        return RestartCosts.of(
                restarts, hash -> Optional.ofNullable(texts.get(hash)).or(() -> stored.find(hash)));
    }

    private Set<String> references(String hash, RenderedConfigs stored) {
        return hash.isEmpty()
                ? Set.of()
                : references.computeIfAbsent(
                        hash,
                        _ ->
                                stored.find(new ConfigHash(hash))
                                        .map(this::references)
                                        .orElse(Set.of()));
    }

    /** Most configurations of a fleet have the same references, so equal sets are shared. */
    private Set<String> references(byte[] text) {
        return distinctReferences.computeIfAbsent(HostReferences.of(text), Function.identity());
    }

    private void keep(RenderedConfigStore.RenderedConfig rendering) {
        ConfigHash hash = rendering.hash();
        byte[] text = rendering.body();
        references.computeIfAbsent(hash.hex(), _ -> references(text));
        if (bytes + text.length <= MAX_BYTES && texts.putIfAbsent(hash, text) == null) {
            bytes += text.length;
            steps.put(hash, rendering.steps());
        } else if (!texts.containsKey(hash)) {
            outlines.computeIfAbsent(hash, _ -> reader.read(text, rendering.steps().masks()));
        }
    }

    /** What was so before is no doing of the revision. */
    private static Optional<LossKey> lossOf(Decision decision, Assignment before) {
        String error = decision.change().error();
        boolean isNews = !error.equals(before.error());
        return switch (decision.result()) {
            case UNASSIGNED ->
                    before.fleet()
                            .map(fleet ->
                                    new LossKey(
                                            LossKind.NO_FLEET,
                                            Optional.of(fleet),
                                            "no fleet matches them"));
            case AMBIGUOUS ->
                    isNews
                            ? Optional.of(new LossKey(LossKind.AMBIGUOUS, before.fleet(), error))
                            : Optional.empty();
            case RENDER_ERROR ->
                    isNews
                            ? Optional.of(new LossKey(LossKind.NOT_RENDERED, before.fleet(), error))
                            : Optional.empty();
            case ASSIGNED, BRIDGE_LOCKED -> Optional.empty();
        };
    }

    private void count(LossKey found, Agent agent) {
        LossKey key =
                losses.size() < MAX_REASONS || losses.containsKey(found)
                        ? found
                        : new LossKey(found.kind(), found.fleet(), "for other reasons");
        LossCount count = losses.computeIfAbsent(key, _ -> new LossCount());
        count.agents++;
        if (count.examples.size() < MAX_EXAMPLES) {
            String host = agent.description().hostName();
            count.examples.add(host.isEmpty() ? agent.id().toString() : host);
        }
    }

    int agents() {
        return agents;
    }

    /** How many agents leave their fleets. */
    FleetLosses.Losses moves() {
        return moves.losses();
    }

    Map<String, Members> fleets() {
        return fleets;
    }

    Map<ConfigHash, byte[]> texts() {
        return texts;
    }

    Map<ConfigHash, ConfigSteps> steps() {
        return steps;
    }

    /** The most agents first. */
    List<Loss> losses() {
        List<Loss> all = new ArrayList<>();
        losses.forEach((key, count) ->
                all.add(
                        new Loss(
                                key.kind(),
                                key.fleet(),
                                key.reason(),
                                count.agents,
                                count.examples)));
        all.sort(Comparator.comparingInt(Loss::agents).reversed());
        return all;
    }
}
