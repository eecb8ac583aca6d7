package dev.myriarch.bench.scale;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.ApiClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command behind {@code scripts/bench/production}. */
@Command(
        name = "production",
        description = {
            "Measures restarts during rollouts and the CPU of the server, with TLS, PostgreSQL and the default limits.",
            "Exits with 0 also if it misses a goal, and with 1 if a part has no valid results or a wrong verdict."
        },
        mixinStandardHelpOptions = true)
final class Production implements Callable<Integer> {
    @Parameters(
            paramLabel = "PROGRAM",
            arity = "0..1",
            description =
                    "bin/myriarchd of an unpacked archive (default: the archive of this build).")
    private Optional<Path> server = Optional.empty();

    @Option(
            names = "--part",
            paramLabel = "PART",
            split = ",",
            description =
                    "Measures only these, and takes the others from the last run of this size: ${COMPLETION-CANDIDATES} (default: the first three).")
    private Set<ProductionPart> parts =
            EnumSet.range(ProductionPart.RESTART, ProductionPart.FLEETS);

    @Option(
            names = "--agents",
            paramLabel = "NUMBER",
            description =
                    "For a quick check. The fleets and the agents of every part keep their ratio to it (default: 5000).")
    private int agents = 5_000;

    @Option(
            names = "--seconds",
            paramLabel = "NUMBER",
            description =
                    "For a quick check. Measurements, report intervals and bake times keep their ratio to it (default: 60).")
    private int seconds = 60;

    @Option(
            names = "--earlier",
            paramLabel = "JAR",
            description = "The build that the part report compares with (default: 3dc3a5e9).")
    private Optional<Path> earlier = Optional.empty();

    @Option(
            names = "--release",
            paramLabel = "JAR",
            description = "The build that the part restart-cpu compares with (default: 03ced3f2).")
    private Optional<Path> release = Optional.empty();

    @Option(
            names = "--rounds",
            paramLabel = "NUMBER",
            description = "Runs of each build in the part restart-cpu (default: 2).")
    private int rounds = 2;

    @Option(
            names = "--jfr",
            description =
                    "Profiles each replica with Flight Recorder, and counts SQL statements. Runs the classes of this build, with results of its own.")
    private boolean flightRecorder;

    @Spec private CommandSpec command = CommandSpec.create();

    public static void main(String[] arguments) {
        BenchProgram.run(new CommandLine(new Production()), arguments);
    }

    @Override
    public Integer call() throws IOException {
        ProductionOptions.check(command.commandLine(), server, agents, seconds);
        if (rounds < 1) {
            throw new CommandLine.ParameterException(
                    command.commandLine(), "give at least 1 round");
        }
        if (flightRecorder && server.isPresent()) {
            throw new CommandLine.ParameterException(
                    command.commandLine(),
                    "an archive has no Flight Recorder; leave out --jfr or the program");
        }
        Path folder =
                Files.createDirectories(
                        Path.of(
                                "target/production",
                                "%d-agents-%d-s%s"
                                        .formatted(agents, seconds, flightRecorder ? "-jfr" : "")));
        ProductionTable table = new ProductionTable();
        StringBuilder origins = new StringBuilder("\n");
        List<String> errors = new ArrayList<>();
        for (ProductionPart part : ProductionPart.values()) {
            Path file = folder.resolve(part + ".json");
            try {
                if (parts.contains(part)) {
                    measure(
                            part,
                            new SingleReplica.Setup(
                                    server,
                                    Duration.ofSeconds(seconds),
                                    Diagnostics.in(
                                            folder.resolve(part.toString()), flightRecorder)),
                            file);
                }
                if (!Files.exists(file)) {
                    origins.append("- %s: not measured%n".formatted(part));
                    continue;
                }
                Value stored = Json.read(Files.readString(file));
                table.add(
                        part,
                        stored.at("runs").elementsOrEmpty().stream().map(Figures::of).toList());
                origins.append("- %s: %s%n".formatted(part, ApiClient.text(stored, "origin")));
            } catch (AssertionError | RuntimeException invalid) {
                if (BenchProgram.isEnding()) {
                    throw invalid;
                }
                String reason =
                        invalid instanceof AssertionError
                                ? invalid.getMessage()
                                : invalid.toString();
                errors.add("production: no results of the part %s: %s".formatted(part, reason));
                System.err.println(errors.getLast());
            }
        }
        String text = table.markdown() + origins;
        Files.writeString(folder.resolve("table.md"), text);
        System.out.print(text);
        System.err.println(
                "also in " + folder.resolve("table.md") + ", beside the logs of each part");
        errors.forEach(System.err::println);
        return errors.isEmpty() && !table.hasWrongVerdicts() ? 0 : 1;
    }

    private void measure(ProductionPart part, SingleReplica.Setup setup, Path file)
            throws IOException {
        // After a failed run, the table must not show an earlier one.
        Files.deleteIfExists(file);
        System.err.println("measuring: " + part);
        Instant start = Instant.now();
        Optional<Path> baseline = part == ProductionPart.RESTART_CPU ? release : earlier;
        List<Value> runs =
                part.measure(setup, agents, baseline, rounds).stream().map(Figures::json).toList();
        String origin =
                "measured at %s in %d s, with %s"
                        .formatted(
                                start.truncatedTo(ChronoUnit.SECONDS),
                                Duration.between(start, Instant.now()).toSeconds(),
                                part == ProductionPart.REPORT || part == ProductionPart.RESTART_CPU
                                        ? "the jar of this build against " + baseline.orElseThrow()
                                        : server.map(Path::toString)
                                                .orElse("the classes of this build"));
        Value results =
                new Value.Mapping(
                        Map.of("origin", Value.of(origin), "runs", new Value.Sequence(runs)));
        Files.writeString(file, Json.write(results) + "\n");
        ProductionTable alone = new ProductionTable();
        alone.add(part, runs.stream().map(Figures::of).toList());
        System.err.println(alone.markdown());
    }
}
