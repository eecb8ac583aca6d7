/**
 * Simulates a week of two teams on a whole server with a controlled clock, and compares what the
 * API reports with the configuration that each host received. See docs/develop/testing.md.
 */
@NullMarked
package dev.myriarch.week;

import org.jspecify.annotations.NullMarked;
