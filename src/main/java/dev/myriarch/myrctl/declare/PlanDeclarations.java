package dev.myriarch.myrctl.declare;

import dev.myriarch.delivery.rollout.expectation.DeclarationPlanner;
import dev.myriarch.delivery.rollout.expectation.DeclarationPlanner.Subject;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.myrctl.report.Markdown;
import dev.myriarch.platform.gen.GitOpsPlanDeclarationDto;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The declarations in the response to a plan. */
public final class PlanDeclarations {
    private static final String DRAFTS = "missingDeclarations";
    private static final String FACTORS = "missingFactors";
    private static final String WARNINGS = "sampleWarnings";

    private PlanDeclarations() {}

    /**
     * Replaces the server's directions by what the saved samples show, which the server does not
     * have.
     *
     * @param measured has only the ranges and drops of the samples; it gets the server's other
     *     entries
     */
    public static Value withMeasured(
            Value plan,
            DeclarationPlanner measured,
            Snapshot repository,
            Set<String> named,
            List<String> warnings) {
        List<Subject> subjects = measured.subjects();
        List<Value> drafts = new ArrayList<>();
        for (Value draft : ResponseFields.list(plan, DRAFTS)) {
            List<DeclaredEffect> effects = ChangeFiles.effects(ResponseFields.text(draft, "yaml"));
            if (effects.isEmpty()) {
                drafts.add(draft);
            }
            for (String fleet : JsonObject.ofStored(draft, "plan").texts("fleets")) {
                effects.stream()
                        .filter(effect ->
                                effect.type() != DeclaredEffect.Type.FACTOR
                                        || subjects.stream()
                                                .noneMatch(each ->
                                                        each.fleet().equals(fleet)
                                                                && effect.isAbout(each.key())))
                        .forEach(effect -> measured.require(fleet, effect));
            }
        }
        measured.drafts(repository, named)
                .forEach(each ->
                        drafts.add(
                                new GitOpsPlanDeclarationDto(
                                                each.path(), each.fleets(), each.yaml())
                                        .toValue()));
        Map<String, Value> fields = new LinkedHashMap<>(plan.entriesOrEmpty());
        fields.put(DRAFTS, new Value.Sequence(drafts));
        fields.put(
                FACTORS,
                new Value.Sequence(
                        ResponseFields.list(plan, FACTORS).stream()
                                .filter(missing ->
                                        subjects.stream()
                                                .map(MissingFactor::of)
                                                .noneMatch(missingFactor(missing)::equals))
                                .toList()));
        fields.put(WARNINGS, Value.ofTexts(warnings));
        return new Value.Mapping(fields);
    }

    private static MissingFactor missingFactor(Value value) {
        return new MissingFactor(
                ResponseFields.text(value, "fleet"),
                ResponseFields.text(value, "kind"),
                ResponseFields.text(value, "component"),
                ResponseFields.text(value, "signal"));
    }

    public static List<String> warnings(Value plan) {
        JsonObject fields = JsonObject.ofStored(plan, "plan");
        List<MissingFactor> missing =
                ResponseFields.list(plan, FACTORS).stream()
                        .map(PlanDeclarations::missingFactor)
                        .toList();
        Stream<DeclaredEffect> proposed =
                ResponseFields.list(plan, DRAFTS).stream()
                        .map(each -> ResponseFields.text(each, "yaml"))
                        .flatMap(each -> ChangeFiles.effects(each).stream());
        return Stream.of(
                        fields.texts(WARNINGS),
                        MissingFactor.notes(missing),
                        EffectNotes.of(proposed, fields.has(WARNINGS)))
                .flatMap(List::stream)
                .map(OutputText::plain)
                .toList();
    }

    /** One block for each file. */
    public static List<String> blocks(Value plan, boolean isMarkdown) {
        return ResponseFields.list(plan, DRAFTS).stream()
                .map(each ->
                        ChangeFiles.text(
                                ResponseFields.text(each, "path"),
                                ResponseFields.text(each, "yaml")))
                .map(text ->
                        isMarkdown
                                ? "\nIf this is intended, add this file, or run `myrctl add change` (with `--collector` for a measured range):\n\n"
                                        + Markdown.fenced("yaml", text)
                                        + "\n"
                                : "if this is intended, add this file, or run \"myrctl add change\" (with --collector for a measured range):\n"
                                        + text.indent(4))
                .toList();
    }
}
