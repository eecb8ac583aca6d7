package dev.myriarch.delivery.rollout;

import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * A variable or file that a change needs on hosts whose configuration did not need it before. A
 * collector takes a missing variable for an empty one and stays healthy, so operators are told. An
 * agent without a previous configuration is compared with the previous ones of the other agents.
 *
 * @param reference such as <code>${env:API_KEY}</code>
 */
public record NewReference(String reference, int agents) {

    /** Per rollout, and per fleet of a plan. A template can give each host its own. */
    public static final int MAX_LISTED = 100;

    /** The most common first. */
    public static List<NewReference> listed(Map<String, Integer> agents) {
        return agents.entrySet().stream()
                .map(each -> new NewReference(each.getKey(), each.getValue()))
                .sorted(
                        Comparator.comparingInt(NewReference::agents)
                                .reversed()
                                .thenComparing(NewReference::reference))
                .limit(MAX_LISTED)
                .toList();
    }
}
