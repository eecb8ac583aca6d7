package dev.myriarch.myrctl.server;

import static dev.myriarch.myrctl.cli.OutputText.plain;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.ConfirmationPrompt;
import dev.myriarch.myrctl.remote.RemoteException;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.remote.RestClient.Parameter;
import dev.myriarch.myrctl.view.Column;
import dev.myriarch.myrctl.view.ShortId;
import dev.myriarch.myrctl.view.TextTable;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.view.ActionAcceptedView;
import dev.myriarch.platform.gen.view.AgentDetailView;
import dev.myriarch.platform.gen.view.AgentSummaryView;
import dev.myriarch.platform.gen.view.WindowCalendarView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The agents that an action applies to: one by its name, or all that match a search. */
public final class AgentSelection {
    private static final int MAX_AGENTS = 1_000;
    private static final int HOSTS_IN_PROMPT = 5;

    /** With an unset shell variable, a search would select other agents than were meant. */
    private static final Pattern INCOMPLETE =
            Pattern.compile("^[\\s()]*$|\\w(==?|:)(\"\")?(\\s|\\)|$)|[=<>~]\\s*(\\)|$)");

    private static final List<Column<Result>> RESULT_COLUMNS =
            List.of(
                    Column.of("HOST", row -> row.agent().hostname()),
                    Column.of("ID", row -> ShortId.of(row.agent().id())),
                    Column.of("RESULT", row -> row.isDone() ? "ok" : "rejected"),
                    Column.of("MESSAGE", Result::message));

    @Parameters(arity = "0..1", paramLabel = "AGENT", description = AgentIdResolver.HELP)
    private @Nullable String agent;

    @Option(
            names = {"-q", "--query"},
            paramLabel = "SEARCH",
            description =
                    "Instead of AGENT: all agents that myrctl get agents lists for this search, after confirmation.")
    private @Nullable String search;

    @Mixin private final ConfirmationPrompt confirmation = new ConfirmationPrompt();
    @Mixin private final ActionOptions options = new ActionOptions();

    /** Returns the exit code, which is not 0 if the server rejected the action for any agent. */
    public int run(CliContext cli, String verb, Operation operation, Map<String, Value> body) {
        return run(cli, verb, operation, List.of(), body);
    }

    boolean isSearch() {
        return search != null;
    }

    int run(
            CliContext cli,
            String verb,
            Operation operation,
            List<Parameter> query,
            Map<String, Value> body) {
        return run(
                cli,
                verb,
                operation,
                (server, id) ->
                        new ActionAcceptedView(
                                server.post(
                                        operation,
                                        Map.of("id", id),
                                        query,
                                        new Value.Mapping(body))));
    }

    /**
     * @param action gets an agent's ID, and returns a response with a message
     */
    int run(
            CliContext cli,
            String verb,
            Operation operation,
            BiFunction<RestClient, String, ActionAcceptedView> action) {
        boolean isDecommission = operation == Operation.DECOMMISSION_HOST;
        String name = agent;
        if (name != null && search == null) {
            return options.run(
                    cli,
                    server -> {
                        String id = AgentIdResolver.id(server, name);
                        if (isDecommission) {
                            AgentDetailView found =
                                    server.get(AgentDetailView.GET_AGENT, Map.of("id", id));
                            confirmation.ask(
                                    cli,
                                    "permanently decommission the host of "
                                            + AgentIdResolver.candidate(found.summary()));
                        }
                        return action.apply(server, id);
                    },
                    ActionOptions::message);
        }
        if (name != null || search == null) {
            throw CommandException.trouble(
                    "%s %s needs an agent's host name or ID, or --query, but not both"
                            .formatted(isDecommission ? "host" : "agent", verb));
        }
        if (INCOMPLETE.matcher(search).find()) {
            throw CommandException.trouble(
                    "the search \"%s\" is empty or has a term without a value; nothing was done"
                            .formatted(search));
        }
        try (RestClient server = options.connect(cli)) {
            List<AgentSummaryView> matching = select(cli, server, search);
            List<AgentSummaryView> agents =
                    isDecommission ? onePerHost(server, matching) : matching;
            if (operation == Operation.RESTART_AGENT) {
                warnOfFreezes(cli, server, agents);
            }
            confirmation.ask(
                    cli,
                    "%s %s at once (%s)"
                            .formatted(
                                    verb,
                                    Plural.of(agents.size(), isDecommission ? "host" : "agent"),
                                    hosts(agents)));
            return runOnEach(cli, agents, id -> action.apply(server, id));
        }
    }

    private static List<AgentSummaryView> select(CliContext cli, RestClient server, String search) {
        // In a lenient search, a negated term with a misspelt key would select every agent.
        ResourceClient.Found found =
                new ResourceClient(server, ResourceTable.AGENTS)
                        .list(
                                List.of(new Parameter("q", search), ResourceClient.STRICT),
                                MAX_AGENTS);
        found.warnings().forEach(each -> cli.err().println("warning: " + plain(each)));
        cli.err().flush();
        if (found.items().isEmpty()) {
            throw CommandException.negative("no agent matches the search; nothing was done");
        }
        if (found.total() > MAX_AGENTS) {
            throw CommandException.trouble(
                    "%d agents match, and the limit is %d; narrow the search"
                            .formatted(found.total(), MAX_AGENTS));
        }
        return found.as(AgentSummaryView::new);
    }

    /** Leaves out updaters whose collector is selected too, because they are deleted with it. */
    private static List<AgentSummaryView> onePerHost(
            RestClient server, List<AgentSummaryView> agents) {
        Set<String> ids = agents.stream().map(each -> each.id()).collect(Collectors.toSet());
        return agents.stream()
                .filter(each ->
                        !each.kind().equals("updater") || !ids.contains(linkedId(server, each)))
                .toList();
    }

    private static String linkedId(RestClient server, AgentSummaryView agent) {
        Map<String, String> path = Map.of("id", agent.id());
        return server.get(AgentDetailView.GET_AGENT, path).linkedAgent().id();
    }

    private static void warnOfFreezes(
            CliContext cli, RestClient server, List<AgentSummaryView> agents) {
        Set<String> fleets =
                agents.stream().map(each -> each.fleetName()).collect(Collectors.toSet());
        List<String> warnings;
        try {
            warnings = FreezeWarnings.of(server.get(WindowCalendarView.GET_WINDOWS), fleets);
        } catch (RemoteException e) {
            // A restart needs neither this route nor the permission for it.
            warnings = List.of("could not check for freezes: " + e.getMessage());
        }
        warnings.forEach(text -> cli.err().println("warning: " + plain(text)));
        cli.err().flush();
    }

    private static String hosts(List<AgentSummaryView> agents) {
        String first =
                agents.stream()
                        .limit(HOSTS_IN_PROMPT)
                        .map(each -> each.hostname())
                        .collect(Collectors.joining(", "));
        int others = agents.size() - HOSTS_IN_PROMPT;
        return plain(others > 0 ? "%s and %d more".formatted(first, others) : first);
    }

    /** Continues after a rejection. Any other failure ends the run, after the results so far. */
    private int runOnEach(
            CliContext cli,
            List<AgentSummaryView> agents,
            Function<String, ActionAcceptedView> action) {
        List<Result> results = new ArrayList<>();
        int exitCode = 0;
        try {
            for (AgentSummaryView each : agents) {
                try {
                    results.add(
                            new Result(each, true, ActionOptions.message(action.apply(each.id()))));
                } catch (RemoteException e) {
                    if (e.kind() != RemoteException.Kind.REFUSED
                            && e.kind() != RemoteException.Kind.NOT_PERMITTED) {
                        throw e;
                    }
                    results.add(new Result(each, false, String.valueOf(e.getMessage())));
                    exitCode = Math.max(exitCode, CommandException.exitCode(e.kind()));
                }
            }
        } finally {
            List<Value> items = results.stream().map(Result::toValue).toList();
            Value page = new Value.Mapping(Map.of("items", new Value.Sequence(items)));
            options.print(cli, page, () -> TextTable.of(RESULT_COLUMNS, results));
        }
        return exitCode;
    }

    private record Result(AgentSummaryView agent, boolean isDone, String message) {
        Value toValue() {
            Map<String, Value> fields = new LinkedHashMap<>();
            fields.put("id", Value.of(agent.id()));
            fields.put("hostname", Value.of(agent.hostname()));
            fields.put("done", Value.of(isDone));
            fields.put("message", Value.of(message));
            return new Value.Mapping(fields);
        }
    }
}
