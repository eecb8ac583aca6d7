package dev.myriarch.myrctl.server.status;

import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.FormatOption;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.server.ServerOptions;
import dev.myriarch.myrctl.view.HistoryDescription;
import dev.myriarch.myrctl.view.TermNotes;
import dev.myriarch.myrctl.view.WarningText;
import dev.myriarch.platform.gen.view.FleetHistoryOverviewView;
import dev.myriarch.platform.gen.view.FleetHistoryView;
import dev.myriarch.platform.gen.view.View;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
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
            if (fleet == null) {
                printOverview(server, format);
            } else {
                FleetHistoryView history =
                        server.get(FleetHistoryView.GET_FLEET_HISTORY, Map.of("name", fleet));
                String text = HistoryDescription.ofFleet(history, limit);
                print(format, history, () -> TermNotes.appendedTo(text));
            }
            return 0;
        }
    }

    private void printOverview(RestClient server, String format) {
        var latest = new RestClient.Parameter("limit", Integer.toString(limit));
        FleetHistoryOverviewView overview =
                server.get(FleetHistoryOverviewView.LIST_FLEET_HISTORY, Map.of(), List.of(latest));
        // Scripts expect the table's header in the first line of standard output.
        WarningText.ofOverview(overview, _ -> true).forEach(cli.err()::println);
        cli.err().flush();
        String table = HistoryDescription.ofAll(overview);
        print(format, overview, () -> TermNotes.appendedTo(table));
    }

    private void print(String format, View response, Supplier<String> text) {
        cli.out()
                .print(
                        OutputText.structured(format, response.raw())
                                .map(each -> each + "\n")
                                .orElseGet(text));
    }
}
