/**
 * The commands of myriarchd other than {@code dev} and those of the setup. {@link ServeCommand}
 * runs a replica; most others work directly on the database, through {@link SettingsDatabase}.
 */
@NullMarked
package dev.myriarch.app.cli;

import org.jspecify.annotations.NullMarked;
