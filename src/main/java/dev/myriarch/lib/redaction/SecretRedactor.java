package dev.myriarch.lib.redaction;

import dev.myriarch.lib.base.HmacSha256;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonException;
import dev.myriarch.lib.yaml.CanonicalYaml;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.crypto.Mac;

/**
 * The detector of secrets. It recognizes them by the name of their setting, by their form, and as
 * copies of a {@linkplain KnownSecrets known} value. A secret becomes {@code [REDACTED:<8 hex
 * digits>]}; the digits are a keyed hash, so equal secrets compare equal and nobody without the key
 * can try candidates. {@code [REDACTED]}, which collectors write themselves, stays. Thread-safe.
 */
public final class SecretRedactor {
    /** What stands for a secret without its hash. */
    static final String HIDDEN = "[REDACTED]";

    private static final int HASH_BYTES = 4;
    private static final int MIN_KEY_BYTES = 16;

    /** Secrets of one configuration whose copies in it are removed. */
    private static final int MAX_COPIED = 256;

    /** Longer texts are hidden as a whole. */
    private static final int MAX_CHARACTERS = 16 << 20;

    /** A reference with a default: what precedes the default, and the default. */
    private static final Pattern WITH_DEFAULT =
            Pattern.compile("((?:(?:Bearer|Basic) )?\\$\\{(?:env:)?\\w++:-)([^{}]++)}");

    private static final Pattern KEYED_MARKER = Pattern.compile("\\[REDACTED:[0-9a-f]{8}]");

    private static final SecretRedactor WITHOUT_HASHES = withoutHashes(DescribedLocation.UNKNOWN);

    /** Ready to take a secret; never used itself, because a copy is cheaper than a new one. */
    private final Optional<Mac> hash;

    private final Rules rules;
    private final Secrecy threshold;
    private final Supplier<KnownSecrets> known;
    private final Consumer<FoundSecret> observer;

    /** What redactors that derive from one another share. The caches hold no finding. */
    private record Rules(
            DescribedLocation described,
            HarmlessTexts harmless,
            HarmlessTrees harmlessTrees,
            CommonSections sections,
            Supplier<SecretFingerprints> hostSecrets) {}

    private SecretRedactor(Optional<Mac> hash, DescribedLocation described) {
        this(
                hash,
                new Rules(
                        described,
                        new HarmlessTexts(),
                        new HarmlessTrees(),
                        new CommonSections(),
                        () -> SecretFingerprints.NONE),
                Secrecy.PRIVATE,
                () -> KnownSecrets.NONE,
                _ -> {});
    }

    private SecretRedactor(
            Optional<Mac> hash,
            Rules rules,
            Secrecy threshold,
            Supplier<KnownSecrets> known,
            Consumer<FoundSecret> observer) {
        this.hash = hash;
        this.rules = rules;
        this.threshold = threshold;
        this.known = known;
        this.observer = observer;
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
        return new SecretRedactor(Optional.empty(), rules, threshold, known, observer);
    }

    /** Where nothing is compared: each secret becomes {@code [REDACTED]}. */
    public static SecretRedactor withoutHashes() {
        return WITHOUT_HASHES;
    }

    /** The same with what is known of the settings of collectors. */
    public static SecretRedactor withoutHashes(DescribedLocation described) {
        return new SecretRedactor(Optional.empty(), described);
    }

    /** With {@code [REDACTED]} in place of each marker, for texts that have been compared. */
    public static String withoutDigits(String text) {
        return KEYED_MARKER.matcher(text).replaceAll(HIDDEN);
    }

    /** Also removes these values from messages and data. */
    public SecretRedactor knowing(Supplier<KnownSecrets> secrets) {
        return new SecretRedactor(hash, rules, threshold, secrets, observer);
    }

    /** Leaves what is less likely a secret than {@code lowest}. */
    public SecretRedactor from(Secrecy lowest) {
        Rules own =
                new Rules(
                        rules.described(),
                        rules.harmless(),
                        new HarmlessTrees(),
                        new CommonSections(),
                        rules.hostSecrets());
        return new SecretRedactor(hash, own, lowest, known, observer);
    }

    /**
     * Also removes host secrets from reported configurations, messages and attributes. That happens
     * first, so that no marker has a hash of one.
     */
    public SecretRedactor removing(Supplier<SecretFingerprints> hostSecrets) {
        Rules own =
                new Rules(
                        rules.described(),
                        rules.harmless(),
                        rules.harmlessTrees(),
                        new CommonSections(),
                        hostSecrets);
        return new SecretRedactor(hash, own, threshold, known, observer);
    }

    /**
     * Changes with the known values and the host secrets, so it tells whether an earlier result is
     * current. Read it before redacting. Never show it: it would confirm a guess.
     */
    public long secretsChecksum() {
        return known.get().checksum() + rules.hostSecrets().get().checksum();
    }

    /** Reports each secret that it replaces. As thread-safe as {@code listener}. */
    public SecretRedactor reportingTo(Consumer<FoundSecret> listener) {
        return new SecretRedactor(hash, rules, threshold, known, observer.andThen(listener));
    }

    /** The location of a whole configuration. */
    public ConfigLocation root() {
        return ConfigLocation.root(rules.described());
    }

    /** The secrets in {@code value} when it stands at {@code location}. */
    public List<FoundSecret> find(Value value, ConfigLocation location) {
        List<FoundSecret> found = new ArrayList<>();
        Value _ = reportingTo(found::add).redactAt(value, location);
        return found;
    }

    /** Whether {@link #find} finds anything in a configuration. Fast for a repeated one without. */
    public boolean hasSecrets(Value config) {
        if (rules.harmlessTrees().contain(config)) {
            return false;
        }
        boolean hasSecrets = !find(config, root()).isEmpty();
        if (!hasSecrets) {
            rules.harmlessTrees().add(config);
        }
        return hasSecrets;
    }

    /** The secrets of a configuration whose copies are removed. */
    public KnownSecrets secretsIn(Value config) {
        return KnownSecrets.of(find(config, root()), keys(config));
    }

    /** Lists refer to keys such as component IDs. */
    private static Stream<String> keys(Value value) {
        return Stream.concat(
                value.entriesOrEmpty().keySet().stream(),
                Stream.concat(
                                value.entriesOrEmpty().values().stream(),
                                value.elementsOrEmpty().stream())
                        .flatMap(SecretRedactor::keys));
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
     * Like {@link #redactConfig}, but with its {@linkplain MaskingRules masking rules} readable.
     * Only for diffs of rendered configurations: reports are stored redacted, so a comparison with
     * one would show drift.
     */
    public String redactForReview(String text) {
        Optional<Value.Mapping> parsed =
                text.length() > MAX_CHARACTERS ? Optional.empty() : ConfigText.parse(text);
        if (parsed.isEmpty()) {
            return redactConfig(text);
        }
        Value config = withoutHostSecrets(parsed.get());
        List<FoundSecret> found = new ArrayList<>();
        Value redacted = reportingTo(found::add).redactAt(config, root());
        Value shown = withoutCopies(new MaskingRules(this).restore(config, redacted), found);
        return new String(CanonicalYaml.write(shown), StandardCharsets.UTF_8);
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
        List<FoundSecret> found = new ArrayList<>();
        SecretRedactor finder = reportingTo(found::add);
        // In the tree, because a marker in the text would be read as a list.
        UnaryOperator<Value> redact = config -> finder.redactAt(withoutHostSecrets(config), root());
        Optional<Value> tree =
                rules.sections()
                        .read(text, rules.hostSecrets().get().checksum(), redact)
                        .or(() -> ConfigText.parse(text).map(redact))
                        .map(redacted -> withoutCopies(redacted, found));
        if (tree.isPresent()) {
            return new Redacted(
                    new String(CanonicalYaml.write(tree.get()), StandardCharsets.UTF_8), tree);
        }
        String lines = new LineRedaction(finder).redact(rules.hostSecrets().get().removeFrom(text));
        return new Redacted(copies(found, Stream.of()).removeFrom(lines, this::marker), tree);
    }

    /**
     * A collector configuration as a tree, also without copies of its secrets in other settings.
     * The result depends on the configuration alone, so that replicas agree on it at any time.
     */
    public Value redactTree(Value config) {
        List<FoundSecret> found = new ArrayList<>();
        return withoutCopies(reportingTo(found::add).redactAt(config, root()), found);
    }

    private Value withoutHostSecrets(Value value) {
        return switch (value) {
            case Value.Text(String text) -> withoutHostSecrets(value, text);
            case Value.Int(var number) -> withoutHostSecrets(value, number.toString());
            case Value.Sequence(List<Value> elements) ->
                    new Value.Sequence(elements.stream().map(this::withoutHostSecrets).toList());
            case Value.Mapping(Map<String, Value> entries) -> {
                Map<String, Value> cleaned = LinkedHashMap.newLinkedHashMap(entries.size());
                entries.forEach((key, entry) ->
                        cleaned.put(
                                rules.hostSecrets().get().removeFrom(key),
                                withoutHostSecrets(entry)));
                yield new Value.Mapping(cleaned);
            }
            case Value.Decimal _, Value.Bool _, Value.Null _ -> value;
        };
    }

    private Value withoutHostSecrets(Value scalar, String text) {
        String cleaned = rules.hostSecrets().get().removeFrom(text);
        return cleaned.equals(text) ? scalar : Value.of(cleaned);
    }

    private Value withoutCopies(Value redacted, List<FoundSecret> found) {
        return found.isEmpty()
                ? redacted
                : copies(found, keys(redacted)).removeFrom(redacted, this::marker);
    }

    private static KnownSecrets copies(List<FoundSecret> found, Stream<String> names) {
        return KnownSecrets.of(
                found.stream()
                        .filter(FoundSecret::isConfirmed)
                        .distinct()
                        .limit(MAX_COPIED)
                        .toList(),
                names);
    }

    /** A part of a configuration, by the names of its settings and by form. */
    public Value redactAt(Value value, ConfigLocation location) {
        return new TreeRedaction(this).redact(value, location);
    }

    /**
     * A value by the name that its author gave it, such as a parameter or a column, and by form.
     */
    public Value redactNamed(String name, Value value) {
        ConfigLocation root = ConfigLocation.root(DescribedLocation.UNKNOWN);
        boolean nested = value instanceof Value.Mapping || value instanceof Value.Sequence;
        ConfigLocation byKey = SecretNames.isKey(name) ? ConfigLocation.IF_GENERATED : root;
        return redactAt(
                value,
                SecretNames.isCertain(name) || nested
                        ? root.below(name, nested, Optional.empty())
                        : byKey);
    }

    /**
     * An attribute or a label, by name and form. Known values stay: fleets select by attributes, so
     * the result must not change with the repository.
     */
    public String redactAttribute(String name, String reported) {
        String value = rules.hostSecrets().get().removeFrom(reported);
        if (!SecretNames.isSecretAttribute(name, value)) {
            return redactForms(value);
        }
        boolean isCertain = SecretNames.isConclusive(name, false);
        return redactScalar(
                value, ConfigLocation.secret(isCertain ? Secrecy.CERTAIN : Secrecy.POSSIBLE));
    }

    /** The same for a label, which searches and executors need if it is a lookup key. */
    public String redactLabel(String name, String value) {
        return SecretNames.isHarmlessKey(name) ? redactForms(value) : redactAttribute(name, value);
    }

    /** Telemetry such as a log record, in which every key is the name of an attribute. */
    public Value redactData(String name, Value data) {
        return switch (data) {
            case Value.Text(String text) -> Value.of(redactAttribute(name, removeKnown(text)));
            case Value.Sequence(List<Value> elements) ->
                    new Value.Sequence(
                            elements.stream().map(each -> redactData(name, each)).toList());
            case Value.Mapping(Map<String, Value> entries) -> {
                Map<String, Value> redacted = new LinkedHashMap<>();
                entries.forEach((key, entry) -> redacted.put(key, redactData(key, entry)));
                yield new Value.Mapping(redacted);
            }
            case Value.Int(var number) when SecretNames.isSecretAttribute(name, "") ->
                    Value.of(marker(number.toString()));
            case Value.Int _, Value.Decimal _, Value.Bool _, Value.Null _ -> data;
        };
    }

    /**
     * A message for people, such as an error, or a value: known secrets, URL user information and
     * parameters, PEM blocks, tokens, options of commands, and what is named where it stands, such
     * as {@code password=…}. A text that is JSON is redacted as the tree that it is.
     */
    public String redactMessage(String text) {
        return text.length() > MAX_CHARACTERS ? HIDDEN : redactForms(removeKnown(text));
    }

    /** Removes only the known values. */
    public String removeKnown(String text) {
        return known.get().removeFrom(rules.hostSecrets().get().removeFrom(text), this::marker);
    }

    String redactForms(String text) {
        if (text.length() > MAX_CHARACTERS) {
            return HIDDEN;
        }
        if (rules.harmless().contain(text)) {
            return text;
        }
        String redacted = redactUnknown(text);
        if (threshold == Secrecy.PRIVATE && redacted.equals(text)) {
            rules.harmless().add(text);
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
        return redactScalar(text, ConfigLocation.secret(Secrecy.CERTAIN));
    }

    String redactScalar(String text, ConfigLocation location) {
        // Also where the whole is a secret: a connection string has a password of its own.
        String byForm =
                redactForms(location.isDataSource() ? DataSourceNames.redact(text, this) : text);
        if (!location.isSecret(text)) {
            return byForm;
        }
        if (SecretNames.isHarmlessValue(text)) {
            return text;
        }
        String hidden = hide(text, location.secrecy());
        Matcher reference = WITH_DEFAULT.matcher(text);
        if (hidden.equals(text)) {
            return byForm;
        }
        return reference.matches() ? reference.group(1) + marker(reference.group(2)) + "}" : hidden;
    }

    /** For what follows a name or an option in free text. */
    String hide(String text) {
        return hide(text, FoundSecret.ofFreeText(text));
    }

    String hideUnlessHarmless(String text) {
        return SecretNames.isHarmlessValue(text) ? text : hide(text);
    }

    /** The marker of {@code text}; below the threshold, the text itself. */
    String hide(String text, Secrecy suggested) {
        FoundSecret found = FoundSecret.of(text, suggested);
        if (!found.secrecy().isAtLeast(threshold)) {
            return text;
        }
        observer.accept(found);
        return marker(text);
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
