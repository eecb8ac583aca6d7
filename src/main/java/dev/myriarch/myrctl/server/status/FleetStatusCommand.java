package dev.myriarch.myrctl.server.status;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.FormatOption;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.server.ServerOptions;
import dev.myriarch.myrctl.view.HistoryDescription;
import dev.myriarch.myrctl.view.TerminalText;
import dev.myriarch.myrctl.view.WarningText;
import dev.myriarch.platform.gen.Operation;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints the fleets against the latest commits, or the history of one fleet. */
@Command(
        name = "status",
        description = {
            "Shows what each fleet runs, which commits wait, and why.",
            "Output formats (-o): text, json or yaml."
        },
        footer = {
            "",
            "Examples:",
            "  myrctl status",
            "  myrctl status web-production",
            "",
            "Exit codes: 0 printed, 1 not found, 2 usage or other error, 4 not signed in or not permitted, 5 no response."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class FleetStatusCommand implements Callable<Integer> {
    private static final int MAX_REVISIONS = 50;

    private final CliContext cli;

    @Parameters(
            arity = "0..1",
            paramLabel = "FLEET",
            description = "Shows this fleet's revisions, with reasons and commands.")
    private @Nullable String fleet;

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "Number of revisions, at most 50 (default: 5).")
    private int limit = 5;

    @Mixin private final ServerOptions options = new ServerOptions();
    @Mixin private final FormatOption outputFormat = new FormatOption();

    public FleetStatusCommand(CliContext cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() {
        String format = outputFormat.choice(List.of("text", "json", "yaml"));
        if (limit < 1 || limit > MAX_REVISIONS) {
            throw CommandException.trouble("--limit must be from 1 to " + MAX_REVISIONS);
        }
        try (RestClient server = options.connect(cli)) {
            Value history =
                    fleet == null
                            ? server.get(
                                    Operation.LIST_FLEET_HISTORY,
                                    Map.of(),
                                    List.of(
                                            new RestClient.Parameter(
                                                    "limit", Integer.toString(limit))))
                            : server.get(
                                    Operation.GET_FLEET_HISTORY, Map.of("name", fleet), List.of());
            if (fleet == null) {
                // Scripts expect the table's header in the first line of standard output.
                WarningText.ofOverview(history, _ -> true).forEach(cli.err()::println);
                cli.err().flush();
            }
            cli.out()
                    .print(
                            OutputText.structured(format, history)
                                    .map(text -> text + "\n")
                                    .orElseGet(() -> text(history)));
            return 0;
        }
    }

    private String text(Value history) {
        if (fleet != null) {
            return TerminalText.of(cli, history, HistoryDescription.ofFleet(history, limit));
        }
        String table = HistoryDescription.ofAll(history);
        return table + TerminalText.notes(cli, table);
    }
}
