/**
 * Deprecated names of settings and their environment variables. {@link SettingAlias} lists them,
 * and {@link SettingsUpgrade} replaces them before decoding.
 */
@NullMarked
package dev.myriarch.app.alias.settings;

import org.jspecify.annotations.NullMarked;
