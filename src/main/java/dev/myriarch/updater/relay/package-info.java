/**
 * A package cache for one site, so that each archive crosses the link to the server once. Start
 * with {@link RelayServer}.
 */
@NullMarked
package dev.myriarch.updater.relay;

import org.jspecify.annotations.NullMarked;
