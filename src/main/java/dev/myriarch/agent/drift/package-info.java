/**
 * Configuration drift: whether a collector's effective configuration matches the offered one. Pure
 * functions, used for the stored verdict and for the diff in the API.
 *
 * <p>Start at {@link dev.myriarch.agent.drift.EffectiveConfigComparator}, which walks both trees.
 * {@link dev.myriarch.agent.drift.ScalarComparator} has the rules for single values. {@link
 * dev.myriarch.agent.drift.ConfigComparison} lays the result out as rows for the UI.
 */
@NullMarked
package dev.myriarch.agent.drift;

import org.jspecify.annotations.NullMarked;
