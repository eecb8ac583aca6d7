/**
 * The updater as the first process of a container, with the supervisor as its child: restarts,
 * signals, probes and orphan reaping. Start with {@link ContainerHost}.
 */
@NullMarked
package dev.myriarch.updater.container;

import org.jspecify.annotations.NullMarked;
