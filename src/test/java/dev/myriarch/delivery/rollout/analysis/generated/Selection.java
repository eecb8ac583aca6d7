package dev.myriarch.delivery.rollout.analysis.generated;

/**
 * A component whose effect depends on a host's data, and what it does before and after a change.
 *
 * @param isAtReceiver it is the change's source; otherwise the step in that source's pipeline
 */
record Selection(DataMix mix, boolean isAtReceiver, Rule before, Rule after) {

    /** The items that come out for each one that goes in. */
    interface Rule {
        Rule ALL = (_, _) -> 1;

        double factor(Pipelines.Source source, DataMix.Part part);
    }

    double factor(boolean isChanged, int host, Pipelines.Source source, double from, double to) {
        Rule rule = isChanged ? after : before;
        return rule.equals(Rule.ALL)
                ? 1
                : mix.parts(host, source, from, to).stream()
                        .mapToDouble(each -> each.share() * rule.factor(source, each))
                        .sum();
    }
}
