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
 * @param settings at most {@value #MAX_SETTINGS}, the versions first; a change and its inverse keep
 *     the same paths
 * @param forward digest of all settings; 0 for no change
 * @param backward the digest that the inverse change has
 * @param versions the new value of each version that changes; empty text if it is no longer managed
 */
public record FleetChange(
        List<Setting> settings, long forward, long backward, Map<Program, String> versions) {
    private static final int MAX_SETTINGS = 100;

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

        /** Empty for a setting that is no version. */
        public Optional<Program> program() {
            return Optional.ofNullable(PROGRAMS.get(path));
        }
    }

    /**
     * @param listed settings that depend on the other elements of a list, so the digests omit them
     */
    public static FleetChange of(
            Set<Setting> settings, Set<Setting> listed, Map<Program, String> versions) {
        return new FleetChange(
                Stream.concat(settings.stream(), listed.stream())
                        .sorted(
                                Comparator.comparing((Setting each) -> each.program().isEmpty())
                                        .thenComparingLong(Setting::path)
                                        .thenComparingLong(each -> each.from() ^ each.to()))
                        .limit(MAX_SETTINGS)
                        .toList(),
                settings.stream().mapToLong(each -> hash(each.from() + " " + each.to())).sum(),
                settings.stream().mapToLong(each -> hash(each.to() + " " + each.from())).sum(),
                versions);
    }

    private static long hash(String text) {
        return Long.parseUnsignedLong(Sha256.hex(text).substring(0, 16), 16);
    }

    public boolean isEmpty() {
        return forward == 0;
    }

    /** Whether it changes more than versions. */
    public boolean changesConfiguration() {
        return !isEmpty() && (settings.isEmpty() || settings.size() > versions.size());
    }

    /** Whether it changes exactly the same settings back, and nothing else. */
    public boolean isInverseOf(FleetChange earlier) {
        return !isEmpty() && forward == earlier.backward;
    }

    /** Whether it gives any setting the value that it had before the earlier change. */
    public boolean undoesPartOf(FleetChange earlier) {
        return isInverseOf(earlier) || shares(Setting::to, earlier, Setting::from);
    }

    /** Whether it gives the setting the same value. */
    public boolean gives(Setting setting) {
        return settings.stream().anyMatch(each -> each.to() == setting.to());
    }

    /** Whether it takes away the value that the setting was given. */
    public boolean replaces(Setting setting) {
        return settings.stream().anyMatch(each -> each.from() == setting.to());
    }

    /** Whether it changes the setting, whatever the values. */
    public boolean touches(Setting setting) {
        return settings.stream().anyMatch(each -> each.path() == setting.path());
    }

    /**
     * Whether it changes a setting that the other change does. Any edit counts for an unknown one.
     */
    public boolean touches(FleetChange other) {
        return !isEmpty()
                && (other.settings.isEmpty() || shares(Setting::path, other, Setting::path));
    }

    /** Whether both may change a setting that is beyond the limit of one of them. */
    public boolean mayShareUnlisted(FleetChange other) {
        return mayOmitOneOf(other) || other.mayOmitOneOf(this);
    }

    private boolean mayOmitOneOf(FleetChange other) {
        return settings.size() == MAX_SETTINGS
                && other.settings.stream()
                        .anyMatch(each ->
                                each.program().isEmpty()
                                        && each.path() >= settings.getLast().path());
    }

    /** The settings that the other change has too, or all if there are none. */
    public FleetChange sharedWith(FleetChange other) {
        Set<Long> paths = other.settings.stream().map(Setting::path).collect(Collectors.toSet());
        List<Setting> shared =
                settings.stream().filter(each -> paths.contains(each.path())).toList();
        return shared.isEmpty() ? this : new FleetChange(shared, forward, backward, versions);
    }

    private boolean shares(
            Function<Setting, Long> own, FleetChange other, Function<Setting, Long> theirs) {
        Set<Long> hashes = settings.stream().map(own).collect(Collectors.toSet());
        return other.settings.stream().map(theirs).anyMatch(hashes::contains);
    }
}
