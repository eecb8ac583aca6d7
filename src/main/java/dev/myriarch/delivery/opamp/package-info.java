/**
 * The OpAMP endpoint: admission, the WebSocket and polling transports, and the jobs around them.
 * Start with {@link OpampServer}, then follow a message from {@link OpampEndpoint} through {@link
 * OpampConnection}. The sub-packages, from low to high: {@code throttle}, {@code wire}, {@code
 * decision}, {@code spi}, {@code session}.
 */
@NullMarked
package dev.myriarch.delivery.opamp;

import org.jspecify.annotations.NullMarked;
