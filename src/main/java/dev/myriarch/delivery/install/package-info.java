/**
 * The first installation of a host: the command that a user runs on it, and the plan that its
 * installer requests from the server. Start with {@link InstallCommands} and {@link HostPlanner}.
 */
@NullMarked
package dev.myriarch.delivery.install;

import org.jspecify.annotations.NullMarked;
