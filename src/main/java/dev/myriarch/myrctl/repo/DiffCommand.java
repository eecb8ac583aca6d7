package dev.myriarch.myrctl.repo;

import dev.myriarch.delivery.rollout.graph.StepDiff;
import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.fleet.gitops.model.SampleAgent;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.DiffText;
import dev.myriarch.myrctl.cli.FormatOption;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.pipeline.DataDiffReport;
import dev.myriarch.myrctl.pipeline.EstimateReport;
import dev.myriarch.myrctl.pipeline.FleetTraffic;
import dev.myriarch.myrctl.pipeline.PipelineCaseFiles;
import dev.myriarch.myrctl.pipeline.SampleDirectories;
import dev.myriarch.myrctl.view.StageText;
import dev.myriarch.platform.gen.view.GitOpsPlanStageView;
import dev.myriarch.platform.gen.view.View;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What a change of the repository means for agents. */
@Command(
        name = "diff",
        description = {
            "Renders two directories or Git revisions for their sample agents and shows each"
                    + " distinct change once, with the agents it affects.",
            "With --data, shows what changes in the output of the pipeline tests instead.",
            "For samples saved by \"myrctl tap --save\", it also estimates the saving for the fleet, from the server's current rates.",
            "Exit codes: 0 no difference, 1 differs, 2 an invalid side, usage or other error."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class DiffCommand implements Callable<Integer> {
    private final CliContext cli;

    @Mixin private final PublicUrlOption publicUrl = new PublicUrlOption();
    @Mixin private final FormatOption outputFormat = new FormatOption();
    @Mixin private final DiffSides sides = new DiffSides();
    @Mixin private final PipelineOptions pipelines = new PipelineOptions();
    @Mixin private final FleetTraffic.Source traffic;

    @Option(
            names = "--data",
            description = "Runs the pipeline tests' input through both sides. Needs --collector.")
    private boolean data;

    @Option(
            names = "--sample",
            paramLabel = "NAME",
            description = "Only this sample agent. Repeatable.")
    private List<String> samples = new ArrayList<>();

    @Option(
            names = "--fleet",
            paramLabel = "NAME",
            description = "Only agents that are in this fleet before or after.")
    private @Nullable String fleet;

    @Option(
            names = "--components",
            paramLabel = "FILE",
            description = "Available collector components, for samples that don't list any.")
    private @Nullable Path components;

    @Option(names = "--stat", description = "Shows line counts only.")
    private boolean stat;

    @Option(names = "--full", description = DiffText.FULL_OPTION)
    private boolean isFull;

    @Option(
            names = "--exit-code",
            arity = "0..1",
            fallbackValue = "true",
            paramLabel = "true|false",
            description = "Whether a difference gives exit code 1 (default: true).")
    private boolean exitCode = true;

    public DiffCommand(CliContext cli, FleetTraffic.Source traffic) {
        this.cli = cli;
        this.traffic = traffic;
    }

    @Override
    public Integer call() {
        String form = outputFormat.choice(List.of("text", "json", "markdown"));
        Optional<ComponentSet> known =
                Optional.ofNullable(components).map(file -> ComponentFile.read(cli, file));
        Optional<PipelineRuns> runs = pipelines.runs(cli);
        if (data != runs.isPresent()) {
            throw CommandException.trouble(
                    data
                            ? "--data needs --collector PATH or --collector auto"
                            : "--collector needs --data");
        }
        DiffSides.Snapshots both = sides.read(cli, known);
        if (runs.isPresent()) {
            return printData(form, both, runs.get());
        }
        Snapshot before = publicUrl.applyTo(both.before(), cli);
        Snapshot after = publicUrl.applyTo(both.after(), cli);
        if (after.fleets().isEmpty() && !before.fleets().isEmpty()) {
            cli.err()
                    .println(
                            "every fleet is gone: a server waits until an administrator"
                                    + " confirms it");
        }
        FleetCounts counts = new FleetCounts();
        var masking = new SampleMasking(new OutputRedaction(before, after).redactor()::removeKnown);
        List<RenderingChange> changes = changes(before, after, known, counts, masking);
        if (changes.isEmpty() && counts.isEmpty() && !form.equals("json")) {
            cli.out().print(RenderingChange.nothingCompared(form.equals("markdown")));
            return 0;
        }
        // A part of the sample agents would give a wrong order.
        List<GitOpsPlanStageView> stages =
                samples.isEmpty() && fleet == null ? counts.stages(before, after) : List.of();
        List<String> summary =
                Stream.concat(counts.lines().stream(), StageText.planned(stages).stream()).toList();
        switch (form) {
            case "json" ->
                    cli.out()
                            .println(
                                    Json.write(
                                            value(
                                                    before, after, changes, counts, stages,
                                                    masking)));
            case "markdown" ->
                    cli.out().print(RenderingChange.markdown(changes, summary, masking, isFull));
            default -> {
                if (!stat) {
                    cli.out().print(RenderingChange.stepsText(changes, isFull));
                }
                cli.out().print(RenderingChange.text(changes, summary, stat, isFull));
            }
        }
        if (!form.equals("markdown")) {
            // Last, because the statements of one mask fill many screens.
            cli.out().flush();
            masking.lines().stream()
                    .filter(line -> form.equals("text") || line.startsWith("! "))
                    .forEach(cli.err()::println);
        }
        return changes.isEmpty() || !exitCode ? 0 : CommandException.NEGATIVE;
    }

    private int printData(String form, DiffSides.Snapshots both, PipelineRuns runs) {
        checkNames(PipelineRuns.samples(both.before(), both.after()), both.before(), both.after());
        Predicate<SampleAgent> wanted =
                sample ->
                        (samples.isEmpty() || samples.contains(sample.name()))
                                && Stream.of(both.before(), both.after())
                                        .anyMatch(side ->
                                                isInFleet(
                                                        SampleRendering.of(
                                                                side, sample, Optional.empty())));
        List<PipelineCaseFiles> files = SampleDirectories.tests(cli, both.folder());
        DataDiffReport report =
                new DataComparison(files, runs)
                        .run(
                                both,
                                wanted,
                                name -> samples.isEmpty() && (fleet == null || fleet.equals(name)));
        EstimateReport estimates = new SampleComparison(files, runs).run(both, wanted, traffic);
        switch (form) {
            case "json" -> {
                Map<String, Value> fields = new LinkedHashMap<>();
                fields.put("base", Value.of(both.before().revision()));
                fields.put("head", Value.of(both.after().revision()));
                fields.put("data", report.toValue());
                fields.put("notCovered", Value.ofTexts(report.notCovered()));
                fields.put("masking", report.masksToValue());
                if (!estimates.isEmpty()) {
                    fields.put("estimates", estimates.toValue());
                }
                cli.out().println(OutputText.json(new Value.Mapping(fields)));
            }
            case "markdown" -> cli.out().print(report.markdown(estimates.markdown()));
            default -> cli.out().print(report.text(stat) + estimates.text());
        }
        return report.differs() && exitCode ? CommandException.NEGATIVE : 0;
    }

    private boolean isInFleet(SampleRendering rendering) {
        return fleet == null || rendering.fleet().equals(Optional.of(fleet));
    }

    private List<RenderingChange> changes(
            Snapshot before,
            Snapshot after,
            Optional<ComponentSet> known,
            FleetCounts counts,
            SampleMasking masking) {
        // A changed sample counts as it is now; its former attributes say nothing of the change.
        Map<String, SampleAgent> all = PipelineRuns.samples(before, after);
        checkNames(all, before, after);
        OutputRedaction redaction = new OutputRedaction(before, after);
        Map<RenderingChange.Kind, List<String>> grouped = new LinkedHashMap<>();
        Map<RenderingChange.Kind, Optional<StepDiff>> steps = new HashMap<>();
        for (SampleAgent sample : all.values()) {
            if (!samples.isEmpty() && !samples.contains(sample.name())) {
                continue;
            }
            SampleRendering old = SampleRendering.of(before, sample, known);
            SampleRendering now = SampleRendering.of(after, sample, known);
            boolean wanted = isInFleet(old) || isInFleet(now);
            if (wanted) {
                counts.add(now.fleet().or(old::fleet), !old.text().equals(now.text()));
            }
            if (wanted && !old.text().equals(now.text())) {
                masking.add(old, now);
                var kind =
                        new RenderingChange.Kind(
                                old.fleet(), now.fleet(), redaction.hunks(old.text(), now.text()));
                steps.computeIfAbsent(kind, _ -> redaction.steps(old, now));
                grouped.computeIfAbsent(kind, _ -> new ArrayList<>()).add(sample.name());
            }
        }
        List<RenderingChange> changes = new ArrayList<>();
        grouped.forEach((kind, names) ->
                changes.add(
                        new RenderingChange(
                                kind, names, steps.getOrDefault(kind, Optional.empty()))));
        return changes;
    }

    private void checkNames(Map<String, SampleAgent> all, Snapshot before, Snapshot after) {
        for (String name : samples) {
            if (!all.containsKey(name)) {
                throw CommandException.trouble(
                        AgentOptions.notFound("sample agent", name, List.copyOf(all.keySet())));
            }
        }
        if (fleet != null && before.fleet(fleet).isEmpty() && after.fleet(fleet).isEmpty()) {
            throw CommandException.trouble(
                    AgentOptions.notFound(
                            "fleet",
                            fleet,
                            after.fleets().stream().map(each -> each.name()).toList()));
        }
    }

    private static Value value(
            Snapshot before,
            Snapshot after,
            List<RenderingChange> changes,
            FleetCounts counts,
            List<GitOpsPlanStageView> stages,
            SampleMasking masking) {
        Map<String, Value> fields = new LinkedHashMap<>();
        fields.put("formatVersion", Value.of("1.0"));
        fields.put("base", Value.of(before.revision()));
        fields.put("head", Value.of(after.revision()));
        fields.put(
                "changes",
                new Value.Sequence(changes.stream().<Value>map(RenderingChange::toValue).toList()));
        fields.put("fleets", counts.toValue());
        if (!stages.isEmpty()) {
            fields.put("stages", View.sequence(stages));
        }
        if (!masking.values().isEmpty()) {
            fields.put("maskingChanges", new Value.Sequence(masking.values()));
        }
        return new Value.Mapping(fields);
    }
}
