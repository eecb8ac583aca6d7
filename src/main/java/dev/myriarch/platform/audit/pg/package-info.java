/** The audit log and its hash chain in PostgreSQL. Start with {@link AuditLogPg}. */
@NullMarked
package dev.myriarch.platform.audit.pg;

import org.jspecify.annotations.NullMarked;
