package dev.myriarch.fleet.blueprint.entry;

import dev.myriarch.lib.base.Value;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces the comments {@code # <encoding>} and {@code # <service>} in the settings of a receiver
 * that reads files. The defaults of both parameters need no settings.
 */
public final class FileReceiverTemplate {
    private static final Pattern PLACEHOLDER =
            Pattern.compile("(?m)^( *+)# <(encoding|service)>\n");

    private FileReceiverTemplate() {}

    public static String expand(String config, Map<String, Value> values) {
        return PLACEHOLDER
                .matcher(config)
                .replaceAll(line -> {
                    String value = ParameterValues.text(values, line.group(2));
                    String settings =
                            line.group(2).equals("encoding") ? encoding(value) : service(value);
                    return Matcher.quoteReplacement(settings.indent(line.group(1).length()));
                });
    }

    private static String encoding(String encoding) {
        if (encoding.equals("utf-8")) {
            return "";
        }
        return """
        encoding: %s
        # The receiver would trim single bytes, and so garble a line with a space at one end.
        preserve_leading_whitespaces: true
        preserve_trailing_whitespaces: true
        """
                .formatted(encoding);
    }

    /** The parameter's pattern allows no character that YAML, a template or the receiver reads. */
    private static String service(String name) {
        return name.isEmpty() ? "" : "resource: {service.name: \"%s\"}\n".formatted(name);
    }
}
