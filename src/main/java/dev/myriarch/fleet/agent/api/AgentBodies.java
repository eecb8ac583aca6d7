package dev.myriarch.fleet.agent.api;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentEvent;
import dev.myriarch.fleet.agent.AgentFacets;
import dev.myriarch.fleet.agent.AgentHeatmap;
import dev.myriarch.fleet.agent.AgentPage;
import dev.myriarch.fleet.agent.AgentStanding;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.agent.ConfigProof;
import dev.myriarch.fleet.agent.Description;
import dev.myriarch.fleet.agent.SharedTrouble;
import dev.myriarch.fleet.agent.StoppedRollout;
import dev.myriarch.fleet.agent.Upkeep;
import dev.myriarch.fleet.blueprint.collector.ComponentAliases;
import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.gen.ActionDto;
import dev.myriarch.platform.gen.AgentDetailDto;
import dev.myriarch.platform.gen.AgentEventDto;
import dev.myriarch.platform.gen.AgentFacetsDto;
import dev.myriarch.platform.gen.AgentHeatmapDto;
import dev.myriarch.platform.gen.AgentHeatmapFleetDto;
import dev.myriarch.platform.gen.AgentNameDto;
import dev.myriarch.platform.gen.AgentSummaryDto;
import dev.myriarch.platform.gen.AgentSummaryPageDto;
import dev.myriarch.platform.gen.ComponentSetDto;
import dev.myriarch.platform.gen.ConfigDifferenceDto;
import dev.myriarch.platform.gen.ConfigProofDto;
import dev.myriarch.platform.gen.FacetCountDto;
import dev.myriarch.platform.gen.IdentityConflictDto;
import dev.myriarch.platform.gen.RevisionChoiceDto;
import dev.myriarch.platform.gen.RevisionStatusDto;
import dev.myriarch.platform.gen.RolloutTargetDto;
import dev.myriarch.platform.gen.SharedTroubleDto;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Turns agents into bodies of the API. */
final class AgentBodies {
    /** The columns of a CSV file. */
    static final List<String> COLUMNS =
            List.of(
                    "hostname",
                    "id",
                    "kind",
                    "fleetName",
                    "state",
                    "cause",
                    "status",
                    "health",
                    "configSync",
                    "version",
                    "targetVersion",
                    "updater",
                    "osType",
                    "arch",
                    "lastSeenAt",
                    "firstSeenAt",
                    "site",
                    "labels",
                    "healthState",
                    "syncState");

    private AgentBodies() {}

    /**
     * What is known of agents apart from their own rows.
     *
     * @param stopped those whose rollout was aborted or rolled back
     * @param nearest the fleet that an agent without one nearly belongs to, in words
     */
    record Surroundings(
            OutdatedCollectors outdated,
            Map<AgentId, AgentStanding> standings,
            Map<AgentId, StoppedRollout> stopped,
            Map<AgentId, RevisionStatusDto> revisions,
            Function<Agent, Optional<String>> nearest,
            Map<AgentId, String> secretWaits) {
        AgentStanding standing(Agent agent) {
            return standings.getOrDefault(agent.id(), AgentStanding.UNKNOWN);
        }
    }

    static AgentSummaryPageDto page(
            AgentPage page, Surroundings around, Collection<String> warnings, long unsearched) {
        return AgentSummaryPageDto.withItems(
                        page.items().stream().map(agent -> summary(agent, around)).toList())
                .total(page.total())
                .limit(page.limit())
                .offset(page.offset())
                .warnings(unlessEmpty(warnings))
                .unsearched(Optional.of(unsearched).filter(count -> count > 0));
    }

    static AgentSummaryDto summary(Agent agent, Surroundings around) {
        AgentStanding standing = around.standing(agent);
        Description description = agent.description();
        Optional<Boolean> healthy = agent.reported().healthy();
        return AgentSummaryDto.withId(agent.id().uuid())
                .kind(agent.kind().text())
                .hostname(description.hostName())
                .serviceName(description.serviceName())
                .version(description.version())
                .outdated(around.outdated().includes(agent))
                .osType(description.osType())
                .arch(description.attribute("host.arch"))
                .status(ReportedBodies.status(agent.connection()))
                .lastSeenAt(agent.connection().lastSeenAt())
                .firstSeenAt(agent.createdAt())
                .healthy(healthy)
                .health(
                        healthy.filter(_ -> agent.connection().online())
                                .map(well -> well ? "healthy" : "unhealthy")
                                .orElse("unknown"))
                .fleetName(agent.assignment().fleet())
                .configSync(agent.assignment().sync())
                .configProof(proofOf(agent).result())
                .state(standing.state().text())
                .healthState(standing.health().text())
                .syncState(standing.sync().text())
                .revoked(agent.isRevoked() ? Optional.of(true) : Optional.empty())
                .queued(standing.isQueued() ? Optional.of(true) : Optional.empty())
                .rolloutStopped(
                        around.stopped().containsKey(agent.id())
                                ? Optional.of(true)
                                : Optional.empty())
                .updater(standing.updater())
                .targetVersion(agent.assignment().targetVersion())
                .site(site(description))
                .labels(new TreeMap<>(description.labels()))
                .hasUpdater(agent.links().updater().isPresent())
                .cause(cause(agent, around))
                .revisionStatus(Optional.ofNullable(around.revisions().get(agent.id())));
    }

    static Optional<String> cause(Agent agent, Surroundings around) {
        return AgentCause.of(
                        agent,
                        around.standing(agent),
                        Optional.ofNullable(around.stopped().get(agent.id())),
                        around.nearest(),
                        Optional.ofNullable(around.secretWaits().get(agent.id())))
                .or(() ->
                        Optional.ofNullable(around.revisions().get(agent.id()))
                                .flatMap(AgentCause::behind));
    }

    private static Map<String, String> site(Description description) {
        Map<String, String> site = new TreeMap<>();
        Stream.of(description.nonIdentifying(), description.identifying())
                .flatMap(attributes -> attributes.entrySet().stream())
                .filter(attribute -> attribute.getKey().startsWith("site."))
                .forEach(attribute -> site.put(attribute.getKey(), attribute.getValue()));
        return site;
    }

    /**
     * @param partner the updater of a collector, or the collector of an updater
     * @param targets the agent in rollouts that are under way
     * @param actions what an operator may do to it now
     */
    static AgentDetailDto detail(
            Agent agent,
            Optional<Agent> partner,
            Surroundings around,
            List<RolloutTargetDto> targets,
            List<ActionDto> actions,
            Optional<String> afterDeletion,
            Optional<RevisionChoiceDto> revision) {
        return AgentDetailDto.withAgent(ReportedBodies.agent(agent, partner))
                .summary(summary(agent, around))
                .configSync(agent.assignment().sync())
                .outdated(around.outdated().includes(agent))
                .latestVersion(around.outdated().newestFor(agent).map(SemanticVersion::toString))
                .capabilityNames(Capabilities.names(agent.description().capabilities()))
                .activeRolloutTargets(targets)
                .linkedAgent(partner.map(linked -> summary(linked, around)))
                .activeUpdater(UpdaterBodies.isActive(agent, partner))
                .proof(proofOf(agent))
                .linkRefusal(ReportedBodies.present(agent.links().refusal()))
                .update(UpdaterBodies.attempt(agent, partner))
                .restartRequestedAt(agent.upkeep().restartRequested())
                .resyncRequestedAt(agent.upkeep().resyncRequested())
                .identityConflict(agent.upkeep().conflict().map(AgentBodies::conflict))
                .actions(actions)
                .afterDeletion(afterDeletion)
                .configFailure(FailureBodies.failure(agent))
                .advice(FailureBodies.advice(agent, around.standing(agent)))
                .revisionChoice(revision);
    }

    /**
     * @param configured as {@link ConfiguredComponents#of} names them
     */
    static ComponentSetDto components(
            ConfigHash set, Map<String, List<String>> components, List<String> configured) {
        Map<String, Map<String, Value.Mapping>> kinds = new TreeMap<>();
        components.forEach((kind, types) ->
                types.forEach(type ->
                        kinds.computeIfAbsent(kind, _ -> new TreeMap<>())
                                .put(type, component(kind, type, types, configured))));
        Map<String, Value.Mapping> bodies = new TreeMap<>();
        kinds.forEach((kind, types) -> bodies.put(kind, new Value.Mapping(new TreeMap<>(types))));
        return new ComponentSetDto(set.hex(), bodies);
    }

    private static Value.Mapping component(
            String section, String type, List<String> available, List<String> configured) {
        Map<String, Value> facts = new TreeMap<>();
        ComponentKind.of(section)
                .ifPresent(kind -> {
                    String name = ComponentAliases.presentName(kind, type);
                    if (!name.equals(type) && available.contains(name)) {
                        facts.put("aliasOf", Value.of(name));
                    }
                    String prefix = kind.singular() + "/";
                    if (configured.stream()
                            .filter(each -> each.startsWith(prefix))
                            .anyMatch(each ->
                                    ComponentAliases.presentName(
                                                    kind, each.substring(prefix.length()))
                                            .equals(name))) {
                        facts.put("inUse", Value.of(true));
                    }
                });
        return new Value.Mapping(facts);
    }

    private static IdentityConflictDto conflict(Upkeep.Conflict conflict) {
        return new IdentityConflictDto(
                conflict.at(), conflict.count(), conflict.reason(), conflict.isQuarantine());
    }

    /** A configuration that is kept after a restore differs by its hash, as in the agent list. */
    private static ConfigProofDto proofOf(Agent agent) {
        ConfigProof.Result uncompared =
                agent.keepsConfig() ? ConfigProof.Result.DIFFERS : ConfigProof.Result.UNKNOWN;
        return agent.reported()
                .proofOf(agent.assignment().desired())
                .filter(_ -> !agent.keepsConfig())
                .map(AgentBodies::proofBody)
                .orElseGet(() ->
                        new ConfigProofDto(
                                uncompared.text(), Optional.empty(), List.of(), List.of()));
    }

    static ConfigProofDto proofBody(ConfigProof proof) {
        return new ConfigProofDto(
                proof.result().text(),
                Optional.of(proof.reason()).filter(reason -> !reason.isEmpty()),
                differences(proof),
                proof.leftOut());
    }

    private static List<ConfigDifferenceDto> differences(ConfigProof proof) {
        return proof.differences().stream()
                .map(difference ->
                        new ConfigDifferenceDto(
                                difference.path(), difference.offered(), difference.reported()))
                .toList();
    }

    static AgentEventDto event(AgentStore.StoredEvent stored) {
        AgentEvent event = stored.event();
        return AgentEventDto.withId(stored.id())
                .agentId(event.agent().uuid())
                .time(event.at())
                .type(event.type())
                .severity(event.severity())
                .message(event.text())
                .details(
                        Optional.of(event.details())
                                .filter(details -> !details.entries().isEmpty()));
    }

    /** Agents of a fleet together; the fleet with the worst agent first. */
    static AgentHeatmapDto heatmap(AgentHeatmap heatmap) {
        Map<String, List<AgentHeatmap.Cell>> fleets = new LinkedHashMap<>();
        heatmap.cells()
                .forEach(cell ->
                        fleets.computeIfAbsent(cell.fleet(), _ -> new ArrayList<>()).add(cell));
        return new AgentHeatmapDto(
                heatmap.total(),
                fleets.entrySet().stream()
                        .map(fleet ->
                                AgentHeatmapFleetDto.withFleet(fleet.getKey())
                                        .ids(
                                                fleet.getValue().stream()
                                                        .map(cell -> cell.id().uuid())
                                                        .toList())
                                        .hostnames(
                                                fleet.getValue().stream()
                                                        .map(AgentHeatmap.Cell::hostName)
                                                        .toList())
                                        .states(
                                                fleet.getValue().stream()
                                                        .map(cell -> cell.state().text())
                                                        .toList())
                                        .healthStates(
                                                fleet.getValue().stream()
                                                        .map(cell -> cell.health().text())
                                                        .toList())
                                        .queued(
                                                Optional.of(
                                                                fleet.getValue().stream()
                                                                        .map(
                                                                                AgentHeatmap.Cell
                                                                                        ::isQueued)
                                                                        .toList())
                                                        .filter(each -> each.contains(true))))
                        .toList());
    }

    static AgentFacetsDto facets(AgentFacets facets) {
        return facets(facets, List.of());
    }

    static AgentFacetsDto facets(AgentFacets facets, Collection<String> warnings) {
        return AgentFacetsDto.withTotal(facets.total())
                .status(counts(facets, "status"))
                .health(counts(facets, "health"))
                .kinds(counts(facets, "kind"))
                .versions(counts(facets, "version"))
                .fleets(counts(facets, "fleet"))
                .osTypes(counts(facets, "osType"))
                .siteTypes(counts(facets, "site.type"))
                .countries(counts(facets, "site.country"))
                .configSync(counts(facets, "configSync"))
                .configProof(counts(facets, "configProof"))
                .states(counts(facets, "state"))
                .healthStates(counts(facets, "healthState"))
                .syncStates(counts(facets, "syncState"))
                .causes(counts(facets, "cause"))
                .updaters(counts(facets, "updater"))
                .warnings(unlessEmpty(warnings));
    }

    private static Optional<List<String>> unlessEmpty(Collection<String> warnings) {
        return warnings.isEmpty() ? Optional.empty() : Optional.of(List.copyOf(warnings));
    }

    /** With the fleets that an ambiguous agent would belong to. */
    static SharedTroubleDto trouble(SharedTrouble trouble) {
        return SharedTroubleDto.withState(trouble.state().text())
                .droppingData(trouble.isDroppingData())
                .cause(trouble.cause())
                .count(trouble.agents())
                .fleets(trouble.tiedFleets())
                .agents(
                        trouble.examples().stream()
                                .map(each -> new AgentNameDto(each.id().uuid(), each.hostName()))
                                .toList())
                .advice(
                        trouble.isDroppingData()
                                ? Optional.empty()
                                : FailureBodies.advice(trouble.state(), trouble.cause()))
                .problemKey(Optional.empty());
    }

    private static List<FacetCountDto> counts(AgentFacets facets, String dimension) {
        return facets.dimensions().getOrDefault(dimension, List.of()).stream()
                .map(count -> new FacetCountDto(count.value(), count.count()))
                .toList();
    }
}
