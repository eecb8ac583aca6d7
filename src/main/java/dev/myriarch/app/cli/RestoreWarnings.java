package dev.myriarch.app.cli;

import dev.myriarch.delivery.rollout.pg.OldOffersPg.Affected;
import dev.myriarch.lib.base.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Says what hosts would get if changes were allowed after a restore. The server cannot repeat the
 * undos, promotions and version choices that the backup lacks. Pure.
 */
final class RestoreWarnings {
    private static final String BEHIND =
            """
            The backup lacks later undos, pauses and aborts, so a bad commit would roll out again.
            Read myrctl get commits, and revert such a commit in Git.
            """;

    private static final String NEWER_VERSION = "Repeat a later myrctl fleet set-version.";

    private record Warning(ToLongFunction<Affected> count, String format, String advice) {}

    private RestoreWarnings() {}

    /**
     * @param suspended the fleets whose version choice was just suspended
     */
    static List<String> lines(List<Affected> fleets, List<String> suspended) {
        List<String> lines = new ArrayList<>();
        for (Warning warning :
                List.of(
                        new Warning(Affected::behind, "%s would get a new configuration", BEHIND),
                        new Warning(
                                fleet -> suspended.contains(fleet.fleet()) ? 0 : fleet.versions(),
                                "the fleet's version is older than that of %s",
                                NEWER_VERSION))) {
            lines.addAll(describe(warning, fleets));
        }
        if (!lines.isEmpty()) {
            lines.add(
                    "before you allow changes, correct what you do not want, run myrctl gitops sync, and run this again");
        }
        for (Affected fleet : fleets) {
            if (fleet.configs() > 0) {
                lines.add(
                        "fleet %s: %s will keep another configuration than the backup's until a new commit rolls out"
                                .formatted(fleet.fleet(), Plural.of(fleet.configs(), "collector")));
            }
        }
        return lines;
    }

    private static List<String> describe(Warning warning, List<Affected> fleets) {
        List<String> lines = new ArrayList<>();
        for (Affected fleet : fleets) {
            long count = warning.count().applyAsLong(fleet);
            if (count > 0) {
                String effect = warning.format().formatted(Plural.of(count, "collector"));
                lines.add("warning: fleet %s: %s".formatted(fleet.fleet(), effect));
            }
        }
        if (!lines.isEmpty()) {
            warning.advice().indent(2).lines().forEach(lines::add);
        }
        return lines;
    }
}
