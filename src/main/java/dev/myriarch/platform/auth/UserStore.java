package dev.myriarch.platform.auth;

import dev.myriarch.platform.domain.Rights;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Stored users. */
public interface UserStore {
    /**
     * Inserts the user, or updates name, role and last login of the one with the same provider and
     * subject, who is not refused any more; a disabled one stays disabled.
     *
     * @param user its id is used for a new user only
     * @return what is stored now
     */
    User recordLogin(User user, Instant now);

    Optional<User> find(UUID id);

    /** Locks the user until the transaction ends. */
    Optional<User> lock(Identity identity);

    /** Those of an account that the settings named once, but for refused ones. */
    List<User> local();

    /** Notes that nothing lets the user in any more, until the next {@link #recordLogin}. */
    void refuse(UUID id);

    /**
     * Disabled ones last, then by name; at most 1000.
     *
     * @param idleSince sessions that were not used since then do not count
     */
    List<UserEntry> list(Instant now, Instant idleSince);

    /**
     * Locks a user together with all administrators who are not disabled, until the transaction
     * ends: what is true of them stays so.
     */
    List<UserEntry> lockWithAdmins(UUID id, Instant now, Instant idleSince);

    /** False when there is no such user. */
    boolean update(UUID id, Rights rights, boolean roleByHand, boolean disabled);
}
