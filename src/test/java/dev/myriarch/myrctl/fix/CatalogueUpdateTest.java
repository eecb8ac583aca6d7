package dev.myriarch.myrctl.fix;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import dev.myriarch.fleet.gitops.parse.RepositoryParser;
import dev.myriarch.myrctl.fix.CatalogueUpdate.Candidate;
import dev.myriarch.myrctl.fix.CatalogueUpdate.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/**
 * Updates the steps that release 0.7.0 has pasted to a catalogue in which every entry has one more
 * option.
 */
final class CatalogueUpdateTest {
    @Test
    void updatesEveryUneditedFragment() {
        assertThat(updatedEntries(PastedRepository.of("steps").files()))
                .containsExactly(
                        "join-multiline",
                        "parse-json",
                        "parse-timestamp",
                        "delete-field",
                        "mask-field",
                        "mask",
                        "sample-traces",
                        "kubernetes-attributes");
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
    void keepsTheFieldTheSourceAndTheConditionOfAStep() {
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
                                                "== \"shop\\u0028eu\\u0029\""));
    }

    @Test
    void keepsAStepWhoseStatementsOrCommentWereEdited() {
        assertThat(plan("card", text -> text.replace("[\"payment.card\"]", "[\"payment.pan\"]")))
                .isInstanceOf(Outcome.Kept.class);
        assertThat(plan("card", text -> text.replace("(field \"payment.card\"", "(field \"pan\"")))
                .isInstanceOf(Outcome.Kept.class);
    }

    private static Outcome plan(String name, UnaryOperator<String> edit) {
        return plan(name, PastedRepository.of("steps").map(edit).files());
    }

    private static Outcome plan(String name, List<RepositoryFile> files) {
        return CatalogueUpdate.plan(
                snapshot(files), files, new Candidate("plain", name), CatalogueUpdateTest::later);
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
}
