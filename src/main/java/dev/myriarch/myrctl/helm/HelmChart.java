package dev.myriarch.myrctl.helm;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.Position;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.myrctl.adopt.KeptValues;
import dev.myriarch.myrctl.adopt.Source;
import dev.myriarch.myrctl.adopt.SourceReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the configurations that a chart makes of Helm values. */
public record HelmChart(
        HelmProcess helm,
        String chart,
        Optional<String> version,
        Optional<String> release,
        Optional<String> namespace) {
    /**
     * @throws YamlException when the chart renders no configuration, or one that cannot be read
     */
    public List<Source> sources(String file, byte[] values, KeptValues kept) {
        List<Source> sources = render(file, values, kept, "release-name", "default");
        if (sources.isEmpty()) {
            throw new YamlException(
                    "the chart renders no collector configuration for these values; import the ConfigMap that its pods mount",
                    new Position(1, 1));
        }
        // Other names show whether the result depends on the names that the user left out.
        boolean isCertain =
                (release.isPresent() && namespace.isPresent())
                        || originals(sources)
                                .equals(originals(render(file, values, kept, "other", "other")));
        List<String> differences =
                isCertain
                        ? List.of()
                        : List.of(
                                "the configuration depends on the name or namespace of the Helm release; pass --release-name and --namespace");
        return sources.stream().map(each -> each.withDifferences(differences)).toList();
    }

    /** The same chart, with these names where the user gave none. */
    HelmChart orNamed(DeclaredRelease.Names names) {
        return new HelmChart(
                helm, chart, version, release.or(names::release), namespace.or(names::namespace));
    }

    /** The chart's Chart.yaml. */
    Field metadata(String file) {
        List<String> arguments = new ArrayList<>(List.of("show", "chart"));
        version.ifPresent(each -> arguments.add("--version=" + each));
        arguments.addAll(List.of("--", chart));
        return YamlReader.read(helm.run(arguments, "", file), YamlLimits.defaults()).stream()
                .map(Field::new)
                .filter(each -> each.at("name").isSet())
                .findFirst()
                .orElseThrow(() ->
                        new YamlException(
                                "\"helm show chart\" prints no name for --chart; check that it is Helm 3 or later",
                                new Position(1, 1)));
    }

    private static List<Value.Mapping> originals(List<Source> sources) {
        return sources.stream().map(Source::original).toList();
    }

    private List<Source> render(
            String file, byte[] values, KeptValues kept, String anyRelease, String anyNamespace) {
        List<String> arguments = new ArrayList<>(List.of("template", "--values=-", "--skip-tests"));
        arguments.add("--namespace=" + namespace.orElse(anyNamespace));
        version.ifPresent(each -> arguments.add("--version=" + each));
        arguments.addAll(List.of("--", release.orElse(anyRelease), chart));
        byte[] manifests = helm.run(arguments, YamlReader.text(values), file);
        try {
            return SourceReader.read(file, manifests, kept).sources();
        } catch (YamlException e) {
            throw new YamlException(
                    "in the output of \"helm template\", " + e.located(), new Position(1, 1));
        }
    }
}
