package dev.myriarch.fleet.agent;

import dev.myriarch.fleet.agent.AgentQuery.Filter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What people type to find agents: words, {@code fleet=edge} or {@code status:offline}, {@code
 * site.name="New York"} for an attribute, and each of them with a dash in front for agents that are
 * not so. Whatever is typed means something; nothing is an error.
 *
 * @param wanted what an agent must have
 * @param unwanted what it must not have
 */
public record SearchTerms(Filter wanted, Filter unwanted) {
    /** A dash, a name with its sign, and a value that may stand in quotation marks. */
    private static final Pattern TERM =
            Pattern.compile(
                    "(?<not>-)?(?:(?<name>[\\w./-]+?)(?<sign>[=:]))?"
                            + "(?:\"(?<quoted>[^\"]*)\"?|(?<plain>[^\\s\"]+))");

    private static final List<String> CONNECTIONS = List.of("online", "offline");

    /** Names that people give the dimensions, in lower case. */
    private static final Map<String, String> DIMENSIONS =
            Map.ofEntries(
                    Map.entry("state", "state"),
                    Map.entry("status", "state"),
                    Map.entry("is", "state"),
                    Map.entry("connection", "status"),
                    Map.entry("health", "health"),
                    Map.entry("kind", "kind"),
                    Map.entry("version", "version"),
                    Map.entry("fleet", "fleet"),
                    Map.entry("configsync", "configSync"),
                    Map.entry("configproof", "configProof"),
                    Map.entry("updater", "updater"),
                    Map.entry("os", "osType"));

    /** Dimensions whose values are ours, in lower case. */
    private static final List<String> LOWER_CASE =
            List.of(
                    "state",
                    "status",
                    "health",
                    "kind",
                    "configSync",
                    "configProof",
                    "updater",
                    "osType");

    public static SearchTerms parse(String text) {
        Terms wanted = new Terms();
        Terms unwanted = new Terms();
        Matcher terms = TERM.matcher(text);
        while (terms.find()) {
            String quoted = terms.group("quoted");
            String value = quoted == null ? terms.group("plain") : quoted;
            Terms side = terms.group("not") == null ? wanted : unwanted;
            side.add(terms.group("name"), terms.group("sign"), value);
        }
        return new SearchTerms(wanted.filter(), unwanted.filter());
    }

    private static final class Terms {
        private final List<String> words = new ArrayList<>();
        private final Map<String, List<String>> values = new LinkedHashMap<>();
        private final Map<String, List<String>> attributes = new LinkedHashMap<>();

        void add(@Nullable String name, @Nullable String sign, String value) {
            String dimension = name == null ? null : DIMENSIONS.get(name.toLowerCase(Locale.ROOT));
            if (dimension != null) {
                String known =
                        LOWER_CASE.contains(dimension) ? value.toLowerCase(Locale.ROOT) : value;
                // Whether it is connected is what people ask for by "status:offline".
                String meant =
                        dimension.equals("state") && CONNECTIONS.contains(known)
                                ? "status"
                                : dimension;
                values.computeIfAbsent(meant, _ -> new ArrayList<>()).add(known);
            } else if (name != null && "=".equals(sign)) {
                attributes.computeIfAbsent(name, _ -> new ArrayList<>()).add(value);
            } else {
                // Such as "localhost:4317".
                String word = name == null ? value : name + sign + value;
                if (!word.isEmpty() && !isUnfinished(word)) {
                    words.add(word);
                }
            }
        }

        /** Such as {@code fleet=}, on the way to a value. */
        private static boolean isUnfinished(String word) {
            int last = word.length() - 1;
            return "=:".indexOf(word.charAt(last)) >= 0
                    && DIMENSIONS.containsKey(word.substring(0, last).toLowerCase(Locale.ROOT));
        }

        Filter filter() {
            return new Filter(words, values, attributes);
        }
    }
}
