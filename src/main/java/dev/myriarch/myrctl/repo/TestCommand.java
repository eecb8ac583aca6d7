package dev.myriarch.myrctl.repo;

import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.fleet.gitops.model.SampleAgent;
import dev.myriarch.fleet.gitops.model.SamplePaths;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.FormatOption;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.pipeline.MaskFindings;
import dev.myriarch.myrctl.pipeline.PipelineCaseFiles;
import dev.myriarch.myrctl.pipeline.SampleDirectories;
import dev.myriarch.myrctl.report.Report;
import dev.myriarch.myrctl.report.ReportFormat;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Compares what the samples render with what is checked in, and runs the pipeline tests. */
@Command(
        name = "test",
        description = {
            "Compares each sample agent's configuration with samples/golden/<sample>.yaml,"
                    + " so reviewers can see how a change affects agents.",
            "With --collector, runs the pipeline tests in samples/tests on a real collector.",
            "Exit codes: 0 all equal, 1 differs, 2 usage or other error."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class TestCommand implements Callable<Integer> {
    private static final String MASKING = "masking";
    private static final String NOTHING_COMPARED = "nothing was compared: there is no sample agent";

    private final CliContext cli;

    @Mixin private final RepositoryOptions repository = new RepositoryOptions();
    @Mixin private final PublicUrlOption publicUrl = new PublicUrlOption();
    @Mixin private final FormatOption outputFormat = new FormatOption();
    @Mixin private final PipelineOptions pipelines = new PipelineOptions();

    @Option(
            names = "--update",
            description = "Rewrites the golden files and deletes those without a sample or test.")
    private boolean update;

    @Option(
            names = "--strict",
            description =
                    "Warnings fail, too: a pipeline test that cannot fail, or one that is not run.")
    private boolean strict;

    public TestCommand(CliContext cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() {
        boolean junit = outputFormat.choice(List.of("text", "junit")).equals("junit");
        Repository read = repository.read(cli);
        // Nothing is written of a part: the samples of the rest would lose their files.
        return update
                ? test(read, read.snapshot("test"), junit)
                : read.use(cli, "test", snapshot -> test(read, snapshot, junit));
    }

    private int test(Repository read, Snapshot snapshot, boolean junit) {
        Path root = repository.folder(cli);
        List<String> owners = SampleDirectories.owners(cli, root);
        Optional<PipelineRuns> runs = pipelines.runs(cli);
        List<Report.Case> cases = new ArrayList<>();
        Snapshot served = publicUrl.applyTo(snapshot, cli);
        Map<PipelineCaseFiles, PipelineCaseFiles.Listing> listings = new LinkedHashMap<>();
        owners.stream()
                .map(owner -> PipelineCaseFiles.of(cli, root, owner))
                .forEach(tests -> listings.put(tests, tests.list()));
        int count = listings.values().stream().mapToInt(each -> each.tests().size()).sum();
        for (String owner : owners) {
            GoldenDirectory golden = GoldenDirectory.of(cli.resolve(root), owner);
            // A repository can have pipeline tests without golden renderings.
            if (runs.isEmpty() || count == 0 || !golden.names().isEmpty()) {
                cases.addAll(compare(served, owner, golden));
            }
        }
        List<MaskFindings> masks = new ArrayList<>();
        runs.ifPresent(each ->
                listings.forEach((tests, listing) ->
                        cases.addAll(
                                new PipelineSuite(tests, each, update, strict)
                                        .run(listing, served, masks::add))));
        maskCase(masks).ifPresent(cases::add);
        if (runs.isPresent() && count == 0) {
            cli.err()
                    .println(
                            "there are no pipeline tests in "
                                    + cli.shown(root.resolve(SamplePaths.TESTS)));
        } else if (runs.isEmpty() && count > 0) {
            String notRun = "not run without --collector: " + Plural.of(count, "pipeline test");
            if (strict) {
                throw CommandException.trouble(notRun + "; --strict needs them to run");
            }
            cli.err().println(notRun);
        }
        if (cases.isEmpty() && strict) {
            throw CommandException.trouble(NOTHING_COMPARED + "; --strict needs one");
        }
        cases.replaceAll(new OutputRedaction(snapshot)::redact);
        Report report =
                new Report(
                        new Report.Source("test", read.folder(), read.revision()),
                        false,
                        List.of(),
                        cases);
        if (junit) {
            cli.out().print(ReportFormat.JUNIT.write(report));
        } else {
            print(cases);
        }
        return report.passed() ? 0 : CommandException.NEGATIVE;
    }

    /** The findings that belong to no single test. Skipped, so it neither passes nor fails. */
    private static Optional<Report.Case> maskCase(List<MaskFindings> masks) {
        return MaskFindings.ofProcessors(masks).stream()
                .map(each -> OutputText.plain(each.text()))
                .reduce((one, other) -> one + "\n" + other)
                .map(text -> new Report.Case(MASKING, MASKING, new Report.Outcome.Skipped(text)));
    }

    private List<Report.Case> compare(Snapshot snapshot, String owner, GoldenDirectory golden) {
        Optional<ComponentSet> components = repository.components(cli);
        Set<String> left = golden.names();
        // Below the root, such a directory may have objects, which --update must not delete.
        Set<String> objectFiles =
                snapshot.objects().stream()
                        .map(each -> each.meta().origin().file())
                        .collect(Collectors.toSet());
        left.removeIf(name -> objectFiles.contains(SamplePaths.golden(owner, name)));
        OutputRedaction redaction = new OutputRedaction(snapshot);
        List<Report.Case> cases = new ArrayList<>();
        for (SampleAgent sample :
                snapshot.samples().stream()
                        .filter(each -> SamplePaths.owner(each).equals(owner))
                        .sorted(Comparator.comparing(SampleAgent::name))
                        .toList()) {
            String rendered = SampleRendering.of(snapshot, sample, components).text();
            boolean known = left.remove(sample.name());
            Report.Outcome outcome =
                    known
                            ? compare(golden.read(sample.name()), rendered, redaction)
                            : new Report.Outcome.Failed(
                                    "has no golden file", "\"myrctl test --update\" writes it\n");
            cases.add(
                    new Report.Case(
                            "golden",
                            sample.name(),
                            updated(golden, sample.name(), rendered, outcome)));
        }
        for (String name : left) {
            cases.add(new Report.Case("golden", name, orphan(golden, name)));
        }
        return cases;
    }

    private static Report.Outcome compare(
            String expected, String rendered, OutputRedaction redaction) {
        if (expected.equals(rendered)) {
            return new Report.Outcome.Passed("");
        }
        String hunks = redaction.hunks(expected, rendered);
        return new Report.Outcome.Failed(
                "differs from its golden file", hunks.isEmpty() ? "only in line endings\n" : hunks);
    }

    private Report.Outcome updated(
            GoldenDirectory golden, String name, String rendered, Report.Outcome outcome) {
        if (!update || outcome instanceof Report.Outcome.Passed) {
            return outcome;
        }
        golden.write(name, rendered);
        return new Report.Outcome.Passed("written\n");
    }

    private Report.Outcome orphan(GoldenDirectory golden, String name) {
        if (update) {
            golden.delete(name);
            return new Report.Outcome.Passed("deleted\n");
        }
        return new Report.Outcome.Failed(
                "has a golden file, but there is no such sample",
                "\"myrctl test --update\" deletes it\n");
    }

    private static String prefixed(String name, String text) {
        return text.lines().map(line -> name + ": " + line + "\n").collect(Collectors.joining());
    }

    private void print(List<Report.Case> cases) {
        if (cases.isEmpty()) {
            cli.out().println(NOTHING_COMPARED);
            return;
        }
        long failed = 0;
        long skipped = 0;
        for (Report.Case each : cases) {
            String name = OutputText.plain(each.name());
            String text =
                    switch (each.outcome()) {
                        case Report.Outcome.Passed(String remarks) -> prefixed(name, remarks);
                        case Report.Outcome.Failed(String summary, String details) -> {
                            failed++;
                            yield name + " " + summary + "\n" + details;
                        }
                        case Report.Outcome.Skipped(String reason) -> {
                            skipped += each.group().equals(MASKING) ? 0 : 1;
                            yield prefixed(name, reason);
                        }
                    };
            cli.out().print(text);
        }
        long judged =
                cases.stream()
                        .filter(each -> !(each.outcome() instanceof Report.Outcome.Skipped))
                        .count();
        cli.out()
                .println(
                        judged == 0 && skipped > 0
                                ? "nothing was compared: %s skipped"
                                        .formatted(Plural.of(skipped, "test"))
                                : "%d of %d as expected".formatted(judged - failed, judged));
    }
}
