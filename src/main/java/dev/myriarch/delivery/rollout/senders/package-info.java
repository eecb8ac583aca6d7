/**
 * Finds the agents of other fleets that send to a changed gateway and began to drop data. Start
 * with {@link SenderFailures}.
 */
@NullMarked
package dev.myriarch.delivery.rollout.senders;

import org.jspecify.annotations.NullMarked;
