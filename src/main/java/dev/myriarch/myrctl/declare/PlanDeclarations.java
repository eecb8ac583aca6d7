package dev.myriarch.myrctl.declare;

import dev.myriarch.delivery.rollout.expectation.DeclarationPlanner;
import dev.myriarch.delivery.rollout.expectation.DeclarationPlanner.Subject;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.report.Markdown;
import dev.myriarch.platform.gen.GitOpsPlanDeclarationDto;
import dev.myriarch.platform.gen.view.GitOpsPlanDeclarationView;
import dev.myriarch.platform.gen.view.GitOpsPlanMissingFactorView;
import dev.myriarch.platform.gen.view.GitOpsPlanView;
import dev.myriarch.platform.gen.view.View;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The declarations in the response to a plan. */
public final class PlanDeclarations {
    /** Not in the API: {@link #withMeasured} adds it. */
    private static final String WARNINGS = "sampleWarnings";

    private PlanDeclarations() {}

    /**
     * Replaces the server's directions by what the saved samples show, which the server does not
     * have.
     *
     * @param measured has only the ranges and drops of the samples; it gets the server's other
     *     entries
     */
    public static GitOpsPlanView withMeasured(
            GitOpsPlanView plan,
            DeclarationPlanner measured,
            Snapshot repository,
            Set<String> named,
            List<String> warnings) {
        List<Subject> subjects = measured.subjects();
        List<Value> drafts = new ArrayList<>();
        for (GitOpsPlanDeclarationView draft : plan.missingDeclarations()) {
            List<DeclaredEffect> effects = ChangeFiles.effects(draft.yaml());
            if (effects.isEmpty()) {
                drafts.add(draft.raw());
            }
            for (String fleet : draft.fleets()) {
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
        Map<String, Value> fields = new LinkedHashMap<>(plan.raw().entriesOrEmpty());
        fields.put("missingDeclarations", new Value.Sequence(drafts));
        fields.put(
                "missingFactors",
                View.sequence(
                        plan.missingFactors().stream()
                                .filter(missing ->
                                        subjects.stream()
                                                .map(MissingFactor::of)
                                                .noneMatch(missingFactor(missing)::equals))
                                .toList()));
        fields.put(WARNINGS, Value.ofTexts(warnings));
        return new GitOpsPlanView(new Value.Mapping(fields));
    }

    private static MissingFactor missingFactor(GitOpsPlanMissingFactorView value) {
        return new MissingFactor(value.fleet(), value.kind(), value.component(), value.signal());
    }

    public static List<String> warnings(GitOpsPlanView plan) {
        JsonObject fields = JsonObject.ofStored(plan.raw(), "plan");
        List<MissingFactor> missing =
                plan.missingFactors().stream().map(PlanDeclarations::missingFactor).toList();
        Stream<DeclaredEffect> proposed =
                plan.missingDeclarations().stream()
                        .map(each -> each.yaml())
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
    public static List<String> blocks(GitOpsPlanView plan, boolean isMarkdown) {
        return plan.missingDeclarations().stream()
                .map(each -> ChangeFiles.text(each.path(), each.yaml()))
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
