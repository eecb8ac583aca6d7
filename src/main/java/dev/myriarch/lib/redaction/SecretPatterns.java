package dev.myriarch.lib.redaction;

import static java.util.Objects.requireNonNull;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Predicate;

/** Secrets that show by their form, wherever they stand. The patterns run in linear time. */
final class SecretPatterns {
    private static final Pattern MARKER = Pattern.compile("\\[REDACTED(?::[0-9a-f]{8})?\\]");

    /** A replacement can expose the boundary of another secret, so the patterns run in rounds. */
    private static final int MAX_ROUNDS = 4;

    /**
     * @param hint a quick test that holds wherever the pattern matches
     * @param secret whether what the first group holds is one
     * @param secrecy of what the first group holds
     */
    private record Form(
            Predicate<String> hint,
            Pattern pattern,
            Predicate<String> secret,
            Function<String, Secrecy> secrecy) {
        static Form of(String hint, String pattern) {
            return of(hint, pattern, _ -> Secrecy.CERTAIN);
        }

        static Form of(String hint, String pattern, Function<String, Secrecy> secrecy) {
            return new Form(
                    text -> text.contains(hint), Pattern.compile(pattern), _ -> true, secrecy);
        }
    }

    /** Before the parts of addresses, because they are longer. */
    private static final List<Form> WHOLES =
            List.of(
                    Form.of(
                            "-----BEGIN",
                            "(?s)(-----BEGIN [A-Z0-9 ]+-----.*?(?:-----END [A-Z0-9 ]+-----|\\z))"),
                    Form.of("hooks.slack.com", "hooks\\.slack\\.com/services/([A-Za-z0-9/_-]+)"));

    private static final String VARIABLE = "${env:";

    /** A user name or a reference to one, and the colon after it. */
    private static final String USER = "(?:\\$\\{env:\\w+\\}|\\b[A-Za-z0-9_.%+-]+):";

    /** Before the pairs, because the names of pairs are user names here. */
    private static final List<Form> ADDRESSES =
            List.of(
                    Form.of(
                            "://",
                            "[A-Za-z][A-Za-z0-9+.-]*://([^\\s/?#\"'<>]+)@",
                            SecretPatterns::ofUserInfo),
                    // As Go drivers write it: root:secret@tcp(host:3306)/database.
                    Form.of("@", USER + "([^\\s/]\\S*?)@[a-z0-9]+\\("),
                    Form.of(
                            "@",
                            USER + "([^\\s\"'/@]+)@(?:/|[A-Za-z0-9.-]+:\\d{2,5}\\b)",
                            FoundSecret::ofFreeText),
                    // A collector logs endpoints and data sources without their scheme.
                    Form.of(
                            "@",
                            USER
                                    + "([^\\s\"'/@]+)@[A-Za-z][\\w-]*(?:/|\\.[A-Za-z][A-Za-z0-9.-]*[:/\\\\])",
                            FoundSecret::ofFreeText));

    private static final List<Form> TOKENS =
            List.of(
                    // A password as a bearer token, with characters that RFC 6750 does not allow.
                    new Form(
                            text -> text.contains("earer"),
                            Pattern.compile(
                                    "\\b[Bb]earer[ \\t]+([\\w.~+/-]+[!#$%*@^][\\w.~+/!#$%*@^={-]*)"),
                            token ->
                                    token.length() >= 8
                                            && !token.contains("${")
                                            && token.chars().anyMatch(Character::isDigit),
                            FoundSecret::ofFreeText),
                    new Form(
                            text -> hasInAnyCase(text, "BEARER"),
                            Pattern.compile("(?i)\\bbearer[ \\t]+([A-Za-z0-9._~+/-]{8,}=*)"),
                            token ->
                                    !token.equalsIgnoreCase("authentication")
                                            && !token.equalsIgnoreCase("authorization"),
                            FoundSecret::ofFreeText),
                    new Form(
                            text -> hasInAnyCase(text, "BASIC"),
                            Pattern.compile("(?i)\\bbasic[ \\t]+([A-Za-z0-9+/]{4,}={0,2})"),
                            SecretPatterns::isBasic,
                            _ -> Secrecy.CERTAIN),
                    Form.of("myr", "\\b(myr[aed]_[A-Za-z0-9_-]{8,}(?:\\.[A-Za-z0-9_-]+)*)"),
                    // Shorter than the formats of VendorTokens allow.
                    Form.of(
                            "eyJ",
                            "\\b(eyJ[A-Za-z0-9_-]{6,}\\.[A-Za-z0-9_-]{4,}\\.[A-Za-z0-9_-]*)"),
                    Form.of("xox", "\\b(xox[a-z]-[A-Za-z0-9-]{8,})"),
                    Form.of("xapp-", "\\b(xapp-[A-Za-z0-9-]{8,})"));

    private static final List<Form> VENDORS =
            VendorTokens.ALL.stream().map(SecretPatterns::vendor).toList();

    /** The statements of a mask have every prefix, so the hint also tests what follows it. */
    private static Form vendor(VendorTokens.Format format) {
        String start = format.start();
        Predicate<String> hasPrefix =
                java.util.regex.Pattern.compile(format.prefix() + "[\\w+/=.-]{16}").asPredicate();
        return new Form(
                text -> text.contains(start) && hasPrefix.test(text),
                Pattern.compile("\\b(" + format.pattern() + ")"),
                _ -> true,
                _ -> Secrecy.CERTAIN);
    }

    private SecretPatterns() {}

    /** Redacting the result changes nothing more. */
    static String redact(String text, SecretRedactor redactor) {
        String result = text;
        for (int round = 0; round < MAX_ROUNDS; round++) {
            String before = result;
            result = redactOnce(before, redactor);
            if (result.equals(before)) {
                break;
            }
        }
        return result;
    }

    private static String redactOnce(String text, SecretRedactor redactor) {
        String result = text;
        for (Form form : WHOLES) {
            result = replace(form, result, redactor);
        }
        result = betweenMarkers(result, part -> AddressParts.redact(part, redactor));
        for (Form form : ADDRESSES) {
            result = replace(form, result, redactor);
        }
        result = betweenMarkers(result, part -> CommandLineScanner.redact(part, redactor));
        result = betweenMarkers(result, part -> SecretPairs.redact(part, redactor));
        for (Form form : VENDORS) {
            result = replace(form, result, redactor);
        }
        for (Form form : TOKENS) {
            result = replace(form, result, redactor);
        }
        return result;
    }

    private static String replace(Form form, String text, SecretRedactor redactor) {
        return form.hint().test(text)
                ? betweenMarkers(text, part -> replacePart(form, part, redactor))
                : text;
    }

    private static boolean hasInAnyCase(String text, String upperCase) {
        return text.toUpperCase(Locale.ROOT).contains(upperCase);
    }

    private static String replacePart(Form form, String text, SecretRedactor redactor) {
        Matcher matcher = form.pattern().matcher(text);
        if (!matcher.find()) {
            return text;
        }
        StringBuilder out = new StringBuilder(text.length());
        int copied = 0;
        do {
            String secret = requireNonNull(matcher.group(1));
            // In ${env:LOGIN}@host, the colon does not separate a user from a password.
            int reference = matcher.start(1) - VARIABLE.length();
            String whole = text.startsWith(VARIABLE, reference) ? VARIABLE + secret : secret;
            boolean isMailAddress = text.startsWith("mailto:", matcher.start());
            // As in jdbc:oracle:thin:@host.
            boolean isDriver = text.startsWith("jdbc:", matcher.start()) && secret.endsWith(":");
            boolean shows =
                    isMailAddress
                            || isDriver
                            || SecretNames.isHarmlessValue(whole)
                            || !form.secret().test(secret);
            out.append(text, copied, matcher.start(1));
            Secrecy secrecy = form.secrecy().apply(secret).atMost(FoundSecret.limitOfForm(secret));
            out.append(shows ? secret : redactor.hide(secret, secrecy));
            copied = matcher.end(1);
        } while (matcher.find());
        return out.append(text, copied, text.length()).toString();
    }

    /** A step of the redaction. */
    @FunctionalInterface
    private interface Step {
        String apply(String part);
    }

    /** What is redacted already is left alone, and is no part of anything else. */
    private static String betweenMarkers(String text, Step step) {
        if (!text.contains("[REDACTED")) {
            return step.apply(text);
        }
        Matcher markers = MARKER.matcher(text);
        StringBuilder out = new StringBuilder(text.length());
        int from = 0;
        while (markers.find()) {
            out.append(step.apply(text.substring(from, markers.start()))).append(markers.group());
            from = markers.end();
        }
        return out.append(step.apply(text.substring(from))).toString();
    }

    /** Without a password it is a user name, or a key as in the address of a Sentry project. */
    private static Secrecy ofUserInfo(String userInfo) {
        if (References.withDefaults(userInfo).contains(":")) {
            return Secrecy.CERTAIN;
        }
        return KnownSecrets.isDistinctive(userInfo) ? Secrecy.POSSIBLE : Secrecy.PRIVATE;
    }

    /** RFC 7617: a user and a password. */
    private static boolean isBasic(String text) {
        try {
            byte[] decoded = Base64.getDecoder().decode(text);
            return new String(decoded, StandardCharsets.ISO_8859_1).indexOf(':') >= 0;
        } catch (IllegalArgumentException noBase64) {
            return false;
        }
    }
}
