package dev.myriarch.app.restore;

import dev.myriarch.platform.auth.Identity;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.domain.Role;
import dev.myriarch.platform.evidence.VerificationKey;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Writes and reads {@code access change: kind=KIND NAME=VALUE... at=TIME}. Values are URL-encoded,
 * so that a user's name can add no field. Pure.
 */
final class AccessChangeFormat {
    static final String PREFIX = "access change: ";

    private AccessChangeFormat() {}

    static String write(AccessChange change) {
        String fields =
                switch (change) {
                    case AccessChange.ApiTokenRevoked token -> "api_token_revoked id=" + token.id();
                    case AccessChange.AgentRevoked agent -> "agent_revoked id=" + agent.id();
                    case AccessChange.FleetLimitSet limit ->
                            "fleet_limit_set id=%s fleet=%s"
                                    .formatted(limit.id(), encode(limit.fleet()));
                    case AccessChange.EnrollmentTokenExpired token ->
                            "enrollment_token_expired id=" + token.id();
                    case AccessChange.SigningKeyRotated rotated ->
                            "signing_key_rotated key=" + encode(rotated.key().pem());
                    case AccessChange.UserChanged user ->
                            "user_changed provider=%s issuer=%s subject=%s role=%s manual=%s disabled=%s refused=%s"
                                            .formatted(
                                                    encode(user.identity().provider()),
                                                    encode(user.identity().issuer()),
                                                    encode(user.identity().subject()),
                                                    user.rights().role().text(),
                                                    user.isRoleManual(),
                                                    user.isDisabled(),
                                                    user.isRefused())
                                    + user.rights()
                                            .fleets()
                                            .seen()
                                            .map(names ->
                                                    " sees=" + encode(String.join(",", names)))
                                            .orElse("")
                                    + user.rights()
                                            .fleets()
                                            .changed()
                                            .map(names ->
                                                    " changes=" + encode(String.join(",", names)))
                                            .orElse("");
                };
        return "%skind=%s at=%s".formatted(PREFIX, fields, change.at());
    }

    /**
     * @throws IllegalArgumentException for a message that this release does not write
     */
    static AccessChange read(String message) {
        Map<String, String> fields = new HashMap<>();
        for (String field : message.split(" ", -1)) {
            int equals = field.indexOf('=');
            if (equals > 0) {
                fields.put(
                        field.substring(0, equals),
                        URLDecoder.decode(field.substring(equals + 1), StandardCharsets.UTF_8));
            }
        }
        Instant at = Instant.parse(field(fields, "at"));
        return switch (field(fields, "kind")) {
            case "api_token_revoked" -> new AccessChange.ApiTokenRevoked(at, id(fields));
            case "agent_revoked" -> new AccessChange.AgentRevoked(at, new AgentId(id(fields)));
            case "fleet_limit_set" ->
                    new AccessChange.FleetLimitSet(at, id(fields), field(fields, "fleet"));
            case "enrollment_token_expired" ->
                    new AccessChange.EnrollmentTokenExpired(at, id(fields));
            case "signing_key_rotated" ->
                    new AccessChange.SigningKeyRotated(
                            at, VerificationKey.readAll(field(fields, "key")).getFirst());
            case "user_changed" -> user(at, fields);
            default -> throw new IllegalArgumentException("unknown kind");
        };
    }

    private static AccessChange user(Instant at, Map<String, String> fields) {
        return new AccessChange.UserChanged(
                at,
                new Identity(
                        field(fields, "provider"),
                        field(fields, "issuer"),
                        field(fields, "subject")),
                new Rights(
                        Role.of(field(fields, "role"))
                                .orElseThrow(() -> new IllegalArgumentException("unknown role")),
                        new FleetScope(fleets(fields, "sees"), fleets(fields, "changes"))),
                Boolean.parseBoolean(field(fields, "manual")),
                Boolean.parseBoolean(field(fields, "disabled")),
                Boolean.parseBoolean(field(fields, "refused")));
    }

    private static Optional<Set<String>> fleets(Map<String, String> fields, String name) {
        return Optional.ofNullable(fields.get(name))
                .map(names ->
                        names.isEmpty() ? Set.of() : Set.copyOf(List.of(names.split(",", -1))));
    }

    private static UUID id(Map<String, String> fields) {
        return UUID.fromString(field(fields, "id"));
    }

    private static String field(Map<String, String> fields, String name) {
        return Optional.ofNullable(fields.get(name))
                .orElseThrow(() -> new IllegalArgumentException("no field " + name));
    }

    private static String encode(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }
}
