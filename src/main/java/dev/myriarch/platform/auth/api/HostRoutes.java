package dev.myriarch.platform.auth.api;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.myriarch.lib.base.FailureLog;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.http.filter.ClientAddress;
import dev.myriarch.lib.http.filter.RequestInfo;
import dev.myriarch.lib.http.net.RateLimiter;
import dev.myriarch.lib.http.rest.QueryParameters;
import dev.myriarch.platform.audit.AuditedRequest;
import dev.myriarch.platform.auth.token.AgentAuthenticator.AgentAuthentication;
import dev.myriarch.platform.auth.token.HostRoute;
import java.io.IOException;
import java.lang.System.Logger;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Authenticates and dispatches the requests for {@link HostRoute}s. Thread-safe. */
public final class HostRoutes implements HttpHandler {
    private static final Logger LOG = System.getLogger("dev.myriarch.opamp");

    /** All hosts of one installation run share their token's rate. */
    private static final RateLimiter.Rate PER_CREDENTIAL = new RateLimiter.Rate(20, 500);

    private static final int MAX_CREDENTIALS = 20_000;
    private static final String RETRY_AFTER_SECONDS = "5";

    private final String base;
    private final List<HostRoute> routes;
    private final Function<HttpExchange, AgentAuthentication> authenticator;
    private final HttpHandler opamp;
    private final ClientAddress clients;
    private final InstantSource clock;
    private final RateLimiter rates;
    private final FailureLog failures;

    /**
     * @param authenticator checks credentials by the rules for OpAMP
     * @param opamp gets every other request
     */
    public HostRoutes(
            String opampPath,
            List<HostRoute> routes,
            Function<HttpExchange, AgentAuthentication> authenticator,
            HttpHandler opamp,
            ClientAddress clients,
            InstantSource clock) {
        this.base = opampPath.replaceAll("/$", "");
        this.routes = List.copyOf(routes);
        this.authenticator = authenticator;
        this.opamp = opamp;
        this.clients = clients;
        this.clock = clock;
        this.rates = new RateLimiter(PER_CREDENTIAL, MAX_CREDENTIALS, clock);
        this.failures = new FailureLog(LOG, clock);
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        String whole = exchange.getRequestURI().getRawPath();
        String path = whole.startsWith(base) ? whole.substring(base.length()) : "";
        for (HostRoute route : routes) {
            if (route.matches(path)) {
                try (exchange) {
                    RequestInfo info = RequestInfo.of(exchange, clients, clock);
                    AuditedRequest audited =
                            new AuditedRequest(
                                    info.requestId(),
                                    info.client().address().getHostAddress(),
                                    Optional.empty());
                    send(exchange, audited.call(() -> answer(exchange, route, path)));
                }
                return;
            }
        }
        opamp.handle(exchange);
    }

    private static HostRoute.Request request(
            HttpExchange exchange, AgentAuthentication.Accepted caller, String rest) {
        return new HostRoute.Request(
                caller,
                rest,
                QueryParameters.parse(exchange.getRequestURI().getRawQuery()).values(),
                Optional.ofNullable(
                                exchange.getRequestHeaders().getFirst(HostRoute.INSTALLED_HEADER))
                        .map(Secret::new));
    }

    private HostRoute.Response answer(HttpExchange exchange, HostRoute route, String path) {
        if (!exchange.getRequestMethod().equals(route.method())) {
            exchange.getResponseHeaders().set("Allow", route.method());
            return refusal(405, "use " + route.method());
        }
        try {
            return switch (authenticator.apply(exchange)) {
                case AgentAuthentication.Accepted caller
                        when rates.tryAcquire(caller.credential()) ->
                        route.handler()
                                .apply(
                                        request(
                                                exchange,
                                                caller,
                                                path.substring(route.path().length())));
                case AgentAuthentication.Accepted _, AgentAuthentication.TooMany _ ->
                        refusal(429, "too many requests; try again");
                case AgentAuthentication.Refused _ ->
                        refusal(
                                401,
                                "the token, host credential or client certificate is missing, unknown, revoked or expired");
                case AgentAuthentication.Unavailable _ ->
                        refusal(503, "credentials cannot be checked now; try again");
            };
        } catch (MyriarchException refused) {
            return refusal(refused.code().status(), String.valueOf(refused.getMessage()));
        } catch (RuntimeException e) {
            failures.warn(route.path(), "a host's request failed", e);
            return refusal(503, "the request failed on the server; try again");
        }
    }

    private static HostRoute.Response refusal(int status, String reason) {
        return HostRoute.Response.text(status, reason + "\n");
    }

    private static void send(HttpExchange exchange, HostRoute.Response response)
            throws IOException {
        int status = response.status();
        if (status == 401) {
            exchange.getResponseHeaders().set("WWW-Authenticate", "Bearer");
        } else if (status == 429 || status == 503) {
            exchange.getResponseHeaders().set("Retry-After", RETRY_AFTER_SECONDS);
        }
        exchange.getResponseHeaders().set("Cache-Control", "no-store");
        exchange.getResponseHeaders().set("Content-Type", response.contentType());
        byte[] body = response.body();
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        if (body.length > 0) {
            exchange.getResponseBody().write(body);
        }
    }
}
