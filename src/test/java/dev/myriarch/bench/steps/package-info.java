/** The CPU that the steps of the catalogue cost a collector. */
@NullMarked
package dev.myriarch.bench.steps;

import org.jspecify.annotations.NullMarked;
