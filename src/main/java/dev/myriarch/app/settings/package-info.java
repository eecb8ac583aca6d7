/**
 * Resolves decoded settings into what the components take: reads secrets, applies defaults and
 * derives limits. Start with {@link SettingsResolver}, which produces {@link ServerSettings}.
 */
@NullMarked
package dev.myriarch.app.settings;

import org.jspecify.annotations.NullMarked;
