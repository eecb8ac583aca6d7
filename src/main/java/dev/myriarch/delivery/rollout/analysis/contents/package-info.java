/**
 * Which moves of the content counters are damage, and on which agents they cannot be compared.
 * {@code ContentRule} applies them to an agent. Start with {@link ContentDamage}.
 */
@NullMarked
package dev.myriarch.delivery.rollout.analysis.contents;

import org.jspecify.annotations.NullMarked;
