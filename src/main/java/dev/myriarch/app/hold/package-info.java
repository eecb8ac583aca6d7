/**
 * Enforces the hold after a restore on one replica: for hosts, the API and the leader's jobs. Start
 * with {@link HoldCapability}.
 */
@NullMarked
package dev.myriarch.app.hold;

import org.jspecify.annotations.NullMarked;
