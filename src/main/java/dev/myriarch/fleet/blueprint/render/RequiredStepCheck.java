package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * What a required processor needs beyond {@link RequiredProcessorCheck} if a step defines it: the
 * step runs whole, and before the steps of the limited directory.
 *
 * @param expected the settings of the step's processors, in running order
 */
record RequiredStepCheck(
        RequiredProcessor required, Map<String, Value> expected, Renderer.Trace trace) {
    /**
     * @param all the fleet's requirements, whose steps a team repeats in its own pipelines
     */
    List<Finding> findings(List<RequiredProcessor> all) {
        List<Finding> findings = new ArrayList<>();
        var tree = new StepTree(trace.complete(), findings);
        List<String> ids = List.copyOf(expected.keySet());
        boolean isUnchanged =
                ids.stream()
                        .allMatch(id ->
                                tree.value(List.of("processors", id)).equals(expected.get(id)));
        for (String pipeline : tree.keys(StepTree.PIPELINES)) {
            List<String> listed = tree.members(pipeline, "processors");
            if (required.appliesTo(pipeline)
                    && !Collections.disjoint(listed, required.ids())
                    && (!isUnchanged || Collections.indexOfSubList(listed, ids) < 0)) {
                findings.add(
                        required.violation(
                                trace.complete()
                                        .find(StepTree.path(pipeline, "processors"))
                                        .orElseThrow()
                                        .origin(),
                                "pipeline %s does not run its whole step (%s) unchanged and in one piece; copy the step from blueprint %s"
                                        .formatted(
                                                Quote.of(pipeline),
                                                String.join(", ", ids),
                                                required.blueprint())));
            }
        }
        var paths = new UnprocessedPaths(trace.complete().toValue(), required);
        for (RenderedStep each : trace.steps()) {
            Step step = each.step();
            if (!step.origin().file().startsWith(required.directory() + "/")
                    || !required.appliesTo(step.pipeline())
                    || each.processors().isEmpty()
                    || all.stream()
                            .anyMatch(other ->
                                    !Collections.disjoint(other.ids(), each.processors()))) {
                continue;
            }
            List<String> listed = tree.members(step.pipeline(), "processors");
            if (paths.leaves(step.pipeline())
                    || listed.indexOf(each.processors().getFirst())
                            < listed.indexOf(ids.getFirst())) {
                findings.add(
                        required.violation(
                                step.origin(),
                                "the step %s runs before it, and could change what it finds; move the step behind it"
                                        .formatted(Quote.of(step.name()))));
            }
        }
        return findings;
    }
}
