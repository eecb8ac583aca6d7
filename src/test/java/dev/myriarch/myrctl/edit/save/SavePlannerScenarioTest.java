package dev.myriarch.myrctl.edit.save;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.delivery.edit.draft.DraftFixture;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.myrctl.collector.CollectorProgram;
import dev.myriarch.myrctl.pipeline.IsolationRules;
import dev.myriarch.myrctl.pipeline.MaskFindings;
import dev.myriarch.myrctl.pipeline.MaskedValues;
import dev.myriarch.myrctl.pipeline.PipelineCase;
import dev.myriarch.myrctl.pipeline.PipelineOutput;
import dev.myriarch.myrctl.pipeline.PipelineRunner;
import dev.myriarch.myrctl.pipeline.Replay;
import dev.myriarch.myrctl.pipeline.Replayer;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Saves with a real collector, and runs the saved test as a pull request's checks do. */
final class SavePlannerScenarioTest {
    private static final String SECRET = "Zq81xLm0Pw7vTr";

    private static CollectorProgram collector() {
        Optional<Path> peers = Supervisor.folder();
        Skip.unless(
                peers.isPresent(),
                SavePlannerScenarioTest.class,
                "no real collector; build one with scripts/tools/peers and name it in MYRIARCH_TEST_PEERS");
        return CollectorProgram.at(
                peers.orElseThrow().resolve(Supervisor.COLLECTOR),
                new CollectorProgram.Settings(Duration.ofMinutes(2), Optional.empty()));
    }

    private record Runs(
            CollectorProgram collector,
            int records,
            Function<List<String>, PipelineCase.Input> input)
            implements SampleRuns {
        private static final PipelineRunner RUNNER =
                new PipelineRunner(new IsolationRules(Set.of()));

        @Override
        public SampleFindings findings(Value before, SecretRedactor redactor) {
            return new SampleFindings(
                    List.of(), MaskedValues.of(), MaskFindings.NONE, Optional.empty());
        }

        ReviewSamples alone() {
            return new ReviewSamples(
                    List.of(new ReviewSamples.Sample("lines", () -> this)), Optional.of(this));
        }

        @Override
        public List<String> volume(Value before) {
            return List.of();
        }

        @Override
        public Replay replay(Value config) {
            return new Replayer(RUNNER).run(collector, config, config, examples(records));
        }

        @Override
        public Set<String> passed() {
            return Set.of();
        }

        @Override
        public List<PipelineCase.Input> inputs() {
            return examples(records).inputs();
        }

        @Override
        public PipelineCase examples(int max) {
            List<String> lines =
                    IntStream.range(0, max)
                            .mapToObj(index ->
                                    "{\"level\":\"%s\",\"path\":\"%s\",\"email\":\"ada@example.com\",\"password\":\"%s\"}"
                                            .formatted(
                                                    index % 2 == 0 ? "debug" : "info",
                                                    index % 5 == 0 ? "/health" : "/cart",
                                                    SECRET))
                            .toList();
            return new PipelineCase(
                    new PipelineCase.Setup("", Map.of(), Map.of(), Set.of(), Duration.ZERO, "UTC"),
                    List.of(input.apply(lines)),
                    List.of(),
                    List.of(),
                    List.of());
        }

        @Override
        public PipelineOutput run(Value config, PipelineCase test) {
            return RUNNER.run(collector, config, test);
        }
    }

    private static PipelineCase.Input tapped(List<String> lines) {
        String records =
                lines.stream()
                        .map(each -> "{body: {stringValue: '%s'}}".formatted(each))
                        .collect(Collectors.joining(", "));
        return new PipelineCase.Input.Tapped(
                "logs",
                false,
                "web-1",
                Map.of(),
                Optional.of(5.0),
                List.of(
                        DraftFixture.yaml(
                                "{resourceLogs: [{scopeLogs: [{logRecords: [%s]}]}]}"
                                        .formatted(records))));
    }

    /** Returns the text of all saved files. */
    private static String saveAndTest(DraftFixture edit, Runs runs, String directory) {
        SavePlan plan =
                new SavePlanner(edit.cli, edit.root)
                        .plan(edit.draft, runs.alone(), DraftFixture.yaml("{test: true}"));
        new DraftSaver(edit.cli, edit.root).save(plan, Value.ofTexts(Map.of("id", plan.id())));
        assertThat(plan.files()).allMatch(each -> each.path().startsWith(directory));
        CommandRun test = test(edit, runs);
        assertThat(test.exitCode()).as(test.transcript()).isZero();
        return plan.files().stream()
                .map(each -> new String(each.content(), StandardCharsets.UTF_8))
                .collect(Collectors.joining());
    }

    private static CommandRun test(DraftFixture edit, Runs runs) {
        return CommandRun.in(
                edit.root,
                "test",
                ".",
                "--strict",
                "--collector",
                runs.collector().file().toString());
    }

    @Test
    void declaresEachFilterForAllStagesAndWritesATestThatNoticesALostMask(@TempDir Path folder)
            throws IOException {
        var runs = new Runs(collector(), 100, SavePlannerScenarioTest::tapped);
        DraftFixture edit = DraftFixture.teams(folder);
        // This filter drops nothing until the parser gives it severities.
        edit.add("drop-debug-logs", "");
        edit.flush();
        edit.add("parse-json", "");
        edit.add("drop-logs-by-field", "field: path, value: /health");
        edit.add("mask-field", "field: email");

        assertThat(saveAndTest(edit, runs, "teams/web/"))
                .contains(
                        "fleets: [web-production, web-staging]",
                        "{processor: filter/drop-debug-logs, signal: logs, between: [0.25, 1]}",
                        "{processor: filter/drop-logs-by-field, signal: logs, between: [0.4, 1]}",
                        "dropped: 60, of: 100}",
                        "count: 5")
                .doesNotContain(SECRET);
        assertThat(CommandRun.in(edit.root, "validate", "--strict", ".").exitCode()).isZero();

        assertThat(edit.printed.toString()).contains("ran only through the fleet web-production");

        edit.open("web-production");
        edit.remove("transform/mask-field");
        edit.flush();
        assertThat(test(edit, runs).out()).containsPattern("\\+ +email: ada@example.com");
    }

    @Test
    void savesATotalLossOnlyAfterTheUserNamesItsSource(@TempDir Path folder) {
        ReviewSamples runs = new Runs(collector(), 20, SavePlannerScenarioTest::tapped).alone();
        DraftFixture edit = DraftFixture.starter(folder);
        edit.add("drop-logs-by-text", "text: level");
        var planner = new SavePlanner(edit.cli, edit.root);
        var saver = new DraftSaver(edit.cli, edit.root);

        SavePlan unasked = planner.plan(edit.draft, runs, Value.emptyMapping());
        assertThatThrownBy(() -> saver.save(unasked, Value.ofTexts(Map.of("id", unasked.id()))))
                .hasMessageContaining("loses everything: 20 of 20");

        Value name = unasked.toValue().at("drops").elementsOrEmpty().getFirst().at("name");
        SavePlan named =
                planner.plan(
                        edit.draft,
                        runs,
                        DraftFixture.yaml("{dropsAll: [%s]}".formatted(Json.write(name))));
        saver.save(named, Value.ofTexts(Map.of("id", named.id())));
        assertThat(Json.write(named.toValue())).contains("dropped: 20, of: 20, all: true}");
        assertThat(CommandRun.in(edit.root, "validate", ".").exitCode()).isZero();
    }

    @Test
    void aFewLinesGiveARepeatableTestButNoFactor(@TempDir Path folder) {
        var runs =
                new Runs(
                        collector(),
                        15,
                        lines ->
                                new PipelineCase.Input.Lines(
                                        "file_log/log-files",
                                        String.join("\n", lines) + "\n",
                                        Optional.empty()));
        DraftFixture edit = DraftFixture.starter(folder);
        edit.add("log-files", "include: /var/log/shop/*.log");
        edit.add("parse-json", "");
        edit.add("sample-logs", "where: path=/cart");

        assertThat(saveAndTest(edit, runs, ""))
                .contains("effect: new, mayBeIdle: true", "count: 12", "skipProcessors")
                .doesNotContain(SECRET, "factor:");
        assertThat(edit.printed.toString())
                .contains(
                        "filter/sample-logs in linux-hosts: 0.1 to 1",
                        "the golden file records email addresses (12 records), redacted secrets that no step masks (12 records)");
    }
}
