/**
 * IP addresses, CIDR ranges, deadlines, and limits on rate, bandwidth and memory, shared by the
 * HTTP server and outbound clients. Start with {@link PeerMemory}, which limits the memory that all
 * peers together may fill.
 */
@NullMarked
package dev.myriarch.lib.http.net;

import org.jspecify.annotations.NullMarked;
