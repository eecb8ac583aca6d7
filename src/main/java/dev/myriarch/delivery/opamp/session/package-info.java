/**
 * The sessions of the agents on this replica: identity checks, writing the decisions, responses and
 * pushes. Start with {@link SessionManager}; {@link MessageProcessor} has the steps of one message
 * in order.
 */
@NullMarked
package dev.myriarch.delivery.opamp.session;

import org.jspecify.annotations.NullMarked;
