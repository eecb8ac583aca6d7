package dev.myriarch.fleet.blueprint.expansion;

import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.CountTemplate;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.blueprint.entry.ReferenceEntries;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ExportNames;
import java.util.List;
import java.util.Map;

/**
 * A catalogue entry with all that was chosen for it.
 *
 * @param values of every parameter, by its name without prefix
 * @param pipelines those to join; empty for the default
 * @param ids those of {@link ComponentId#choices} that replace the default IDs
 */
public record EntryInstance(
        CatalogueEntry entry,
        InstanceName name,
        Map<String, Value> values,
        List<String> pipelines,
        List<String> ids) {
    public EntryInstance {
        values = Map.copyOf(values);
        pipelines = List.copyOf(pipelines);
        ids = List.copyOf(ids);
    }

    public static EntryInstance of(Reference reference) {
        return new EntryInstance(
                Catalogue.bundled().entry(reference.entry()),
                new InstanceName(reference.name(), reference.hostSecrets()),
                ReferenceEntries.values(reference),
                reference.pipelines(),
                reference.ids());
    }

    public EntryInstance withIds(List<String> chosen) {
        return new EntryInstance(entry, name, values, pipelines, chosen);
    }

    public boolean counts() {
        return entry.name().equals(CountTemplate.ENTRY);
    }

    /** Whether it is a counter that moves the earlier destinations into a further pipeline. */
    public boolean movesDestinations() {
        return counts()
                && List.of("drop", "continue").contains(ParameterValues.text(values, "then"));
    }

    /** The ID that gives a counter the successor of the batch processor. */
    public String queueBatchId() {
        return "queue_batch/%s.logs%s".formatted(name.text(), ExportNames.SUFFIX);
    }
}
