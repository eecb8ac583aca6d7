package dev.myriarch.platform.auth;

import dev.myriarch.lib.base.FailureLimiter;
import dev.myriarch.lib.base.Secret;
import java.time.Duration;
import java.util.List;

/** Sign-in with an account for development. Thread-safe. */
public final class DevelopmentLogin {
    static final String PROVIDER = "dev";

    private final List<AuthSettings.DevelopmentUser> users;
    private final SignIn signIn;
    private final FailureLimiter failures;

    DevelopmentLogin(
            List<AuthSettings.DevelopmentUser> users, SignIn signIn, FailureLimiter failures) {
        this.users = users.stream().filter(user -> !user.password().reveal().isEmpty()).toList();
        this.signIn = signIn;
        this.failures = failures;
    }

    /** Whether there is anybody who can sign in like this. */
    public boolean isOffered() {
        return !users.isEmpty();
    }

    /** Whether there still is an account of this name. */
    boolean knows(String name) {
        return users.stream().anyMatch(user -> user.name().equals(name));
    }

    /**
     * Counted as a failure until the password turns out to be right.
     *
     * @param client key under which failures of the caller are counted
     */
    public LoginOutcome login(String name, Secret password, String client) {
        Duration delay = failures.count(client);
        if (delay.isPositive()) {
            return new LoginOutcome.TooMany(delay);
        }
        for (AuthSettings.DevelopmentUser user : users) {
            if (matches(user, name, password)) {
                failures.takeBack(client);
                return signIn.locally(PROVIDER, name, user.role());
            }
        }
        return new LoginOutcome.Refused();
    }

    /** Both comparisons are made in any case, so that the time does not tell which one failed. */
    private static boolean matches(
            AuthSettings.DevelopmentUser user, String name, Secret password) {
        boolean sameName = new Secret(user.name()).matches(name);
        boolean samePassword = user.password().matches(password.reveal());
        return sameName && samePassword;
    }
}
