package dev.myriarch.platform.auth;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Transactions;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.AuditLog;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.domain.Role;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Administration of users and their sessions. Every change takes effect on all replicas immediately
 * and is committed together with its audit event. Thread-safe.
 */
public final class UserAdministration {
    private final Transactions<Stores> transactions;
    private final Predicate<Identity> canSignIn;
    private final Duration idleTimeout;
    private final Consumer<BusEvent> events;
    private final InstantSource clock;

    /** The stores of one transaction. */
    public record Stores(UserStore users, SessionStore sessions, AuditLog audit) {}

    /**
     * What shall be different.
     *
     * @param role stays when the user signs in again
     * @param fleets the same; an administrator is limited to none
     * @param roleOfLogin whether the next sign-in sets the role again
     */
    public record Change(
            Optional<Role> role,
            Optional<FleetScope> fleets,
            boolean roleOfLogin,
            Optional<Boolean> disabled) {
        private boolean isByHand() {
            return role.isPresent() || fleets.isPresent();
        }

        private Rights of(User user) {
            Role next = role.orElse(user.role());
            return next == Role.ADMIN
                    ? Rights.everywhere(next)
                    : new Rights(next, fleets.orElse(user.rights().fleets()));
        }
    }

    /**
     * @param canSignIn whether the settings still let somebody in
     * @param idleTimeout after which an unused session has ended
     * @param events sends to every replica
     */
    public UserAdministration(
            Transactions<Stores> transactions,
            Predicate<Identity> canSignIn,
            Duration idleTimeout,
            Consumer<BusEvent> events,
            InstantSource clock) {
        this.transactions = transactions;
        this.canSignIn = canSignIn;
        this.idleTimeout = idleTimeout;
        this.events = events;
        this.clock = clock;
    }

    public List<UserEntry> list() {
        Instant now = clock.instant();
        return transactions.run(stores -> stores.users().list(now, now.minus(idleTimeout)));
    }

    /**
     * @param actor reference of the principal that wants it
     * @throws MyriarchException when there is no such user, or no administrator would be left
     */
    public UserEntry change(UUID id, Change change, String actor) {
        UserEntry changed = transactions.run(stores -> change(stores, id, change, actor));
        events.accept(new BusEvent.CredentialsChanged());
        return changed;
    }

    private UserEntry change(Stores stores, UUID id, Change change, String actor) {
        Instant now = clock.instant();
        List<UserEntry> locked = stores.users().lockWithAdmins(id, now, now.minus(idleTimeout));
        UserEntry before =
                locked.stream()
                        .filter(each -> each.user().id().equals(id))
                        .findFirst()
                        .orElseThrow(() -> unknown(id));
        User user = before.user();
        Rights rights = change.of(user);
        boolean disabled = change.disabled().orElse(user.disabled());
        boolean byHand = change.isByHand() || (before.roleByHand() && !change.roleOfLogin());
        boolean leaves = isAdmin(user) && (disabled || rights.role() != Role.ADMIN);
        if (leaves
                && locked.stream()
                        .map(UserEntry::user)
                        .noneMatch(other -> !other.id().equals(id) && isAdmin(other))) {
            throw new MyriarchException(
                    ErrorCode.PRECONDITION_FAILED,
                    "%s is the last administrator who can sign in: promote someone else first"
                            .formatted(user.displayName()));
        }
        if (!stores.users().update(id, rights, byHand, disabled)) {
            throw unknown(id);
        }
        int ended = disabled ? stores.sessions().deleteOf(id) : 0;
        Map<String, String> details = new LinkedHashMap<>();
        details.put("name", user.displayName());
        details.put("role", rights.role().text());
        details.put("fleets", rights.fleets().names());
        details.put("disabled", Boolean.toString(disabled));
        record(stores, AuditAction.UPDATE_USER, id, actor, details);
        return new UserEntry(
                new User(
                        id,
                        user.identity(),
                        user.displayName(),
                        user.email(),
                        rights,
                        disabled,
                        user.refused()),
                byHand,
                before.createdAt(),
                before.lastLoginAt(),
                before.sessions() - ended);
    }

    private boolean isAdmin(User user) {
        return user.role() == Role.ADMIN && user.mayEnter() && canSignIn.test(user.identity());
    }

    private static MyriarchException unknown(UUID id) {
        return new MyriarchException(ErrorCode.NOT_FOUND, "there is no user " + id);
    }

    /**
     * @param owner whose; empty: those of all
     */
    public List<Session> sessions(Optional<UUID> owner) {
        Instant now = clock.instant();
        return transactions.run(
                stores -> stores.sessions().list(owner, now, now.minus(idleTimeout)));
    }

    /**
     * Ends a session.
     *
     * @param owner whose it has to be; empty: anybody's
     * @return false when there is none
     */
    public boolean endSession(UUID id, Optional<UUID> owner, String actor) {
        Optional<UUID> user =
                transactions.run(stores -> {
                    Optional<UUID> found = stores.sessions().delete(id, owner);
                    found.ifPresent(each ->
                            record(
                                    stores,
                                    AuditAction.END_SESSION,
                                    each,
                                    actor,
                                    Map.of("session", id.toString())));
                    return found;
                });
        events.accept(new BusEvent.CredentialsChanged());
        return user.isPresent();
    }

    /**
     * Ends all sessions of a user.
     *
     * @throws MyriarchException when there is no such user
     */
    public void endSessions(UUID user, String actor) {
        transactions.run(stores -> {
            if (stores.users().find(user).isEmpty()) {
                throw unknown(user);
            }
            int ended = stores.sessions().deleteOf(user);
            record(
                    stores,
                    AuditAction.END_SESSION,
                    user,
                    actor,
                    Map.of("sessions", Integer.toString(ended)));
            return ended;
        });
        events.accept(new BusEvent.CredentialsChanged());
    }

    private void record(
            Stores stores,
            AuditAction action,
            UUID user,
            String actor,
            Map<String, String> details) {
        stores.audit()
                .record(
                        action.event(
                                clock.instant(),
                                actor,
                                user.toString(),
                                true,
                                Value.ofTexts(details)));
    }
}
