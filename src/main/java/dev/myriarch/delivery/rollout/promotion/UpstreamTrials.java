package dev.myriarch.delivery.rollout.promotion;

import dev.myriarch.fleet.assignment.FleetChange;
import dev.myriarch.fleet.assignment.FleetChange.Setting;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The history of each value in one upstream fleet. Numbers are indexes of steps, and a giver is the
 * step that gave the fleet a value. Pure.
 */
record UpstreamTrials(List<Step> steps, String upstream) {
    Optional<Trial> at(int index) {
        return steps.get(index).trial(upstream);
    }

    FleetChange change(int index) {
        return at(index).map(Trial::change).orElse(FleetChange.NONE);
    }

    List<Trial> from(int first, int last) {
        return IntStream.rangeClosed(first, last)
                .mapToObj(this::at)
                .flatMap(Optional::stream)
                .toList();
    }

    boolean hasSoakedSince(int index) {
        return from(index, steps.size() - 1).stream()
                .anyMatch(each -> each.state() == Trial.State.SOAKED);
    }

    /** The latest one up to {@code last}; -1 for none. */
    int giver(Setting setting, int last) {
        int index = last;
        while (index >= 0 && !change(index).gives(setting)) {
            index--;
        }
        return index;
    }

    /** The step that takes the value away; the number of steps if the fleet still has it. */
    int replacer(Setting setting, int giver) {
        int index = giver + 1;
        while (index < steps.size() && !change(index).replaces(setting)) {
            index++;
        }
        return index;
    }

    /** The trials that contain the value: the giver's, and later ones if that one was overtaken. */
    List<Trial> running(Setting setting, int giver, int last) {
        Trial given = at(giver).orElseThrow();
        if (given.state() != Trial.State.WAITING && given.state() != Trial.State.FAILED) {
            return List.of(given);
        }
        return from(giver, Math.clamp(last, giver, replacer(setting, giver) - 1)).stream()
                .filter(each ->
                        setting.program()
                                .filter(given.versions()::containsKey)
                                .map(each.versions()::containsKey)
                                .orElse(!each.startedLate()))
                .toList();
    }

    /** Whether the fleet has since returned to a value that it had before this one. */
    boolean isUndone(Setting setting, int giver) {
        Set<Long> later =
                settings(setting, replacer(setting, giver), steps.size() - 1)
                        .map(Setting::to)
                        .collect(Collectors.toSet());
        return !later.isEmpty()
                && settings(setting, 0, giver).map(Setting::from).anyMatch(later::contains);
    }

    private Stream<Setting> settings(Setting setting, int first, int last) {
        return from(first, last).stream()
                .flatMap(each -> each.change().settings().stream())
                .filter(each -> each.path() == setting.path());
    }
}
