package dev.myriarch.myrctl.repo;

import dev.myriarch.delivery.catalogue.Addition;
import dev.myriarch.delivery.catalogue.AdditionRequest;
import dev.myriarch.delivery.catalogue.CatalogueBodies;
import dev.myriarch.delivery.catalogue.ChartValues;
import dev.myriarch.delivery.catalogue.FieldNotes;
import dev.myriarch.delivery.catalogue.PlannedAddition;
import dev.myriarch.delivery.catalogue.ReferenceAddition;
import dev.myriarch.delivery.catalogue.StepAddition;
import dev.myriarch.delivery.edit.blueprint.BlueprintFileEdit;
import dev.myriarch.delivery.rollout.expectation.DeclarationPlanner;
import dev.myriarch.fleet.blueprint.BlueprintParameter;
import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.entry.StepEntries;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.RepositorySource.Fetch.Content;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.yaml.format.FormatException;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.FormatOption;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.declare.ChangeFiles;
import dev.myriarch.myrctl.declare.EffectNotes;
import dev.myriarch.myrctl.report.ReportFormat;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the catalogue, or writes one of its entries into a blueprint. */
@Command(
        name = "add",
        description = {
            "Adds a source, processing step or destination from the catalogue to a blueprint. Without"
                    + " --blueprint it describes the entry; without ENTRY it lists the catalogue.",
            "It writes a few lines under sources, steps or destinations. \"myrctl add step\" lists and adds only steps.",
            "\"myrctl add change\" declares what the edits since --base do to the data flow, in a new file under changes/.",
            "Exit codes: 0 done, 1 nothing was written, 2 usage or other error."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class AddCommand implements Callable<Integer> {
    private final CliContext cli;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "ENTRY",
            description = "Catalogue entry, step, or change.")
    private @Nullable String entryName;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "STEP",
            description = "After step: the catalogue entry.")
    private @Nullable String stepName;

    @Option(names = "--blueprint", paramLabel = "NAME", description = "Blueprint to add it to.")
    private @Nullable String blueprint;

    @Option(
            names = "--param",
            paramLabel = "KEY=VALUE",
            description =
                    "Argument of the entry; separate the elements of a list by commas. Repeatable.")
    private Map<String, String> values = new LinkedHashMap<>();

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description =
                    "Name of the source, step or destination, and prefix of its parameters and variables (default: ENTRY).")
    private @Nullable String name;

    @Option(
            names = "--pipeline",
            paramLabel = "ID",
            description =
                    "Pipeline to join. Repeatable. Default: for a source the pipeline named after its"
                            + " signal, else all pipelines of the entry's signals.")
    private List<String> pipelines = new ArrayList<>();

    @Option(
            names = "--host-secrets",
            description =
                    "References the entry's secrets as host secrets, which the server rotates, instead of variables.")
    private boolean usesHostSecrets;

    @Option(names = "--dry-run", description = "Prints the YAML instead of writing it.")
    private boolean dryRun;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description =
                    "Directory with the GitOps objects (default: gitops if it exists, else the current one).")
    private @Nullable Path directory;

    @Option(
            names = "--expect",
            paramLabel = "ENTRY",
            description =
                    "With change: declares this instead, such as 'processor: filter/debug, between: [0.4, 1]'. Repeatable.")
    private List<String> expected = new ArrayList<>();

    @Option(
            names = "--fleet",
            paramLabel = "NAME",
            description =
                    "With change: a fleet to declare it for; required with --expect. Repeatable.")
    private List<String> fleets = new ArrayList<>();

    @Mixin private final DeclarationOptions declarations = new DeclarationOptions();

    @Mixin private final FormatOption format = new FormatOption();

    public AddCommand(CliContext cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() {
        boolean json = format.isJson("text");
        if (stepName != null && !isStep()) {
            throw CommandException.trouble("add takes one entry; give values as --param KEY=VALUE");
        }
        String wanted = isStep() ? stepName : entryName;
        if ("change".equals(entryName)) {
            if (json
                    || blueprint != null
                    || name != null
                    || usesHostSecrets
                    || !values.isEmpty()
                    || !pipelines.isEmpty()) {
                throw CommandException.trouble(
                        "add change takes none of the options of a catalogue entry; choose fleets with --fleet");
            }
            return declarations.addChange(
                    cli,
                    directory == null ? cli.repository() : directory,
                    fleets,
                    expected,
                    dryRun);
        }
        if (!expected.isEmpty() || !fleets.isEmpty() || declarations.hasBase()) {
            throw CommandException.trouble(
                    "--expect, --fleet and --base are for \"myrctl add change\"");
        }
        if (blueprint != null && (wanted == null || json)) {
            throw CommandException.trouble(
                    json
                            ? "--output json lists or describes entries; omit it with --blueprint"
                            : "name the entry to add; \"myrctl add\" lists them");
        }
        if (blueprint == null && (dryRun || !values.isEmpty() || !pipelines.isEmpty())) {
            throw CommandException.trouble("name the blueprint to add to, with --blueprint");
        }
        try {
            if (wanted == null) {
                List<CatalogueEntry> all =
                        Catalogue.bundled().entries().stream()
                                .filter(each -> !isStep() || StepEntries.isStep(each))
                                .toList();
                cli.out()
                        .print(
                                json
                                        ? OutputText.json(CatalogueBodies.list(all)) + "\n"
                                        : CatalogueText.list(all));
                return 0;
            }
            CatalogueEntry entry = Catalogue.bundled().entry(wanted);
            if (isStep() && !StepEntries.isStep(entry)) {
                throw CommandException.negative(StepEntries.bundled().notFound(entry.name()));
            }
            InstanceName instance =
                    new InstanceName(name == null ? entry.name() : name, usesHostSecrets);
            if (blueprint != null) {
                add(
                        new AdditionRequest(entry, blueprint, instance, values, pipelines)
                                .orSuccessor());
            } else if (json) {
                cli.out()
                        .println(OutputText.json(CatalogueBodies.entry(entry, instance).toValue()));
            } else {
                cli.out().print(CatalogueText.describe(entry, instance));
            }
            return 0;
        } catch (MyriarchException e) {
            throw CommandException.negative(
                    String.valueOf(e.getMessage())
                            .lines()
                            .map(OutputText::plain)
                            .collect(Collectors.joining("\n")));
        }
    }

    private boolean isStep() {
        return "step".equals(entryName);
    }

    private void add(AdditionRequest typed) {
        Path root = directory == null ? cli.repository() : directory;
        Content content = RepositoryFiles.read(cli, root);
        Repository before = Repository.of(cli.shown(root), content, Optional.empty());
        Snapshot snapshot = before.snapshot("add");
        AdditionRequest request = typed.fittedTo(snapshot);
        PlannedAddition addition = PlannedAddition.plan(snapshot, request);
        List<String> notes = new ArrayList<>(addition.notes());
        notes.addAll(FieldNotes.of(snapshot, request));
        String helmValues =
                ChartValues.of(snapshot, request).map(CatalogueText::helmValues).orElse("");
        if (usesHostSecrets && !helmValues.isEmpty()) {
            throw CommandException.negative(
                    "pods run the blueprint %s, and they get no host secrets; omit --host-secrets"
                            .formatted(request.blueprint()));
        }
        if (dryRun) {
            if (declarations.runsSamples(cli)) {
                notes.add("--dry-run runs no sample, so what is dropped is not checked");
            }
            cli.out().print(addition.yaml());
            cli.err().print(helmValues);
            notes.forEach(note -> cli.err().println("note: " + OutputText.plain(note)));
            return;
        }
        String path = addition.target().meta().origin().file();
        String shown = OutputText.plain(cli.shown(root.resolve(path)));
        List<RepositoryFile> files = new ArrayList<>(content.files());
        int index = files.stream().map(RepositoryFile::path).toList().indexOf(path);
        try {
            files.set(index, BlueprintFileEdit.apply(files.get(index), addition));
        } catch (FormatException e) {
            throw CommandException.negative(
                    "%s:%d: %s. Nothing was written; --dry-run prints the YAML to paste"
                            .formatted(shown, e.line(), e.getMessage()));
        } catch (MyriarchException e) {
            throw CommandException.negative(
                    OutputText.plain(String.valueOf(e.getMessage()))
                            + ". Nothing was written; --dry-run prints the YAML to paste");
        }
        Repository after =
                Repository.of(
                        cli.shown(root),
                        new Content(content.commit(), files, content.issues()),
                        Optional.empty());
        if (after.result().snapshot().isEmpty()) {
            throw CommandException.negative(
                    "nothing was written, because the repository would not be valid with %s\n%s"
                            .formatted(
                                    request.entry().name(),
                                    ReportFormat.TEXT
                                            .write(after.report("add", false))
                                            .stripTrailing()));
        }
        List<Issue> warnings = newWarnings(before, after);
        Snapshot next = after.snapshot("add");
        List<String> users =
                snapshot.fleetsByBlueprint().getOrDefault(request.blueprint(), List.of());
        DeclarationOptions.Proposal proposal =
                declarations.plan(
                        cli,
                        new DiffSides.Snapshots(snapshot, next, root),
                        fleet ->
                                DeclarationOptions.needsDeclarations(next, fleet)
                                        && users.contains(fleet.name()));
        RepositoryFiles.replace(cli.resolve(root.resolve(path)), files.get(index).content());
        cli.out()
                .println(
                        "added the %s %s to %s"
                                .formatted(addition.kind(), request.name().text(), shown));
        line("pipelines", addition.pipelines());
        line("parameters", parameters(addition));
        line("fleets", users);
        cli.out().print("\n" + CatalogueText.needs(request.entry(), request.name()) + helmValues);
        notes.forEach(note -> cli.out().println("note: " + OutputText.plain(note)));
        warnings.forEach(each ->
                cli.out()
                        .println(
                                "warning %s: %s"
                                        .formatted(each.code(), OutputText.plain(each.message()))));
        DeclarationPlanner effects = proposal.planner();
        effects.allowIdleSources();
        if (effects.omitMaskingLosses()) {
            cli.out()
                    .println(
                            "note: this loses or alters masking, so its rollout starts paused; \"myrctl diff\" names the loss, and \"myrctl add change\" declares it");
        }
        effects.drafts(next, proposal.named())
                .forEach(draft -> ChangeFiles.write(cli, root, draft));
        EffectNotes.of(effects, proposal.evidence())
                .forEach(each -> cli.out().println("note: " + each));
        cli.out()
                .println(
                        helmValues.isEmpty()
                                ? "next: review the change and commit it"
                                : "next: upgrade the Helm release with these values, then commit the change");
    }

    private static List<String> parameters(PlannedAddition addition) {
        return switch (addition) {
            case ReferenceAddition added -> added.parameters();
            case Addition pasted ->
                    pasted.parsed().parameters().stream().map(BlueprintParameter::name).toList();
            case StepAddition _ -> List.of();
        };
    }

    private void line(String label, List<String> names) {
        if (!names.isEmpty()) {
            cli.out()
                    .println(
                            "  %s: %s"
                                    .formatted(label, OutputText.plain(String.join(", ", names))));
        }
    }

    /** Compares warnings by message, because the new lines move the positions of the old ones. */
    private static List<Issue> newWarnings(Repository before, Repository after) {
        List<String> known = before.issues().stream().map(Issue::message).toList();
        return after.issues().stream()
                .filter(each ->
                        each.severity() == Issue.Severity.WARNING
                                && !known.contains(each.message()))
                .toList();
    }
}
