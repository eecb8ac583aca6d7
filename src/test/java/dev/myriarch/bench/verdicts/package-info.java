/** Measures the verdicts of rollouts on real collectors. Start at {@code VerdictBench}. */
@NullMarked
package dev.myriarch.bench.verdicts;

import org.jspecify.annotations.NullMarked;
