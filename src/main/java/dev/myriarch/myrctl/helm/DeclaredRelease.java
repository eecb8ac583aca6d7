package dev.myriarch.myrctl.helm;

import dev.myriarch.lib.yaml.Position;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.myrctl.adopt.SourceReader;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A Helm release as a resource of Flux or Argo CD declares it.
 *
 * @param values those in the resource, with their places in its file
 * @param gaps what decides the configuration but is not in {@code values}, each with its line
 * @param notes what the user has to know about the values
 */
record DeclaredRelease(
        Resource resource,
        Chart chart,
        Names names,
        YamlNode.MappingNode values,
        List<String> gaps,
        List<String> notes) {
    private static final Pattern COLLECTOR =
            Pattern.compile("otelcol|(?:otel|opentelemetry)-?(?:collector|kube-stack|demo)");

    DeclaredRelease {
        gaps = List.copyOf(gaps);
        notes = List.copyOf(notes);
    }

    /**
     * @param export the command that prints the manifests of the installed release
     */
    record Resource(String kind, String name, Position position, String export) {
        static Resource of(Field object, String export) {
            Field kind = object.at("kind");
            return new Resource(
                    kind.text(),
                    object.at("metadata", "name").or(kind).shown(),
                    object.position(),
                    export);
        }

        @Override
        public String toString() {
            return "the %s %s".formatted(kind, name);
        }
    }

    /**
     * @param reference the name, path or URL by which the resource refers to it
     * @param name empty for a directory or a {@code chartRef}, whose chart may have any name
     * @param version empty for a range
     */
    record Chart(String reference, Optional<String> name, Optional<String> version) {
        static Chart published(Field reference, Field version) {
            return new Chart(
                    reference.shown(),
                    reference
                            .matching("(.*/)?[\\w.-]+")
                            .map(each -> each.substring(each.lastIndexOf('/') + 1)),
                    version.matching("v?\\d+\\.\\d+\\.\\d+([-+][\\w.+-]+)?"));
        }

        static Chart unknown(Field reference) {
            return new Chart(reference.shown(), Optional.empty(), Optional.empty());
        }
    }

    /** Each is empty if the resource leaves it open, or has a variable in it. */
    record Names(Optional<String> release, Optional<String> namespace) {
        /** The longest name that Helm accepts has 53 characters. */
        static final String RELEASE = "[a-z0-9][a-z0-9.-]{0,52}";

        static final String NAMESPACE = "[a-z0-9][a-z0-9-]{0,62}";
    }

    boolean isCollector() {
        return COLLECTOR
                        .matcher(chart.name().orElse(chart.reference() + " " + resource.name()))
                        .find()
                || SourceReader.isForCollector(values);
    }
}
