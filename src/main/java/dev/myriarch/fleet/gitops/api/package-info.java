/**
 * REST handlers for fleets, blueprints, the sync status and push webhooks. Start with {@link
 * GitopsHandlers}.
 */
@NullMarked
package dev.myriarch.fleet.gitops.api;

import org.jspecify.annotations.NullMarked;
