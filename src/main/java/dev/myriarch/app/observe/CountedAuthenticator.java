package dev.myriarch.app.observe;

import dev.myriarch.lib.metrics.Counter;
import dev.myriarch.lib.metrics.MetricRegistry;
import dev.myriarch.platform.auth.token.AgentAuthenticator;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Counts how credentials of agents were judged. Thread-safe. */
public record CountedAuthenticator(AgentAuthenticator checked, Counter requests)
        implements AgentAuthenticator {
    public static CountedAuthenticator of(AgentAuthenticator checked, MetricRegistry metrics) {
        return new CountedAuthenticator(
                checked,
                metrics.counter(
                        "myriarch_auth_agent_requests_total",
                        "Agent authentication attempts by result (ok, unauthorized, rate_limited, unavailable).",
                        "result"));
    }

    @Override
    public AgentAuthentication authenticate(Optional<String> authorization, String client) {
        AgentAuthentication result = checked.authenticate(authorization, client);
        requests.increment(
                switch (result) {
                    case AgentAuthentication.Accepted _ -> "ok";
                    case AgentAuthentication.Refused _ -> "unauthorized";
                    case AgentAuthentication.TooMany _ -> "rate_limited";
                    case AgentAuthentication.Unavailable _ -> "unavailable";
                });
        return result;
    }

    @Override
    public Set<UUID> ended(Set<UUID> tokens) {
        return checked.ended(tokens);
    }
}
