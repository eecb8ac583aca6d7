package dev.myriarch.myrctl.fix;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import dev.myriarch.fleet.gitops.parse.RepositoryParser;
import dev.myriarch.myrctl.fix.CatalogueUpdate.Candidate;
import dev.myriarch.myrctl.fix.CatalogueUpdate.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The repository is the starter of release 03ced3f2, with every entry but persistent-queue added.
 * That of 0b1249cf has the entries that changed. The tests update them to a catalogue in which
 * every entry has one more option.
 */
final class CatalogueUpdateTest {
    private static final Path RELEASED =
            Path.of("src/test/resources/dev/myriarch/myrctl/fix/added-by-03ced3f2");
    private static final Path WITH_ARGUMENTS = RELEASED.resolveSibling("added-by-0b1249cf");

    @Test
    void updatesEveryUneditedFragment() throws IOException {
        assertThat(updatedEntries(files(RELEASED, text -> text)))
                .as("45 entries, two limited steps, and five in a blueprint without host.name")
                .hasSize(52);
    }

    @Test
    void updatesMasksCountsAndDestinationsWithArguments() throws IOException {
        assertThat(updatedEntries(files(WITH_ARGUMENTS, text -> text)))
                .as("the changed entries, a second mask, and two destinations with conditions")
                .hasSize(42);
    }

    @Test
    void keepsADestinationWhosePipelineWasEdited() throws IOException {
        List<RepositoryFile> files =
                files(WITH_ARGUMENTS, text -> text.replace(" timeout: 0s", " timeout: 1s"));

        assertThat(plan("errors", files)).isNotInstanceOf(Outcome.Updated.class);
    }

    private static List<String> updatedEntries(List<RepositoryFile> files) {
        Snapshot snapshot = snapshot(files);
        List<String> updated = new ArrayList<>();

        for (Candidate candidate : CatalogueUpdate.candidates(snapshot)) {
            Outcome outcome =
                    CatalogueUpdate.plan(snapshot, files, candidate, CatalogueUpdateTest::later);
            assertThat(outcome).as(candidate.subject()).isNotInstanceOf(Outcome.Kept.class);
            if (outcome instanceof Outcome.Updated update) {
                updated.add(update.entry());
            }
        }
        return updated;
    }

    @Test
    void keepsTheFieldTheSourceAndTheConditionOfAStep() throws IOException {
        Outcome outcome = plan("card", text -> text);

        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Outcome.Updated.class,
                        update ->
                                assertThat(new String(update.file().content(), UTF_8))
                                        .contains("card.later", "card.source")
                                        .containsOnlyOnce("(field \"payment.card\"")
                                        .contains(
                                                "log.body[\"payment\"][\"card\"]",
                                                "== \"shop \\u0028eu\\u0029\""));
    }

    @Test
    void repairsTheLevelsAndTheDepthOfAParser() throws IOException {
        assertThat(plan("parse-json", text -> text))
                .isInstanceOfSatisfying(
                        Outcome.Updated.class,
                        update ->
                                assertThat(new String(update.file().content(), UTF_8))
                                        .contains("|alert|emerg|", "[\"brackets\"]"));
    }

    @Test
    void recognizesAStepThatFoundNoKeyWithDotsInAPath() throws IOException {
        Outcome outcome =
                plan(
                        "delete-field",
                        text ->
                                text.replace("request.headers", "a.request.headers")
                                        .replaceAll(
                                                "(log\\.\\w+)\\[\"request\"]",
                                                "$1[\"a\"][\"request\"]")
                                        .replaceAll(
                                                "(IsMap\\(log\\.\\w+\\[\"a\"])\\[", "$1) and $1["));

        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Outcome.Updated.class,
                        update ->
                                assertThat(new String(update.file().content(), UTF_8))
                                        .contains("[\"a.request\"][\"headers\"]"));
    }

    @Test
    void keepsAStepWhoseStatementsOrCommentWereEdited() throws IOException {
        assertThat(plan("card", text -> text.replace("[\"payment.card\"]", "[\"payment.pan\"]")))
                .isInstanceOf(Outcome.Kept.class);
        assertThat(plan("card", text -> text.replace("(field \"payment.card\"", "(field \"pan\"")))
                .isInstanceOf(Outcome.Kept.class);
    }

    private static Outcome plan(String name, UnaryOperator<String> edit) throws IOException {
        return plan(name, files(RELEASED, edit));
    }

    private static Outcome plan(String name, List<RepositoryFile> files) {
        return CatalogueUpdate.plan(
                snapshot(files),
                files,
                new Candidate("linux-host", new InstanceName(name)),
                CatalogueUpdateTest::later);
    }

    private static CatalogueEntry later(String name) {
        CatalogueEntry entry = Catalogue.bundled().entry(name);
        CatalogueEntry.Configuration now = entry.configuration();
        List<CatalogueEntry.Option> options = new ArrayList<>(now.options());
        options.add(
                new CatalogueEntry.Option(
                        "later", "true", "service: {telemetry: {logs: {level: info}}}\n"));
        return new CatalogueEntry(
                entry.name(),
                entry.category(),
                entry.description(),
                entry.tested(),
                entry.signals(),
                entry.parameters(),
                new CatalogueEntry.Configuration(
                        now.main(),
                        options,
                        now.exporterConfig(),
                        now.metricProcessors(),
                        now.state(),
                        now.hostName(),
                        now.chart()),
                entry.step());
    }

    private static Snapshot snapshot(List<RepositoryFile> files) {
        return new Snapshot("test", RepositoryParser.parse(files, TimeBudget.UNLIMITED).objects());
    }

    private static List<RepositoryFile> files(Path directory, UnaryOperator<String> edit)
            throws IOException {
        List<RepositoryFile> files = new ArrayList<>();
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path file : paths.filter(Files::isRegularFile).sorted().toList()) {
                files.add(
                        new RepositoryFile(
                                directory.relativize(file).toString().replace('\\', '/'),
                                edit.apply(Files.readString(file)).getBytes(UTF_8)));
            }
        }
        return files;
    }
}
