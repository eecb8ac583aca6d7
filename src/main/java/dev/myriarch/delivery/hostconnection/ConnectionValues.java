package dev.myriarch.delivery.hostconnection;

import dev.myriarch.lib.http.tls.CaBundle;
import java.util.Optional;

/**
 * What the server's settings say at one moment.
 *
 * @param endpoint the OpAMP endpoint at {@code hosts.connection.url}, if that is set
 * @param publicEndpoint the same at {@code opamp.publicUrl}, or else {@code server.publicUrl}
 * @param caProblem why there is no bundle although {@code hosts.connection.caFile} is set
 */
public record ConnectionValues(
        Optional<String> endpoint,
        String publicEndpoint,
        Optional<CaBundle> caBundle,
        Optional<String> caProblem) {
    /** The endpoint that hosts should use. */
    public String wantedEndpoint() {
        return endpoint.orElse(publicEndpoint);
    }
}
