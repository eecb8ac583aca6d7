package dev.myriarch.myrctl.view;

import dev.myriarch.platform.gen.view.BlueprintDetailView;
import dev.myriarch.platform.gen.view.BlueprintReferenceView;
import dev.myriarch.platform.gen.view.BlueprintStepView;
import java.util.List;

/** {@code myrctl describe blueprint}. */
public final class BlueprintDescription {
    private BlueprintDescription() {}

    public static String of(BlueprintDetailView detail) {
        DescriptionBuilder out = new DescriptionBuilder();
        out.field("Name", detail.blueprint().name());
        out.field("Description", detail.blueprint().description());
        out.source(detail.blueprint().source());
        out.field("Extends", detail.blueprint().parent());
        out.field("Extended by", String.join(", ", detail.blueprint().extendedBy()));
        out.field("Fleets", String.join(", ", detail.usedBy()));
        out.entries("Labels", List.of(detail.blueprint().labels()));
        out.table(
                "Parameters",
                detail.parameters(),
                Column.of("NAME", row -> row.name()),
                Column.of("TYPE", row -> row.type()),
                Column.of(
                        "DEFAULT",
                        parameter ->
                                parameter.required() ? "(required)" : parameter.defaultValue()),
                Column.of("FROM", row -> row.declaredBy()),
                Column.of("DESCRIPTION", row -> row.description()));
        out.table(
                "Fragments",
                detail.chain().stream().flatMap(layer -> layer.fragments().stream()).toList(),
                Column.of("NAME", row -> row.name()),
                Column.of("WHEN", row -> row.when()));
        List<BlueprintReferenceView> references =
                detail.chain().stream().flatMap(layer -> layer.references().stream()).toList();
        if (!references.isEmpty()) {
            out.table(
                    "Sources and destinations",
                    references,
                    Column.of("ROLE", row -> row.role()),
                    Column.of("NAME", row -> row.name()),
                    Column.of("USE", row -> row.use()),
                    Column.of("PIPELINES", row -> String.join(", ", row.pipelines())));
        }
        List<BlueprintStepView> steps =
                detail.chain().stream().flatMap(layer -> layer.steps().stream()).toList();
        if (!steps.isEmpty()) {
            out.table(
                    "Steps",
                    steps,
                    Column.of("PIPELINE", row -> row.pipeline()),
                    Column.of("NAME", row -> row.name()),
                    Column.of("USE", row -> row.use()),
                    Column.of("BEFORE", row -> row.before()),
                    Column.of("CONDITIONAL", row -> row.conditionalText()));
        }
        out.lines("Spec", detail.yaml().lines().toList());
        out.issues(detail.issues());
        return out.toString();
    }
}
