/**
 * {@code myriarchd dev}: a server with a database of its own, generated credentials and an optional
 * simulated fleet. Start with {@link DevCommand}.
 */
@NullMarked
package dev.myriarch.app.dev;

import org.jspecify.annotations.NullMarked;
