package dev.myriarch.platform.auth;

import dev.myriarch.lib.base.FailureLimiter;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.platform.cluster.KeyValueStore;
import dev.myriarch.platform.domain.Role;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Sign-in of the administrator that the settings name, with a password or with a token that lets in
 * once. Thread-safe.
 */
public final class BootstrapLogin {
    static final String PROVIDER = "bootstrap";

    private final Optional<AuthSettings.BootstrapAdmin> admin;
    private final Optional<OneTimeToken> token;
    private final PasswordQueue comparisons = new PasswordQueue();
    private final SignIn signIn;
    private final FailureLimiter failures;

    BootstrapLogin(
            Optional<AuthSettings.BootstrapAdmin> admin,
            SignIn signIn,
            FailureLimiter failures,
            KeyValueStore marks,
            InstantSource clock) {
        this.admin = admin;
        this.signIn = signIn;
        this.failures = failures;
        token =
                admin.flatMap(AuthSettings.BootstrapAdmin::token)
                        .map(text -> new OneTimeToken(text, marks, clock));
    }

    /** Whether it is the administrator of the settings, who may have no way in any more. */
    boolean names(String name) {
        return admin.map(each -> each.name().equals(name)).orElse(false);
    }

    /** Whether it is the administrator of the settings, and can sign in. */
    boolean knows(String name) {
        return names(name) && (takesPassword() || takesToken());
    }

    public boolean takesPassword() {
        return admin.flatMap(AuthSettings.BootstrapAdmin::password).isPresent();
    }

    /** Whether there is a token that nobody has used. */
    public boolean takesToken() {
        return token.map(OneTimeToken::isUnused).orElse(false);
    }

    /**
     * Counted as a failure until the password turns out to be right: of many tries at the same
     * time, no more than the limit are compared.
     *
     * @param client key under which failures of the caller are counted
     */
    public LoginOutcome withPassword(String name, Secret password, String client) {
        Duration delay = failures.count(client);
        if (delay.isPositive()) {
            return new LoginOutcome.TooMany(delay);
        }
        Optional<Boolean> matches = comparisons.compare(client, () -> isAdmin(name, password));
        if (matches.isPresent() && !matches.get()) {
            return new LoginOutcome.Refused();
        }
        failures.takeBack(client);
        return matches.isPresent()
                ? signIn.locally(PROVIDER, name, Role.ADMIN)
                : new LoginOutcome.TooMany(PasswordQueue.PATIENCE);
    }

    /** Both comparisons are made in any case, so that the time does not tell which one failed. */
    private boolean isAdmin(String name, Secret password) {
        boolean sameName = admin.map(each -> new Secret(each.name()).matches(name)).orElse(false);
        boolean samePassword =
                admin.flatMap(AuthSettings.BootstrapAdmin::password)
                        .map(hash -> hash.get().matches(password))
                        .orElse(false);
        return sameName && samePassword;
    }

    /** As {@link #withPassword}, with the token alone. */
    public LoginOutcome withToken(Secret text, String client) {
        Duration delay = failures.count(client);
        if (delay.isPositive()) {
            return new LoginOutcome.TooMany(delay);
        }
        if (!token.map(each -> each.use(text)).orElse(false)) {
            return new LoginOutcome.Refused();
        }
        failures.takeBack(client);
        return signIn.locally(PROVIDER, admin.orElseThrow().name(), Role.ADMIN);
    }
}
