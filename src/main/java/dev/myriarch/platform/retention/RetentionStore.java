package dev.myriarch.platform.retention;

import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.List;

/** Removes old data in small steps. Thread-safe. */
public interface RetentionStore {
    /**
     * Removes what is older than {@code before}, in one transaction.
     *
     * @param data anything but agents, which others have to hear of
     * @param limit rows at most
     * @return rows that were removed; fewer than {@code limit} when nothing is left
     */
    int delete(RetainedData data, Instant before, int limit);

    /** Removes agents that are offline since {@code before}, and tells which. */
    List<AgentId> deleteOfflineAgents(Instant before, int limit);

    /**
     * Notes for content that something refers to that it was in use at {@code now}, so that its
     * period begins when the last reference is gone.
     *
     * @param data content that is referred to
     * @param notedBefore rows that were noted later are left alone
     * @return rows that were noted; fewer than {@code limit} when nothing is left
     */
    int noteUse(RetainedData data, Instant notedBefore, Instant now, int limit);
}
