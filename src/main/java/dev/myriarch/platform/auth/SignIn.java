package dev.myriarch.platform.auth;

import dev.myriarch.lib.base.Transactions;
import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.domain.Role;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Finds the user of somebody who proved who they are. What that changes of the user is in the audit
 * log, and on all replicas at once. Thread-safe.
 */
final class SignIn {
    /** Nobody but the settings and the identity provider decides here. */
    private static final String ACTOR = "system";

    private final Transactions<UserAdministration.Stores> transactions;
    private final Consumer<BusEvent> events;
    private final InstantSource clock;

    /**
     * @param events sends to every replica
     */
    SignIn(
            Transactions<UserAdministration.Stores> transactions,
            Consumer<BusEvent> events,
            InstantSource clock) {
        this.transactions = transactions;
        this.events = events;
        this.clock = clock;
    }

    /** What a sign-in made of a user. */
    private record Change(User user, boolean isNews) {}

    /**
     * @param rights of a new user, and of one whose role nobody set by hand
     */
    LoginOutcome as(Identity identity, String name, Optional<String> email, Rights rights) {
        Instant now = clock.instant();
        Change change =
                transactions.run(stores -> {
                    Optional<User> before = stores.users().lock(identity);
                    User user =
                            stores.users()
                                    .recordLogin(
                                            new User(
                                                    UuidV7.create(now),
                                                    identity,
                                                    name,
                                                    email,
                                                    rights,
                                                    false,
                                                    false),
                                            now);
                    boolean isNews =
                            before.filter(each ->
                                            each.refused() || !each.rights().equals(user.rights()))
                                    .isPresent();
                    if (isNews) {
                        record(stores, user, now);
                    }
                    return new Change(user, isNews);
                });
        announce(change.isNews());
        return change.user().disabled()
                ? new LoginOutcome.Refused()
                : new LoginOutcome.SignedIn(change.user());
    }

    /** With an account that the settings name. */
    LoginOutcome locally(String provider, String name, Role role) {
        return as(Identity.local(provider, name), name, Optional.empty(), Rights.everywhere(role));
    }

    /** Refuses everybody whom the settings named once, and do not name any more. */
    void refuseFormer(Predicate<Identity> isNamed) {
        transactions.run(stores -> stores.users().local()).stream()
                .map(User::identity)
                .filter(isNamed.negate())
                .forEach(this::refuse);
    }

    /**
     * Nothing lets the person in any more. Sessions end, and tokens that they made let nobody in
     * until they sign in again.
     */
    void refuse(Identity identity) {
        Instant now = clock.instant();
        announce(
                transactions.run(stores -> {
                    Optional<User> user =
                            stores.users().lock(identity).filter(each -> !each.refused());
                    user.ifPresent(each -> {
                        stores.users().refuse(each.id());
                        stores.sessions().deleteOf(each.id());
                        record(stores, stores.users().find(each.id()).orElseThrow(), now);
                    });
                    return user.isPresent();
                }));
    }

    private void announce(boolean isNews) {
        if (isNews) {
            events.accept(new BusEvent.CredentialsChanged());
        }
    }

    private static void record(UserAdministration.Stores stores, User user, Instant now) {
        stores.audit()
                .record(
                        AuditAction.UPDATE_USER.event(
                                now,
                                ACTOR,
                                user.id().toString(),
                                true,
                                user.auditDetails(Map.of())));
    }
}
