package dev.myriarch.delivery.executor;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.template.Template;
import dev.myriarch.lib.template.TemplateData;
import dev.myriarch.lib.template.TemplateException;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Resolves the repository file that declares a collector's version. The path may contain attributes
 * that the collector reports; to prevent path traversal, a value cannot span path segments.
 */
final class VersionFileResolver {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._-]{0,252}");
    private static final Pattern PATH =
            Pattern.compile("(?!(.*/)?\\.\\.?(/|$))[^/\\p{Cntrl}]++(?:/[^/\\p{Cntrl}]++)*+");
    private static final int MAX_LENGTH = 500;

    private final String path;
    private final Batch.Order order;

    /**
     * @param path may have templates
     */
    VersionFileResolver(String path, Batch.Order order) {
        this.path = path;
        this.order = order;
    }

    /**
     * @throws LaunchException when there is none for this collector
     */
    String of(Batch.Update update) {
        String file = evaluated(update);
        if (file.length() > MAX_LENGTH || !PATH.matcher(file).matches()) {
            throw new LaunchException(
                    "the executor's path is not a valid file path in a repository");
        }
        return file;
    }

    private String evaluated(Batch.Update update) {
        if (!Template.isTemplate(path)) {
            return path;
        }
        Map<String, String> plain = new HashMap<>(update.attributes());
        plain.values().removeIf(value -> !PLAIN.matcher(value).matches());
        try {
            Value value =
                    Template.parse(path)
                            .evaluate(
                                    new TemplateData(
                                            order.parameters(),
                                            update.agent().toString(),
                                            plain,
                                            order.fleet(),
                                            Map.of(),
                                            ""));
            return value instanceof Value.Text(String text) ? text : "";
        } catch (TemplateException e) {
            throw new LaunchException(
                    "the executor's path: %s; attributes may only contain letters, digits, . _ and -"
                            .formatted(e.getMessage()),
                    e);
        }
    }
}
