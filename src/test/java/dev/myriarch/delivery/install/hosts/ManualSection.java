package dev.myriarch.delivery.install.hosts;

import dev.myriarch.lib.base.names.DefaultCollector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A section of the manual, from which a check takes the commands that it runs. Every method fails
 * when the text lacks what it asks for.
 */
record ManualSection(String title, String text) {
    /** From the heading to the next one of the same or a higher level. */
    static ManualSection read(String file, String heading) throws IOException {
        StringBuilder text = new StringBuilder();
        int level = 0;
        boolean inBlock = false;
        for (String line : Files.readAllLines(Path.of(file))) {
            inBlock ^= line.strip().startsWith("```");
            int depth = !inBlock && line.matches("#+ .*") ? line.indexOf(' ') : 0;
            if (level > 0 && depth > 0 && depth <= level) {
                break;
            } else if (level > 0) {
                text.append(line).append('\n');
            } else if (depth > 0 && line.substring(depth + 1).equals(heading)) {
                level = depth;
            }
        }
        if (level == 0) {
            throw new AssertionError(file + " has no section «" + heading + "»");
        }
        // The lab's mirror has the release that scripts/tools/peers builds.
        return new ManualSection(
                file + ", " + heading,
                text.toString().replace(DefaultCollector.RECOMMENDED, HostLab.VERSION));
    }

    /** With a placeholder or an example's value replaced. */
    ManualSection replacing(String placeholder, String value) {
        if (!text.contains(placeholder)) {
            throw new AssertionError(title + " has no «" + placeholder + "»");
        }
        return new ManualSection(title, text.replace(placeholder, value));
    }

    /** The fenced blocks in a language, such as {@code sh}, without their indentation. */
    List<String> blocks(String language) {
        return find("(?ms)^ *```" + language + "\\n(.*?)\\n *```$", text).stream()
                .map(String::stripIndent)
                .toList();
    }

    /** The first line of a shell block that contains this text. */
    String line(String part) {
        return find("(?m)^(.*" + Pattern.quote(part) + ".*)$", String.join("\n", blocks("sh")))
                .getFirst();
    }

    /** The code spans of a step in the section's numbered list. */
    List<String> commands(int step) {
        String item = find("(?m)^" + step + "\\. (.*(?:\\n+ +.*)*)", text).getFirst();
        return find("`([^`]+)`", item.replaceAll("(?s)```.*?```", "").replaceAll("\\n +", " "));
    }

    private List<String> find(String pattern, String within) {
        Matcher matcher = Pattern.compile(pattern).matcher(within);
        List<String> found = matcher.results().map(match -> match.group(1)).toList();
        if (found.isEmpty()) {
            throw new AssertionError(title + " has nothing that matches " + pattern);
        }
        return found;
    }
}
