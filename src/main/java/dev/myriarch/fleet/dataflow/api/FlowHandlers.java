package dev.myriarch.fleet.dataflow.api;

import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.ByteKey;
import dev.myriarch.fleet.dataflow.CollectorLogEntry;
import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.CurrentFlow;
import dev.myriarch.fleet.dataflow.FleetFlow;
import dev.myriarch.fleet.dataflow.FleetSum;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.dataflow.FlowStore;
import dev.myriarch.fleet.dataflow.SeriesPoint;
import dev.myriarch.fleet.dataflow.VolumeRanking;
import dev.myriarch.fleet.dataflow.VolumeRankings;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.AgentLogListDto;
import dev.myriarch.platform.gen.DestinationOutageDto;
import dev.myriarch.platform.gen.FleetFlowDto;
import dev.myriarch.platform.gen.FlowAgentDto;
import dev.myriarch.platform.gen.FlowOverviewDto;
import dev.myriarch.platform.gen.FlowPointDto;
import dev.myriarch.platform.gen.FlowSeriesDto;
import dev.myriarch.platform.gen.LogContentsDto;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.Query;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** Shows the data flow of agents and fleets, and the collectors' logs. Thread-safe. */
public final class FlowHandlers {
    /** An older sum is from a leader that has stopped, and is not shown as the present. */
    private static final Duration MAX_SUM_AGE = Duration.ofMinutes(3);

    private record Range(Duration length, Duration step, SeriesPoint.Resolution resolution) {}

    private final FlowStore store;
    private final VolumeRankings rankings;
    private final Function<ApiRequest, AgentId> visibleAgent;
    private final Predicate<String> fleetExists;
    private final InstantSource clock;

    /**
     * @param fleetExists whether the active revision has a fleet of this name
     */
    public FlowHandlers(
            FlowStore store,
            Function<ApiRequest, AgentId> visibleAgent,
            Predicate<String> fleetExists,
            InstantSource clock) {
        this.store = store;
        rankings = new VolumeRankings(store);
        this.visibleAgent = visibleAgent;
        this.fleetExists = fleetExists;
        this.clock = clock;
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(
                Operation.GET_FLOW,
                this::overview,
                Operation.GET_FLOW_SERIES,
                this::series,
                Operation.GET_FLOW_VOLUME,
                this::volume,
                Operation.GET_FLEET_FLOW,
                this::fleet,
                Operation.GET_AGENT_FLOW,
                this::agent,
                Operation.LIST_AGENT_LOGS,
                this::logs);
    }

    private ApiResponse overview(ApiRequest request) {
        FleetScope scope = request.required(Principal.class).fleets();
        List<String> named = request.required(Query.class).texts("agent");
        return ApiResponse.json(overview(scope, named).toValue());
    }

    /** The data flow of the visible fleets, and of the agents whose IDs are {@code named}. */
    public FlowOverviewDto overview(FleetScope scope, List<String> named) {
        return FlowBodies.overview(
                store.fleets().stream()
                        .filter(fleet -> scope.sees(fleet.fleet()) && isRecent(fleet))
                        .toList(),
                named.isEmpty() ? Optional.empty() : Optional.of(rates(named, scope)),
                outages(scope::sees));
    }

    private List<FlowAgentDto> rates(List<String> agents, FleetScope scope) {
        return store
                .reporting(agents.stream().map(FlowHandlers::agentId).toList(), clock.instant())
                .stream()
                .filter(agent -> scope.sees(agent.fleet()))
                .sorted(Comparator.comparing(CurrentFlow::hostName))
                .map(agent -> FlowBodies.topAgent(agent, clock.instant()))
                .toList();
    }

    private List<DestinationOutageDto> outages(Predicate<String> fleets) {
        Instant now = clock.instant();
        return store.outages(now).stream()
                .flatMap(each -> each.within(fleets).stream())
                .map(each -> FlowBodies.outage(each, now))
                .toList();
    }

    private static AgentId agentId(String text) {
        return AgentId.parse(text)
                .orElseThrow(() ->
                        new MyriarchException(
                                ErrorCode.BAD_REQUEST,
                                "the parameter agent must be a full agent ID"));
    }

    private ApiResponse fleet(ApiRequest request) {
        String name = visibleFleet(request, request.path("name"));
        Optional<FleetFlow> stored = store.fleet(name).filter(this::isRecent);
        FleetFlow flow = stored.orElseGet(() -> new FleetSum().result(name, clock.instant()));
        List<FlowAgentDto> top =
                store.current(flow.topAgents()).stream()
                        // An agent may have moved to a fleet that the caller doesn't see.
                        .filter(agent -> agent.fleet().equals(name))
                        .sorted(
                                Comparator.comparingInt(
                                        agent -> flow.topAgents().indexOf(agent.agent())))
                        .map(agent -> FlowBodies.topAgent(agent, clock.instant()))
                        .toList();
        return ApiResponse.json(
                FleetFlowDto.withFleet(name)
                        .time(stored.map(FleetFlow::at))
                        .agentsReporting(flow.agentsReporting())
                        .agentsDropping(flow.agentsDropping())
                        .totals(FlowBodies.totals(flow.figures()))
                        .components(FlowBodies.components(flow.figures(), flow.errors()))
                        .topAgents(top)
                        .agentsQueued(Optional.of(flow.agentsQueued()))
                        .outages(Optional.of(outages(name::equals)))
                        .contents(contents(flow))
                        .toValue());
    }

    /** One report of a small fleet has too few sampled records for a rare property. */
    private Optional<LogContentsDto> contents(FleetFlow flow) {
        if (!ContentBodies.isCounted(flow.figures())) {
            return Optional.empty();
        }
        Instant now = clock.instant();
        return ContentBodies.ofFleet(
                store.series(
                        Set.of(flow.fleet()),
                        SeriesPoint.Resolution.FINE,
                        now.minus(ContentBodies.PERIOD)),
                now);
    }

    private ApiResponse agent(ApiRequest request) {
        AgentId id = visibleAgent.apply(request);
        AgentFlow flow =
                store.find(List.of(id))
                        .getOrDefault(id, new AgentFlow(List.of(), Map.of(), Optional.empty()));
        return ApiResponse.json(FlowBodies.agent(flow, clock.instant()).toValue());
    }

    private ApiResponse logs(ApiRequest request) {
        List<CollectorLogEntry> entries =
                store.logs(
                        visibleAgent.apply(request),
                        request.required(Query.class).integer("limit"));
        return ApiResponse.json(
                new AgentLogListDto(entries.stream().map(FlowBodies::log).toList()).toValue());
    }

    private ApiResponse series(ApiRequest request) {
        Query query = request.required(Query.class);
        Range range = range(query.text("range").orElseThrow());
        Optional<String> fleet = query.text("fleet").map(name -> visibleFleet(request, name));
        Optional<ComponentRef> component = query.text("component").map(FlowHandlers::component);
        if (component.isPresent() && fleet.isEmpty()) {
            throw new MyriarchException(
                    ErrorCode.BAD_REQUEST, "the parameter component needs the parameter fleet");
        }
        Set<String> fleets =
                fleet.map(Set::of)
                        .or(() -> request.required(Principal.class).fleets().seen())
                        .orElse(Set.of(SeriesPoint.ALL_FLEETS));
        Instant now = clock.instant();
        Instant from = SeriesPoint.floor(now.minus(range.length()), range.step());
        List<FlowPointDto> points =
                SeriesPoint.resample(store.series(fleets, range.resolution(), from), range.step())
                        .entrySet()
                        .stream()
                        .map(point ->
                                new FlowPointDto(
                                        point.getKey(),
                                        FlowBodies.totals(
                                                component
                                                        .map(wanted ->
                                                                only(wanted, point.getValue()))
                                                        .orElse(point.getValue()))))
                        .toList();
        return ApiResponse.json(
                new FlowSeriesDto(from, now, Math.toIntExact(range.step().toSeconds()), points)
                        .toValue());
    }

    private ApiResponse volume(ApiRequest request) {
        Query query = request.required(Query.class);
        FleetScope scope = request.required(Principal.class).fleets();
        Optional<String> only = query.text("fleet").map(name -> visibleFleet(request, name));
        List<FleetFlow> fleets =
                store.fleets().stream()
                        .filter(each -> scope.sees(each.fleet()) && isRecent(each))
                        .filter(each -> only.map(each.fleet()::equals).orElse(true))
                        .toList();
        VolumeRankings.Question question =
                new VolumeRankings.Question(
                        range(query.text("range").orElseThrow()).length(),
                        VolumeRanking.Order.valueOf(
                                query.text("sort").orElseThrow().toUpperCase(Locale.ROOT)),
                        query.integer("limit"));
        return ApiResponse.json(
                FlowBodies.ranking(rankings.of(fleets, question, clock.instant())).toValue());
    }

    private static Range range(String name) {
        return switch (name) {
            case "1h" ->
                    new Range(
                            Duration.ofHours(1),
                            Duration.ofMinutes(1),
                            SeriesPoint.Resolution.FINE);
            case "6h" ->
                    new Range(
                            Duration.ofHours(6),
                            Duration.ofMinutes(2),
                            SeriesPoint.Resolution.FINE);
            case "24h" ->
                    new Range(
                            Duration.ofDays(1),
                            Duration.ofMinutes(15),
                            SeriesPoint.Resolution.COARSE);
            case "7d" ->
                    new Range(
                            Duration.ofDays(7), Duration.ofHours(1), SeriesPoint.Resolution.COARSE);
            case "30d" ->
                    new Range(
                            Duration.ofDays(30),
                            Duration.ofHours(4),
                            SeriesPoint.Resolution.COARSE);
            default -> throw new IllegalArgumentException("the contract has no range " + name);
        };
    }

    private static ComponentRef component(String text) {
        String[] parts = text.split("/", 2);
        return FlowComponentKind.parse(parts[0])
                .filter(kind ->
                        parts.length == 2
                                && (kind == FlowComponentKind.RECEIVER
                                        || kind == FlowComponentKind.EXPORTER))
                .map(kind -> new ComponentRef(kind, parts[1]))
                .orElseThrow(() ->
                        new MyriarchException(
                                ErrorCode.BAD_REQUEST,
                                "the parameter component must be receiver/ID or exporter/ID, such as exporter/otlp_http/gateway"));
    }

    private static FlowFigures only(ComponentRef component, FlowFigures figures) {
        Map<ComponentSignal, ComponentFigures> components = new HashMap<>(figures.components());
        components.keySet().removeIf(key -> !key.component().equals(component));
        ByteKey total =
                component.kind() == FlowComponentKind.EXPORTER ? ByteKey.SENT : ByteKey.RECEIVED;
        return new FlowFigures(
                components,
                figures.memoryBytes(),
                figures.cpu(),
                Map.of(total, figures.bytesOf(ByteKey.of(component))));
    }

    private String visibleFleet(ApiRequest request, String name) {
        if (!request.required(Principal.class).fleets().sees(name) || !fleetExists.test(name)) {
            throw new MyriarchException(
                    ErrorCode.NOT_FOUND, "the active revision has no fleet " + name);
        }
        return name;
    }

    private boolean isRecent(FleetFlow fleet) {
        return fleet.at().plus(MAX_SUM_AGE).isAfter(clock.instant());
    }
}
