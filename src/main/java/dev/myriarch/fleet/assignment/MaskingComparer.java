package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.assignment.RenderedConfigStore.RenderedConfig;
import dev.myriarch.fleet.blueprint.render.ConfigSteps;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.masking.MaskingChange;
import dev.myriarch.fleet.masking.MaskingDiff;
import dev.myriarch.fleet.masking.MaskingOutline;
import dev.myriarch.fleet.masking.OutlineReader;
import dev.myriarch.lib.base.BoundedCache;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.List;
import java.util.Optional;

/**
 * Compares the masking of many hosts' configurations, once for each distinct pair of {@link
 * MaskingOutline}s. A configuration that the server has not stored, such as that of an adopted
 * host, loses nothing. Thread-safe.
 */
public final class MaskingComparer {
    private static final int MAX_CONFIGS = 20_000;
    private static final int MAX_DIFFS = 1_000;

    private final RenderedConfigs stored;
    private final OutlineReader reader = new OutlineReader();
    private final BoundedCache<ConfigHash, MaskingOutline> outlines = BoundedCache.lru(MAX_CONFIGS);
    private final BoundedCache<List<MaskingOutline>, MaskingDiff> diffs =
            BoundedCache.lru(MAX_DIFFS);

    public MaskingComparer(RenderedConfigs stored) {
        this.stored = stored;
    }

    public MaskingDiff between(ConfigHash from, ConfigHash to) {
        return from.equals(to) ? MaskingDiff.NONE : between(from, outline(to));
    }

    /** What is lost or altered. It reads {@code to} only if {@code from} masks at all. */
    public List<MaskingChange> losses(ConfigHash from, ConfigHash to) {
        return from.equals(to) || outline(from).processors().isEmpty()
                ? List.of()
                : between(from, to).losses();
    }

    public MaskingDiff between(ConfigHash from, RenderResult.Rendered to) {
        return from.equals(to.hash()) ? MaskingDiff.NONE : between(from, reader.read(to));
    }

    public MaskingDiff between(ConfigHash from, RenderedConfig to) {
        return from.equals(to.hash()) ? MaskingDiff.NONE : between(from, outline(to));
    }

    public MaskingDiff between(ConfigHash from, MaskingOutline to) {
        MaskingOutline before = outline(from);
        return diffs.computeIfAbsent(List.of(before, to), _ -> MaskingDiff.of(before, to));
    }

    public MaskingOutline outline(RenderedConfig config) {
        return outlines.computeIfAbsent(
                config.hash(), _ -> reader.read(config.body(), config.steps().masks()));
    }

    /** A configuration or its steps can be stored later, so their absence is not remembered. */
    private MaskingOutline outline(ConfigHash hash) {
        MaskingOutline known = outlines.get(hash);
        if (known != null) {
            return known;
        }
        Optional<ConfigSteps> steps = stored.steps(hash);
        Optional<MaskingOutline> read =
                stored.find(hash)
                        .map(body -> reader.read(body, steps.orElse(ConfigSteps.NONE).masks()));
        read.filter(_ -> steps.isPresent()).ifPresent(each -> outlines.put(hash, each));
        return read.orElse(MaskingOutline.NONE);
    }
}
