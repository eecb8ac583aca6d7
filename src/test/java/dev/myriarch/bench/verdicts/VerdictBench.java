package dev.myriarch.bench.verdicts;

import dev.myriarch.bench.NameFilter;
import dev.myriarch.lib.files.FileTrees;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.Supervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;

/**
 * Rolls out bad and good changes to real collectors under traffic, and prints each verdict. The
 * arguments select cases by a part of their name; {@code --record} replaces their recordings. Exits
 * with 1 when a verdict is wrong, unless only contents reveal the fault.
 */
public final class VerdictBench {
    private static final int CORES = Runtime.getRuntime().availableProcessors();

    /** With too many fleets, reports time out and their retries overload the machine for good. */
    private static final int PARALLEL = Integer.getInteger("parallel", 5 * CORES);

    /** Fleets that start at once; a start takes more CPU than a minute of traffic. */
    private static final int STARTING = 2 * CORES;

    private static final String RECORD = "--record";
    private static final String ROW = "%-44s %-17s %-8s %-7s %-8s %s%n";

    private final CaseFleet.Lab lab;
    private final Path recordings;
    private final Semaphore starts = new Semaphore(STARTING, true);

    private VerdictBench(CaseFleet.Lab lab, Path recordings) {
        this.lab = lab;
        this.recordings = recordings;
    }

    public static void main(String[] arguments)
            throws IOException, InterruptedException, ExecutionException {
        List<String> wanted =
                List.of(arguments).stream().filter(each -> !each.equals(RECORD)).toList();
        NameFilter filter = new NameFilter(wanted);
        List<Case> cases = Case.all().stream().filter(each -> filter.matches(each.name())).toList();
        List<String> unmatched = filter.unmatched(cases.stream().map(Case::name).toList());
        if (!unmatched.isEmpty()) {
            System.err.printf("no case matches %s; see %s%n", unmatched, Case.DIRECTORY);
            System.exit(2);
        }
        Path directory = Files.createTempDirectory("myriarch-verdicts");
        Path recordings = wanted.size() < arguments.length ? CaseRecording.DIRECTORY : directory;
        Map<Case, Boolean> right = run(cases, directory, Files.createDirectories(recordings));
        for (Case.Group group : Case.Group.values()) {
            List<Case> members = cases.stream().filter(each -> each.group() == group).toList();
            System.out.printf(
                    "%s: %d of %d%n",
                    group.title,
                    members.stream().filter(each -> right.getOrDefault(each, false)).count(),
                    members.size());
        }
        right.keySet().removeIf(each -> each.group() == Case.Group.PUBLIC_CONTENTS);
        if (right.containsValue(false)) {
            System.out.println("the collectors' logs are in " + directory);
            System.exit(1);
        }
        FileTrees.delete(directory);
    }

    private static Map<Case, Boolean> run(List<Case> cases, Path directory, Path recordings)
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
                each.write(false);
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

    private Map<Case, Boolean> runAll(List<CaseFiles> cases)
            throws InterruptedException, ExecutionException {
        System.out.printf(ROW, "case", "verdict", "changed", "harmed", "", "reason");
        try (ExecutorService threads = Executors.newFixedThreadPool(PARALLEL)) {
            Map<Case, Future<Boolean>> running = new LinkedHashMap<>();
            for (CaseFiles each : cases) {
                running.put(each.change(), threads.submit(() -> print(each.change(), run(each))));
            }
            Map<Case, Boolean> right = new LinkedHashMap<>();
            for (Map.Entry<Case, Future<Boolean>> each : running.entrySet()) {
                right.put(each.getKey(), each.getValue().get());
            }
            return right;
        }
    }

    private Outcome run(CaseFiles files) throws IOException, InterruptedException {
        Case change = files.change();
        try (CaseFleet fleet = new CaseFleet(lab, change)) {
            CaseRun run = new CaseRun(change, files, fleet, new FleetApi(lab.server().api()));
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
        } catch (AssertionError timeout) {
            return Outcome.timedOut(String.valueOf(timeout.getMessage()));
        }
    }

    /** Returns whether the verdict is right. */
    private synchronized boolean print(Case change, Outcome outcome) {
        Outcome.Grade grade = outcome.grade(change);
        System.out.printf(
                ROW,
                change.name(),
                outcome.status(),
                outcome.changed().size() + " of " + outcome.hosts(),
                outcome.harm().size(),
                grade == Outcome.Grade.RIGHT ? "right" : grade,
                outcome.reason().replaceAll("\\s+", " "));
        outcome.harm()
                .forEach((host, harm) ->
                        System.out.printf("    %s: %s%n", host, String.join("; ", harm)));
        return grade == Outcome.Grade.RIGHT;
    }
}
