/**
 * The types that several capabilities share: IDs, statuses, attribute selectors, and principals
 * with their roles and fleet scopes. Start with {@link AgentId}, {@link Selector} and {@link
 * Principal}.
 */
@NullMarked
package dev.myriarch.platform.domain;

import org.jspecify.annotations.NullMarked;
