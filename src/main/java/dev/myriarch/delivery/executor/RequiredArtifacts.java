package dev.myriarch.delivery.executor;

import dev.myriarch.delivery.version.FleetState;
import dev.myriarch.delivery.version.MemberVersions;
import dev.myriarch.delivery.version.VersionTargets;
import dev.myriarch.distribution.artifact.Artifact;
import dev.myriarch.distribution.artifact.api.ArtifactHandlers;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.lib.base.SemanticVersion;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Derives from the fleets' target versions and their members' platforms which artifacts the server
 * prefetches and keeps in its cache. Thread-safe.
 */
public final class RequiredArtifacts implements ArtifactHandlers.Needs {
    private final ActiveSnapshot snapshot;
    private final VersionTargets targets;
    private final MemberVersions members;
    private final List<String> prefetchPlatforms;

    /**
     * @param prefetchPlatforms as {@code os/arch}; required even if no member has them
     */
    public RequiredArtifacts(
            ActiveSnapshot snapshot,
            VersionTargets targets,
            MemberVersions members,
            Collection<String> prefetchPlatforms) {
        this.snapshot = snapshot;
        this.targets = targets;
        this.members = members;
        this.prefetchPlatforms = List.copyOf(prefetchPlatforms);
    }

    /** What the fleets that updaters update are to run, on each of their platforms. */
    public Set<Artifact.Key> keys() {
        Set<Artifact.Key> keys = new HashSet<>();
        for (Fleet fleet : updated()) {
            targets.version(fleet)
                    .ifPresent(version -> {
                        for (String platform : platforms(List.of(fleet))) {
                            String[] parts = platform.split("/", 2);
                            keys.add(
                                    new Artifact.Key(
                                            fleet.collector().distribution(),
                                            version,
                                            parts[0],
                                            parts[1]));
                        }
                    });
        }
        return keys;
    }

    private List<Fleet> updated() {
        return fleets().filter(fleet -> fleet.updates().executor() == Fleet.UpdateExecutor.UPDATER)
                .toList();
    }

    private Stream<Fleet> fleets() {
        return snapshot.current().stream().map(Snapshot::fleets).flatMap(List::stream);
    }

    private Set<String> platforms(List<Fleet> fleets) {
        Set<String> platforms = new TreeSet<>(prefetchPlatforms);
        for (Fleet fleet : fleets) {
            for (FleetState.Members each : members.members(fleet.name())) {
                if (!each.os().isEmpty() && !each.arch().isEmpty()) {
                    platforms.add(each.os() + "/" + each.arch());
                }
            }
        }
        return platforms;
    }

    @Override
    public List<String> fleets(String distribution, SemanticVersion version) {
        return fleets().filter(fleet -> fleet.collector().distribution().equals(distribution))
                .filter(fleet -> targets.version(fleet).filter(version::equals).isPresent())
                .map(Fleet::name)
                .toList();
    }

    @Override
    public Collection<String> platforms() {
        return platforms(updated());
    }
}
