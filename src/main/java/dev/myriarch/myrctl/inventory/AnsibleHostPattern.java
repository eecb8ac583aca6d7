package dev.myriarch.myrctl.inventory;

import dev.myriarch.fleet.blueprint.Quote;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Expands a host as Ansible inventories write it: {@code web[01:20].example.com:2222}. */
final class AnsibleHostPattern {
    private static final int MAX_LENGTH = 300;
    private static final Pattern RANGE =
            Pattern.compile("\\[(\\d{0,9}|[a-zA-Z]):(\\d{1,9}|[a-zA-Z])(?::([1-9]\\d{0,8}))?]");
    private static final Pattern IPV6_WITH_PORT =
            Pattern.compile("\\[([0-9a-fA-F]*:[0-9a-fA-F]*:[0-9a-fA-F:]*)]:\\d+");
    private static final Pattern NAME =
            Pattern.compile(
                    "[^\\s\\p{Z}\\p{C}\\[\\],;=:]+|[0-9a-fA-F]*:[0-9a-fA-F]*:[0-9a-fA-F:.]*");
    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";

    private AnsibleHostPattern() {}

    /** The host names, without the SSH port. */
    static List<String> expand(String pattern, int line) {
        if (pattern.length() > MAX_LENGTH) {
            throw notAHost(pattern, line);
        }
        Matcher ipv6 = IPV6_WITH_PORT.matcher(pattern);
        if (ipv6.matches() && !RANGE.matcher(pattern).lookingAt()) {
            return List.of(ipv6.group(1));
        }
        List<String> names = new ArrayList<>();
        expand(pattern, line, names);
        return List.copyOf(names);
    }

    private static void expand(String pattern, int line, List<String> names) {
        Matcher range = RANGE.matcher(pattern);
        if (!range.find()) {
            names.add(withoutPort(pattern, line));
            if (names.size() > HostFile.MAX_HOSTS) {
                throw HostFile.tooManyHosts(line);
            }
            return;
        }
        String first = range.group(1).isEmpty() ? "0" : range.group(1);
        String last = range.group(2);
        boolean letters = Character.isLetter(first.charAt(0));
        if (letters != Character.isLetter(last.charAt(0)) || number(first) > number(last)) {
            throw new HostFileException(
                    line,
                    "the range %s is invalid; write it as [1:20], [01:20] or [a:f]"
                            .formatted(range.group()));
        }
        int step = range.group(3) == null ? 1 : Integer.parseInt(range.group(3));
        for (int value = number(first); value <= number(last); value += step) {
            String digits = Integer.toString(value);
            String padding =
                    first.startsWith("0")
                            ? "0".repeat(Math.max(0, first.length() - digits.length()))
                            : "";
            String part = letters ? LETTERS.substring(value, value + 1) : padding + digits;
            expand(
                    pattern.substring(0, range.start()) + part + pattern.substring(range.end()),
                    line,
                    names);
        }
    }

    private static int number(String bound) {
        return Character.isLetter(bound.charAt(0))
                ? LETTERS.indexOf(bound)
                : Integer.parseInt(bound);
    }

    private static String withoutPort(String host, int line) {
        int colon = host.indexOf(':');
        String name =
                colon > 0 && host.substring(colon + 1).matches("\\d+")
                        ? host.substring(0, colon)
                        : host;
        if (!NAME.matcher(name).matches()) {
            throw notAHost(host, line);
        }
        return name;
    }

    /** Shows nothing after an equals sign, where a password may be. */
    private static HostFileException notAHost(String text, int line) {
        return new HostFileException(
                line,
                "%s is not a host name; if the file is no Ansible inventory in this format, set --format"
                        .formatted(Quote.of(text.replaceFirst("(?s)=.*", "=…"))));
    }
}
