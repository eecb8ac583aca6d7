/**
 * Pure decisions over an immutable {@link SessionState}, with no clock, log or I/O. {@link
 * MessageDecider} decides what a message changes, and {@link Reconciler} what the agent is offered.
 */
@NullMarked
package dev.myriarch.delivery.opamp.decision;

import org.jspecify.annotations.NullMarked;
