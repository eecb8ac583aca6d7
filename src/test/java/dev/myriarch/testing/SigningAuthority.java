package dev.myriarch.testing;

import dev.myriarch.lib.base.Sha256;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Date;
import java.util.HexFormat;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * A Sigstore of our own, which signs files as the workflow of a release does: an authority, a log
 * of certificates and a transparency log. {@link #writeRoot} names them to a verifier.
 */
public final class SigningAuthority {
    public static final String ISSUER = "https://token.actions.githubusercontent.com";
    private static final String CT_LOG = "https://ct.authority.test/2026";
    private static final String LOG = "https://log.authority.test";
    private static final Instant SINCE = Instant.parse("2020-01-01T00:00:00Z");
    private static final Instant UNTIL = Instant.parse("2050-01-01T00:00:00Z");
    private static final String FULCIO = "1.3.6.1.4.1.57264.1.";

    private final KeyPair rootKey = newKey();
    private final KeyPair key = newKey();
    private final KeyPair certificateLog = newKey();
    private final KeyPair log = newKey();
    private final X509Certificate root = authority("CN=root", rootKey, "CN=root", rootKey);
    private final X509Certificate certificate = authority("CN=signer", key, "CN=root", rootKey);
    private int serial = 100;

    private static KeyPair newKey() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static X509Certificate authority(
            String name, KeyPair own, String issuer, KeyPair issuerKey) {
        try {
            X509v3CertificateBuilder builder =
                    new JcaX509v3CertificateBuilder(
                            new X500Name(issuer),
                            BigInteger.valueOf(name.length()),
                            Date.from(SINCE),
                            Date.from(UNTIL),
                            new X500Name(name),
                            own.getPublic());
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
            builder.addExtension(
                    Extension.keyUsage,
                    true,
                    new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            return build(builder, issuerKey);
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static X509Certificate build(X509v3CertificateBuilder builder, KeyPair issuer)
            throws GeneralSecurityException, OperatorCreationException {
        return new JcaX509CertificateConverter()
                .getCertificate(
                        builder.build(
                                new JcaContentSignerBuilder("SHA256withECDSA")
                                        .build(issuer.getPrivate())));
    }

    /** Names the authority and its logs in the form of {@code trusted_root.json}. */
    public Path writeRoot(Path file) {
        try {
            return Files.writeString(
                    file,
                    """
                    {"mediaType": "application/vnd.dev.sigstore.trustedroot+json;version=0.1",
                     "tlogs": [%s], "ctlogs": [%s],
                     "certificateAuthorities": [{
                       "subject": {"organization": "authority.test", "commonName": "root"},
                       "uri": "https://ca.authority.test",
                       "certChain": {"certificates": [{"rawBytes": "%s"}, {"rawBytes": "%s"}]},
                       "validFor": {"start": "2020-01-01T00:00:00Z"}}]}
                    """
                            .formatted(
                                    log(LOG, log.getPublic()),
                                    log(CT_LOG, certificateLog.getPublic()),
                                    base64(certificate.getEncoded()),
                                    base64(root.getEncoded())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String log(String url, PublicKey key) {
        return """
        {"baseUrl": "%s", "hashAlgorithm": "SHA2_256", "publicKey": {"rawBytes": "%s",
         "keyDetails": "PKIX_ECDSA_P256_SHA_256", "validFor": {"start": "2020-01-01T00:00:00Z"}},
         "logId": {"keyId": "%s"}}
        """
                .formatted(url, base64(key.getEncoded()), base64(id(key)));
    }

    /** The bundle of a collector's file, signed by the workflow for that version. */
    public byte[] sign(byte[] content, String version) {
        return sign(content, "base-release", version);
    }

    /**
     * @param workflow such as {@code base-binary-release}
     */
    public byte[] sign(byte[] content, String workflow, String version) {
        return signAs(
                "https://github.com/open-telemetry/opentelemetry-collector-releases/.github/workflows/%s.yaml@refs/tags/v%s"
                        .formatted(workflow, version),
                content);
    }

    /**
     * @param identity name of the workflow that signs, with its tag
     */
    public byte[] signAs(String identity, byte[] content) {
        try {
            KeyPair own = newKey();
            Instant now = Instant.now();
            X509Certificate leaf = issue(identity, own, now);
            byte[] digest = Sha256.digest(content);
            byte[] signature = sign(own.getPrivate(), content);
            return """
            {"mediaType": "application/vnd.dev.sigstore.bundle.v0.3+json",
             "verificationMaterial": {
               "certificate": {"rawBytes": "%s"},
               "tlogEntries": [%s]},
             "messageSignature": {
               "messageDigest": {"algorithm": "SHA2_256", "digest": "%s"},
               "signature": "%s"}}
            """
                    .formatted(
                            base64(leaf.getEncoded()),
                            entry(digest, leaf, signature, now.getEpochSecond() + 1),
                            base64(digest),
                            base64(signature))
                    .getBytes(StandardCharsets.UTF_8);
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException(e);
        }
    }

    private X509Certificate issue(String identity, KeyPair own, Instant now)
            throws IOException, GeneralSecurityException, OperatorCreationException {
        X509v3CertificateBuilder builder =
                new JcaX509v3CertificateBuilder(
                        new X500Name("CN=signer"),
                        BigInteger.valueOf(serial++),
                        Date.from(now),
                        Date.from(now.plus(Duration.ofMinutes(10))),
                        new X500Name(""),
                        own.getPublic());
        builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
        builder.addExtension(
                Extension.extendedKeyUsage,
                false,
                new ExtendedKeyUsage(KeyPurposeId.id_kp_codeSigning));
        builder.addExtension(
                Extension.subjectAlternativeName,
                true,
                new GeneralNames(new GeneralName(GeneralName.uniformResourceIdentifier, identity)));
        builder.addExtension(
                new ASN1ObjectIdentifier(FULCIO + 8), false, new DERUTF8String(ISSUER));
        // The log signs the certificate as it is without what the log says about it.
        byte[] unlogged = build(builder, key).getTBSCertificate();
        builder.addExtension(
                new ASN1ObjectIdentifier("1.3.6.1.4.1.11129.2.4.2"),
                false,
                new DEROctetString(timestamps(unlogged, now.toEpochMilli())));
        return build(builder, key);
    }

    /** A list with one signed certificate timestamp (RFC 6962 section 3.3). */
    private byte[] timestamps(byte[] unlogged, long millis) throws GeneralSecurityException {
        byte[] signed =
                join(
                        new byte[] {0, 0},
                        number(8, millis),
                        new byte[] {0, 1},
                        Sha256.digest(key.getPublic().getEncoded()),
                        number(3, unlogged.length),
                        unlogged,
                        new byte[] {0, 0});
        byte[] signature = sign(certificateLog.getPrivate(), signed);
        byte[] timestamp =
                join(
                        new byte[] {0},
                        id(certificateLog.getPublic()),
                        number(8, millis),
                        new byte[] {0, 0, 4, 3},
                        number(2, signature.length),
                        signature);
        return join(number(2, timestamp.length + 2), number(2, timestamp.length), timestamp);
    }

    /** The second of two entries of the log, with its proof. */
    private String entry(byte[] digest, X509Certificate leaf, byte[] signature, long seconds)
            throws GeneralSecurityException {
        String pem = TestCertificate.block("CERTIFICATE", leaf.getEncoded());
        byte[] body =
                """
                {"apiVersion":"0.0.1","kind":"hashedrekord","spec":{"data":{"hash":{"algorithm":"sha256","value":"%s"}},"signature":{"content":"%s","publicKey":{"content":"%s"}}}}\
                """
                        .formatted(
                                HexFormat.of().formatHex(digest),
                                base64(signature),
                                base64(pem.getBytes(StandardCharsets.US_ASCII)))
                        .getBytes(StandardCharsets.US_ASCII);
        byte[] other = Sha256.digest(new byte[] {0, 1});
        byte[] tree =
                Sha256.digest(
                        join(new byte[] {1}, other, Sha256.digest(join(new byte[] {0}, body))));
        byte[] id = id(log.getPublic());
        byte[] promise =
                sign(
                        log.getPrivate(),
                        "{\"body\":\"%s\",\"integratedTime\":%d,\"logID\":\"%s\",\"logIndex\":1}"
                                .formatted(base64(body), seconds, HexFormat.of().formatHex(id))
                                .getBytes(StandardCharsets.US_ASCII));
        String host = URI.create(LOG).getHost();
        String note = "%s - 1\n2\n%s\n".formatted(host, base64(tree));
        byte[] noteSignature =
                join(
                        Arrays.copyOf(id, 4),
                        sign(log.getPrivate(), note.getBytes(StandardCharsets.UTF_8)));
        String checkpoint = "%s\n\u2014 %s %s\n".formatted(note, host, base64(noteSignature));
        return """
        {"logIndex": "1", "logId": {"keyId": "%s"},
         "kindVersion": {"kind": "hashedrekord", "version": "0.0.1"},
         "integratedTime": "%d", "inclusionPromise": {"signedEntryTimestamp": "%s"},
         "inclusionProof": {"logIndex": "1", "rootHash": "%s", "treeSize": "2", "hashes": ["%s"],
           "checkpoint": {"envelope": "%s"}},
         "canonicalizedBody": "%s"}
        """
                .formatted(
                        base64(id),
                        seconds,
                        base64(promise),
                        base64(tree),
                        base64(other),
                        checkpoint.replace("\n", "\\n"),
                        base64(body));
    }

    private static byte[] sign(PrivateKey key, byte[] content) throws GeneralSecurityException {
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(key);
        signature.update(content);
        return signature.sign();
    }

    private static byte[] id(PublicKey key) {
        return Sha256.digest(key.getEncoded());
    }

    private static byte[] number(int bytes, long value) {
        return Arrays.copyOfRange(ByteBuffer.allocate(8).putLong(value).array(), 8 - bytes, 8);
    }

    private static byte[] join(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.writeBytes(part);
        }
        return all.toByteArray();
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
