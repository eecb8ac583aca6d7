package dev.myriarch.app.module;

import dev.myriarch.app.settings.ServerSettings;
import dev.myriarch.app.settings.StartupException;
import dev.myriarch.lib.http.filter.ClientAddress;
import dev.myriarch.lib.http.filter.ClientCertificates;
import dev.myriarch.lib.http.tls.ClientCaVerifier;
import dev.myriarch.lib.http.tls.ClientCertificate;
import dev.myriarch.lib.http.tls.TlsFileException;
import dev.myriarch.platform.auth.token.AgentCredentials;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.InstantSource;

/**
 * The client certificates of hosts, as the settings know them.
 *
 * @param known where they are read
 */
public record AgentCertificates(ClientCertificates known) {
    private static final Logger LOG = System.getLogger("dev.myriarch.app");

    public static AgentCertificates of(
            ServerSettings.Agents settings, ClientAddress clients, InstantSource clock) {
        return new AgentCertificates(
                settings.forwarded()
                        .map(by ->
                                ClientCertificates.forwarded(
                                        by.header(), clients, authorities(by.caFile(), clock)))
                        .orElseGet(ClientCertificates::direct));
    }

    /** The CAs that are trusted for client certificates that proxies forward. */
    private static ClientCaVerifier authorities(Path file, InstantSource clock) {
        try {
            return ClientCaVerifier.load(file, clock);
        } catch (TlsFileException e) {
            throw StartupException.invalidTls(e);
        }
    }

    AgentCredentials.Certificate judge(ClientCertificate certificate) {
        return switch (certificate) {
            case ClientCertificate.None _ -> new AgentCredentials.Certificate.None();
            case ClientCertificate.Verified(X509Certificate shown) ->
                    new AgentCredentials.Certificate.Verified(
                            shown.getSubjectX500Principal().getName(),
                            shown.getNotAfter().toInstant());
            case ClientCertificate.Rejected(String reason) -> {
                LOG.log(Level.DEBUG, "a host is refused: {0}", reason);
                yield new AgentCredentials.Certificate.Rejected();
            }
        };
    }
}
