package dev.myriarch.platform.auth.api;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.audit.AuditLog;
import dev.myriarch.platform.auth.AuthServices;
import dev.myriarch.platform.auth.Caller;
import dev.myriarch.platform.auth.OidcLogin;
import dev.myriarch.platform.auth.Session;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.EventBus;
import dev.myriarch.platform.gen.AuthConfigInfoDto;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.UiInfoDto;
import java.net.URI;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Answers requests for the sign-in methods, the current user, and sign-out. Thread-safe. */
public final class AuthHandlers {
    private final AuthServices auth;
    private final Optional<OidcLogin> oidc;
    private final URI loginPage;
    private final EventBus bus;
    private final LoginAudit audit;
    private final SessionCookie cookie;
    private final UiInfoDto pages;

    /**
     * What browsers meet.
     *
     * @param publicUrl where they reach the server
     * @param cookieSecure whether they send the session cookie over https only
     */
    public record Site(URI publicUrl, boolean cookieSecure, Environment environment) {}

    /**
     * Which environment this is, so that production is never taken for staging.
     *
     * @param name empty for none
     * @param accent the name of a colour, or none
     */
    public record Environment(String name, String accent) {
        public static final Environment UNNAMED = new Environment("", "none");
    }

    /**
     * @param oidc empty: there is no identity provider
     */
    public AuthHandlers(
            AuthServices auth,
            Optional<OidcLogin> oidc,
            Site site,
            EventBus bus,
            AuditLog audit,
            InstantSource clock) {
        this.auth = auth;
        this.oidc = oidc;
        String base = site.publicUrl().toString();
        loginPage = URI.create(base + (base.endsWith("/") ? "" : "/") + "login");
        this.bus = bus;
        this.audit = new LoginAudit(audit, clock);
        cookie = new SessionCookie(site.cookieSecure());
        // The pages are written in one language.
        pages =
                new UiInfoDto(
                        "en",
                        List.of("en"),
                        Optional.of(site.environment().name()).filter(name -> !name.isEmpty()),
                        Optional.of(site.environment().accent()));
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(
                Operation.GET_AUTH_CONFIG, _ -> config(),
                Operation.LOGOUT, this::logout,
                Operation.GET_ME, AuthHandlers::me);
    }

    private ApiResponse config() {
        return ApiResponse.json(
                AuthConfigInfoDto.withOidcEnabled(oidc.isPresent())
                        .oidcDisplayName(oidc.map(OidcLogin::displayName))
                        .oidcAvailable(oidc.map(OidcLogin::isAvailable))
                        .devLoginEnabled(auth.development().isOffered())
                        .bootstrapPasswordEnabled(auth.bootstrap().takesPassword())
                        .bootstrapTokenEnabled(auth.bootstrap().takesToken())
                        .ui(pages)
                        .toValue());
    }

    private ApiResponse logout(ApiRequest request) {
        Caller caller = request.required(Caller.class);
        Session session =
                caller.session()
                        .orElseThrow(() ->
                                new MyriarchException(
                                        ErrorCode.BAD_REQUEST,
                                        "an API token has no session to sign out of"));
        Optional<URI> elsewhere = providerLogout(request, session);
        auth.sessions().end(session);
        bus.publish(new BusEvent.CredentialsChanged());
        audit.signedOut(caller.principal(), session.user().identity().provider(), request);
        ApiResponse answer = cookie.end(ApiResponse.noContent());
        return elsewhere
                .map(address -> answer.withHeader("Location", address.toString()))
                .orElse(answer);
    }

    /** Without it, the next click on the button of the provider would sign in the same person. */
    private Optional<URI> providerLogout(ApiRequest request, Session session) {
        return oidc.filter(_ -> !session.user().identity().issuer().isEmpty())
                .flatMap(provider ->
                        provider.logout(
                                cookie.of(request).flatMap(auth.sessions()::idToken), loginPage));
    }

    private static ApiResponse me(ApiRequest request) {
        Caller caller = request.required(Caller.class);
        return Me.of(caller.principal(), caller.session());
    }
}
