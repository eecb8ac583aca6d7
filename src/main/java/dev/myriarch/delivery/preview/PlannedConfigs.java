package dev.myriarch.delivery.preview;

import dev.myriarch.fleet.assignment.RenderedConfigs;
import dev.myriarch.fleet.blueprint.render.ConfigSteps;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.Map;
import java.util.Optional;

/** The configurations that a preview has rendered, and then the stored ones. */
public record PlannedConfigs(
        Map<ConfigHash, byte[]> texts, Map<ConfigHash, ConfigSteps> steps, RenderedConfigs stored)
        implements RenderedConfigs {
    @Override
    public Optional<byte[]> find(ConfigHash hash) {
        return Optional.ofNullable(texts.get(hash)).or(() -> stored.find(hash));
    }

    @Override
    public Optional<ConfigSteps> steps(ConfigHash hash) {
        return Optional.ofNullable(steps.get(hash)).or(() -> stored.steps(hash));
    }
}
