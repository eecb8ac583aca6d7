/**
 * Validates a rendered configuration without running a collector: sections, pipelines, component
 * types, settings and signals. The descriptions of the components of each collector release are
 * resources of this package. Start with {@link CollectorConfig}.
 */
@NullMarked
package dev.myriarch.fleet.blueprint.collector;

import org.jspecify.annotations.NullMarked;
