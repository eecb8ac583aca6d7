package dev.myriarch.lib.http.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** TLS contexts from PEM files. */
public final class TlsContexts {
    private TlsContexts() {}

    /**
     * For a client that trusts the authorities in {@code caFile} and nobody else.
     *
     * @throws TlsFileException when the file cannot be used
     */
    public static SSLContext client(Path caFile) {
        return context(Optional.empty(), Optional.of(PemFile.read(caFile)));
    }

    /**
     * As {@link #client(Path)}.
     *
     * @param caFile empty: the authorities of the JDK
     * @param own certificate of the client
     */
    public static SSLContext client(Optional<Path> caFile, Optional<ClientFiles> own) {
        return context(
                own.map(files ->
                        new Identity(
                                PemFile.read(files.certificateFile()),
                                PemFile.read(files.keyFile()))),
                caFile.map(PemFile::read));
    }

    /**
     * Files of a client's own certificate.
     *
     * @param certificateFile the certificate and its issuers
     */
    public record ClientFiles(Path certificateFile, Path keyFile) {}

    /**
     * For calls to anybody: trusts the default CAs and those in the files.
     *
     * @throws TlsFileException when a file cannot be used
     */
    public static SSLContext outbound(
            CaBundle defaults, List<Path> caFiles, Optional<ClientFiles> own) {
        try {
            KeyManager @Nullable [] keys = null;
            if (own.isPresent()) {
                keys =
                        keyManagers(
                                new Identity(
                                        PemFile.read(own.get().certificateFile()),
                                        PemFile.read(own.get().keyFile())));
            }
            KeyStore store = emptyStore();
            for (X509Certificate authority : defaults.certificates()) {
                store.setCertificateEntry("default-" + store.size(), authority);
            }
            for (Path file : caFiles) {
                add(store, PemFile.read(file));
            }
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys, trustManagers(store), null);
            return context;
        } catch (GeneralSecurityException | IOException impossible) {
            throw new IllegalStateException("this Java platform has no TLS", impossible);
        }
    }

    /** A certificate chain and its key. */
    public record Identity(PemFile certificates, PemFile key) {}

    /**
     * @param authorities those of the JDK when empty
     * @throws TlsFileException when a file cannot be used, or they do not belong together
     */
    public static SSLContext context(Optional<Identity> identity, Optional<PemFile> authorities) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            KeyManager @Nullable [] keys = null;
            if (identity.isPresent()) {
                keys = keyManagers(identity.get());
            }
            TrustManager @Nullable [] trust = null;
            if (authorities.isPresent()) {
                trust = trustManagers(authorities.get());
            }
            context.init(keys, trust, null);
            return context;
        } catch (GeneralSecurityException | IOException impossible) {
            throw new IllegalStateException("this Java platform has no TLS", impossible);
        }
    }

    /** What verifies certificates that these authorities issued. */
    static X509TrustManager trust(PemFile authorities) {
        try {
            for (TrustManager manager : trustManagers(authorities)) {
                if (manager instanceof X509TrustManager trust) {
                    return trust;
                }
            }
            throw new IllegalStateException("this Java platform cannot verify certificates");
        } catch (GeneralSecurityException | IOException impossible) {
            throw new IllegalStateException("this Java platform has no TLS", impossible);
        }
    }

    private static KeyManager[] keyManagers(Identity identity)
            throws GeneralSecurityException, IOException {
        CertifiedKey own = CertifiedKey.of(identity.certificates(), identity.key());
        KeyStore store = emptyStore();
        store.setKeyEntry("own", own.key(), new char[0], own.chain().toArray(Certificate[]::new));
        KeyManagerFactory factory = KeyManagerFactory.getInstance("SunX509");
        factory.init(store, new char[0]);
        return factory.getKeyManagers();
    }

    private static TrustManager[] trustManagers(PemFile authorities)
            throws GeneralSecurityException, IOException {
        KeyStore store = emptyStore();
        add(store, authorities);
        return trustManagers(store);
    }

    private static void add(KeyStore store, PemFile authorities) throws GeneralSecurityException {
        int number = 0;
        for (X509Certificate authority : authorities.certificates()) {
            number++;
            if (authority.getBasicConstraints() < 0) {
                throw new TlsFileException(
                        authorities.path(),
                        "certificate " + number + " is not of a certificate authority");
            }
            store.setCertificateEntry(authorities.path() + " " + number, authority);
        }
    }

    private static TrustManager[] trustManagers(KeyStore store) throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        return factory.getTrustManagers();
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }
}
