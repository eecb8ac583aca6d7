/**
 * Promotions as the API shows them: {@link PromotionBodies}. The routes are in {@code
 * recovery.api}, because plans name revisions as the fleet history does.
 */
@NullMarked
package dev.myriarch.delivery.promotion.api;

import org.jspecify.annotations.NullMarked;
