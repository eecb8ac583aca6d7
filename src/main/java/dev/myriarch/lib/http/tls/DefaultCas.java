package dev.myriarch.lib.http.tls;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * The CAs that are trusted without a setting. A Java runtime that ships with a package has its own
 * trust store, which update-ca-certificates does not change. Thread-safe.
 */
public final class DefaultCas {
    private static final Logger LOG = System.getLogger("dev.myriarch.http");

    /** Of Debian and Ubuntu, of RHEL and Fedora, and of SUSE. */
    private static final List<String> SYSTEM_BUNDLES =
            List.of(
                    "/etc/ssl/certs/ca-certificates.crt",
                    "/etc/pki/tls/certs/ca-bundle.crt",
                    "/etc/ssl/ca-bundle.pem");

    private DefaultCas() {}

    /** Read at the first use, because parsing the system's bundle is slow. */
    private static final class OfProcess {
        static final CaBundle ALL =
                System.getProperty("javax.net.ssl.trustStore") == null
                        ? withSystem(System.getenv())
                        : ofJava();
    }

    public static CaBundle ofJava() {
        try {
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init((KeyStore) null);
            return new CaBundle(
                    List.of(
                            ((X509TrustManager) factory.getTrustManagers()[0])
                                    .getAcceptedIssuers()));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("this Java platform has no TLS", impossible);
        }
    }

    /**
     * Java's CAs and the operating system's. If the operator has chosen a trust store with {@code
     * javax.net.ssl.trustStore}, only that.
     */
    public static CaBundle withSystem() {
        return OfProcess.ALL;
    }

    /** As in OpenSSL, SSL_CERT_FILE replaces the system's bundle. */
    static CaBundle withSystem(Map<String, String> variables) {
        Optional<Path> bundle =
                Optional.ofNullable(variables.get("SSL_CERT_FILE"))
                        .filter(name -> !name.isEmpty())
                        .map(Path::of)
                        .or(() ->
                                SYSTEM_BUNDLES.stream()
                                        .map(Path::of)
                                        .filter(Files::exists)
                                        .findFirst());
        return new CaBundle(
                Stream.concat(
                                ofJava().certificates().stream(),
                                bundle.stream().flatMap(DefaultCas::read))
                        .toList());
    }

    /** An unusable bundle must not stop a server that needs only Java's CAs. */
    private static Stream<X509Certificate> read(Path bundle) {
        try {
            return PemFile.read(bundle).certificates().stream();
        } catch (TlsFileException e) {
            LOG.log(Level.WARNING, "ignoring the CAs of the system: {0}", e.getMessage());
            return Stream.empty();
        }
    }
}
