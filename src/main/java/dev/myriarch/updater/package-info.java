/**
 * The program that runs beside the supervisor of a host and updates its collector: its commands,
 * its OpAMP connection, and its integration with service managers. Start with {@link
 * MyriarchUpdater}, then {@link HostAgent}, the event loop.
 */
@NullMarked
package dev.myriarch.updater;

import org.jspecify.annotations.NullMarked;
