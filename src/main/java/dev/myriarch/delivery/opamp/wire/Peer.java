package dev.myriarch.delivery.opamp.wire;

import dev.myriarch.platform.auth.token.AgentAuthenticator.AgentAuthentication;
import java.time.Instant;
import java.util.Optional;

/**
 * The other side of a connection.
 *
 * @param remoteAddress address without port, after trusted proxies
 * @param certificateUntil the end of the certificate that it showed
 */
public record Peer(
        AgentAuthentication.Accepted credential,
        String remoteAddress,
        OpampTransport transport,
        Optional<Instant> certificateUntil) {
    private static final String NO_CREDENTIAL = "none";

    /** The name of the peer in the audit log. */
    public String actor() {
        return credential.credential().equals(NO_CREDENTIAL)
                ? "anonymous"
                : credential.credential();
    }
}
