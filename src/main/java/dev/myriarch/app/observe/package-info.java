/**
 * The server's logging, its handler for fatal errors, and the metrics of capabilities that do not
 * register their own. Start with {@link LogSetup}.
 */
@NullMarked
package dev.myriarch.app.observe;

import org.jspecify.annotations.NullMarked;
