package dev.myriarch.app.serverconfig;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.GoDuration;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.settings.ConfigException;
import dev.myriarch.lib.settings.Setting;
import dev.myriarch.testing.CompatibilityPage;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Holds the settings against the list of documented ones. Whatever does not agree has to be named,
 * with its reason, on docs/reference/compatibility.md, and nothing else may be.
 */
class CompatibilityTest {
    private static final Map<String, Setting> OURS =
            ConfigLoader.settings().stream()
                    .collect(Collectors.toMap(Setting::path, Function.identity()));

    private static final Value.Mapping DEVELOPMENT =
            new ConfigLoader(Mode.DEVELOPMENT, Map.of()).effective(Optional.empty());

    /**
     * @param development default of {@code myriarchd dev}; {@code -} where it is the same
     */
    private record Documented(String name, String type, String fallback, String development) {
        static Documented of(List<String> cells) {
            return new Documented(cells.get(0), cells.get(1), cells.get(2), cells.get(3));
        }

        boolean isSetting() {
            return !type.equals("object") && !isField();
        }

        /** Of an entry in a list or map. */
        boolean isField() {
            return name.contains("[]") || name.contains("<");
        }
    }

    @Test
    void settingsAgreeButForThoseThatThePageNames() throws IOException {
        agreeButFor("Different settings", CompatibilityTest::isSame);
    }

    @Test
    void defaultsOfDevelopmentAgreeButForThoseThatThePageNames() throws IOException {
        agreeButFor(
                "Different defaults of `myriarchd dev`", CompatibilityTest::isSameInDevelopment);
    }

    private static void agreeButFor(String heading, Predicate<Documented> same) throws IOException {
        List<Documented> settings = documented().filter(Documented::isSetting).toList();
        Set<String> different =
                settings.stream()
                        .filter(same.negate())
                        .map(Documented::name)
                        .collect(Collectors.toCollection(TreeSet::new));
        System.out.printf(
                "%s: %d of %d documented settings agree%n",
                heading, settings.size() - different.size(), settings.size());
        assertThat(settings).hasSizeGreaterThan(100);
        assertThat(different).isEqualTo(CompatibilityPage.named(heading));
    }

    @Test
    void groupsAndFieldsOfEntriesAreUnderstood() throws IOException {
        List<String> unknown =
                documented()
                        .filter(each -> !each.isSetting())
                        .map(Documented::name)
                        .filter(name -> !isUnderstood(name))
                        .toList();
        assertThat(unknown).isEmpty();
    }

    private static Stream<Documented> documented() throws IOException {
        return CompatibilityPage.list("settings.tsv").stream().map(Documented::of);
    }

    private static boolean isSame(Documented documented) {
        Setting own = OURS.get(documented.name());
        String type = documented.type().equals("string") ? "text" : documented.type();
        return own != null
                && own.type().equals(type)
                && isSame(plain(own.fallback()), documented.fallback());
    }

    private static boolean isSameInDevelopment(Documented documented) {
        if (documented.development().equals("-")) {
            return true;
        }
        Value value = DEVELOPMENT;
        for (String key : documented.name().split("\\.")) {
            value = Objects.requireNonNull(((Value.Mapping) value).entries().get(key));
        }
        String text =
                switch (value) {
                    case Value.Text(String found) -> found;
                    case Value.Bool(boolean found) -> Boolean.toString(found);
                    default -> value.toString();
                };
        return isSame(text, documented.development());
    }

    private static boolean isSame(String own, String documented) {
        String wanted = documented.equals("empty") ? "" : documented;
        Optional<GoDuration> duration = GoDuration.parse(own);
        return own.equals(wanted)
                || (duration.isPresent() && duration.equals(GoDuration.parse(wanted)));
    }

    /** As the list writes it: without quotes, and a list without brackets and blanks. */
    private static String plain(String fallback) {
        boolean list = fallback.startsWith("[") || fallback.startsWith("{");
        return list ? fallback.replaceAll("[\\[\\]{} ]", "") : fallback.replace("\"", "");
    }

    /** A file with the key has no problem that calls it unknown. */
    private static boolean isUnderstood(String name) {
        StringBuilder yaml = new StringBuilder();
        StringBuilder ends = new StringBuilder();
        for (String key : name.replace("<name>", "a").split("\\.")) {
            boolean list = key.endsWith("[]");
            yaml.append('{').append(key.replace("[]", "")).append(": ").append(list ? "[" : "");
            ends.insert(0, list ? "]}" : "}");
        }
        String text = yaml.append("~").append(ends).toString();
        try {
            return !new ConfigLoader(Mode.DEVELOPMENT, Map.of()).load(text).toString().isEmpty();
        } catch (ConfigException e) {
            return e.problems().stream().noneMatch(each -> each.message().contains("unknown key"));
        }
    }
}
