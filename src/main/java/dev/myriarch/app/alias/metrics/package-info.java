/**
 * Deprecated names and labels of metrics, which {@link MetricAliases} derives from the current
 * ones.
 */
@NullMarked
package dev.myriarch.app.alias.metrics;

import org.jspecify.annotations.NullMarked;
