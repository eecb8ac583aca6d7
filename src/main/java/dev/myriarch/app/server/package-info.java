/**
 * Assembles and runs one replica: listeners, HTTP filters, probes and graceful shutdown. Start with
 * {@link ProductionServer}; {@link Endpoints} lists what the listener serves.
 */
@NullMarked
package dev.myriarch.app.server;

import org.jspecify.annotations.NullMarked;
