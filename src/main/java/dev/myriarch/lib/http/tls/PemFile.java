package dev.myriarch.lib.http.tls;

import dev.myriarch.lib.base.TextDecoder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file with certificates or a private key: PEM (RFC 7468) in any encoding of {@link TextDecoder},
 * or DER. Its string form is the path, because it may hold a key.
 */
public final class PemFile {
    private static final int MAX_BYTES = 1 << 20;
    private static final Pattern BLOCK =
            Pattern.compile(
                    "-----BEGIN ([A-Z0-9 ]{1,64})-----([^-]*)-----END ([A-Z0-9 ]{1,64})-----");

    /** The start of a PKCS#12 file in hex: version 3, then the content type of PKCS#7. */
    private static final Pattern PKCS12 =
            Pattern.compile("30.{2,8}02010330.{2,8}06092a864886f70d0107");

    /** The start of an encrypted PKCS#8 key in hex: an algorithm of PKCS#5 or PKCS#12. */
    private static final Pattern ENCRYPTED =
            Pattern.compile("30.{2,6}30.{2,4}06..2a864886f70d01(05|0c)");

    private final Path path;
    private final byte[] content;
    private final String text;

    private record Block(String label, String body) {}

    private PemFile(Path path, byte[] content) {
        this.path = path;
        this.content = content.clone();
        // Comments around the blocks may be in any encoding, so nothing is refused here.
        this.text = new String(content, TextDecoder.charset(content));
    }

    /**
     * @throws TlsFileException when it cannot be read or is larger than one mebibyte
     */
    public static PemFile read(Path path) {
        try (InputStream in = Files.newInputStream(path)) {
            return read(path, in);
        } catch (NoSuchFileException missing) {
            throw new TlsFileException(path, "does not exist", missing);
        } catch (IOException failure) {
            throw unreadable(path, failure);
        }
    }

    /** The same from a stream, which errors name by {@code path}. */
    public static PemFile read(Path path, InputStream in) {
        try {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new TlsFileException(path, "is larger than 1 MiB, so it is not a PEM file");
            }
            return of(path, bytes);
        } catch (IOException failure) {
            throw unreadable(path, failure);
        }
    }

    private static TlsFileException unreadable(Path path, IOException failure) {
        return new TlsFileException(
                path, "cannot be read (" + failure.getClass().getSimpleName() + ")", failure);
    }

    /** The content of a file that was read. */
    static PemFile of(Path path, byte[] content) {
        return new PemFile(path, content);
    }

    Path path() {
        return path;
    }

    public byte[] bytes() {
        return content.clone();
    }

    /** All certificates, at least one, in their order. */
    public List<X509Certificate> certificates() {
        refusePkcs12();
        List<X509Certificate> certificates = new ArrayList<>();
        if (isDer()) {
            certificates.addAll(certificates(content, 1));
        }
        for (Block block : blocks()) {
            if (block.label().equals("CERTIFICATE") || block.label().equals("PKCS7")) {
                certificates.addAll(certificates(base64(block), certificates.size() + 1));
            }
        }
        if (certificates.isEmpty()) {
            throw new TlsFileException(path, "has no -----BEGIN CERTIFICATE----- block");
        }
        return certificates;
    }

    /** One certificate, or all of a PKCS#7 bundle. */
    private List<X509Certificate> certificates(byte[] der, int number) {
        try {
            List<X509Certificate> found =
                    CertificateFactory.getInstance("X.509")
                            .generateCertificates(new ByteArrayInputStream(der))
                            .stream()
                            .map(X509Certificate.class::cast)
                            .toList();
            if (found.isEmpty()) {
                throw new CertificateException("no certificate");
            }
            return found;
        } catch (CertificateException malformed) {
            throw new TlsFileException(
                    path, "certificate " + number + " is damaged or no X.509", malformed);
        }
    }

    /** The only private key: RSA or EC, as PKCS#8, PKCS#1 or SEC1. */
    public PrivateKey privateKey() {
        refusePkcs12();
        if (text.contains("BEGIN ENCRYPTED PRIVATE KEY")
                || text.contains("Proc-Type: 4,ENCRYPTED")
                || startsWith(ENCRYPTED)) {
            throw new TlsFileException(
                    path,
                    "the key is encrypted; write it without a password: openssl pkey -in OLD -out NEW");
        }
        if (isDer()) {
            return decode(content);
        }
        List<Block> keys =
                blocks().stream().filter(block -> block.label().endsWith("PRIVATE KEY")).toList();
        if (keys.size() != 1) {
            throw new TlsFileException(
                    path,
                    keys.isEmpty()
                            ? "has no -----BEGIN PRIVATE KEY----- block"
                            : "has several private keys");
        }
        if (keys.getFirst().label().startsWith("OPENSSH")) {
            throw new TlsFileException(
                    path,
                    "is an OpenSSH key; convert a copy of it: ssh-keygen -p -m PKCS8 -f COPY");
        }
        return decode(base64(keys.getFirst()));
    }

    private PrivateKey decode(byte[] der) {
        return key("RSA", der)
                .or(() -> key("EC", der))
                .or(() -> key("RSA", Pkcs8.ofRsa(der)))
                .or(() -> Pkcs8.ofEc(der).flatMap(wrapped -> key("EC", wrapped)))
                .orElseThrow(() ->
                        new TlsFileException(
                                path,
                                "the key is damaged, or neither RSA nor EC with a named curve"));
    }

    private static Optional<PrivateKey> key(String algorithm, byte[] pkcs8) {
        try {
            return Optional.of(
                    KeyFactory.getInstance(algorithm)
                            .generatePrivate(new PKCS8EncodedKeySpec(pkcs8)));
        } catch (InvalidKeySpecException another) {
            return Optional.empty();
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java platform has it", impossible);
        }
    }

    private boolean isDer() {
        return content.length > 1 && content[0] == 0x30 && !text.contains("-----BEGIN");
    }

    private boolean startsWith(Pattern hex) {
        return hex.matcher(HexFormat.of().formatHex(content, 0, Math.min(content.length, 40)))
                .lookingAt();
    }

    private void refusePkcs12() {
        if (startsWith(PKCS12)) {
            throw new TlsFileException(
                    path,
                    "is a PKCS#12 (PFX) file; write its certificates and key to one PEM file: openssl"
                            + " pkcs12 -nodes -in OLD -out NEW (add -legacy for an export from older Windows)");
        }
    }

    private List<Block> blocks() {
        List<Block> blocks = new ArrayList<>();
        Matcher matcher = BLOCK.matcher(text);
        while (matcher.find()) {
            String label = matcher.group(1);
            if (!label.equals(matcher.group(3))) {
                throw new TlsFileException(path, "a " + label + " block has another end");
            }
            blocks.add(new Block(label, matcher.group(2)));
        }
        return blocks;
    }

    private byte[] base64(Block block) {
        try {
            return Base64.getDecoder().decode(block.body().replaceAll("\\s", ""));
        } catch (IllegalArgumentException malformed) {
            throw new TlsFileException(path, "a " + block.label() + " block is not Base64");
        }
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
