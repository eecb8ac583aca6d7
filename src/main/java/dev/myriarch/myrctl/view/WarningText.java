package dev.myriarch.myrctl.view;

import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.platform.gen.view.FleetHistoryOverviewView;
import dev.myriarch.platform.gen.view.StatusWarningView;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The API's {@code StatusWarning} as text. Pure. */
public final class WarningText {
    /** The others are about one fleet. */
    private static final Set<String> OF_SERVER = Set.of("restore_hold", "git_unreadable");

    private WarningText() {}

    /**
     * One line for each warning of a status. Those of the server are equal for all fleets.
     *
     * @param fleet named in the fleet's own warnings
     */
    public static List<String> of(List<StatusWarningView> warnings, String fleet) {
        return warnings.stream()
                .map(each ->
                        OF_SERVER.contains(each.code())
                                ? text(each)
                                : "fleet %s: %s".formatted(fleet, text(each)))
                .map(line -> OutputText.plain("warning: " + line))
                .toList();
    }

    /** Those of the server and the fleets, each once. */
    public static List<String> ofOverview(
            FleetHistoryOverviewView overview, Predicate<String> includesFleet) {
        return Stream.concat(
                        of(overview.warnings(), "").stream(),
                        overview.fleets().stream()
                                .filter(row -> includesFleet.test(row.fleet()))
                                .flatMap(row ->
                                        of(row.revisionStatus().warnings(), row.fleet()).stream()))
                .distinct()
                .toList();
    }

    static String text(StatusWarningView warning) {
        return Stream.concat(Stream.of(warning.text()), warning.details().stream())
                .collect(Collectors.joining("; "))
                .replaceAll("\\s*\\R\\s*", " ");
    }
}
