package dev.myriarch.delivery.edit.draft;

import dev.myriarch.fleet.blueprint.entry.StepEntries;
import dev.myriarch.fleet.blueprint.render.RenderedStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What the page lists, previews, moves and removes as a unit: a step with all its processors, or a
 * processor outside the steps.
 *
 * @param id that of the first processor
 * @param processors none for a step that runs inside the receivers
 */
public record PipelineItem(String id, List<String> processors, Optional<RenderedStep> step) {
    /** In running order. */
    static List<PipelineItem> of(List<String> processors, List<RenderedStep> steps) {
        List<PipelineItem> items = new ArrayList<>();
        steps.stream()
                .filter(each -> each.processors().isEmpty())
                .map(PipelineItem::of)
                .forEach(items::add);
        for (String id : processors) {
            PipelineItem item =
                    steps.stream()
                            .filter(each -> each.processors().contains(id))
                            .findFirst()
                            .map(PipelineItem::of)
                            .orElseGet(() -> new PipelineItem(id, List.of(id), Optional.empty()));
            if (item.id().equals(id)) {
                items.add(item);
            }
        }
        return items;
    }

    static PipelineItem of(RenderedStep step) {
        return new PipelineItem(
                step.processors().isEmpty()
                        ? "operator/" + step.step().name()
                        : step.processors().getFirst(),
                step.processors(),
                Optional.of(step));
    }

    /** Empty for a processor that the blueprint defines itself. */
    Optional<StepForm> form() {
        return step.map(RenderedStep::step)
                .flatMap(written ->
                        StepEntries.bundled()
                                .of(written)
                                .map(entry -> {
                                    Map<String, String> values = new TreeMap<>();
                                    written.arguments()
                                            .forEach((name, value) ->
                                                    values.put(name, EditForms.text(value)));
                                    return new StepForm(entry, values);
                                }));
    }

    /** The name to use inside a sentence: the quoted title, or else the ID. */
    String name() {
        return form().map(each -> "\"" + each.title() + "\"").orElse(id);
    }
}
