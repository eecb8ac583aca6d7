/**
 * The settings of the updater: a record for each section, their validation, and warnings about
 * insecure values. Start with {@link UpdaterSettings}.
 */
@NullMarked
package dev.myriarch.updater.settings;

import org.jspecify.annotations.NullMarked;
