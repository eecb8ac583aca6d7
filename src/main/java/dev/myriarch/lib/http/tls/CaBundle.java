package dev.myriarch.lib.http.tls;

import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.pem.Pem;
import dev.myriarch.lib.pem.PemException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** The certificates that a host trusts for the server. Immutable. */
public record CaBundle(List<X509Certificate> certificates) {
    /** Of the PEM text that a host accepts from the server. */
    public static final int MAX_BYTES = 64 * 1024;

    private static final int FINGERPRINT_DIGITS = 16;

    public CaBundle {
        certificates = certificates.stream().distinct().toList();
    }

    /**
     * Leaves out comments, keys and everything else that is no certificate.
     *
     * @throws TlsFileException when the file is unreadable or has no certificate
     */
    public static CaBundle read(Path file) {
        return new CaBundle(PemFile.read(file).certificates());
    }

    /** As {@link #read}, and rejects a bundle that hosts would refuse for its size. */
    public static CaBundle readForHosts(Path file) {
        CaBundle bundle = read(file);
        if (bundle.pem().length() > MAX_BYTES) {
            throw new TlsFileException(
                    file, "has more than 64 KiB of certificates; list only the server's CAs");
        }
        return bundle;
    }

    /**
     * Empty unless the text is exactly what {@link #pem} writes, and at most {@link #MAX_BYTES}.
     */
    public static Optional<CaBundle> parse(String pem) {
        if (pem.isEmpty() || pem.length() > MAX_BYTES) {
            return Optional.empty();
        }
        try {
            CaBundle bundle = new CaBundle(Pem.certificates(pem));
            return Optional.of(bundle).filter(_ -> bundle.pem().equals(pem));
        } catch (PemException malformed) {
            return Optional.empty();
        }
    }

    /**
     * Whether a client with only this bundle accepts the server's chain now. It does not check
     * names.
     */
    public boolean verifies(List<X509Certificate> chain) {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (int i = 0; i < certificates.size(); i++) {
                store.setCertificateEntry("ca-" + i, certificates.get(i));
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(store);
            // "UNKNOWN" is the key exchange that the JDK passes for TLS 1.3.
            ((X509TrustManager) factory.getTrustManagers()[0])
                    .checkServerTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN");
            return true;
        } catch (CertificateException untrusted) {
            return false;
        } catch (GeneralSecurityException | IOException impossible) {
            throw new IllegalStateException("this Java platform has no TLS", impossible);
        }
    }

    public String pem() {
        return certificates.stream()
                .map(each -> Pem.write("CERTIFICATE", encoded(each)))
                .collect(Collectors.joining());
    }

    /** Equal for the same certificates in any order and format. */
    public String fingerprint() {
        return Sha256.hex(
                        certificates.stream()
                                .map(each -> Sha256.hex(encoded(each)))
                                .sorted()
                                .collect(Collectors.joining()))
                .substring(0, FINGERPRINT_DIGITS);
    }

    private static byte[] encoded(X509Certificate certificate) {
        try {
            return certificate.getEncoded();
        } catch (CertificateEncodingException impossible) {
            throw new IllegalStateException("a parsed certificate has no encoding", impossible);
        }
    }
}
