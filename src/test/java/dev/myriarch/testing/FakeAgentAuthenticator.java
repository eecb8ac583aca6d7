package dev.myriarch.testing;

import dev.myriarch.platform.auth.token.AgentAuthenticator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/** An agent authenticator whose rule the test supplies and whose tokens never expire. */
public record FakeAgentAuthenticator(Function<Optional<String>, AgentAuthentication> rule)
        implements AgentAuthenticator {
    /** Lets everybody in, as this credential. */
    public static FakeAgentAuthenticator everybody(String credential) {
        return new FakeAgentAuthenticator(_ ->
                new AgentAuthentication.Accepted(credential, Optional.empty(), Map.of(), false));
    }

    @Override
    public AgentAuthentication authenticate(Optional<String> authorization, String client) {
        return rule.apply(authorization);
    }

    @Override
    public Set<UUID> ended(Set<UUID> tokens) {
        return Set.of();
    }
}
