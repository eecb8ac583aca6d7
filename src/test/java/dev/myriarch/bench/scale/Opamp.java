package dev.myriarch.bench.scale;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command behind {@code scripts/bench/opamp}. */
@Command(
        name = "opamp",
        description =
                "Compares the CPU of myriarchd and its PostgreSQL with a bare opamp-go server, both with TLS.",
        mixinStandardHelpOptions = true)
final class Opamp implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "AGENTS", arity = "0..1", description = "Default: 10000.")
    private int agents = 10_000;

    @Parameters(
            index = "1",
            paramLabel = "PROGRAM",
            arity = "0..1",
            description =
                    "bin/myriarchd of an unpacked archive (default: the classes of this build).")
    private Optional<Path> server = Optional.empty();

    @Option(
            names = "--polling",
            description = "The agents poll over HTTPS, instead of using WebSockets.")
    private boolean polling;

    @Option(
            names = "--no-self-telemetry",
            description = "Does not measure self-telemetry after the heartbeats.")
    private boolean noSelfTelemetry;

    @Option(
            names = "--seconds",
            paramLabel = "NUMBER",
            description = "Length of each measurement at rest (default: 60).")
    private int seconds = 60;

    @Spec private CommandSpec command = CommandSpec.create();

    public static void main(String[] arguments) {
        BenchProgram.run(new CommandLine(new Opamp()), arguments);
    }

    @Override
    public Integer call() {
        ProductionOptions.check(command.commandLine(), server, agents, seconds);
        SingleReplica.Setup setup =
                new SingleReplica.Setup(
                        server,
                        Duration.ofSeconds(seconds),
                        Diagnostics.in(Path.of("target/opamp"), false));
        // Reports share connections where open files are short.
        int connections = Math.clamp((ScaleMachine.here().openFiles() - agents) / 2, 1, agents);
        List<Figures> reports = new ArrayList<>();
        List<Figures> runs =
                new OpampComparison(setup, agents, new ScaleFleet.Agents(polling, !noSelfTelemetry))
                        .measure((replica, fleet) -> {
                            if (!noSelfTelemetry) {
                                reports.add(
                                        ReportsRun.measure(
                                                replica, fleet, connections, setup.period()));
                            }
                        });
        ProductionTable table = new ProductionTable();
        table.add(ProductionPart.COMPARE, runs);
        reports.forEach(table::addReports);
        System.out.print(table.markdown());
        return 0;
    }
}
