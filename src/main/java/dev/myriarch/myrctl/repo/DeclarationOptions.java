package dev.myriarch.myrctl.repo;

import dev.myriarch.delivery.rollout.expectation.ChangeDraft;
import dev.myriarch.delivery.rollout.expectation.DeclarationPlanner;
import dev.myriarch.delivery.rollout.expectation.RenderedRevision;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.SampleAgent;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.declare.ChangeFiles;
import dev.myriarch.myrctl.declare.MissingFactor;
import dev.myriarch.myrctl.pipeline.SampleDirectories;
import dev.myriarch.myrctl.pipeline.SampleFactors.Factor;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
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

    @Mixin private final PipelineOptions pipelines = new PipelineOptions();

    boolean hasBase() {
        return base != null;
    }

    private DiffSides.Snapshots sides(CliContext cli, String defaultBase, Path folder) {
        return DiffSides.against(cli, base == null ? defaultBase : base, folder);
    }

    /** Whether {@code plan} is to run the saved samples. */
    public boolean runsSamples(CliContext cli) {
        boolean runs = pipelines.runs(cli).isPresent();
        if (hasBase() && !runs) {
            throw CommandException.trouble("--base needs --collector PATH or --collector auto");
        }
        return runs;
    }

    /**
     * @param subjects the components that the drafts give a factor
     */
    public record Measured(List<ChangeDraft> drafts, List<DeclarationPlanner.Subject> subjects) {}

    /** Only what the saved samples add to the effects that the configurations show. */
    public Measured measure(CliContext cli, String defaultBase, Path folder) {
        DiffSides.Snapshots both = sides(cli, defaultBase, folder);
        Predicate<Fleet> wanted = fleet -> fleet.selfTelemetry().isPresent();
        DeclarationPlanner derived = ofSampleAgents(both, wanted);
        var measured = new DeclarationPlanner();
        List<DeclarationPlanner.Subject> subjects = new ArrayList<>();
        factors(cli, both, wanted)
                .forEach((subject, factor) -> {
                    if (addMeasured(cli, derived, subject, factor)
                            && measured.addMeasured(subject, factor.value())) {
                        subjects.add(subject);
                    }
                });
        return new Measured(measured.drafts(both.after()), subjects);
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
        DeclarationPlanner planner =
                expected.isEmpty()
                        ? plan(
                                cli,
                                sides(cli, "HEAD", root),
                                fleet ->
                                        fleets.isEmpty()
                                                ? fleet.selfTelemetry().isPresent()
                                                : fleets.contains(fleet.name()))
                        : given(cli, repository, fleets, expected);
        List<ChangeDraft> drafts = planner.drafts(repository);
        if (dryRun) {
            cli.out()
                    .print(
                            drafts.stream()
                                    .map(each -> ChangeFiles.text(each.path(), each.yaml()))
                                    .collect(Collectors.joining("---\n")));
        } else {
            drafts.forEach(each -> ChangeFiles.write(cli, root, each));
        }
        MissingFactor.notes(planner).forEach(each -> cli.err().println("note: " + each));
        if (drafts.isEmpty() && planner.missingFactors().isEmpty()) {
            cli.err()
                    .println(
                            "the sample agents show no undeclared effect in a fleet with selfTelemetry; if the change is committed already, name the revision before it with --base");
        }
        return drafts.isEmpty() ? CommandException.NEGATIVE : 0;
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
                                            OutputText.plain(
                                                    "note: %s has a factor for it too; if that is for the same change, keep only one, because factors multiply"
                                                            .formatted(each.location()))));
        }
        return planner;
    }

    /** From the sample agents, and with {@code --collector} from the saved samples too. */
    DeclarationPlanner plan(CliContext cli, DiffSides.Snapshots both, Predicate<Fleet> wanted) {
        DeclarationPlanner planner = ofSampleAgents(both, wanted);
        factors(cli, both, wanted)
                .forEach((subject, factor) -> addMeasured(cli, planner, subject, factor));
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
        return planner;
    }

    /** Whether the planner uses the factor. Warns if it does, and the sample is too small. */
    private static boolean addMeasured(
            CliContext cli,
            DeclarationPlanner planner,
            DeclarationPlanner.Subject subject,
            Factor factor) {
        boolean isUsed = planner.addMeasured(subject, factor.value());
        if (isUsed && factor.shortfall() > 1) {
            String warning =
                    "warning: the sample is too small for a reliable factor of %s in %s, so the rollout can pause; tap %d times as many records with --max-records, or state the factor"
                            .formatted(
                                    subject.key().component().id(),
                                    subject.fleet(),
                                    factor.shortfall());
            cli.err().println(OutputText.plain(warning));
        }
        return isUsed;
    }

    private Map<DeclarationPlanner.Subject, Factor> factors(
            CliContext cli, DiffSides.Snapshots both, Predicate<Fleet> wanted) {
        Map<DeclarationPlanner.Subject, Factor> factors = new LinkedHashMap<>();
        pipelines
                .runs(cli)
                .ifPresent(runs -> {
                    factors.putAll(
                            new SampleComparison(SampleDirectories.tests(cli, both.folder()), runs)
                                    .factors(both));
                    if (factors.isEmpty()) {
                        cli.err()
                                .println(
                                        "note: no saved sample gives a factor; myrctl diff --data shows what the change does to them");
                    }
                });
        factors.keySet()
                .removeIf(each -> both.after().fleet(each.fleet()).filter(wanted).isEmpty());
        return factors;
    }

    private static DeclarationPlanner ofSampleAgents(
            DiffSides.Snapshots both, Predicate<Fleet> wanted) {
        var planner = new DeclarationPlanner();
        for (SampleAgent sample : both.after().samples()) {
            Optional<Fleet> old = fleet(both.before(), sample);
            Optional<Fleet> next = fleet(both.after(), sample).filter(wanted);
            if (old.isPresent() && next.isPresent()) {
                planner.add(
                        next.get().name(),
                        render(both.before(), old.get(), sample),
                        render(both.after(), next.get(), sample));
            }
        }
        return planner;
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
