package dev.myriarch.lib.pem;

import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keys and certificates as text (RFC 7468). A reader ignores blocks of other kinds and the text
 * around blocks, and throws {@link PemException} for a block that it cannot use.
 */
public final class Pem {
    static final String CONVERT_KEY =
            "write it as unencrypted PKCS#8: openssl pkey -in OLD -out NEW";
    private static final String CONVERT_PKCS12 =
            "convert PKCS#12 (PFX) with: openssl pkcs12 -nodes -in OLD -out NEW (add -legacy for an export from older Windows)";
    private static final Base64.Encoder LINES = Base64.getMimeEncoder(64, new byte[] {'\n'});
    private static final Pattern BLOCK =
            Pattern.compile(
                    "-----BEGIN ([A-Z0-9 ]{1,64})-----([^-]*)-----END ([A-Z0-9 ]{1,64})-----");

    private record Block(String label, byte[] der) {}

    @FunctionalInterface
    private interface KeyDecoder<K extends Key> {
        K decode(KeyFactory factory) throws GeneralSecurityException;
    }

    private Pem() {}

    /** One block, ended by a line feed. A label is, for example, {@code PUBLIC KEY}. */
    public static String write(String label, byte[] der) {
        return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
                .formatted(label, LINES.encodeToString(der), label);
    }

    /** All certificates, at least one, in their order; also those of PKCS#7 blocks. */
    public static List<X509Certificate> certificates(String text) {
        List<X509Certificate> all = new ArrayList<>();
        for (Block block : blocks(text, "CERTIFICATE|PKCS7")) {
            all.addAll(
                    derCertificates(block.der())
                            .orElseThrow(() ->
                                    new PemException(
                                            "certificate %d is damaged or no X.509; copy it again"
                                                    .formatted(all.size() + 1))));
        }
        if (all.isEmpty()) {
            throw new PemException(
                    "has no -----BEGIN CERTIFICATE----- block; save the file as UTF-8, or "
                            + CONVERT_PKCS12);
        }
        return all;
    }

    /** One certificate or all of a PKCS#7 bundle; empty for anything else. */
    public static Optional<List<X509Certificate>> derCertificates(byte[] der) {
        try {
            return Optional.of(
                            CertificateFactory.getInstance("X.509")
                                    .generateCertificates(new ByteArrayInputStream(der))
                                    .stream()
                                    .map(X509Certificate.class::cast)
                                    .toList())
                    .filter(found -> !found.isEmpty());
        } catch (CertificateException _) {
            return Optional.empty();
        }
    }

    /**
     * The only private key, as PKCS#8, PKCS#1 or SEC1.
     *
     * @param algorithms those that the caller can use, as {@link KeyFactory} names them
     */
    public static PrivateKey privateKey(String text, String... algorithms) {
        if (text.contains("BEGIN ENCRYPTED PRIVATE KEY")
                || text.contains("Proc-Type: 4,ENCRYPTED")) {
            throw new PemException("the key is encrypted; " + CONVERT_KEY);
        }
        List<Block> keys = blocks(text, ".*PRIVATE KEY");
        if (keys.isEmpty()) {
            throw new PemException(
                    "has no -----BEGIN PRIVATE KEY----- block; save the file as UTF-8, or convert DER with: openssl pkey -in OLD -out NEW; "
                            + CONVERT_PKCS12);
        }
        if (keys.size() > 1) {
            throw new PemException("has several private keys; keep only one");
        }
        PKCS8EncodedKeySpec spec = new PKCS8EncodedKeySpec(pkcs8(keys.getFirst()));
        return key(factory -> factory.generatePrivate(spec), algorithms);
    }

    private static byte[] pkcs8(Block key) {
        return switch (key.label()) {
            case "RSA PRIVATE KEY", "EC PRIVATE KEY" ->
                    TraditionalKey.toPkcs8(write(key.label(), key.der()));
            case "OPENSSH PRIVATE KEY" ->
                    throw new PemException(
                            "is an OpenSSH key; convert a copy of it: ssh-keygen -p -m PKCS8 -f COPY");
            default -> key.der();
        };
    }

    /**
     * All public keys in their order; there may be none.
     *
     * @param algorithms those that the caller can use, as {@link KeyFactory} names them
     */
    public static List<PublicKey> publicKeys(String text, String... algorithms) {
        return blocks(text, "PUBLIC KEY").stream()
                .map(block -> new X509EncodedKeySpec(block.der()))
                .map(spec -> key(factory -> factory.generatePublic(spec), algorithms))
                .toList();
    }

    private static <K extends Key> K key(KeyDecoder<K> decoder, String... algorithms) {
        for (String algorithm : algorithms) {
            try {
                return decoder.decode(KeyFactory.getInstance(algorithm));
            } catch (GeneralSecurityException _) {
                // It may be of the next algorithm.
            }
        }
        throw new PemException(
                "a key is damaged or of another kind; use an %s key"
                        .formatted(String.join(" or ", algorithms)));
    }

    /**
     * @param labels a regular expression
     */
    private static List<Block> blocks(String text, String labels) {
        List<Block> blocks = new ArrayList<>();
        Matcher matcher = BLOCK.matcher(text);
        while (matcher.find()) {
            String label = matcher.group(1);
            if (!label.equals(matcher.group(3))) {
                throw new PemException(
                        "a %s block has another end; copy it again".formatted(label));
            }
            if (label.matches(labels)) {
                blocks.add(new Block(label, base64(label, matcher.group(2))));
            }
        }
        return blocks;
    }

    private static byte[] base64(String label, String body) {
        try {
            return Base64.getDecoder().decode(body.replaceAll("\\s", ""));
        } catch (IllegalArgumentException _) {
            throw new PemException("a %s block is not Base64; copy it again".formatted(label));
        }
    }
}
