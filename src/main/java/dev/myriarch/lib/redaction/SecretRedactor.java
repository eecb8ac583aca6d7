package dev.myriarch.lib.redaction;

import dev.myriarch.lib.base.HmacSha256;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonException;
import dev.myriarch.lib.yaml.CanonicalYaml;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.Mac;

/**
 * Takes secrets out of what agents report, before it is stored, sent or logged. A secret becomes
 * {@code [REDACTED:<8 hex digits>]}; the digits are a keyed hash, so equal secrets compare equal
 * and nobody without the key can try candidates. {@code [REDACTED]}, which collectors write
 * themselves, stays. Thread-safe.
 */
public final class SecretRedactor {
    /** What stands for a secret without its hash. */
    static final String HIDDEN = "[REDACTED]";

    private static final int HASH_BYTES = 4;
    private static final int MIN_KEY_BYTES = 16;

    /** Longer texts are hidden as a whole. */
    private static final int MAX_CHARACTERS = 16 << 20;

    private static final SecretRedactor WITHOUT_HASHES =
            new SecretRedactor(Optional.empty(), DescribedLocation.UNKNOWN);

    /** Ready to take a secret; never used itself, because a copy is cheaper than a new one. */
    private final Optional<Mac> hash;

    private final DescribedLocation described;
    private final HarmlessTexts harmless = new HarmlessTexts();
    private final CommonSections sections = new CommonSections();

    private SecretRedactor(Optional<Mac> hash, DescribedLocation described) {
        this.hash = hash;
        this.described = described;
    }

    /**
     * @param key at least 16 bytes, the same on every replica
     * @param described what is known of the settings of collectors
     */
    public SecretRedactor(byte[] key, DescribedLocation described) {
        this(Optional.of(hash(key)), described);
    }

    /** For values that a caller chooses: with digits in the markers, they could try candidates. */
    public SecretRedactor withoutKey() {
        return new SecretRedactor(Optional.empty(), described);
    }

    /** Where nothing is compared: each secret becomes {@code [REDACTED]}. */
    public static SecretRedactor withoutHashes() {
        return WITHOUT_HASHES;
    }

    private static Mac hash(byte[] key) {
        if (key.length < MIN_KEY_BYTES) {
            throw new IllegalArgumentException("the key has fewer than 16 bytes");
        }
        return HmacSha256.withKey(key);
    }

    /**
     * A collector configuration. When it parses, the result is canonical YAML, so that equal
     * configurations are equal texts; any other text keeps its lines.
     */
    public String redactConfig(String text) {
        return readConfig(text).text();
    }

    /**
     * A configuration without its secrets.
     *
     * @param tree empty when it does not parse
     */
    public record Redacted(String text, Optional<Value> tree) {}

    /** {@link #redactConfig} for who would parse its result again. */
    public Redacted readConfig(String text) {
        if (text.length() > MAX_CHARACTERS) {
            return new Redacted(HIDDEN, Optional.empty());
        }
        Optional<Value> tree =
                sections.read(text, this::redactTree)
                        .or(() -> ConfigText.parse(text).map(this::redactTree));
        return new Redacted(
                tree.map(each -> new String(CanonicalYaml.write(each), StandardCharsets.UTF_8))
                        .orElseGet(() -> new LineRedaction(this).redact(text)),
                tree);
    }

    /** A collector configuration as a tree. */
    public Value redactTree(Value config) {
        return new TreeRedaction(this).redact(config, ConfigLocation.root(described));
    }

    /**
     * A message for people, such as an error, or a value: URL user information and parameters, PEM
     * blocks, tokens, options of commands, and what is named where it stands, such as {@code
     * password=…}. A text that is JSON is redacted as the tree that it is.
     */
    public String redactMessage(String text) {
        if (text.length() > MAX_CHARACTERS) {
            return HIDDEN;
        }
        if (harmless.contain(text)) {
            return text;
        }
        String redacted = redactUnknown(text);
        if (redacted.equals(text)) {
            harmless.add(text);
        }
        return redacted;
    }

    private String redactUnknown(String text) {
        return json(text)
                .map(tree -> {
                    Value redacted =
                            new TreeRedaction(this)
                                    .redact(tree, ConfigLocation.root(DescribedLocation.UNKNOWN));
                    return redacted.equals(tree) ? text : Json.write(redacted);
                })
                .orElseGet(() -> SecretPatterns.redact(text, this));
    }

    /** A JSON object or list. Inside a text of JSON it is shorter by its quotes, so this ends. */
    private static Optional<Value> json(String text) {
        String stripped = text.strip();
        boolean object = stripped.startsWith("{") && stripped.endsWith("}");
        boolean list = stripped.startsWith("[") && stripped.endsWith("]");
        if ((!object && !list) || stripped.startsWith(HIDDEN.substring(0, HIDDEN.length() - 1))) {
            return Optional.empty();
        }
        try {
            return Optional.of(Json.read(stripped));
        } catch (JsonException notJson) {
            return Optional.empty();
        }
    }

    /** A value that is a secret as a whole. */
    public String redactValue(String text) {
        return SecretNames.isHarmlessValue(text) ? text : marker(text);
    }

    DescribedLocation described() {
        return described;
    }

    /** What stands for {@code secret}. */
    String marker(String secret) {
        return hash.map(each -> "[REDACTED:" + digits(each, secret) + "]").orElse(HIDDEN);
    }

    private static String digits(Mac hash, String secret) {
        try {
            byte[] bytes = ((Mac) hash.clone()).doFinal(secret.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(bytes, 0, HASH_BYTES);
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("the HmacSHA256 of the JDK can be copied", e);
        }
    }
}
