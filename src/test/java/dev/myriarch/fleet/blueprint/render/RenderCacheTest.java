package dev.myriarch.fleet.blueprint.render;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.testing.TestRepository;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What agents share, and what they do not. */
final class RenderCacheTest {
    private static final String BLUEPRINT =
            """
            parameters:
              - {name: site, type: string, default: none, fromAttribute: site}
            config:
              receivers: {nop: {v: "[[ .params.site ]]", w: "[[ .params.site ]]"}}
              exporters: {nop: {}}
              service: {pipelines: {logs: {receivers: [nop], exporters: [nop]}}}
            fragments:
              - name: big
                when: "[[ hasAttr \\"big\\" ]]"
                config: {extensions: {pprof: {}}}
            """;

    private final Snapshot snapshot =
            TestRepository.empty()
                    .object("Blueprint", "b", BLUEPRINT)
                    .object(
                            "Fleet",
                            "f",
                            "blueprint: b\nselector: {matchAttributes: {os.type: linux}}")
                    .snapshot();

    private RenderResult render(Map<String, String> attributes, Optional<ComponentSet> components) {
        return snapshot.render(
                snapshot.fleets().getFirst(),
                new RenderRequest.AgentContext("", attributes, Map.of(), components));
    }

    private static RenderResult.Rendered rendered(RenderResult result) {
        return (RenderResult.Rendered) result;
    }

    @Test
    void agentsThatDifferInNothingATemplateLooksAtShareTheirConfiguration() {
        RenderResult one = render(Map.of("host.name", "a"), Optional.empty());
        assertThat(render(Map.of("host.name", "b"), Optional.empty())).isSameAs(one);
    }

    @Test
    void agentsShareAConfigurationOfTheSizeThatMaskingHas() {
        Map<String, String> large = Map.of("site", "x".repeat(60_000));
        RenderResult.Rendered one = rendered(render(large, Optional.empty()));

        assertThat(one.body()).hasSizeGreaterThan(100_000);
        assertThat(render(large, Optional.empty())).isSameAs(one);
    }

    @Test
    void whatATemplateLooksAtIsNotShared() {
        RenderResult.Rendered one = rendered(render(Map.of("site", "one"), Optional.empty()));
        RenderResult.Rendered other = rendered(render(Map.of("site", "two"), Optional.empty()));
        assertThat(new String(one.body(), StandardCharsets.UTF_8)).contains("v: one");
        assertThat(new String(other.body(), StandardCharsets.UTF_8)).contains("v: two");
    }

    @Test
    void anEqualTreeWithAnotherSourceOrLayerTellsItsOwn() {
        RenderResult.Rendered byDefault = rendered(render(Map.of(), Optional.empty()));
        RenderResult.Rendered byAttribute =
                rendered(render(Map.of("site", "none"), Optional.empty()));
        assertThat(byAttribute.hash()).isEqualTo(byDefault.hash());
        assertThat(byDefault.sourceTexts()).containsEntry("site", "default");
        assertThat(byAttribute.sourceTexts()).containsEntry("site", "attribute");
        RenderResult.Rendered big = rendered(render(Map.of("big", ""), Optional.empty()));
        assertThat(big.layers()).containsExactly("b", "b#big");
        assertThat(byDefault.layers()).containsExactly("b");
    }

    @Test
    void whatACollectorDoesNotContainIsFoundForItAlone() {
        ComponentSet all =
                new ComponentSet(Map.of("receivers", List.of("nop"), "exporters", List.of("nop")));
        ComponentSet other =
                new ComponentSet(Map.of("receivers", List.of("otlp"), "exporters", List.of("nop")));
        assertThat(render(Map.of(), Optional.of(all))).isInstanceOf(RenderResult.Rendered.class);
        assertThat(render(Map.of(), Optional.of(other)))
                .isInstanceOfSatisfying(
                        RenderResult.Failed.class,
                        failed -> assertThat(failed.summary()).contains("nop"));
        assertThat(render(Map.of(), Optional.empty())).isInstanceOf(RenderResult.Rendered.class);
    }

    /** Or a few large questions of somebody would take all memory for good. */
    @Test
    void whatFailsIsRememberedWhereItIsSmall() {
        Optional<ComponentSet> none =
                Optional.of(
                        new ComponentSet(
                                Map.of("receivers", List.of("otlp"), "exporters", List.of("nop"))));
        Map<String, String> large = Map.of("site", "x".repeat(40_000));

        RenderResult small = render(Map.of(), none);
        assertThat(small).isInstanceOf(RenderResult.Failed.class);
        assertThat(render(Map.of(), none)).isSameAs(small);

        RenderResult big = render(large, none);
        assertThat(big).isInstanceOf(RenderResult.Failed.class);
        assertThat(render(large, none)).isNotSameAs(big);
    }

    @Test
    void manyDifferentConfigurationsStayRight() {
        for (int round = 0; round < 2; round++) {
            for (int i = 0; i < 200; i++) {
                RenderResult.Rendered one =
                        rendered(render(Map.of("site", "site-" + i), Optional.empty()));
                assertThat(new String(one.body(), StandardCharsets.UTF_8))
                        .contains("v: site-" + i + "\n");
            }
        }
    }

    @Test
    void eachOfManyFleetsIsRenderedOnce() {
        TestRepository repository = TestRepository.empty().object("Blueprint", "b", BLUEPRINT);
        for (int i = 0; i < 200; i++) {
            repository =
                    repository.object(
                            "Fleet",
                            "f" + i,
                            "{blueprint: b, selector: {matchAttributes: {team: t%1$d}}, parameters: {site: s%1$d}}"
                                    .formatted(i));
        }
        Snapshot many = repository.snapshot();
        var agent = new RenderRequest.AgentContext("", Map.of(), Map.of(), Optional.empty());
        List<RenderResult> first =
                many.fleets().stream().map(fleet -> many.render(fleet, agent)).toList();

        assertThat(many.fleets())
                .hasSize(200)
                .zipSatisfy(
                        first,
                        (fleet, result) -> assertThat(many.render(fleet, agent)).isSameAs(result));
    }

    @Test
    void largeConfigurationsAreEvictedBeforeTheEntriesRunOut() {
        RenderResult large = rendered(render(Map.of("site", "x".repeat(30_000)), Optional.empty()));
        var cache = new RenderCache<Integer>(1000, _ -> false);
        for (int i = 0; i < 100; i++) {
            cache.keep(i, large);
        }

        assertThat(cache.known(0)).isEmpty();
        assertThat(cache.known(50)).isPresent();
    }
}
