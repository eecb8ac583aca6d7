package dev.myriarch.myrctl.helm;

import dev.myriarch.lib.yaml.Position;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.myrctl.adopt.KeptValues;
import dev.myriarch.myrctl.adopt.Source;
import dev.myriarch.myrctl.adopt.SourceReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The Helm releases that the Flux and Argo CD resources of one file declare. Immutable. */
public final class ReleaseFile {
    /** Each may take three runs of Helm. */
    private static final int MAX_RELEASES = 100;

    private final String file;
    private final String text;
    private final List<DeclaredRelease> releases;

    /**
     * @param problems why a release gives no configuration, each with the file and the place
     * @param skipped the releases that do not seem to run a collector, with what to do if one does
     */
    public record Result(List<Source> sources, List<String> problems, List<String> skipped) {}

    private ReleaseFile(String file, String text, List<DeclaredRelease> releases) {
        this.file = file;
        this.text = text;
        this.releases = List.copyOf(releases);
    }

    /**
     * @throws YamlException when it is no YAML
     */
    public static ReleaseFile of(String file, byte[] content) {
        String text = YamlReader.text(content);
        if (!text.contains(FluxRelease.GROUP) && !text.contains(ArgoApplications.GROUP)) {
            return new ReleaseFile(file, text, List.of());
        }
        List<Field> objects = SourceReader.objects(content).stream().map(Field::new).toList();
        ArgoApplications argo = new ArgoApplications(text);
        List<DeclaredRelease> releases = new ArrayList<>();
        for (Field object : objects) {
            if (is(object, FluxRelease.GROUP, "HelmRelease")) {
                releases.add(FluxRelease.read(object));
            } else if (is(object, ArgoApplications.GROUP, "Application")) {
                releases.addAll(argo.application(object));
            } else if (is(object, ArgoApplications.GROUP, "ApplicationSet")) {
                releases.addAll(ArgoApplications.applicationSet(object));
            }
        }
        return new ReleaseFile(file, text, releases);
    }

    private static boolean is(Field object, String group, String kind) {
        return object.at("kind").text().equals(kind)
                && object.at("apiVersion").text().startsWith(group + "/");
    }

    public boolean isEmpty() {
        return releases.isEmpty();
    }

    /** The resources that seem to run a collector, such as {@code the HelmRelease gateway}. */
    public List<String> collectors() {
        return releases.stream()
                .filter(DeclaredRelease::isCollector)
                .map(each -> each.resource().toString())
                .distinct()
                .toList();
    }

    /** Reads the releases that seem to run a collector, or all if none does. */
    public Result read(Optional<HelmChart> chart, KeptValues kept) {
        boolean readsAll = collectors().isEmpty();
        if (releases.stream().filter(each -> readsAll || each.isCollector()).count()
                > MAX_RELEASES) {
            String problem =
                    "%s:1:1: the import reads up to %d Helm releases from a file; split the file"
                            .formatted(file, MAX_RELEASES);
            return new Result(List.of(), List.of(problem), List.of());
        }
        ReleaseReader reader = new ReleaseReader(file, text, chart, kept);
        List<Source> sources = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        List<String> skipped = new ArrayList<>();
        for (DeclaredRelease release : releases) {
            if (!readsAll && !release.isCollector()) {
                skipped.add(
                        "%s%s, which does not seem to run a collector; if it does, import it from a file of its own"
                                .formatted(
                                        release.resource(),
                                        release.chart()
                                                .name()
                                                .map(" with the chart "::concat)
                                                .orElse("")));
                continue;
            }
            try {
                sources.addAll(reader.read(release));
            } catch (YamlException e) {
                Position place = release.resource().position();
                problems.add(
                        "%s:%d:%d: %s: %s"
                                .formatted(
                                        file,
                                        place.line(),
                                        place.column(),
                                        release.resource(),
                                        e.getMessage()));
            }
        }
        return new Result(sources, problems.stream().distinct().toList(), skipped);
    }
}
