package dev.myriarch.delivery.rollout.simulation;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** A rendered configuration, with the settings of {@link FleetSpec} read back from its text. */
record Rendering(
        String fleet, String text, String receiver, String exporter, int backend, int timeout) {
    private static final Pattern RECEIVER = Pattern.compile("(file_?log[/\\w]*)");
    private static final Pattern EXPORTER = Pattern.compile("(otlp_?http[/\\w]*)");
    private static final Pattern BACKEND = Pattern.compile("backend-(\\d+)");
    private static final Pattern TIMEOUT = Pattern.compile("timeout: (\\d+)s");

    static Rendering of(byte[] body, String fleet) {
        String text = new String(body, StandardCharsets.UTF_8);
        return new Rendering(
                fleet,
                text,
                find(RECEIVER, text),
                find(EXPORTER, text),
                Integer.parseInt(find(BACKEND, text)),
                Integer.parseInt(find(TIMEOUT, text)));
    }

    private static String find(Pattern pattern, String text) {
        return pattern.matcher(text).results().findFirst().orElseThrow().group(1);
    }
}
