/**
 * Converts existing collector configurations into GitOps objects, for {@code myrctl import}. Start
 * with {@link Adoption}.
 */
@NullMarked
package dev.myriarch.myrctl.adopt;

import org.jspecify.annotations.NullMarked;
