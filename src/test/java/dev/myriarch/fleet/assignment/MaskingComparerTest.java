package dev.myriarch.fleet.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.render.ConfigSteps;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.masking.MaskingChange;
import dev.myriarch.fleet.masking.MaskingDiff;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.testing.StepBlueprints;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class MaskingComparerTest implements RenderedConfigs {
    private final Map<ConfigHash, byte[]> bodies = new HashMap<>();
    private final Map<ConfigHash, ConfigSteps> steps = new HashMap<>();
    private final MaskingComparer comparer = new MaskingComparer(this);

    @Test
    void hostsThatDifferInOtherValuesShareOneComparison() {
        RenderResult.Rendered before = rendered("secrets, cards");
        RenderResult.Rendered after = rendered("cards");
        MaskingDiff first = comparer.between(stored(before, 0), stored(after, 0));

        assertThat(first.losses())
                .extracting(MaskingChange::text)
                .containsExactly("logs: mask no longer finds secrets");
        for (int host = 1; host < 200; host++) {
            assertThat(comparer.between(stored(before, host), stored(after, host))).isSameAs(first);
        }
        assertThat(bodies).hasSize(400);
    }

    @Test
    void configurationThatTheServerHasNotRenderedLosesNothing() {
        var adopted = new ConfigHash(Sha256.hex("adopted"));

        assertThat(comparer.between(adopted, stored(rendered("cards"), 0)).changes()).isEmpty();
    }

    private static RenderResult.Rendered rendered(String kinds) {
        String team =
                """
                config:
                  processors: {resource/host: {attributes: [{key: host, value: HOSTNAME, action: upsert}]}}
                  exporters: {debug: {}}
                  service: {pipelines: {logs: {processors: [resource/host], exporters: [debug]}}}
                steps: {logs: [{use: mask@2, with: {find: [%s]}}]}
                """
                        .formatted(kinds);
        return StepBlueprints.render(StepBlueprints.of("", team).snapshot(), Map.of());
    }

    private ConfigHash stored(RenderResult.Rendered config, int host) {
        String text =
                new String(config.body(), StandardCharsets.UTF_8)
                        .replace("HOSTNAME", "host-" + host);
        var hash = new ConfigHash(Sha256.hex(text));
        bodies.put(hash, text.getBytes(StandardCharsets.UTF_8));
        steps.put(hash, ConfigSteps.of(config));
        return hash;
    }

    @Override
    public Optional<byte[]> find(ConfigHash hash) {
        return Optional.ofNullable(bodies.get(hash));
    }

    @Override
    public Optional<ConfigSteps> steps(ConfigHash hash) {
        return Optional.ofNullable(steps.get(hash));
    }
}
