package dev.myriarch.platform.auth;

import java.time.Instant;
import java.util.Optional;

/**
 * A user as administrators see it.
 *
 * @param roleByHand whether somebody has set the role, so that the next sign-in keeps it
 * @param sessions browsers in which the user is signed in
 */
public record UserEntry(
        User user,
        boolean roleByHand,
        Instant createdAt,
        Optional<Instant> lastLoginAt,
        long sessions) {}
