package dev.myriarch.platform.auth;

import dev.myriarch.lib.base.FailureLimiter;
import dev.myriarch.lib.base.Transactions;
import dev.myriarch.platform.auth.token.ApiTokenStore;
import dev.myriarch.platform.auth.token.ApiTokens;
import dev.myriarch.platform.auth.token.EnrollmentAuthenticator;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.EventBus;
import dev.myriarch.platform.cluster.KeyValueStore;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Everything that checks credentials, wired together. Thread-safe. */
public final class AuthServices implements AutoCloseable {
    private final Sessions sessions;
    private final ApiTokens apiTokens;
    private final SignIn signIn;
    private final DevelopmentLogin development;
    private final BootstrapLogin bootstrap;
    private final ProgramLogin programs;
    private final FailureLimiter logins;
    private final RequestAuthenticator requests;
    private final EnrollmentAuthenticator enrollment;
    private final EventBus.Subscription subscription;

    /**
     * @param random a secure source
     */
    public AuthServices(
            AuthSettings settings,
            Stores stores,
            EnrollmentAuthenticator enrollment,
            EventBus bus,
            InstantSource clock,
            RandomGenerator random) {
        sessions = new Sessions(settings, stores.sessions(), clock, random);
        apiTokens = new ApiTokens(stores.apiTokens(), clock);
        logins = limiter(settings, clock);
        signIn = new SignIn(stores.people(), bus::publish, clock);
        development = new DevelopmentLogin(settings.developmentUsers(), signIn, logins);
        bootstrap =
                new BootstrapLogin(
                        settings.bootstrapAdmin(), signIn, logins, stores.keyValues(), clock);
        programs = new ProgramLogin(stores.keyValues(), stores.sessions(), logins, random);
        requests = new RequestAuthenticator(sessions, apiTokens, limiter(settings, clock));
        this.enrollment = enrollment;
        subscription = bus.subscribe("auth-caches", BusEvent::isRare, this::onEvent);
    }

    /** One each for passwords and tokens: a broken script must not lock people out. */
    private static FailureLimiter limiter(AuthSettings settings, InstantSource clock) {
        return new FailureLimiter(clock, settings.failuresPerMinute());
    }

    private void onEvent(BusEvent event) {
        switch (event) {
            case BusEvent.CredentialsChanged _ -> expireCallers();
            case BusEvent.EnrollmentTokensChanged _ -> enrollment.expireCache();
            case BusEvent.BusReconnected _ -> reload();
            case BusEvent.AgentStateChanged _,
                    BusEvent.AgentRemoved _,
                    BusEvent.DesiredStateChanged _,
                    BusEvent.AssignmentChanged _,
                    BusEvent.AgentCommanded _,
                    BusEvent.AgentMoved _,
                    BusEvent.GitopsSynced _,
                    BusEvent.RolloutChanged _,
                    BusEvent.FleetVersionChanged _,
                    BusEvent.FleetHistoryChanged _,
                    BusEvent.ReleaseChanged _,
                    BusEvent.ReleasesRequested _,
                    BusEvent.GitopsSyncRequested _,
                    BusEvent.GitopsPushed _,
                    BusEvent.AuditLogGrew _,
                    BusEvent.ReadOnlyChanged _ -> {
                // No credential changed.
            }
        }
    }

    /** Drops every cached credential. */
    public void reload() {
        expireCallers();
        enrollment.reload();
    }

    private void expireCallers() {
        sessions.expireCache();
        apiTokens.expireCache();
    }

    public Sessions sessions() {
        return sessions;
    }

    public DevelopmentLogin development() {
        return development;
    }

    public BootstrapLogin bootstrap() {
        return bootstrap;
    }

    public ProgramLogin programs() {
        return programs;
    }

    /**
     * Whether the settings still let somebody in.
     *
     * @param oidc empty: there is no identity provider
     */
    public boolean canSignIn(Identity identity, Optional<OidcLogin> oidc) {
        return switch (identity.provider()) {
            case DevelopmentLogin.PROVIDER -> development.knows(identity.subject());
            case BootstrapLogin.PROVIDER -> bootstrap.knows(identity.subject());
            default -> oidc.map(each -> each.knows(identity.issuer())).orElse(false);
        };
    }

    /**
     * Ends the sessions and tokens of people whom the settings do not name any more; for
     * housekeeping.
     */
    public void refuseFormer() {
        signIn.refuseFormer(identity ->
                identity.provider().equals(BootstrapLogin.PROVIDER)
                        ? bootstrap.names(identity.subject())
                        : development.knows(identity.subject()));
    }

    /** How long the client has to wait before it may try. Can be asked before the body is read. */
    public Duration loginDelay(String client) {
        Duration delay = logins.count(client);
        if (delay.isZero()) {
            logins.takeBack(client);
        }
        return delay;
    }

    /**
     * Counts an attempt to sign in whose result is not known yet.
     *
     * @return zero when it was counted; otherwise how long the client has to wait
     */
    public Duration countLogin(String client) {
        return logins.count(client);
    }

    /** Takes back an attempt that was no failure of the client. */
    public void takeBackLogin(String client) {
        logins.takeBack(client);
    }

    public RequestAuthenticator requests() {
        return requests;
    }

    /** Stores how often tokens were used; call it every five seconds and at the end. */
    public void flushUsage() {
        apiTokens.flushUsage();
        enrollment.flushUsage();
    }

    @Override
    public void close() {
        subscription.close();
    }

    /** Where people and their credentials are stored. */
    public record Stores(
            Transactions<UserAdministration.Stores> people,
            SessionStore sessions,
            ApiTokenStore apiTokens,
            KeyValueStore keyValues) {}
}
