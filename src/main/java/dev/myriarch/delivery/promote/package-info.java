/** Shows an operator what a promotion would change. Start with {@link PromotionPlanner}. */
@NullMarked
package dev.myriarch.delivery.promote;

import org.jspecify.annotations.NullMarked;
