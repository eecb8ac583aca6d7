package dev.myriarch.myrctl.helm;

import dev.myriarch.lib.yaml.Position;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlNode.MappingNode;
import dev.myriarch.lib.yaml.YamlNode.ScalarNode;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.myrctl.helm.DeclaredRelease.Chart;
import dev.myriarch.myrctl.helm.DeclaredRelease.Names;
import dev.myriarch.myrctl.helm.DeclaredRelease.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Reads the Applications and ApplicationSets of Argo CD. Confined to one file. */
final class ArgoApplications {
    static final String GROUP = "argoproj.io";

    private static final YamlLimits LIMITS = YamlLimits.defaults();
    private static final Names OPEN = new Names(Optional.empty(), Optional.empty());

    private final List<String> lines;

    /** Of all {@code helm.values}, which aliases can repeat. */
    private long characters;

    private long nodes;

    ArgoApplications(String text) {
        this.lines = text.lines().toList();
    }

    /** One release for each source with a chart or Helm settings, or else for each directory. */
    List<DeclaredRelease> application(Field object) {
        List<Field> sources = sources(object.at("spec"));
        Resource resource =
                Resource.of(
                        object,
                        "argocd app manifests "
                                + object.at("metadata", "name")
                                        .matching("[a-z0-9][a-z0-9.-]*")
                                        .orElse("NAME"));
        if (sources.stream().noneMatch(ArgoApplications::isHelm)) {
            return sources.stream()
                    .map(each ->
                            withoutValues(
                                    resource,
                                    each,
                                    each.says(
                                            "the configuration is in the directory %s of the source's repository, which you can import too"
                                                    .formatted(each.at("path").shown()))))
                    .toList();
        }
        List<String> gaps =
                sources.stream()
                        .filter(each -> !isHelm(each))
                        .limit(1)
                        .map(each ->
                                each.says(
                                        "the import reads no source that is a directory, whose objects may replace those of the chart"))
                        .toList();
        return sources.stream()
                .filter(ArgoApplications::isHelm)
                .map(each -> release(object, resource, each, new ArrayList<>(gaps)))
                .toList();
    }

    /** Generators can replace any part of the template, so it determines no release. */
    static List<DeclaredRelease> applicationSet(Field object) {
        Field template = object.at("spec", "template");
        Resource resource = Resource.of(object, "argocd app manifests NAME");
        return sources(template.at("spec")).stream()
                .map(each ->
                        withoutValues(
                                resource,
                                each,
                                template.says(
                                        "the import runs no generators, so it lacks the Applications that they make of this template")))
                .toList();
    }

    private static DeclaredRelease withoutValues(Resource resource, Field source, String gap) {
        return new DeclaredRelease(
                resource,
                chart(source),
                OPEN,
                ValueTrees.empty(source.position()),
                List.of(gap),
                List.of());
    }

    /**
     * Argo CD ignores {@code source} beside {@code sources}. One with only a ref deploys nothing.
     */
    private static List<Field> sources(Field spec) {
        return spec.at("sources").or(spec.at("source")).items().stream()
                .filter(each -> isHelm(each) || each.at("path").isSet())
                .toList();
    }

    private static boolean isHelm(Field source) {
        return source.at("chart").isSet() || source.at("helm").isSet();
    }

    private static Chart chart(Field source) {
        return source.at("chart").isSet()
                ? Chart.published(source.at("chart"), source.at("targetRevision"))
                : Chart.unknown(source.at("path"));
    }

    private DeclaredRelease release(
            Field object, Resource resource, Field source, List<String> gaps) {
        Field helm = source.at("helm");
        List<String> notes = new ArrayList<>();
        for (Field file : helm.at("valueFiles").items()) {
            gaps.add(
                    file.says(
                            "the import lacks the values in %s, which valueFiles names"
                                    .formatted(file.shown())));
        }
        for (String field : List.of("parameters", "fileParameters")) {
            for (Field parameter : helm.at(field).items()) {
                gaps.add(
                        parameter.says(
                                "the import does not set %s from helm.%s"
                                        .formatted(parameter.at("name").shown(), field)));
            }
        }
        if (source.at("plugin").isSet()) {
            gaps.add(source.at("plugin").says("the import does not run the plugin"));
        }
        MappingNode values = values(helm, gaps, notes);
        Names names =
                new Names(
                        helm.at("releaseName")
                                .or(object.at("metadata", "name"))
                                .matching(Names.RELEASE),
                        helm.at("namespace")
                                .or(object.at("spec", "destination", "namespace"))
                                .matching(Names.NAMESPACE));
        return new DeclaredRelease(resource, chart(source), names, values, gaps, notes);
    }

    private MappingNode values(Field helm, List<String> gaps, List<String> notes) {
        Field text = helm.at("values");
        Field object = helm.at("valuesObject");
        if (!object.isSet()) {
            return parsed(text, gaps);
        }
        if (text.isSet()) {
            notes.add(text.says("left out helm.values, as Argo CD does beside valuesObject"));
        }
        ValueTrees.scalars(object.node()).stream()
                .filter(ScalarNode::isNull)
                .findFirst()
                .map(Field::new)
                .ifPresent(first ->
                        gaps.add(
                                first.says(
                                        "the import keeps each null of valuesObject, but Argo CD may pass Helm the values without it")));
        return ValueTrees.of(object, "valuesObject", gaps);
    }

    private MappingNode parsed(Field text, List<String> gaps) {
        MappingNode none = ValueTrees.empty(text.position());
        if (!text.isSet()) {
            return none;
        }
        if (!(text.node() instanceof ScalarNode scalar)) {
            gaps.add(text.says("helm.values is not a text; write \"values: |\" or valuesObject"));
            return none;
        }
        characters += scalar.text().length();
        if (characters > LIMITS.maximumBytes() || nodes > LIMITS.maximumNodes()) {
            gaps.add(
                    text.says(
                            "the helm.values of this file are too large together; split the file"));
            return none;
        }
        UnaryOperator<Position> inFile = places(scalar);
        try {
            List<YamlNode> documents = YamlReader.read(scalar.text(), LIMITS);
            if (documents.isEmpty()) {
                return none;
            }
            if (documents.size() > 1) {
                gaps.add(text.says("the import reads only the first YAML document of helm.values"));
            }
            nodes += ValueTrees.size(documents.getFirst());
            YamlNode values =
                    ValueTrees.map(documents.getFirst(), inFile, UnaryOperator.identity());
            return ValueTrees.of(new Field(values), "helm.values", gaps);
        } catch (YamlException e) {
            gaps.add(
                    "line %d: helm.values cannot be read: %s"
                            .formatted(inFile.apply(e.position()).line(), e.getMessage()));
            return none;
        }
    }

    /** Only the lines of a literal block are lines of the file. */
    private UnaryOperator<Position> places(ScalarNode scalar) {
        int header = scalar.position().line();
        List<String> inner = scalar.text().lines().toList();
        if (scalar.style() != YamlNode.Style.LITERAL
                || inner.isEmpty()
                || header + inner.size() > lines.size()) {
            return _ -> scalar.position();
        }
        return place -> {
            int line = Math.clamp(place.line(), 1, inner.size());
            int indent = lines.get(header + line - 1).length() - inner.get(line - 1).length();
            return new Position(header + line, Math.max(indent, 0) + place.column());
        };
    }
}
