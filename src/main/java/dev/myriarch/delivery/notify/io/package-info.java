/** Delivers notifications to webhooks. Start with {@link Notifier}. */
@NullMarked
package dev.myriarch.delivery.notify.io;

import org.jspecify.annotations.NullMarked;
