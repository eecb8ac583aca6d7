/**
 * The benchmark of whole fleets: replicas, simulators and PostgreSQL, measured phase by phase.
 * Start with {@link Scale}, or with {@link Production} for restarts and the CPU goals.
 */
@NullMarked
package dev.myriarch.bench.scale;

import org.jspecify.annotations.NullMarked;
