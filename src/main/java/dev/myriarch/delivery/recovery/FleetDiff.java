package dev.myriarch.delivery.recovery;

import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.assignment.MaskingComparer;
import dev.myriarch.fleet.assignment.RenderedConfigs;
import dev.myriarch.fleet.blueprint.render.ConfigSteps;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.masking.MaskingDiff;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * What an action changes on the agents of a fleet.
 *
 * @param agents how many were compared
 * @param complete false when the time limit ended the comparison
 * @param changed how many are offered something else than the revision renders for them
 * @param kept how many of those replace a configuration that they have kept after a restore
 * @param leftOut how many the action does not apply to
 * @param differsFromAssigned the revision renders something else than the fleet follows now
 * @param errors how many the revision does not render for; they keep their configuration
 * @param error the first of those errors; empty for none
 * @param changes the most common first
 * @param configs the new configurations of {@code changes}
 * @param masking of all compared agents, also those that {@code changes} omits
 */
public record FleetDiff(
        int agents,
        boolean complete,
        int changed,
        int kept,
        int leftOut,
        boolean differsFromAssigned,
        int errors,
        String error,
        List<RolloutStore.RefChange> changes,
        Map<ConfigHash, Config> configs,
        MaskingDiff masking) {
    public static final FleetDiff NONE =
            new FleetDiff(0, true, 0, 0, 0, false, 0, "", List.of(), Map.of(), MaskingDiff.NONE);

    /** Where each host has its own configuration, the first ones stand for the others. */
    public static final int MAX_GROUPS = 200;

    public record Config(byte[] body, ConfigSteps steps) {}

    /**
     * @param isLeftOut such an agent counts as unchanged
     */
    public static FleetDiff of(
            Iterator<Agent> members,
            Predicate<Agent> isLeftOut,
            Function<Agent, RenderResult> render,
            MaskingComparer comparer,
            BooleanSupplier isOver) {
        Set<MaskingDiff> masking = new HashSet<>();
        Map<RolloutTarget.Refs, RolloutStore.RefChange> groups = new LinkedHashMap<>();
        Map<ConfigHash, Config> configs = new HashMap<>();
        int agents = 0;
        int changed = 0;
        int kept = 0;
        int leftOut = 0;
        int errors = 0;
        boolean differs = false;
        String error = "";
        while (members.hasNext() && !isOver.getAsBoolean()) {
            Agent agent = members.next();
            agents++;
            if (isLeftOut.test(agent)) {
                leftOut++;
                continue;
            }
            switch (render.apply(agent)) {
                case RenderResult.Failed failed -> error = errors++ == 0 ? failed.summary() : error;
                case RenderResult.Rendered rendered -> {
                    Optional<ConfigHash> next = Optional.of(rendered.hash());
                    differs |= !agent.assignment().assigned().equals(next);
                    boolean isKept =
                            agent.keepsConfig()
                                    && agent.reported()
                                            .remoteConfig()
                                            .orElseThrow()
                                            .differsFrom(next);
                    boolean isNew = !agent.assignment().desired().equals(next);
                    kept += isKept ? 1 : 0;
                    changed += isKept || isNew ? 1 : 0;
                    if (isNew) {
                        group(agent, rendered, groups, configs);
                        agent.assignment()
                                .desired()
                                .ifPresent(had -> masking.add(comparer.between(had, rendered)));
                    }
                }
            }
        }
        List<RolloutStore.RefChange> changes =
                groups.values().stream()
                        .sorted(Comparator.comparingInt(RolloutStore.RefChange::agents).reversed())
                        .toList();
        return new FleetDiff(
                agents,
                !members.hasNext(),
                changed,
                kept,
                leftOut,
                differs,
                errors,
                error,
                changes,
                configs,
                MaskingDiff.merged(masking));
    }

    /** The configurations of {@link #changes}, which may not be stored yet. */
    public RenderedConfigs configs(RenderedConfigs stored) {
        return new RenderedConfigs() {
            @Override
            public Optional<byte[]> find(ConfigHash hash) {
                return own(hash).map(Config::body).or(() -> stored.find(hash));
            }

            @Override
            public Optional<ConfigSteps> steps(ConfigHash hash) {
                return own(hash).map(Config::steps).or(() -> stored.steps(hash));
            }
        };
    }

    private Optional<Config> own(ConfigHash hash) {
        return Optional.ofNullable(configs.get(hash));
    }

    private static void group(
            Agent agent,
            RenderResult.Rendered next,
            Map<RolloutTarget.Refs, RolloutStore.RefChange> groups,
            Map<ConfigHash, Config> configs) {
        RolloutTarget.Refs refs =
                new RolloutTarget.Refs(
                        agent.assignment().desired().map(ConfigHash::hex).orElse(""),
                        next.hash().hex());
        if (groups.size() < MAX_GROUPS || groups.containsKey(refs)) {
            configs.putIfAbsent(next.hash(), new Config(next.body(), ConfigSteps.of(next)));
            groups.merge(
                    refs,
                    new RolloutStore.RefChange(refs, 1, agent.id()),
                    (known, _) ->
                            new RolloutStore.RefChange(refs, known.agents() + 1, known.example()));
        }
    }
}
