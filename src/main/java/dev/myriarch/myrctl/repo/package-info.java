/**
 * The commands that work offline on a GitOps repository, such as {@code validate}, {@code render},
 * {@code diff} and {@code test}. They run the server's own parser and renderer, so CI gets the
 * server's result without a server. Start with {@link ValidateCommand} and {@link Repository}.
 */
@NullMarked
package dev.myriarch.myrctl.repo;

import org.jspecify.annotations.NullMarked;
