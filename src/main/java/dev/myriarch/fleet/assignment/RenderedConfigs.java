package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.blueprint.render.ConfigSteps;
import dev.myriarch.fleet.blueprint.render.MaskSteps;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.Optional;

/** Rendered configurations by hash. */
public interface RenderedConfigs {
    /** The canonical YAML of a hash that the server rendered. */
    Optional<byte[]> find(ConfigHash hash);

    /** The masking steps of a configuration; none if it was stored without them. */
    default MaskSteps masks(ConfigHash hash) {
        return steps(hash).map(ConfigSteps::masks).orElse(MaskSteps.NONE);
    }

    /** All steps of a configuration; empty if it was stored without them. */
    default Optional<ConfigSteps> steps(ConfigHash hash) {
        return Optional.empty();
    }
}
