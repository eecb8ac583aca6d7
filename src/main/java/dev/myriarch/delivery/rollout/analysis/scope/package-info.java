/**
 * Derives from two configurations what a change touches, and so what the analysis compares and has
 * to prove. Start with {@link ChangeScope}.
 */
@NullMarked
package dev.myriarch.delivery.rollout.analysis.scope;

import org.jspecify.annotations.NullMarked;
