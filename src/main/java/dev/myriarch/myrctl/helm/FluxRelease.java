package dev.myriarch.myrctl.helm;

import dev.myriarch.lib.yaml.YamlNode.MappingNode;
import dev.myriarch.myrctl.helm.DeclaredRelease.Chart;
import dev.myriarch.myrctl.helm.DeclaredRelease.Names;
import dev.myriarch.myrctl.helm.DeclaredRelease.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads a HelmRelease of Flux. Confined to one resource. */
final class FluxRelease {
    static final String GROUP = "helm.toolkit.fluxcd.io";

    private final Field object;
    private final Field spec;
    private final List<String> gaps = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    private FluxRelease(Field object) {
        this.object = object;
        this.spec = object.at("spec");
    }

    static DeclaredRelease read(Field object) {
        return new FluxRelease(object).read();
    }

    private DeclaredRelease read() {
        Chart chart = chart();
        spec.at("valuesFrom").items().forEach(this::addValuesFrom);
        for (Field renderer : spec.at("postRenderers").items()) {
            gaps.add(renderer.says("the import does not apply the patches of postRenderers"));
        }
        if (spec.at("suspend").text().equals("true")) {
            gaps.add(
                    spec.at("suspend")
                            .says("the release is suspended, so it may run other values"));
        }
        Field preserve = spec.at("upgrade", "preserveValues");
        if (preserve.text().equals("true")) {
            gaps.add(
                    preserve.says("the import lacks the earlier values that preserveValues keeps"));
        }
        if (object.at("sops").isSet()) {
            gaps.add(object.at("sops").says("the import does not decrypt what SOPS encrypted"));
        }
        MappingNode values =
                FluxVariables.read(
                        object, ValueTrees.of(spec.at("values"), "spec.values", gaps), gaps, notes);
        Field namespace = object.at("metadata", "namespace");
        Names names =
                new Names(
                        releaseName(),
                        spec.at("targetNamespace").or(namespace).matching(Names.NAMESPACE));
        String export =
                "helm -n %s get manifest %s"
                        .formatted(
                                spec.at("storageNamespace")
                                        .or(namespace)
                                        .matching(Names.NAMESPACE)
                                        .orElse("NAMESPACE"),
                                names.release().orElse("RELEASE"));
        return new DeclaredRelease(Resource.of(object, export), chart, names, values, gaps, notes);
    }

    private Optional<String> releaseName() {
        if (spec.at("releaseName").isSet()) {
            return spec.at("releaseName").matching(Names.RELEASE);
        }
        Field target = spec.at("targetNamespace");
        String prefix = target.isSet() ? target.text() + "-" : "";
        return Optional.of(prefix + object.at("metadata", "name").text())
                .filter(each -> each.matches(Names.RELEASE));
    }

    private void addValuesFrom(Field reference) {
        Field key = reference.at("valuesKey");
        Field target = reference.at("targetPath");
        gaps.add(
                reference.says(
                        "the import lacks %s that valuesFrom takes from the key %s of the %s%s %s"
                                .formatted(
                                        target.isSet()
                                                ? "the value of " + target.shown()
                                                : "the values",
                                        key.isSet() ? key.shown() : "values.yaml",
                                        reference.at("optional").text().equals("true")
                                                ? "optional "
                                                : "",
                                        reference.at("kind").shown(),
                                        reference.at("name").shown())));
    }

    private Chart chart() {
        Field reference = spec.at("chartRef");
        if (reference.isSet()) {
            gaps.add(
                    reference.says(
                            "the import does not read the %s %s, which chartRef names"
                                    .formatted(
                                            reference.at("kind").shown(),
                                            reference.at("name").shown())));
            return Chart.unknown(reference.at("name"));
        }
        Field template = spec.at("chart", "spec");
        for (String field : List.of("valuesFile", "valuesFiles")) {
            for (Field file : template.at(field).items()) {
                gaps.add(
                        file.says(
                                "the import lacks the values in %s, which %s names"
                                        .formatted(file.shown(), field)));
            }
        }
        Field chart = template.at("chart");
        if (!chart.isSet()) {
            gaps.add(
                    chart.says(
                            "the resource names no chart, so it may be a patch of one with more values"));
        }
        return template.at("sourceRef", "kind").text().matches("GitRepository|Bucket")
                ? Chart.unknown(chart)
                : Chart.published(chart, template.at("version"));
    }
}
