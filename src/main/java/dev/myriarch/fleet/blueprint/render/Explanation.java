package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.lib.base.Value;
import java.util.Optional;

/**
 * A rendering, and where the values of its configuration come from.
 *
 * @param parameters value of each parameter, without secrets; none without a configuration
 * @param provenance present when there is a configuration and it was asked for
 */
public record Explanation(
        RenderResult result, Value.Mapping parameters, Optional<Provenance> provenance) {}
