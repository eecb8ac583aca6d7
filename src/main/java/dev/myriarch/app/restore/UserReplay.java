package dev.myriarch.app.restore;

import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.lib.db.Database;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.auth.Identity;
import dev.myriarch.platform.auth.User;
import dev.myriarch.platform.auth.pg.UserStorePg;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.domain.Role;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Limits each user to what both the backup and the log's last change allow. It never grants access.
 */
record UserReplay(Database transaction, Instant now, ReviewReport report) {
    void apply(List<AccessChange> changes) {
        UserStorePg users = new UserStorePg(transaction);
        RestoredAccessPg access = new RestoredAccessPg(transaction);
        Map<Identity, AccessChange.UserChanged> lost = new LinkedHashMap<>();
        for (AccessChange change : changes) {
            if (change instanceof AccessChange.UserChanged logged
                    && users.lock(logged.identity())
                            .filter(user -> access.hasUserChange(user.id(), logged.at()))
                            .isEmpty()) {
                lost.merge(
                        logged.identity(),
                        logged,
                        (one, other) -> one.at().isAfter(other.at()) ? one : other);
            }
        }
        lost.forEach((identity, logged) ->
                users.lock(identity)
                        .ifPresentOrElse(user -> limit(user, logged), () -> addDisabled(logged)));
    }

    private void limit(User user, AccessChange.UserChanged logged) {
        UserStorePg users = new UserStorePg(transaction);
        boolean wasManual = new RestoredAccessPg(transaction).isRoleManual(user.id());
        Rights rights = user.rights().and(logged.rights());
        boolean isDisabled = user.disabled() || logged.isDisabled();
        boolean isManual = wasManual || logged.isRoleManual();
        if (!users.update(user.id(), rights, isManual, isDisabled)) {
            throw new IllegalStateException("the user is locked, so it is there");
        }
        if (logged.isRefused()) {
            users.refuse(user.id());
        }
        User after = users.find(user.id()).orElseThrow();
        if (!after.equals(user) || isManual != wasManual) {
            audit(after);
        }
        if (!logged.isDisabled()
                && (isDisabled
                        || isManual != logged.isRoleManual()
                        || (isManual && !rights.equals(logged.rights())))) {
            askToRepeat(user, logged);
        }
    }

    /**
     * Without a row, a user who is newer than the backup would sign in with the provider's role.
     */
    private void addDisabled(AccessChange.UserChanged logged) {
        if (logged.isDisabled() || logged.isRoleManual()) {
            User user =
                    new UserStorePg(transaction)
                            .recordLogin(
                                    new User(
                                            UuidV7.create(now),
                                            logged.identity(),
                                            logged.identity().subject(),
                                            Optional.empty(),
                                            logged.rights().and(Rights.everywhere(Role.VIEWER)),
                                            true,
                                            false),
                                    now);
            audit(user);
            limit(user, logged);
        }
    }

    private void askToRepeat(User user, AccessChange.UserChanged logged) {
        report.ask(
                "the user %s was last enabled, with %s; the review grants nothing, so repeat that on the Users page"
                        .formatted(
                                user.displayName(),
                                logged.isRoleManual()
                                        ? text(logged.rights())
                                        : "the identity provider's role"));
    }

    private void audit(User user) {
        new AuditLogPg(transaction)
                .record(
                        AuditAction.UPDATE_USER.event(
                                now,
                                RestoreReview.ACTOR,
                                user.id().toString(),
                                true,
                                user.auditDetails(
                                        Map.of(
                                                "fleets",
                                                user.rights().fleets().names(),
                                                "disabled",
                                                Boolean.toString(user.disabled()),
                                                "reason",
                                                "changed after the backup"))));
        if (user.disabled()) {
            report.changed("disabled the user " + user.displayName());
        } else if (user.refused()) {
            report.changed(
                    "suspended the user %s until the next sign-in".formatted(user.displayName()));
        } else {
            report.changed(
                    "limited the user %s to %s".formatted(user.displayName(), text(user.rights())));
        }
    }

    private static String text(Rights rights) {
        return "the role %s (fleets: %s)".formatted(rights.role().text(), rights.fleets().names());
    }
}
