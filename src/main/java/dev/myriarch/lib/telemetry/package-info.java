/** Exports the server's own metrics, spans and logs over OTLP/HTTP. Start with {@link Exporter}. */
@NullMarked
package dev.myriarch.lib.telemetry;

import org.jspecify.annotations.NullMarked;
