/**
 * Promotions, hotfixes and their pending notifications in PostgreSQL. Start with {@link
 * PromotionStorePg}.
 */
@NullMarked
package dev.myriarch.delivery.promotion.pg;

import org.jspecify.annotations.NullMarked;
