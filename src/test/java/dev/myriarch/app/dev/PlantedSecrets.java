package dev.myriarch.app.dev;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Made-up secrets by name. No pattern recognizes one by its form. Confined to one thread. */
final class PlantedSecrets {
    private static final Pattern PLACE = Pattern.compile("<([a-z0-9-]++)>");
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]{16,}");
    private static final String CONSONANTS = "bcdfghjklmnpqrstvwxz";
    private static final String SIGNS = "-_.!+=~;";
    private static final int WORD = 7;

    private final Random random;
    private final Map<String, String> secrets = new LinkedHashMap<>();

    PlantedSecrets(Random random) {
        this.random = random;
    }

    /** With a secret in place of each {@code <name>}; the same name gets the same secret. */
    String plant(String text) {
        return PLACE.matcher(text)
                .replaceAll(place -> Matcher.quoteReplacement(get(place.group(1))));
    }

    String get(String name) {
        return secrets.computeIfAbsent(
                name,
                _ ->
                        word()
                                + SIGNS.charAt(random.nextInt(SIGNS.length()))
                                + word()
                                + random.nextInt(100));
    }

    private String word() {
        StringBuilder word = new StringBuilder();
        random.ints(WORD, 0, CONSONANTS.length()).forEach(at -> word.append(CONSONANTS.charAt(at)));
        return word.toString();
    }

    /** As a backend might quote them: as they are, URL-encoded, and as basic credentials. */
    String quote(List<String> names) {
        List<String> quotes = new ArrayList<>();
        for (String name : names) {
            String secret = get(name);
            String login = "u".repeat(1 + random.nextInt(3)) + ":" + secret;
            quotes.add(secret);
            quotes.add(URLEncoder.encode(secret, UTF_8));
            quotes.add(Base64.getEncoder().encodeToString(login.getBytes(UTF_8)));
        }
        return String.join(" ", quotes);
    }

    /** The names of the secrets of which either word is in the text, or in base64 within it. */
    List<String> foundIn(String text) {
        String searched = withDecoded(text);
        return secrets.entrySet().stream()
                .filter(secret ->
                        searched.contains(secret.getValue().substring(0, WORD))
                                || searched.contains(
                                        secret.getValue().substring(WORD + 1, 2 * WORD + 1)))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Also what base64 within base64 holds, as in a signed report. */
    static String withDecoded(String text) {
        StringBuilder all = new StringBuilder(text);
        BASE64.matcher(text)
                .results()
                .map(run -> run.group().substring(0, run.group().length() / 4 * 4))
                .forEach(run ->
                        all.append('\n')
                                .append(
                                        withDecoded(
                                                new String(
                                                        Base64.getDecoder().decode(run), UTF_8))));
        return all.toString();
    }
}
