/**
 * The REST handler that lists and exports the audit log, and the filter that records API changes
 * and rejected requests. Start with {@link AuditFilter}.
 */
@NullMarked
package dev.myriarch.platform.audit.api;

import org.jspecify.annotations.NullMarked;
