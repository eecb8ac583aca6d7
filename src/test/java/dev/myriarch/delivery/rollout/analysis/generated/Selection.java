package dev.myriarch.delivery.rollout.analysis.generated;

import java.util.function.IntToDoubleFunction;

/**
 * A component whose effect depends on a host's data, and what it does before and after a change.
 *
 * @param isAtReceiver it is the change's source; otherwise the step in that source's pipeline
 * @param harm by host, the share of its output that remains after a fault which spares other hosts
 */
record Selection(
        DataMix mix, boolean isAtReceiver, Rule before, Rule after, IntToDoubleFunction harm) {
    Selection(DataMix mix, boolean isAtReceiver, Rule before, Rule after) {
        this(mix, isAtReceiver, before, after, _ -> 1);
    }

    /** The items that come out for each one that goes in. */
    interface Rule {
        Rule ALL = (_, _) -> 1;

        double factor(Pipelines.Source source, DataMix.Part part);
    }

    double factor(boolean isChanged, int host, Pipelines.Source source, double from, double to) {
        Rule rule = isChanged ? after : before;
        double share =
                rule.equals(Rule.ALL)
                        ? 1
                        : mix.parts(host, source, from, to).stream()
                                .mapToDouble(each -> each.share() * rule.factor(source, each))
                                .sum();
        return isChanged ? share * harm.applyAsDouble(host) : share;
    }
}
