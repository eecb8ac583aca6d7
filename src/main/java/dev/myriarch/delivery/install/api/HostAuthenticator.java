package dev.myriarch.delivery.install.api;

import dev.myriarch.delivery.install.HostPlanner;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.FailureLimiter;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.http.net.ClientKey;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ProblemException;
import dev.myriarch.platform.auth.token.AgentAuthenticator.AgentAuthentication;
import dev.myriarch.platform.auth.token.AgentCredentials;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Authenticates new hosts by the enrollment token in the request header. The token is always
 * required, because these routes are reachable without a sign-in. Failures are rate-limited by
 * client address before any token is looked up. Thread-safe.
 */
public final class HostAuthenticator {
    private static final int FREE_FAILURES = 30;

    private final AgentCredentials credentials;
    private final Function<ApiRequest, AgentCredentials.Certificate> certificates;
    private final FailureLimiter failures;

    /**
     * @param certificates the client certificate of a request
     */
    public HostAuthenticator(
            AgentCredentials credentials,
            Function<ApiRequest, AgentCredentials.Certificate> certificates,
            InstantSource clock) {
        this.credentials = credentials;
        this.certificates = certificates;
        this.failures = new FailureLimiter(clock, 1, FREE_FAILURES);
    }

    /** The same refusal for every token that does not count. */
    HostPlanner.Enrollment require(ApiRequest request) {
        String client = ClientKey.of(request.clientAddress());
        Duration wait = failures.count(client);
        if (wait.isPositive()) {
            throw tooMany(wait);
        }
        AgentAuthentication result =
                credentials.authenticate(
                        request.header("Authorization"), certificates.apply(request), client);
        return switch (result) {
            case AgentAuthentication.Accepted accepted when accepted.token().isPresent() -> {
                failures.takeBack(client);
                request.provenAgent();
                yield new HostPlanner.Enrollment(accepted.token().get(), accepted.labels());
            }
            case AgentAuthentication.Accepted _, AgentAuthentication.Refused _ ->
                    throw new MyriarchException(
                            ErrorCode.UNAUTHORIZED,
                            "send a valid enrollment token as Authorization: Bearer");
            case AgentAuthentication.TooMany(Duration retryAfter) -> {
                failures.takeBack(client);
                throw tooMany(retryAfter);
            }
            case AgentAuthentication.Unavailable _ -> {
                failures.takeBack(client);
                throw new MyriarchException(
                        ErrorCode.UNAVAILABLE, "credentials cannot be checked now; try again");
            }
        };
    }

    private static ProblemException tooMany(Duration wait) {
        return new ProblemException(
                ErrorCode.TOO_MANY_REQUESTS,
                "too many invalid enrollment tokens from this address",
                List.of(),
                Map.of("Retry-After", Long.toString(wait.toSeconds() + 1)));
    }
}
