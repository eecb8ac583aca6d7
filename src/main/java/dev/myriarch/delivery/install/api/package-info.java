/**
 * REST handlers for install commands, install plans and installer bundles, and the authentication
 * of new hosts. Start with {@link PlanHandler}.
 */
@NullMarked
package dev.myriarch.delivery.install.api;

import org.jspecify.annotations.NullMarked;
