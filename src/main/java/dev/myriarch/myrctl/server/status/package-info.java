/** {@code myrctl status}. */
@NullMarked
package dev.myriarch.myrctl.server.status;

import org.jspecify.annotations.NullMarked;
