package dev.myriarch.myrctl.helm;

import dev.myriarch.lib.yaml.CanonicalYaml;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.myrctl.adopt.KeptValues;
import dev.myriarch.myrctl.adopt.Source;
import dev.myriarch.myrctl.adopt.SourceReader;
import dev.myriarch.myrctl.adopt.Yaml11Booleans;
import dev.myriarch.myrctl.cli.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reads the values of a declared release like a values file, and adds what the resource leaves
 * open.
 *
 * @param text of the file
 */
record ReleaseReader(String file, String text, Optional<HelmChart> chart, KeptValues kept) {
    private static final String KNOWN_CHART = "opentelemetry-collector";

    /**
     * @return named after the resource
     * @throws YamlException when the release gives no configuration; the message has every gap
     */
    List<Source> read(DeclaredRelease release) {
        if (release.values().entries().isEmpty() && !release.gaps().isEmpty()) {
            throw refusal(
                    release, "it has no Helm values that the import can read; " + export(release));
        }
        List<Source> sources;
        try {
            sources = chart.isPresent() ? rendered(release, chart.get()) : withoutChart(release);
        } catch (YamlException e) {
            throw refusal(release, String.valueOf(e.getMessage()));
        } catch (CommandException e) {
            throw CommandException.trouble(
                    "%s\nfor %s, you can also %s%s"
                            .formatted(
                                    e.getMessage(),
                                    release.resource(),
                                    export(release),
                                    gaps(release)));
        }
        String name = release.resource().name();
        List<String> differences =
                release.gaps().stream().map(each -> each + "; " + export(release)).toList();
        return sources.stream()
                .map(each ->
                        each.declaredBy(
                                sources.size() == 1 || each.name().isEmpty() ? name : each.name()))
                .map(each -> each.withDifferences(differences).withNotes(release.notes()))
                .toList();
    }

    private List<Source> withoutChart(DeclaredRelease release) {
        String advice = advice(release);
        List<Source> sources = SourceReader.readValues(file, text, release.values(), advice, kept);
        if (sources.isEmpty()) {
            throw new YamlException(
                    "its Helm values have no collector configuration that the import can read without the chart; "
                            + advice,
                    release.values().position());
        }
        List<String> differences =
                release.chart().name().equals(Optional.of(KNOWN_CHART))
                        ? List.of()
                        : List.of(
                                "the import read the values as those of the chart %s, which the resource does not name; %s"
                                        .formatted(KNOWN_CHART, advice));
        return sources.stream().map(each -> each.withDifferences(differences)).toList();
    }

    private List<Source> rendered(DeclaredRelease release, HelmChart given) {
        Field metadata = given.metadata(file);
        String name = metadata.at("name").shown();
        String version = metadata.at("version").shown();
        DeclaredRelease.Chart wanted = release.chart();
        if (!wanted.name().orElse(name).equals(name)) {
            throw new YamlException(
                    "it installs the chart %s, but --chart is %s; %s"
                            .formatted(wanted.name().orElseThrow(), name, advice(release)),
                    release.resource().position());
        }
        // Written again, these words get quotes, so Helm no longer reads them as booleans.
        List<String> differences = new ArrayList<>(Yaml11Booleans.differences(release.values()));
        if (wanted.version().isEmpty()) {
            differences.add(
                    "the resource names no exact version of a chart, so the cluster may not run %s %s; %s"
                            .formatted(name, version, export(release)));
        } else if (!comparable(wanted.version().get()).equals(comparable(version))) {
            differences.add(
                    "the resource installs version %s of the chart, but --chart has %s; %s"
                            .formatted(wanted.version().get(), version, advice(release)));
        }
        return given
                .orNamed(release.names())
                .sources(file, CanonicalYaml.write(release.values().toValue()), kept)
                .stream()
                .map(each -> each.withDifferences(differences))
                .toList();
    }

    private static String comparable(String version) {
        return version.replaceFirst("^v", "");
    }

    private static String advice(DeclaredRelease release) {
        DeclaredRelease.Chart wanted = release.chart();
        String options =
                wanted.name()
                        .map(name ->
                                "--chart %s/%s --chart-version %s"
                                        .formatted(
                                                name.startsWith("opentelemetry-")
                                                        ? "open-telemetry"
                                                        : "REPOSITORY",
                                                name,
                                                wanted.version().orElse("VERSION")))
                        .orElse(("--chart with its chart " + wanted.reference()).strip());
        return "pass %s, or %s".formatted(options, export(release));
    }

    private static String export(DeclaredRelease release) {
        return "import the output of \"%s\"".formatted(release.resource().export());
    }

    private static String gaps(DeclaredRelease release) {
        return release.gaps().stream().map(each -> "\n  " + each).collect(Collectors.joining());
    }

    private static YamlException refusal(DeclaredRelease release, String reason) {
        return new YamlException(reason + gaps(release), release.resource().position());
    }
}
