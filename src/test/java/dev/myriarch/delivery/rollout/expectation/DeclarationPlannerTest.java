package dev.myriarch.delivery.rollout.expectation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.gitops.model.Declaration;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class DeclarationPlannerTest {
    private static RenderedRevision revision(String statement, List<Declaration> declarations) {
        byte[] config =
                """
                receivers: {otlp: {}}
                processors: {transform/edited: {log_statements: [%s]}, transform/kept: {}}
                exporters: {otlp_http: {}}
                service:
                  pipelines:
                    logs: {receivers: [otlp], processors: [transform/edited, transform/kept], exporters: [otlp_http]}
                """
                        .formatted(statement)
                        .getBytes(StandardCharsets.UTF_8);
        return new RenderedRevision(
                statement, new ComponentFacts(() -> Optional.of(config)), declarations, true);
    }

    private static Declaration changesService(String processor) {
        return new Declaration(
                "rename",
                DeclaredEffect.of(
                        new ComponentRef(FlowComponentKind.PROCESSOR, processor),
                        Optional.empty(),
                        DeclaredEffect.Type.CHANGES_SERVICE),
                "rename.yaml",
                1);
    }

    @Test
    void anEntryAboutContentsMatchesOnlyAComponentThatTheRevisionChanges() {
        Declaration edited = changesService("transform/edited");
        Declaration kept = changesService("transform/kept");
        var planner = new DeclarationPlanner();

        planner.add("f", revision("old", List.of()), revision("new", List.of(edited, kept)));

        assertThat(planner.objection(edited)).isEmpty();
        assertThat(planner.objection(kept)).get().asString().contains("matches nothing");
    }
}
