package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.Sha256;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a commit changes for a fleet, as hashes. It is small enough to store, and shows whether a
 * later commit undoes, repeats or edits it. Pure.
 *
 * @param settings every changed path; see {@link ChangedSettings} for per-host values
 * @param forward digest of all settings; 0 for no change
 * @param backward the digest that the inverse change has
 * @param versions the new value of each version that changes; empty text if it is no longer managed
 * @param retained values of waiting commits that some hosts keep, although their path changes
 * @param partial listed paths that only some hosts change or lose, unless the others have the new
 *     value
 */
public record FleetChange(
        List<Setting> settings,
        long forward,
        long backward,
        Map<Program, String> versions,
        Set<Long> retained,
        Set<Long> partial) {
    /** Of a path with per-host values, this many are listed. */
    public static final int MAX_VALUES = 8;

    /** The path of the summary of per-host paths. */
    static final long OTHER_PATHS = hash("other paths");

    /** Listed in a change that renders the same for all present agents. */
    static final SettingDifferences.Difference FOR_LATER_AGENTS =
            new SettingDifferences.Difference("only for later agents", "false", "true");

    private static final Setting FOR_LATER_AGENTS_HASHED = FOR_LATER_AGENTS.hashed();

    /** An earlier release stored only this many settings. */
    private static final int EARLIER_LIMIT = 100;

    private static final Map<Long, Program> PROGRAMS =
            Stream.of(Program.values())
                    .collect(
                            Collectors.toUnmodifiableMap(
                                    each -> Setting.of(each, "", "").path(), each -> each));

    public static final FleetChange NONE = new FleetChange(List.of(), 0, 0, Map.of());

    /** The revisions could not be compared, so anything may have changed. */
    public static final FleetChange UNKNOWN = new FleetChange(List.of(), 1, 2, Map.of());

    public FleetChange {
        settings = List.copyOf(settings);
        versions = Map.copyOf(versions);
        retained = Set.copyOf(retained);
        partial = Set.copyOf(partial);
    }

    public FleetChange(
            List<Setting> settings, long forward, long backward, Map<Program, String> versions) {
        this(settings, forward, backward, versions, Set.of(), Set.of());
    }

    /** What a fleet declares a version or name for. */
    public enum Program {
        DISTRIBUTION,
        COLLECTOR,
        SUPERVISOR,
        UPDATER;

        /** Empty text when the fleet does not manage it. */
        public String in(Fleet fleet) {
            return switch (this) {
                case DISTRIBUTION -> fleet.collector().distribution();
                case COLLECTOR -> text(fleet.collector().version());
                case SUPERVISOR -> text(fleet.host().supervisorVersion());
                case UPDATER -> text(fleet.host().updaterVersion());
            };
        }

        private static String text(Optional<SemanticVersion> version) {
            return version.map(SemanticVersion::toString).orElse("");
        }
    }

    /** {@code from} and {@code to} include the path, so they can be compared alone. */
    public record Setting(long path, long from, long to) {
        public static Setting of(String path, String from, String to) {
            return new Setting(hash(path), hash(path + "\n" + from), hash(path + "\n" + to));
        }

        static Setting of(Program program, String from, String to) {
            return of("version " + program, from, to);
        }

        /** Stands for all the values that hosts get at a path. */
        static Setting summary(long path, Stream<Setting> settings) {
            return new Setting(
                    path,
                    path,
                    hash("summary " + settings.mapToLong(Setting::to).distinct().sum()));
        }

        /** No setting, but the sign of {@link FleetChange#isOnlyForLaterAgents}. */
        private boolean isForLaterAgents() {
            return equals(FOR_LATER_AGENTS_HASHED);
        }

        /** For a list element that is edited: its new value is a setting with another path. */
        Setting withoutValue() {
            return new Setting(path, from, ~path);
        }

        /** Whether it gives the fleet something that can soak. */
        public boolean hasValue() {
            return to != ~path && !isForLaterAgents();
        }

        public boolean isSummary() {
            return from == path;
        }

        /** Empty for a setting that is no version. */
        public Optional<Program> program() {
            return Optional.ofNullable(PROGRAMS.get(path));
        }
    }

    /**
     * @param settings those that the digests cover
     * @param listed those that are stored
     */
    public static FleetChange of(
            Set<Setting> settings, Set<Setting> listed, Map<Program, String> versions) {
        return new FleetChange(
                listed.stream()
                        .sorted(
                                Comparator.comparingLong(Setting::path)
                                        .thenComparingLong(Setting::from)
                                        .thenComparingLong(Setting::to))
                        .toList(),
                settings.stream().mapToLong(each -> hash(each.from() + " " + each.to())).sum(),
                settings.stream().mapToLong(each -> hash(each.to() + " " + each.from())).sum(),
                versions);
    }

    static long hash(String text) {
        return Long.parseUnsignedLong(Sha256.hex(text).substring(0, 16), 16);
    }

    public boolean isEmpty() {
        return forward == 0;
    }

    /** Whether it changes more than versions. */
    public boolean changesConfiguration() {
        return !isEmpty() && (settings.isEmpty() || settings.size() > versions.size());
    }

    /**
     * Whether it changes exactly the same settings back, and nothing else. The digests also match
     * if only some hosts change back, so no host may retain a value of the earlier change.
     */
    public boolean isInverseOf(FleetChange earlier) {
        return !isEmpty()
                && forward == earlier.backward
                && earlier.settings.stream()
                        .noneMatch(
                                each -> !each.isForLaterAgents() && retained.contains(each.to()));
    }

    /** Whether it gives any setting the value that it had before the earlier change. */
    public boolean undoesPartOf(FleetChange earlier) {
        return isInverseOf(earlier) || shares(Setting::to, earlier, Setting::from);
    }

    /** Whether it takes away a value that the earlier change gave. */
    public boolean replacesPartOf(FleetChange earlier) {
        return shares(Setting::from, earlier, Setting::to);
    }

    public Set<Long> paths() {
        return settings.stream().map(Setting::path).collect(Collectors.toSet());
    }

    /** The new values. */
    public Set<Long> values() {
        return settings.stream().map(Setting::to).collect(Collectors.toSet());
    }

    /**
     * Whether it changes a setting that the other change does. Any edit counts for an unknown one.
     */
    public boolean touches(FleetChange other) {
        return !isEmpty()
                && (other.settings.isEmpty() || shares(Setting::path, other, Setting::path));
    }

    /** Whether it may change a path that it does not list. */
    public boolean isIncomplete() {
        return (!isEmpty() && settings.isEmpty())
                || settings.size() == EARLIER_LIMIT
                || settings.stream().anyMatch(each -> each.path() == OTHER_PATHS);
    }

    /** The same, for which {@link #isIncomplete} holds. */
    public FleetChange asIncomplete() {
        return isIncomplete() || !changesConfiguration()
                ? this
                : new FleetChange(
                        Stream.concat(
                                        settings.stream(),
                                        Stream.of(Setting.summary(OTHER_PATHS, settings.stream())))
                                .toList(),
                        forward,
                        backward,
                        versions,
                        retained,
                        partial);
    }

    /** Whether its settings are declarations that change nothing for the fleet's present agents. */
    public boolean isOnlyForLaterAgents() {
        return settings.contains(FOR_LATER_AGENTS_HASHED);
    }

    public FleetChange retaining(Set<Long> values) {
        return new FleetChange(settings, forward, backward, versions, values, partial);
    }

    public FleetChange withPartial(Set<Long> paths) {
        return new FleetChange(settings, forward, backward, versions, retained, paths);
    }

    private boolean shares(
            Function<Setting, Long> own, FleetChange other, Function<Setting, Long> theirs) {
        Set<Long> hashes =
                settings.stream()
                        .filter(each -> !each.isForLaterAgents())
                        .map(own)
                        .collect(Collectors.toSet());
        return other.settings.stream().map(theirs).anyMatch(hashes::contains);
    }
}
