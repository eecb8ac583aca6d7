package dev.myriarch.myrctl.adopt;

import dev.myriarch.fleet.blueprint.collector.SettingSecrets;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.redaction.KnownSecrets;
import dev.myriarch.lib.redaction.Secrecy;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.myrctl.adopt.CommentedNode.Noted;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces the secrets of a configuration by references to environment variables, and removes them
 * from its comments. Variables are named after the path, so a copy of a secret gets one of its own,
 * and hosts with different passwords get the same configuration. Confined to one configuration.
 */
final class SecretExtractor {
    private static final SecretRedactor REDACTOR = SettingSecrets.detector().from(Secrecy.POSSIBLE);
    private static final String MARKER = "[REDACTED]";
    private static final int MAX_SETTING_SHOWN = 200;
    private static final Pattern SCHEME = Pattern.compile("(?:Bearer|Basic|Splunk|Api-Token) ++");

    private final String written;
    private final List<ExtractedSecret> secrets = new ArrayList<>();
    private final KnownSecrets known;
    private final List<String> notes = new ArrayList<>();

    record Result(
            CommentedNode.Group configuration,
            List<String> about,
            List<ExtractedSecret> secrets,
            List<String> notes) {}

    private SecretExtractor(Value configuration) {
        this.written = configuration.toString();
        this.known = REDACTOR.secretsIn(configuration);
    }

    /**
     * @param about the comment at the beginning of the file
     */
    static Result extract(CommentedNode.Group configuration, List<String> about) {
        Value value = configuration.toValue();
        SecretExtractor extractor = new SecretExtractor(value);
        CommentedNode replaced =
                extractor.replace(configuration, REDACTOR.redactTree(value), List.of());
        extractor.noteCopies();
        return new Result(
                (CommentedNode.Group) extractor.withCleanComments(replaced),
                about.stream().map(extractor::comment).toList(),
                extractor.secrets,
                extractor.notes);
    }

    private CommentedNode replace(CommentedNode node, Value redacted, List<String> path) {
        return switch (node) {
            case CommentedNode.Group group -> replaceEntries(group, redacted, path);
            case CommentedNode.Items(boolean flow, var elements) -> {
                List<Noted> replaced = new ArrayList<>();
                for (Noted each : elements) {
                    Value shown = redacted.elementsOrEmpty().get(replaced.size());
                    List<String> below =
                            Names.title(shown)
                                    .filter(title -> !title.contains(MARKER))
                                    .map(title -> Names.join(path, title))
                                    .orElse(path);
                    replaced.add(each.with(replace(each.part(), shown, below)));
                }
                yield new CommentedNode.Items(flow, replaced);
            }
            case CommentedNode.Leaf(Value value)
                    when redacted instanceof Value.Text(String shown) && !redacted.equals(value) ->
                    new CommentedNode.Leaf(Value.of(reference(value, shown, path)));
            case CommentedNode.Leaf _, CommentedNode.Use _ -> node;
        };
    }

    private CommentedNode replaceEntries(
            CommentedNode.Group group, Value redacted, List<String> path) {
        Map<String, Noted> replaced = new LinkedHashMap<>();
        group.entries()
                .forEach((key, each) -> {
                    String shownKey = REDACTOR.redactMessage(key);
                    Value shown = redacted.entriesOrEmpty().get(key);
                    if (shown == null) {
                        notes.add(
                                "a key below %s looks like a secret and was kept; review it before you commit"
                                        .formatted(String.join("::", path)));
                        shown = REDACTOR.redactTree(each.value());
                    }
                    replaced.put(
                            key,
                            each.with(replace(each.part(), shown, Names.join(path, shownKey))));
                });
        return new CommentedNode.Group(replaced);
    }

    /** Keeps what surrounds the secret, such as the host of a URL. */
    private String reference(Value value, String shown, List<String> path) {
        if (!(value instanceof Value.Text(String text)) || !shown.contains(MARKER)) {
            return add(value, path);
        }
        Matcher scheme = SCHEME.matcher(text);
        String before =
                shown.equals(MARKER) && scheme.lookingAt()
                        ? scheme.group()
                        : shown.substring(0, shown.indexOf(MARKER));
        String after = shown.substring(shown.lastIndexOf(MARKER) + MARKER.length());
        // A dollar sign next to the reference would escape it or nest it in another one.
        boolean isSeparable =
                text.startsWith(before)
                        && text.endsWith(after)
                        && before.length() + after.length() < text.length()
                        && !before.contains("$");
        if (!isSeparable || (before + after).isEmpty()) {
            if (!isReadAsText(text)) {
                notes.add(
                        ("the secret at %s looks like a number or another YAML value, which a"
                                        + " collector converts in untyped settings such as"
                                        + " Prometheus scrape configs; test one host first")
                                .formatted(String.join("::", path)));
            }
            return add(value, path);
        }
        String secret = text.substring(before.length(), text.length() - after.length());
        String setting = before + add(Value.of(secret), path) + after;
        notes.add(
                "%s is now \"%s\"; set the variable to only the part that it replaces"
                        .formatted(
                                String.join("::", path),
                                Ellipsis.inMiddle(setting, MAX_SETTING_SHOWN)));
        return setting;
    }

    /** The collector parses a variable as YAML when the reference is a whole value. */
    private static boolean isReadAsText(String text) {
        try {
            return YamlReader.read(text, YamlLimits.defaults()).stream()
                    .allMatch(document -> document.toValue() instanceof Value.Text);
        } catch (YamlException notYaml) {
            return true;
        }
    }

    private String add(Value value, List<String> path) {
        String wanted = Names.variable(path);
        String variable = wanted;
        for (int number = 2; isTaken(variable); number++) {
            variable = wanted + "_" + number;
        }
        ExtractedSecret secret = new ExtractedSecret(variable, String.join("::", path), value);
        secrets.add(secret);
        return secret.reference();
    }

    private boolean isTaken(String variable) {
        return secrets.stream().anyMatch(each -> each.variable().equals(variable))
                || Pattern.compile("\\$\\{(?:env:)?" + variable + "\\b").matcher(written).find();
    }

    /** Only the user knows whether equal texts are one credential, or a user and its password. */
    private void noteCopies() {
        for (int index = 0; index < secrets.size(); index++) {
            ExtractedSecret one = secrets.get(index);
            secrets.subList(0, index).stream()
                    .filter(other -> isCopy(one, other) || isCopy(other, one))
                    .findFirst()
                    .ifPresent(other ->
                            notes.add(
                                    "%s and %s contain the same secret, and each has its own variable; if they are one credential, rotate both"
                                            .formatted(other.place(), one.place())));
        }
    }

    private boolean isCopy(ExtractedSecret copy, ExtractedSecret original) {
        return copy.text().contains(original.text())
                && !known.removeFrom(original.text()).equals(original.text());
    }

    private CommentedNode withCleanComments(CommentedNode node) {
        return switch (node) {
            case CommentedNode.Group(var entries) -> {
                Map<String, Noted> cleaned = new LinkedHashMap<>();
                entries.forEach((key, each) -> cleaned.put(key, withCleanComments(each)));
                yield new CommentedNode.Group(cleaned);
            }
            case CommentedNode.Items(boolean flow, var elements) ->
                    new CommentedNode.Items(
                            flow, elements.stream().map(this::withCleanComments).toList());
            case CommentedNode.Leaf _, CommentedNode.Use _ -> node;
        };
    }

    private Noted withCleanComments(Noted noted) {
        return new Noted(
                noted.above().stream().map(this::comment).toList(),
                comment(noted.beside()),
                withCleanComments(noted.part()));
    }

    private String comment(String text) {
        return REDACTOR.redactMessage(known.removeFrom(text));
    }
}
