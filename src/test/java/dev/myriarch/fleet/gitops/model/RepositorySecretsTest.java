package dev.myriarch.fleet.gitops.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.TestRepository;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RepositorySecretsTest {
    private static final String VALUE = "Blue-Kettle-71";

    private static TestRepository repository(String key, String template) {
        return TestRepository.empty()
                .object(
                        "Blueprint",
                        "base",
                        """
                        parameters:
                          - {name: p, type: string, default: %1$s}
                          - {name: q, type: string, default: other, pattern: '[a-z]+'}
                          - {name: m, type: map, default: {a: %1$s-in-map, b: Green-Kettle-72}}
                        config:
                          receivers: {nop: {%2$s: %3$s}}
                          exporters: {nop: {}}
                          service: {pipelines: {logs: {receivers: [nop], exporters: [nop]}}}
                        """
                                .formatted(VALUE, key, Json.write(Value.of(template))));
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " => ",
            quoteCharacter = '`',
            textBlock =
                    """
                    password => [[ .params.p ]] => Blue-Kettle-71
                    password => [[ param "p" | trim ]] => Blue-Kettle-71
                    password => [[ with .params.p ]][[ . ]][[ end ]] => Blue-Kettle-71
                    password => [[ $x := .params.p ]][[ $x ]] => Blue-Kettle-71
                    password => [[ .params.q | default "Red-Kettle-73" ]] => Red-Kettle-73
                    password => [[ if eq .params.p "a" ]]Red-Kettle-73[[ else ]]${env:P}[[ end ]] => Red-Kettle-73
                    password => [[ .params.m.b ]] => Green-Kettle-72
                    password => [[ index .params.m .params.p ]] => Blue-Kettle-71-in-map,Green-Kettle-72
                    password => ${env:P:-[[ .params.p ]]} => Blue-Kettle-71
                    authorization => Bearer [[ .params.p ]] => Blue-Kettle-71
                    url => db://[[ .params.m.a ]]:[[ .params.m.b ]]@[[ .params.p ]]/db => Green-Kettle-72
                    url => [[ printf "db://me:%s@%s" .params.m.b .params.p ]] => Green-Kettle-72
                    password => ${file:/run/secrets/[[ .params.p ]]} => ``
                    password => [[ printf "${env:%s_PASSWORD}" .params.p ]] => ``
                    endpoint => https://[[ .params.p ]]/[[ .params.m.b ]] => ``
                    headers => [[ .params.m ]] => ``
                    """)
    void aValueIsSecretIfATemplatePrintsItIntoASecretSetting(
            String key, String template, String secrets) {
        assertThat(
                        String.join(
                                ",",
                                repository(key, template)
                                        .snapshot()
                                        .secrets()
                                        .known()
                                        .reveal()
                                        .stream()
                                        .sorted()
                                        .toList()))
                .isEqualTo(secrets);
    }

    @Test
    void aShortSecretIsRedactedWhereItIsDeclaredAndInItsValidationError() {
        TestRepository repository =
                repository("password", "[[ .params.q ]]")
                        .object(
                                "Fleet",
                                "f",
                                "{blueprint: base, selector: {}, parameters: {q: pin4}}");

        assertThat(repository.issues().stream().map(Issue::message))
                .anyMatch(message -> message.contains("which [REDACTED] does not"))
                .noneMatch(message -> message.contains("pin4"));
        RepositorySecrets secrets = repository("password", "[[ .params.q ]]").snapshot().secrets();
        assertThat(secrets.redactParameter("base", "q", Value.of("other")))
                .isEqualTo(Value.of("[REDACTED]"));
        assertThat(secrets.known().removeFrom("the other one")).isEqualTo("the other one");
    }

    @Test
    void aLongSecretIsRemovedFromAMessageThatQuotesItsStart() {
        String secret = VALUE.repeat(4);
        RepositorySecrets secrets = repository("password", secret).snapshot().secrets();

        assertThat(secrets.known().removeFrom("not " + Quote.of(secret)))
                .isEqualTo("not \"[REDACTED]\"");
    }

    @Test
    void aValidationErrorHasNoStartOfASecret() {
        TestRepository repository =
                repository("authorization", "[[ .params.q ]]")
                        .object(
                                "Fleet",
                                "f",
                                "{blueprint: base, selector: {}, parameters: {q: Bearer %s}}"
                                        .formatted(VALUE.repeat(4)));

        assertThat(repository.issues().stream().map(Issue::message))
                .anyMatch(message -> message.contains("Bearer [REDACTED]"))
                .noneMatch(message -> message.contains("Kettle"));
    }

    @Test
    void secretLabelsAreReportedAndStoredRedactedUnlessAWaveSelectsByThem() {
        TestRepository repository =
                repository("password", "[[ attrOr \"labels.pin\" \"\" ]]")
                        .object(
                                "Inventory",
                                "hosts",
                                """
                                entries:
                                  - match: {host.name: a}
                                    labels: {site: north, pin: "4711", dsn: "db://me:abc@host", secret: high}
                                """)
                        .object(
                                "Fleet",
                                "f",
                                "{blueprint: base, selector: {matchAttributes: {labels.secret: high}}}");
        Snapshot snapshot = repository.snapshot();

        assertThat(
                        snapshot.secrets()
                                .redactStoredLabels(
                                        snapshot.inventory(Map.of("host.name", "a")).labels()))
                .isEqualTo(
                        Map.of(
                                "site",
                                "north",
                                "pin",
                                "[REDACTED]",
                                "dsn",
                                "db://[REDACTED]@host",
                                "secret",
                                "high"));
        assertThat(
                        repository.issues().stream()
                                .filter(issue -> issue.code().equals("plaintext_secret")))
                .extracting(issue -> issue.message().split(" holds", -1)[0])
                .containsExactlyInAnyOrder("label dsn", "label pin");
    }

    @ParameterizedTest
    @CsvSource({
        "public_key, 3f9a1c7e5b2d8f4a60c1",
        "partition_key, 3f9a1c7e5b2d8f4a60c1",
        "ingest_key, [REDACTED]"
    })
    void aLabelThatIsALookupKeyIsStoredAsItIs(String name, String stored) {
        RepositorySecrets secrets = repository("endpoint", "host").snapshot().secrets();

        assertThat(secrets.redactStoredLabels(Map.of(name, "3f9a1c7e5b2d8f4a60c1")))
                .containsEntry(name, stored);
    }

    @Test
    void aSecretThatIsAlsoTheNameOfAFleetIsNotRemovedEverywhere() {
        assertThat(
                        repository("password", "stores-2026")
                                .object("Fleet", "stores-2026", "{blueprint: base, selector: {}}")
                                .snapshot()
                                .secrets()
                                .known()
                                .reveal())
                .isEmpty();
    }
}
