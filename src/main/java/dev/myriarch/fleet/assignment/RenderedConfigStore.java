package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.blueprint.render.ConfigSteps;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.util.List;

/** Rendered configurations with their provenance. */
public interface RenderedConfigStore extends RenderedConfigs {
    /** Stores a configuration, or marks it as used if it is already stored. */
    void put(RenderedConfig config, Instant now);

    /**
     * @param body canonical YAML whose SHA-256 is {@code hash}
     * @param fleet fleet that it was rendered for first
     * @param revision revision that it was rendered from first
     */
    record RenderedConfig(
            ConfigHash hash,
            byte[] body,
            String fleet,
            String blueprint,
            String revision,
            List<String> layers,
            ConfigSteps steps) {
        public RenderedConfig {
            layers = List.copyOf(layers);
        }

        boolean hasSteps() {
            return !steps.equals(ConfigSteps.NONE);
        }

        public static RenderedConfig of(
                RenderResult.Rendered rendered, Fleet fleet, String revision) {
            return new RenderedConfig(
                    rendered.hash(),
                    rendered.body(),
                    fleet.name(),
                    fleet.blueprint(),
                    revision,
                    rendered.layers(),
                    ConfigSteps.of(rendered));
        }
    }
}
