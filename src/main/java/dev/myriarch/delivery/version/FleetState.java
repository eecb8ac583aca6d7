package dev.myriarch.delivery.version;

import dev.myriarch.distribution.release.Release;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.lib.base.SemanticVersion;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What one needs to know of a fleet to choose a version for it.
 *
 * @param stored the choice as it is stored, whatever the revision makes of it
 * @param releases known ones of its distribution
 * @param blocking why its last rollout of a version has to be ended first; empty when it has not
 */
public record FleetState(
        Fleet fleet,
        Optional<VersionSelection> stored,
        List<Members> members,
        List<Release> releases,
        Optional<String> blocking) {
    public FleetState {
        Objects.requireNonNull(fleet, "fleet");
        Objects.requireNonNull(stored, "stored");
        Objects.requireNonNull(blocking, "blocking");
        members = List.copyOf(members);
        releases = List.copyOf(releases);
    }

    /**
     * Collectors of the fleet that are alike.
     *
     * @param version as they report it, may be empty
     * @param os as Go spells it, may be empty
     * @param arch as Go spells it, may be empty
     */
    public record Members(String version, String os, String arch, long agents) {
        public Members {
            Objects.requireNonNull(version, "version");
            Objects.requireNonNull(os, "os");
            Objects.requireNonNull(arch, "arch");
        }
    }

    public VersionTarget target() {
        return VersionTarget.resolve(fleet, stored);
    }

    /** What must not be undercut: the target, or the highest version that a collector has. */
    Optional<SemanticVersion> floor() {
        return target().version().or(() -> reported().max(Comparator.naturalOrder()));
    }

    /** Where collectors come from: the target, or the lowest version that a collector has. */
    Optional<SemanticVersion> start() {
        return target().version().or(() -> reported().min(Comparator.naturalOrder()));
    }

    private Stream<SemanticVersion> reported() {
        return members.stream().flatMap(each -> SemanticVersion.parse(each.version()).stream());
    }
}
