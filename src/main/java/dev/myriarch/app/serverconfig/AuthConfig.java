package dev.myriarch.app.serverconfig;

import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.settings.SecretFile;
import dev.myriarch.lib.settings.Section;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Section {@code auth}.
 *
 * @param apiTokenMaxTtl longest life of tokens that people make; zero: no limit
 * @param loginRatePerIp failed logins and invalid bearers, per minute and client key
 * @param downloadTokenSecretFile empty: made once in the database
 */
public record AuthConfig(
        Sessions sessions,
        Duration apiTokenMaxTtl,
        int loginRatePerIp,
        Optional<SecretFile> downloadTokenSecretFile,
        DevLogin devLogin,
        BootstrapAdmin bootstrapAdmin,
        OidcConfig oidc) {
    static final List<String> ROLES = List.of("viewer", "operator", "admin");

    /**
     * The keys stand in the section itself.
     *
     * @param ttl without a request
     * @param maxAge since the sign-in
     */
    public record Sessions(boolean cookieSecure, Duration ttl, Duration maxAge) {}

    /**
     * The sign-in of the development mode.
     *
     * @param users empty: one for each role, with a made-up password
     */
    public record DevLogin(boolean enabled, List<DevUser> users) {
        public DevLogin {
            users = List.copyOf(users);
        }

        static DevLogin decode(Section section) {
            return new DevLogin(
                    section.bool("enabled", false), section.sections("users", DevUser::decode));
        }
    }

    /** A development user; with an empty password, the generated one applies. */
    public record DevUser(String username, Secret password, String role) {
        static DevUser decode(Section section) {
            return new DevUser(
                    section.text("username", ""),
                    section.secret("password"),
                    section.choice("role", "viewer", ROLES));
        }
    }

    /**
     * @param tokenFile a token for one sign-in
     * @param apiTokenFile an API token that exists from the first start on
     * @param keepWithOidc whether the account works beside an identity provider
     */
    public record BootstrapAdmin(
            boolean enabled,
            String username,
            Optional<SecretFile> passwordHashFile,
            Optional<SecretFile> tokenFile,
            Optional<SecretFile> apiTokenFile,
            boolean keepWithOidc) {
        static BootstrapAdmin decode(Section section) {
            return new BootstrapAdmin(
                    section.bool("enabled", false),
                    section.text("username", "admin"),
                    section.secretFile("passwordHashFile"),
                    section.secretFile("tokenFile"),
                    section.secretFile("apiTokenFile"),
                    section.bool("keepWithOidc", false));
        }
    }

    static AuthConfig decode(Section section) {
        return new AuthConfig(
                new Sessions(
                        section.bool("cookieSecure", true),
                        section.duration("sessionTtl", "2h", "1m", "720h"),
                        section.duration("sessionMaxAge", "12h", "1m", "720h")),
                section.duration("apiTokenMaxTtl", "2160h", "0s", "876000h"),
                section.integer("loginRatePerIp", 10, 1, 10_000),
                section.secretFile("downloadTokenSecretFile"),
                section.section("devLogin", DevLogin::decode),
                section.section("bootstrapAdmin", BootstrapAdmin::decode),
                section.section("oidc", OidcConfig::decode));
    }
}
