package dev.myriarch.fleet.blueprint.expansion;

import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry.Parameter;
import dev.myriarch.fleet.blueprint.entry.Condition;
import dev.myriarch.fleet.blueprint.entry.FlowYaml;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.blueprint.entry.RecordField;
import dev.myriarch.fleet.blueprint.entry.SourceMarkConfig;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Writes the YAML of an entry: list elements for {@code parameters} and {@code fragments}, with
 * their dashes in the first column. Confined to one addition.
 */
public final class FragmentWriter {
    private static final String EXTENSIONS = "service::extensions";
    private static final int COMMENT_WIDTH = 92;

    private final CatalogueEntry entry;
    private final InstanceName name;

    /** What only some agents have is changed by a fragment with the same condition. */
    private final Map<Condition, Part> parts = new LinkedHashMap<>();

    private final StringBuilder further = new StringBuilder();

    /** They come last, because they place a processor behind the entry's own. */
    private final List<String> sources = new ArrayList<>();

    private final Set<Expansion.PipelineList> connected = new LinkedHashSet<>();

    private record Part(StringBuilder exporters, StringBuilder lists) {}

    FragmentWriter(CatalogueEntry entry, InstanceName name) {
        this.entry = entry;
        this.name = name;
    }

    String parameters(Map<String, Value> values) {
        StringBuilder out = new StringBuilder();
        for (Parameter parameter : entry.parameters()) {
            if (!parameter.syntax().isDeclared()) {
                continue;
            }
            out.append("- name: ").append(name.parameter(parameter.name())).append('\n');
            Map<String, Value> fields = new LinkedHashMap<>();
            fields.put("type", Value.of(parameter.type()));
            fields.put("description", Value.of(name.expand(parameter.description())));
            fields.put("default", values.getOrDefault(parameter.name(), Value.ofNull()));
            fields.putAll(parameter.constraints().entries());
            fields.forEach(
                    (key, value) -> out.append("  %s: %s\n".formatted(key, FlowYaml.yaml(value))));
        }
        return out.toString();
    }

    void addToList(Condition when, String path, String id, Optional<Value> before) {
        addToList(part(when), path, id, before);
    }

    /** Adds one end of a connector to the receivers or exporters of a pipeline. */
    void connect(Condition when, String pipeline, String role, String connector) {
        connected.add(new Expansion.PipelineList(pipeline, role));
        addToList(
                when,
                "service::pipelines::%s::%s".formatted(pipeline, role),
                connector,
                Optional.empty());
    }

    List<Expansion.PipelineList> connected() {
        return List.copyOf(connected);
    }

    /** The first line of a list edit. */
    public static String edit(String path) {
        return "- path: %s\n".formatted(FlowYaml.yaml(Value.of(path)));
    }

    private static void addToList(Part part, String path, String id, Optional<Value> before) {
        StringBuilder lists = part.lists();
        lists.append(edit(path)).append("  add: [%s]\n".formatted(id));
        before.ifPresent(anchor -> lists.append("  before: %s\n".formatted(FlowYaml.yaml(anchor))));
    }

    void configureExporter(Condition when, String id, String settings) {
        part(when)
                .exporters()
                .append(FlowYaml.yaml(Value.of(id)))
                .append(":\n")
                .append(settings.indent(2));
    }

    /**
     * Adds a fragment after the main one.
     *
     * @param extensions those that {@code config} defines
     */
    void addFragment(String suffix, Condition when, String config, Collection<String> extensions) {
        Part part = empty();
        extensions.forEach(id -> addToList(part, EXTENSIONS, id, Optional.empty()));
        further.append(fragment(name.text() + "." + suffix, when, config, part));
    }

    /**
     * Adds a fragment after the main one.
     *
     * @param lists its list edits
     */
    void addListFragment(String suffix, Condition when, String config, String lists) {
        Part part = empty();
        part.lists().append(lists);
        further.append(fragment(name.text() + "." + suffix, when, config, part));
    }

    /** Adds a fragment that changes the source of a step. */
    public void addSourceFragment(Condition when, String config, String lists) {
        String number = sources.isEmpty() ? "" : Integer.toString(sources.size() + 1);
        Part part = empty();
        part.lists().append(lists);
        sources.add(fragment(name.text() + SourceMarkConfig.SUFFIX + number, when, config, part));
    }

    /**
     * @param config the entry's main configuration, expanded
     */
    String fragments(String config, Map<String, Value> values) {
        StringBuilder out = new StringBuilder();
        comment(out, entry.description().title() + ": " + entry.description().summary());
        comment(
                out,
                "From the catalogue entry %s%s, %s."
                        .formatted(entry.name(), undeclared(values), entry.tested().meaning()));
        entry.description().needs().forEach(need -> comment(out, "Needs: " + name.expand(need)));
        out.append(fragment(name.text(), Condition.ALWAYS, config, part(Condition.ALWAYS)));
        out.append(further);
        List<Condition> conditions = new ArrayList<>(parts.keySet());
        conditions.remove(Condition.ALWAYS);
        for (Condition when : conditions) {
            comment(out, "The same for parts of the blueprint that only some agents get.");
            String numbered = name.text() + "." + (conditions.indexOf(when) + 2);
            out.append(fragment(numbered, when, "", part(when)));
        }
        sources.forEach(out::append);
        return out.toString();
    }

    /** The chosen values that no parameter of the blueprint shows. */
    private String undeclared(Map<String, Value> values) {
        String chosen =
                entry.parameters().stream()
                        .filter(each -> !each.syntax().isDeclared())
                        .filter(each ->
                                each.required() || !each.value().equals(values.get(each.name())))
                        .map(each ->
                                each.name()
                                        + " "
                                        + RecordField.quote(
                                                        ParameterValues.text(values, each.name()))
                                                .replace("\\u002c", ","))
                        .collect(Collectors.joining(", "));
        return chosen.isEmpty() ? "" : " (" + chosen + ")";
    }

    private String fragment(String fragmentName, Condition when, String config, Part part) {
        String enabled = ".params." + name.parameter(Catalogue.ENABLED.name());
        String condition =
                when.equals(Condition.ALWAYS) ? enabled : "and " + enabled + " " + when.operand();
        return "- name: %s\n".formatted(FlowYaml.yaml(Value.of(fragmentName)))
                + "  when: %s\n".formatted(Json.write(Value.of("[[ " + condition + " ]]")))
                + section("config", config + section("exporters", part.exporters().toString()))
                        .indent(2)
                + section("lists", part.lists().toString()).indent(2);
    }

    private static String section(String key, String block) {
        return block.isEmpty() ? "" : key + ":\n" + block.indent(2);
    }

    private Part part(Condition when) {
        return parts.computeIfAbsent(when, _ -> empty());
    }

    private static Part empty() {
        return new Part(new StringBuilder(), new StringBuilder());
    }

    private static void comment(StringBuilder out, String text) {
        StringBuilder line = new StringBuilder("#");
        for (String word : text.split(" ", -1)) {
            if (line.length() + word.length() >= COMMENT_WIDTH) {
                out.append(line).append('\n');
                line = new StringBuilder("#  ");
            }
            line.append(' ').append(word);
        }
        out.append(line).append('\n');
    }
}
