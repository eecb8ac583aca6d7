/** Where data flows in a collector configuration: {@link Pipelines}. */
@NullMarked
package dev.myriarch.lib.base.pipelines;

import org.jspecify.annotations.NullMarked;
