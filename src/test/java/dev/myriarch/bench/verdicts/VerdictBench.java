package dev.myriarch.bench.verdicts;

import dev.myriarch.bench.NameFilter;
import dev.myriarch.lib.files.FileTrees;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.Supervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Rolls out bad and good changes to real collectors under traffic, and prints each verdict. The
 * arguments select cases by a part of their name; scripts/bench/verdicts lists the options. Exits
 * with 1 when a verdict is wrong, except in the group public-contents.
 */
public final class VerdictBench {
    private static final int CORES = Runtime.getRuntime().availableProcessors();

    /** With too many fleets, reports time out and their retries overload the machine for good. */
    private static final int PARALLEL = Integer.getInteger("parallel", 5 * CORES);

    /** Fleets that start at once; a start takes more CPU than a minute of traffic. */
    private static final int STARTING = 2 * CORES;

    private static final String RECORD = "--record";
    private static final String INIT = "--init";
    private static final String CONTENTS = "--contents";
    private static final Pattern RUNS = Pattern.compile("--runs=([1-9]\\d?)");
    private static final String ROW = "%-52s %-17s %-8s %-7s %-8s %s%n";

    private final CaseFleet.Lab lab;
    private final Path recordings;
    private final Semaphore starts = new Semaphore(STARTING, true);

    private VerdictBench(CaseFleet.Lab lab, Path recordings) {
        this.lab = lab;
        this.recordings = recordings;
    }

    public static void main(String[] arguments)
            throws IOException, InterruptedException, ExecutionException {
        List<String> wanted = new ArrayList<>(List.of(arguments));
        boolean records = wanted.remove(RECORD);
        boolean usesInit = wanted.remove(INIT);
        boolean countsContents = wanted.remove(CONTENTS);
        int runs =
                wanted.stream()
                        .map(RUNS::matcher)
                        .filter(Matcher::matches)
                        .mapToInt(each -> Integer.parseInt(each.group(1)))
                        .max()
                        .orElse(1);
        wanted.removeIf(RUNS.asMatchPredicate());
        if (records && (usesInit || countsContents || runs > 1)) {
            System.err.println("--record takes no other option");
            System.exit(2);
        }
        NameFilter filter = new NameFilter(wanted);
        List<Case> cases =
                Case.all(usesInit).stream()
                        .filter(each -> filter.matches(each.name()))
                        .map(each -> countsContents ? each.withContents() : each)
                        .flatMap(each -> IntStream.rangeClosed(1, runs).mapToObj(each::repeated))
                        .toList();
        List<String> unmatched = filter.unmatched(cases.stream().map(Case::name).toList());
        if (!unmatched.isEmpty()) {
            System.err.printf("no case matches %s; see %s%n", unmatched, Case.DIRECTORY);
            System.exit(2);
        }
        Path directory = Files.createTempDirectory("myriarch-verdicts");
        Path recordings = records ? CaseRecording.DIRECTORY : directory;
        var summary =
                new VerdictSummary(run(cases, directory, Files.createDirectories(recordings)));
        summary.lines().forEach(System.out::println);
        if (summary.hasWrongVerdict()) {
            System.out.println("the collectors' logs are in " + directory);
            System.exit(1);
        }
        FileTrees.delete(directory);
    }

    private static Map<Case, Outcome> run(List<Case> cases, Path directory, Path recordings)
            throws IOException, InterruptedException, ExecutionException {
        Path peers =
                Supervisor.folder()
                        .orElseThrow(() ->
                                new IOException(
                                        "run scripts/tools/peers and set MYRIARCH_TEST_PEERS"));
        Path repository = Files.createDirectories(directory.resolve("repository"));
        try (ReportRecorder recorder = new ReportRecorder()) {
            List<CaseFiles> files =
                    cases.stream()
                            .map(each -> new CaseFiles(each, repository, recorder.url(each)))
                            .toList();
            for (CaseFiles each : files) {
                each.commit(each.before());
            }
            try (DevServer server =
                    DevServer.start(repository, DevServer.emptyState(directory), 0)) {
                recorder.start(server.url());
                return new VerdictBench(
                                new CaseFleet.Lab(peers, directory, server, recorder), recordings)
                        .runAll(files);
            }
        }
    }

    private Map<Case, Outcome> runAll(List<CaseFiles> cases)
            throws InterruptedException, ExecutionException {
        System.out.printf(ROW, "case", "verdict", "changed", "harmed", "", "reason");
        try (ExecutorService threads = Executors.newFixedThreadPool(PARALLEL)) {
            Map<Case, Future<Outcome>> running = new LinkedHashMap<>();
            for (CaseFiles each : cases) {
                running.put(each.change(), threads.submit(() -> print(each.change(), run(each))));
            }
            Map<Case, Outcome> outcomes = new LinkedHashMap<>();
            for (Map.Entry<Case, Future<Outcome>> each : running.entrySet()) {
                outcomes.put(each.getKey(), each.getValue().get());
            }
            return outcomes;
        }
    }

    private Outcome run(CaseFiles files) throws IOException, InterruptedException {
        Case change = files.change();
        var author = new CaseAuthor(lab, files);
        try (CaseFleet fleet = new CaseFleet(lab, change)) {
            CaseRun run =
                    new CaseRun(change, files, fleet, new FleetApi(lab.server().api()), author);
            starts.acquire();
            try {
                run.start();
            } finally {
                starts.release();
            }
            Outcome outcome = run.rollOut();
            List<CaseRecording.Report> reports = lab.recorder().take(change);
            if (change.isRecorded() && outcome.grade(change) != Outcome.Grade.INVALID) {
                new CaseRecording(outcome.recorded(), reports)
                        .write(CaseRecording.file(recordings, change));
            }
            return outcome;
        } catch (AssertionError failure) {
            return Outcome.withoutRollout(
                    "none", String.valueOf(failure.getMessage()), author.result());
        }
    }

    private synchronized Outcome print(Case change, Outcome outcome) {
        Outcome.Grade grade = outcome.grade(change);
        System.out.printf(
                ROW,
                change.name(),
                outcome.status(),
                outcome.changed().size() + " of " + outcome.hosts(),
                outcome.harm().size(),
                grade == Outcome.Grade.RIGHT ? "right" : grade,
                outcome.reason().replaceAll("\\s+", " "));
        if (outcome.status().equals("completed")) {
            outcome.analysis().forEach(line -> System.out.println("    " + line));
        }
        outcome.harm()
                .forEach((host, harm) ->
                        System.out.printf("    %s: %s%n", host, String.join("; ", harm)));
        outcome.declaring().log().forEach(line -> System.out.println("    " + line));
        return outcome;
    }
}
