/**
 * Configuration drift: whether a collector's effective configuration matches the offered one. Pure
 * functions, used for the stored verdict and for the diff in the API.
 *
 * <p>Start at {@link EffectiveConfigComparator}, which walks both trees. {@link ScalarComparator}
 * has the rules for single values. {@link ConfigComparison} lays the result out as rows for the UI.
 */
@NullMarked
package dev.myriarch.fleet.agent.drift;

import org.jspecify.annotations.NullMarked;
