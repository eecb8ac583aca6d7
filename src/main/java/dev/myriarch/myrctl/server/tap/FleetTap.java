package dev.myriarch.myrctl.server.tap;

import dev.myriarch.lib.base.GoDuration;
import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.pipeline.SampleFiles;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.remote.RestClient.Parameter;
import dev.myriarch.myrctl.server.AgentIdResolver;
import dev.myriarch.platform.gen.view.AgentDetailView;
import dev.myriarch.platform.gen.view.AgentSummaryPageView;
import dev.myriarch.platform.gen.view.AgentSummaryView;
import dev.myriarch.platform.gen.view.TemporaryChangePlanView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A tap before the processors that the server would allow on one agent of a fleet.
 *
 * @param warnings what the two restarts cost; for the user to confirm before {@link #take}
 */
public record FleetTap(
        RestClient server, String agentId, String host, String pipeline, List<String> warnings) {
    private static final int MAX_CANDIDATES = 10;

    /**
     * Changes nothing.
     *
     * @param agent a host name or an ID; empty for the first online collector that can be tapped
     * @throws CommandException with the first agent's obstacle if none can be tapped
     */
    public static FleetTap plan(
            RestClient server, String fleet, String pipeline, Optional<String> agent) {
        List<String> obstacles = new ArrayList<>();
        for (AgentSummaryView each :
                agent.map(name -> List.of(named(server, fleet, name)))
                        .orElseGet(() -> online(server, fleet))) {
            String host = each.hostname();
            TemporaryChangePlanView plan =
                    server.post(
                            TemporaryChangePlanView.PLAN_TEMPORARY_CHANGE,
                            Map.of("id", each.id()),
                            request(pipeline));
            if (plan.allowed()) {
                return new FleetTap(server, each.id(), host, pipeline, plan.warnings());
            }
            obstacles.add(
                    "the host %s cannot be tapped: %s".formatted(host, plan.obstacle().reason()));
        }
        throw refusal(
                obstacles.isEmpty()
                        ? "the server has no online collector in the fleet %s; \"myrctl get agents\" lists the agents"
                                .formatted(fleet)
                        : obstacles.getFirst());
    }

    /**
     * Blocks until the tap has finished or is cancelled. Ends it in every case, also when the
     * thread is interrupted, which deletes the records on the server.
     *
     * @param duration from 10 seconds to 10 minutes, including the collector's restart
     */
    public TapSample take(
            Duration duration,
            int maxRecords,
            BooleanSupplier isCancelled,
            Consumer<String> progress) {
        Map<String, Value> request = new HashMap<>(request(pipeline));
        request.put("duration", Value.of(GoDuration.format(duration)));
        request.put("maxRecords", Value.of(maxRecords));
        return new TapSession(server, Map.of("id", agentId), progress)
                .run(new Value.Mapping(request), isCancelled, _ -> {});
    }

    /** For saving the sample, which has passed none of the pipeline's processors. */
    public SampleFiles.Origin origin(TapSample sample) {
        return new SampleFiles.Origin(
                host,
                pipeline,
                List.of(),
                false,
                sample.recordsPerSecond(),
                sample.missing(),
                Instant.now());
    }

    private static Map<String, Value> request(String pipeline) {
        return Map.of(
                "kind", Value.of("tap"),
                "pipeline", Value.of(pipeline),
                "position", Value.of("before"),
                "reason", Value.of("myrctl edit"));
    }

    private static AgentSummaryView named(RestClient server, String fleet, String agent) {
        Map<String, String> path = Map.of("id", AgentIdResolver.id(server, agent));
        AgentSummaryView summary = server.get(AgentDetailView.GET_AGENT, path).summary();
        if (!summary.fleetName().equals(fleet)) {
            throw refusal(
                    "%s is not in the fleet %s; name one of its agents".formatted(agent, fleet));
        }
        return summary;
    }

    private static List<AgentSummaryView> online(RestClient server, String fleet) {
        List<Parameter> query =
                List.of(
                        new Parameter("fleet", fleet),
                        new Parameter("kind", "collector"),
                        new Parameter("status", "online"),
                        new Parameter("limit", String.valueOf(MAX_CANDIDATES)));
        return server.get(AgentSummaryPageView.LIST_AGENTS, Map.of(), query).items();
    }

    private static CommandException refusal(String message) {
        return CommandException.negative(OutputText.plain(message));
    }
}
