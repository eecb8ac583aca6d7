package dev.myriarch.platform.hold;

import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/**
 * How far the database has advanced. It is a counter and not a time, so that a new replica's first
 * write to a restored database does not hide the gap from the others.
 *
 * @param installation empty until the first replica has run
 * @param reviewedAt of the last review, from which the ticks of a restored backup count again
 */
public record DatabasePosition(Optional<UUID> installation, Instant reviewedAt, long ticks) {}
