package dev.myriarch.myrctl.repo;

import dev.myriarch.delivery.edit.blueprint.StepFileEdit;
import dev.myriarch.delivery.edit.yaml.SourceFile;
import dev.myriarch.delivery.rollout.expectation.ChangeDraft;
import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.blueprint.entry.StepEntries;
import dev.myriarch.fleet.gitops.model.BlueprintObject;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.SampleAgent;
import dev.myriarch.fleet.gitops.model.SamplePaths;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.parse.ParsedFileCache;
import dev.myriarch.fleet.gitops.parse.RepositoryParser;
import dev.myriarch.fleet.gitops.sync.RepositorySource.Fetch.Content;
import dev.myriarch.fleet.gitops.validate.SnapshotValidator;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.TextDecoder;
import dev.myriarch.lib.base.TextException;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.fix.BatchMigration;
import dev.myriarch.myrctl.fix.BatchRefusal;
import dev.myriarch.myrctl.fix.CatalogueUpdate;
import dev.myriarch.myrctl.fix.CatalogueUpdate.Outcome;
import dev.myriarch.myrctl.fix.ComponentRenaming;
import dev.myriarch.myrctl.fix.CopyConversion;
import dev.myriarch.myrctl.fix.FixDeclarations;
import dev.myriarch.myrctl.fix.FleetCollectors;
import dev.myriarch.myrctl.fix.PipelineTestFiles;
import dev.myriarch.myrctl.fix.RemainingMentions;
import dev.myriarch.myrctl.fix.RenderingPair;
import dev.myriarch.myrctl.fix.StarterCorrection;
import dev.myriarch.myrctl.fix.StoredQueue;
import dev.myriarch.myrctl.pipeline.PipelineCaseFiles;
import dev.myriarch.myrctl.pipeline.SampleDirectories;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The steps of {@code myrctl fix}. Each is checked, and changes files in memory only. Confined to
 * one command.
 */
final class RepositoryFix {

    private final CliContext cli;
    private final Path root;
    private final Content content;
    private final FixedFiles files;
    private final FleetCollectors collectors;
    private final ParsedFileCache parsedFiles = new ParsedFileCache();
    private final Set<Line> report = new LinkedHashSet<>();

    /** A revision that renders as the files on disk do. */
    private Snapshot original;

    private Snapshot snapshot;
    private List<Issue> issues;
    private boolean defersChecks;
    private List<StoredQueue> renamedQueues = List.of();

    /** What a line of the report says. */
    enum Kind {
        CONVERTED,
        RENAMED,
        UPDATED,
        MOVED,
        KEPT,
        NOTE,
        WARNING
    }

    record Line(Kind kind, String message) {}

    /**
     * @throws CommandException when the repository is not valid
     */
    RepositoryFix(CliContext cli, Path root, Content content, FleetCollectors collectors) {
        this.cli = cli;
        this.root = root;
        this.content = content;
        this.collectors = collectors;
        this.files = new FixedFiles(cli, root, content.files());
        Repository onDisk = validate();
        this.original = onDisk.snapshot("fix");
        this.issues = onDisk.issues();
        this.snapshot = original;
    }

    FixedFiles files() {
        return files;
    }

    List<Line> report() {
        return List.copyOf(report);
    }

    /** Comes before all other changes. */
    void convertCopies(boolean allowsRestart) {
        CopyConversion.Result result =
                CopyConversion.plan(
                        snapshot,
                        content,
                        new CopyConversion.Options(collectors.components(), allowsRestart));
        result.files().forEach(files::put);
        result.validation().ifPresent(this::adopt);
        for (CopyConversion.Converted each : result.converted()) {
            say(Kind.CONVERTED, each.copy().subject() + " to a reference");
            if (each.isRepaired()) {
                say(
                        Kind.NOTE,
                        "%s gets the repairs of its entry, so its collectors restart"
                                .formatted(each.copy().subject()));
            }
        }
        result.kept().forEach(each -> say(Kind.KEPT, each.copy().subject() + ": " + each.reason()));
        if (!result.converted().isEmpty()) {
            say(
                    Kind.NOTE,
                    "upgrade all server replicas before you commit; older ones reject references");
        }
        if (!allowsRestart
                && result.converted().stream().noneMatch(CopyConversion.Converted::isRepaired)) {
            original = snapshot;
        }
    }

    /** Upgrades all steps of an entry together, because they can share processors. */
    void upgradeSteps() {
        Map<Step.Use, List<Step>> outdated = new LinkedHashMap<>();
        snapshot.blueprints().all().stream()
                .flatMap(each -> each.steps().stream())
                .forEach(step ->
                        StepEntries.bundled()
                                .upgrade(step)
                                .ifPresent(use ->
                                        outdated.computeIfAbsent(use, _ -> new ArrayList<>())
                                                .add(step)));
        outdated.forEach((use, steps) ->
                upgrade(use, steps)
                        .ifPresentOrElse(
                                problem ->
                                        say(
                                                Kind.KEPT,
                                                "the steps %s: with %s, %s"
                                                        .formatted(use.entry(), use, problem)),
                                () -> {
                                    say(
                                            Kind.UPDATED,
                                            "the steps %s to %s".formatted(use.entry(), use));
                                    say(
                                            Kind.NOTE,
                                            "upgrade all server replicas before you commit; older ones reject a new version of a step");
                                }));
    }

    private Optional<String> upgrade(Step.Use use, List<Step> steps) {
        Map<String, RepositoryFile> changed = new LinkedHashMap<>();
        try {
            for (Step step : steps) {
                String path = step.origin().file();
                changed.put(
                        path,
                        StepFileEdit.upgrade(
                                changed.getOrDefault(path, files.get(path)), step, use));
            }
        } catch (MyriarchException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
        return apply(List.copyOf(changed.values()));
    }

    /** An update that causes an error or a warning is left out. */
    void updateCatalogueFragments() {
        for (CatalogueUpdate.Candidate candidate : CatalogueUpdate.candidates(snapshot)) {
            switch (CatalogueUpdate.plan(snapshot, objectFiles(), candidate)) {
                case Outcome.Nothing _ -> {}
                case Outcome.Kept(String reason) ->
                        say(Kind.KEPT, candidate.subject() + ": " + reason);
                case Outcome.Updated update -> tryUpdate(candidate, update);
            }
        }
        for (var object : original.objects()) {
            if (object instanceof BlueprintObject blueprint) {
                for (StarterCorrection correction : StarterCorrection.values()) {
                    correct(blueprint, correction);
                }
            }
        }
    }

    private void correct(BlueprintObject blueprint, StarterCorrection correction) {
        String kept = "blueprint %s without %s: ".formatted(blueprint.name(), correction.text());
        switch (correction.plan(objectFiles(), blueprint.meta())) {
            case StarterCorrection.Result.NotNeeded _ -> {}
            case StarterCorrection.Result.NotEditable _ ->
                    say(
                            Kind.KEPT,
                            kept
                                    + "its YAML was restyled; copy the setting from a new \"myrctl init\"");
            case StarterCorrection.Result.Corrected(RepositoryFile file) ->
                    apply(List.of(file))
                            .ifPresentOrElse(
                                    problem -> say(Kind.KEPT, kept + "with it, " + problem),
                                    () ->
                                            say(
                                                    Kind.UPDATED,
                                                    "blueprint %s with %s"
                                                            .formatted(
                                                                    blueprint.name(),
                                                                    correction.text())));
        }
    }

    private void tryUpdate(CatalogueUpdate.Candidate candidate, Outcome.Updated update) {
        Optional<String> problem = apply(List.of(update.file()));
        if (problem.isPresent()) {
            say(
                    Kind.KEPT,
                    "%s: with the current entry, %s".formatted(candidate.subject(), problem.get()));
            return;
        }
        say(
                Kind.UPDATED,
                "%s to the current entry %s".formatted(candidate.subject(), update.entry()));
        update.notes().forEach(note -> say(Kind.NOTE, note));
    }

    /**
     * Runs steps, and checks their result once. Only if that finds a problem, it runs them again
     * and checks each change, to leave out the culprit.
     */
    void checkTogether(Runnable steps) {
        Snapshot before = snapshot;
        List<RepositoryFile> filesBefore = objectFiles();
        List<Line> reportBefore = report();
        defersChecks = true;
        steps.run();
        defersChecks = false;
        snapshot = before;
        if (!objectFiles().equals(filesBefore) && apply(List.of()).isPresent()) {
            filesBefore.forEach(files::put);
            report.retainAll(reportBefore);
            steps.run();
        }
    }

    /** Returns the error or new warning that the files would cause; then nothing changes. */
    private Optional<String> apply(List<RepositoryFile> changed) {
        List<RepositoryFile> old = changed.stream().map(each -> files.get(each.path())).toList();
        changed.forEach(files::put);
        Optional<Snapshot> unchecked =
                defersChecks
                        ? RepositoryParser.parseStored(
                                        snapshot.revision(), objectFiles(), parsedFiles)
                                .filter(each -> each.blueprints().findings().isEmpty())
                        : Optional.empty();
        if (unchecked.isPresent()) {
            snapshot = unchecked.get();
            return Optional.empty();
        }
        Repository next = validate();
        Optional<String> problem = problem(next);
        if (problem.isPresent()) {
            old.forEach(files::put);
        } else {
            adopt(next.result());
        }
        return problem;
    }

    private void adopt(SnapshotValidator.Result valid) {
        snapshot = valid.snapshot().orElseThrow();
        issues = valid.issues();
    }

    void addRetryCopies() {
        for (RetryCopyRepair repair : RetryCopyRepair.of(snapshot, issues)) {
            if (repair.isNeededIn(snapshot)) {
                repair.edit(files::get)
                        .map(file -> apply(List.of(file)))
                        .orElse(Optional.of("its YAML cannot be edited line by line"))
                        .ifPresentOrElse(
                                problem -> say(Kind.KEPT, repair.kept(problem)),
                                () -> say(Kind.UPDATED, repair.done()));
            }
        }
    }

    void offerExporterBatching() {
        for (String blueprint : BatchMigration.candidates(snapshot, objectFiles())) {
            say(
                    Kind.NOTE,
                    "blueprint %s has the batch processor, which the collector is phasing out; --only batch moves batching to its exporters"
                            .formatted(blueprint));
        }
    }

    void moveBatchingToExporters() {
        List<PipelineTestFiles> tests = pipelineTests();
        for (String blueprint : BatchMigration.candidates(snapshot, objectFiles())) {
            String kept = "processor batch in blueprint %s: ".formatted(blueprint);
            try {
                BatchMigration.Result result =
                        BatchMigration.plan(snapshot, objectFiles(), tests, blueprint);
                Optional<String> problem = apply(result.files());
                if (problem.isPresent()) {
                    say(Kind.KEPT, kept + "without it, " + problem.get());
                } else {
                    say(
                            Kind.MOVED,
                            "batching in blueprint %s to its exporters".formatted(blueprint));
                    result.notes().forEach(note -> say(Kind.NOTE, note));
                }
            } catch (BatchRefusal refusal) {
                say(Kind.KEPT, kept + refusal.getMessage());
            }
        }
        if (!files.changed().isEmpty()) {
            RemainingMentions.ofBatchMetrics(snapshot, objectFiles())
                    .forEach(each -> say(Kind.WARNING, located(each)));
        }
    }

    private String located(RemainingMentions.Found mention) {
        return "%s:%d: %s"
                .formatted(files.shown(mention.file()), mention.line(), mention.message());
    }

    /**
     * @throws CommandException when the result would differ by more than the names
     */
    void renameComponents() {
        ComponentRenaming.Result result =
                ComponentRenaming.plan(snapshot, objectFiles(), pipelineTests(), collectors);
        result.done().forEach(each -> say(Kind.RENAMED, each.subject() + " to " + each.newId()));
        result.refused().forEach((each, reason) -> say(Kind.KEPT, each.subject() + ": " + reason));
        result.remaining().forEach(each -> say(Kind.WARNING, located(each)));
        if (result.done().isEmpty()) {
            return;
        }
        result.files().forEach(files::put);
        renamedQueues = result.abandoned();
        Repository next = validate();
        Optional<String> problem =
                problem(next)
                        .or(() ->
                                RenderingPair.all(snapshot, next.snapshot("fix")).stream()
                                        .filter(pair -> !pair.differsOnlyBy(result.done()))
                                        .map(pair ->
                                                "more than the names would change for "
                                                        + pair.subject())
                                        .findFirst());
        if (problem.isPresent()) {
            throw CommandException.negative(
                    "nothing was written: with the new names, %s. Rename the components by hand"
                            .formatted(OutputText.plain(problem.get())));
        }
        adopt(next.result());
    }

    /**
     * Reports abandoned storage, declares the effects, and carries the change into the golden files
     * of the samples.
     *
     * @param served sets the public URL
     */
    void finish(UnaryOperator<Snapshot> served) {
        if (snapshot.equals(original)) {
            return;
        }
        List<RenderingPair> pairs = RenderingPair.all(original, snapshot);
        for (RenderingPair pair : pairs) {
            pair.abandoned()
                    .forEach(cost ->
                            say(
                                    Kind.WARNING,
                                    "fleet %s: %s".formatted(pair.fleet(), cost.message())));
        }
        renamedQueues.forEach(queue -> warnUnlessRendered(queue, pairs));
        FixDeclarations.drafts(original, snapshot, pairs).forEach(this::declare);
        Set<String> compared = pairs.stream().map(RenderingPair::fleet).collect(Collectors.toSet());
        original.fleets().stream()
                .filter(fleet -> !compared.contains(fleet.name()))
                .forEach(fleet ->
                        say(
                                Kind.WARNING,
                                "fleet %s: not checked, because it renders for no sample agent; \"myrctl plan\" checks it for its real agents"
                                        .formatted(fleet.name())));
        if (report.stream().anyMatch(line -> line.kind() == Kind.UPDATED)
                && SampleDirectories.tests(cli, root).stream()
                        .anyMatch(each -> !each.list().tests().isEmpty())) {
            say(
                    Kind.NOTE,
                    "updated fragments can change what pipeline tests need and get; run \"myrctl test --collector auto\"");
        }

        original.samples().stream()
                .filter(sample -> Files.exists(cli.resolve(root).resolve(goldenFile(sample))))
                .forEach(sample -> updateGolden(sample, served));
    }

    private void declare(ChangeDraft draft) {
        files.create(draft.path(), draft.yaml());
        say(
                Kind.NOTE,
                "%s declares the effect on %s; commit it with the change, or the rollout can pause"
                        .formatted(files.shown(draft.path()), String.join(", ", draft.fleets())));
    }

    /** A fragment can give a persistent queue to agents that no sample agent stands for. */
    private void warnUnlessRendered(StoredQueue queue, List<RenderingPair> pairs) {
        for (String fleet :
                original.fleetsByBlueprint().getOrDefault(queue.blueprint(), List.of())) {
            if (pairs.stream()
                    .filter(pair -> pair.fleet().equals(fleet))
                    .flatMap(pair -> pair.abandoned().stream())
                    .noneMatch(cost -> cost.component().equals(queue.exporter()))) {
                say(
                        Kind.WARNING,
                        "fleet %s: the change abandons the queue of the exporter %s on agents for which the blueprint %s stores it; \"myrctl plan\" counts them"
                                .formatted(fleet, queue.exporter(), queue.blueprint()));
            }
        }
    }

    private static String goldenFile(SampleAgent sample) {
        return SamplePaths.golden(SamplePaths.owner(sample), sample.name());
    }

    private void updateGolden(SampleAgent sample, UnaryOperator<Snapshot> served) {
        String before =
                SampleRendering.of(served.apply(original), sample, collectors.components()).text();
        String after =
                SampleRendering.of(served.apply(snapshot), sample, collectors.components()).text();
        String path = goldenFile(sample);
        if (before.equals(after)) {
            return;
        }
        try {
            RepositoryFile file = files.read(path);
            if (TextDecoder.decodeWithLineFeeds(file.content()).equals(before)) {
                SourceFile source = new SourceFile(file);
                files.put(source.with(after.replace("\n", source.lineEnd())));
            } else {
                notUpdated(
                        path,
                        "it differed from the rendering before; \"myrctl test --update\" rewrites it");
            }
        } catch (CommandException | TextException e) {
            notUpdated(path, e.getMessage());
        }
    }

    private List<PipelineTestFiles> pipelineTests() {
        List<PipelineTestFiles> tests = new ArrayList<>();
        for (PipelineCaseFiles directory : SampleDirectories.tests(cli, root)) {
            directory
                    .list()
                    .tests()
                    .forEach((name, file) ->
                            parse(
                                            directory.path(file),
                                            parse(
                                                    directory.path(
                                                            PipelineCaseFiles.goldenFile(name)),
                                                    Optional.empty()))
                                    .ifPresent(tests::add));
        }
        return tests;
    }

    private Optional<PipelineTestFiles> parse(String path, Optional<PipelineTestFiles> golden) {
        try {
            return Files.exists(cli.resolve(root.resolve(path)))
                    ? PipelineTestFiles.parse(files.read(path), golden)
                    : Optional.empty();
        } catch (CommandException | TextException | YamlException e) {
            notUpdated(path, e.getMessage());
            return Optional.empty();
        }
    }

    private void notUpdated(String path, @Nullable String reason) {
        say(Kind.WARNING, "%s is not updated: %s".formatted(files.shown(path), reason));
    }

    private Optional<String> problem(Repository next) {
        Optional<Snapshot> valid = next.result().snapshot();
        return valid.isEmpty()
                ? next.issues().stream().filter(Issue::isError).map(Issue::message).findFirst()
                : RenderingPair.all(snapshot, valid.get()).stream()
                        .flatMap(pair ->
                                pair.newProblem().stream()
                                        .map(text -> "%s (%s)".formatted(text, pair.subject())))
                        .findFirst();
    }

    private Repository validate() {
        return Repository.of(
                cli.shown(root),
                new Content(content.commit(), objectFiles(), content.issues()),
                collectors.components());
    }

    private List<RepositoryFile> objectFiles() {
        return content.files().stream().map(file -> files.get(file.path())).toList();
    }

    private void say(Kind kind, String message) {
        report.add(new Line(kind, message));
    }
}
