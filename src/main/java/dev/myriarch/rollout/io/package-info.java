/** Queries Prometheus for the checks of waves. */
@NullMarked
package dev.myriarch.rollout.io;

import org.jspecify.annotations.NullMarked;
