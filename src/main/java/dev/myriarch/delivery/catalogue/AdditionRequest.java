package dev.myriarch.delivery.catalogue;

import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.ChartNeeds;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.blueprint.entry.StepEntries;
import dev.myriarch.fleet.blueprint.expansion.EntryInstance;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.output.ShellWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Which entry to add to which blueprint.
 *
 * @param values parameter values as typed; they become arguments or defaults in the blueprint
 * @param pipelines the pipelines to join; empty for the default
 */
public record AdditionRequest(
        CatalogueEntry entry,
        String blueprint,
        InstanceName name,
        Map<String, String> values,
        List<String> pipelines) {
    private static final String REMOVE_SECRETS = "remove-secrets";

    public AdditionRequest {
        values = new TreeMap<>(values);
        pipelines = List.copyOf(pipelines);
    }

    /**
     * For remove-secrets, the request for the step mask, which finds more secrets with less CPU.
     *
     * @throws MyriarchException for a value that mask does not take
     */
    public AdditionRequest orSuccessor() {
        if (!entry.name().equals(REMOVE_SECRETS)) {
            return this;
        }
        Map<String, String> arguments = new TreeMap<>();
        values.forEach((key, text) -> {
            String parameter = ParameterValues.find(entry, name, key).name();
            if (!parameter.equals("attributePatterns")) {
                arguments.put(parameter.equals("textPatterns") ? "patterns" : parameter, text);
            } else if (!ParameterValues.list(key, text.strip()).elementsOrEmpty().isEmpty()) {
                throw new MyriarchException(
                        ErrorCode.VALIDATION_FAILED,
                        "remove-secrets is written as the step mask, which takes the names of fields instead of attributePatterns; run \"myrctl add mask\" with --param fields=NAME,NAME");
            }
        });
        CatalogueEntry mask = Catalogue.bundled().entry("mask");
        String text = name.text().equals(REMOVE_SECRETS) ? mask.name() : name.text();
        return new AdditionRequest(
                mask,
                blueprint,
                new InstanceName(text, name.usesHostSecrets()),
                arguments,
                pipelines);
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
    public String command() {
        List<String> words =
                new ArrayList<>(
                        List.of(
                                StepEntries.isStep(entry) ? "myrctl add step" : "myrctl add",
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
