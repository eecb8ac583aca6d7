package dev.myriarch.platform.auth.api;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.http.net.ClientKey;
import dev.myriarch.lib.http.rest.ApiFilter;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.lib.http.rest.Route;
import dev.myriarch.platform.auth.Authentication;
import dev.myriarch.platform.auth.Caller;
import dev.myriarch.platform.auth.RequestAuthenticator;
import dev.myriarch.platform.auth.Session;
import dev.myriarch.platform.domain.CredentialCheck;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.Operation;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Lets a request pass when its route is {@code public} or {@code custom}, or when its caller is
 * known, proved not to be a foreign site, and has the permission of the route. Leaves {@link
 * Caller} and {@link Principal} for the handler.
 */
public final class AuthFilter implements ApiFilter {
    static final String CSRF_HEADER = "X-CSRF-Token";

    private static final Set<String> SAFE_METHODS = Set.of("GET", "HEAD");

    private static final Set<String> FLEET_SCOPED =
            Arrays.stream(Operation.values())
                    .filter(Operation::isFleetScoped)
                    .map(Operation::operationId)
                    .collect(Collectors.toUnmodifiableSet());

    private final RequestAuthenticator authenticator;
    private final SessionCookie cookie;
    private final Consumer<String> tokenFailures;

    /**
     * @param cookieSecure whether browsers send the session cookie over https only
     * @param tokenFailures is told why a bearer token was refused
     */
    public AuthFilter(
            RequestAuthenticator authenticator,
            boolean cookieSecure,
            Consumer<String> tokenFailures) {
        this.tokenFailures = tokenFailures;
        this.authenticator = authenticator;
        cookie = new SessionCookie(cookieSecure);
    }

    @Override
    public ApiResponse filter(ApiRequest request, ApiHandler next) throws IOException {
        String permission = request.route().permission();
        if (request.route().isOpen()) {
            return next.handle(request);
        }
        return switch (authenticate(request)) {
            case Authentication.Known(Caller caller) -> {
                // First, so that a refusal can be recorded with whom it was for.
                request.attribute(Caller.class, caller);
                request.attribute(Principal.class, caller.principal());
                request.attribute(CredentialCheck.class, new CredentialCheck(caller.stillValid()));
                requireSameSite(request, caller);
                requirePermission(caller, permission);
                requireFleets(caller.principal().fleets(), request.route());
                yield next.handle(request);
            }
            case Authentication.Anonymous _ ->
                    throw AuthProblems.unauthorized(
                            "sign in, or send an API token as Authorization: Bearer");
            case Authentication.Invalid _ ->
                    throw AuthProblems.unauthorized(
                            "the session or API token is no longer valid; sign in again");
            case Authentication.TooMany(Duration retryAfter) ->
                    throw AuthProblems.tooMany(retryAfter);
            case Authentication.Unavailable(RuntimeException cause) ->
                    throw new MyriarchException(
                            ErrorCode.UNAVAILABLE,
                            "credentials cannot be checked now; try again",
                            cause);
        };
    }

    private Authentication authenticate(ApiRequest request) {
        Optional<String> authorization = request.header("Authorization");
        Authentication result =
                authenticator.authenticate(
                        authorization, cookie.of(request), ClientKey.of(request.clientAddress()));
        if (authorization.isPresent() && result instanceof Authentication.Invalid) {
            tokenFailures.accept("invalid");
        } else if (authorization.isPresent() && result instanceof Authentication.TooMany) {
            tokenFailures.accept("rate_limited");
        }
        return result;
    }

    /** A browser sends the cookie along for any site; only our own pages know the token. */
    private static void requireSameSite(ApiRequest request, Caller caller) {
        boolean byCookie =
                caller.session().isPresent() && request.header("Authorization").isEmpty();
        if (!byCookie || SAFE_METHODS.contains(request.route().method())) {
            return;
        }
        Session session = caller.session().orElseThrow();
        if (!request.header(CSRF_HEADER).map(session.csrfToken()::matches).orElse(false)) {
            throw new MyriarchException(
                    ErrorCode.CSRF_FAILED,
                    "the header "
                            + CSRF_HEADER
                            + " must carry the csrfToken of GET /api/v1/auth/me; reload the page");
        }
    }

    /** Fails closed: an operation that does not say that it knows limits is for nobody with one. */
    private static void requireFleets(FleetScope fleets, Route route) {
        boolean isOpen =
                !fleets.isLimited()
                        || FLEET_SCOPED.contains(route.operationId())
                        || (fleets.seesAll() && SAFE_METHODS.contains(route.method()));
        if (!isOpen) {
            throw new MyriarchException(
                    ErrorCode.FORBIDDEN,
                    "this needs access to all fleets, and you are limited to: " + fleets.words());
        }
    }

    private static void requirePermission(Caller caller, String permission) {
        Principal principal = caller.principal();
        if (!principal.role().permits(permission)) {
            throw new MyriarchException(
                    ErrorCode.FORBIDDEN,
                    "the role "
                            + principal.role().text()
                            + " does not have the permission "
                            + permission);
        }
    }
}
