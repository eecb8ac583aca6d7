package dev.myriarch.delivery.rollout.promotion;

import dev.myriarch.fleet.assignment.FleetChange;
import dev.myriarch.fleet.assignment.FleetChange.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What one change needs of one upstream fleet: that one value soaks there, or that the trial of its
 * commit does. {@code last} is the index of the step that would be promoted. Pure.
 *
 * @param index of the step with the change
 * @param tried index of the step with the trial
 * @param value as the upstream fleet was given it; empty for the trial as a whole
 */
record Need(UpstreamTrials trials, int index, int tried, Optional<Setting> value) {
    static List<Need> of(Promotion promotion, int index) {
        Step step = promotion.steps().get(index);
        List<Need> needs = new ArrayList<>();
        for (String upstream : new TreeSet<>(step.needs())) {
            UpstreamTrials trials = new UpstreamTrials(promotion.steps(), upstream);
            FleetChange theirs = trials.change(index);
            if (!theirs.isEmpty()) {
                needs.add(new Need(trials, index, index, Optional.empty()));
            }
            // Where the paths differ, any of the upstream settings may stand for one of the fleet.
            boolean isMatched =
                    !step.own().settings().isEmpty()
                            && step.own().settings().stream().allMatch(theirs::touches);
            theirs.settings().stream()
                    .filter(setting -> !isMatched || step.own().touches(setting))
                    .forEach(setting ->
                            needs.add(new Need(trials, index, index, Optional.of(setting))));
            for (Setting setting : step.own().settings()) {
                int copied = trials.giver(setting, index);
                if (copied >= 0 && copied < index) {
                    needs.add(new Need(trials, index, copied, Optional.of(setting)));
                }
            }
        }
        return needs;
    }

    /**
     * The values of a step that did not soak, and that a commit up to {@code last} has replaced.
     */
    static Stream<Need> lost(Promotion promotion, int index, int last) {
        return of(promotion, index).stream()
                .filter(need -> need.isCutShort() && !need.appliesAt(last));
    }

    String upstream() {
        return trials.upstream();
    }

    Trial trial() {
        return trials.at(tried).orElseThrow();
    }

    boolean isMetAt(int last) {
        return !appliesAt(last)
                || (!isRejectedAt(last)
                        && evidence(last).stream()
                                .anyMatch(each -> each.state() == Trial.State.SOAKED));
    }

    /** The trials up to that step whose soak counts. */
    List<Trial> evidence(int last) {
        return value.map(setting -> trials.running(setting, giver(setting), last))
                .orElseGet(() -> trials.from(tried, last));
    }

    /** The first of those that has started. */
    Optional<Trial> soak(int last) {
        return evidence(last).stream()
                .filter(each ->
                        each.state() == Trial.State.SOAKING || each.state() == Trial.State.SOAKED)
                .findFirst();
    }

    /** Whether the step still has the change, which has failed or was taken back upstream. */
    boolean isRejectedAt(int last) {
        if (!appliesAt(last)) {
            return false;
        }
        if (trial().state() == Trial.State.FAILED
                && !isEdited(own(index).sharedWith(trial().change()), last)) {
            return true;
        }
        return value.filter(setting -> trials.isUndone(setting, giver(setting))).isPresent()
                || isCutShort();
    }

    /** Whether the upstream fleet lost the value before the end of its soak. */
    boolean isCutShort() {
        return value.filter(setting ->
                        trials.at(giver(setting)).orElseThrow().cutShort().contains(setting.to()))
                .isPresent();
    }

    /** A value that the upstream fleet is given again has to soak again. */
    private int giver(Setting setting) {
        return trials.giver(setting, trials.steps().size() - 1);
    }

    /** False once a later commit has given the fleet another value. */
    boolean appliesAt(int last) {
        if (value.isEmpty()) {
            return true;
        }
        Setting setting = value.get();
        if (!own(index).touches(setting)) {
            return !isEdited(own(index), last);
        }
        int latest = last;
        while (!own(latest).touches(setting)) {
            latest--;
        }
        return own(index).settings().stream()
                .filter(each -> each.path() == setting.path())
                .anyMatch(own(latest)::gives);
    }

    private boolean isEdited(FleetChange change, int last) {
        return trials.steps().subList(index + 1, last + 1).stream()
                .anyMatch(later -> later.own().touches(change));
    }

    private FleetChange own(int step) {
        return trials.steps().get(step).own();
    }
}
