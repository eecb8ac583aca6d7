/**
 * Decides which fleet and which configuration an agent gets. Start with {@link AssignmentDecider},
 * which is pure; {@link AssignmentService} loads its input and stores its result.
 */
@NullMarked
package dev.myriarch.fleet.assignment;

import org.jspecify.annotations.NullMarked;
