package dev.myriarch.platform.auth.api;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.http.net.ClientKey;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.audit.AuditLog;
import dev.myriarch.platform.auth.AuthServices;
import dev.myriarch.platform.auth.OidcLogin;
import dev.myriarch.platform.auth.User;
import dev.myriarch.platform.auth.oidc.OidcClient;
import dev.myriarch.platform.auth.oidc.OidcException;
import dev.myriarch.platform.cluster.EventBus;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.Query;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/** Sends browsers to the identity provider and takes them back. Thread-safe. */
public final class OidcHandlers {
    private static final String METHOD = "oidc";

    private final Optional<OidcLogin> login;
    private final String loginPage;
    private final LoginAudit audit;
    private final AuthServices auth;
    private final LoginCookie cookie;
    private final SessionStart sessions;

    /**
     * @param login empty: there is no identity provider
     * @param basePath below which the pages are, without a slash at its end
     * @param cookieSecure whether browsers send the session cookie over https only
     */
    public OidcHandlers(
            Optional<OidcLogin> login,
            AuthServices auth,
            EventBus bus,
            AuditLog log,
            InstantSource clock,
            String basePath,
            boolean cookieSecure) {
        this.login = login;
        this.auth = auth;
        loginPage = basePath + "/login";
        audit = new LoginAudit(log, clock);
        cookie = new LoginCookie(cookieSecure);
        sessions = new SessionStart(auth.sessions(), bus, audit, new SessionCookie(cookieSecure));
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(
                Operation.START_OIDC_LOGIN, this::start, Operation.OIDC_CALLBACK, this::callback);
    }

    private ApiResponse start(ApiRequest request) {
        Query query = request.required(Query.class);
        String redirect = LocalPath.of(query.text("redirect").orElse("/"));
        boolean anew = query.text("anew").filter("true"::equals).isPresent();
        try {
            OidcClient.Departure departure = provider().depart(redirect, anew);
            return cookie.set(
                    ApiResponse.redirect(departure.address().toString()), departure.cookie());
        } catch (OidcException e) {
            return failed(request, "oidc_unavailable", String.valueOf(e.getMessage()));
        }
    }

    private ApiResponse callback(ApiRequest request) {
        Query query = request.required(Query.class);
        OidcLogin provider = provider();
        Optional<String> refusal = query.text("error");
        if (refusal.isPresent()) {
            String outcome = refusal.get().equals("access_denied") ? "access_denied" : "oidc_error";
            return failed(request, outcome, "the provider says " + refusal.get());
        }
        // Each attempt costs a call to the provider, which may refuse us for too many.
        String client = ClientKey.of(request.clientAddress());
        Duration delay = auth.countLogin(client);
        if (delay.isPositive()) {
            throw AuthProblems.tooMany(delay);
        }
        try {
            OidcLogin.Arrival arrival =
                    provider.arrive(
                            cookie.of(request),
                            new OidcClient.Return(
                                    query.text("state"), query.text("code"), query.text("iss")));
            return switch (arrival) {
                case OidcLogin.Arrival.SignedIn(User user, String idToken, String redirect) -> {
                    auth.takeBackLogin(client);
                    yield cookie.end(
                            sessions.begin(
                                    request,
                                    user,
                                    METHOD,
                                    idToken,
                                    _ -> ApiResponse.redirect(redirect)));
                }
                case OidcLogin.Arrival.Denied(String subject, String reason) ->
                        failed(request, "access_denied", subject + ": " + reason);
            };
        } catch (OidcException e) {
            if (e.isAway()) {
                auth.takeBackLogin(client);
            }
            return failed(
                    request,
                    e.isAway() ? "oidc_unavailable" : "oidc_error",
                    String.valueOf(e.getMessage()));
        }
    }

    private OidcLogin provider() {
        return login.orElseThrow(() ->
                new MyriarchException(ErrorCode.NOT_FOUND, "this server has no identity provider"));
    }

    /** The page explains the outcome to people, the audit log has the reason for operators. */
    private ApiResponse failed(ApiRequest request, String outcome, String reason) {
        audit.refused("", METHOD, reason, request);
        return cookie.end(
                ApiResponse.redirect(
                        loginPage
                                + "?error="
                                + URLEncoder.encode(outcome, StandardCharsets.UTF_8)));
    }
}
