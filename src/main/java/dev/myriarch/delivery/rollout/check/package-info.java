/** What checks say about a rollout, and its stored form. Start with {@link Check}. */
@NullMarked
package dev.myriarch.delivery.rollout.check;

import org.jspecify.annotations.NullMarked;
