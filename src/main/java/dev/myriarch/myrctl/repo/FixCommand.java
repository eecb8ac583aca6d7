package dev.myriarch.myrctl.repo;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.DefaultCollector;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.FormatOption;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.fix.FleetCollectors;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Brings a repository up to date with the collector's names and with the catalogue. */
@Command(
        name = "fix",
        description = {
            "Converts pasted sources and destinations into references, replaces deprecated component names, and updates"
                    + " steps. Edited copies, comments and formatting are preserved. Says when a change abandons stored data,"
                    + " and where an old name remains.",
            "Exit codes: 0 done or nothing to do, 1 nothing was written because of an error, or"
                    + " --check found a change, 2 usage or other error."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class FixCommand implements Callable<Integer> {
    static final String REFERENCES = "references";
    private static final String NAMES = "names";
    private static final String CATALOGUE = "catalogue";
    private static final String BATCH = "batch";

    private final CliContext cli;

    @Mixin private final RepositoryOptions repository = new RepositoryOptions();
    @Mixin private final PublicUrlOption publicUrl = new PublicUrlOption();
    @Mixin private final FormatOption outputFormat = new FormatOption();

    @Option(names = "--diff", description = "Shows the changes without making them.")
    private boolean diff;

    @Option(
            names = "--check",
            description = "Changes nothing, and exits with 1 if there is something to change.")
    private boolean check;

    @Option(
            names = "--only",
            paramLabel = "STEP",
            description =
                    "references, catalogue, names or batch (default: all but batch). catalogue includes references. batch replaces the batch processor by batching in the exporters.")
    private @Nullable String only;

    @Option(
            names = "--allow-restart",
            description =
                    "Also converts a copy whose reference only restarts the collectors, for example by listing their receivers in another order.")
    private boolean allowsRestart;

    @Option(
            names = "--collector-version",
            paramLabel = "VERSION",
            description =
                    "The oldest collector release that your agents run. It counts in addition to the"
                            + " versions of fleets and sample agents.")
    private @Nullable String collectorVersion;

    public FixCommand(CliContext cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() {
        boolean json = outputFormat.isJson("text");
        if (only != null && !List.of(REFERENCES, CATALOGUE, NAMES, BATCH).contains(only)) {
            throw CommandException.trouble("--only takes references, catalogue, names or batch");
        }
        FleetCollectors collectors = new FleetCollectors(version(), repository.components(cli));
        Path root = repository.folder(cli);
        RepositoryFix fix =
                new RepositoryFix(cli, root, RepositoryFiles.read(cli, root), collectors);
        if (only == null || only.equals(REFERENCES) || only.equals(CATALOGUE)) {
            fix.convertCopies(allowsRestart);
        }
        if (only == null || only.equals(CATALOGUE)) {
            fix.checkTogether(fix::upgradeSteps);
            fix.checkTogether(fix::updateCatalogueFragments);
            fix.checkTogether(fix::addRetryCopies);
        }
        if (only == null || only.equals(NAMES)) {
            fix.renameComponents();
        }
        if (only == null) {
            fix.offerExporterBatching();
        } else if (only.equals(BATCH)) {
            fix.checkTogether(fix::moveBatchingToExporters);
            // Without the batch processor, the error of a full queue reaches the receivers.
            if (!fix.files().changed().isEmpty()) {
                fix.checkTogether(fix::addRetryCopies);
            }
        }
        fix.finish(snapshot -> publicUrl.applyTo(snapshot, cli));
        if (writes()) {
            fix.files().write();
        }
        if (json) {
            cli.out().println(OutputText.json(value(fix)));
        } else {
            print(fix);
        }
        return check && !fix.files().changed().isEmpty() ? CommandException.NEGATIVE : 0;
    }

    private boolean writes() {
        return !diff && !check;
    }

    private Optional<String> version() {
        return Optional.ofNullable(collectorVersion)
                .map(text ->
                        SemanticVersion.parse(text)
                                // Elsewhere, 1.x counts as a distribution's own number and proves
                                // nothing.
                                .map(version ->
                                        version.major() == 0
                                                ? version.toString()
                                                : DefaultCollector.VERSION)
                                .orElseThrow(() ->
                                        CommandException.trouble(
                                                "--collector-version must be a release of the upstream collector, such as 0.164.0")));
    }

    private void print(RepositoryFix fix) {
        List<String> changed = fix.files().changed();
        for (String path : diff ? changed : List.<String>of()) {
            cli.out()
                    .print(
                            "--- %s\n+++ %1$s\n%s"
                                    .formatted(fix.files().shown(path), fix.files().diff(path)));
        }
        for (RepositoryFix.Line line : fix.report()) {
            cli.out().println(label(line.kind()) + " " + OutputText.plain(line.message()));
        }
        if (changed.isEmpty()) {
            cli.out().println("nothing to change");
            return;
        }
        cli.out()
                .println(
                        "%s %s: %s"
                                .formatted(
                                        writes() ? "changed" : "would change",
                                        Plural.of(changed.size(), "file"),
                                        String.join(
                                                ", ",
                                                changed.stream()
                                                        .map(fix.files()::shown)
                                                        .toList())));
    }

    private String label(RepositoryFix.Kind kind) {
        return switch (kind) {
            case CONVERTED -> writes() ? "converted" : "would convert";
            case RENAMED -> writes() ? "renamed" : "would rename";
            case UPDATED -> writes() ? "updated" : "would update";
            case MOVED -> writes() ? "moved" : "would move";
            case KEPT -> "kept";
            case NOTE -> "note:";
            case WARNING -> "warning:";
        };
    }

    private Value value(RepositoryFix fix) {
        Map<String, Value> fields = new LinkedHashMap<>();
        fields.put("formatVersion", Value.of("1.0"));
        fields.put("written", Value.of(writes()));
        fields.put(
                "files",
                new Value.Sequence(
                        fix.files().changed().stream()
                                .map(path ->
                                        pair(
                                                "file",
                                                fix.files().shown(path),
                                                "diff",
                                                fix.files().diff(path)))
                                .toList()));
        fields.put(
                "report",
                new Value.Sequence(
                        fix.report().stream()
                                .map(line ->
                                        pair(
                                                "kind",
                                                line.kind().name().toLowerCase(Locale.ROOT),
                                                "message",
                                                line.message()))
                                .toList()));
        return new Value.Mapping(fields);
    }

    private static Value pair(String key, String text, String secondKey, String secondText) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put(key, text);
        fields.put(secondKey, secondText);
        return Value.ofTexts(fields);
    }
}
