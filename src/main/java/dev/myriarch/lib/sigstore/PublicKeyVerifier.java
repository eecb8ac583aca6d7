package dev.myriarch.lib.sigstore;

import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonException;
import dev.myriarch.lib.json.JsonLimits;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.lib.pem.Pem;
import dev.myriarch.lib.pem.PemException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Checks signatures that {@code cosign sign-blob} makes with a key: ECDSA P-256 or RSA PKCS #1 v1.5
 * over the SHA-256 of a file. The key is the only trust, so log entries in a bundle are ignored.
 * Immutable.
 */
public final class PublicKeyVerifier {
    private static final int MAX_FILE_BYTES = 64 << 10;
    static final int MIN_RSA_BITS = 2048;

    /** What RSA signs in front of a SHA-256 digest (RFC 8017 §9.2). */
    static final String DIGEST_INFO = "3031300d060960864801650304020105000420";

    private final List<PublicKey> keys;

    private PublicKeyVerifier(List<PublicKey> keys) {
        this.keys = List.copyOf(keys);
    }

    /**
     * @param file PEM; several keys allow a rotation
     * @throws IOException when it has no usable key; the message says why and quotes nothing
     */
    public static PublicKeyVerifier read(Path file) throws IOException {
        byte[] content;
        try (InputStream in = Files.newInputStream(file)) {
            content = in.readNBytes(MAX_FILE_BYTES + 1);
        } catch (IOException e) {
            throw new IOException("the public key file " + file + " cannot be read", e);
        }
        if (content.length > MAX_FILE_BYTES) {
            throw new IOException(file + " is too large for a public key file");
        }
        List<PublicKey> keys;
        try {
            keys = Pem.publicKeys(new String(content, StandardCharsets.ISO_8859_1), "EC", "RSA");
        } catch (PemException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
        if (!keys.stream().allMatch(PublicKeyVerifier::isSupported)) {
            throw new IOException(
                    "%s has a key that is neither ECDSA P-256 nor RSA with at least %d bits"
                            .formatted(file, MIN_RSA_BITS));
        }
        if (keys.isEmpty()) {
            throw new IOException(
                    file + " has no PEM block PUBLIC KEY; use the cosign.pub of the signer");
        }
        return new PublicKeyVerifier(keys);
    }

    private static boolean isSupported(PublicKey key) {
        return switch (key) {
            case ECPublicKey curve -> curve.getParams().getOrder().bitLength() == 256;
            case RSAPublicKey rsa -> rsa.getModulus().bitLength() >= MIN_RSA_BITS;
            default -> false;
        };
    }

    /** The keys as verdicts name them. */
    public String signers() {
        return keys.stream().map(PublicKeyVerifier::name).collect(Collectors.joining(", "));
    }

    /** The keys, and nothing else that their file had. */
    public String pem() {
        return keys.stream()
                .map(key -> Pem.write("PUBLIC KEY", key.getEncoded()))
                .collect(Collectors.joining());
    }

    private static String name(PublicKey key) {
        return "key sha256:" + Sha256.hex(key.getEncoded());
    }

    /**
     * Wraps the content of a {@code .sig} file as cosign 2 does, because hosts accept only JSON.
     */
    public static byte[] bundleOf(byte[] signatureFile) {
        String text = new String(signatureFile, StandardCharsets.ISO_8859_1).strip();
        return Json.write(Value.ofTexts(Map.of("base64Signature", text)))
                .getBytes(StandardCharsets.UTF_8);
    }

    /**
     * @param sha256 32 bytes, of the file as it is here
     * @param bundle what {@code cosign sign-blob --bundle} writes, in the format of version 2 or 3
     */
    public BundleVerdict verify(byte[] sha256, byte[] bundle) {
        Optional<byte[]> signature = signature(bundle);
        if (signature.isEmpty()) {
            return new BundleVerdict.Refused("it is not a signature of cosign sign-blob");
        }
        return keys.stream()
                .filter(key -> verifies(key, sha256, signature.get()))
                .findFirst()
                .<BundleVerdict>map(key -> new BundleVerdict.Verified(name(key)))
                .orElseGet(() ->
                        new BundleVerdict.Refused(
                                "it was made with another key, or for a file with different content"));
    }

    private static Optional<byte[]> signature(byte[] bundle) {
        try {
            JsonObject json =
                    JsonObject.ofStored(
                            Json.read(
                                    bundle,
                                    JsonLimits.defaults()
                                            .withMaximumBytes(BundleVerifier.MAXIMUM_BUNDLE_BYTES)),
                            "a bundle");
            return json.optionalObject("messageSignature")
                    .flatMap(message -> message.optionalText("signature"))
                    .or(() -> json.optionalText("base64Signature"))
                    .map(Base64.getDecoder()::decode);
        } catch (JsonException | MyriarchException | IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static boolean verifies(PublicKey key, byte[] sha256, byte[] signature) {
        boolean isRsa = key instanceof RSAPublicKey;
        try {
            Signature check = Signature.getInstance(isRsa ? "NONEwithRSA" : "NONEwithECDSA");
            check.initVerify(key);
            if (isRsa) {
                check.update(HexFormat.of().parseHex(DIGEST_INFO));
            }
            check.update(sha256);
            return check.verify(signature);
        } catch (GeneralSecurityException malformed) {
            return false;
        }
    }
}
