package dev.myriarch.platform.hold;

/**
 * The PostgreSQL server that has the database.
 *
 * @param hosts of the connection string, without ports; empty if unknown
 * @param timeline of the write-ahead log; 0 if unknown
 */
public record DatabaseServer(String hosts, long timeline) {
    /**
     * Whether this server has other hosts or a later timeline than the earlier one. A recovery
     * raises the timeline; a lower one does not count, because {@code pg_upgrade} resets it to 1.
     */
    boolean replaces(DatabaseServer earlier) {
        return (earlier.timeline > 0 && timeline > earlier.timeline)
                || (!earlier.hosts.isEmpty() && !hosts.equals(earlier.hosts));
    }
}
