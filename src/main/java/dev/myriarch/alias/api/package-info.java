/** Deprecated routes, query parameters and response fields of the REST API. */
@NullMarked
package dev.myriarch.alias.api;

import org.jspecify.annotations.NullMarked;
