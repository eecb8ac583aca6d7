package dev.myriarch.platform.auth;

import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.domain.Role;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A person who signed in once.
 *
 * @param email verified by the identity provider; others identify nobody
 * @param disabled by an administrator
 * @param refused at the last sign-in, because nothing at the identity provider lets them in any
 *     more
 */
public record User(
        UUID id,
        Identity identity,
        String displayName,
        Optional<String> email,
        Rights rights,
        boolean disabled,
        boolean refused) {
    public User {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(identity, "identity");
        Objects.requireNonNull(displayName, "displayName");
        Objects.requireNonNull(email, "email");
        Objects.requireNonNull(rights, "rights");
    }

    /** Whether sessions, and tokens that the user made, let anybody in. */
    boolean mayEnter() {
        return !disabled && !refused;
    }

    public Role role() {
        return rights.role();
    }

    public Principal principal() {
        return new Principal("user:" + id, displayName, rights);
    }

    /** The details of an audit entry about a change of this user. */
    public Value.Mapping auditDetails(Map<String, String> more) {
        Map<String, String> details = new TreeMap<>(more);
        details.put("name", displayName);
        details.put("role", role().text());
        details.put("refused", Boolean.toString(refused));
        return Value.ofTexts(details);
    }
}
