package dev.myriarch.fleet.gitops.validate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.gitops.model.Declaration;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.testing.TestRepository;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ChangeCheckTest {
    private static final String FLEET =
            "selector: {matchAttributes: {os.type: linux}}\nblueprint: b";
    private static final TestRepository BASE =
            TestRepository.empty()
                    .blueprint(
                            "b", TestRepository.MINIMAL_CONFIG + "processors: {filter/debug: {}}")
                    .object("Fleet", "web", FLEET);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    processor: filter/debgu, factor: 0.5 | WARNING | did you mean filter/debug?
                    exporter: filter/debug, effect: new | WARNING | have no exporter
                    processor: filter/debug, factor: 0 | ERROR | write effect: removed
                    processor: filter/debug, factor: -0.5 | ERROR | from 0.0001 to 1000
                    processor: filter/debug, factor: 1001 | ERROR | from 0.0001 to 1000
                    processor: filter/debug, factor: 40% | ERROR | a number
                    processor: filter/debug, factor: .nan | ERROR | number
                    processor: filter/debug | ERROR | exactly one of factor
                    processor: filter/debug, factor: 2, effect: new | ERROR | exactly one of factor
                    processor: filter/debug, effect: localSink | ERROR | only for exporters
                    exporter: nop, effect: masksLess | ERROR | only for the logs of
                    processor: filter/debug, signal: traces, effect: changesTime | ERROR | only for the logs of
                    processor: filter/debug, between: [1, 0.4] | ERROR | a lower and a higher
                    processor: filter/debug, between: [0, 1] | ERROR | a lower and a higher
                    processor: filter/debug, between: [0.4] | ERROR | a lower and a higher
                    processor: filter/debug, between: [0.4, a, 1] | ERROR | a number
                    processor: filter/debug, between: [0.4, 1], effect: fewer | ERROR | exactly one of factor
                    processor: filter/debug, effect: new, mayBeIdle: true | ERROR | only for a receiver
                    processor: a b, factor: 2 | ERROR | one component
                    receiver: nop, exporter: nop, factor: 2 | ERROR | exactly one
                    receiver: gone, effect: new | ERROR | contradicts
                    receiver: gone, signal: logs, effect: removed | ERROR | repeats
                    """)
    void reportsAWrongEntryWithItsFileAndLine(
            String entry, Issue.Severity severity, String message) {
        assertThat(
                        BASE.object(
                                        "Change",
                                        "c",
                                        "fleets: [web]\nexpect:\n- {receiver: gone, effect: removed}\n- {%s}"
                                                .formatted(entry))
                                .issues())
                .singleElement()
                .satisfies(issue -> {
                    assertThat(issue.message()).contains(message);
                    assertThat(issue.severity()).isEqualTo(severity);
                    assertThat(issue.file() + ":" + issue.line()).isEqualTo("Change-c.yaml:9");
                });
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "dropped: 29 | true",
                "dropped: 30 | false",
                "dropped: 30, all: true | true",
                "dropped: 31, all: true | false"
            })
    void theAuthorMustConfirmAServiceThatLosesEverything(String row, boolean isValid) {
        String spec =
                "fleets: [web]\nexpect: [{processor: filter/debug, effect: fewer}]\ndrops: [{service: cart, of: 30, %s}]"
                        .formatted(row);
        assertThat(BASE.object("Change", "c", spec).issues()).hasSize(isValid ? 0 : 1);
    }

    @Test
    void acceptsAnyIdWhereATemplateNamesComponents() {
        assertThat(
                        TestRepository.empty()
                                .blueprint(
                                        "b",
                                        TestRepository.MINIMAL_CONFIG
                                                + "processors: {'filter/[[ 1 ]]': {}}")
                                .object("Fleet", "web", FLEET)
                                .object(
                                        "Change",
                                        "c",
                                        "fleets: [web]\nexpect: [{processor: filter/1, factor: 2}]")
                                .issues())
                .isEmpty();
    }

    @Test
    void limitsTheEntriesOfAChangeAndOfAFleet() {
        TestRepository full = BASE;
        for (int number = 0; number < 10; number++) {
            full = full.object("Change", "c" + number, removals(100));
        }

        assertThat(full.issues()).isEmpty();
        assertThat(full.object("Change", "more", removals(1)).issues())
                .singleElement()
                .extracting(Issue::message)
                .asString()
                .contains("more than 1000");
        assertThat(BASE.object("Change", "c", removals(101)).issues())
                .singleElement()
                .extracting(Issue::message)
                .asString()
                .contains("from 1 to 100");
    }

    private static String removals(int count) {
        return IntStream.range(0, count)
                .mapToObj("- {receiver: r%d, effect: removed}\n"::formatted)
                .collect(Collectors.joining("", "fleets: [web]\nexpect:\n", ""));
    }

    @ParameterizedTest
    @CsvSource({
        "a-web,''",
        "a-deleted,declaration_unmatched",
        "web,boundary_violation",
        "b-future,boundary_violation"
    })
    void aTeamDeclaresOnlyForItsOwnFleets(String fleet, String code) {
        TestRepository repository =
                BASE.object("Boundary", "a", "directory: a\nagents: {}\nfleets: [a-*]")
                        .file(
                                "a/all.yaml",
                                """
                                apiVersion: myriarch.dev/v1alpha1
                                kind: Fleet
                                metadata: {name: a-web}
                                spec: {selector: {matchAttributes: {team: a}}, blueprint: b}
                                ---
                                apiVersion: myriarch.dev/v1alpha1
                                kind: Change
                                metadata: {name: c}
                                spec: {fleets: [%s], expect: [{receiver: nop, factor: 2}]}
                                """
                                        .formatted(fleet));

        assertThat(repository.issues().stream().findFirst().map(Issue::code).orElse(""))
                .isEqualTo(code);
    }

    @Test
    void fleetsThatShareABlueprintGetOnlyTheirOwnDeclarations() {
        Snapshot snapshot =
                BASE.object("Fleet", "shop", FLEET).object("Change", "c", removals(2)).snapshot();

        assertThat(snapshot.declarations("web"))
                .extracting(Declaration::location)
                .containsExactly("Change-c.yaml:8", "Change-c.yaml:9");
        assertThat(snapshot.declarations("shop")).isEmpty();
    }
}
