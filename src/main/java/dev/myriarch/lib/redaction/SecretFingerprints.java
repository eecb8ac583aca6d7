package dev.myriarch.lib.redaction;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.myriarch.lib.base.HmacSha256;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Removes secrets from texts by their keyed hashes, so it also removes a secret whose value is no
 * longer known. The marker has no digits, because the database holds the key of those. Immutable.
 */
public final class SecretFingerprints {
    public static final SecretFingerprints NONE = new SecretFingerprints(new byte[1], List.of());

    private static final int WINDOW = TextIndex.MIN_LENGTH;
    private static final int FILTER_MASK = (1 << 18) - 1;

    /** Around a line of a PEM block, a value in JSON, or the token after "Bearer". */
    private static final Pattern SEPARATORS = Pattern.compile("(?:\\\\n|[\\s\"',])++");

    /** Shorter words before the last one are usually names, such as the keys in JSON. */
    private static final int MIN_WORD = 20;

    private static final int MAX_FORMS = 200;

    private final byte[] key;
    private final Map<Integer, List<Fingerprint>> byStart = new HashMap<>();
    private final BitSet starts = new BitSet();
    private final long checksum;

    /**
     * Identifies one spelling of a secret. Store it only encrypted: the first two hashes have no
     * key.
     *
     * @param start hash of the first characters
     * @param middle hash of the characters in the middle; all PEM blocks start alike
     * @param digest keyed hash of the whole text
     */
    public record Fingerprint(int start, int middle, int length, long digest) {}

    public SecretFingerprints(byte[] key, Collection<Fingerprint> fingerprints) {
        this.key = key.clone();
        this.checksum = fingerprints.stream().mapToLong(Fingerprint::digest).distinct().sum();
        for (Fingerprint each : new LinkedHashSet<>(fingerprints)) {
            byStart.computeIfAbsent(each.start(), _ -> new ArrayList<>()).add(each);
            starts.set(each.start() & FILTER_MASK);
        }
    }

    /** False for a value that is so short or ordinary that other texts contain it by chance. */
    public static boolean canRemove(String secret) {
        return KnownSecrets.isDistinctive(secret.substring(0, Math.min(secret.length(), 256)));
    }

    /** Of the secret, its last word, their encodings, and its other long words. */
    public static List<Fingerprint> of(byte[] key, String secret) {
        List<String> words = SEPARATORS.splitAsStream(secret).toList();
        Set<String> forms = new LinkedHashSet<>();
        for (String text : List.of(secret, words.isEmpty() ? secret : words.getLast())) {
            if (canRemove(text) && !text.endsWith("-----")) {
                forms.add(text);
                forms.addAll(SecretEncodings.of(text));
            }
        }
        forms.add(secret);
        words.stream().filter(word -> word.length() >= MIN_WORD).forEach(forms::add);
        return forms.stream()
                .filter(SecretFingerprints::canRemove)
                .limit(MAX_FORMS)
                .map(form ->
                        new Fingerprint(
                                hash(form, 0),
                                hash(form, middle(form.length())),
                                form.length(),
                                digest(key, form)))
                .toList();
    }

    /** Equal in every process that has the same fingerprints, in any order. */
    long checksum() {
        return checksum;
    }

    public boolean isEmpty() {
        return byStart.isEmpty();
    }

    /** With {@code [REDACTED]} in place of each secret; the same instance if there is none. */
    public String removeFrom(String text) {
        if (isEmpty()) {
            return text;
        }
        StringBuilder out = new StringBuilder(0);
        int copied = 0;
        for (int at = 0; at + WINDOW <= text.length(); at++) {
            int length = lengthAt(text, at);
            if (length > 0 && at >= copied) {
                out.append(text, copied, at).append(SecretRedactor.HIDDEN);
            }
            // Secrets that overlap become one marker.
            copied = length > 0 ? Math.max(copied, at + length) : copied;
        }
        return copied == 0 ? text : out.append(text, copied, text.length()).toString();
    }

    private int lengthAt(String text, int at) {
        int start = hash(text, at);
        if (!starts.get(start & FILTER_MASK)) {
            return 0;
        }
        int longest = 0;
        for (Fingerprint each : byStart.getOrDefault(start, List.of())) {
            int length = each.length();
            if (length > longest
                    && at + length <= text.length()
                    && hash(text, at + middle(length)) == each.middle()
                    && digest(key, text.substring(at, at + length)) == each.digest()) {
                longest = length;
            }
        }
        return longest;
    }

    private static int middle(int length) {
        return (length - WINDOW) / 2;
    }

    private static int hash(String text, int at) {
        int hash = 0;
        for (int index = at; index < at + WINDOW; index++) {
            hash = 31 * hash + text.charAt(index);
        }
        return hash ^ (hash >>> 15);
    }

    private static long digest(byte[] key, String text) {
        return ByteBuffer.wrap(HmacSha256.withKey(key).doFinal(text.getBytes(UTF_8))).getLong();
    }
}
