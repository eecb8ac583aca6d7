package dev.myriarch.app.server;

import com.sun.net.httpserver.Filter;
import com.sun.net.httpserver.HttpExchange;
import dev.myriarch.lib.base.PlatformThreadRunner;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Serves the requests that operators watch during a reconnect storm on platform threads. A virtual
 * thread queues behind the agents' messages after each SQL statement, and the overview has a dozen.
 * When all threads are busy, a request stays on its virtual thread. Must be the first filter,
 * because scoped values do not follow to the other thread. Thread-safe.
 */
final class PlatformThreadFilter extends Filter {
    /** Only short reads, because they are not interrupted when the server stops. */
    private static final Set<String> PAGES =
            Set.of(
                    "/api/v1/stats/overview",
                    "/api/v1/agents",
                    "/api/v1/agents/facets",
                    "/api/v1/fleets",
                    "/api/v1/rollouts");

    static final int THREADS = 8;

    /** Idle threads end by themselves. */
    private final Executor threads =
            new ThreadPoolExecutor(
                    0,
                    THREADS,
                    10,
                    TimeUnit.SECONDS,
                    new SynchronousQueue<>(),
                    Thread.ofPlatform()
                            .name("page-", 1)
                            .daemon()
                            .inheritInheritableThreadLocals(false)
                            .factory(),
                    new ThreadPoolExecutor.CallerRunsPolicy());

    @Override
    public void doFilter(HttpExchange exchange, Chain chain) throws IOException {
        if (isPage(exchange)) {
            boolean _ =
                    PlatformThreadRunner.call(
                            threads,
                            () -> {
                                chain.doFilter(exchange);
                                return true;
                            });
        } else {
            chain.doFilter(exchange);
        }
    }

    private static boolean isPage(HttpExchange exchange) {
        return exchange.getRequestMethod().equals("GET")
                && PAGES.contains(exchange.getRequestURI().getRawPath());
    }

    @Override
    public String description() {
        return "answers pages on threads of their own";
    }
}
