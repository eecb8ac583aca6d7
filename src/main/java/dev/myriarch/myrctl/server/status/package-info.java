/** {@code myrctl status}: see {@link FleetStatusCommand}. */
@NullMarked
package dev.myriarch.myrctl.server.status;

import org.jspecify.annotations.NullMarked;
