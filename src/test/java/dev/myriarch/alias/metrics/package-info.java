@NullMarked
package dev.myriarch.alias.metrics;

import org.jspecify.annotations.NullMarked;
