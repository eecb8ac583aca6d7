package dev.myriarch.delivery.history;

import dev.myriarch.delivery.history.HistoryReason.Code;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.assignment.FleetRenderer;
import dev.myriarch.fleet.assignment.FleetSource;
import dev.myriarch.fleet.assignment.RenderedConfigs;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.masking.MaskingChange;
import dev.myriarch.fleet.masking.MaskingDiff;
import dev.myriarch.fleet.masking.OutlineReader;
import dev.myriarch.lib.base.BoundedCache;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the masking that Git has, and that a pinned, rolled-back or held fleet lacks. It compares
 * what agents are offered with what the active revision renders for them. Thread-safe.
 */
public final class MissingMasking {
    /** The reasons of entries that a pin, a rollback or an abort keeps from the agents. */
    private static final Set<Code> TAKEN_BACK =
            Set.of(Code.REVERTED, Code.PINNED, Code.STOPPED_ROLLOUT);

    /** Every request for a status asks, so it reads only the first agents of a fleet. */
    private static final int MAX_AGENTS = 500;

    private static final int MAX_CONFIGS = 10;
    private static final int MAX_LISTED = 20;
    private static final int MAX_CACHED = 2_000;

    private final FleetRenderer renderer;
    private final RenderedConfigs configs;
    private final OutlineReader reader = new OutlineReader();
    private final BoundedCache<Key, MaskingDiff> cache = BoundedCache.clearedWhenFull(MAX_CACHED);

    private record Key(String revision, String fleet, ConfigHash offered) {}

    public MissingMasking(FleetRenderer renderer, RenderedConfigs configs) {
        this.renderer = renderer;
        this.configs = configs;
    }

    /** What is lost, then what is altered; nothing for a fleet that follows Git. */
    public List<MaskingChange> of(HistoryReader.View view, String fleet) {
        boolean isKeptBack =
                view.of(fleet).entries().stream()
                        .map(HistoryEntry::status)
                        .anyMatch(each ->
                                each.state().isOpen() && (isTakenBack(each) || isHeld(each)));
        if (!isKeptBack || view.fleet(fleet).isEmpty()) {
            return List.of();
        }
        var inGit = new FleetSource(view.active().orElseThrow(), view.fleet(fleet).orElseThrow());
        Map<ConfigHash, Agent> examples = new LinkedHashMap<>();
        renderer.members(fleet)
                .limit(MAX_AGENTS)
                .forEach(agent ->
                        agent.assignment()
                                .desired()
                                .ifPresent(hash -> examples.putIfAbsent(hash, agent)));
        return examples.entrySet().stream()
                .limit(MAX_CONFIGS)
                .flatMap(each -> diff(inGit, each.getValue(), each.getKey()).changes().stream())
                .filter(each -> each.kind() != MaskingChange.Kind.GAINED)
                .map(MaskingChange::asMissing)
                .distinct()
                .sorted()
                .limit(MAX_LISTED)
                .toList();
    }

    /**
     * After a rollback, the next commit starts a paused rollout, which replaces the reason. After a
     * withdrawn promotion, an entry that the fleet has run waits again without a pin.
     */
    private static boolean isTakenBack(HistoryEntry.Status status) {
        HistoryReason reason = status.reason();
        return TAKEN_BACK.contains(reason.code())
                || reason.has(Circumstances.Fact.CARRIED_PAUSE)
                || (status.ran() && status.state() == HistoryEntry.State.WAITING);
    }

    /** A promotion that only waits for its soak needs no warning. */
    private static boolean isHeld(HistoryEntry.Status status) {
        HistoryReason reason = status.reason();
        return reason.code() == Code.PROMOTION && reason.outlook() != HistoryReason.Outlook.COMING;
    }

    private MaskingDiff diff(FleetSource inGit, Agent agent, ConfigHash offered) {
        var key = new Key(inGit.revision().revision(), inGit.fleet().name(), offered);
        return cache.computeIfAbsent(key, _ -> compare(renderer.render(inGit, agent), offered));
    }

    private MaskingDiff compare(RenderResult inGit, ConfigHash offered) {
        if (!(inGit instanceof RenderResult.Rendered wanted) || wanted.hash().equals(offered)) {
            return MaskingDiff.NONE;
        }
        return configs.find(offered)
                .map(text ->
                        MaskingDiff.of(
                                reader.read(wanted), reader.read(text, configs.masks(offered))))
                .orElse(MaskingDiff.NONE);
    }
}
