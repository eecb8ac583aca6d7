package dev.myriarch.app.setup;

import dev.myriarch.app.settings.StartupException;
import dev.myriarch.lib.http.tls.CertifiedKey;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/**
 * A CA for one server. Its name constraints permit only that server's host, so the key is of no use
 * against other sites of a browser that trusts the CA.
 */
record PrivateCa(CertifiedKey identity) {
    private static final Duration CA_LIFETIME = Duration.ofDays(3650);

    /** Apple's systems reject server certificates that are valid for more than 825 days. */
    private static final Duration SERVER_LIFETIME = Duration.ofDays(730);

    private static final Duration CLOCK_SKEW = Duration.ofDays(1);
    private static final SecureRandom RANDOM = new SecureRandom();

    static PrivateCa create(String host, Instant now) {
        KeyPair keys = newKeys();
        // The random part keeps the CAs of two servers apart in one trust store.
        X500Principal name = new X500Principal("CN=myriarch CA %08x".formatted(RANDOM.nextInt()));
        try {
            X509v3CertificateBuilder builder =
                    builder(name, name, keys.getPublic(), now, now.plus(CA_LIFETIME))
                            .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                            .addExtension(
                                    Extension.keyUsage,
                                    true,
                                    new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign))
                            .addExtension(Extension.nameConstraints, true, constraints(host));
            return new PrivateCa(
                    new CertifiedKey(keys.getPrivate(), List.of(sign(builder, keys.getPrivate()))));
        } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
            throw new StartupException("cannot create the CA: " + e.getMessage(), e);
        }
    }

    /** A new key with its certificate. */
    CertifiedKey issue(String host, Instant now) {
        KeyPair keys = newKeys();
        return new CertifiedKey(keys.getPrivate(), certify(keys.getPublic(), host, now));
    }

    /** Returns the server's certificate, followed by the CA's. */
    List<X509Certificate> certify(PublicKey key, String host, Instant now) {
        X509Certificate ca = identity.certificate();
        Instant end =
                Collections.min(List.of(now.plus(SERVER_LIFETIME), ca.getNotAfter().toInstant()));
        int kind = ServerCertificates.kind(host);
        try {
            X509v3CertificateBuilder builder =
                    builder(
                                    ca.getSubjectX500Principal(),
                                    new X500Principal("CN=myriarch server"),
                                    key,
                                    now,
                                    end)
                            .addExtension(
                                    Extension.basicConstraints, true, new BasicConstraints(false))
                            .addExtension(
                                    Extension.keyUsage,
                                    true,
                                    new KeyUsage(KeyUsage.digitalSignature))
                            .addExtension(
                                    Extension.authorityKeyIdentifier,
                                    false,
                                    new JcaX509ExtensionUtils()
                                            .createAuthorityKeyIdentifier(ca.getPublicKey()))
                            .addExtension(
                                    Extension.subjectAlternativeName,
                                    false,
                                    new GeneralNames(new GeneralName(kind, host)));
            return List.of(sign(builder, identity.key()), ca);
        } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
            throw new StartupException("cannot sign the certificate: " + e.getMessage(), e);
        }
    }

    /** A kind of name that has no constraint is unrestricted (RFC 5280 §4.2.1.10). */
    private static NameConstraints constraints(String host) {
        if (IPAddress.isValid(host)) {
            String network = host + (host.contains(":") ? "/128" : "/32");
            return new NameConstraints(
                    new GeneralSubtree[] {network(network), domain("invalid")}, null);
        }
        return new NameConstraints(
                new GeneralSubtree[] {domain(host)},
                new GeneralSubtree[] {allAddresses(4), allAddresses(16)});
    }

    private static GeneralSubtree network(String cidr) {
        return new GeneralSubtree(new GeneralName(GeneralName.iPAddress, cidr));
    }

    /** An address and a mask of zeros, each of this many bytes. */
    private static GeneralSubtree allAddresses(int length) {
        return new GeneralSubtree(
                new GeneralName(GeneralName.iPAddress, new DEROctetString(new byte[2 * length])));
    }

    private static GeneralSubtree domain(String name) {
        return new GeneralSubtree(new GeneralName(GeneralName.dNSName, name));
    }

    private static X509v3CertificateBuilder builder(
            X500Principal issuer, X500Principal subject, PublicKey key, Instant now, Instant end)
            throws GeneralSecurityException, IOException {
        return new JcaX509v3CertificateBuilder(
                        issuer,
                        new BigInteger(127, RANDOM).add(BigInteger.ONE),
                        Date.from(now.minus(CLOCK_SKEW)),
                        Date.from(end),
                        subject,
                        key)
                .addExtension(
                        Extension.extendedKeyUsage,
                        false,
                        new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth))
                .addExtension(
                        Extension.subjectKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key));
    }

    private static X509Certificate sign(X509v3CertificateBuilder builder, PrivateKey key)
            throws GeneralSecurityException, OperatorCreationException {
        return new JcaX509CertificateConverter()
                .getCertificate(
                        builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(key)));
    }

    private static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("this Java platform has no P-256", impossible);
        }
    }
}
