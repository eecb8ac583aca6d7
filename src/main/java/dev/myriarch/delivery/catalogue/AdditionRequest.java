package dev.myriarch.delivery.catalogue;

import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.ChartNeeds;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.expansion.EntryInstance;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.output.ShellWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Which entry to add to which blueprint.
 *
 * @param values parameter values as typed; they become the defaults in the blueprint
 * @param pipelines the pipelines to join; empty for the default
 */
public record AdditionRequest(
        CatalogueEntry entry,
        String blueprint,
        InstanceName name,
        Map<String, String> values,
        List<String> pipelines) {
    public AdditionRequest {
        values = new TreeMap<>(values);
        pipelines = List.copyOf(pipelines);
    }

    /**
     * With the values that the entry needs in a pod, if only pods of the chart run the blueprint.
     */
    public AdditionRequest fittedTo(Snapshot snapshot) {
        Map<String, String> fitted = new TreeMap<>(values);
        if (FleetWorkloads.runsOnlyInPods(snapshot, blueprint)) {
            entry.configuration()
                    .chart()
                    .preset()
                    .map(ChartNeeds.Preset::parameters)
                    .orElse(Map.of())
                    .forEach((key, value) -> {
                        if (!values.containsKey(name.parameter(key))) {
                            fitted.putIfAbsent(key, value);
                        }
                    });
        }
        return new AdditionRequest(entry, blueprint, name, fitted, pipelines);
    }

    /**
     * @param resolved the values of all parameters
     */
    EntryInstance instance(Map<String, Value> resolved) {
        return new EntryInstance(entry, name, resolved, pipelines, List.of());
    }

    /** The command that makes this addition, for a POSIX shell. */
    public String command(boolean asStep) {
        List<String> words =
                new ArrayList<>(
                        List.of(
                                asStep ? "myrctl add step" : "myrctl add",
                                entry.name(),
                                "--blueprint",
                                blueprint));
        if (!name.text().equals(entry.name())) {
            words.add("--name " + name.text());
        }
        if (name.usesHostSecrets()) {
            words.add("--host-secrets");
        }
        pipelines.forEach(pipeline -> words.add("--pipeline " + ShellWords.quote(pipeline)));
        values.forEach((key, value) -> words.add("--param " + ShellWords.quote(key + "=" + value)));
        return String.join(" ", words);
    }
}
