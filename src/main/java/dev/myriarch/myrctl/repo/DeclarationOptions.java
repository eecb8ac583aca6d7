package dev.myriarch.myrctl.repo;

import static dev.myriarch.myrctl.cli.OutputText.plain;

import dev.myriarch.delivery.rollout.expectation.ChangeDraft;
import dev.myriarch.delivery.rollout.expectation.DeclarationPlanner;
import dev.myriarch.delivery.rollout.expectation.RenderedRevision;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.SampleAgent;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.TextDecoder;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.declare.ChangeFiles;
import dev.myriarch.myrctl.declare.EffectNotes;
import dev.myriarch.myrctl.declare.PendingChanges;
import dev.myriarch.myrctl.declare.PlanDeclarations;
import dev.myriarch.myrctl.declare.SampleEvidence;
import dev.myriarch.myrctl.pipeline.SampleDirectories;
import dev.myriarch.platform.gen.view.GitOpsPlanView;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options with which {@code add} and {@code plan} derive declarations from local files. */
public final class DeclarationOptions {
    @Option(
            names = "--base",
            paramLabel = "REV|DIR",
            description =
                    "What the files were before the change (default: HEAD for add change, the server's revision for plan --collector).")
    private @Nullable String base;

    @Option(
            names = "--drops-all",
            paramLabel = "NAME",
            description =
                    "With --collector: a source or service that is meant to lose all its sampled records. Repeatable.")
    private List<String> dropsAll = new ArrayList<>();

    @Mixin private final PipelineOptions pipelines = new PipelineOptions();

    boolean hasBase() {
        return base != null;
    }

    private DiffSides.Snapshots sides(CliContext cli, String defaultBase, Path folder) {
        return DiffSides.against(cli, base == null ? defaultBase : base, folder);
    }

    /** Whether the options ask to run the saved samples. */
    public boolean runsSamples(CliContext cli) {
        boolean runs = pipelines.runs(cli).isPresent();
        if (hasBase() && !runs) {
            throw CommandException.trouble("--base needs --collector PATH or --collector auto");
        }
        requireCollector(runs);
        return runs;
    }

    private void requireCollector(boolean isGiven) {
        if (!isGiven && !dropsAll.isEmpty()) {
            throw CommandException.trouble(
                    "--drops-all needs --collector PATH or --collector auto, and cannot be used with --expect");
        }
    }

    /** Adds what the saved samples show to the server's plan. */
    public GitOpsPlanView withMeasured(
            CliContext cli, GitOpsPlanView plan, String defaultBase, Path folder) {
        DiffSides.Snapshots both = sides(cli, defaultBase, folder);
        Predicate<Fleet> wanted = fleet -> fleet.selfTelemetry().isPresent();
        DeclarationPlanner derived = ofSampleAgents(both, wanted);
        SampleEvidence evidence = measure(cli, both, wanted, derived);
        var measured = new DeclarationPlanner();
        evidence.effects()
                .forEach((subject, effect) ->
                        derived.proposal(subject)
                                .filter(effect.bounds()::equals)
                                .ifPresent(each -> measured.addStated(subject, each)));
        evidence.drops().forEach(measured::addDrops);
        var pending = PendingChanges.between(both.before(), both.after());
        Set<String> named = named(pending, evidence);
        List<String> warnings = new ArrayList<>(evidence.unconfirmed(named));
        if (warnings.isEmpty()) {
            warnings.addAll(pending.advice(evidence, List.of()));
        }
        return PlanDeclarations.withMeasured(plan, measured, both.after(), named, warnings);
    }

    private Set<String> named(PendingChanges pending, SampleEvidence evidence) {
        return Stream.concat(dropsAll.stream(), pending.named(evidence))
                .collect(Collectors.toSet());
    }

    /** Under other policies, a declaration would only add a check that nobody has asked for. */
    public static boolean needsDeclarations(Snapshot snapshot, Fleet fleet) {
        return fleet.selfTelemetry().isPresent()
                && snapshot.policy(fleet.updates().configPolicy())
                        .filter(policy -> policy.gates().dataFlow().pausesOnUndeclaredEffect())
                        .isPresent();
    }

    /** Runs {@code myrctl add change}, and returns its exit code. */
    int addChange(
            CliContext cli, Path root, List<String> fleets, List<String> expected, boolean dryRun) {
        Snapshot repository = Repository.read(cli, root, Optional.empty()).snapshot("add");
        for (String fleet : fleets) {
            if (repository.fleet(fleet).isEmpty()) {
                throw CommandException.trouble(
                        AgentOptions.notFound(
                                "fleet",
                                fleet,
                                repository.fleets().stream().map(Fleet::name).toList()));
            }
        }
        if (!expected.isEmpty()) {
            requireCollector(false);
            return save(
                    cli,
                    root,
                    given(cli, repository, fleets, expected).drafts(repository, Set.of()),
                    List.of(),
                    dryRun);
        }
        DiffSides.Snapshots both = sides(cli, "HEAD", root);
        Proposal proposal =
                plan(
                        cli,
                        both,
                        fleet ->
                                fleets.isEmpty()
                                        ? fleet.selfTelemetry().isPresent()
                                        : fleets.contains(fleet.name()));
        forEachSample(
                both,
                fleet -> fleets.isEmpty() && fleet.selfTelemetry().isEmpty(),
                proposal.planner::addMasking);
        var pending = PendingChanges.between(both.before(), both.after());
        List<RepositoryFile> files = RepositoryFiles.read(cli, root).files();
        List<ChangeDraft> updates =
                pending.updates(
                        proposal.evidence,
                        proposal.named,
                        path ->
                                files.stream()
                                        .filter(each -> each.path().equals(path))
                                        .map(each -> TextDecoder.decode(each.content()))
                                        .findFirst()
                                        .orElse(""));
        List<String> notes = new ArrayList<>(EffectNotes.of(proposal.planner, proposal.evidence));
        // A file's range and confirmed losses hold for all its fleets, so --fleet must name them
        // all.
        List<ChangeDraft> covered = new ArrayList<>();
        for (ChangeDraft update : updates) {
            if (fleets.isEmpty() || fleets.containsAll(update.fleets())) {
                covered.add(update);
            } else {
                notes.add(
                        plain(
                                "%s was not updated, because it also applies to other fleets; run the command without --fleet and --drops-all to see what they lose"
                                        .formatted(update.path())));
            }
        }
        int exitCode =
                save(
                        cli,
                        root,
                        proposal.planner.drafts(repository, proposal.named),
                        covered,
                        dryRun);
        notes.addAll(pending.advice(proposal.evidence, updates));
        notes.forEach(each -> cli.err().println("note: " + each));
        if (exitCode != 0
                && notes.isEmpty()
                && proposal.evidence.effects().keySet().stream()
                        .noneMatch(proposal.planner.subjects()::contains)) {
            cli.err()
                    .println(
                            "the sample agents show no undeclared effect in a fleet with selfTelemetry"
                                    + (pending.changes().isEmpty()
                                            ? "; if the change is committed already, name the revision before it with --base"
                                            : ""));
        }
        return exitCode;
    }

    /** Returns the exit code. */
    private static int save(
            CliContext cli,
            Path root,
            List<ChangeDraft> drafts,
            List<ChangeDraft> updates,
            boolean dryRun) {
        if (dryRun) {
            cli.out()
                    .print(
                            Stream.concat(drafts.stream(), updates.stream())
                                    .map(each -> ChangeFiles.text(each.path(), each.yaml()))
                                    .collect(Collectors.joining("---\n")));
        } else {
            drafts.forEach(each -> ChangeFiles.write(cli, root, each));
            for (ChangeDraft update : updates) {
                Path file = root.resolve(update.path());
                RepositoryFiles.replace(cli.resolve(file), update.yaml());
                cli.out().println("updated %s from the samples".formatted(plain(cli.shown(file))));
            }
        }
        return drafts.isEmpty() && updates.isEmpty() ? CommandException.NEGATIVE : 0;
    }

    private static DeclarationPlanner given(
            CliContext cli, Snapshot repository, List<String> fleets, List<String> expected) {
        if (fleets.isEmpty()) {
            throw CommandException.trouble("name the fleets for --expect, with --fleet");
        }
        var planner = new DeclarationPlanner();
        for (DeclaredEffect effect : ChangeFiles.parse(expected)) {
            fleets.forEach(fleet -> planner.require(fleet, effect));
            fleets.stream()
                    .flatMap(fleet -> repository.declarations(fleet).stream())
                    .distinct()
                    .filter(each ->
                            effect.type() == DeclaredEffect.Type.FACTOR
                                    && each.effect().type() == DeclaredEffect.Type.FACTOR
                                    && each.effect().isAbout(effect.component(), effect.signal()))
                    .forEach(each ->
                            cli.err()
                                    .println(
                                            plain(
                                                    "note: %s has a factor for it too; if that is for the same change, keep only one, because factors multiply"
                                                            .formatted(each.location()))));
        }
        return planner;
    }

    /**
     * @param named the sources and services that the author means to drop completely
     */
    record Proposal(DeclarationPlanner planner, SampleEvidence evidence, Set<String> named) {}

    /**
     * From the sample agents, and with {@code --collector} from the saved samples too.
     *
     * @throws CommandException if a source or service loses everything, and the author has not
     *     named it
     */
    Proposal plan(CliContext cli, DiffSides.Snapshots both, Predicate<Fleet> wanted) {
        DeclarationPlanner planner = ofSampleAgents(both, wanted);
        SampleEvidence evidence = measure(cli, both, wanted, planner);
        Set<String> named = named(PendingChanges.between(both.before(), both.after()), evidence);
        List<String> losses = evidence.unconfirmed(named);
        if (!losses.isEmpty()) {
            throw CommandException.negative(
                    "nothing was written:\n  " + String.join("\n  ", losses));
        }
        Set<String> unsampled =
                both.after().fleets().stream()
                        .filter(wanted)
                        .map(Fleet::name)
                        .collect(Collectors.toCollection(TreeSet::new));
        both.after()
                .samples()
                .forEach(sample ->
                        fleet(both.after(), sample).map(Fleet::name).ifPresent(unsampled::remove));
        if (!unsampled.isEmpty()) {
            cli.err()
                    .println(
                            "note: no sample agent shows the effect on %s; myrctl plan prints what to declare there"
                                    .formatted(String.join(", ", unsampled)));
        }
        return new Proposal(planner, evidence, named);
    }

    /** Runs the saved samples if there is a collector, and prints what they show. */
    private SampleEvidence measure(
            CliContext cli,
            DiffSides.Snapshots both,
            Predicate<Fleet> wanted,
            DeclarationPlanner planner) {
        Optional<PipelineRuns> runs = pipelines.runs(cli);
        requireCollector(runs.isPresent());
        SampleEvidence evidence =
                runs.map(each ->
                                new SampleComparison(
                                                SampleDirectories.tests(cli, both.folder()), each)
                                        .evidence(
                                                both,
                                                name ->
                                                        both.after()
                                                                .fleet(name)
                                                                .filter(wanted)
                                                                .isPresent()))
                        .orElse(SampleEvidence.NONE);
        evidence.applyTo(planner).forEach(cli.err()::println);
        // Otherwise these lines would follow the result on standard output.
        cli.err().flush();
        return evidence;
    }

    private static DeclarationPlanner ofSampleAgents(
            DiffSides.Snapshots both, Predicate<Fleet> wanted) {
        var planner = new DeclarationPlanner();
        forEachSample(both, wanted, planner::add);
        return planner;
    }

    @FunctionalInterface
    private interface SampleChange {
        void accept(String fleet, RenderedRevision before, RenderedRevision after);
    }

    private static void forEachSample(
            DiffSides.Snapshots both, Predicate<Fleet> wanted, SampleChange change) {
        for (SampleAgent sample : both.after().samples()) {
            Optional<Fleet> old = fleet(both.before(), sample);
            Optional<Fleet> next = fleet(both.after(), sample).filter(wanted);
            if (old.isPresent() && next.isPresent()) {
                change.accept(
                        next.get().name(),
                        render(both.before(), old.get(), sample),
                        render(both.after(), next.get(), sample));
            }
        }
    }

    private static Optional<Fleet> fleet(Snapshot snapshot, SampleAgent sample) {
        return SampleRendering.of(snapshot, sample, Optional.empty())
                .fleet()
                .flatMap(snapshot::fleet);
    }

    private static RenderedRevision render(Snapshot snapshot, Fleet fleet, SampleAgent sample) {
        return RenderedRevision.of(
                snapshot.render(
                        fleet,
                        snapshot.hypothetical(
                                sample.attributes(), sample.labels(), sample.components())),
                snapshot.declarations(fleet.name()),
                true);
    }
}
