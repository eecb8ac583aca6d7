package dev.myriarch.myrctl.view;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.remote.ResponseFields;
import java.util.List;

/** {@code myrctl describe blueprint}. */
public final class BlueprintDescription {
    private BlueprintDescription() {}

    public static String of(Value detail) {
        DescriptionBuilder out = new DescriptionBuilder(detail);
        out.field("Name", out.text("blueprint.name"));
        out.field("Description", out.text("blueprint.description"));
        out.source("blueprint.source");
        out.field("Extends", out.text("blueprint.parent"));
        out.field("Extended by", out.text("blueprint.extendedBy"));
        out.field("Fleets", out.text("usedBy"));
        out.entries("Labels", "blueprint.labels");
        out.table(
                "Parameters",
                out.list("parameters"),
                Column.of("NAME", "name"),
                Column.of("TYPE", "type"),
                new Column(
                        "DEFAULT",
                        parameter ->
                                parameter.at("required").equals(Value.of(true))
                                        ? "(required)"
                                        : ResponseFields.text(parameter, "defaultValue")),
                Column.of("FROM", "declaredBy"),
                Column.of("DESCRIPTION", "description"));
        out.table(
                "Fragments",
                out.list("chain").stream()
                        .flatMap(layer -> ResponseFields.list(layer, "fragments").stream())
                        .toList(),
                Column.of("NAME", "name"),
                Column.of("WHEN", "when"));
        List<Value> steps =
                out.list("chain").stream()
                        .flatMap(layer -> ResponseFields.list(layer, "steps").stream())
                        .toList();
        if (!steps.isEmpty()) {
            out.table(
                    "Steps",
                    steps,
                    Column.of("PIPELINE", "pipeline"),
                    Column.of("NAME", "name"),
                    Column.of("USE", "use"),
                    Column.of("BEFORE", "before"),
                    Column.of("CONDITIONAL", "conditional"));
        }
        out.lines("Spec", out.text("yaml").lines().toList());
        out.issues("issues");
        return out.toString();
    }
}
