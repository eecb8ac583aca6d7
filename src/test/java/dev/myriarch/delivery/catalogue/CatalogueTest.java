package dev.myriarch.delivery.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.collector.HostReferences;
import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.yaml.format.YamlListAppender;
import dev.myriarch.platform.domain.IssueCode;
import dev.myriarch.testing.TestRepository;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CatalogueTest {
    private static final List<CatalogueEntry> ENTRIES = Catalogue.bundled().entries();

    private static final String BLUEPRINT =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: Blueprint
            metadata: {name: b}
            spec:
              config:
                receivers: {otlp: {protocols: {grpc: {}}}, file_log: {include: [/a.log], storage: file_storage}}
                extensions: {file_storage: {directory: /positions}}
                processors: {batch: {}}
                exporters: {otlp_grpc: {endpoint: "gateway:4317"}}
                service:
                  extensions: [file_storage]
                  pipelines:
                    traces: {receivers: [otlp], processors: [batch], exporters: [otlp_grpc]}
                    metrics: {receivers: [otlp], processors: [batch], exporters: [otlp_grpc]}
                    logs: {receivers: [otlp, file_log], processors: [batch], exporters: [otlp_grpc]}
            """;

    /** No warning means that every component of both entries is in use. */
    @Test
    void anyTwoEntriesFitIntoOneBlueprintInEitherOrder() {
        for (CatalogueEntry first : ENTRIES) {
            Snapshot one =
                    snapshot(add(BLUEPRINT, request(first, first.name()), "0.149.0"), "0.149.0");
            List<String> earlier = render(one, "0.149.0").layers();
            for (CatalogueEntry second : ENTRIES) {
                if (first.category() != second.category() && (isLarge(first) || isLarge(second))) {
                    continue;
                }
                String name = second.equals(first) ? "second" : second.name();
                RenderResult.Rendered both =
                        render(
                                AdditionPlanner.plan(one, request(second, name)).applyTo(one),
                                "0.149.0");

                assertThat(both.warnings())
                        .as("%s, then %s", first.name(), name)
                        .map(Finding::code)
                        .isEqualTo(remarks(first, second));
                assertThat(both.layers()).containsAll(earlier).contains("b#" + name);
            }
        }
    }

    private static List<IssueCode> remarks(CatalogueEntry... entries) {
        return Stream.of(entries)
                .filter(entry -> entry.name().equals("opensearch"))
                .map(_ -> IssueCode.EXPORTER_DROPS_IN_OUTAGE)
                .toList();
    }

    /** Slow to render, so it meets sources and destinations only in the test of all entries. */
    private static boolean isLarge(CatalogueEntry entry) {
        return List.of("mask", "remove-secrets").contains(entry.name());
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.149.0", "0.164.0", "0.166.0"})
    void allEntriesTogetherValidateWithoutWarnings(String version) {
        String blueprint = BLUEPRINT;
        for (CatalogueEntry entry : ENTRIES) {
            blueprint = add(blueprint, request(entry, entry.name()), version);
        }

        assertThat(repository(blueprint, version).issues()).isEmpty();
        assertThat(blueprint)
                .contains(version.equals("0.149.0") ? " hostmetrics/" : " host_metrics/");
    }

    @Test
    void secretsAreReferencesThatTheEntryNames() {
        Snapshot empty = snapshot(BLUEPRINT, "0.149.0");
        for (CatalogueEntry entry : ENTRIES) {
            Addition addition = AdditionPlanner.plan(empty, request(entry, entry.name()));
            String needs =
                    CatalogueBodies.entry(entry, new InstanceName(entry.name())).needs().toString();

            assertThat(addition.fragments().lines())
                    .filteredOn(line ->
                            line.matches("(?i) *[\\w-]*(password|authorization|key|team): .*"))
                    .allMatch(line -> line.contains("${env:"));
            assertThat(HostReferences.of(render(addition.applyTo(empty), "0.149.0").body()))
                    .allSatisfy(reference ->
                            assertThat(needs)
                                    .contains(reference.substring(6, reference.length() - 1)));
        }
    }

    @Test
    void aDisabledEntryChangesNoByte() {
        Snapshot empty = snapshot(BLUEPRINT, "0.149.0");
        for (CatalogueEntry entry : ENTRIES) {
            Map<String, String> values = new HashMap<>(request(entry, entry.name()).values());
            values.put("enabled", "false");
            AdditionRequest disabled =
                    new AdditionRequest(
                            entry, "b", new InstanceName(entry.name()), values, List.of());

            assertThat(
                            render(AdditionPlanner.plan(empty, disabled).applyTo(empty), "0.149.0")
                                    .hash())
                    .isEqualTo(render(empty, "0.149.0").hash());
        }
    }

    /** With the examples for required parameters, and with every option turned on. */
    static AdditionRequest request(CatalogueEntry entry, String name) {
        Map<String, String> values = new HashMap<>();
        Map<String, String> options = Map.of("login", "true", "tenant", "team-a", "sasl", "PLAIN");
        for (CatalogueEntry.Parameter parameter : entry.parameters()) {
            if (parameter.required()) {
                values.put(parameter.name(), ParameterValues.text(parameter.value()));
            }
            Optional.ofNullable(options.get(parameter.name()))
                    .ifPresent(value -> values.put(parameter.name(), value));
        }
        return new AdditionRequest(entry, "b", new InstanceName(name), values, List.of());
    }

    private static String add(String blueprint, AdditionRequest request, String version) {
        Addition addition = AdditionPlanner.plan(snapshot(blueprint, version), request);
        List<String> order = List.of("parameters", "config", "fragments");
        return YamlListAppender.append(
                YamlListAppender.append(
                        blueprint,
                        new YamlListAppender.Target(0, "spec", "parameters", order),
                        addition.parameters()),
                new YamlListAppender.Target(0, "spec", "fragments", order),
                addition.fragments());
    }

    private static TestRepository repository(String blueprint, String version) {
        return TestRepository.empty()
                .file("b.yaml", blueprint)
                .object("Fleet", "f", "blueprint: b\nselector: {matchAttributes: {os.type: linux}}")
                .object(
                        "SampleAgent",
                        "s",
                        "attributes: {os.type: linux}\ncollectorVersion: " + version);
    }

    private static Snapshot snapshot(String blueprint, String version) {
        return repository(blueprint, version).snapshot();
    }

    private static RenderResult.Rendered render(Snapshot snapshot, String version) {
        RenderResult result =
                snapshot.render(
                        snapshot.fleets().getFirst(),
                        snapshot.hypothetical(Map.of(), Map.of(), Optional.empty())
                                .withCollectorVersion(Optional.of(version)));
        assertThat(result).isInstanceOf(RenderResult.Rendered.class);
        return (RenderResult.Rendered) result;
    }
}
