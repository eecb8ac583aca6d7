package dev.myriarch.app.module;

import dev.myriarch.app.observe.CountedAuthenticator;
import dev.myriarch.app.observe.CountedLogins;
import dev.myriarch.app.settings.ServerSettings;
import dev.myriarch.app.settings.SingleSignOn;
import dev.myriarch.fleet.refusal.RecordingAuthenticator;
import dev.myriarch.fleet.refusal.RefusalRecorder;
import dev.myriarch.lib.base.FailureLog;
import dev.myriarch.lib.base.Transactions;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.metrics.Counter;
import dev.myriarch.lib.outbound.HttpOptions;
import dev.myriarch.platform.audit.AuditLog;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.auth.AuthServices;
import dev.myriarch.platform.auth.OidcLogin;
import dev.myriarch.platform.auth.UserAdministration;
import dev.myriarch.platform.auth.api.ApiTokenHandlers;
import dev.myriarch.platform.auth.api.AuthFilter;
import dev.myriarch.platform.auth.api.AuthHandlers;
import dev.myriarch.platform.auth.api.LoginHandlers;
import dev.myriarch.platform.auth.api.OidcHandlers;
import dev.myriarch.platform.auth.api.UserHandlers;
import dev.myriarch.platform.auth.oidc.OidcClient;
import dev.myriarch.platform.auth.oidc.OidcException;
import dev.myriarch.platform.auth.oidc.OutboundProviderHttp;
import dev.myriarch.platform.auth.oidc.Provider;
import dev.myriarch.platform.auth.pg.ApiTokenRevocationPg;
import dev.myriarch.platform.auth.pg.ApiTokenStorePg;
import dev.myriarch.platform.auth.pg.EnrollmentTokenStorePg;
import dev.myriarch.platform.auth.pg.SessionStorePg;
import dev.myriarch.platform.auth.pg.UserStorePg;
import dev.myriarch.platform.auth.token.ApiTokenAdministration;
import dev.myriarch.platform.auth.token.EnrollmentAuthenticator;
import dev.myriarch.platform.auth.token.TokenIssuer;
import dev.myriarch.platform.cluster.Job;
import dev.myriarch.platform.cluster.JobRunner;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.platform.gen.Operation;
import java.lang.System.Logger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Authenticates users, API clients and agents. */
public final class AuthCapability implements Capability {
    private static final Logger LOG = System.getLogger("dev.myriarch.app");
    private static final Duration USAGE_FLUSH = Duration.ofSeconds(5);
    private static final Duration HOST_CREDENTIALS = Duration.ofSeconds(3);
    private static final Duration PROVIDER = Duration.ofMinutes(1);
    private static final Duration SESSIONS = Duration.ofMinutes(10);
    private static final String COOKIE_KEY = "auth/login-cookie-key";
    private static final int COOKIE_KEY_BYTES = 32;

    private final FailureLog failures;
    private final AuthServices services;
    private final Optional<Login> singleSignOn;
    private final Map<Operation, ApiHandler> handlers = new HashMap<>();
    private final AuthFilter filter;
    private final EnrollmentAuthenticator enrollment;
    private final RecordingAuthenticator agents;

    public AuthCapability(ServerSettings settings, Core core, Lifecycle lifecycle) {
        failures = new FailureLog(LOG, core.clock());
        enrollment =
                new EnrollmentAuthenticator(
                        settings.agents().tokenRequired(),
                        new EnrollmentTokenStorePg(core.database()),
                        core.clock(),
                        failure ->
                                failures.warn("enrollment tokens", "they cannot be read", failure));
        agents =
                new RecordingAuthenticator(
                        CountedAuthenticator.of(enrollment, core.metrics()),
                        new RefusalRecorder(core.clock()));
        Transactions<UserAdministration.Stores> people =
                core.database()
                        .transactions(transaction ->
                                new UserAdministration.Stores(
                                        new UserStorePg(transaction),
                                        new SessionStorePg(transaction),
                                        new AuditLogPg(transaction)));
        AuthServices.Stores stores =
                new AuthServices.Stores(
                        people,
                        new SessionStorePg(core.database()),
                        new ApiTokenStorePg(core.database()),
                        new KeyValueStorePg(core.database(), core.clock()));
        services =
                lifecycle.add(
                        "credentials",
                        new AuthServices(
                                settings.auth(),
                                stores,
                                enrollment,
                                core.bus(),
                                core.clock(),
                                new SecureRandom()));
        lifecycle.add("token usage", services::flushUsage);
        singleSignOn = settings.singleSignOn().map(each -> login(each, core, stores));
        Counter refused =
                core.metrics()
                        .counter(
                                "myriarch_auth_token_failures_total",
                                "Requests whose bearer token was rejected, by reason (invalid,"
                                        + " rate_limited).",
                                "reason");
        filter =
                new AuthFilter(
                        services.requests(),
                        settings.auth().cookieSecure(),
                        reason -> refused.increment(reason));
        addHandlers(settings, core, people);
    }

    public void reloadCredentials() {
        services.reload();
    }

    /** The OIDC login, and the provider that a job checks. */
    private record Login(OidcLogin login, Provider provider) {}

    private static Login login(SingleSignOn settings, Core core, AuthServices.Stores stores) {
        SecureRandom random = new SecureRandom();
        byte[] key =
                settings.cookieKey()
                        .map(secret -> secret.reveal().getBytes(StandardCharsets.UTF_8))
                        .orElseGet(() ->
                                stores.keyValues()
                                        .findOrCreate(
                                                COOKIE_KEY,
                                                () -> random.generateSeed(COOKIE_KEY_BYTES)));
        Provider provider =
                new Provider(
                        new OutboundProviderHttp(
                                core.outbound().http(HttpOptions.trusting(settings.caFile()))),
                        settings.issuer(),
                        core.clock());
        OidcClient oidc = new OidcClient(settings.client(), provider, key, core.clock(), random);
        return new Login(
                new OidcLogin(
                        settings.displayName(),
                        provider,
                        oidc,
                        settings.roles(),
                        stores,
                        core.bus()::publish,
                        core.clock()),
                provider);
    }

    /** Puts credentials there before anybody is let in. */
    public static TokenIssuer issuer(Core core) {
        return new TokenIssuer(
                new ApiTokenStorePg(core.database()),
                new EnrollmentTokenStorePg(core.database()),
                core.clock());
    }

    private void addHandlers(
            ServerSettings settings, Core core, Transactions<UserAdministration.Stores> stores) {
        Optional<OidcLogin> oidc = singleSignOn.map(Login::login);
        AuditLog audit = CountedLogins.of(new AuditLogPg(core.database()), core.metrics());
        URI url = settings.web().publicUrl();
        AuthHandlers.Site site =
                new AuthHandlers.Site(
                        url, settings.auth().cookieSecure(), settings.web().environment());
        boolean secure = settings.auth().cookieSecure();
        handlers.putAll(
                new AuthHandlers(services, oidc, site, core.bus(), audit, core.clock()).handlers());
        UserAdministration administration =
                new UserAdministration(
                        stores,
                        identity -> services.canSignIn(identity, oidc),
                        settings.auth().sessionIdleTimeout(),
                        core.bus()::publish,
                        core.clock());
        handlers.putAll(new UserHandlers(administration).handlers());
        handlers.putAll(new ApiTokenHandlers(apiTokens(settings, core)).handlers());
        handlers.putAll(
                new LoginHandlers(services, core.bus(), audit, core.clock(), secure).handlers());
        handlers.putAll(
                new OidcHandlers(
                                oidc,
                                services,
                                core.bus(),
                                audit,
                                core.clock(),
                                url.getPath().replaceAll("/$", ""),
                                secure)
                        .handlers());
    }

    private static ApiTokenAdministration apiTokens(ServerSettings settings, Core core) {
        return new ApiTokenAdministration(
                core.database()
                        .transactions(transaction ->
                                new ApiTokenAdministration.Stores(
                                        new ApiTokenStorePg(transaction),
                                        ApiTokenRevocationPg.in(
                                                transaction, new AuditLogPg(transaction)),
                                        new AuditLogPg(transaction))),
                settings.auth().longestTokenLife(),
                core.bus()::publish,
                core.clock(),
                new SecureRandom());
    }

    /** Judges the credentials of agents. */
    public RecordingAuthenticator agents() {
        return agents;
    }

    /** Checks the credential and the permission of each request. */
    public AuthFilter filter() {
        return filter;
    }

    @Override
    public Map<Operation, ApiHandler> handlers() {
        return handlers;
    }

    @Override
    public void start(JobRunner jobs) {
        jobs.start(Job.everywhere("token-usage", USAGE_FLUSH, services::flushUsage));
        jobs.start(Job.everywhere("host-credentials", HOST_CREDENTIALS, enrollment::refresh));
        singleSignOn.ifPresent(login ->
                jobs.start(
                        Job.everywhere(
                                "identity-provider", PROVIDER, () -> look(login.provider()))));
        jobs.start(Job.onLeader("ended-sessions", SESSIONS, services.sessions()::removeEnded));
        jobs.start(Job.onLeader("former-people", SESSIONS, services::refuseFormer));
    }

    /** Sessions go on while the provider is away; the page of the sign-in says so. */
    private void look(Provider provider) {
        try {
            provider.check();
        } catch (OidcException e) {
            failures.warn("identity provider", "single sign-on is unavailable", e);
        }
    }
}
