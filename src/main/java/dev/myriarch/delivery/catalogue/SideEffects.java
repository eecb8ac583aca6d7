package dev.myriarch.delivery.catalogue;

import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry.Category;
import dev.myriarch.fleet.blueprint.expansion.BlueprintOutline;
import dev.myriarch.lib.base.names.ExportNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/**
 * Names what an addition changes for the data that a blueprint already handles, and where the
 * blueprint can still lose the new data. Pure.
 */
final class SideEffects {
    private final CatalogueEntry entry;
    private final BlueprintOutline outline;
    private final Collection<String> pipelines;
    private final List<String> notes = new ArrayList<>();

    private SideEffects(
            CatalogueEntry entry, BlueprintOutline outline, Collection<String> pipelines) {
        this.entry = entry;
        this.outline = outline;
        this.pipelines = pipelines;
    }

    /**
     * @param joined the pipelines that the entry joins; none if it configures exporters
     */
    static List<String> of(
            CatalogueEntry entry, BlueprintOutline outline, Collection<String> joined) {
        return new SideEffects(
                        entry, outline, joined.isEmpty() ? outline.pipelines().keySet() : joined)
                .notes();
    }

    private List<String> notes() {
        boolean storesData = entry.configuration().state().isPresent();
        if (entry.category() == Category.PROCESSING && !entry.signals().isEmpty()) {
            note(
                    "exporters",
                    id ->
                            outline.keys("connectors").containsKey(id)
                                    && !id.endsWith(ExportNames.SUFFIX),
                    "the new processor comes before %s, so whatever that counts or measures now"
                            + " comes from the processed data only; to avoid this, choose other"
                            + " pipelines with --pipeline");
        }
        if (storesData && entry.category() == Category.SOURCE) {
            note(
                    "exporters",
                    id -> outline.canStoreQueue(id) && !outline.storesQueue(id).isPossible(),
                    "a restart during an outage loses what %s has queued in memory, and the stored"
                            + " position has passed it; add the entry persistent-queue");
            note(
                    "processors",
                    id -> BlueprintOutline.type(id).equals("memory_limiter"),
                    "a restart while %s refuses data loses the lines that the new source is"
                            + " retrying; move that processor to a pipeline of the other receivers,"
                            + " as the blueprint of \"myrctl init\" does with logs/otlp");
        }
        if (storesData) {
            note(
                    "processors",
                    id ->
                            BlueprintOutline.type(id).equals("batch")
                                    && !ExportNames.isIsolatingBatch(id),
                    "the processor %s holds acknowledged data in memory, and drops it when a queue"
                            + " is full; replace it by sending_queue.batch in the exporters");
        }
        return notes;
    }

    /** Adds a note that names the matching members of the pipelines, if there are any. */
    private void note(String role, Predicate<String> matches, String format) {
        List<String> ids =
                pipelines.stream()
                        .flatMap(pipeline -> outline.possibleMembers(pipeline, role).stream())
                        .filter(matches)
                        .distinct()
                        .toList();
        if (!ids.isEmpty()) {
            notes.add(format.formatted(String.join(", ", ids)));
        }
    }
}
