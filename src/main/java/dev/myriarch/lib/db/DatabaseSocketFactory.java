package dev.myriarch.lib.db;

import dev.myriarch.lib.http.tls.CertifiedKey;
import dev.myriarch.lib.http.tls.DefaultCas;
import dev.myriarch.lib.http.tls.PemFile;
import dev.myriarch.lib.http.tls.TlsFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Properties;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.postgresql.ssl.NonValidatingFactory;
import org.postgresql.ssl.WrappedFactory;
import org.postgresql.util.PSQLException;
import org.postgresql.util.PSQLState;

/**
 * TLS to PostgreSQL where the driver does less than libpq: a client certificate together with the
 * system's CAs, keys in PKCS#1 or SEC1, and byte order marks. The driver creates one for each
 * connection, so the files are read each time, and checks the host name itself.
 */
public final class DatabaseSocketFactory extends WrappedFactory {
    private static final String MODE = "sslmode";
    private static final String ROOTS = "sslrootcert";
    private static final String SYSTEM = "system";

    /** Called by the driver. */
    public DatabaseSocketFactory(Properties properties) throws PSQLException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys(properties), trust(properties), null);
            factory = context.getSocketFactory();
        } catch (GeneralSecurityException | IOException | TlsFileException e) {
            throw new PSQLException(
                    String.valueOf(e.getMessage()), PSQLState.CONNECTION_FAILURE, e);
        }
    }

    /** Sets the driver's properties so that it verifies what libpq would. */
    static void configure(Properties properties) {
        String roots =
                properties.getProperty(
                        ROOTS, System.getProperty("user.home") + "/.postgresql/root.crt");
        if (properties.getProperty(MODE, "").equals("require") && Files.exists(Path.of(roots))) {
            properties.setProperty(MODE, "verify-ca");
            properties.setProperty(ROOTS, roots);
        }
        String key = properties.getProperty("sslkey", "");
        // The driver reads the binary formats.
        boolean pemKey = !key.isEmpty() && isPem(Path.of(key));
        boolean systemRoots = properties.getProperty(ROOTS, SYSTEM).equals(SYSTEM);
        if (pemKey || (verifies(properties) && (key.isEmpty() || systemRoots))) {
            properties.setProperty("sslfactory", DatabaseSocketFactory.class.getName());
        }
    }

    /**
     * Loads the TLS files of the connection string, as a connection would.
     *
     * @throws TlsFileException when a file cannot be used
     */
    public static void loadFiles(DatabaseUrl url) throws IOException {
        Properties properties = new Properties();
        properties.putAll(url.parameters());
        if (properties.getProperty(MODE, "").equals("disable")) {
            return;
        }
        configure(properties);
        try {
            if (properties.containsKey("sslfactory")) {
                keys(properties);
            }
            trust(properties);
        } catch (GeneralSecurityException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** DER and PKCS#12 start with the tag of an ASN.1 sequence. */
    private static boolean isPem(Path file) {
        try {
            byte[] content = PemFile.read(file).bytes();
            return content.length > 0 && content[0] != 0x30;
        } catch (TlsFileException reportedByThisFactory) {
            return true;
        }
    }

    private static boolean verifies(Properties properties) {
        return properties.getProperty(MODE, "").startsWith("verify-");
    }

    private static KeyManager[] keys(Properties properties)
            throws GeneralSecurityException, IOException {
        String certificate = properties.getProperty("sslcert", "");
        String key = properties.getProperty("sslkey", "");
        if (certificate.isEmpty() || key.isEmpty()) {
            return new KeyManager[0];
        }
        CertifiedKey own =
                CertifiedKey.of(PemFile.read(Path.of(certificate)), PemFile.read(Path.of(key)));
        KeyStore store = emptyStore();
        store.setKeyEntry(
                "client", own.key(), new char[0], own.chain().toArray(X509Certificate[]::new));
        KeyManagerFactory managers =
                KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(store, new char[0]);
        return managers.getKeyManagers();
    }

    private static TrustManager[] trust(Properties properties)
            throws GeneralSecurityException, IOException {
        if (!verifies(properties)) {
            return new TrustManager[] {new NonValidatingFactory.NonValidatingTM()};
        }
        TrustManagerFactory managers =
                TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        managers.init(roots(properties.getProperty(ROOTS, SYSTEM)));
        return managers.getTrustManagers();
    }

    private static KeyStore roots(String file) throws GeneralSecurityException, IOException {
        KeyStore store = emptyStore();
        List<X509Certificate> certificates =
                file.equals(SYSTEM)
                        ? DefaultCas.withSystem().certificates()
                        : PemFile.read(Path.of(file)).certificates();
        for (int at = 0; at < certificates.size(); at++) {
            store.setCertificateEntry("ca-" + at, certificates.get(at));
        }
        return store;
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }
}
