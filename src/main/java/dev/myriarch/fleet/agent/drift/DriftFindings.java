package dev.myriarch.fleet.agent.drift;

import dev.myriarch.fleet.agent.ConfigProof;
import java.util.Map;
import java.util.Set;

/**
 * A verdict with everything that led to it, by path and without the verdict's size limits.
 *
 * @param mismatches values that are different or uncertain
 * @param leftOut values that the report lacks unexpectedly
 * @param lists how the entries of each list of scalars were paired
 */
record DriftFindings(
        ConfigProof proof,
        Map<ConfigPath, ValueMatch> mismatches,
        Set<ConfigPath> leftOut,
        Map<ConfigPath, ScalarListMatcher.Pairing> lists) {
    ValueMatch at(ConfigPath path) {
        return mismatches.getOrDefault(path, ValueMatch.SAME);
    }
}
