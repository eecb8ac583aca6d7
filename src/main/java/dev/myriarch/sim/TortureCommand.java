package dev.myriarch.sim;

import dev.myriarch.sim.connection.Target;
import dev.myriarch.sim.torture.Torture;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Shows how a server takes what happens on bad days. */
@Command(
        name = "torture",
        description =
                "Tests any OpAMP server with misbehaving agents and reports how it copes. Do not use it on a"
                        + " production server.",
        mixinStandardHelpOptions = true)
final class TortureCommand implements Callable<Integer> {
    @Mixin private TargetOptions target = new TargetOptions();

    @Option(
            names = "--max-message-bytes",
            paramLabel = "N",
            description =
                    "The largest message that the server accepts (default: 4194304, as myriarchd).")
    private int maxMessageBytes = 4 << 20;

    @Option(
            names = "--crowd",
            paramLabel = "N",
            description = "How many agents connect at once (default: 300).")
    private int crowd = 300;

    @Option(
            names = "--output",
            paramLabel = "FORMAT",
            description = "text, or markdown for a table (default: text).")
    private String output = "text";

    @Spec private @Nullable CommandSpec spec;

    @Override
    public Integer call() {
        if (!List.of("text", "markdown").contains(output)) {
            throw new SimException("--output %s: must be text or markdown".formatted(output));
        }
        FileLimit.check(crowd);
        Target server = target.target();
        if (server.polls()) {
            throw new SimException(
                    "--server %s: torture requires WebSocket; use ws:// or wss://"
                            .formatted(server.url()));
        }
        check(server);
        boolean table = output.equals("markdown");
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        if (table) {
            out.println("| Rule | What the server did | Result | Severity |");
            out.println("| --- | --- | --- | --- |");
        }
        List<Torture.Row> rows =
                Torture.run(
                        server,
                        maxMessageBytes,
                        crowd,
                        row -> {
                            out.println(
                                    table
                                            ? "| %s | %s | %s | %s |"
                                                    .formatted(
                                                            row.rule(),
                                                            row.did(),
                                                            row.result(),
                                                            row.severity())
                                            : "%-8s%-22s%s (%s)"
                                                    .formatted(
                                                            row.result(),
                                                            row.name(),
                                                            row.did(),
                                                            row.severity()));
                            out.flush();
                        });
        long failed = rows.stream().filter(Torture.Row::failed).count();
        if (!table) {
            out.println("%d of %d cases failed".formatted(failed, rows.size()));
        }
        out.flush();
        return failed == 0 ? 0 : 1;
    }

    /** Fails with one message when the server refuses to connect, instead of failing every case. */
    private static void check(Target server) {
        try {
            OptionalInt refusal = Torture.refusal(server);
            if (refusal.isPresent()) {
                throw new SimException(ConnectionEventLog.refusal(refusal.getAsInt()));
            }
        } catch (IOException nobody) {
            throw new SimException(
                    "no response from %s: %s".formatted(server.url(), nobody.getMessage()));
        }
    }
}
