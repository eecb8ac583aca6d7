package dev.myriarch.app.serverconfig;

import dev.myriarch.lib.settings.Section;
import java.util.List;

/**
 * Section {@code ui}.
 *
 * @param languages that people can choose; empty: all
 * @param instanceName which environment this is, shown on every page; empty for none
 * @param accent the colour of the name
 */
public record UiConfig(
        String defaultLanguage, List<String> languages, String instanceName, String accent) {
    private static final List<String> ACCENTS = List.of("none", "red", "green", "blue", "violet");

    public UiConfig {
        languages = List.copyOf(languages);
    }

    static UiConfig decode(Section section) {
        return new UiConfig(
                section.text("defaultLanguage", "en"),
                section.texts("languages", List.of()),
                section.text("instanceName", ""),
                section.choice("accent", "none", ACCENTS));
    }
}
