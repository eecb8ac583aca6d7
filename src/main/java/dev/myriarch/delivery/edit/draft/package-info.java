/** The unsaved edits of one fleet, without any I/O. Start with {@link Draft}. */
@NullMarked
package dev.myriarch.delivery.edit.draft;

import org.jspecify.annotations.NullMarked;
