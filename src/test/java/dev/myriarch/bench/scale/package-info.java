/**
 * The benchmark of whole fleets: replicas, simulators and PostgreSQL, measured phase by phase.
 * Start with {@link Scale}, or with {@link Production} for the goals of one replica.
 */
@NullMarked
package dev.myriarch.bench.scale;

import org.jspecify.annotations.NullMarked;
