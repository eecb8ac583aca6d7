package dev.myriarch.platform.system.api;

import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.names.BuildCommit;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.AgentFacetsDto;
import dev.myriarch.platform.gen.ChannelInfoDto;
import dev.myriarch.platform.gen.DatabaseInfoDto;
import dev.myriarch.platform.gen.ExpiringTokenDto;
import dev.myriarch.platform.gen.FacetCountDto;
import dev.myriarch.platform.gen.FleetCountsDto;
import dev.myriarch.platform.gen.FlowOverviewDto;
import dev.myriarch.platform.gen.GitOpsSyncStatusDto;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.ReadOnlyDto;
import dev.myriarch.platform.gen.ReleaseSummaryDto;
import dev.myriarch.platform.gen.ReplicaDto;
import dev.myriarch.platform.gen.RevisionStatusDto;
import dev.myriarch.platform.gen.RolloutSummaryDto;
import dev.myriarch.platform.gen.SharedTroubleDto;
import dev.myriarch.platform.gen.SystemInfoDto;
import dev.myriarch.platform.system.DatabaseVersion;
import dev.myriarch.platform.system.Replicas;
import dev.myriarch.platform.system.ServerIdentity;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** System information and the counts of the overview. Thread-safe. */
public final class SystemHandlers {
    private final ServerIdentity server;
    private final Replicas replicas;
    private final Supplier<DatabaseVersion> database;
    private final Supplier<ReadOnlyDto> readOnly;
    private final Supplier<Optional<Instant>> certificateExpiry;
    private final Overview overview;
    private final InstantSource clock;

    /**
     * @param readOnly reads the switch anew: whoever asks just heard that it changed
     */
    public SystemHandlers(
            ServerIdentity server,
            Replicas replicas,
            Supplier<DatabaseVersion> database,
            Supplier<ReadOnlyDto> readOnly,
            Supplier<Optional<Instant>> certificateExpiry,
            Overview overview,
            InstantSource clock) {
        this.database = database;
        this.clock = clock;
        this.readOnly = readOnly;
        this.certificateExpiry = certificateExpiry;
        this.server = server;
        this.replicas = replicas;
        this.overview = overview;
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(
                Operation.GET_SYSTEM_INFO,
                request ->
                        ApiResponse.json(
                                info(request.required(Principal.class).fleets()).toValue()),
                Operation.GET_OVERVIEW_STATS,
                request -> stats(request.required(Principal.class)));
    }

    private ApiResponse stats(Principal caller) {
        return ApiResponse.json(
                OverviewBodies.stats(overview, caller, info(caller.fleets()), clock.instant())
                        .toValue());
    }

    /** Connections are those of agents that the caller sees. */
    private SystemInfoDto info(FleetScope fleets) {
        List<Replicas.Replica> alive = replicas.alive(fleets.seen());
        // A leader that crashed keeps its mark until it is removed, so only the latest one counts.
        Optional<String> leader =
                alive.stream()
                        .filter(Replicas.Replica::leader)
                        .max(Comparator.comparing(Replicas.Replica::heartbeatAt))
                        .map(Replicas.Replica::id);
        DatabaseVersion version = database.get();
        return SystemInfoDto.withVersion(server.version())
                .commit(BuildCommit.current())
                .replicaId(server.replica())
                .leaderId(leader)
                .replicas(
                        alive.stream()
                                .map(one -> replica(one, leader.equals(Optional.of(one.id()))))
                                .toList())
                .publicUrl(server.publicUrl().toString())
                .opampEndpoint(server.opampEndpoint())
                .database(
                        new DatabaseInfoDto(
                                true, version.server(), version.schema(), version.readOnly()))
                .startedAt(server.startedAt())
                .readOnly(readOnly.get())
                .certificateExpiresAt(certificateExpiry.get());
    }

    private static ReplicaDto replica(Replicas.Replica replica, boolean leader) {
        return ReplicaDto.withId(replica.id())
                .version(replica.version())
                .startedAt(replica.startedAt())
                .lastHeartbeatAt(replica.heartbeatAt())
                .isLeader(leader)
                .connections(replica.connections());
    }

    /**
     * What the capabilities contribute; each of them knows its own part only, and tells of the
     * fleets that somebody sees.
     *
     * @param agents counts of all agents
     * @param collectors counts of collectors alone
     * @param exemptVersions counts of the collectors of other distributions, which are never
     *     outdated
     * @param troubles what is wrong with collectors
     * @param newest the newest stable release of collectors, when one is known
     */
    public record Overview(
            Function<FleetScope, AgentFacetsDto> agents,
            Function<FleetScope, AgentFacetsDto> collectors,
            Function<FleetScope, List<FacetCountDto>> exemptVersions,
            Function<FleetScope, List<SharedTroubleDto>> troubles,
            Supplier<Optional<SemanticVersion>> newest,
            Function<SemanticVersion, Optional<ReleaseSummaryDto>> release,
            Supplier<List<ExpiringTokenDto>> expiringTokens,
            Supplier<List<ChannelInfoDto>> failingChannels,
            Function<FleetScope, List<FleetCountsDto>> fleets,
            Function<FleetScope, List<RolloutSummaryDto>> rollouts,
            Function<FleetScope, List<RolloutSummaryDto>> regressions,
            Function<FleetScope, Map<String, String>> heldRevisions,
            Function<FleetScope, Map<String, String>> heldPromotions,
            Function<FleetScope, Map<String, RevisionStatusDto>> revisionStatuses,
            Function<FleetScope, FlowOverviewDto> flow,
            Function<FleetScope, GitOpsSyncStatusDto> gitops) {}
}
