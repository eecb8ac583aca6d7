/**
 * Keeps deprecated names working by translating them to the current ones: REST routes and fields in
 * {@code api}, metrics in {@code metrics}, and settings in {@code settings}.
 */
@NullMarked
package dev.myriarch.app.alias;

import org.jspecify.annotations.NullMarked;
