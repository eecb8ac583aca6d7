package dev.myriarch.distribution.release;

import dev.myriarch.lib.base.SemanticVersion;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * A version that was published upstream.
 *
 * @param distribution such as {@code otelcol-contrib} or {@code opampsupervisor}
 * @param version each number at most 999,999,999
 * @param changes what the changelogs call breaking or deprecated
 * @param changelogProblem why the changes are not all known yet; empty when they are
 * @param foundAt when the tracker saw it first
 * @param acknowledged who took note of its changes
 */
public record Release(
        String distribution,
        SemanticVersion version,
        Publication publication,
        List<Asset> assets,
        List<Change> changes,
        Optional<String> changelogProblem,
        Instant foundAt,
        Optional<Acknowledgement> acknowledged) {
    private static final long MAX_NUMBER = 999_999_999;
    private static final Set<String> PROGRAMS = Set.of("tar.gz", "exe", "");

    public Release {
        Objects.requireNonNull(distribution, "distribution");
        Objects.requireNonNull(publication, "publication");
        Objects.requireNonNull(foundAt, "foundAt");
        assets = List.copyOf(assets);
        changes = List.copyOf(changes);
        if (!isStorable(version)) {
            throw new IllegalArgumentException("a number of the version is out of range");
        }
    }

    /** Whether the numbers of a version are what releases may have. */
    static boolean isStorable(SemanticVersion version) {
        return LongStream.of(version.major(), version.minor(), version.patch())
                .allMatch(number -> number >= 0 && number <= MAX_NUMBER);
    }

    public boolean hasBreakingChanges() {
        return !changes(ChangeKind.BREAKING).isEmpty();
    }

    public List<Change> changes(ChangeKind kind) {
        return changes.stream().filter(change -> change.kind() == kind).toList();
    }

    /** Also one whose version does not look like it. */
    public boolean isPrerelease() {
        return publication.prerelease() || version.isPrerelease();
    }

    Release with(List<Change> newChanges, Optional<String> newProblem) {
        return new Release(
                distribution,
                version,
                publication,
                assets,
                newChanges,
                newProblem,
                foundAt,
                acknowledged);
    }

    /** Whether its changes are known and every program can be verified. */
    boolean isComplete() {
        List<Asset> programs = programs();
        return changelogProblem.isEmpty()
                && !programs.isEmpty()
                && programs.stream().allMatch(Asset::isComplete);
    }

    /** The files that hosts install, one for each platform; packages of systems are none. */
    public List<Asset> programs() {
        return assets.stream().filter(Asset::isProgram).toList();
    }

    public Optional<Asset> program(String os, String arch) {
        return programs().stream()
                .filter(asset -> asset.os().equals(os) && asset.arch().equals(arch))
                .findFirst();
    }

    /**
     * @param tag with slashes as they are
     * @param url of the page for people
     * @param prerelease whether its authors call it that
     */
    public record Publication(String tag, String url, Instant publishedAt, boolean prerelease) {
        public Publication {
            Objects.requireNonNull(tag, "tag");
            Objects.requireNonNull(url, "url");
            Objects.requireNonNull(publishedAt, "publishedAt");
        }
    }

    /**
     * A file of the release.
     *
     * @param os as Go spells it
     * @param arch as Go spells it
     * @param format extension without the dot, such as {@code tar.gz}; empty for a bare program
     * @param hasChecksum whether a file with its SHA-256 is beside it
     * @param hasSignature whether a Sigstore bundle is beside it
     */
    public record Asset(
            String name,
            String os,
            String arch,
            String format,
            String url,
            long size,
            boolean hasChecksum,
            boolean hasSignature) {
        public Asset {
            Objects.requireNonNull(name, "name");
            Objects.requireNonNull(os, "os");
            Objects.requireNonNull(arch, "arch");
            Objects.requireNonNull(format, "format");
            Objects.requireNonNull(url, "url");
        }

        /** Archives and bare programs, not the packages of operating systems. */
        boolean isProgram() {
            return PROGRAMS.contains(format);
        }

        /** Whether the file can be verified, so that a host may get it. */
        public boolean isComplete() {
            return hasChecksum && hasSignature;
        }
    }

    /** Why a change is worth reading before an update. */
    public enum ChangeKind {
        BREAKING,
        DEPRECATION
    }

    /**
     * One entry of a changelog.
     *
     * @param component such as {@code receiver/filelog}, or {@code all}
     * @param text the first line says what changes; more lines may follow, in Markdown
     * @param issues numbers of issues and pull requests
     * @param repository where these are, as {@code owner/name}
     */
    public record Change(
            ChangeKind kind,
            String component,
            String text,
            List<Integer> issues,
            String repository) {
        public Change {
            Objects.requireNonNull(repository, "repository");
            Objects.requireNonNull(kind, "kind");
            Objects.requireNonNull(component, "component");
            Objects.requireNonNull(text, "text");
            issues = List.copyOf(issues);
        }
    }

    /**
     * @param by reference of a principal
     */
    public record Acknowledgement(String by, Instant at) {
        public Acknowledgement {
            Objects.requireNonNull(by, "by");
            Objects.requireNonNull(at, "at");
        }
    }
}
