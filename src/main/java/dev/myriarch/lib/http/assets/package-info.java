/** Serves the static files of the web UI. Start with {@link StaticFiles}. */
@NullMarked
package dev.myriarch.lib.http.assets;

import org.jspecify.annotations.NullMarked;
