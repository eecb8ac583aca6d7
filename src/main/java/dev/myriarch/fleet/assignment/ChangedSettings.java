package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.assignment.FleetChange.Program;
import dev.myriarch.fleet.assignment.FleetChange.Setting;
import dev.myriarch.fleet.assignment.SettingDifferences.Difference;
import dev.myriarch.fleet.gitops.model.Fleet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects the differences of a fleet's hosts into a {@link FleetChange} whose size does not grow
 * with the fleet. A path with per-host values gets a summary, its most common values, and every
 * value that the caller already knows; so no copy or edit of a known value is missed. Paths that
 * differ by host are summarized in the same way. Confined to one comparison.
 */
final class ChangedSettings {
    /** Beyond those of the host with the most differences. */
    private static final int MAX_EXTRA_PATHS = 100;

    /** In how many distinct pairs of configurations each occurs. */
    private final Map<Difference, Integer> counts = new HashMap<>();

    /** In how many pairs each path changes. An added key has two differences at one path. */
    private final Map<String, Integer> pathCounts = new HashMap<>();

    private final Set<Difference> digested = new HashSet<>();
    private int largest;

    /** The pairs of configurations, also those without a difference. */
    private int pairs;

    private record Counted(Setting setting, int count, boolean isValue) {}

    /**
     * @param derived further forms of the differences, which the digests omit
     */
    void add(Set<Difference> differences, Set<Difference> derived) {
        pairs++;
        digested.addAll(differences);
        Stream.concat(differences.stream(), derived.stream())
                .forEach(each -> counts.merge(each, 1, Integer::sum));
        Stream.concat(differences.stream(), derived.stream())
                .map(Difference::path)
                .distinct()
                .forEach(path -> pathCounts.merge(path, 1, Integer::sum));
        largest = Math.max(largest, differences.size() + derived.size());
    }

    boolean isEmpty() {
        return digested.isEmpty();
    }

    /** With the versions in which the two declarations differ. */
    FleetChange toChange(Fleet before, Fleet after, Set<Long> known) {
        Set<Setting> all = new HashSet<>();
        Map<Long, List<Counted>> byPath = new HashMap<>();
        counts.forEach((difference, count) -> {
            Setting setting = difference.hashed();
            if (digested.contains(difference)) {
                all.add(setting);
            }
            byPath.computeIfAbsent(setting.path(), _ -> new ArrayList<>())
                    .add(new Counted(setting, count, difference.isValue()));
        });
        Set<Setting> listed = listed(byPath, known);
        Map<Program, String> versions = new EnumMap<>(Program.class);
        for (Program program : Program.values()) {
            if (!program.in(before).equals(program.in(after))) {
                Setting setting = Setting.of(program, program.in(before), program.in(after));
                all.add(setting);
                listed.add(setting);
                versions.put(program, program.in(after));
            }
        }
        return FleetChange.of(all, listed, versions)
                .withPartial(
                        pathCounts.keySet().stream()
                                .filter(this::isPartial)
                                .map(FleetChange::hash)
                                .filter(
                                        listed.stream()
                                                        .map(Setting::path)
                                                        .collect(Collectors.toSet())
                                                ::contains)
                                .collect(Collectors.toSet()));
    }

    /** Whether some hosts keep their value at this path, or keep a key that others lose. */
    private boolean isPartial(String path) {
        return pathCounts.getOrDefault(path, 0) < pairs
                || counts.getOrDefault(SettingDifferences.presence(path, true), pairs) < pairs;
    }

    private Set<Setting> listed(Map<Long, List<Counted>> byPath, Set<Long> known) {
        int rare =
                byPath.values().stream()
                        .map(ChangedSettings::total)
                        .sorted(Comparator.reverseOrder())
                        .skip((long) largest + MAX_EXTRA_PATHS)
                        .findFirst()
                        .orElse(0);
        Set<Setting> listed = new HashSet<>();
        List<Counted> others = new ArrayList<>();
        byPath.forEach((path, group) -> {
            if (total(group) <= rare) {
                others.addAll(group);
                return;
            }
            listed.addAll(sample(group, known));
            List<Setting> values =
                    group.stream().filter(Counted::isValue).map(Counted::setting).toList();
            if (values.stream().map(Setting::to).distinct().count() > 1) {
                listed.add(Setting.summary(path, values.stream()));
            }
        });
        if (!others.isEmpty()) {
            listed.addAll(sample(others, known));
            listed.add(
                    Setting.summary(
                            FleetChange.OTHER_PATHS, others.stream().map(Counted::setting)));
        }
        return listed;
    }

    private static int total(List<Counted> group) {
        return group.stream().mapToInt(Counted::count).sum();
    }

    private static Set<Setting> sample(List<Counted> group, Set<Long> known) {
        List<Setting> sorted =
                group.stream()
                        .sorted(
                                Comparator.comparingInt((Counted each) -> -each.count())
                                        .thenComparingLong(each ->
                                                each.setting().from() ^ each.setting().to()))
                        .map(Counted::setting)
                        .toList();
        Set<Setting> sample = new HashSet<>();
        Set<Long> before = new HashSet<>();
        Set<Long> after = new HashSet<>();
        for (Setting each : sorted) {
            if ((known.contains(each.from()) && !before.contains(each.from()))
                    || (known.contains(each.to()) && !after.contains(each.to()))) {
                sample.add(each);
                before.add(each.from());
                after.add(each.to());
            }
        }
        for (Setting each : sorted) {
            if (after.size() < FleetChange.MAX_VALUES && after.add(each.to())) {
                sample.add(each);
            }
        }
        // The old values show a later commit that returns to them.
        for (Setting each : sorted) {
            if (sample.size() < FleetChange.MAX_VALUES) {
                sample.add(each);
            }
        }
        return sample;
    }
}
