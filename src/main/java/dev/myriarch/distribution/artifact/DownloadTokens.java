package dev.myriarch.distribution.artifact;

import dev.myriarch.lib.base.Base64Url;
import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.base.HmacSha256;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.platform.domain.AgentId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.UUID;

/**
 * Makes and checks the tokens with which updaters and new hosts download artifacts. A token is
 * signed and not stored: {@code myrd_} and the base64url text of {@code format, kind, artifact,
 * holder, seconds, HMAC-SHA256}. A valid token does not prove that the offer or the holder still
 * exists, so callers also ask {@link PackageOfferStore} or {@link HostGrants}. Immutable.
 */
public final class DownloadTokens {
    /** Bytes that a key needs at least. */
    public static final int MIN_KEY_BYTES = 32;

    private static final int MAC_BYTES = 32;
    private static final byte FORMAT = 1;

    /** The kind of a package offer. A token of another kind is another promise. */
    private static final byte OFFER = 0;

    /** The kind of a host that is not enrolled yet. */
    private static final byte GRANT = 'i';

    /** The id of no enrollment token. */
    private static final UUID NOBODY = new UUID(0, 0);

    private static final int CONTENT_BYTES = 2 + 4 * Long.BYTES + Long.BYTES;
    private static final int BYTES = CONTENT_BYTES + MAC_BYTES;

    /** No text of another length is looked at. */
    private static final int LENGTH = Brand.DOWNLOAD_TOKEN_PREFIX.length() + (BYTES * 8 + 5) / 6;

    private final byte[] key;
    private final Duration lifetime;

    /**
     * @param key the same one on every replica
     * @param lifetime zero: a token lives as long as its offer
     * @throws IllegalArgumentException if the key is too short
     */
    public DownloadTokens(byte[] key, Duration lifetime) {
        if (key.length < MIN_KEY_BYTES) {
            throw new IllegalArgumentException(
                    "a key has at least " + MIN_KEY_BYTES + " bytes, not " + key.length);
        }
        this.key = key.clone();
        this.lifetime = lifetime;
    }

    /** What a token proves: this updater was offered this artifact at that time. */
    public record Claim(AgentId updater, ArtifactId artifact, Instant at) {}

    /** What the token of a new host proves: it has shown this enrollment token at that time. */
    public record Grant(UUID enrollmentToken, ArtifactId artifact, Instant at) {}

    /** What is signed; the holder is an updater or an enrollment token. */
    private record Content(byte kind, ArtifactId artifact, UUID holder, Instant at) {}

    /** Of offers; zero: without an end. */
    public Duration lifetime() {
        return lifetime;
    }

    public Secret mint(AgentId updater, ArtifactId artifact, Instant now) {
        return mint(new Content(OFFER, artifact, updater.uuid(), now));
    }

    Secret mintGrant(UUID enrollmentToken, ArtifactId artifact, Instant now) {
        return mint(new Content(GRANT, artifact, enrollmentToken, now));
    }

    private Secret mint(Content content) {
        byte[] signed =
                ByteBuffer.allocate(CONTENT_BYTES)
                        .put(FORMAT)
                        .put(content.kind())
                        .put(bytes(content.artifact().uuid()))
                        .put(bytes(content.holder()))
                        .putLong(content.at().getEpochSecond())
                        .array();
        byte[] token = ByteBuffer.allocate(BYTES).put(signed).put(sign(signed)).array();
        return new Secret(Brand.DOWNLOAD_TOKEN_PREFIX + Base64Url.encode(token));
    }

    /**
     * Reads the token of an offer that was made here for this artifact and is not too old.
     *
     * @return empty for every other text, without a word about why
     */
    public Optional<Claim> check(String token, ArtifactId artifact, Instant now) {
        return read(token, OFFER, artifact)
                .map(content ->
                        new Claim(new AgentId(content.holder()), content.artifact(), content.at()))
                .filter(claim -> lifetime.isZero() || now.isBefore(claim.at().plus(lifetime)));
    }

    /** What hosts show at a relay; it stays the same as long as the key of this server does. */
    public Secret relayKey(AgentId relay) {
        // No token begins like this text.
        return new Secret(
                Base64Url.encode(sign(("relay " + relay).getBytes(StandardCharsets.UTF_8))));
    }

    /** Reads the token of a new host, however old it is. */
    Optional<Grant> checkGrant(String token, ArtifactId artifact) {
        return read(token, GRANT, artifact)
                .filter(content -> !content.holder().equals(NOBODY))
                .map(content -> new Grant(content.holder(), content.artifact(), content.at()));
    }

    private Optional<Content> read(String token, byte kind, ArtifactId artifact) {
        return read(token)
                .filter(content -> content.kind() == kind && content.artifact().equals(artifact));
    }

    private Optional<Content> read(String token) {
        if (token.length() != LENGTH || !token.startsWith(Brand.DOWNLOAD_TOKEN_PREFIX)) {
            return Optional.empty();
        }
        String text = token.substring(Brand.DOWNLOAD_TOKEN_PREFIX.length());
        byte[] bytes;
        try {
            bytes = Base64.getUrlDecoder().decode(text);
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
        // The last character has bits that say nothing; only one of its spellings is a token.
        if (bytes.length != BYTES || !Base64Url.encode(bytes).equals(text)) {
            return Optional.empty();
        }
        byte[] content = Arrays.copyOf(bytes, CONTENT_BYTES);
        byte[] signature = Arrays.copyOfRange(bytes, CONTENT_BYTES, BYTES);
        return MessageDigest.isEqual(sign(content), signature)
                ? content(ByteBuffer.wrap(content))
                : Optional.empty();
    }

    private static Optional<Content> content(ByteBuffer bytes) {
        if (bytes.get() != FORMAT) {
            return Optional.empty();
        }
        byte kind = bytes.get();
        ArtifactId artifact = new ArtifactId(uuid(bytes));
        UUID holder = uuid(bytes);
        return Optional.of(
                new Content(kind, artifact, holder, Instant.ofEpochSecond(bytes.getLong())));
    }

    private byte[] sign(byte[] content) {
        return HmacSha256.withKey(key).doFinal(content);
    }

    private static byte[] bytes(UUID uuid) {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(uuid.getMostSignificantBits())
                .putLong(uuid.getLeastSignificantBits())
                .array();
    }

    private static UUID uuid(ByteBuffer from) {
        return new UUID(from.getLong(), from.getLong());
    }
}
