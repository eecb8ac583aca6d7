package dev.myriarch.delivery.install;

import dev.myriarch.delivery.install.InstallPlan.Source;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.SemanticVersion;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Writes and parses an install plan in a format that a shell can read: one {@code key=value} per
 * line, each ended by a line feed. The installers parse it by the same rules; {@link #parse} is
 * their reference. Lines are written in key order, but a reader only requires {@code format} to be
 * first.
 */
public final class InstallPlanFormat {
    public static final int MOST_BYTES = 8 << 10;
    public static final int MOST_LINES = 64;

    private static final String FORMAT = "1";
    private static final String VERSION =
            "[0-9]{1,9}\\.[0-9]{1,9}\\.[0-9]{1,9}(-[0-9A-Za-z.-]{1,64})?";
    private static final String AUTHORITY =
            "([A-Za-z0-9.-]{1,253}|\\[[0-9A-Fa-f:.]{2,45}])(:[0-9]{1,5})?";

    /** No segment is empty or made of dots alone. */
    private static final String PATH = "(/(?!\\.{1,2}(/|$))[A-Za-z0-9._:@+=-]{1,255}){1,16}";

    private static final String FILE_URL = "https?://" + AUTHORITY + PATH;
    private static final String GRANT = "myrd_[A-Za-z0-9_-]{32,400}";

    private InstallPlanFormat() {}

    private enum Key {
        FORMAT("[0-9]{1,9}"),
        FLEET("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"),
        VERSION_SOURCE("git|ui|rollout|request"),
        OPAMP_ENDPOINT("(wss?|https?)://" + AUTHORITY + PATH),
        COLLECTOR_VERSION(VERSION),
        COLLECTOR_URL(FILE_URL),
        COLLECTOR_GRANT(GRANT),
        SUPERVISOR_VERSION(VERSION),
        SUPERVISOR_URL(FILE_URL),
        SUPERVISOR_GRANT(GRANT),
        UPDATER_INSTALL("true|false");

        private final Pattern pattern;

        Key(String pattern) {
            this.pattern = Pattern.compile(pattern);
        }

        /** As it stands in the text. */
        String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '.');
        }
    }

    /** Whether a URL can stand in a plan. */
    static boolean isFileUrl(String url) {
        return Key.COLLECTOR_URL.pattern.matcher(url).matches();
    }

    static boolean isEndpoint(String url) {
        return Key.OPAMP_ENDPOINT.pattern.matcher(url).matches();
    }

    /**
     * @throws IllegalArgumentException when a value cannot stand in a plan
     */
    public static String write(InstallPlan plan) {
        Map<Key, String> values = new EnumMap<>(Key.class);
        values.put(Key.FORMAT, FORMAT);
        values.put(Key.FLEET, plan.fleet());
        values.put(Key.VERSION_SOURCE, plan.source().text());
        values.put(Key.OPAMP_ENDPOINT, plan.endpoint());
        values.put(Key.COLLECTOR_VERSION, plan.collector().version().toString());
        values.put(Key.COLLECTOR_URL, plan.collector().url());
        values.put(Key.COLLECTOR_GRANT, plan.collector().grant().reveal());
        values.put(Key.SUPERVISOR_VERSION, plan.supervisor().version().toString());
        values.put(Key.SUPERVISOR_URL, plan.supervisor().url());
        values.put(Key.SUPERVISOR_GRANT, plan.supervisor().grant().reveal());
        values.put(Key.UPDATER_INSTALL, String.valueOf(plan.installUpdater()));
        StringBuilder text = new StringBuilder();
        values.forEach((key, value) -> {
            require(key, value);
            text.append(key.text()).append('=').append(value).append('\n');
        });
        return text.toString();
    }

    /**
     * @throws IllegalArgumentException for anything that {@link #write} would not have written, but
     *     for the order of the keys behind the first
     */
    public static InstallPlan parse(byte[] text) {
        if (text.length > MOST_BYTES) {
            throw new IllegalArgumentException("the plan has more than " + MOST_BYTES + " bytes");
        }
        Map<Key, String> values = values(new String(text, StandardCharsets.ISO_8859_1));
        return new InstallPlan(
                value(values, Key.FLEET),
                Source.valueOf(value(values, Key.VERSION_SOURCE).toUpperCase(Locale.ROOT)),
                value(values, Key.OPAMP_ENDPOINT),
                file(values, Key.COLLECTOR_VERSION, Key.COLLECTOR_URL, Key.COLLECTOR_GRANT),
                file(values, Key.SUPERVISOR_VERSION, Key.SUPERVISOR_URL, Key.SUPERVISOR_GRANT),
                value(values, Key.UPDATER_INSTALL).equals("true"));
    }

    private static Map<Key, String> values(String text) {
        if (!text.endsWith("\n")) {
            throw new IllegalArgumentException("the plan ends in the middle of a line");
        }
        String[] lines = text.substring(0, text.length() - 1).split("\n", -1);
        if (lines.length > MOST_LINES) {
            throw new IllegalArgumentException("the plan has more than " + MOST_LINES + " lines");
        }
        Map<Key, String> values = new EnumMap<>(Key.class);
        for (String line : lines) {
            int equals = line.indexOf('=');
            Key key = key(line.substring(0, Math.max(0, equals)));
            String value = line.substring(equals + 1);
            if (values.isEmpty() && !(key == Key.FORMAT && value.equals(FORMAT))) {
                throw new IllegalArgumentException("the plan does not begin with format=1");
            }
            require(key, value);
            if (values.put(key, value) != null) {
                throw new IllegalArgumentException("the plan has two lines of " + key.text());
            }
        }
        return values;
    }

    private static Key key(String text) {
        for (Key key : Key.values()) {
            if (key.text().equals(text)) {
                return key;
            }
        }
        throw new IllegalArgumentException("the plan has a line with an unknown key");
    }

    private static void require(Key key, String value) {
        if (!key.pattern.matcher(value).matches()) {
            throw new IllegalArgumentException(key.text() + " has a value that a plan cannot have");
        }
    }

    private static String value(Map<Key, String> values, Key key) {
        String value = values.get(key);
        if (value == null) {
            throw new IllegalArgumentException("the plan has no " + key.text());
        }
        return value;
    }

    private static InstallPlan.File file(Map<Key, String> values, Key version, Key url, Key grant) {
        return new InstallPlan.File(
                SemanticVersion.parseStrict(value(values, version))
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        version.text() + " is not a valid version")),
                value(values, url),
                new Secret(value(values, grant)));
    }
}
