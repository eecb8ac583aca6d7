/**
 * The composition root, lifecycle and commands of myriarchd. Start with {@link Myriarchd}. The
 * sub-packages, from low to high: {@code serverconfig}, {@code observe}, {@code settings}, {@code
 * module}, {@code server}, {@code cli}, {@code dev}.
 */
@NullMarked
package dev.myriarch.app;

import org.jspecify.annotations.NullMarked;
