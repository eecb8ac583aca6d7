package dev.myriarch.app.setup;

import dev.myriarch.app.settings.StartupException;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.http.tls.CaBundle;
import dev.myriarch.lib.http.tls.CertifiedKey;
import dev.myriarch.lib.http.tls.DefaultCas;
import dev.myriarch.lib.http.tls.PemFile;
import dev.myriarch.lib.pem.Pem;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.util.IPAddress;

/** Checks a server's certificate as its clients will. */
final class ServerCertificates {

    private ServerCertificates() {}

    static CertifiedKey read(Path certificate, Path key) {
        return CertifiedKey.of(PemFile.read(certificate), PemFile.read(key));
    }

    static void requireValidFor(String host, X509Certificate certificate, Instant now) {
        requireName(host, certificate);
        requireCurrent(certificate, now);
    }

    static void requireName(String host, X509Certificate certificate) {
        List<String> names = names(certificate);
        if (names.stream().noneMatch(name -> matches(name, host))) {
            throw new StartupException(
                    "it is not valid for %s, because its subject alternative names are %s: use another certificate or URL"
                            .formatted(host, names));
        }
    }

    static void requireCurrent(X509Certificate certificate, Instant now) {
        Instant start = certificate.getNotBefore().toInstant();
        Instant end = certificate.getNotAfter().toInstant();
        if (now.isBefore(start) || now.isAfter(end)) {
            throw new StartupException(
                    "it is valid only from %s to %s: renew it, or correct this machine's clock"
                            .formatted(start, end));
        }
    }

    /** Not by the system's CAs: a host may lack a private one that this machine trusts. */
    static boolean hasPublicCa(CertifiedKey server) {
        return DefaultCas.ofJava().verifies(server.chain());
    }

    /** The DNS names and IP addresses. Clients ignore an address that is listed as a DNS name. */
    static List<String> names(X509Certificate certificate) {
        try {
            Collection<List<?>> names =
                    Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.of());
            return names.stream()
                    .filter(name ->
                            name.get(1) instanceof String text
                                    && name.getFirst().equals(kind(text)))
                    .map(name -> String.valueOf(name.get(1)))
                    .toList();
        } catch (CertificateParsingException e) {
            throw new StartupException("its subject alternative names are damaged", e);
        }
    }

    /** The tag of a subject alternative name for this host. */
    static int kind(String host) {
        return IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName;
    }

    /** A wildcard stands for exactly one label (RFC 9525 §6.3). */
    static boolean matches(String name, String host) {
        if (IPAddress.isValid(host)) {
            return IPAddress.isValid(name)
                    && InetAddress.ofLiteral(name).equals(InetAddress.ofLiteral(host));
        }
        int dot = host.indexOf('.');
        return name.equalsIgnoreCase(host)
                || (dot > 0 && name.equalsIgnoreCase("*" + host.substring(dot)));
    }

    static LocalDate expiry(X509Certificate certificate) {
        return LocalDate.ofInstant(certificate.getNotAfter().toInstant(), ZoneOffset.UTC);
    }

    static String fingerprint(X509Certificate certificate) {
        try {
            return Sha256.hex(certificate.getEncoded());
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("a parsed certificate has no encoding", impossible);
        }
    }

    static Secret pem(List<X509Certificate> certificates) {
        return new Secret(new CaBundle(certificates).pem());
    }

    static Secret keyPem(CertifiedKey identity) {
        return new Secret(Pem.write("PRIVATE KEY", identity.key().getEncoded()));
    }
}
