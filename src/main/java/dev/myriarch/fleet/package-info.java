/**
 * The layer that knows the agents and their desired configuration. From low to high: {@code
 * blueprint} renders configurations, {@code gitops} reads the repository, {@code agent} is the
 * inventory, and {@code assignment} gives each agent its fleet and configuration. It uses only
 * {@code platform} and {@code lib}.
 */
@NullMarked
package dev.myriarch.fleet;

import org.jspecify.annotations.NullMarked;
