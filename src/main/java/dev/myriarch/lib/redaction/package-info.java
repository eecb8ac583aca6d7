/**
 * Finds secrets, and removes them from configurations, messages and values before they are stored,
 * sent, shown or logged. Pure, and limited in time and memory for any input. Start with {@link
 * SecretRedactor}.
 */
@NullMarked
package dev.myriarch.lib.redaction;

import org.jspecify.annotations.NullMarked;
