/** Deprecated names and labels of metrics. */
@NullMarked
package dev.myriarch.alias.metrics;

import org.jspecify.annotations.NullMarked;
