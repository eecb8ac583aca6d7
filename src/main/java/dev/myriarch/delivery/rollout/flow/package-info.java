/**
 * The figures and results of the data flow check, for one target and summed for a wave. Start with
 * {@link FlowSummary}.
 */
@NullMarked
package dev.myriarch.delivery.rollout.flow;

import org.jspecify.annotations.NullMarked;
