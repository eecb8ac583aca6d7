package dev.myriarch.updater.relay;

import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.files.FileTrees;
import dev.myriarch.lib.http.server.TlsIdentity;
import dev.myriarch.lib.http.tls.PemFile;
import dev.myriarch.lib.http.tls.TlsSettings;
import dev.myriarch.lib.pem.Pem;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * The certificate that a relay makes for itself. No authority vouches for it: the server tells
 * hosts its fingerprint.
 *
 * @param sha256 fingerprint, 64 lower-case hex digits
 */
record RelayCertificate(Path certificateFile, Path keyFile, String sha256) {
    /** Nobody renews it: hosts compare the fingerprint and not the time. */
    private static final Duration LIFETIME = Duration.ofDays(3650);

    /** Makes it when it is not there yet, or cannot be read. */
    static RelayCertificate in(Path folder, InstantSource clock) throws IOException {
        Path certificate = folder.resolve("certificate.pem");
        Path key = folder.resolve("key.pem");
        if (!Files.exists(certificate) || !Files.exists(key)) {
            make(certificate, key, clock.instant());
        }
        return new RelayCertificate(certificate, key, fingerprint(certificate));
    }

    private static String fingerprint(Path certificate) throws IOException {
        try {
            return Sha256.hex(PemFile.read(certificate).certificates().getFirst().getEncoded());
        } catch (GeneralSecurityException e) {
            throw new IOException(certificate + " contains no certificate; delete it", e);
        }
    }

    private static void make(Path certificate, Path key, Instant now) throws IOException {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            KeyPair pair = generator.generateKeyPair();
            X500Name name = new X500Name("CN=myriarch-relay");
            byte[] encoded =
                    new JcaX509v3CertificateBuilder(
                                    name,
                                    BigInteger.valueOf(now.toEpochMilli()),
                                    Date.from(now.minus(Duration.ofDays(1))),
                                    Date.from(now.plus(LIFETIME)),
                                    name,
                                    pair.getPublic())
                            .build(
                                    new JcaContentSignerBuilder("SHA256withECDSA")
                                            .build(pair.getPrivate()))
                            .getEncoded();
            FileTrees.writePrivate(key, Pem.write("PRIVATE KEY", pair.getPrivate().getEncoded()));
            // Written last: without it both are made anew.
            FileTrees.writePrivate(certificate, Pem.write("CERTIFICATE", encoded));
        } catch (GeneralSecurityException | OperatorCreationException impossible) {
            throw new IllegalStateException("this Java platform has no P-256", impossible);
        }
    }

    TlsIdentity identity(InstantSource clock) {
        return TlsIdentity.load(TlsSettings.of(certificateFile, keyFile), clock);
    }
}
