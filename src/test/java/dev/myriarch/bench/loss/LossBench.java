package dev.myriarch.bench.loss;

import dev.myriarch.bench.NameFilter;
import dev.myriarch.lib.files.FileTrees;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.Supervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/**
 * Sends numbered records through real collectors with the generated repository, and prints how many
 * each scenario loses and duplicates. The arguments select scenarios by a part of their name. Exits
 * with 1 when a record is lost unexpectedly or a scenario does not finish.
 */
public final class LossBench {
    private static final int PARALLEL = Integer.getInteger("parallel", 5);
    private static final String ROW = "%-30s %10s %6s %10s %12s %6s %10s%n";
    private static final String OUTAGE_ROW = "%-30s %10s %8s %10s%n";

    /** Longer than the longest pause between two retries of an exporter or a receiver. */
    private static final int QUIET_SECONDS = 90;

    private LossBench() {}

    public static void main(String[] arguments) throws Exception {
        NameFilter filter = new NameFilter(List.of(arguments));
        List<Scenario> scenarios =
                Scenario.ALL.stream().filter(each -> filter.matches(each.name())).toList();
        List<PrometheusOutage> outages =
                PrometheusOutage.ALL.stream().filter(each -> filter.matches(each.name())).toList();
        int total = scenarios.size() + outages.size();
        List<String> names =
                Stream.concat(
                                Scenario.ALL.stream().map(Scenario::name),
                                PrometheusOutage.ALL.stream().map(PrometheusOutage::name))
                        .toList();
        List<String> unmatched = filter.unmatched(names);
        if (!unmatched.isEmpty()) {
            System.err.printf("no scenario matches %s; the scenarios are %s%n", unmatched, names);
            System.exit(2);
        }
        Path peers =
                Supervisor.folder()
                        .orElseThrow(() ->
                                new IOException(
                                        "run scripts/tools/peers and set MYRIARCH_TEST_PEERS"));
        Path directory = Files.createTempDirectory("myriarch-loss");
        int passed = scenarios.isEmpty() ? 0 : runAll(scenarios, peers, directory);
        passed += outages.isEmpty() ? 0 : runOutages(outages, peers, directory);
        System.out.printf("as expected: %d of %d%n", passed, total);
        if (passed < total) {
            System.out.println("the collectors' files are in " + directory);
            System.exit(1);
        }
        FileTrees.delete(directory);
    }

    /** All at once, because they mostly wait. Returns how many ended as expected. */
    private static int runOutages(List<PrometheusOutage> outages, Path peers, Path directory)
            throws Exception {
        print(OUTAGE_ROW.formatted("scenario", "scrapes", "missing", "expected"));
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            return countPassed(
                    outages.stream()
                            .map(each -> threads.submit(() -> runOutage(each, peers, directory)))
                            .toList());
        }
    }

    private static boolean runOutage(PrometheusOutage outage, Path peers, Path directory)
            throws IOException, InterruptedException {
        try {
            PrometheusOutage.Tally tally = outage.run(peers, directory.resolve(outage.name()));
            print(
                    OUTAGE_ROW.formatted(
                            outage.name(),
                            tally.scrapes(),
                            tally.missing(),
                            outage.expectsGap() ? "a gap" : "no gap"));
            return (tally.missing() > 0) == outage.expectsGap();
        } catch (AssertionError failure) {
            print("%-30s did not finish: %s%n".formatted(outage.name(), failure.getMessage()));
            return false;
        }
    }

    private static int countPassed(List<Future<Boolean>> running) throws Exception {
        int passed = 0;
        for (Future<Boolean> each : running) {
            passed += each.get() ? 1 : 0;
        }
        return passed;
    }

    /** Returns how many lost nothing. */
    private static int runAll(List<Scenario> scenarios, Path peers, Path directory)
            throws Exception {
        StarterRepository repository = StarterRepository.generate(directory.resolve("repository"));
        try (Releases releases = Releases.publish(peers, directory.resolve("releases"));
                DevServer server =
                        DevServer.withSettings(
                                repository.gitops(),
                                DevServer.emptyState(directory),
                                0,
                                releases.serverSettings());
                ExecutorService threads = Executors.newFixedThreadPool(PARALLEL)) {
            Host.Lab lab = new Host.Lab(peers, directory, repository, server, releases);
            System.out.printf(
                    ROW,
                    "scenario",
                    "file lines",
                    "lost",
                    "duplicated",
                    "acknowledged",
                    "lost",
                    "duplicated");
            List<Future<Boolean>> running = new ArrayList<>();
            scenarios.forEach(each -> running.add(threads.submit(() -> run(lab, each))));
            return countPassed(running);
        }
    }

    private static boolean run(Host.Lab lab, Scenario scenario)
            throws IOException, InterruptedException {
        try (Host host = new Host(lab, scenario.name())) {
            host.start(scenario.blueprint(), scenario.hasUpdater());
            scenario.steps().run(host);
            host.awaitAcknowledgement();
            Thread.sleep(Duration.ofSeconds(5));
            host.traffic.close();
            int percent = scenario.blueprint().percent();
            drain(host.traffic, percent);
            Records.Tally file = host.traffic.file.tally();
            Records.Tally otlp = host.traffic.otlp.tally();
            print(
                    ROW.formatted(
                            scenario.name(),
                            file.owed(),
                            file.lost(),
                            file.duplicated(),
                            otlp.owed(),
                            otlp.lost(),
                            otlp.duplicated()));
            if (percent < 100) {
                print(
                        "%-30s kept %.1f %% of the lines, and samples %d %%%n"
                                .formatted(
                                        scenario.name(),
                                        100.0 * (file.owed() - file.lost()) / file.owed(),
                                        percent));
            }
            return file.hasKept(percent) && otlp.lost() == 0;
        } catch (AssertionError failure) {
            print("%-30s did not finish: %s%n".formatted(scenario.name(), failure.getMessage()));
            return false;
        }
    }

    /** Until nothing has arrived for a while: briefly if only duplicates can still come. */
    private static void drain(Traffic traffic, int percent) throws InterruptedException {
        List<Records.Tally> last = List.of();
        int quiet = 0;
        do {
            Thread.sleep(Duration.ofSeconds(1));
            List<Records.Tally> now = List.of(traffic.file.tally(), traffic.otlp.tally());
            quiet = now.equals(last) ? quiet + 1 : 0;
            last = now;
        } while (quiet
                < (last.getFirst().hasKept(percent) && last.getLast().lost() == 0
                        ? 5
                        : QUIET_SECONDS));
    }

    /** In one write, so that the rows of two threads do not mix. */
    private static void print(String row) {
        System.out.print(row);
    }
}
