package dev.myriarch.platform.auth;

import dev.myriarch.lib.base.FailureLimiter;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.platform.auth.token.ApiToken;
import dev.myriarch.platform.auth.token.ApiTokens;
import dev.myriarch.platform.auth.token.BearerToken;
import dev.myriarch.platform.auth.token.Lookup;
import dev.myriarch.platform.auth.token.Tokens;
import java.time.Duration;
import java.util.Optional;

/**
 * Finds out who makes a request: a bearer token counts before a cookie, and an invalid one is never
 * passed over. Thread-safe.
 */
public final class RequestAuthenticator {
    private static final String SESSION_PREFIX = "myrs_";

    private final Sessions sessions;
    private final ApiTokens tokens;
    private final FailureLimiter failures;

    RequestAuthenticator(Sessions sessions, ApiTokens tokens, FailureLimiter failures) {
        this.sessions = sessions;
        this.tokens = tokens;
        this.failures = failures;
    }

    /**
     * @param client key under which failures of the caller are counted
     */
    public Authentication authenticate(
            Optional<String> authorization, Optional<String> cookie, String client) {
        if (authorization.isPresent()) {
            return bearer(authorization.get(), client);
        }
        return cookie.map(text -> session(text, client)).orElseGet(Authentication.Anonymous::new);
    }

    /** What a program sends as its bearer token, which has a session and no cookies. */
    public static String bearer(Secret cookie) {
        return SESSION_PREFIX + cookie.reveal();
    }

    private Authentication bearer(String authorization, String client) {
        String text = BearerToken.of(authorization).orElse("");
        if (text.startsWith(SESSION_PREFIX)) {
            return session(text.substring(SESSION_PREFIX.length()), client);
        }
        if (!Tokens.isApiToken(text)) {
            return invalid(client);
        }
        String hash = Tokens.hash(text);
        return switch (tokens.use(hash, client)) {
            case Lookup.Known<ApiToken>(ApiToken token) ->
                    new Authentication.Known(
                            new Caller(
                                    token.principal(),
                                    Optional.empty(),
                                    () -> tokens.isLive(hash, token.rights(), client)));
            case Lookup.Unknown<ApiToken> _ -> invalid(client);
            case Lookup.Busy<ApiToken>(Duration retryAfter) ->
                    new Authentication.TooMany(retryAfter);
            case Lookup.Failed<ApiToken>(RuntimeException cause) ->
                    new Authentication.Unavailable(cause);
        };
    }

    /**
     * Only who fails has to wait: behind one address there may be others whose tokens are valid,
     * and nobody guesses a token of 190 bits. Look-ups of unknown tokens have a bound of their own.
     */
    private Authentication invalid(String client) {
        Duration delay = failures.count(client);
        return delay.isPositive()
                ? new Authentication.TooMany(delay)
                : new Authentication.Invalid();
    }

    /** A cookie that ended is everyday life and no failure of the client. */
    private Authentication session(String cookie, String client) {
        return switch (sessions.use(cookie, client)) {
            case Lookup.Known<Session>(Session session) ->
                    new Authentication.Known(
                            new Caller(
                                    session.user().principal(),
                                    Optional.of(session),
                                    () -> sessions.isLive(session, client)));
            case Lookup.Unknown<Session> _ -> new Authentication.Invalid();
            case Lookup.Busy<Session>(Duration retryAfter) ->
                    new Authentication.TooMany(retryAfter);
            case Lookup.Failed<Session>(RuntimeException cause) ->
                    new Authentication.Unavailable(cause);
        };
    }
}
