package dev.myriarch.platform.system.api;

import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.AgentCountsDto;
import dev.myriarch.platform.gen.AgentFacetsDto;
import dev.myriarch.platform.gen.AgentNameDto;
import dev.myriarch.platform.gen.ChangeProblemDto;
import dev.myriarch.platform.gen.FacetCountDto;
import dev.myriarch.platform.gen.GitOpsBriefDto;
import dev.myriarch.platform.gen.GitOpsCommitDto;
import dev.myriarch.platform.gen.GitOpsSyncStatusDto;
import dev.myriarch.platform.gen.HistoryReasonDto;
import dev.myriarch.platform.gen.NextStepDto;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.OutdatedSummaryDto;
import dev.myriarch.platform.gen.OverviewStatsDto;
import dev.myriarch.platform.gen.RevisionStatusDto;
import dev.myriarch.platform.gen.RolloutSummaryDto;
import dev.myriarch.platform.gen.SharedTroubleDto;
import dev.myriarch.platform.gen.SystemInfoDto;
import dev.myriarch.platform.gen.VersionCountDto;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Puts together what the overview shows. */
final class OverviewBodies {
    private static final double PERCENT = 100;
    private static final Set<String> FAILED_STATES =
            Set.of("config_failed", "unhealthy", "update_failed");

    private OverviewBodies() {}

    static OverviewStatsDto stats(
            SystemHandlers.Overview overview, Principal caller, SystemInfoDto server, Instant now) {
        FleetScope scope = caller.fleets();
        AgentFacetsDto all = overview.agents().apply(scope);
        AgentFacetsDto collectors = overview.collectors().apply(scope);
        Optional<SemanticVersion> newest = overview.newest().get();
        GitOpsSyncStatusDto gitops = overview.gitops().apply(scope);
        List<FacetCountDto> exempt = overview.exemptVersions().apply(scope);
        List<VersionCountDto> versions =
                collectors.versions().stream().map(each -> version(each, exempt, newest)).toList();
        Map<String, RevisionStatusDto> statuses = overview.revisionStatuses().apply(scope);
        List<SharedTroubleDto> troubles =
                overview.troubles().apply(scope).stream()
                        .map(each -> withProblem(each, statuses))
                        .toList();
        return OverviewStatsDto.withGeneratedAt(now)
                .agents(counts(all))
                .versions(versions)
                .outdated(outdated(versions, exempt, collectors.total(), newest))
                .configSync(all.configSync())
                .fleets(overview.fleets().apply(scope))
                .unassigned(count(collectors.fleets(), ""))
                .activeRollouts(seen(overview.rollouts().apply(scope), scope))
                .heldRevisions(Optional.of(overview.heldRevisions().apply(scope)))
                .heldPromotions(
                        Optional.of(overview.heldPromotions().apply(scope))
                                .filter(held -> !held.isEmpty()))
                .revisionStatuses(Optional.of(statuses))
                .flow(
                        troubles.stream().anyMatch(SharedTroubleDto::droppingData)
                                ? Optional.of(overview.flow().apply(scope))
                                : Optional.empty())
                .regressions(Optional.of(seen(overview.regressions().apply(scope), scope)))
                .gitops(gitops(gitops))
                .facets(collectors)
                .troubles(troubles)
                .gitopsStatus(gitops)
                .server(server)
                .latestRelease(newest.flatMap(overview.release()))
                .expiringTokens(managesTokens(caller) ? overview.expiringTokens().get() : List.of())
                .failingChannels(
                        scope.seesAll()
                                ? Optional.of(overview.failingChannels().get())
                                : Optional.empty());
    }

    /** Names the problem that shows an error for these agents, so that the cause is one item. */
    private static SharedTroubleDto withProblem(
            SharedTroubleDto trouble, Map<String, RevisionStatusDto> statuses) {
        List<String> hosts = trouble.agents().stream().map(AgentNameDto::hostname).toList();
        Optional<String> key =
                statuses.values().stream()
                        .flatMap(each ->
                                each
                                        .reason()
                                        .flatMap(HistoryReasonDto::next)
                                        .flatMap(NextStepDto::problem)
                                        .stream())
                        .filter(each ->
                                FAILED_STATES.contains(trouble.state()) && each.error().isPresent())
                        .filter(each ->
                                trouble.count() <= each.hostCount()
                                        && each.hosts().containsAll(hosts))
                        .map(ChangeProblemDto::key)
                        .min(Comparator.naturalOrder());
        return SharedTroubleDto.withState(trouble.state())
                .droppingData(trouble.droppingData())
                .cause(trouble.cause())
                .count(trouble.count())
                .fleets(trouble.fleets())
                .agents(trouble.agents())
                .advice(trouble.advice())
                .problemKey(key);
    }

    private static List<RolloutSummaryDto> seen(
            List<RolloutSummaryDto> rollouts, FleetScope scope) {
        return rollouts.stream().filter(rollout -> scope.sees(rollout.fleetName())).toList();
    }

    private static boolean managesTokens(Principal caller) {
        return caller.fleets().seesAll()
                && caller.role().permits(Operation.LIST_API_TOKENS.permission())
                && caller.role().permits(Operation.LIST_ENROLLMENT_TOKENS.permission());
    }

    private static AgentCountsDto counts(AgentFacetsDto all) {
        return AgentCountsDto.withTotal(all.total())
                .collectors(count(all.kinds(), "collector"))
                .readOnlyCollectors(count(all.kinds(), "read_only_collector"))
                .updaters(count(all.kinds(), "updater"))
                .online(count(all.status(), "online"))
                .offline(count(all.status(), "offline"))
                .healthy(count(all.health(), "healthy"))
                .unhealthy(count(all.health(), "unhealthy"))
                .healthUnknown(count(all.health(), "unknown"));
    }

    private static long count(List<FacetCountDto> counts, String value) {
        return counts.stream()
                .filter(each -> each.value().equals(value))
                .mapToLong(FacetCountDto::count)
                .sum();
    }

    private static VersionCountDto version(
            FacetCountDto count, List<FacetCountDto> exempt, Optional<SemanticVersion> newest) {
        return new VersionCountDto(
                count.value(),
                count.count(),
                count.count() > count(exempt, count.value())
                        && newest.filter(release -> release.outdates(count.value())).isPresent());
    }

    private static OutdatedSummaryDto outdated(
            List<VersionCountDto> versions,
            List<FacetCountDto> exempt,
            long collectors,
            Optional<SemanticVersion> newest) {
        long outdated =
                versions.stream()
                        .filter(VersionCountDto::outdated)
                        .mapToLong(each -> each.count() - count(exempt, each.version()))
                        .sum();
        return new OutdatedSummaryDto(
                newest.map(SemanticVersion::toString),
                outdated,
                collectors == 0 ? 0 : outdated * PERCENT / collectors);
    }

    private static GitOpsBriefDto gitops(GitOpsSyncStatusDto status) {
        return new GitOpsBriefDto(
                status.state(),
                status.appliedCommit().map(GitOpsCommitDto::sha),
                status.issues().size());
    }
}
