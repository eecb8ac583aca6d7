package dev.myriarch.myrctl.fix;

import dev.myriarch.delivery.edit.yaml.Documents;
import dev.myriarch.delivery.edit.yaml.Documents.Document;
import dev.myriarch.delivery.edit.yaml.YamlLocation;
import dev.myriarch.delivery.edit.yaml.YamlSite;
import dev.myriarch.fleet.blueprint.collector.ComponentAliases;
import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlNode.MappingNode;
import dev.myriarch.lib.yaml.YamlNode.ScalarNode;
import dev.myriarch.lib.yaml.YamlNode.SequenceNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Collects the places where blueprints, parameter values and pipeline tests name components, and
 * the places that hide a name from this search. Confined to one thread.
 */
final class ComponentMentions {
    private static final Pattern ONLY_PARAMETER =
            Pattern.compile("\\[\\[-?\\s*\\.params\\.(\\w+)\\s*-?]]");
    private static final Pattern PARAMETER = Pattern.compile("\\.params\\.(\\w+)");
    private static final Pattern LITERAL_TYPE = Pattern.compile("\\w+(/.*)?", Pattern.DOTALL);
    private static final Pattern WORD = Pattern.compile("\\w+");

    private final ParameterSources parameters;
    private final List<Mention> mentions = new ArrayList<>();
    private final List<Obstacle> obstacles = new ArrayList<>();
    private final Set<YamlSite> otherUses = new HashSet<>();
    private final Set<StoredQueue> storedQueues = new LinkedHashSet<>();

    /**
     * @param offset of the ID in the scalar
     */
    record Mention(
            MentionScope scope, ScalarNode scalar, int offset, ComponentKind kind, String id) {
        YamlSite site() {
            return scope.site(scalar);
        }

        String type() {
            return ComponentMentions.type(id);
        }
    }

    /**
     * A reason not to rename components in the configurations of a blueprint.
     *
     * @param type empty for all of the kind
     */
    record Obstacle(String blueprint, ComponentKind kind, Optional<String> type, String reason) {}

    private ComponentMentions(ParameterSources parameters) {
        this.parameters = parameters;
    }

    static ComponentMentions in(
            Snapshot snapshot,
            BlueprintTree tree,
            Documents documents,
            List<PipelineTestFiles> tests) {
        var found = new ComponentMentions(new ParameterSources(snapshot, tree, documents, tests));
        tree.objects().forEach(each -> found.addBlueprint(each.name(), documents.of(each.meta())));
        tests.forEach(
                test -> test.blueprint(snapshot).ifPresent(name -> found.addTest(name, test)));
        return found;
    }

    List<Mention> mentions() {
        return mentions;
    }

    List<Obstacle> obstacles() {
        return obstacles;
    }

    Set<StoredQueue> storedQueues() {
        return storedQueues;
    }

    boolean hasOtherUse(YamlSite site) {
        return otherUses.contains(site);
    }

    static String type(String id) {
        return id.split("/", 2)[0];
    }

    private void addBlueprint(String name, Document document) {
        MentionScope scope = new MentionScope(name, document.file(), true);
        for (String[] keys : List.of(new String[] {"spec"}, new String[] {"spec", "fragments"})) {
            document.all(keys).forEach(layer -> addLayer(scope, layer));
        }
        YamlLocation.of(document)
                .below("spec", "steps")
                .flatMap(YamlLocation::children)
                .flatMap(YamlLocation::children)
                .forEach(step -> addStep(scope, step));
    }

    /**
     * Collects a step's mentions. A source without a slash is skipped: it may not be an ID, and it
     * matches both names of a renamed receiver anyway.
     */
    private void addStep(MentionScope scope, YamlLocation step) {
        addAll(scope, Documents.all(step.node(), "processor"), ComponentKind.PROCESSOR);
        addAll(scope, Documents.all(step.node(), "before"), ComponentKind.PROCESSOR);
        addAll(
                scope,
                step.below("source")
                        .filter(each -> each.text().contains("/"))
                        .map(YamlLocation::node)
                        .toList(),
                ComponentKind.RECEIVER);
        step.at("with").ifPresent(with -> addOtherUse(scope, with.node()));
    }

    private void addTest(String blueprint, PipelineTestFiles test) {
        MentionScope scope = new MentionScope(blueprint, test.file(), false);
        for (YamlNode input : Documents.all(test.root(), "input")) {
            addAll(scope, Documents.all(input, "receiver"), ComponentKind.RECEIVER);
        }
        addAll(scope, Documents.all(test.root(), "skipProcessors"), ComponentKind.PROCESSOR);
        addAll(scope, keys(Documents.entries(test.root(), "expect")), ComponentKind.EXPORTER);
        test.golden()
                .ifPresent(golden ->
                        addAll(
                                new MentionScope(blueprint, golden.file(), false),
                                keys(Documents.entries(golden.root())),
                                ComponentKind.EXPORTER));
    }

    private static List<YamlNode> keys(List<YamlNode.Entry> entries) {
        return entries.stream().<YamlNode>map(YamlNode.Entry::key).toList();
    }

    private void addAll(MentionScope scope, List<YamlNode> ids, ComponentKind kind) {
        for (YamlNode node : ids) {
            if (node instanceof ScalarNode id) {
                mentions.add(new Mention(scope, id, 0, kind, id.text()));
            }
        }
    }

    private void addLayer(MentionScope scope, YamlNode layer) {
        Documents.at(layer, "config").ifPresent(config -> walk(scope, config, List.of()));
        Documents.all(layer, "when").forEach(when -> addOtherUse(scope, when));
        Documents.all(layer, "remove").forEach(path -> addPath(scope, path));
        for (YamlNode edit : Documents.all(layer, "lists")) {
            Documents.at(edit, "path").ifPresent(path -> addPath(scope, path));
            List<String> path = List.of(Documents.text(edit, "path").split("::", -1));
            Stream.of("add", "before", "after", "remove")
                    .flatMap(key -> Documents.at(edit, key).stream())
                    .forEach(value -> walk(scope, value, path));
        }
    }

    private void addPath(MentionScope scope, YamlNode node) {
        if (node instanceof ScalarNode scalar) {
            List<String> keys = List.of(scalar.text().split("::", -1));
            if (keys.size() > 1) {
                int offset = keys.getFirst().length() + "::".length();
                ComponentPlaces.ofKeys(keys.subList(0, 1))
                        .forEach(kind ->
                                mentions.add(
                                        new Mention(scope, scalar, offset, kind, keys.get(1))));
            }
        }
    }

    private void walk(MentionScope scope, YamlNode node, List<String> path) {
        switch (node) {
            case SequenceNode list -> list.elements().forEach(each -> walk(scope, each, path));
            case MappingNode map -> {
                for (YamlNode.Entry entry : map.entries()) {
                    addId(scope, entry.key(), ComponentPlaces.ofKeys(path));
                    walk(
                            scope,
                            entry.value(),
                            Stream.concat(path.stream(), Stream.of(entry.name())).toList());
                }
            }
            case ScalarNode scalar -> addValue(scope, scalar, path);
        }
    }

    private void addValue(MentionScope scope, ScalarNode scalar, List<String> path) {
        List<ComponentKind> kinds = ComponentPlaces.below(path);
        Optional<String> parameter = onlyParameter(scope, scalar, kinds);
        if (parameter.isPresent()) {
            parameters
                    .of(scope.blueprint(), parameter.get())
                    .forEach(value -> walk(value.scope(), value.node(), path));
            return;
        }
        if (ComponentPlaces.isQueueStorage(path) && !scalar.isNull()) {
            storedQueues.add(new StoredQueue(scope.blueprint(), path.get(1)));
        }
        if (kinds.isEmpty() && ComponentPlaces.isSetting(path)) {
            block(
                    scope,
                    List.of(ComponentKind.EXTENSION),
                    Optional.of(type(scalar.text())),
                    "the setting %s in %s may or may not refer to it"
                            .formatted(path.getLast(), scope.site(scalar)));
        }
        addId(scope, scalar, kinds);
    }

    private void addId(MentionScope scope, ScalarNode scalar, List<ComponentKind> kinds) {
        String text = scalar.text();
        if (kinds.isEmpty()) {
            addOtherUse(scope, scalar);
        } else if (LITERAL_TYPE.matcher(text).matches()) {
            ComponentKind kind =
                    kinds.stream()
                            .filter(each -> ComponentAliases.names(each, type(text)).size() > 1)
                            .findFirst()
                            .orElse(kinds.getFirst());
            mentions.add(new Mention(scope, scalar, 0, kind, text));
            values(scope, text).forEach(value -> addOtherUse(value.scope(), value.node()));
        } else {
            onlyParameter(scope, scalar, kinds)
                    .ifPresentOrElse(
                            name -> addParameterIds(scope, name, kinds),
                            () -> addComputed(scope, scalar, kinds));
        }
    }

    private void addParameterIds(MentionScope scope, String name, List<ComponentKind> kinds) {
        for (ParameterSources.Written value : parameters.of(scope.blueprint(), name)) {
            scalars(value.node()).forEach(id -> addId(value.scope(), id, kinds));
        }
    }

    /** The parameter that a template consists of, unless agents give its value. */
    private Optional<String> onlyParameter(
            MentionScope scope, ScalarNode scalar, List<ComponentKind> kinds) {
        Matcher only = ONLY_PARAMETER.matcher(scalar.text());
        return scope.template()
                        && only.matches()
                        && (kinds.isEmpty()
                                || !parameters.isFromAttribute(scope.blueprint(), only.group(1)))
                ? Optional.of(only.group(1))
                : Optional.empty();
    }

    /** A template or a reference yields the type. Any word that goes into it may be one. */
    private void addComputed(MentionScope scope, ScalarNode scalar, List<ComponentKind> kinds) {
        String text = scalar.text();
        String reason = "%s computes the name of a component".formatted(scope.site(scalar));
        boolean fromHost =
                text.contains("${")
                        || words(text).anyMatch(word -> word.matches("(?i).*(attr|label|agent).*"))
                        || names(text)
                                .anyMatch(name ->
                                        parameters.isFromAttribute(scope.blueprint(), name));
        if (fromHost) {
            block(scope, kinds, Optional.empty(), reason);
        }
        Stream.concat(
                        Stream.of(scalar),
                        values(scope, text).flatMap(value -> scalars(value.node())))
                .flatMap(each -> words(each.text()))
                .forEach(word -> block(scope, kinds, Optional.of(word), reason));
        addOtherUse(scope, scalar);
    }

    private void block(
            MentionScope scope, List<ComponentKind> kinds, Optional<String> type, String reason) {
        for (ComponentKind kind : kinds) {
            if (type.isEmpty() || ComponentAliases.byOldName(kind, type.get()).isPresent()) {
                obstacles.add(new Obstacle(scope.blueprint(), kind, type, reason));
            }
        }
    }

    private void addOtherUse(MentionScope scope, YamlNode node) {
        scalars(node)
                .forEach(scalar -> {
                    otherUses.add(scope.site(scalar));
                    values(scope, scalar.text())
                            .forEach(value -> addOtherUse(value.scope(), value.node()));
                });
    }

    /** The values of the parameters that a template reads. */
    private Stream<ParameterSources.Written> values(MentionScope scope, String text) {
        return scope.template()
                ? names(text).flatMap(name -> parameters.of(scope.blueprint(), name).stream())
                : Stream.empty();
    }

    private static Stream<String> names(String template) {
        return PARAMETER.matcher(template).results().map(match -> match.group(1));
    }

    private static Stream<String> words(String text) {
        return WORD.matcher(text).results().map(MatchResult::group);
    }

    private static Stream<ScalarNode> scalars(YamlNode node) {
        return switch (node) {
            case ScalarNode scalar -> Stream.of(scalar);
            case SequenceNode list -> list.elements().stream().flatMap(ComponentMentions::scalars);
            case MappingNode map ->
                    map.entries().stream()
                            .flatMap(entry ->
                                    Stream.concat(Stream.of(entry.key()), scalars(entry.value())));
        };
    }
}
