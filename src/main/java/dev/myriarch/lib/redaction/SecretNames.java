package dev.myriarch.lib.redaction;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Recognizes keys that name a secret. */
final class SecretNames {
    private static final String SEPARATORS = "-_. ";

    private static final List<String> PARTS =
            List.of(
                    "token",
                    "password",
                    "passwd",
                    "passphrase",
                    "secret",
                    "authorization",
                    "apikey",
                    "accesskey",
                    "privatekey",
                    "sharedkey",
                    "accountkey",
                    "licensekey",
                    "instrumentationkey",
                    "encryptionkey",
                    "signingkey",
                    "sessionkey",
                    "masterkey",
                    "ingestkey",
                    "privkey",
                    "honeycombteam",
                    "ownerauth",
                    "passcode",
                    "connectionstring",
                    "communitystring",
                    "credential",
                    "cookie",
                    "sasl",
                    "keypem",
                    "keyfilecontent");

    private static final Set<String> WHOLE =
            Set.of("pwd", "pass", "pat", "bearer", "jwt", "hmac", "userinfo");

    private static final List<String> ENDS = List.of("pwd", "community");

    /** Abbreviations that count only as the last word: {@code db_pass}, but not {@code bypass}. */
    private static final List<String> LAST_WORDS = List.of("pass", "pw");

    /** Names in which a pass is a run over the data, or a directive of nginx. */
    private static final List<String> OTHER_PASSES =
            List.of(
                    "firstpass",
                    "secondpass",
                    "singlepass",
                    "multipass",
                    "onepass",
                    "twopass",
                    "checkpass",
                    "cgipass",
                    "uwsgipass",
                    "grpcpass");

    /** Lists of secrets. */
    private static final List<String> PLURALS = List.of("tokens", "passwords", "apikeys");

    /** Words before "key" that make it a lookup key, as in "cache_key", and not a secret. */
    private static final List<String> HARMLESS_KEYS =
            List.of(
                    "attribute",
                    "body",
                    "bucket",
                    "cache",
                    "column",
                    "context",
                    "dedup",
                    "event",
                    "field",
                    "foreign",
                    "group",
                    "grouping",
                    "idempotency",
                    "index",
                    "join",
                    "label",
                    "level",
                    "lookup",
                    "map",
                    "message",
                    "metadata",
                    "name",
                    "object",
                    "ordering",
                    "partition",
                    "primary",
                    "public",
                    "regex",
                    "registry",
                    "resource",
                    "routing",
                    "row",
                    "severity",
                    "sort",
                    "source",
                    "tag",
                    "target",
                    "timestamp",
                    "topic",
                    "type",
                    "value");

    /** Words that turn the name of a secret into the name of a place, a kind or a figure. */
    private static final List<String> HARMLESS_ENDS =
            List.of(
                    "file",
                    "path",
                    "name",
                    "url",
                    "endpoint",
                    "mechanism",
                    "scheme",
                    "type",
                    "source",
                    "enabled",
                    "ttl",
                    "timeout",
                    "interval",
                    "size",
                    "length",
                    "count",
                    "limit",
                    "maxtokens");

    /** What stands beside a secret, in the mapping that is named after it. */
    private static final Set<String> HARMLESS_FIELDS =
            Set.of(
                    "user",
                    "username",
                    "name",
                    "namespace",
                    "clientid",
                    "mechanism",
                    "scheme",
                    "type",
                    "enabled",
                    "header",
                    "realm",
                    "region",
                    "version",
                    "ttl",
                    "timeout",
                    "interval");

    private static final List<String> HARMLESS_FIELD_ENDS =
            List.of("file", "path", "filename", "url", "endpoint");

    /** In texts a name has to end so, because the words of a sentence are names as well. */
    private static final List<String> ENDS_IN_TEXT =
            List.of(
                    "token",
                    "password",
                    "passwd",
                    "passphrase",
                    "secret",
                    "authorization",
                    "apikey",
                    "accesskey",
                    "secretkey",
                    "privatekey",
                    "sharedkey",
                    "accountkey",
                    "licensekey",
                    "instrumentationkey",
                    "accesssignature",
                    "credential",
                    "credentials",
                    "cookie",
                    "honeycombteam",
                    "pwd");

    /** Names that are too common elsewhere, but mean a secret where a value is assigned. */
    private static final Set<String> ASSIGNED = Set.of("community", "snmpcommunity", "pass");

    /** Parameters of a URL. */
    private static final Set<String> PARAMETERS = Set.of("key", "sig", "signature", "auth");

    private static final Set<String> HARMLESS_VALUES = Set.of("null", "~", "true", "false");

    private static final HarmlessTexts NOT_CERTAIN = new HarmlessTexts();

    private SecretNames() {}

    /**
     * Whether the value of an attribute is a secret by its name. Case, dashes, underscores, dots
     * and blanks do not matter. Fleets select by attributes, and a name that only ends with the
     * word key may be that of a site as well, so there the value has to look like a key.
     */
    static boolean isSecretAttribute(String name, String value) {
        return isCertainInText(name) || isDrawnKey(name, value);
    }

    private static boolean isDrawnKey(String name, String value) {
        return isKey(name) && RandomText.isRandom(value);
    }

    /** Whether {@code key} ends with the word key: {@code ingest_key}, {@code ingestKey}. */
    static boolean isKey(String key) {
        return endsWithWord(key, "key");
    }

    private static boolean endsWithWord(String key, String word) {
        int start = key.length() - word.length();
        if (start < 0 || !key.regionMatches(true, start, word, 0, word.length())) {
            return false;
        }
        return start == 0
                || SEPARATORS.indexOf(key.charAt(start - 1)) >= 0
                || (Character.isUpperCase(key.charAt(start))
                        && !Character.isUpperCase(key.charAt(start - 1)));
    }

    /** {@code smtp_pass}, {@code rootPw}; the words alone are too common in texts. */
    private static boolean abbreviatesPassword(String key) {
        for (String word : LAST_WORDS) {
            if (key.length() > word.length() && endsWithWord(key, word)) {
                return OTHER_PASSES.stream().noneMatch(normal(key)::endsWith);
            }
        }
        return false;
    }

    /**
     * Whether the name ends with what it holds, like {@code client_secret}. Others that {@link
     * #isCertain} matches may only concern a secret, like {@code secret_namespace}.
     */
    static boolean isConclusive(String key, boolean nested) {
        String name = normal(key);
        return (nested ? PLURALS : PARTS).stream().anyMatch(name::endsWith)
                || (!nested
                        && (ENDS.stream().anyMatch(name::endsWith)
                                || isCertainInText(key)
                                || WHOLE.contains(name)));
    }

    /**
     * Whether a name that {@link #isKey} matches means a lookup key, such as a cache key, and not a
     * secret.
     */
    static boolean isHarmlessKey(String key) {
        String name = normal(key);
        return name.endsWith("key")
                && HARMLESS_KEYS.stream().anyMatch(each -> name.endsWith(each + "key"));
    }

    /** The password of a module, or a mapping that says how somebody signs in. */
    static boolean isAuth(String key) {
        return normal(key).equals("auth");
    }

    /** Whether a secret stands below {@code key}, whatever else is known of it. */
    static boolean isCertain(String key) {
        if (NOT_CERTAIN.contain(key)) {
            return false;
        }
        boolean certain = namesSecret(normal(key)) || abbreviatesPassword(key);
        if (!certain) {
            NOT_CERTAIN.add(key);
        }
        return certain;
    }

    private static boolean namesSecret(String name) {
        if (HARMLESS_ENDS.stream().anyMatch(name::endsWith)) {
            return false;
        }
        return PARTS.stream().anyMatch(name::contains)
                || ENDS.stream().anyMatch(name::endsWith)
                || WHOLE.contains(name);
    }

    /** True for a field that is no secret even where the mapping around it is named after one. */
    static boolean isHarmlessField(String key) {
        String name = normal(key);
        return HARMLESS_FIELDS.contains(name)
                || HARMLESS_FIELD_ENDS.stream().anyMatch(name::endsWith);
    }

    private static boolean isCertainInText(String key) {
        String name = normal(key);
        return ENDS_IN_TEXT.stream().anyMatch(name::endsWith) || abbreviatesPassword(key);
    }

    /** Whether the name before a colon in a text for people is that of a secret. */
    static boolean isSecretInText(String key) {
        return isCertainInText(key)
                // A file may be called server.key.
                || (isKey(key)
                        && key.length() > "key".length()
                        && key.charAt(key.length() - "key".length() - 1) != '.'
                        && !isHarmlessKey(key));
    }

    /** Like {@link #isSecretInText}, for the name before an equals sign. */
    static boolean isSecretAssigned(String key, boolean urlParameter) {
        String name = normal(key);
        return isSecretInText(key)
                // OTEL_EXPORTER_OTLP_HEADERS
                || name.endsWith("otlpheaders")
                || ASSIGNED.contains(name)
                || (urlParameter && PARAMETERS.contains(name));
    }

    static String normal(String key) {
        StringBuilder name = new StringBuilder(key.length());
        String lower = key.toLowerCase(Locale.ROOT);
        for (int i = 0; i < lower.length(); i++) {
            if (SEPARATORS.indexOf(lower.charAt(i)) < 0) {
                name.append(lower.charAt(i));
            }
        }
        return name.toString();
    }

    /**
     * True for values that are no secret themselves: nothing, references to variables that the
     * collector resolves and whose defaults are harmless, with the scheme of an authorization or
     * without, or what is redacted already.
     */
    static boolean isHarmlessValue(String value) {
        if (!value.contains("${")) {
            return isHarmlessLiteral(value);
        }
        String rest = References.withDefaults(value).replace(References.UNRESOLVED, "").strip();
        String first = rest.split(" ", 2)[0];
        return isHarmlessLiteral(
                HarmlessValues.isScheme(first) ? rest.substring(first.length()).strip() : rest);
    }

    private static boolean isHarmlessLiteral(String value) {
        return (value.startsWith("[REDACTED") && value.indexOf(']') == value.length() - 1)
                || HARMLESS_VALUES.contains(value)
                || value.chars().allMatch(character -> character == '*');
    }
}
