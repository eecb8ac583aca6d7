/**
 * What the endpoint needs from the rest of the server, with its settings and metrics. Start with
 * {@link OpampPorts}.
 */
@NullMarked
package dev.myriarch.delivery.opamp.spi;

import org.jspecify.annotations.NullMarked;
