/**
 * Seeded rollouts whose collectors' reports are generated, and judged by the real analysis. Start
 * with {@link Scenario}. Times are seconds since the commit.
 */
@NullMarked
package dev.myriarch.delivery.rollout.analysis.generated;

import org.jspecify.annotations.NullMarked;
