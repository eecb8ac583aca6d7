package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.view.FlowTables;
import dev.myriarch.myrctl.view.VolumeTables;
import dev.myriarch.platform.gen.view.AgentFlowView;
import dev.myriarch.platform.gen.view.DestinationOutageView;
import dev.myriarch.platform.gen.view.FleetFlowView;
import dev.myriarch.platform.gen.view.FlowAgentView;
import dev.myriarch.platform.gen.view.FlowOverviewView;
import dev.myriarch.platform.gen.view.View;
import dev.myriarch.platform.gen.view.VolumeRankingView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the current data flow of fleets and agents. */
@Command(
        name = "top",
        description = {
            "Shows how many items collectors receive, send and lose per second, with their queues, CPU and memory.",
            "Requires spec.selfTelemetry in the fleet; bytes, which are uncompressed, require its field bytes."
        },
        footer = {
            "",
            "Examples:",
            "  myrctl top                       every fleet",
            "  myrctl top fleet edge            the components of a fleet",
            "  myrctl top agents --fleet edge   agents that drop data, then the busiest",
            "  myrctl top agent web-1           the components of an agent",
            "  myrctl top volume --sort growth  fleets, destinations, sources and hosts by bytes",
            "",
            "Exit codes: 0 printed, 1 not found, 2 usage or other error, 4 not signed in or not permitted, 5 no response."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class TopCommand implements Callable<Integer> {
    static final String HOW_TO_ENABLE = "set spec.selfTelemetry.enabled in the fleet";

    /** The API returns this many for each fleet. */
    private static final int MAX_AGENTS = 50;

    private final CliContext cli;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "KIND",
            description = "fleets (default) or agents, also in the singular; or volume.")
    private String kind = "fleets";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NAME",
            description = "Fleet name, or an agent's host name or ID.")
    private @Nullable String name;

    @Option(
            names = "--fleet",
            paramLabel = "FLEET",
            description = "With agents or volume: only this fleet.")
    private @Nullable String fleet;

    @Option(
            names = "--range",
            paramLabel = "RANGE",
            description = "With volume: the period of the means, 24h (default) or 7d.")
    private @Nullable String range;

    @Option(
            names = "--sort",
            paramLabel = "ORDER",
            description = "With volume: volume (default), or growth over the period before.")
    private @Nullable String sort;

    @Mixin private final ActionOptions options = new ActionOptions();

    public TopCommand(CliContext cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() {
        if (kind.equalsIgnoreCase("volume")) {
            return volume();
        }
        if (range != null || sort != null) {
            throw CommandException.trouble(
                    "--range and --sort apply only to \"myrctl top volume\"");
        }
        boolean isAgents = kind.matches("(?i)agents?");
        if (!isAgents && !kind.matches("(?i)fleets?")) {
            throw CommandException.trouble(
                    "top shows fleets or agents, not \"%s\"; for one agent: myrctl top agent HOST"
                            .formatted(kind));
        }
        String one = name;
        if (fleet != null && (!isAgents || one != null)) {
            throw CommandException.trouble("--fleet applies only to \"myrctl top agents\"");
        }
        try (RestClient server = options.connect(cli)) {
            if (one == null || !isAgents) {
                // A fleet that has stopped exporting counts no dropped data.
                String only = isAgents ? fleet : one;
                new WarningPrinter(cli).query(server, each -> only == null || only.equals(each));
            }
            if (one == null && isAgents) {
                printBusiestAgents(server);
            } else if (one == null) {
                FlowOverviewView flow = overview(server);
                print(
                        flow.raw(),
                        flow.fleets().isEmpty(),
                        flow.outages(),
                        () -> FlowTables.fleets(flow.fleets()));
            } else if (isAgents) {
                AgentFlowView flow = agentFlow(server, AgentIdResolver.id(server, one));
                print(
                        flow.raw(),
                        flow.reportedAt().isEmpty(),
                        List.of(),
                        () -> FlowTables.agent(flow));
            } else {
                FleetFlowView flow = fleetFlow(server, one);
                print(
                        flow.raw(),
                        flow.topAgents().isEmpty(),
                        flow.outages(),
                        () -> FlowTables.fleet(flow));
            }
            return 0;
        }
    }

    private int volume() {
        String period = Objects.requireNonNullElse(range, "24h");
        String order = Objects.requireNonNullElse(sort, "volume");
        if (name != null || !period.matches("24h|7d") || !order.matches("volume|growth")) {
            throw CommandException.trouble(
                    "usage: myrctl top volume [--fleet FLEET] [--range 24h|7d] [--sort volume|growth]");
        }
        List<RestClient.Parameter> query =
                new ArrayList<>(
                        List.of(
                                new RestClient.Parameter("range", period),
                                new RestClient.Parameter("sort", order)));
        if (fleet != null) {
            query.add(new RestClient.Parameter("fleet", fleet));
        }
        try (RestClient server = options.connect(cli)) {
            VolumeRankingView ranking =
                    server.get(VolumeRankingView.GET_FLOW_VOLUME, Map.of(), query);
            VolumeTables.hint(ranking).ifPresent(cli.err()::println);
            options.print(cli, ranking, each -> VolumeTables.of(each, period));
            return 0;
        }
    }

    /**
     * @param isEmpty whether there are no reports; zeros would read as "no traffic"
     */
    private void print(
            Value flow,
            boolean isEmpty,
            List<DestinationOutageView> outages,
            Supplier<String> text) {
        if (isEmpty) {
            cli.err()
                    .println(
                            "no data flow is reported; the first figures take one report interval and up to a minute. If self-telemetry is off, "
                                    + HOW_TO_ENABLE);
        }
        if (options.isText()) {
            FlowTables.outages(outages).lines().forEach(cli.err()::println);
        }
        if (!isEmpty || !options.isText()) {
            options.print(cli, flow, text);
        }
    }

    private void printBusiestAgents(RestClient server) {
        List<String> fleets =
                fleet != null
                        ? List.of(fleet)
                        : overview(server).fleets().stream()
                                .map(each -> each.fleet())
                                .filter(each -> !each.isEmpty())
                                .toList();
        List<FleetFlowView> flows = fleets.stream().map(each -> fleetFlow(server, each)).toList();
        List<FlowAgentView> agents =
                flows.stream()
                        .flatMap(flow -> flow.topAgents().stream())
                        .sorted(FlowTables.BY_CONCERN)
                        .limit(MAX_AGENTS)
                        .toList();
        long total = flows.stream().mapToLong(flow -> flow.agentsReporting()).sum();
        if (total > agents.size()) {
            cli.err().println("the top %d of %d reporting agents".formatted(agents.size(), total));
        }
        Value page =
                new Value.Mapping(Map.of("total", Value.of(total), "items", View.sequence(agents)));
        print(page, agents.isEmpty(), List.of(), () -> FlowTables.agents(agents));
    }

    private static FlowOverviewView overview(RestClient server) {
        return server.get(FlowOverviewView.GET_FLOW);
    }

    private static FleetFlowView fleetFlow(RestClient server, String fleet) {
        return server.get(FleetFlowView.GET_FLEET_FLOW, Map.of("name", fleet));
    }

    static AgentFlowView agentFlow(RestClient server, String id) {
        return server.get(AgentFlowView.GET_AGENT_FLOW, Map.of("id", id));
    }
}
