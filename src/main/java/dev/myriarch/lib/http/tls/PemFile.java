package dev.myriarch.lib.http.tls;

import dev.myriarch.lib.base.TextDecoder;
import dev.myriarch.lib.pem.Pem;
import dev.myriarch.lib.pem.PemException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/**
 * A file with certificates or a private key: PEM (RFC 7468) in any encoding of {@link TextDecoder},
 * or certificates in DER. Its string form is the path, because it may hold a key.
 */
public final class PemFile {
    private static final int MAX_BYTES = 1 << 20;

    private final Path path;
    private final byte[] content;
    private final String text;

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
        Optional<List<X509Certificate>> der =
                text.contains("-----BEGIN") ? Optional.empty() : Pem.derCertificates(content);
        try {
            return der.orElseGet(() -> Pem.certificates(text));
        } catch (PemException e) {
            throw new TlsFileException(path, String.valueOf(e.getMessage()), e);
        }
    }

    /** The only private key: RSA, or EC with a named curve. */
    public PrivateKey privateKey() {
        try {
            return Pem.privateKey(text, "RSA", "EC");
        } catch (PemException e) {
            throw new TlsFileException(path, String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
