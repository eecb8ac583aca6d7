package dev.myriarch.platform.hold;

/**
 * The PostgreSQL server that has the database.
 *
 * @param hosts of the connection string, without ports; empty if unknown
 * @param timeline of the write-ahead log; 0 if unknown
 */
public record DatabaseServer(String hosts, long timeline) {}
