package dev.myriarch.myrctl.view;

import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.gen.view.HostPackageStatusView;
import dev.myriarch.platform.gen.view.HostView;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The cells of {@code myrctl get hosts}. */
public final class HostColumns {
    private HostColumns() {}

    /** The installed version, and the target if it is another one. */
    public static Column<HostView> versions(String name) {
        return Column.of(
                name.toUpperCase(Locale.ROOT),
                host -> {
                    HostPackageStatusView found = hostPackage(host, name);
                    String installed = found.installed();
                    String state = found.state();
                    String shown = installed.isEmpty() ? "-" : shortened(installed);
                    return switch (state) {
                        case "unmanaged", "in_sync" ->
                                found.detail().isEmpty() ? shown : shown + " (no key)";
                        case "unavailable" -> shown + " (target unavailable)";
                        default ->
                                "%s -> %s%s"
                                        .formatted(
                                                shown,
                                                shortened(found.desired()),
                                                state.equals("outdated") ? "" : " (" + state + ")");
                    };
                });
    }

    /** Empty if the host lacks it. */
    public static HostPackageStatusView hostPackage(HostView host, String name) {
        return host.packages().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElse(new HostPackageStatusView(Value.ofNull()));
    }

    private static String shortened(String version) {
        return version.matches("[0-9a-f]{13,}") ? version.substring(0, 8) : version;
    }

    public static String allows(HostView host) {
        if (!host.allowsIsPresent()) {
            return !host.updaterIdIsPresent() ? "(no updater)" : "(old updater)";
        }
        List<String> names = host.allows();
        return names.isEmpty() ? "none" : String.join(",", names);
    }

    /** What an operator has to know or do. */
    public static String notes(HostView host) {
        String damaged = host.damagedFiles();
        return damaged.isEmpty()
                ? packageNotes(host)
                : ("damaged files were set aside: " + damaged + ". " + packageNotes(host)).strip();
    }

    private static String packageNotes(HostView host) {
        String limitation = host.limitation();
        return !limitation.isEmpty()
                ? limitation
                : host.packages().stream()
                        .filter(each -> !each.detail().isEmpty())
                        .map(each -> each.name() + ": " + each.detail())
                        .collect(Collectors.joining(". "));
    }
}
