package dev.myriarch.myrctl.helm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.CanonicalYaml;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.myrctl.adopt.KeptValues;
import dev.myriarch.myrctl.adopt.Source;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReleaseFileTest {
    private static final long SEED = 7;
    private static final String VALUES = "{alternateConfig: {exporters: {debug: {a: inline}}}}";
    private static final String CHART = "chart: {spec: {chart: opentelemetry-collector}}";

    /** The fields are in line 6. */
    private static String flux(String fields) {
        return """
        apiVersion: helm.toolkit.fluxcd.io/v2
        kind: HelmRelease
        metadata: {name: gateway}
        spec: {
          values: %s,
          %s}
        """
                .formatted(VALUES, fields);
    }

    /** The fields are in line 6. */
    private static String argo(String fields) {
        return """
        apiVersion: argoproj.io/v1alpha1
        kind: Application
        metadata: {name: gateway}
        spec: {sources: [{ref: values}, {chart: opentelemetry-collector, helm: {
          valuesObject: %s,
          %s}}]}
        """
                .formatted(VALUES, fields);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    CHART, valuesFrom: [{kind: ConfigMap, name: a}] | key values.yaml of the ConfigMap a
                    CHART, valuesFrom: [{kind: Secret, name: a, valuesKey: b, targetPath: c.d, optional: true}] | value of c.d that valuesFrom takes from the key b of the optional Secret a
                    CHART, postRenderers: [{kustomize: {}}] | postRenderers
                    CHART, suspend: true | suspended
                    chart: {spec: {chart: opentelemetry-collector, valuesFiles: [a.yaml]}} | values in a.yaml
                    chartRef: {kind: HelmChart, name: a} | HelmChart a, which chartRef names
                    CHART, upgrade: {preserveValues: true} | preserveValues
                    interval: 1m | may be a patch
                    """)
    void whatAHelmReleaseTakesFromElsewhereIsADifference(String fields, String said) {
        assertThat(source(flux(fields.replace("CHART", CHART))).differences())
                .anySatisfy(each ->
                        assertThat(each)
                                .startsWith("line ")
                                .contains(said, "get manifest gateway"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    valueFiles: [$values/a.yaml] | values in $values/a.yaml
                    valueFiles: ["https://me:hunter2@host/a.yaml?b=hunter2"] | values in https://host/a.yaml,
                    fileParameters: [{name: a, path: b}] | not set a from helm.fileParameters
                    parameters: [{name: a.b, value: hunter2}] | not set a.b from helm.parameters
                    """)
    void whatAnApplicationTakesFromElsewhereIsADifference(String fields, String said) {
        assertThat(source(argo(fields)).differences())
                .singleElement()
                .asString()
                .contains("line 6: ", said, "argocd app manifests gateway")
                .doesNotContain("hunter2");
    }

    @Test
    void aNullInValuesObjectOrADirectoryBesideTheChartIsADifference() {
        assertThat(source(argo("")).differences()).isEmpty();
        assertThat(source(argo("").replace("inline", "null")).differences())
                .singleElement()
                .asString()
                .contains("line 5: ", "each null");
        assertThat(source(argo("").replace("ref: values", "path: more")).differences())
                .singleElement()
                .asString()
                .contains("line 4: ", "a directory");
    }

    @Test
    void aFileWithTooManyReleasesIsRejected() {
        assertThat(read((flux(CHART) + "---\n").repeat(101)).problems())
                .singleElement()
                .asString()
                .contains("up to 100 Helm releases");
    }

    @Test
    void aliasesInTheValuesOfAllSourcesShareOneLimit() {
        String values = "{a: &a [%s], b: [%s]}".formatted("[],".repeat(600), "*a,".repeat(500));
        String source = "{chart: a, helm: {values: '%s'}},".formatted(values);

        assertThat(
                        read("{apiVersion: argoproj.io/v1alpha1, kind: Application, spec: {sources: [%s]}}"
                                        .formatted(source.repeat(3)))
                                .problems())
                .anyMatch(each -> each.contains("too large together"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    name: a | $${env:A} $$$$1 | ${env:A} $$1 | the import assumed so
                    name: a | $$1 | $$1 | the import kept $$
                    name: a | ${ZONE:=hunter2} | ${ZONE:=hunter2} | replaces ${ZONE},
                    name: a | ${env:A} $1 | ${env:A} $1 |
                    name: a, uid: b | $${env:A} ${B} | $${env:A} ${B} |
                    labels: {kustomize.toolkit.fluxcd.io/substitute: disabled} | $${env:A} | $${env:A} |
                    """)
    void whatFluxMaySubstituteIsADifference(
            String metadata, String written, String read, String said) {
        Source source =
                source(
                        flux(CHART)
                                .replace("name: gateway", metadata)
                                .replace("inline", "'" + written + "'"));

        assertThat(debug(source).at("a")).isEqualTo(Value.of(read));
        if (said == null) {
            assertThat(source.differences()).isEmpty();
        } else {
            assertThat(source.differences()).singleElement().asString().contains("line 5: ", said);
        }
    }

    @Test
    void valuesObjectReplacesValuesInsteadOfMergingWithThem() {
        Source source = source(argo("values: 'alternateConfig: {exporters: {debug: {b: c}}}'"));

        assertThat(debug(source)).isEqualTo(value("{a: inline}"));
        assertThat(source.notes()).anyMatch(each -> each.contains("left out helm.values"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Application | {source: {path: otel}} | in the directory otel
                    Application | {source: {chart: a, helm: {valueFiles: [b.yaml]}}} | values in b.yaml
                    Application | {source: {chart: a, helm: {values: "a: ["}}} | helm.values cannot be read
                    Application | {source: {chart: a, helm: {values: {a: b}}}} | helm.values is not a text
                    ApplicationSet | {template: {spec: {source: {chart: a}}}} | runs no generators
                    """)
    void aResourceWithoutReadableValuesIsRejectedWithTheReason(
            String kind, String spec, String said) {
        assertThat(
                        read("{apiVersion: argoproj.io/v1alpha1, kind: %s, spec: %s}"
                                        .formatted(kind, spec))
                                .problems())
                .singleElement()
                .asString()
                .contains("a.yaml:1:1: ", said, "argocd app manifests");
    }

    @Test
    void aResourceWithFieldsOfAnyTypeGivesAConfigurationOrAReason() {
        Random random = new Random(SEED);
        List<Value> resources =
                List.of(
                        value(flux(CHART + ", valuesFrom: [{kind: Secret, name: a}]")),
                        value(argo("parameters: [{name: a.b, value: c}], valueFiles: [a]")),
                        value(
                                argo("values: \"config:\\n  exporters: {a: b}\\n\"")
                                        .replace("valuesObject", "other")));
        for (int round = 0; round < 300; round++) {
            String text =
                    new String(
                            CanonicalYaml.write(damaged(resources.get(round % 3), random)), UTF_8);
            ReleaseFile file = ReleaseFile.of("a.yaml", text.getBytes(UTF_8));
            ReleaseFile.Result result = read(text);

            assertThat(result.sources().isEmpty() && result.problems().isEmpty())
                    .as("seed %d:%n%s", SEED, text)
                    .isEqualTo(file.isEmpty());
        }
    }

    private static Value damaged(Value value, Random random) {
        if (random.nextInt(15) == 0) {
            List<Value> others =
                    value("[null, '', 1, \"\\n\", '{', '$${', [], [a, [b]], {}, {a: b}]")
                            .elementsOrEmpty();
            return others.get(random.nextInt(others.size()));
        }
        if (value instanceof Value.Mapping(var entries)) {
            Map<String, Value> changed = new LinkedHashMap<>();
            entries.forEach((key, each) -> changed.put(key, damaged(each, random)));
            return new Value.Mapping(changed);
        }
        return value instanceof Value.Sequence(var elements)
                ? new Value.Sequence(elements.stream().map(each -> damaged(each, random)).toList())
                : value;
    }

    private static Value debug(Source source) {
        return source.original().at("exporters").at("debug");
    }

    private static Value value(String text) {
        return YamlReader.read(text, YamlLimits.defaults()).getFirst().toValue();
    }

    private static Source source(String text) {
        ReleaseFile.Result result = read(text);
        assertThat(result.problems()).isEmpty();
        assertThat(result.sources()).hasSize(1);
        return result.sources().getFirst();
    }

    private static ReleaseFile.Result read(String text) {
        return ReleaseFile.of("a.yaml", text.getBytes(UTF_8))
                .read(Optional.empty(), new KeptValues(List.of()));
    }
}
