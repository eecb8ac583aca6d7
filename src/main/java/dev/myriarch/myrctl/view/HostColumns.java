package dev.myriarch.myrctl.view;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.remote.ResponseFields;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The cells of {@code myrctl get hosts}. */
public final class HostColumns {
    private HostColumns() {}

    /** The installed version, and the target if it is another one. */
    public static Column versions(String name) {
        return new Column(
                name.toUpperCase(Locale.ROOT),
                host -> {
                    Value found = hostPackage(host, name);
                    String installed = ResponseFields.text(found, "installed");
                    String state = ResponseFields.text(found, "state");
                    String shown = installed.isEmpty() ? "-" : shortened(installed);
                    return switch (state) {
                        case "unmanaged", "in_sync" ->
                                ResponseFields.text(found, "detail").isEmpty()
                                        ? shown
                                        : shown + " (no key)";
                        case "unavailable" -> shown + " (target unavailable)";
                        default ->
                                "%s -> %s%s"
                                        .formatted(
                                                shown,
                                                shortened(ResponseFields.text(found, "desired")),
                                                state.equals("outdated") ? "" : " (" + state + ")");
                    };
                });
    }

    /** One field of a package, unabridged. */
    public static Column field(String title, String name, String field) {
        return new Column(title, host -> ResponseFields.text(hostPackage(host, name), field));
    }

    private static Value hostPackage(Value host, String name) {
        return ResponseFields.list(host, "packages").stream()
                .filter(each -> ResponseFields.text(each, "name").equals(name))
                .findFirst()
                .orElse(Value.emptyMapping());
    }

    private static String shortened(String version) {
        return version.matches("[0-9a-f]{13,}") ? version.substring(0, 8) : version;
    }

    public static String allows(Value host) {
        if (ResponseFields.at(host, "allows").isEmpty()) {
            return ResponseFields.at(host, "updaterId").isEmpty()
                    ? "(no updater)"
                    : "(old updater)";
        }
        List<String> names = host.at("allows").textsOrEmpty();
        return names.isEmpty() ? "none" : String.join(",", names);
    }

    /** What an operator has to know or do. */
    public static String notes(Value host) {
        String damaged = ResponseFields.text(host, "damagedFiles");
        return damaged.isEmpty()
                ? packageNotes(host)
                : ("damaged files were set aside: " + damaged + ". " + packageNotes(host)).strip();
    }

    private static String packageNotes(Value host) {
        String limitation = ResponseFields.text(host, "limitation");
        return !limitation.isEmpty()
                ? limitation
                : ResponseFields.list(host, "packages").stream()
                        .filter(each -> !ResponseFields.text(each, "detail").isEmpty())
                        .map(each ->
                                ResponseFields.text(each, "name")
                                        + ": "
                                        + ResponseFields.text(each, "detail"))
                        .collect(Collectors.joining(". "));
    }
}
