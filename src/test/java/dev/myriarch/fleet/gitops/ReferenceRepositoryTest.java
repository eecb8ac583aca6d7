package dev.myriarch.fleet.gitops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.fleet.blueprint.render.RenderRequest;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.FleetMatcher;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.SampleAgent;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import dev.myriarch.fleet.gitops.validate.SnapshotValidator;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.testing.Samples;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * A repository that somebody else wrote, with its renderings, and a broken one for each issue code.
 * It is one of the {@link Samples}.
 */
final class ReferenceRepositoryTest {

    /** What the cases in {@code invalid} lie over; each file is in one of them. */
    private static final Map<String, String> BASE =
            Map.of(
                    "blueprints/base.yaml", "executor_not_found",
                    "fleets/all.yaml", "invalid_pipeline",
                    "samples/agents/a.yaml", "missing_field");

    @Test
    void theRepositoryIsValidAndRendersTheSameBytes() {
        SnapshotValidator.Result result =
                validate(files(root().resolve("gitops")), Optional.empty());
        assertThat(result.issues()).filteredOn(Issue::isError).isEmpty();
        Snapshot snapshot = result.snapshot().orElseThrow();
        assertThat(snapshot.samples()).hasSize(6);

        for (SampleAgent sample : snapshot.samples()) {
            RenderRequest.AgentContext agent =
                    snapshot.hypothetical(sample.attributes(), sample.labels(), Optional.empty())
                            .withCollectorVersion(sample.collectorVersion());
            Fleet fleet = fleet(snapshot, agent);
            RenderResult.Rendered rendered = (RenderResult.Rendered) snapshot.render(fleet, agent);
            JsonObject golden = golden(sample.name());
            assertThat(new String(rendered.body(), StandardCharsets.UTF_8))
                    .as(sample.name())
                    .isEqualTo(text(root().resolve("golden/" + sample.name() + ".yaml")));
            assertThat(rendered.hash().hex()).isEqualTo(golden.text("hash"));
            assertThat(fleet.name()).isEqualTo(golden.text("fleet"));
            assertThat(rendered.layers()).isEqualTo(golden.texts("layers"));
        }
    }

    private static Fleet fleet(Snapshot snapshot, RenderRequest.AgentContext agent) {
        return ((FleetMatcher.Match.Member)
                        FleetMatcher.match(snapshot.fleets(), agent.attributes()))
                .fleet();
    }

    private static JsonObject golden(String name) {
        return JsonObject.readStored(text(root().resolve("golden/" + name + ".result.json")), name);
    }

    @TestFactory
    Stream<DynamicTest> everyBrokenRepositoryHasItsCode() {
        List<Path> cases = folders(root().resolve("invalid"));
        assertThat(cases).hasSize(37);
        return cases.stream()
                .map(folder -> {
                    String code = folder.getFileName().toString();
                    return DynamicTest.dynamicTest(code, () -> checkCode(folder, code));
                });
    }

    private static void checkCode(Path folder, String code) {
        Map<String, byte[]> files = new TreeMap<>();
        BASE.forEach((path, from) ->
                files.put(path, bytes(root().resolve("invalid").resolve(from).resolve(path))));
        files(folder).forEach(file -> files.put(file.path(), file.content()));
        List<RepositoryFile> all = new ArrayList<>();
        files.forEach((path, body) -> all.add(new RepositoryFile(path, body)));
        // Only this case is about what a collector contains.
        Optional<ComponentSet> components =
                code.equals("unknown_component")
                        ? Optional.of(
                                new ComponentSet(
                                        Map.of(
                                                "receiver", List.of("otlp"),
                                                "exporter", List.of("otlp_grpc"))))
                        : Optional.empty();

        assertThat(validate(all, components).issues()).extracting(Issue::code).contains(code);
    }

    private static SnapshotValidator.Result validate(
            List<RepositoryFile> files, Optional<ComponentSet> components) {
        return SnapshotValidator.validate(
                "reference", files, List.of(), TimeBudget.UNLIMITED, components);
    }

    private static List<RepositoryFile> files(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile)
                    .sorted()
                    .map(file ->
                            new RepositoryFile(
                                    folder.relativize(file).toString().replace('\\', '/'),
                                    bytes(file)))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Path> folders(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(Files::isDirectory).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] bytes(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String text(Path file) {
        return new String(bytes(file), StandardCharsets.UTF_8);
    }

    private static Path root() {
        return Samples.folder("reference-repository", ReferenceRepositoryTest.class);
    }
}
