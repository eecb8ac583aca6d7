/**
 * The audit log: who did what, with which result, and the hash chain that makes tampering
 * detectable. Start with {@link AuditEvent} and {@link AuditChain}.
 */
@NullMarked
package dev.myriarch.platform.audit;

import org.jspecify.annotations.NullMarked;
