/**
 * The commands that sign in to a server, query it and control its rollouts. Start with {@link
 * ServerOptions}, which selects the server, and {@link GetCommand}.
 */
@NullMarked
package dev.myriarch.myrctl.server;

import org.jspecify.annotations.NullMarked;
