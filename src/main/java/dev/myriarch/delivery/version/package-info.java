/**
 * Determines a fleet's target collector version from the version in Git and the operator's
 * selection in the UI. Start with {@link VersionTarget}.
 */
@NullMarked
package dev.myriarch.delivery.version;

import org.jspecify.annotations.NullMarked;
