package dev.myriarch.delivery.executor;

import dev.myriarch.delivery.rollout.CheckReply;
import dev.myriarch.delivery.rollout.io.Prometheus;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.PrometheusServer;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.outbound.HttpOptions;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Queries the Prometheus servers that policies name. The rules for executors apply: which hosts may
 * be called, and which host may get which secret. Thread-safe.
 */
public final class PrometheusCalls {
    /** A query that takes longer disturbs whoever answers it. */
    private static final Duration LONGEST = Duration.ofSeconds(15);

    private final ExecutorHttp.Factory callers;
    private final ExecutorSecrets secrets;
    private final Launchers.Limits limits;

    public PrometheusCalls(
            ExecutorHttp.Factory callers, ExecutorSecrets secrets, Launchers.Limits limits) {
        this.callers = callers;
        this.secrets = secrets;
        this.limits = limits;
    }

    /**
     * @param query with the hosts in it
     * @param at what the answer is about
     */
    CheckReply ask(PrometheusServer server, String query, Instant at) {
        try {
            URI address = Launchers.allowed(server.url(), limits);
            Optional<Secret> secret = server.secret().map(named -> secrets.find(named, address));
            Duration limit = limits.usual().compareTo(LONGEST) < 0 ? limits.usual() : LONGEST;
            return new Prometheus(callers.with(HttpOptions.DEFAULT)::send, limit)
                    .ask(server, secret, query, at);
        } catch (LaunchException e) {
            return new CheckReply.Trouble(e.text());
        }
    }
}
