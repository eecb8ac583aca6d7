package dev.myriarch.platform.audit;

import java.util.Collection;
import java.util.List;
import java.util.Map;

/** What the audit log holds. Thread-safe. */
public interface AuditReader {
    /** The newest first. */
    List<AuditEntry> list(AuditQuery query, int limit, int offset);

    long count(AuditQuery query);

    /**
     * Names for people of what events are about, by {@code <type>:<id>}: the host of an agent, the
     * fleet of a rollout, a person, a token. What is gone, or has no other name, is left out.
     */
    Map<String, String> names(Collection<AuditEntry> entries);
}
