/**
 * Puts the files that one sync changed on top of a fleet's promoted revision. Start with {@link
 * HotfixComposer}.
 */
@NullMarked
package dev.myriarch.delivery.promotion.hotfix;

import org.jspecify.annotations.NullMarked;
