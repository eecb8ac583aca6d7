/**
 * The preview and confirmation of {@code myrctl fleet promote}. Start with {@link PromoteOptions}.
 */
@NullMarked
package dev.myriarch.myrctl.promote;

import org.jspecify.annotations.NullMarked;
