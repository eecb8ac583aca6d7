/**
 * Replaces the collector of a host: prepares the new version, activates it, checks its health and
 * rolls back on failure. It is independent of OpAMP. Start with {@link InstallStateMachine}, then
 * {@link HostInstaller}.
 */
@NullMarked
package dev.myriarch.updater.install;

import org.jspecify.annotations.NullMarked;
