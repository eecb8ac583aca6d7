package dev.myriarch.myrctl.server;

import static dev.myriarch.myrctl.cli.OutputText.plain;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.ConfirmationPrompt;
import dev.myriarch.myrctl.cli.Interruption;
import dev.myriarch.myrctl.remote.RemoteException;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.remote.RestClient.Parameter;
import dev.myriarch.myrctl.view.LogLine;
import dev.myriarch.platform.gen.view.AgentDetailView;
import dev.myriarch.platform.gen.view.SampledRecordListView;
import dev.myriarch.platform.gen.view.SampledRecordView;
import dev.myriarch.platform.gen.view.TemporaryChangePlanView;
import dev.myriarch.platform.gen.view.TemporaryChangeView;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Raises the log level of one collector for a time, and prints its log. Confined to one run. */
final class AgentDebugCommand {
    /** For a server that never reports the end. */
    private static final Duration GRACE = Duration.ofMinutes(5);

    @Parameters(paramLabel = "AGENT", description = AgentIdResolver.HELP)
    private String agent = "";

    @Option(
            names = "--for",
            paramLabel = "DURATION",
            description = "How long, from 10s to 1h (default: 15m). Ctrl-C ends it earlier.")
    private String duration = "15m";

    @Option(
            names = "--stop",
            description = "Ends the agent's debug log or tap, also another user's.")
    private boolean stop;

    @Option(
            names = "--force",
            description =
                    "Restarts the collector although that discards a backlog: for the start, or with --stop for the end.")
    private boolean force;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Recorded in the audit log.")
    private String reason = "";

    @Mixin private final ConfirmationPrompt prompt = new ConfirmationPrompt();
    @Mixin private final ActionOptions options = new ActionOptions();

    private String after = "0";

    int run(CliContext cli) {
        try (RestClient server = options.connect(cli)) {
            Map<String, String> path =
                    new HashMap<>(Map.of("id", AgentIdResolver.id(server, agent)));
            return stop ? stop(cli, server, path) : debug(cli, server, path);
        }
    }

    private int stop(CliContext cli, RestClient server, Map<String, String> path) {
        String change = server.get(AgentDetailView.GET_AGENT, path).agent().temporaryChangeId();
        if (change.isEmpty()) {
            throw CommandException.negative("the agent has no debug log or tap");
        }
        path.put("change", change);
        options.print(cli, end(server, path, force), AgentDebugCommand::removal);
        return 0;
    }

    private int debug(CliContext cli, RestClient server, Map<String, String> path) {
        Value.Mapping request =
                new Value.Mapping(
                        Map.of(
                                "kind", Value.of("debug"),
                                "duration", Value.of(duration),
                                "force", Value.of(force),
                                "reason", Value.of(reason)));
        RolloutWatch watch = new RolloutWatch(RolloutCommand.duration(duration).plus(GRACE));
        TemporaryChangePlanView plan =
                server.post(TemporaryChangePlanView.PLAN_TEMPORARY_CHANGE, path, request);
        if (!plan.allowed()) {
            boolean isForceable = plan.obstacle().forceable();
            throw CommandException.negative(
                    plain(plan.obstacle().reason())
                            + (isForceable ? "; add --force to restart it anyway" : ""));
        }
        plan.warnings().forEach(each -> remark(cli, "warning: " + each));
        prompt.ask(cli, plain("Restart the collector of %s with the level debug".formatted(agent)));
        try (Interruption interruption = Interruption.watch(cli)) {
            TemporaryChangeView started =
                    server.post(TemporaryChangeView.START_TEMPORARY_CHANGE, path, request);
            path.put("change", started.id());
            remark(
                    cli,
                    "waiting for the collector to restart; the log ends at "
                            + started.endsAt().replaceFirst("\\.\\d+", ""));
            try {
                TemporaryChangeView last =
                        watch.until(
                                "the server did not report the end of the debug log",
                                () ->
                                        interruption.isRequested() || cli.out().checkError()
                                                ? Optional.of(started)
                                                : poll(cli, server, path));
                return finish(cli, last);
            } finally {
                endQuietly(cli, server, path);
            }
        }
    }

    /** Prints the new lines. Returns the change once it has no more. */
    private Optional<TemporaryChangeView> poll(
            CliContext cli, RestClient server, Map<String, String> path) {
        SampledRecordListView page;
        do {
            page =
                    server.get(
                            SampledRecordListView.LIST_TEMPORARY_CHANGE_RECORDS,
                            path,
                            List.of(new Parameter("after", after)));
            for (SampledRecordView item : page.items()) {
                options.printNext(cli, item.raw(), () -> LogLine.ofRecord(item));
                after = item.sequenceText();
            }
        } while (page.more());
        return Optional.of(page.change()).filter(change -> !change.outcome().isEmpty());
    }

    private static int finish(CliContext cli, TemporaryChangeView change) {
        if (!change.outcome().isEmpty()) {
            remark(cli, "the debug log finished: " + change.message());
        }
        return Set.of("failed", "superseded", "not_allowed").contains(change.outcome()) ? 1 : 0;
    }

    /** A failure here must not hide the one that ended the log. */
    private static void endQuietly(CliContext cli, RestClient server, Map<String, String> path) {
        try {
            remark(cli, removal(end(server, path, false)));
        } catch (RemoteException e) {
            remark(cli, "the server will end the debug log at its deadline: " + e.getMessage());
        }
    }

    private static TemporaryChangeView end(
            RestClient server, Map<String, String> path, boolean isForced) {
        return server.delete(
                TemporaryChangeView.END_TEMPORARY_CHANGE,
                path,
                List.of(new Parameter("force", String.valueOf(isForced))));
    }

    private static String removal(TemporaryChangeView change) {
        String delay = change.removalWaitsFor();
        return plain(
                delay.isEmpty()
                        ? "ended; the collector returns to its desired configuration"
                        : "ended; the restart that removes it from the host is waiting: " + delay);
    }

    private static void remark(CliContext cli, String text) {
        cli.err().println(plain(text));
        cli.err().flush();
    }
}
