package dev.myriarch.myrctl.edit;

import dev.myriarch.delivery.edit.draft.Draft;
import dev.myriarch.fleet.gitops.io.DirectorySource;
import dev.myriarch.fleet.gitops.io.RepositoryLimits;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.RepositorySource;
import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.edit.save.DraftSaver;
import dev.myriarch.myrctl.edit.save.ReviewSamples;
import dev.myriarch.myrctl.edit.save.SavePlan;
import dev.myriarch.myrctl.edit.save.SavePlanner;
import dev.myriarch.myrctl.pipeline.PipelineCase;
import dev.myriarch.myrctl.pipeline.PipelineCaseFiles;
import dev.myriarch.myrctl.pipeline.SampleDirectories;
import dev.myriarch.myrctl.repo.Repository;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The user's GitOps directory. Any thread may read its tests; one at a time reads its objects. */
final class EditWorkspace {
    private final CliContext cli;
    private final Path root;
    private final RepositorySource source;
    private Optional<RepositorySource.Fetch.Content> known = Optional.empty();

    EditWorkspace(CliContext cli, Path root) {
        this.cli = cli;
        this.root = root;
        this.source =
                new DirectorySource(
                        cli.resolve(root), RepositoryLimits.DEFAULT, InstantSource.system());
    }

    String shown() {
        return cli.resolve(root).normalize().toString();
    }

    /**
     * The files as they are now. It reads none while their names, sizes and times stay the same.
     *
     * @throws CommandException when the directory cannot be read
     */
    RepositorySource.Fetch.Content read() {
        switch (source.fetch(known.map(RepositorySource.Fetch.Content::revision))) {
            case RepositorySource.Fetch.Failed(String message) ->
                    throw CommandException.trouble(message);
            case RepositorySource.Fetch.Content content -> known = Optional.of(content);
            case RepositorySource.Fetch.Unchanged _ -> {}
        }
        return known.orElseThrow();
    }

    /** A draft without edits, of a repository that has to be valid. */
    EditTarget open(Optional<String> fleet, Optional<String> sampleAgent) {
        RepositorySource.Fetch.Content content = read();
        Snapshot snapshot =
                Repository.of(cli.shown(root), content, Optional.empty()).snapshot("edit");
        List<String> fleets = EditTarget.fleets(snapshot);
        String chosen =
                fleet.or(() ->
                                fleets.stream()
                                        .filter(each ->
                                                sampleAgent
                                                        .filter(
                                                                EditTarget.sampleAgents(
                                                                                snapshot, each)
                                                                        ::contains)
                                                        .isPresent())
                                        .findFirst())
                        .or(() -> fleets.stream().findFirst())
                        .orElseThrow(() ->
                                CommandException.trouble(
                                        "%s has no fleet; \"myrctl init\" writes a repository with one"
                                                .formatted(shown())));
        EditTarget.requireAmong("the repository has no fleet", chosen, fleets);
        sampleAgent.ifPresent(name ->
                EditTarget.requireAmong(
                        "the fleet %s has no sample agent".formatted(chosen),
                        name,
                        EditTarget.sampleAgents(snapshot, chosen)));
        return EditTarget.of(Draft.open(content, chosen, sampleAgent), chosen, "");
    }

    /** None while they cannot be listed, which must not hide the draft; "myrctl test" says why. */
    List<String> testNames() {
        try {
            return List.copyOf(tests().keySet());
        } catch (CommandException e) {
            return List.of();
        }
    }

    PipelineCase test(String name) {
        Map<String, Supplier<PipelineCase>> tests = tests();
        EditTarget.requireAmong("the repository has no pipeline test", name, tests.keySet());
        return Objects.requireNonNull(tests.get(name)).get();
    }

    private Map<String, Supplier<PipelineCase>> tests() {
        Map<String, Supplier<PipelineCase>> tests = new TreeMap<>();
        for (PipelineCaseFiles files : SampleDirectories.tests(cli, root)) {
            files.list()
                    .tests()
                    .forEach((name, file) ->
                            tests.put(files.qualified(name), () -> files.read(file)));
        }
        return tests;
    }

    SavePlan plan(Draft draft, ReviewSamples samples, Value request) {
        return new SavePlanner(cli, root).plan(draft, samples, request);
    }

    Value save(SavePlan plan, Value request) {
        return new DraftSaver(cli, root).save(plan, request);
    }
}
