/**
 * Assignments, rendered configurations and fleet baselines in PostgreSQL. Start with {@link
 * AssignmentStorePg}.
 */
@NullMarked
package dev.myriarch.fleet.assignment.pg;

import org.jspecify.annotations.NullMarked;
