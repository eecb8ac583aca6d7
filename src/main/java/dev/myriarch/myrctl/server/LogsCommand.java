package dev.myriarch.myrctl.server;

import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.view.LogLine;
import dev.myriarch.platform.gen.view.AgentLogEntryView;
import dev.myriarch.platform.gen.view.AgentLogListView;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints the warnings and errors that the server keeps of an agent's collector. */
@Command(
        name = "logs",
        description = {
            "Prints the last warnings and errors of an agent's collector, oldest first, with secrets redacted and repeats folded.",
            "Requires spec.selfTelemetry in the fleet."
        },
        footer = {
            "",
            "Exit codes: 0 printed, 1 not found, 2 usage or other error, 3 timed out, 4 not signed in or not permitted, 5 no response."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class LogsCommand implements Callable<Integer> {
    private final CliContext cli;

    @Parameters(paramLabel = "AGENT", description = AgentIdResolver.HELP)
    private String agent = "";

    @Option(
            names = {"-f", "--follow"},
            description =
                    "Keeps running and prints new entries, and an entry again when it repeats.")
    private boolean follow;

    @Option(
            names = "--tail",
            paramLabel = "N",
            description = "Only the last N entries (default: all, at most 200).")
    private int tail = -1;

    @Option(
            names = "--since",
            paramLabel = "DURATION",
            description = "Only entries newer than this, such as 10m.")
    private @Nullable String since;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "How long to follow, such as 30m (default: 24h).")
    private String timeout = "24h";

    @Mixin private final ActionOptions options = new ActionOptions();

    public LogsCommand(CliContext cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() {
        Instant start =
                since == null ? Instant.MIN : Instant.now().minus(RolloutCommand.duration(since));
        Duration followFor = RolloutCommand.duration(timeout);
        try (RestClient server = options.connect(cli)) {
            String id = AgentIdResolver.id(server, agent.replaceFirst("^agents?/", ""));
            List<AgentLogEntryView> stored = entries(server, id);
            List<AgentLogEntryView> recent =
                    stored.stream()
                            .filter(entry -> !Instant.parse(entry.time()).isBefore(start))
                            .toList();
            recent.stream()
                    .skip(tail < 0 ? 0 : Math.max(0, recent.size() - tail))
                    .forEach(this::print);
            if (stored.isEmpty()) {
                boolean isReporting = TopCommand.agentFlow(server, id).reporting();
                cli.err()
                        .println(
                                isReporting
                                        ? "the collector has reported no warnings or errors"
                                        : "the collector is not reporting; check that it runs, and "
                                                + TopCommand.HOW_TO_ENABLE);
                cli.err().flush();
            }
            return follow ? follow(server, id, stored, followFor) : 0;
        }
    }

    /** Compares whole responses, because entries can arrive late and a repeat changes its entry. */
    private int follow(
            RestClient server, String id, List<AgentLogEntryView> stored, Duration duration) {
        Set<AgentLogEntryView> known = new HashSet<>(stored);
        return new RolloutWatch(duration)
                .until(
                        "stopped following after " + timeout,
                        () -> {
                            List<AgentLogEntryView> entries = entries(server, id);
                            entries.stream()
                                    .filter(entry -> !known.contains(entry))
                                    .forEach(this::print);
                            known.clear();
                            known.addAll(entries);
                            if (cli.out().checkError()) {
                                throw CommandException.trouble("the standard output is closed");
                            }
                            return Optional.empty();
                        });
    }

    private void print(AgentLogEntryView entry) {
        options.printNext(cli, entry.raw(), () -> LogLine.of(entry));
    }

    /** Oldest first. */
    private static List<AgentLogEntryView> entries(RestClient server, String id) {
        return server.get(AgentLogListView.LIST_AGENT_LOGS, Map.of("id", id)).items().reversed();
    }
}
