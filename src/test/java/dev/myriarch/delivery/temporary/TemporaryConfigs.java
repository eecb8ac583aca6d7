package dev.myriarch.delivery.temporary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.fleet.blueprint.render.SelfTelemetry;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Value;
import java.util.Optional;

/** Gives tests of other packages the configuration that the server sends for a temporary change. */
public final class TemporaryConfigs {
    private TemporaryConfigs() {}

    /**
     * @param url where the collector sends the records, without a final slash
     */
    public static Value with(
            Value base, ComponentSet components, TemporaryChange.Terms terms, String url) {
        var config = new TemporaryConfig(base, components);
        assertThat(config.obstacle(terms.probe(), url)).isEmpty();
        var tls = new SelfTelemetry.Tls(Optional.empty(), Optional.empty(), Optional.empty());
        return config.with(terms, new TemporaryConfig.Destination(url, tls, new Secret("token")));
    }
}
