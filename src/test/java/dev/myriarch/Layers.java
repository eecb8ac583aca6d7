package dev.myriarch;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The order of the layers, and of the parts of each split package. docs/develop/architecture.md
 * explains it. {@link PackageTable} lists the single edges.
 */
final class Layers {
    /** From low to high. A layer uses only those before it. */
    static final List<String> LAYERS =
            List.of("lib", "platform", "fleet", "distribution", "delivery");

    /** Above all layers. */
    static final Set<String> PROGRAMS = Set.of("app", "myrctl", "updater", "sim");

    /** Stands for the classes directly in a split package. */
    private static final String ROOT_PART = ".";

    /** The sub-packages of each split package, from low to high. */
    static final Map<String, List<String>> PARTS =
            Map.ofEntries(
                    parts("http", "net protocol tls transport client server filter rest assets"),
                    parts("db", ". embedded"),
                    parts("auth", "oidc token . pg api"),
                    parts("blueprint", ". collector entry expansion render"),
                    parts("gitops", "setting model schema parse validate sync io git pg api"),
                    parts(
                            "rollout",
                            "senders outage backlog graph expectation flow check . policy analysis decision engine plan marks controller io pg api"),
                    parts("promotion", "hotfix . upstream controller pg api"),
                    parts("edit", ". yaml blueprint draft"),
                    parts("opamp", "throttle wire decision spi session ."),
                    parts(
                            "app",
                            "serverconfig observe settings restore module hold server setup cli dev ."),
                    parts(
                            "myrctl",
                            "report remote adopt inventory mcp cli helm view collector distribution syslog pipeline fix declare repo recovery server edit verify ."),
                    parts("sim", "agent connection torture ."));

    private Layers() {}

    /** {@code dev.myriarch.lib.http.net} gives {@code lib}; a program is its own top level. */
    static String topLevel(String packageName) {
        return packageName.substring(PackageTable.ROOT.length() + 1).split("[.]")[0];
    }

    /** The position of a layer from the bottom. All programs share the one above the layers. */
    static int rank(String topLevel) {
        return PROGRAMS.contains(topLevel) ? LAYERS.size() : LAYERS.indexOf(topLevel);
    }

    /** A package or class name without root and layer, as the tables have it: {@code http.net}. */
    static String shortName(String name) {
        String belowRoot = name.substring(PackageTable.ROOT.length() + 1);
        String topLevel = topLevel(name);
        return LAYERS.contains(topLevel) && !belowRoot.equals(topLevel)
                ? belowRoot.substring(topLevel.length() + 1)
                : belowRoot;
    }

    /** {@code dev.myriarch.lib.http.net} gives {@code http}. */
    static String owner(String packageName) {
        return shortName(packageName).split("[.]")[0];
    }

    /** {@code dev.myriarch.lib.http.net} gives {@code net}. */
    static String part(String packageName) {
        String[] segments = shortName(packageName).split("[.]");
        return segments.length == 1 ? ROOT_PART : segments[1];
    }

    private static Map.Entry<String, List<String>> parts(String owner, String lowToHigh) {
        return Map.entry(owner, List.of(lowToHigh.split(" ")));
    }
}
