package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * A configuration with each step's arguments in place of the settings of its processors. Generated
 * statements move within their list and change with the server's release, so two edits of one step
 * would look as if the second undid the first. Pure.
 */
public final class StepSettings {
    private static final String PROCESSORS = "processors";

    private StepSettings() {}

    public static Value replace(Value whole, ConfigSteps steps) {
        Map<String, Value> processors = new LinkedHashMap<>(whole.at(PROCESSORS).entriesOrEmpty());
        if (processors.isEmpty()) {
            return whole;
        }
        for (ConfigSteps.Entry step : steps.entries()) {
            step.processors().forEach(id -> processors.replace(id, settings(step)));
        }
        Map<String, Value> sections = new LinkedHashMap<>(whole.entriesOrEmpty());
        sections.put(PROCESSORS, new Value.Mapping(processors));
        return new Value.Mapping(sections);
    }

    private static Value settings(ConfigSteps.Entry step) {
        Map<String, Value> arguments = new TreeMap<>(step.values());
        if (MaskSteps.ENTRIES.contains(step.use().entry())) {
            arguments.replaceAll((_, each) -> each instanceof Value.Sequence ? asSet(each) : each);
        }
        Map<String, Value> settings = new TreeMap<>();
        settings.put("use", Value.of(step.use().toString()));
        settings.put("with", new Value.Mapping(arguments));
        return new Value.Mapping(settings);
    }

    /** The order of what a mask finds means nothing, and an added value moves no other. */
    private static Value asSet(Value list) {
        Map<String, Value> members = new TreeMap<>();
        list.elementsOrEmpty().forEach(each -> members.put(Json.write(each), Value.of(true)));
        return new Value.Mapping(members);
    }
}
