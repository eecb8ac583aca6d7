package dev.myriarch.myrctl.server;

import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.remote.RemoteException;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.view.WarningText;
import dev.myriarch.platform.gen.view.FleetHistoryOverviewView;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Prints each warning of the server's statuses once, to standard error. Confined to one thread. */
final class WarningPrinter {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(15);

    private final CliContext cli;
    private final Set<String> printed = new HashSet<>();
    private long dueAt = System.nanoTime();

    WarningPrinter(CliContext cli) {
        this.cli = cli;
    }

    void print(List<String> lines) {
        lines.stream().filter(printed::add).forEach(cli.err()::println);
        cli.err().flush();
    }

    /** As {@link #query}, but not with every poll of a wait: the response has all fleets. */
    void poll(RestClient server, String fleet) {
        if (System.nanoTime() - dueAt >= 0) {
            query(server, fleet);
        }
    }

    /**
     * Prints the server's warnings, and those of one fleet.
     *
     * @param fleet may be empty
     */
    void query(RestClient server, String fleet) {
        query(server, fleet::equals);
    }

    void query(RestClient server, Predicate<String> includesFleet) {
        dueAt = System.nanoTime() + POLL_INTERVAL.toNanos();
        try {
            FleetHistoryOverviewView overview =
                    server.get(
                            FleetHistoryOverviewView.LIST_FLEET_HISTORY,
                            Map.of(),
                            List.of(new RestClient.Parameter("limit", "1")));
            print(WarningText.ofOverview(overview, includesFleet));
        } catch (RemoteException _) {
            // The command's own request reports the error.
        }
    }
}
