/**
 * Deprecated routes, query parameters and response fields of the REST API. Start with {@link
 * ApiAliases}.
 */
@NullMarked
package dev.myriarch.app.alias.api;

import org.jspecify.annotations.NullMarked;
