package dev.myriarch.fleet.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.testing.TestRepository;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A remark on the running release does not excuse what the target release rejects. */
final class VersionFitTest {
    @Test
    void customComponentThatTheTargetLacksHoldsTheUpgrade() {
        ComponentSet target =
                new ComponentSet(Map.of("receivers", List.of("nop"), "exporters", List.of("nop")));

        assertThat(issues("acme", "", Optional.of(target)))
                .singleElement()
                .asString()
                .contains("acme");
        assertThat(issues("acme", "", Optional.empty())).isEmpty();
    }

    @Test
    void settingThatTheTargetRemovedHoldsTheUpgrade() {
        assertThat(issues("otlp_http", "endpoint: 'http://a', max_idle_conns: 5", Optional.empty()))
                .singleElement()
                .asString()
                .contains("max_idle_conns");
    }

    @Test
    void contentCountersHoldAMoveToACollectorThatCannotRunThem() {
        Snapshot snapshot =
                TestRepository.empty()
                        .blueprint(
                                "b",
                                """
                                receivers: {nop: {}}
                                exporters: {otlp_http: {endpoint: "https://backend.example"}}
                                service: {pipelines: {logs: {receivers: [nop], exporters: [otlp_http]}}}
                                """)
                        .object(
                                "Fleet",
                                "f",
                                "blueprint: b\nselfTelemetry: {enabled: true, contents: {}}")
                        .snapshot();
        RenderResult counting = render(snapshot, "0.165.0", withConnectors("forward"));
        RenderResult lacking = render(snapshot, "0.165.0", withConnectors());

        assertThat(VersionFit.news(counting, lacking)).isEmpty();
        assertThat(VersionFit.contentCounters(counting, lacking))
                .get()
                .asString()
                .contains("connector forward", "remove selfTelemetry.contents");
        assertThat(VersionFit.contentCounters(counting, counting)).isEmpty();
        assertThat(VersionFit.contentCounters(lacking, lacking)).isEmpty();
        assertThat(VersionFit.contentCounters(lacking, counting)).isEmpty();
    }

    private static Optional<ComponentSet> withConnectors(String... types) {
        return Optional.of(
                new ComponentSet(
                        Map.of(
                                "receivers", List.of("nop"),
                                "processors", List.of("filter"),
                                "exporters", List.of("nop", "otlp_http"),
                                "connectors", List.of(types))));
    }

    private static List<String> issues(
            String exporter, String settings, Optional<ComponentSet> target) {
        String config =
                """
                receivers: {nop: {}}
                exporters: {%s: {%s}}
                service: {pipelines: {logs: {receivers: [nop], exporters: [%1$s]}}}
                """
                        .formatted(exporter, settings);
        Snapshot snapshot =
                TestRepository.empty()
                        .blueprint("b", config)
                        .object(
                                "Fleet",
                                "f",
                                "blueprint: b\nselector: {matchAttributes: {team: shop}}")
                        .snapshot();
        return VersionFit.news(
                render(snapshot, "0.165.0", Optional.empty()), render(snapshot, "0.166.0", target));
    }

    private static RenderResult render(
            Snapshot snapshot, String version, Optional<ComponentSet> components) {
        return snapshot.render(
                snapshot.fleets().getFirst(),
                snapshot.hypothetical(Map.of(), Map.of(), components)
                        .withCollectorVersion(Optional.of(version)));
    }
}
