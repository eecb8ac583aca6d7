/**
 * REST handlers for system information, the overview, the read-only switch and saved filters, and
 * the filters that apply the API contract to every route: query validation and idempotency keys.
 * Start with {@link ApiRoutes} and {@link SystemHandlers}.
 */
@NullMarked
package dev.myriarch.platform.system.api;

import org.jspecify.annotations.NullMarked;
