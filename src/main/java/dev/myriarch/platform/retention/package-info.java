/**
 * Retention periods, and the job that deletes expired data in batches. Start with {@link
 * Housekeeping}.
 */
@NullMarked
package dev.myriarch.platform.retention;

import org.jspecify.annotations.NullMarked;
