package dev.myriarch.platform.auth.pg;

import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import dev.myriarch.platform.auth.Identity;
import dev.myriarch.platform.auth.User;
import dev.myriarch.platform.auth.UserEntry;
import dev.myriarch.platform.auth.UserStore;
import dev.myriarch.platform.domain.Rights;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Table {@code users}. */
public final class UserStorePg implements UserStore {
    private static final String RECORD_LOGIN =
            """
            INSERT INTO users
              (id, provider, subject, display_name, email, role, fleets, disabled, created_at,
               last_login_at)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            ON CONFLICT (provider, subject) DO UPDATE SET
              display_name = excluded.display_name,
              email = excluded.email,
              role = CASE WHEN users.role_by_hand THEN users.role ELSE excluded.role END,
              fleets = CASE WHEN users.role_by_hand THEN users.fleets ELSE excluded.fleets END,
              last_login_at = excluded.last_login_at,
              refused = false
            RETURNING id, provider, subject, display_name, email, role, users.fleets,
              disabled, refused
            """;

    private static final String SELECT =
            """
            SELECT id, provider, subject, display_name, email, role, fleets,
              disabled, refused
            FROM users\
            """;

    private static final String FIND = SELECT + " WHERE id = ?";

    private static final String LOCK_ONE =
            SELECT + " WHERE provider = ? AND subject = ? FOR UPDATE";

    /** Identity providers have their address in the column. */
    private static final String LOCAL =
            SELECT + " WHERE provider IN ('bootstrap', 'dev') AND NOT refused ORDER BY id";

    private static final String REFUSE = "UPDATE users SET refused = true WHERE id = ?";

    private static final String ENTRY =
            """
            SELECT u.id, u.provider, u.subject, u.display_name, u.email, u.role, u.fleets,
              u.disabled, u.refused, u.role_by_hand, u.created_at, u.last_login_at,
              (SELECT count(*) FROM sessions s
               WHERE s.user_id = u.id AND s.expires_at > ? AND s.last_used_at > ?) AS sessions
            FROM users u
            """;

    private static final String LIST =
            ENTRY + "ORDER BY u.disabled, lower(u.display_name), u.id LIMIT 1000";

    private static final String LOCK =
            ENTRY
                    + """
                    WHERE u.id = ? OR (u.role = 'admin' AND NOT u.disabled)
                    ORDER BY u.id FOR UPDATE OF u
                    """;

    private static final String UPDATE =
            "UPDATE users SET role = ?, fleets = ?, role_by_hand = ?, disabled = ? WHERE id = ?";

    private final Jdbc jdbc;

    public UserStorePg(Jdbc jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public User recordLogin(User user, Instant now) {
        return jdbc.one(
                        RECORD_LOGIN,
                        parameters ->
                                parameters
                                        .uuid(user.id())
                                        .text(provider(user.identity()))
                                        .text(user.identity().subject())
                                        .text(user.displayName())
                                        .text(user.email().orElse(null))
                                        .text(user.role().text())
                                        .json(RightsColumns.json(user.rights().fleets()))
                                        .bool(user.disabled())
                                        .instant(now)
                                        .instant(now),
                        row -> user(row, "id"))
                .orElseThrow(() -> new IllegalStateException("an upsert returns its row"));
    }

    @Override
    public Optional<User> find(UUID id) {
        return jdbc.one(FIND, parameters -> parameters.uuid(id), row -> user(row, "id"));
    }

    @Override
    public Optional<User> lock(Identity identity) {
        return jdbc.one(
                LOCK_ONE,
                parameters -> parameters.text(provider(identity)).text(identity.subject()),
                row -> user(row, "id"));
    }

    @Override
    public List<User> local() {
        return jdbc.list(LOCAL, Jdbc.Binder.NONE, row -> user(row, "id"));
    }

    @Override
    public void refuse(UUID id) {
        if (jdbc.update(REFUSE, parameters -> parameters.uuid(id)) != 1) {
            throw new IllegalStateException("the user is locked, so it is there");
        }
    }

    @Override
    public List<UserEntry> list(Instant now, Instant idleSince) {
        return jdbc.list(
                LIST, parameters -> parameters.instant(now).instant(idleSince), UserStorePg::entry);
    }

    @Override
    public List<UserEntry> lockWithAdmins(UUID id, Instant now, Instant idleSince) {
        return jdbc.list(
                LOCK,
                parameters -> parameters.instant(now).instant(idleSince).uuid(id),
                UserStorePg::entry);
    }

    @Override
    public boolean update(UUID id, Rights rights, boolean roleByHand, boolean disabled) {
        return jdbc.update(
                        UPDATE,
                        parameters ->
                                parameters
                                        .text(rights.role().text())
                                        .json(RightsColumns.json(rights.fleets()))
                                        .bool(roleByHand)
                                        .bool(disabled)
                                        .uuid(id))
                == 1;
    }

    private static UserEntry entry(Row row) {
        return new UserEntry(
                user(row, "id"),
                row.bool("role_by_hand"),
                row.instant("created_at"),
                row.optionalInstant("last_login_at"),
                row.bigint("sessions"));
    }

    /** Reads a user of a row, which may be one of a join. */
    static User user(Row row, String idColumn) {
        return new User(
                row.uuid(idColumn),
                identity(row.text("provider"), row.text("subject")),
                row.text("display_name"),
                row.optionalText("email"),
                RightsColumns.read(row),
                row.bool("disabled"),
                row.bool("refused"));
    }

    /** Column {@code provider} has both, because the key of a user has to hold the issuer. */
    private static String provider(Identity identity) {
        return identity.issuer().isEmpty()
                ? identity.provider()
                : identity.provider() + " " + identity.issuer();
    }

    private static Identity identity(String provider, String subject) {
        int space = provider.indexOf(' ');
        return space < 0
                ? new Identity(provider, "", subject)
                : new Identity(
                        provider.substring(0, space), provider.substring(space + 1), subject);
    }
}
