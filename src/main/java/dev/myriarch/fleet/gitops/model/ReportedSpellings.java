package dev.myriarch.fleet.gitops.model;

import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.Glob;
import dev.myriarch.platform.domain.Selector;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The attribute keys and values that agents report, indexed to find the one that a selector spells
 * differently. Confined to one thread.
 */
final class ReportedSpellings {
    /** Agents choose their keys. */
    private static final int MAX_KEYS = 10_000;

    /** A pattern is compared with every reported value, so the total is limited. */
    private static final int MAX_PATTERN_COMPARISONS = 2_000_000;

    private static final int MAX_QUOTED = 100;
    private static final Pattern HOST_KEY = Pattern.compile("(?i).*(host|node|fqdn).*");
    private static final String QUOTES = "\"'‘’“”„";

    private final String agentNoun;
    private final Map<String, Values> values = new HashMap<>();
    private final Map<String, String> keysByLooseForm = new HashMap<>();
    private final Set<String> keys = new HashSet<>();
    private int patternComparisons;

    /**
     * The reported values of one key. Of several values with the same loose form, the first stays.
     */
    private record Values(
            boolean areHostNames,
            Set<String> exact,
            Map<String, String> byLooseForm,
            Map<String, String> byShortName) {}

    /**
     * @param wantedKeys the keys whose values are kept
     */
    ReportedSpellings(Set<String> wantedKeys, String agentNoun) {
        this.agentNoun = agentNoun;
        for (String key : wantedKeys) {
            values.put(
                    key,
                    new Values(
                            HOST_KEY.matcher(key).matches(),
                            new HashSet<>(),
                            new HashMap<>(),
                            new HashMap<>()));
        }
    }

    void add(Map<String, String> view) {
        view.forEach((key, value) -> {
            if (keys.size() < MAX_KEYS && keys.add(key)) {
                keysByLooseForm.putIfAbsent(looseKey(key), key);
            }
            Values known = values.get(key);
            if (known != null && known.exact().add(value)) {
                String loose = loose(value);
                known.byLooseForm().putIfAbsent(loose, value);
                shortName(loose).ifPresent(name -> known.byShortName().putIfAbsent(name, value));
            }
        });
    }

    /**
     * Describes the first key or value of a selector that an agent reports in another spelling.
     *
     * @param matchesAnAgent if so, its patterns work and are not checked
     */
    Optional<String> nearMiss(Selector selector, boolean matchesAnAgent) {
        Stream<Selector.Condition> patterns =
                selector.matchExpressions().stream()
                        .filter(condition ->
                                !matchesAnAgent && condition.operator() == Selector.Operator.GLOB);
        return Stream.concat(selector.exactConditions().stream(), patterns)
                .flatMap(condition -> nearMiss(condition).stream())
                .findFirst();
    }

    private Optional<String> nearMiss(Selector.Condition condition) {
        Values reported = values.get(condition.key());
        if (reported == null || reported.exact().isEmpty()) {
            return Optional.ofNullable(keysByLooseForm.get(looseKey(condition.key())))
                    .map(key ->
                            "the entry has the key %s, but %s reports %s"
                                    .formatted(quote(condition.key()), agentNoun, quote(key)));
        }
        Set<String> listed = new HashSet<>(condition.values());
        for (String value : condition.values()) {
            Optional<String> difference =
                    condition.operator() == Selector.Operator.GLOB
                            ? patternDifference(value, reported)
                            : difference(value, reported, listed);
            if (difference.isPresent()) {
                return Optional.of(
                        "the entry has %s %s, but %s reports %s"
                                .formatted(
                                        condition.key(),
                                        quote(value),
                                        agentNoun,
                                        difference.get()));
            }
        }
        return Optional.empty();
    }

    /** Empty if the condition also lists the reported spelling. */
    private Optional<String> difference(String value, Values reported, Set<String> listed) {
        if (reported.exact().contains(value)) {
            return Optional.empty();
        }
        String loose = loose(value);
        String same = reported.byLooseForm().get(loose);
        if (same != null) {
            return listed.contains(same)
                    ? Optional.empty()
                    : explain(
                            same,
                            same.equalsIgnoreCase(value)
                                    ? "the letter case differs"
                                    : "spaces, quotes, dots or invisible characters differ");
        }
        Optional<String> host =
                Optional.ofNullable(reported.byShortName().get(loose))
                        .or(() -> shortName(loose).map(reported.byLooseForm()::get))
                        .filter(name -> reported.areHostNames() && !listed.contains(name));
        if (host.isPresent()) {
            return explain(host.get(), "one is the short name and the other the FQDN");
        }
        if (value.contains("*") || value.contains("?")) {
            return firstMatch(value, reported.exact())
                    .flatMap(match ->
                            explain(match, "patterns need a selector with the operator Glob"));
        }
        return Arrays.stream(value.split(",", -1))
                .map(String::strip)
                .filter(reported.exact()::contains)
                .findFirst()
                .flatMap(part ->
                        explain(
                                part,
                                "several values need a list, in a selector with the operator In"));
    }

    private Optional<String> patternDifference(String pattern, Values reported) {
        return firstMatch(pattern, reported.exact()).isPresent()
                ? Optional.empty()
                : firstMatch(loose(pattern), reported.byLooseForm().keySet())
                        .map(reported.byLooseForm()::get)
                        .flatMap(match -> explain(match, "the letter case or spaces differ"));
    }

    private Optional<String> firstMatch(String pattern, Set<String> candidates) {
        if (patternComparisons > MAX_PATTERN_COMPARISONS || !Glob.isValid(pattern)) {
            return Optional.empty();
        }
        patternComparisons += candidates.size();
        return candidates.stream()
                .filter(each -> Glob.matches(pattern, each))
                .min(Comparator.naturalOrder());
    }

    private static Optional<String> explain(String reported, String reason) {
        return Optional.of(quote(reported) + ": " + reason);
    }

    /** In lower case, without spaces, quotes, invisible characters and a final dot. */
    private static String loose(String value) {
        StringBuilder loose = new StringBuilder();
        value.codePoints()
                .filter(each ->
                        !Character.isWhitespace(each)
                                && !Character.isSpaceChar(each)
                                && Character.getType(each) != Character.FORMAT
                                && QUOTES.indexOf(each) < 0)
                .forEach(each -> loose.appendCodePoint(Character.toLowerCase(each)));
        if (!loose.isEmpty() && loose.charAt(loose.length() - 1) == '.') {
            loose.setLength(loose.length() - 1);
        }
        return loose.toString();
    }

    private static String looseKey(String key) {
        return loose(key).replace(".", "").replace("_", "").replace("-", "");
    }

    /** Empty for a name without a domain, and for an IP address. */
    private static Optional<String> shortName(String host) {
        int dot = host.indexOf('.');
        return dot <= 0 || Character.isDigit(host.charAt(host.length() - 1))
                ? Optional.empty()
                : Optional.of(host.substring(0, dot));
    }

    /** Long enough for an FQDN. */
    private static String quote(String text) {
        String shown = Ellipsis.afterCodePoints(text, MAX_QUOTED);
        return '"' + shown.replaceAll("[\\p{Cntrl}\\p{Cf}]", "?") + '"';
    }
}
