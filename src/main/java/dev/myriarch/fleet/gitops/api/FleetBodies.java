package dev.myriarch.fleet.gitops.api;

import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.fleet.gitops.sync.FleetMembers.Members;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.Selector;
import dev.myriarch.platform.gen.CollectorSpecDto;
import dev.myriarch.platform.gen.FacetCountDto;
import dev.myriarch.platform.gen.FleetCountsDto;
import dev.myriarch.platform.gen.FleetDto;
import dev.myriarch.platform.gen.FleetRolloutSpecDto;
import dev.myriarch.platform.gen.HostSpecDto;
import dev.myriarch.platform.gen.SourceRefDto;
import dev.myriarch.platform.gen.UpdateSpecDto;
import dev.myriarch.platform.gen.VersionCountDto;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Turns fleets and the numbers of their agents into bodies of the API. */
final class FleetBodies {
    private FleetBodies() {}

    static FleetDto fleet(Fleet fleet, String revision) {
        ObjectMeta meta = fleet.meta();
        Selector selector = fleet.match().selector();
        return FleetDto.withName(fleet.name())
                .description(fleet.presentation().description())
                .displayName(fleet.displayName())
                .labels(new TreeMap<>(meta.labels()))
                .priority(fleet.match().priority())
                .selector(selector(selector))
                .conditions(selector.words())
                .blueprint(fleet.blueprint())
                .collector(
                        new CollectorSpecDto(
                                Optional.of(fleet.collector().distribution())
                                        .filter(name -> !name.isEmpty()),
                                fleet.collector().version().map(SemanticVersion::toString)))
                .host(
                        Optional.of(fleet.host())
                                .filter(Fleet.Host::isManaged)
                                .map(host ->
                                        new HostSpecDto(
                                                host.supervisorVersion()
                                                        .map(SemanticVersion::toString),
                                                host.updaterVersion()
                                                        .map(SemanticVersion::toString))))
                .update(
                        new UpdateSpecDto(
                                fleet.updates().executor().text(),
                                fleet.updates().executorReference()))
                .rollout(
                        new FleetRolloutSpecDto(
                                fleet.updates().configPolicy(), fleet.updates().versionPolicy()))
                .source(
                        new SourceRefDto(
                                meta.origin().file(), Optional.of(meta.origin().line()), revision));
    }

    private static Value.Mapping selector(Selector selector) {
        Map<String, Value> entries = new LinkedHashMap<>();
        entries.put("matchAttributes", Value.ofTexts(new TreeMap<>(selector.matchAttributes())));
        entries.put(
                "matchExpressions",
                new Value.Sequence(
                        selector.matchExpressions().stream().map(FleetBodies::condition).toList()));
        return new Value.Mapping(entries);
    }

    private static Value condition(Selector.Condition condition) {
        Map<String, Value> entries = new LinkedHashMap<>();
        entries.put("key", Value.of(condition.key()));
        entries.put("operator", Value.of(condition.operator().text()));
        entries.put("values", Value.ofTexts(condition.values()));
        return new Value.Mapping(entries);
    }

    /**
     * @param target the version that the agents are to have
     */
    static FleetCountsDto counts(String fleet, Members members, Optional<String> target) {
        Map<String, Long> sync = members.sync();
        return FleetCountsDto.withFleet(fleet)
                .total(members.total())
                .online(members.online())
                .healthy(members.healthy())
                .inSync(sync.getOrDefault("in_sync", 0L))
                .pending(sync.getOrDefault("pending", 0L))
                .failed(sync.getOrDefault("failed", 0L))
                .targetVersion(target)
                .onTarget(
                        target.map(version -> members.versions().getOrDefault(version, 0L))
                                .orElse(0L))
                .sync(counts(sync))
                .states(counts(members.states()))
                .healthStates(counts(members.healthStates()))
                .syncStates(counts(members.syncStates()));
    }

    private static List<FacetCountDto> counts(Map<String, Long> counts) {
        return counts.entrySet().stream()
                .map(count -> new FacetCountDto(count.getKey(), count.getValue()))
                .toList();
    }

    /** The most common version first. */
    static List<VersionCountDto> versions(Members members, Optional<SemanticVersion> newest) {
        return members.versions().entrySet().stream()
                .sorted(
                        Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
                                .thenComparing(Map.Entry.comparingByKey()))
                .map(version ->
                        new VersionCountDto(
                                version.getKey(),
                                version.getValue(),
                                newest.filter(release -> release.outdates(version.getKey()))
                                        .isPresent()))
                .toList();
    }
}
