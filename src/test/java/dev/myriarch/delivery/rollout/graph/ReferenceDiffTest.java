package dev.myriarch.delivery.rollout.graph;

import static dev.myriarch.fleet.blueprint.expansion.ReferenceBlueprints.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.collector.SettingSecrets;
import dev.myriarch.fleet.blueprint.expansion.ReferenceBlueprints;
import dev.myriarch.fleet.blueprint.render.ConfigSteps;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.myrctl.view.StepSummary;
import dev.myriarch.testing.TestRepository;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

final class ReferenceDiffTest {
    private static final SecretRedactor REDACTOR =
            SecretRedactor.withoutHashes(SettingSecrets.bundled());

    private static final String ARCHIVE =
            """
              - use: otlp-http
                name: archive
                pipelines: [logs]
                with: {endpoint: https://archive.example.com}
            """;

    @Test
    void showsTheChangedArgumentsInPlaceOfTheSettings() {
        StepDiff diff =
                diff(
                        SHOP,
                        SHOP.replace("shop/*", "store/*")
                                .replace("{endpoint", "{queueMiB: 64, endpoint"));

        assertThat(text(diff))
                .isEqualTo(
                        """
                        changed sources, steps and destinations:
                          sources: shop
                            use: log-files
                        -   include: [/var/log/shop/*.log]
                        +   include: [/var/log/store/*.log]
                          destinations: loki
                        -   queueMiB: 256
                        +   queueMiB: 64
                        (--full shows the generated configuration)

                        """);
        assertThat(diff.foldedDiff()).isEmpty();
    }

    @Test
    void aNewDestinationLeavesOnlyItsPlaceInThePipeline() {
        StepDiff added = diff(SHOP, SHOP + ARCHIVE);

        assertThat(text(added))
                .contains(
                        "+ destinations: archive\n+   use: otlp-http\n+   pipelines: [logs]\n+   endpoint: 'https://archive.example.com'\n");
        assertThat(added.foldedDiff().lines().filter(line -> line.matches("[-+].*")))
                .singleElement()
                .asString()
                .endsWith("- otlp_http/archive");
        assertThat(text(diff(SHOP + ARCHIVE, SHOP))).contains("- destinations: archive");
    }

    @Test
    void anOverrideInConfigIsNeverFolded() {
        String override =
                "config: {exporters: {otlp_http/archive: {endpoint: 'https://elsewhere.example.com'}}}";

        assertThat(diff(SHOP, SHOP + ARCHIVE + override).foldedDiff()).contains("elsewhere");
        assertThat(
                        diff(
                                        SHOP + ARCHIVE + override,
                                        SHOP + ARCHIVE.replace("//archive", "//other"))
                                .foldedDiff())
                .contains("elsewhere", "//other");
    }

    @Test
    void showsTheValueThatTheFleetSets() {
        TestRepository after = ReferenceBlueprints.of(SHOP, Map.of("lokiQueueMiB", Value.of(64)));

        assertThat(text(diff(ReferenceBlueprints.of(SHOP), after).orElseThrow()))
                .contains("-   queueMiB: 256\n+   queueMiB: 64\n");
    }

    @Test
    void aReferenceThatReplacesWrittenSettingsIsNotCalledNew() {
        String written =
                SHOP
                        + """
                        config:
                          exporters: {otlp_http/archive: {endpoint: https://archive.example.com}}
                          service: {pipelines: {logs: {exporters: [otlp_http/archive]}}}
                        """;

        assertThat(diff(ReferenceBlueprints.of(written), ReferenceBlueprints.of(SHOP + ARCHIVE)))
                .isEmpty();
    }

    @Test
    void hidesAPasswordAlsoWhereConfigOverridesItsSetting() {
        String secret =
                ARCHIVE.replace("https://", "https://user:Zq7Lw9x2Kp4Rt8vB@")
                        .replace("{endpoint", "{queueMiB: 77, endpoint");
        String override =
                "config: {exporters: {otlp_http/archive: {endpoint: 'https://elsewhere.example.com'}}}";

        for (String after : List.of(SHOP + secret, SHOP + secret + override)) {
            assertThat(diff(SHOP, after).toString()).doesNotContain("Zq7Lw9");
            assertThat(text(diff(SHOP, after)))
                    .contains("REDACTED", "pipelines: [logs]", "queueMiB: 77");
        }
    }

    private static String text(StepDiff diff) {
        var summary = new StepSummary();
        summary.add("", diff.changes());
        return summary.text("--full");
    }

    private static StepDiff diff(String before, String after) {
        return diff(ReferenceBlueprints.of(before), ReferenceBlueprints.of(after)).orElseThrow();
    }

    private static Optional<StepDiff> diff(TestRepository before, TestRepository after) {
        return StepDiff.of(side(before), side(after), UnaryOperator.identity());
    }

    private static StepDiff.Side side(TestRepository repository) {
        RenderResult.Rendered rendered = ReferenceBlueprints.render(repository.snapshot());
        String text = new String(rendered.body(), StandardCharsets.UTF_8);
        return new StepDiff.Side(ConfigSteps.of(rendered), text, REDACTOR.redactForReview(text));
    }
}
