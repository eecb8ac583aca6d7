/**
 * Runs the promotion rules on stored state: {@link PromotionReconciler} for the leader, and {@link
 * PromotionForecast} for a revision that is not merged yet.
 */
@NullMarked
package dev.myriarch.delivery.promotion.controller;

import org.jspecify.annotations.NullMarked;
