package dev.myriarch.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.settings.Setting;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A page of the reference with every setting of a program, and the comments of its shipped file.
 */
public final class SettingsPage {
    private static final Pattern LINE =
            Pattern.compile("( *)([A-Za-z]+):(?:[^#\"]|\"[^\"]*\")*(?:# *(.*))?");

    private SettingsPage() {}

    /**
     * @param introduction heading and text before the tables
     * @param file with every default and a comment for each
     */
    public static String of(String introduction, List<Setting> settings, String file) {
        Map<String, String> notes = notes(file);
        StringBuilder page = new StringBuilder(introduction);
        String section = "";
        for (Setting setting : settings) {
            int dot = setting.path().indexOf('.');
            String name = dot < 0 ? "General" : setting.path().substring(0, dot);
            if (!name.equals(section)) {
                section = name;
                page.append("\n## ").append(section);
                page.append("\n\n| Setting | Type | Default | Variable | Meaning |\n");
                page.append("| --- | --- | --- | --- | --- |\n");
            }
            List<String> cells =
                    List.of(
                            code(setting.path()),
                            setting.type(),
                            code(setting.fallback()),
                            code(setting.variable()),
                            meaning(setting, notes));
            page.append("| ").append(String.join(" | ", cells)).append(" |\n");
        }
        return page.toString();
    }

    private static String meaning(Setting setting, Map<String, String> notes) {
        assertThat(notes).containsKey(setting.path());
        String unused =
                setting.unused().isEmpty() ? "" : ". **No effect yet**: " + setting.unused();
        return cell(notes.get(setting.path()) + unused);
    }

    private static String code(String text) {
        return text.isEmpty() ? "" : "`" + cell(text) + "`";
    }

    private static String cell(String text) {
        return text.replace("|", "\\|");
    }

    /** The comments of the shipped file, by path. */
    private static Map<String, String> notes(String file) {
        Map<String, String> notes = new HashMap<>();
        Deque<String> path = new ArrayDeque<>();
        for (String line : file.lines().toList()) {
            Matcher match = LINE.matcher(line);
            if (!match.matches()) {
                continue;
            }
            int depth = match.group(1).length() / 2;
            while (path.size() > depth) {
                path.removeLast();
            }
            path.addLast(match.group(2));
            if (match.group(3) != null) {
                notes.put(String.join(".", path), match.group(3));
            }
        }
        return notes;
    }
}
