package dev.myriarch.fleet.assignment;

import static dev.myriarch.fleet.assignment.FleetChange.hash;

import dev.myriarch.fleet.assignment.SettingDifferences.Difference;
import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Finds the new values that all hosts have after a change, including hosts that had them before. A
 * host has a value if it differs by that value from the old configuration of a changed host.
 * Confined to one comparison.
 */
final class CommonValues {
    /** A path that none of the samples changes is never found to be common. */
    private static final int MAX_SAMPLES = 8;

    private final List<Sample> samples = new ArrayList<>();
    private final Set<String> sampledPaths = new HashSet<>();

    private record Sample(Value before, Map<String, Set<String>> candidates) {}

    void add(Value before, Value after, Set<Difference> differences) {
        if (samples.size() < MAX_SAMPLES
                && sampledPaths.addAll(differences.stream().map(Difference::path).toList())) {
            samples.add(new Sample(before, SettingDifferences.newValues(before, after)));
        }
    }

    /**
     * Those of these paths at which a host lacks the new value.
     *
     * @param configurations of all hosts after the change; read only until the result is certain
     */
    Set<Long> lacking(Set<Long> paths, Supplier<Iterator<Value>> configurations) {
        if (paths.isEmpty()) {
            return paths;
        }
        samples.forEach(
                each -> each.candidates().keySet().removeIf(path -> !paths.contains(hash(path))));
        Iterator<Value> hosts = configurations.get();
        while (!samples.isEmpty() && hosts.hasNext()) {
            Value host = hosts.next();
            samples.forEach(each ->
                    each.candidates()
                            .entrySet()
                            .retainAll(
                                    SettingDifferences.newValues(each.before(), host).entrySet()));
            samples.removeIf(each -> each.candidates().isEmpty());
        }
        Set<Long> lacking = new HashSet<>(paths);
        samples.forEach(
                each -> each.candidates().keySet().forEach(path -> lacking.remove(hash(path))));
        return lacking;
    }
}
