package dev.myriarch.lib.settings;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The variables of the process: {@code MYRIARCH_SERVER_PUBLIC_URL} overrides {@code
 * server.publicUrl}, as does {@code MYRIARCH_SERVER_PUBLICURL}, because underscores do not count;
 * and {@code ${NAME}} in a text stands for any of them. Confined to one thread.
 */
public final class Environment {
    /** What Kubernetes adds to a container for a Service whose name begins with myriarch. */
    private static final Pattern SERVICE_LINK =
            Pattern.compile(
                    "MYRIARCH_(?:[A-Z0-9_]+_)?(?:SERVICE_HOST|SERVICE_PORT(?:_[A-Z0-9_]+)?"
                            + "|PORT_\\d+_(?:TCP|UDP|SCTP)(?:_(?:ADDR|PORT|PROTO))?)");

    private static final Pattern LINK_ADDRESS = Pattern.compile("(?:tcp|udp|sctp)://.*");

    private static final Pattern REFERENCE =
            Pattern.compile("(\\$?)\\$\\{([^}:]*)(?:(:-)([^}]*))?}");

    private final String prefix;
    private final List<String> otherPrefixes;
    private final Map<String, String> variables;
    private final Set<String> known = new HashSet<>();

    /** The names of variables by what is left of them without underscores. */
    private final Map<String, List<String>> spellings = new HashMap<>();

    /**
     * @param prefix of the variables that override settings
     * @param otherPrefixes of variables below {@code prefix} that are not settings
     */
    public Environment(String prefix, List<String> otherPrefixes, Map<String, String> variables) {
        this.prefix = prefix;
        this.otherPrefixes = List.copyOf(otherPrefixes);
        this.variables = Map.copyOf(variables);
        for (String name : new TreeSet<>(variables.keySet())) {
            if (name.startsWith(prefix) && !isOther(name)) {
                spellings.computeIfAbsent(plain(name), _ -> new ArrayList<>()).add(name);
            }
        }
    }

    private static String plain(String name) {
        return name.replace("_", "");
    }

    /** The name of the variable that overrides {@code path}. */
    public String variable(String path) {
        StringBuilder name = new StringBuilder(prefix);
        for (int at = 0; at < path.length(); at++) {
            char c = path.charAt(at);
            if (Character.isUpperCase(c)) {
                name.append('_');
            }
            name.append(c == '.' ? '_' : c);
        }
        return name.toString().toUpperCase(Locale.ROOT);
    }

    /** The value of the variable that overrides {@code path}. */
    Optional<String> override(String path) {
        known.add(variable(path));
        return setFor(path).stream().findFirst().map(variables::get);
    }

    /** The variables that are set for {@code path}, in any spelling. */
    private List<String> setFor(String path) {
        return List.copyOf(spellings.getOrDefault(plain(variable(path)), List.of()));
    }

    /**
     * Reports variables below {@code prefix} that no setting has asked for, and those that are
     * there in two spellings.
     */
    public void reportUnknown(String prefix, SettingProblems problems) {
        Set<String> plain = known.stream().map(Environment::plain).collect(Collectors.toSet());
        new TreeMap<>(spellings)
                .forEach((key, names) -> {
                    String name = names.getFirst();
                    if (!name.startsWith(prefix)) {
                        return;
                    }
                    if (!plain.contains(key)) {
                        String hint =
                                NearestKey.variable(name, known)
                                        .map(nearest -> "; did you mean " + nearest + "?")
                                        .orElse("");
                        problems.add(name, "no setting has this variable" + hint);
                    } else if (names.size() > 1) {
                        problems.add(
                                name,
                                "is the same setting as " + names.get(1) + "; set one of them");
                    }
                });
    }

    private boolean isOther(String name) {
        return otherPrefixes.stream().anyMatch(name::startsWith)
                || SERVICE_LINK.matcher(name).matches()
                || (name.endsWith("_PORT")
                        && LINK_ADDRESS.matcher(variables.getOrDefault(name, "")).matches());
    }

    /**
     * Puts variables in for {@code ${NAME}} and {@code ${NAME:-default}}; the default counts where
     * the variable is not set or empty. A second dollar before it keeps the text. Empty when a
     * variable is missing, which is a problem.
     */
    public Optional<String> expand(String text, String path, SettingProblems problems) {
        Map<String, String> missing = new TreeMap<>();
        String expanded =
                REFERENCE
                        .matcher(text)
                        .replaceAll(found ->
                                Matcher.quoteReplacement(
                                        replacement(
                                                found.group(1),
                                                found.group(2),
                                                found.group(3),
                                                found.group(4),
                                                found.group(),
                                                missing)));
        missing.forEach((_, message) -> problems.add(path, message));
        return missing.isEmpty() ? Optional.of(expanded) : Optional.empty();
    }

    private String replacement(
            String escape,
            String name,
            @Nullable String operator,
            @Nullable String fallback,
            String whole,
            Map<String, String> missing) {
        if (!escape.isEmpty()) {
            return whole.substring(1);
        }
        if (!name.matches("[A-Za-z_][A-Za-z0-9_]*")) {
            missing.put(
                    name,
                    "${%s} is not a valid variable reference; write $${ for the text ${"
                            .formatted(name));
            return "";
        }
        String value = variables.get(name);
        if (operator != null && fallback != null) {
            return value == null || value.isEmpty() ? fallback : value;
        }
        if (value == null) {
            missing.put(
                    name,
                    "the variable %s is not set; set it or write ${%s:-default}"
                            .formatted(name, name));
            return "";
        }
        return value;
    }
}
