package dev.myriarch.myrctl.server;

import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.remote.RestClient.Parameter;
import dev.myriarch.myrctl.view.ShortId;
import dev.myriarch.platform.gen.view.AgentSummaryView;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Resolves a host name or a short ID on the command line to the agent ID that the API requires. */
public final class AgentIdResolver {
    public static final String HELP = "Host name (case-insensitive), or a full or short agent ID.";

    private static final int MAX_CANDIDATES = 10;

    private AgentIdResolver() {}

    /** An exact host name wins over one in another letter case, and that over a short ID. */
    public static String id(RestClient server, String given) {
        if (ShortId.isFull(given)) {
            return given;
        }
        List<AgentSummaryView> agents = list(server, "attr", "host.name=" + given);
        // Other characters have a meaning in a search.
        if (agents.isEmpty() && given.matches("[\\p{L}\\p{N}_.-]+")) {
            agents =
                    list(server, "q", "host=" + given).stream()
                            .filter(each -> each.hostname().equalsIgnoreCase(given))
                            .toList();
        }
        agents = withoutReplaced(withoutUpdaters(agents));
        if (agents.isEmpty() && ShortId.isAbbreviation(given)) {
            agents =
                    list(server, "q", "id=*%s OR id=%s*".formatted(given, given)).stream()
                            .filter(each -> ShortId.abbreviates(given, each.id()))
                            .toList();
        }
        if (agents.isEmpty()) {
            throw CommandException.negative(
                    "there is no agent on host \"%s\"%s; \"myrctl get agents\" lists them"
                            .formatted(
                                    given,
                                    ShortId.isAbbreviation(given) ? " or with that ID" : ""));
        }
        if (agents.size() > 1) {
            throw CommandException.trouble(
                    "several agents match \"%s\", so give an ID: %s"
                            .formatted(
                                    given,
                                    agents.stream()
                                            .map(AgentIdResolver::candidate)
                                            .collect(Collectors.joining(", "))));
        }
        return agents.getFirst().id();
    }

    /** An updater reports the host name of its collector, and the name means the collector. */
    static List<AgentSummaryView> withoutUpdaters(List<AgentSummaryView> agents) {
        List<AgentSummaryView> others =
                agents.stream().filter(each -> !each.kind().equals("updater")).toList();
        // A full page may omit a second collector.
        return others.isEmpty() || agents.size() >= MAX_CANDIDATES ? agents : others;
    }

    /** A migrated host keeps the offline entry of its read-only collector until that is deleted. */
    static List<AgentSummaryView> withoutReplaced(List<AgentSummaryView> agents) {
        if (agents.size() >= MAX_CANDIDATES
                || agents.stream().noneMatch(AgentIdResolver::isOnline)) {
            return agents;
        }
        return agents.stream()
                .filter(each -> isOnline(each) || !each.kind().equals("read_only_collector"))
                .toList();
    }

    private static boolean isOnline(AgentSummaryView agent) {
        return agent.status().equals("online");
    }

    private static List<AgentSummaryView> list(RestClient server, String parameter, String value) {
        ResourceClient client = new ResourceClient(server, ResourceTable.AGENTS);
        List<Parameter> filter = List.of(new Parameter(parameter, value));
        List<AgentSummaryView> agents =
                client.list(filter, MAX_CANDIDATES).as(AgentSummaryView::new);
        if (agents.size() == MAX_CANDIDATES
                && agents.stream().anyMatch(AgentSummaryView::revoked)) {
            agents = client.list(filter, Integer.MAX_VALUE).as(AgentSummaryView::new);
        }
        // Only an agent of the same kind takes the name from a revoked one.
        Set<String> current =
                agents.stream()
                        .filter(each -> !each.revoked())
                        .map(each -> each.kind())
                        .collect(Collectors.toSet());
        return agents.stream()
                .filter(each -> !each.revoked() || !current.contains(each.kind()))
                .limit(MAX_CANDIDATES)
                .toList();
    }

    static String candidate(AgentSummaryView agent) {
        return OutputText.plain(
                "%s (%s, %s, %s)"
                        .formatted(
                                agent.id(),
                                agent.hostname(),
                                agent.kind(),
                                agent.revoked() ? "revoked" : agent.status()));
    }
}
