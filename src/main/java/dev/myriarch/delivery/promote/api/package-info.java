/** The routes of promotions. Start with {@link PromotionHandlers}. */
@NullMarked
package dev.myriarch.delivery.promote.api;

import org.jspecify.annotations.NullMarked;
