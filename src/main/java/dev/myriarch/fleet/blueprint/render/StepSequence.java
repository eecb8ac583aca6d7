package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.fleet.blueprint.Chain;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.blueprint.entry.ArgumentFields;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.blueprint.entry.ProcessingStep.Stage;
import dev.myriarch.fleet.blueprint.entry.StepEntries;
import dev.myriarch.lib.base.Nearest;
import dev.myriarch.platform.domain.IssueCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The running order of the steps of a blueprint and its parents. Pure. */
public final class StepSequence {
    private StepSequence() {}

    /** The errors of {@link #of}, and remarks on the blueprint's own steps. */
    public static List<Finding> check(Chain chain, StepEntries entries) {
        List<Finding> findings = new ArrayList<>();
        var _ = of(chain, findings);
        for (Step step : chain.leaf().steps()) {
            findings.addAll(prefixRemarks(step, entries));
            entries.upgrade(step)
                    .ifPresent(latest ->
                            findings.add(
                                    Finding.info(
                                                    IssueCode.STEP_OUTDATED,
                                                    step.origin(),
                                                    "%s is available; when all server replicas have it, run \"myrctl fix\""
                                                            .formatted(latest))
                                            .advisory()));
        }
        return findings;
    }

    private static List<Finding> prefixRemarks(Step step, StepEntries entries) {
        return entries.of(step).stream()
                .flatMap(
                        entry -> ArgumentFields.prefixNotesOfStep(entry, step.arguments()).stream())
                .map(note ->
                        Finding.info(IssueCode.STEP_FIELD_PREFIX, step.origin(), note).advisory())
                .toList();
    }

    /** The steps of each pipeline in running order, ignoring their conditions. */
    public static Map<String, List<Step>> of(Chain chain, List<Finding> findings) {
        Map<String, List<Step>> pipelines = new TreeMap<>();
        List<Step> steps = chain.steps();
        if (steps.size() > Step.MAX_STEPS) {
            findings.add(
                    steps.get(Step.MAX_STEPS)
                            .error(
                                    "a blueprint and its parents can have at most %d steps"
                                            .formatted(Step.MAX_STEPS)));
            return pipelines;
        }
        steps.forEach(step ->
                place(
                        step,
                        pipelines.computeIfAbsent(step.pipeline(), _ -> new ArrayList<>()),
                        findings));
        return pipelines;
    }

    private static void place(Step step, List<Step> placed, List<Finding> findings) {
        List<String> names = placed.stream().map(Step::name).toList();
        List<String> inherited =
                placed.stream()
                        .filter(each -> !inSameBlueprint(each, step))
                        .map(Step::name)
                        .toList();
        if (names.contains(step.name())) {
            Origin other = placed.get(names.indexOf(step.name())).origin();
            String advice =
                    step.use().isPresent()
                            ? "give one of them another name"
                            : inherited.contains(step.name())
                                    ? "delete this one, and once it is inherited, add \"before: %s\" to the steps that must precede it"
                                            .formatted(step.name())
                                    : "delete one of them";
            findings.add(
                    step.error(
                            "this pipeline already has a step named %s (%s:%d); %s"
                                    .formatted(
                                            Quote.of(step.name()),
                                            other.file(),
                                            other.line(),
                                            advice)));
        } else if (step.before().isPresent() && !inherited.contains(step.before().get())) {
            String hint = Nearest.hint(step.before().get(), inherited);
            findings.add(
                    step.error(
                            "before names %s, but this pipeline inherits no such step%s"
                                    .formatted(
                                            Quote.of(step.before().get()),
                                            hint.isEmpty()
                                                    ? "; a blueprint's own steps run in the order of its list"
                                                    : hint)));
        } else {
            placed.add(step.before().map(names::indexOf).orElse(placed.size()), step);
        }
    }

    /**
     * Warns of each step that runs after something of a later stage.
     *
     * @param earlier the IDs of the processors in front of the steps
     */
    static List<Finding> orderWarnings(List<String> earlier, List<Step> steps) {
        StepEntries entries = StepEntries.bundled();
        List<Finding> findings = new ArrayList<>();
        for (int index = 0; index < steps.size(); index++) {
            Step step = steps.get(index);
            Stream<Step> above = steps.subList(0, index).stream();
            Optional<String> problem;
            if (runsInReceiver(step)) {
                problem =
                        above.filter(each -> inSameBlueprint(each, step) && !runsInReceiver(each))
                                .findFirst()
                                .map(_ ->
                                        "runs in the receiver, before all other steps; move it to the top of the list");
            } else {
                problem =
                        above.filter(each ->
                                        isLater(entries.stage(each), step)
                                                && mayShareData(each, step))
                                .findFirst()
                                .map(each ->
                                        "should run before %s; %s"
                                                .formatted(
                                                        each.name(),
                                                        inSameBlueprint(each, step)
                                                                ? "move it up"
                                                                : "add \"before: %s\""
                                                                        .formatted(each.name())))
                                .or(() ->
                                        earlier.stream()
                                                .filter(id ->
                                                        isLater(entries.stageOfProcessor(id), step))
                                                .findFirst()
                                                .map(
                                                        "should run before %s; add \"- processor: %1$s\" below the step"
                                                                ::formatted));
            }
            problem.ifPresent(text ->
                    findings.add(
                            Finding.warning(
                                            IssueCode.STEP_ORDER,
                                            step.origin(),
                                            "the step %s %s".formatted(step.name(), text))
                                    .advisory()));
        }
        return findings;
    }

    private static boolean isLater(Optional<Stage> stage, Step step) {
        Optional<Stage> own =
                isMask(step) ? Optional.of(Stage.RECORDS) : StepEntries.bundled().stage(step);
        return stage.isPresent() && own.isPresent() && stage.get().compareTo(own.get()) > 0;
    }

    /**
     * A mask can precede any step, but must not follow {@link Stage#OUTPUT}, which renames fields.
     */
    private static boolean isMask(Step step) {
        return step.use()
                .map(Step.Use::entry)
                .orElseGet(() -> StepEntries.entryOfProcessor(step.name()))
                .equals("mask");
    }

    private static boolean mayShareData(Step one, Step other) {
        String first = ParameterValues.text(one.arguments(), "source");
        String second = ParameterValues.text(other.arguments(), "source");
        return first.isEmpty()
                || second.isEmpty()
                || StepSources.names(first, second)
                || StepSources.names(second, first);
    }

    private static boolean runsInReceiver(Step step) {
        return StepEntries.bundled().of(step).filter(StepEntries::runsInReceiver).isPresent();
    }

    private static boolean inSameBlueprint(Step one, Step other) {
        return one.origin().object().equals(other.origin().object());
    }
}
