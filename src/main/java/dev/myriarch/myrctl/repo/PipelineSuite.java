package dev.myriarch.myrctl.repo;

import dev.myriarch.fleet.gitops.model.SampleAgent;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.diff.LineDiff;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.collector.ParallelRuns;
import dev.myriarch.myrctl.pipeline.Expectation;
import dev.myriarch.myrctl.pipeline.MaskFindings;
import dev.myriarch.myrctl.pipeline.PipelineCase;
import dev.myriarch.myrctl.pipeline.PipelineCaseFiles;
import dev.myriarch.myrctl.pipeline.PipelineException;
import dev.myriarch.myrctl.pipeline.PipelineOutput;
import dev.myriarch.myrctl.pipeline.Replay;
import dev.myriarch.myrctl.pipeline.ReplayFinding;
import dev.myriarch.myrctl.pipeline.Replayer;
import dev.myriarch.myrctl.report.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the pipeline tests of one directory and judges them.
 *
 * @param update whether golden files are rewritten instead of compared
 * @param strict whether warnings fail
 */
record PipelineSuite(PipelineCaseFiles files, PipelineRuns runs, boolean update, boolean strict) {
    private static final String GROUP = "pipelines";

    /**
     * @param remarks lines that fail no test, because a copy of a masked value can be intended
     */
    private record MaskCheck(MaskFindings findings, List<String> remarks) {}

    /**
     * @param masks gets the findings of each test, since a mask has to match in only one
     */
    List<Report.Case> run(
            PipelineCaseFiles.Listing listing, Snapshot snapshot, Consumer<MaskFindings> masks) {
        Map<String, String> tests = listing.tests();
        Map<String, SampleAgent> samples = PipelineRuns.samples(snapshot);
        List<PipelineRuns.Run> results =
                ParallelRuns.all(
                        tests.values().stream()
                                .map(file ->
                                        runs.prepare(() -> files.read(file), snapshot, samples))
                                .toList());
        SecretRedactor redactor = new OutputRedaction(snapshot).redactor();
        List<MaskCheck> checks =
                ParallelRuns.all(
                        results.stream()
                                .<Supplier<MaskCheck>>map(each -> () -> checkMasks(each, redactor))
                                .toList());
        checks.forEach(each -> masks.accept(each.findings()));
        // By directory, the golden files that no test has claimed yet.
        Map<String, Set<String>> unused = new TreeMap<>();
        Stream.concat(Stream.of(""), tests.keySet().stream())
                .map(PipelineCaseFiles::goldenDirectory)
                .forEach(each -> unused.computeIfAbsent(each, _ -> golden(each).names()));
        List<Report.Case> cases = new ArrayList<>();
        for (String name : tests.keySet()) {
            PipelineRuns.Run result = results.get(cases.size());
            boolean wantsGolden =
                    !(result instanceof PipelineRuns.Run.Done done)
                            || done.test().expectations().stream().anyMatch(Expectation::golden);
            boolean hasGolden =
                    wantsGolden
                            && Objects.requireNonNull(
                                            unused.get(PipelineCaseFiles.goldenDirectory(name)))
                                    .remove(PipelineCaseFiles.baseName(name));
            Report.Outcome outcome =
                    switch (result) {
                        case PipelineRuns.Run.NotRun(String reason) ->
                                new Report.Outcome.Failed("was not run", printable(reason));
                        case PipelineRuns.Run.Done done ->
                                judge(name, done, hasGolden, checks.get(cases.size()));
                    };
            cases.add(new Report.Case(GROUP, name, outcome));
        }
        // A file that was not run may be a test with a typo, which still needs its golden file.
        for (String file : listing.skipped().keySet()) {
            String name = file.replaceFirst("(?i)\\.ya?ml$", "");
            Optional.ofNullable(unused.get(PipelineCaseFiles.goldenDirectory(name)))
                    .ifPresent(names -> names.remove(PipelineCaseFiles.baseName(name)));
        }
        unused.forEach(
                (directory, names) -> names.forEach(name -> cases.add(unused(directory, name))));
        listing.skipped().forEach((name, reason) -> cases.add(skipped(name, reason)));
        return cases.stream()
                .map(each -> new Report.Case(GROUP, files.qualified(each.name()), each.outcome()))
                .toList();
    }

    /** Checks the masks in a separate run, so that the replay's probes cannot affect assertions. */
    private MaskCheck checkMasks(PipelineRuns.Run result, SecretRedactor redactor) {
        if (!(result instanceof PipelineRuns.Run.Done run)) {
            return new MaskCheck(MaskFindings.NONE, List.of());
        }
        if (!MaskFindings.hasMask(run.config())) {
            return new MaskCheck(MaskFindings.ofConfig(run.config()), List.of());
        }
        try {
            Replay replay =
                    new Replayer(runs.runner())
                            .run(run.collector(), run.config(), run.config(), run.test());
            MaskFindings found = MaskFindings.check(replay, redactor);
            return new MaskCheck(found, found.ofTest().stream().map(ReplayFinding::text).toList());
        } catch (PipelineException e) {
            return new MaskCheck(
                    MaskFindings.ofConfig(run.config()),
                    List.of("not checked: " + redactor.redactMessage(e.getMessage())));
        }
    }

    private GoldenDirectory golden(String directory) {
        return new GoldenDirectory(files.directory().resolve(directory));
    }

    private Report.Case unused(String directory, String name) {
        if (update) {
            golden(directory).delete(name);
        }
        return new Report.Case(
                GROUP,
                directory + "/" + name,
                update
                        ? new Report.Outcome.Passed("deleted\n")
                        : new Report.Outcome.Failed(
                                "is a golden file that no test uses", "--update deletes it\n"));
    }

    private Report.Case skipped(String name, String reason) {
        return new Report.Case(
                GROUP,
                name,
                strict
                        ? new Report.Outcome.Failed("was not run", printable(reason))
                        : new Report.Outcome.Skipped(
                                "warning: not run: " + OutputText.plain(reason)));
    }

    private Report.Outcome judge(
            String name, PipelineRuns.Run.Done run, boolean hasGolden, MaskCheck masks) {
        PipelineOutput output = run.output();
        List<String> failures = new ArrayList<>(output.failures(run.test()));
        List<String> warnings =
                output.warnings(run.test()).stream()
                        .map(each -> "warning: " + OutputText.plain(each) + "\n")
                        .toList();
        List<String> remarks = new ArrayList<>();
        masks.remarks().forEach(each -> remarks.add("masking: " + OutputText.plain(each) + "\n"));
        (strict ? failures : remarks).addAll(warnings);
        Optional<String> actual = output.golden(run.test());
        if (actual.isPresent()) {
            Optional<String> expected;
            try {
                expected = hasGolden ? Optional.of(files.golden(name)) : Optional.empty();
            } catch (PipelineException e) {
                return new Report.Outcome.Failed("failed", printable(e.getMessage()));
            }
            // Output that fails an assertion, such as a leaked password, is never recorded.
            if (!expected.equals(actual) && update && failures.isEmpty()) {
                golden(PipelineCaseFiles.goldenDirectory(name))
                        .write(PipelineCaseFiles.baseName(name), actual.get());
                remarks.add(
                        recordsSurvivor(run.test(), masks.findings())
                                ? "written, although a masked value is still exported; read the golden file before you commit it\n"
                                : "written\n");
            } else if (!expected.equals(actual)) {
                failures.add(difference(name, expected, actual.get()));
            }
        }
        output.inputs().unread().forEach(each -> remarks.add(OutputText.plain(each) + "\n"));
        if (failures.isEmpty() && run.test().expectations().isEmpty()) {
            remarks.addFirst("the pipeline accepts this sample, which has no expect\n");
            return new Report.Outcome.Skipped(String.join("", remarks).strip().replace("\n", "; "));
        }
        if (failures.isEmpty()) {
            return new Report.Outcome.Passed(String.join("", remarks));
        }
        failures.addAll(remarks);
        output.log().forEach(line -> failures.add("collector log: " + line + "\n"));
        return new Report.Outcome.Failed("failed", printable(String.join("", failures)));
    }

    private static boolean recordsSurvivor(PipelineCase test, MaskFindings masks) {
        List<String> recorded =
                test.expectations().stream()
                        .filter(Expectation::golden)
                        .map(Expectation::exporter)
                        .toList();
        return masks.ofTest().stream()
                .filter(each -> each.kind() == ReplayFinding.Kind.SURVIVING)
                .anyMatch(each -> recorded.contains(each.exporter()));
    }

    private static String difference(String name, Optional<String> expected, String actual) {
        return expected.map(text ->
                        "--- %s\n+++ output\n%s"
                                .formatted(
                                        PipelineCaseFiles.goldenFile(name),
                                        LineDiff.hunks(text, actual)))
                .orElse(
                        "it has no golden file; --update writes it when the other assertions hold\n");
    }

    /** Indented, so that no line of test data starts like a command of a CI system. */
    private static String printable(String text) {
        return text.lines()
                .map(line -> "  " + OutputText.plain(line) + "\n")
                .collect(Collectors.joining());
    }
}
