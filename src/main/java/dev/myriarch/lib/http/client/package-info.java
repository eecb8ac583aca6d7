/**
 * Opens outgoing connections and upgrades them to another protocol, for the WebSocket client. Start
 * with {@link UpgradeClient}. Ordinary outgoing requests go through {@code lib.outbound}.
 */
@NullMarked
package dev.myriarch.lib.http.client;

import org.jspecify.annotations.NullMarked;
