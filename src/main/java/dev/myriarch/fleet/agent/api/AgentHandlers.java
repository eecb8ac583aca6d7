package dev.myriarch.fleet.agent.api;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentAction;
import dev.myriarch.fleet.agent.AgentFacets;
import dev.myriarch.fleet.agent.AgentHeatmap;
import dev.myriarch.fleet.agent.AgentPage;
import dev.myriarch.fleet.agent.AgentQuery;
import dev.myriarch.fleet.agent.AgentState;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.agent.AgentStore.StoredEvent;
import dev.myriarch.fleet.agent.ListPosition;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.fleet.agent.SharedTrouble;
import dev.myriarch.fleet.agent.StoppedRollout;
import dev.myriarch.fleet.agent.host.HostRevocation;
import dev.myriarch.fleet.agent.host.HostStore;
import dev.myriarch.fleet.agent.host.RemainingAccess;
import dev.myriarch.fleet.agent.search.SearchTerms;
import dev.myriarch.fleet.agent.search.UnsearchedCollectors;
import dev.myriarch.fleet.blueprint.collector.ConfiguredComponents;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.Feed;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.Transactions;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.DistributionNames;
import dev.myriarch.lib.base.names.HostPackage;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.lib.http.rest.ListFile;
import dev.myriarch.lib.http.rest.ListFormat;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.platform.audit.AuditLog;
import dev.myriarch.platform.auth.Caller;
import dev.myriarch.platform.auth.token.HostCredentialStore;
import dev.myriarch.platform.cluster.EventBus;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.AgentEventListDto;
import dev.myriarch.platform.gen.AgentFacetsDto;
import dev.myriarch.platform.gen.AgentSummaryDto;
import dev.myriarch.platform.gen.FacetCountDto;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.Query;
import dev.myriarch.platform.gen.RevisionChoiceDto;
import dev.myriarch.platform.gen.RevisionStatusDto;
import dev.myriarch.platform.gen.RolloutTargetDto;
import dev.myriarch.platform.gen.SharedTroubleDto;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The agents as the API shows them. Thread-safe. */
public final class AgentHandlers {
    /** Causes that the overview shows at most. */
    private static final int TROUBLES = 20;

    /** Agents that one picture shows; more cells than that nobody tells apart. */
    private static final int MAPPED = 2_000;

    private final AgentStore agents;
    private final VisibleAgents visible;
    private final AgentConfigs configs;
    private final AgentActions actions;
    private final CredentialHandlers credentials;
    private final HostCredentialHandlers hosts;
    private final Others others;

    /** What an action of an operator writes to, all or nothing. */
    public record ActionStores(
            AgentStore agents, HostCredentialStore credentials, HostStore hosts, AuditLog audit) {
        HostRevocation revocation() {
            return new HostRevocation(agents, credentials, hosts);
        }

        RemainingAccess remainingAccess(Instant now) {
            return new RemainingAccess(agents, credentials, now);
        }
    }

    /**
     * What other capabilities know.
     *
     * @param rendered the text of a configuration that the server rendered
     * @param nearestFleet the fleet that an unassigned agent nearly matches, and what is missing
     * @param revision which revision an agent gets, and why
     * @param newest the newest stable release of collectors, when one is known
     * @param targets an agent in rollouts that are under way
     * @param rolloutStopped those of some agents whose rollout was aborted or rolled back
     * @param stopped why an administrator has stopped all changes; empty while they are allowed
     * @param snapshot the active revision
     * @param hostTargets the target version of a host package in each fleet that has one
     * @param redactor that of the reports, so that equal secrets look equal in comparisons
     * @param secretWaits why the next configurations of some agents wait for a host secret
     */
    public record Others(
            Function<ConfigHash, Optional<byte[]>> rendered,
            Function<Agent, Optional<String>> nearestFleet,
            Function<Agent, Optional<RevisionChoiceDto>> revision,
            Supplier<Optional<SemanticVersion>> newest,
            Function<Agent, List<RolloutTargetDto>> targets,
            Function<List<Agent>, Map<AgentId, StoppedRollout>> rolloutStopped,
            BiFunction<List<Agent>, FleetScope, Map<AgentId, RevisionStatusDto>> revisions,
            Supplier<Optional<String>> stopped,
            Supplier<Optional<Snapshot>> snapshot,
            Function<HostPackage, Map<String, String>> hostTargets,
            SecretRedactor redactor,
            Function<List<Agent>, Map<AgentId, String>> secretWaits) {}

    public AgentHandlers(
            AgentStore agents,
            Others others,
            EventBus bus,
            Transactions<ActionStores> transactions,
            InstantSource clock) {
        this.agents = agents;
        this.others = others;
        visible = new VisibleAgents(agents);
        configs = new AgentConfigs(agents, others.rendered(), others.redactor());
        actions = new AgentActions(transactions, bus, clock, others.stopped());
        hosts = new HostCredentialHandlers(transactions, bus, clock);
        credentials = new CredentialHandlers(visible, transactions, bus, clock);
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.ofEntries(
                Map.entry(Operation.LIST_AGENTS, this::list),
                Map.entry(Operation.GET_AGENT_FACETS, this::facets),
                Map.entry(Operation.GET_AGENT_HEATMAP, this::heatmap),
                Map.entry(Operation.LIST_AGENT_WORKLOADS, this::workloads),
                Map.entry(Operation.GET_AGENT, this::get),
                Map.entry(Operation.LIST_AGENT_EVENTS, this::events),
                Map.entry(Operation.GET_AGENT_EFFECTIVE_CONFIG, this::effectiveConfig),
                Map.entry(Operation.GET_AGENT_DESIRED_CONFIG, this::desiredConfig),
                Map.entry(Operation.GET_AGENT_CONFIG_DIFF, this::compareConfigs),
                Map.entry(Operation.GET_AGENT_COMPONENTS, this::components),
                Map.entry(Operation.RESTART_AGENT, action(AgentAction.RESTART)),
                Map.entry(Operation.RESYNC_AGENT, action(AgentAction.RESYNC)),
                Map.entry(Operation.REENROLL_AGENT, this::reenroll),
                Map.entry(Operation.REVOKE_AGENT, revocation(AgentAction.REVOKE)),
                Map.entry(Operation.DECOMMISSION_HOST, revocation(AgentAction.DECOMMISSION)),
                Map.entry(Operation.LIST_HOST_CREDENTIALS, hosts::list),
                Map.entry(Operation.REVOKE_HOST_CREDENTIAL, hosts::revoke),
                Map.entry(Operation.GET_AGENT_CREDENTIAL, credentials::get),
                Map.entry(Operation.LIMIT_AGENT_CREDENTIAL, credentials::limit),
                Map.entry(
                        Operation.DELETE_AGENT,
                        request -> actions.delete(visible.changeable(request), request)));
    }

    private ApiHandler action(AgentAction action) {
        return request -> actions.run(action, visible.changeable(request), request);
    }

    private ApiHandler revocation(AgentAction action) {
        return request -> actions.revoke(action, visible.changeable(request), request);
    }

    private ApiResponse reenroll(ApiRequest request) throws IOException {
        Optional<ApiResponse> deleted = hosts.reenrollDeleted(request);
        return deleted.isPresent()
                ? deleted.get()
                : actions.run(AgentAction.REENROLL, visible.changeable(request), request);
    }

    /** Counts of all agents, for the overview. */
    public AgentFacetsDto overview(FleetScope fleets) {
        return AgentBodies.facets(agents.facets(AgentQuery.all().withoutRevoked().within(fleets)));
    }

    /** Counts of collectors alone. */
    public AgentFacetsDto collectors(FleetScope fleets) {
        return AgentBodies.facets(
                agents.facets(
                        AgentQuery.ofKinds(List.of("collector")).withoutRevoked().within(fleets)));
    }

    /** Counts by version of the collectors that the default distribution never outdates. */
    public List<FacetCountDto> exemptVersions(FleetScope fleets) {
        List<String> exempt = fleetsOfOtherDistributions();
        if (exempt.isEmpty()) {
            return List.of();
        }
        AgentQuery query =
                AgentQuery.ofKinds(List.of("collector")).with("fleet", exempt).within(fleets);
        return AgentBodies.facets(agents.facets(query)).versions();
    }

    /** What is wrong with collectors, those with the same cause together; the worst first. */
    public List<SharedTroubleDto> troubles(FleetScope fleets) {
        return agents.troubles(TROUBLES, fleets).stream()
                .map(this::withNearestFleet)
                .map(AgentBodies::trouble)
                .toList();
    }

    /** Why the agent is in its state, as the agent list shows it. */
    public Optional<String> cause(Agent agent) {
        return AgentBodies.cause(agent, around(List.of(agent), FleetScope.EVERYTHING));
    }

    /** Of collectors that no fleet matches, the first one stands for the others. */
    private SharedTrouble withNearestFleet(SharedTrouble trouble) {
        if (trouble.state() != AgentState.NO_FLEET) {
            return trouble;
        }
        return trouble.examples().stream()
                .findFirst()
                .flatMap(example -> agents.find(example.id()))
                .flatMap(others.nearestFleet())
                .map(nearest ->
                        new SharedTrouble(
                                trouble.state(),
                                false,
                                nearest,
                                trouble.tiedFleets(),
                                trouble.agents(),
                                trouble.examples()))
                .orElse(trouble);
    }

    private AgentBodies.Surroundings around(List<Agent> shown, FleetScope fleets) {
        return around(shown, fleets, outdated());
    }

    private AgentBodies.Surroundings around(
            List<Agent> shown, FleetScope fleets, OutdatedCollectors outdated) {
        return new AgentBodies.Surroundings(
                outdated,
                agents.standings(shown.stream().map(Agent::id).toList()),
                others.rolloutStopped().apply(shown),
                others.revisions().apply(shown, fleets),
                others.nearestFleet(),
                others.secretWaits().apply(shown));
    }

    private ApiResponse list(ApiRequest request) {
        Query query = request.required(Query.class);
        OutdatedCollectors outdated = outdated();
        FleetScope fleets = VisibleAgents.fleets(request);
        Set<String> warnings = new LinkedHashSet<>();
        boolean isStrict = AgentQueries.flag(query, "strict").orElse(false);
        SearchTerms search =
                isStrict
                        ? SearchTerms.strict(
                                        agents.vocabulary(fleets),
                                        () -> fleetsByBlueprint(request),
                                        warnings::add)
                                .withHostTargets(others.hostTargets())
                        : lenientSearch(request, warnings::add);
        Optional<AgentQuery> wanted =
                AgentQueries.list(
                                query, flag -> outdated.versions(flag, agents.collectorVersions()))
                        .map(each -> narrowed(each, request, outdated, search));
        ListFormat format = ListFormat.of(query.text("format"), request.header("Accept"));
        Optional<ListPosition> after = AgentQueries.after(query, format);
        if (format != ListFormat.JSON) {
            List<AgentId> ids = wanted.map(agents::matching).orElse(List.of());
            return ListFile.of(
                    format,
                    "agents-" + ids.size(),
                    AgentBodies.COLUMNS,
                    ListFile.byKeys(
                            ids,
                            request.attribute(Caller.class)
                                    .map(Caller::stillValid)
                                    .orElse(() -> true),
                            piece -> rows(piece, fleets)));
        }
        AgentPage page =
                wanted.map(each ->
                                after.isPresent()
                                        ? agents.listAfter(each, after.get())
                                        : agents.list(each))
                        .orElseGet(() ->
                                new AgentPage(
                                        List.of(),
                                        0,
                                        query.integer("limit"),
                                        query.integer("offset")));
        long unsearched =
                wanted.filter(each -> each.offset() == 0 && after.isEmpty())
                        .flatMap(UnsearchedCollectors::of)
                        .map(agents::total)
                        .orElse(0L);
        return ApiResponse.json(
                AgentBodies.page(page, around(page.items(), fleets, outdated), warnings, unsearched)
                        .toValue());
    }

    /** An agent may have moved to a hidden fleet since the download began. */
    private Map<AgentId, Value.Mapping> rows(List<AgentId> ids, FleetScope fleets) {
        List<Agent> found = agents.findBriefly(ids);
        AgentBodies.Surroundings around = around(found, fleets);
        return found.stream()
                .map(agent -> AgentBodies.summary(agent, around))
                .filter(row -> fleets.sees(row.fleetName().orElse("")))
                .collect(Collectors.toMap(row -> new AgentId(row.id()), AgentSummaryDto::toValue));
    }

    private ApiResponse facets(ApiRequest request) {
        Set<String> warnings = new LinkedHashSet<>();
        AgentFacets facets =
                counted(request, warnings::add)
                        .map(agents::facets)
                        .orElseGet(() -> new AgentFacets(Map.of(), 0));
        return ApiResponse.json(AgentBodies.facets(facets, warnings).toValue());
    }

    private ApiResponse heatmap(ApiRequest request) {
        AgentHeatmap heatmap =
                counted(request, _ -> {})
                        .map(each -> agents.map(each, MAPPED))
                        .orElseGet(() -> new AgentHeatmap(List.of(), 0));
        return ApiResponse.json(AgentBodies.heatmap(heatmap).toValue());
    }

    private ApiResponse workloads(ApiRequest request) {
        return ApiResponse.json(
                WorkloadBodies.list(
                                counted(request, _ -> {}).map(agents::workloads).orElse(List.of()))
                        .toValue());
    }

    /** Whom facets, workloads and the heat map count; empty when nobody can match. */
    private Optional<AgentQuery> counted(ApiRequest request, Consumer<String> warnings) {
        OutdatedCollectors outdated = outdated();
        return AgentQueries.facets(
                        request.required(Query.class),
                        flag -> outdated.versions(flag, agents.collectorVersions()))
                .map(each -> narrowed(each, request, outdated, lenientSearch(request, warnings)));
    }

    /** Narrows the query by {@code outdated}, the caller's fleets and the search text. */
    private static AgentQuery narrowed(
            AgentQuery query, ApiRequest request, OutdatedCollectors outdated, SearchTerms search) {
        Query parameters = request.required(Query.class);
        return search.narrow(
                AgentQueries.flag(parameters, "outdated")
                        .map(flag -> outdated.narrow(query, flag))
                        .orElse(query)
                        .within(VisibleAgents.fleets(request)),
                parameters.text("q").orElse(""));
    }

    /** The search language as this caller may use it in a list. */
    public SearchTerms lenientSearch(ApiRequest request, Consumer<String> warnings) {
        return SearchTerms.lenient(
                        agents.vocabulary(VisibleAgents.fleets(request)),
                        () -> fleetsByBlueprint(request),
                        warnings)
                .withHostTargets(others.hostTargets());
    }

    /** Only the blueprints that the caller may see, because a search suggests their names. */
    private Map<String, List<String>> fleetsByBlueprint(ApiRequest request) {
        FleetScope scope = request.required(Principal.class).fleets();
        Map<String, List<String>> visible =
                new TreeMap<>(
                        others.snapshot().get().map(Snapshot::fleetsByBlueprint).orElse(Map.of()));
        visible.values()
                .removeIf(fleets -> !scope.seesAll() && fleets.stream().noneMatch(scope::sees));
        return visible;
    }

    private OutdatedCollectors outdated() {
        return new OutdatedCollectors(others.newest().get(), fleetsOfOtherDistributions());
    }

    private List<String> fleetsOfOtherDistributions() {
        return others.snapshot().get().map(Snapshot::fleets).orElse(List.of()).stream()
                .filter(fleet ->
                        !fleet.collector().distribution().equals(DistributionNames.DEFAULT))
                .map(Fleet::name)
                .toList();
    }

    private ApiResponse get(ApiRequest request) {
        Agent agent = visible.agent(request);
        Optional<Agent> partner =
                agent.links().updater().or(agent.links()::collector).flatMap(agents::find);
        return ApiResponse.json(
                AgentBodies.detail(
                                agent,
                                partner,
                                around(
                                        Stream.concat(Stream.of(agent), partner.stream()).toList(),
                                        request.required(Principal.class).fleets()),
                                others.targets().apply(agent),
                                actions.of(agent),
                                hosts.afterDeletion(agent),
                                others.revision().apply(agent))
                        .toValue());
    }

    private ApiResponse components(ApiRequest request) {
        Agent agent = visible.agent(request);
        ConfigHash set =
                agent.reported()
                        .components()
                        .map(Reported.Components::set)
                        .orElseThrow(() ->
                                new MyriarchException(
                                        ErrorCode.NOT_FOUND,
                                        "the agent has not reported its components"));
        Optional<ConfigHash> desired = agent.assignment().desired();
        return request.unlessKnown(
                List.of(set, desired),
                () ->
                        ApiResponse.json(
                                AgentBodies.components(
                                                set,
                                                agents.components(set).orElse(Map.of()),
                                                desired.flatMap(others.rendered())
                                                        .map(ConfiguredComponents::of)
                                                        .orElse(List.of()))
                                        .toValue()));
    }

    private ApiResponse events(ApiRequest request) {
        Agent agent = visible.agent(request);
        int limit = request.required(Query.class).integer("limit");
        Optional<Long> before =
                request.required(Query.class)
                        .text("before")
                        .map(Long::valueOf)
                        .filter(event -> event > 0);
        Feed<StoredEvent> events =
                Feed.of(agents.events(agent.id(), before, limit + 1), limit, StoredEvent::id);
        return ApiResponse.json(
                new AgentEventListDto(
                                events.items().stream()
                                        .filter(event ->
                                                VisibleAgents.mayHear(request, event.event()))
                                        .map(AgentBodies::event)
                                        .toList(),
                                events.nextBefore())
                        .toValue());
    }

    private ApiResponse effectiveConfig(ApiRequest request) {
        return withLatestReport(
                request, agent -> configs.document(request, agent, AgentConfigs.Source.EFFECTIVE));
    }

    private ApiResponse desiredConfig(ApiRequest request) {
        return configs.document(request, visible.agent(request), source(request, "which"));
    }

    private ApiResponse compareConfigs(ApiRequest request) {
        return withLatestReport(
                request,
                agent ->
                        configs.compare(
                                request, agent, source(request, "from"), source(request, "to")));
    }

    /**
     * A new report deletes the effective configuration that it replaces, possibly after this
     * request has read the agent. Retries once with the new one.
     */
    private ApiResponse withLatestReport(ApiRequest request, Function<Agent, ApiResponse> respond) {
        Agent agent = visible.agent(request);
        try {
            return respond.apply(agent);
        } catch (MyriarchException e) {
            if (e.code() != ErrorCode.NOT_FOUND) {
                throw e;
            }
            return respond.apply(visible.agent(request));
        }
    }

    private static AgentConfigs.Source source(ApiRequest request, String parameter) {
        return AgentConfigs.Source.of(request.required(Query.class).text(parameter).orElseThrow());
    }
}
