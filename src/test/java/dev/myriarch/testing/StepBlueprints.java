package dev.myriarch.testing;

import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The blueprint base with two file sources, and a team's blueprint and fleet that extend it. */
public final class StepBlueprints {
    public static final String TEAM_FILE = "team/blueprint.yaml";

    private static final String BASE =
            """
            parameters:
              - {name: text, type: string, default: ping, fromAttribute: text}
              - {name: active, type: bool, default: true, fromAttribute: active}
            config:
              receivers:
                file_log/app: {include: [/a]}
                file_log/other: {include: [/b]}
                nop: {}
              processors: {transform/ours: {}, batch: {}}
              exporters: {nop: {}}
              service:
                pipelines:
                  logs: {receivers: [file_log/app, file_log/other], processors: [transform/ours, batch], exporters: [nop]}
                  metrics: {receivers: [nop], exporters: [nop]}
                  traces: {receivers: [nop], exporters: [nop]}
            """;

    private StepBlueprints() {}

    /** Both are further lines of a spec. The team's start at line 6 of its file. */
    public static TestRepository of(String base, String team) {
        String head =
                "apiVersion: myriarch.dev/v1alpha1\nkind: %s\nmetadata: {name: team}\nspec:\n";
        return TestRepository.empty()
                .object("Blueprint", "base", BASE + base)
                .file(TEAM_FILE, head.formatted("Blueprint") + "  extends: base\n" + team.indent(2))
                .file(
                        "team/fleet.yaml",
                        head.formatted("Fleet")
                                + "  blueprint: team\n  selector: {matchAttributes: {os.type: linux}}\n")
                .object("SampleAgent", "one", "attributes: {os.type: linux}");
    }

    public static TestRepository with(TestRepository repository, RepositoryFile file) {
        return new TestRepository(
                repository.files().stream()
                        .map(each -> each.path().equals(file.path()) ? file : each)
                        .toList());
    }

    public static RepositoryFile teamFile(TestRepository repository) {
        return repository.files().stream()
                .filter(each -> each.path().equals(TEAM_FILE))
                .findFirst()
                .orElseThrow();
    }

    public static RenderResult.Rendered render(Snapshot snapshot, Map<String, String> attributes) {
        return switch (snapshot.render(
                snapshot.fleet("team").orElseThrow(),
                snapshot.hypothetical(attributes, Map.of(), Optional.empty()))) {
            case RenderResult.Rendered rendered -> rendered;
            case RenderResult.Failed failed -> throw new AssertionError(failed.summary());
        };
    }

    public static Value config(Snapshot snapshot, Map<String, String> attributes) {
        return YamlReader.read(render(snapshot, attributes).body(), YamlLimits.defaults())
                .getFirst()
                .toValue();
    }

    public static List<String> logProcessors(Snapshot snapshot, Map<String, String> attributes) {
        return config(snapshot, attributes)
                .at("service")
                .at("pipelines")
                .at("logs")
                .at("processors")
                .textsOrEmpty();
    }
}
