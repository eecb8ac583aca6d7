package dev.myriarch.platform.system;

import java.time.Instant;
import java.util.Objects;
import java.util.UUID;

/**
 * A filter of a list that somebody wants to find again.
 *
 * @param owner reference of a principal
 * @param page the list that it is for
 * @param query the part of the page's address behind the question mark
 * @param shared whether everybody sees it
 */
public record SavedFilter(
        UUID id,
        String owner,
        String name,
        String page,
        String query,
        boolean shared,
        Instant createdAt) {
    public SavedFilter {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(owner, "owner");
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(page, "page");
        Objects.requireNonNull(query, "query");
        Objects.requireNonNull(createdAt, "createdAt");
    }
}
