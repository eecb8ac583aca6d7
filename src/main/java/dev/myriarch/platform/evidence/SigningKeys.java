package dev.myriarch.platform.evidence;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.platform.cluster.KeyValueStore;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The key that this installation signs with, and the public halves of those before it, which still
 * check what they have signed. All replicas share them. Thread-safe.
 */
public final class SigningKeys {
    private static final String KEY = "evidence/signing-keys";
    private static final int ATTEMPTS = 5;

    private final KeyValueStore store;
    private final InstantSource clock;
    private final Optional<SigningKey> own;

    /**
     * @param own the key of the settings; its private half is never stored. Empty: the replicas
     *     make one
     */
    public SigningKeys(KeyValueStore store, InstantSource clock, Optional<SigningKey> own) {
        this.store = store;
        this.clock = clock;
        this.own = own;
    }

    /**
     * @param stored the private half of the newest key; empty when it is in a file
     * @param published the newest first
     */
    private record Ring(Optional<SigningKey> stored, List<Published> published) {
        static Ring read(byte[] bytes) {
            JsonObject ring =
                    JsonObject.readStored(
                            new String(bytes, StandardCharsets.UTF_8), "the signing keys");
            List<Published> published =
                    ring.objects("published").stream()
                            .map(each ->
                                    new Published(
                                            VerificationKey.readAll(each.text("key")).getFirst(),
                                            Instant.parse(each.text("since"))))
                            .toList();
            return new Ring(
                    Optional.of(ring.text("secret"))
                            .filter(secret -> !secret.isEmpty())
                            .map(Base64.getDecoder()::decode)
                            .map(SigningKey::of),
                    published);
        }

        byte[] write() {
            Map<String, Value> ring = new LinkedHashMap<>();
            ring.put(
                    "secret",
                    Value.of(
                            stored.map(key -> Base64.getEncoder().encodeToString(key.pkcs8()))
                                    .orElse("")));
            ring.put(
                    "published",
                    new Value.Sequence(
                            published.stream()
                                    .<Value>map(each ->
                                            Value.ofTexts(
                                                    Map.of(
                                                            "key", each.key().pem(),
                                                            "since", each.since().toString())))
                                    .toList()));
            return Json.write(new Value.Mapping(ring)).getBytes(StandardCharsets.UTF_8);
        }

        /** The private half of the key before is gone for ever. */
        Ring with(VerificationKey key, Optional<SigningKey> stored, Instant now) {
            List<Published> all = new ArrayList<>();
            all.add(new Published(key, now));
            published.stream().filter(each -> !each.key().equals(key)).forEach(all::add);
            return new Ring(stored, all);
        }
    }

    private record Published(VerificationKey key, Instant since) {}

    private byte[] stored() {
        return store.findOrCreate(KEY, () -> next(new Ring(Optional.empty(), List.of())).write());
    }

    /** With the key of the settings, or with a new one. */
    private Ring next(Ring ring) {
        SigningKey key = own.orElseGet(SigningKey::create);
        return ring.with(
                key.checking(),
                own.isPresent() ? Optional.empty() : Optional.of(key),
                clock.instant());
    }

    /** Whether what is stored fits the settings, which may have changed. */
    private boolean isSettled(Ring ring) {
        return own.map(key ->
                        ring.stored().isEmpty()
                                && ring.published().getFirst().key().equals(key.checking()))
                .orElse(ring.stored().isPresent());
    }

    private Ring ring() {
        Ring ring = Ring.read(stored());
        return isSettled(ring) ? ring : change();
    }

    private Ring change() {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            byte[] before = stored();
            Ring next = next(Ring.read(before));
            if (store.compareAndSet(KEY, before, next.write())) {
                return next;
            }
        }
        throw new IllegalStateException("others change the signing keys all the time; try again");
    }

    public SigningKey current() {
        // Also with a key of the settings: others need its public half to check what it signs.
        Ring ring = ring();
        return own.or(ring::stored).orElseThrow();
    }

    /**
     * From now on another key signs; returns it.
     *
     * @throws EvidenceException when the servers sign with a key of their settings
     */
    public VerificationKey rotate() {
        if (own.isPresent() || Ring.read(stored()).stored().isEmpty()) {
            throw new EvidenceException(
                    "the key is in the file of trust.signingKeyFile: put another one there and"
                            + " restart the replicas");
        }
        return change().published().getFirst().key();
    }

    /** The public keys, the newest first. Creates and changes none, whatever the settings say. */
    public List<VerificationKey> published() {
        return store.find(KEY).stream()
                .flatMap(bytes -> Ring.read(bytes).published().stream())
                .map(Published::key)
                .toList();
    }

    /** False if the key is in a file, and before the first key is created. */
    public boolean isPrivateKeyStored() {
        return store.find(KEY).flatMap(bytes -> Ring.read(bytes).stored()).isPresent();
    }

    /** Every public key, the newest first, as PEM with a line for people before each. */
    public String pem() {
        StringBuilder pem = new StringBuilder();
        for (Published each : ring().published()) {
            pem.append("since %s, id %s\n".formatted(each.since(), each.key().id()))
                    .append(each.key().pem());
        }
        return pem.toString();
    }
}
