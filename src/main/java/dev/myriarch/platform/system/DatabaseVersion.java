package dev.myriarch.platform.system;

/**
 * What the database runs.
 *
 * @param server version of PostgreSQL
 * @param schema number of the last migration
 */
public record DatabaseVersion(String server, long schema) {}
