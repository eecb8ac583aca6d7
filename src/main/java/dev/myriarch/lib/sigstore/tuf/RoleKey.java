package dev.myriarch.lib.sigstore.tuf;

import dev.myriarch.lib.json.JsonObject;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;

/** A key that a root names. Equal keys are equal under whatever name, so none counts twice. */
record RoleKey(String algorithm, PublicKey key) {
    /** What X.509 puts before the 32 bytes of such a key. */
    private static final String ED25519_HEAD = "302a300506032b6570032100";

    /** Empty for a damaged key and one of another kind; the others of its role may be enough. */
    static Optional<RoleKey> of(JsonObject key) {
        String text = key.object("keyval").optionalText("public").orElse("");
        try {
            return switch (key.text("scheme")) {
                case "ecdsa-sha2-nistp256" ->
                        read(
                                "SHA256withECDSA",
                                "EC",
                                Base64.getMimeDecoder()
                                        .decode(
                                                text.replaceAll(
                                                        "-----(BEGIN|END) PUBLIC KEY-----", "")));
                case "ed25519" ->
                        read("Ed25519", "Ed25519", HexFormat.of().parseHex(ED25519_HEAD + text));
                default -> Optional.empty();
            };
        } catch (GeneralSecurityException | IllegalArgumentException damaged) {
            return Optional.empty();
        }
    }

    private static Optional<RoleKey> read(String algorithm, String kind, byte[] encoded)
            throws GeneralSecurityException {
        return Optional.of(
                new RoleKey(
                        algorithm,
                        KeyFactory.getInstance(kind)
                                .generatePublic(new X509EncodedKeySpec(encoded))));
    }

    boolean signed(byte[] content, String hexSignature) {
        try {
            Signature signature = Signature.getInstance(algorithm);
            signature.initVerify(key);
            signature.update(content);
            return signature.verify(HexFormat.of().parseHex(hexSignature));
        } catch (GeneralSecurityException | IllegalArgumentException noSignature) {
            // Sigstore leaves it empty for a holder of a key who has not signed.
            return false;
        }
    }
}
