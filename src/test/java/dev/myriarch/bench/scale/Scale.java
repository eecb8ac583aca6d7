package dev.myriarch.bench.scale;

import dev.myriarch.lib.base.GoDuration;
import dev.myriarch.lib.json.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command behind {@code scripts/bench/scale}. */
@Command(
        name = "scale",
        description = {
            "Plays fleets of these sizes on this machine, one after the other, and prints what they"
                    + " take: replicas with TLS, PostgreSQL and simulators.",
            "Everything that it started is gone at its end."
        },
        mixinStandardHelpOptions = true)
final class Scale implements Callable<Integer> {
    static final String AT_REST = "at rest";

    @Parameters(paramLabel = "AGENTS", arity = "1..*", description = "How many agents there are.")
    private List<Integer> sizes = List.of();

    @Option(
            names = "--event",
            paramLabel = "EVENT",
            split = ",",
            description =
                    "What happens to them, in this order: change, reconnect, restart, rolling-restart,"
                            + " replica-dies, failover, versions, self-telemetry (default: change). With versions each agent has an updater, and two connections.")
    private Set<ScaleEvent> events = EnumSet.of(ScaleEvent.CHANGE);

    @Option(
            names = "--rest",
            paramLabel = "TIME",
            description = "How long it is measured while nothing happens (default: 60s).")
    private Duration rest = Duration.ofSeconds(60);

    @Option(
            names = "--warm-up",
            paramLabel = "TIME",
            description =
                    "How long self-telemetry runs before it is measured (default: 10m, which fills the agents' histories).")
    private Duration warmUp = Duration.ofMinutes(10);

    @Option(
            names = "--limit",
            paramLabel = "TIME",
            description =
                    "When to give up on a fleet, and print what was measured so far (default: 1h).")
    private Duration limit = Duration.ofHours(1);

    @Option(
            names = "--replicas",
            paramLabel = "NUMBER",
            description =
                    "At least so many replicas (default: what the limit of open files asks for).")
    private int replicas = 1;

    @Option(
            names = "--rate",
            paramLabel = "NUMBER",
            description =
                    "Attempts to connect a second at each replica, which lets 200 in (default: 1000).")
    private Optional<Integer> rate = Optional.empty();

    @Option(
            names = "--pace",
            paramLabel = "NUMBER",
            description =
                    "Only so many agents a second come, so that the processors keep up. The replicas are filled one after the other, also after a restart of all; rollouts have a maxConcurrent, and are approved one after the other.")
    private Optional<Integer> pace = Optional.empty();

    @Option(
            names = "--java",
            paramLabel = "OPTION",
            description =
                    "One more option of Java for the replicas, such as --java=-XX:StartFlightRecording.")
    private List<String> java = new ArrayList<>();

    @Option(
            names = "--statements",
            description =
                    "After each phase, say its figures at once, and which statements took longest.")
    private boolean statements;

    @Option(
            names = "--heap",
            paramLabel = "SIZE",
            description = "Heap of each replica (default: 600m).")
    private String heap = "600m";

    @Option(
            names = "--json",
            paramLabel = "FILE",
            description = "Where the figures go as JSON, too (default: target/scale.json).")
    private Path json = Path.of("target/scale.json");

    @Option(
            names = "--server",
            paramLabel = "PROGRAM",
            description =
                    "bin/myriarchd of an unpacked archive, which warms up faster (default: the classes of this build).")
    private Optional<Path> server = Optional.empty();

    @Option(
            names = "--polling",
            description = "The agents poll over HTTPS every 30 s, instead of using WebSockets.")
    private boolean polling;

    @Option(
            names = "--no-self-telemetry",
            description = "The agents send no self-telemetry, and so have one connection less.")
    private boolean noSelfTelemetry;

    private final ScaleReport report = new ScaleReport();

    public static void main(String[] arguments) {
        CommandLine line = new CommandLine(new Scale());
        line.registerConverter(ScaleEvent.class, ScaleEvent::of);
        line.registerConverter(Duration.class, Scale::time);
        BenchProgram.run(line, arguments);
    }

    @Override
    public Integer call() throws Exception {
        if (Stream.of(sizes.stream(), pace.stream(), rate.stream())
                .flatMap(each -> each)
                .anyMatch(number -> number < 1)) {
            say("scale: AGENTS, --pace and --rate must be 1 or more");
            return 2;
        }
        if (server.filter(program -> !Files.isExecutable(program)).isPresent()) {
            say(
                    "scale: --server "
                            + server.get()
                            + " is no program; give bin/myriarchd of an archive");
            return 2;
        }
        if (!heap.matches("[1-9][0-9]*[mMgG]")) {
            say("scale: --heap " + heap + " is no size; give one such as 600m or 2g");
            return 2;
        }
        if (noSelfTelemetry && events.contains(ScaleEvent.SELF_TELEMETRY)) {
            say("scale: --event self-telemetry can't be combined with --no-self-telemetry");
            return 2;
        }
        int connections =
                (events.contains(ScaleEvent.VERSIONS) ? 2 : 1) + (noSelfTelemetry ? 0 : 1);
        for (int agents : sizes) {
            List<Integer> _ = ScaleMachine.here().replicas(agents, connections, replicas);
        }
        try {
            for (int agents : sizes) {
                play(agents, ScaleMachine.here().replicas(agents, connections, replicas));
            }
        } finally {
            System.out.print(report.table());
            Files.createDirectories(json.toAbsolutePath().getParent());
            Files.writeString(json, Json.write(report.json()) + "\n");
            say("also in " + json);
        }
        System.out.print(report.summary());
        List<String> failures = report.failures();
        if (!failures.isEmpty()) {
            failures.forEach(failure -> System.out.println("\nFailed: " + failure));
            return 1;
        }
        System.out.println(
                "\nPassed: after each event every collector was well and every rollout complete.");
        return 0;
    }

    private static void say(String line) {
        System.err.println(line);
    }

    private void play(int agents, List<Integer> shares) {
        say(agents + " agents, replicas: " + shares.size());
        Path folder = BenchProgram.newFolder();
        List<String> options = ScaleFleet.javaOptions(folder, heap, java);
        ScaleWatch watch = new ScaleWatch(limit, statements);
        try (ScaleFleet fleet =
                new ScaleFleet(
                        folder,
                        shares,
                        options,
                        events,
                        new ScaleFleet.Agents(polling, !noSelfTelemetry),
                        statements,
                        watch)) {
            pace.ifPresent(fleet::pace);
            ScaleMeter meter = fleet.begin(server);
            report.add(agents, meter.figures());
            int attempts = rate.or(() -> pace).orElse(1000);
            meter.measure("all connect", () -> fleet.connect(attempts));
            meter.measure("all get a configuration", fleet::awaitConfigured);
            Duration reportingSince = watch.elapsed();
            meter.measure("somebody looks at pages", () -> fleet.rest(rest.dividedBy(2)));
            meter.measureAlone(AT_REST, () -> fleet.rest(rest));
            for (ScaleEvent event : events) {
                if (event == ScaleEvent.RESTART) {
                    meter.measureAlone(
                            "all replicas are stopped and started again", fleet::restart);
                }
                if (event != ScaleEvent.SELF_TELEMETRY) {
                    meter.measure(event.text(), () -> fleet.happens(event));
                }
            }
            if (events.contains(ScaleEvent.SELF_TELEMETRY)) {
                Duration left = warmUp.minus(watch.elapsed().minus(reportingSince));
                new ScaleDataFlow(fleet, meter).measure(left, rest);
            }
            meter.week();
        }
    }

    private static Duration time(String text) {
        return GoDuration.parse(text)
                .map(GoDuration::toDuration)
                .filter(Duration::isPositive)
                .orElseThrow(
                        () -> new CommandLine.TypeConversionException("give a time such as 60s"));
    }
}
