package dev.myriarch.myrctl.adopt;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.adopt.CommentedNode.Noted;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The blueprint of several configurations, and the parameter values that give each of them. */
final class SharedBlueprint {
    private static final int MAX_FILES_NAMED = 3;

    /**
     * The sections from which a name is taken, best first: receivers say most about the purpose of
     * a part.
     */
    private static final List<String> SECTIONS =
            List.of("receivers", "exporters", "processors", "connectors", "extensions", "service");

    private final String name;
    private final List<Source> sources;
    private final boolean areHosts;
    private final boolean hasCommonComment;
    private final Merger.Merged merged;
    private final List<Fragment> fragments = new ArrayList<>();
    private final List<String> taken = new ArrayList<>();

    /** The default of each parameter that has one. */
    private final Map<String, Value> defaults = new LinkedHashMap<>();

    /**
     * @param areHosts whether the names of the sources are host names
     */
    SharedBlueprint(String name, List<Source> sources, boolean areHosts) {
        this.name = name;
        this.sources = List.copyOf(sources);
        this.areHosts = areHosts;
        this.hasCommonComment = sources.stream().map(Source::about).distinct().count() == 1;
        this.merged = Merger.merge(sources.stream().map(Source::configuration).toList());
        merged.layers().forEach(this::addFragment);
        merged.settings()
                .forEach(each -> each.usual().ifPresent(value -> defaults.put(each.name(), value)));
    }

    /**
     * A layer that not all configurations have.
     *
     * @param parameter switches it on
     */
    private record Fragment(
            String name,
            String parameter,
            String purpose,
            Set<Integer> owners,
            CommentedNode.Group configuration) {}

    private void addFragment(Set<Integer> owners, CommentedNode.Group configuration) {
        if (owners.size() == sources.size()) {
            return;
        }
        List<List<String>> added = new ArrayList<>();
        CommentedNode.Group ordered = ordered(configuration);
        collectNew(ordered, Optional.of(base()), List.of(), added);
        boolean adds = !added.isEmpty();
        if (!adds) {
            added.add(firstLeaf(ordered));
        }
        String purpose =
                (adds ? "Adds " : "Changes ")
                        + added.stream()
                                .map(path -> String.join("::", path))
                                .collect(Collectors.joining(", "));
        fragments.add(
                new Fragment(
                        SourceNames.unique(Names.label(added.getFirst().getLast()), taken),
                        merged.names().parameter(added.getFirst()),
                        purpose,
                        owners,
                        configuration));
    }

    private CommentedNode.Group base() {
        return merged.layers().values().iterator().next();
    }

    private static CommentedNode.Group ordered(CommentedNode.Group configuration) {
        Map<String, Noted> entries = new LinkedHashMap<>();
        for (String section : SECTIONS) {
            Noted found = configuration.entries().get(section);
            if (found != null) {
                entries.put(section, found);
            }
        }
        configuration.entries().forEach(entries::putIfAbsent);
        return new CommentedNode.Group(entries);
    }

    /** The topmost paths that the base lacks. */
    private static void collectNew(
            CommentedNode.Group group,
            Optional<CommentedNode.Group> base,
            List<String> path,
            List<List<String>> found) {
        group.entries()
                .forEach((key, each) -> {
                    List<String> below = Names.join(path, key);
                    Optional<CommentedNode> there =
                            base.map(CommentedNode.Group::entries)
                                    .map(entries -> entries.get(key))
                                    .map(Noted::part);
                    // A section or the map of pipelines is no thing of its own.
                    boolean isFrame =
                            path.isEmpty() || below.equals(List.of("service", "pipelines"));
                    if (each.part() instanceof CommentedNode.Group inner
                            && (there.isPresent() || isFrame)) {
                        collectNew(
                                inner,
                                there.map(part ->
                                        part instanceof CommentedNode.Group known
                                                ? known
                                                : CommentedNode.Group.EMPTY),
                                below,
                                found);
                    } else if (there.isEmpty()) {
                        found.add(below);
                    }
                });
    }

    private static List<String> firstLeaf(CommentedNode.Group group) {
        List<String> path = new ArrayList<>();
        CommentedNode part = group;
        while (part instanceof CommentedNode.Group(var entries) && !entries.isEmpty()) {
            String key = entries.keySet().iterator().next();
            path.add(key);
            part = entries.values().iterator().next().part();
        }
        return path;
    }

    ObjectText text() {
        List<String> comments =
                new ArrayList<>(hasCommonComment ? sources.getFirst().about() : List.of());
        comments.add("# Made from " + files() + ".");
        ObjectText text = new ObjectText(comments, "Blueprint", name);
        if (!merged.settings().isEmpty() || !fragments.isEmpty()) {
            text.line("  parameters:");
            merged.settings().forEach(each -> declare(each, text));
            for (Fragment each : fragments) {
                text.line("    - name: " + each.parameter())
                        .line("      type: bool")
                        .field(6, "description", Value.of(each.purpose()))
                        .line("      default: " + isUsual(each));
            }
        }
        text.line("  config:")
                .lines(PartWriter.indented("    ", PartWriter.configuration(base(), Set.of())));
        if (!fragments.isEmpty()) {
            text.line("  fragments:");
        }
        for (Fragment each : fragments) {
            text.line("    - " + PartWriter.field("name", Value.of(each.name())).getFirst())
                    .line("      when: \"[[ .params.%s ]]\"".formatted(each.parameter()))
                    .line("      config:")
                    .lines(
                            PartWriter.indented(
                                    "        ",
                                    PartWriter.configuration(
                                            each.configuration(), withoutDefault())));
        }
        return text;
    }

    /**
     * Parameters of fragments cannot be declared as required, because hosts without the fragment
     * have no value. The function {@code required} rejects empty text, so a parameter that has such
     * a value is left out.
     */
    private Set<String> withoutDefault() {
        return merged.settings().stream()
                .filter(each ->
                        !each.all()
                                && !defaults.containsKey(each.name())
                                && !each.values().containsValue(Value.of("")))
                .map(ExtractedParameter::name)
                .collect(Collectors.toSet());
    }

    private String files() {
        int more = sources.size() - MAX_FILES_NAMED;
        return sources.stream()
                        .limit(MAX_FILES_NAMED)
                        .map(each -> each.relativeFile().replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", "?"))
                        .collect(Collectors.joining(", "))
                + (more > 0 ? " and %d more".formatted(more) : "");
    }

    /** The comment at the beginning of a configuration, unless the blueprint has it. */
    List<String> ownComment(int number) {
        return hasCommonComment ? List.of() : sources.get(number).about();
    }

    private void declare(ExtractedParameter setting, ObjectText text) {
        text.line("    - name: " + setting.name())
                .line("      type: " + setting.type())
                .field(6, "description", Value.of(setting.place()));
        Value usual = defaults.get(setting.name());
        if (usual != null) {
            text.field(6, "default", usual);
        } else if (setting.all()) {
            text.line("      required: true");
        }
        if (isHostName(setting)) {
            text.line("      fromAttribute: host.name");
        }
    }

    private boolean isHostName(ExtractedParameter setting) {
        return areHosts
                && setting.values().entrySet().stream()
                        .allMatch(each ->
                                each.getValue()
                                        .equals(Value.of(sources.get(each.getKey()).name())));
    }

    private boolean isUsual(Fragment fragment) {
        return fragment.owners().size() * 2 > sources.size();
    }

    /** The parameters of a configuration that differ from their defaults. */
    Map<String, Value> parameters(int number) {
        Map<String, Value> given = new LinkedHashMap<>();
        for (ExtractedParameter each : merged.settings()) {
            Value value = each.values().get(number);
            if (value != null && !value.equals(defaults.get(each.name())) && !isHostName(each)) {
                given.put(each.name(), value);
            }
        }
        for (Fragment each : fragments) {
            boolean on = each.owners().contains(number);
            if (on != isUsual(each)) {
                given.put(each.parameter(), Value.of(on));
            }
        }
        return given;
    }
}
