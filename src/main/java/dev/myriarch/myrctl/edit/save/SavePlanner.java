package dev.myriarch.myrctl.edit.save;

import dev.myriarch.delivery.edit.draft.Draft;
import dev.myriarch.delivery.edit.draft.EditRejectedException;
import dev.myriarch.delivery.edit.draft.FleetRendering;
import dev.myriarch.delivery.edit.draft.PageObject;
import dev.myriarch.delivery.edit.draft.TeamDirectory;
import dev.myriarch.fleet.gitops.model.SampleAgent;
import dev.myriarch.fleet.gitops.model.SamplePaths;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.RepositorySource.Fetch.Content;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.pipeline.PipelineCaseFiles;
import dev.myriarch.myrctl.pipeline.PipelineException;
import dev.myriarch.myrctl.pipeline.SampleDrops;
import dev.myriarch.myrctl.repo.OutputRedaction;
import dev.myriarch.myrctl.repo.SampleRendering;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Works out the files of a save, and writes nothing. Immutable. */
public final class SavePlanner {
    private final WorkingTree tree;
    private final UserGit git;

    public SavePlanner(CliContext cli, Path root) {
        this.tree = new WorkingTree(cli.resolve(root));
        this.git = new UserGit(tree.root(), cli.environment());
    }

    /**
     * @throws EditRejectedException if the draft cannot be saved as requested
     */
    public SavePlan plan(Draft draft, ReviewSamples samples, Value request) {
        try {
            return new Planning(draft, samples, JsonObject.ofRequest(request)).plan();
        } catch (PipelineException e) {
            throw new EditRejectedException("the test does not run: " + e.getMessage());
        }
    }

    /** Confined to one plan. */
    private final class Planning {
        private final Draft.Changes changes;
        private final FleetRendering onDisk;
        private final FleetRendering previewed;
        private final TeamDirectory team;
        private final ReviewSamples samples;
        private final JsonObject options;
        private final List<PlannedFile> files = new ArrayList<>();
        private final List<String> notes;
        private final ReviewFindings findings = new ReviewFindings();
        private final List<String> volume = new ArrayList<>();

        Planning(Draft draft, ReviewSamples samples, JsonObject options) {
            this.changes = draft.changes();
            this.onDisk = draft.before().orElseThrow();
            this.previewed = draft.after().orElseThrow();
            this.team = TeamDirectory.of(onDisk.snapshot(), onDisk.fleet());
            this.samples = samples;
            this.options = options;
            this.notes = new ArrayList<>(changes.notes());
            if (samples.shown().isEmpty()) {
                notes.addFirst(
                        "this change has no working preview; check it with \"myrctl validate --collector auto\"");
            }
        }

        SavePlan plan() {
            Optional<CommitBase> base = Optional.empty();
            Optional<String> obstacle = Optional.empty();
            try {
                base = Optional.of(new CommitBase(git.read(git.head()), git.uncommitted()));
            } catch (EditRejectedException e) {
                obstacle = Optional.of(e.getMessage());
            }
            List<String> uncommitted =
                    base.map(each -> each.includable(changes.disk(), team)).orElse(List.of());
            List<String> included =
                    options.optionalFlag("includeUncommitted").orElse(false)
                            ? uncommitted
                            : List.of();
            Snapshot before = addEdits(base.map(CommitBase::head).orElse(changes.disk()), included);
            List<ChangedFleet> fleets = ChangedFleet.between(before, previewed.snapshot());
            EffectPlan effects = addEffects(before, fleets);
            addGoldenRenderings(before);
            addMasking(fleets);
            ChangeDescription texts = describe(included, effects);
            boolean hasTest = options.optionalFlag("test").orElse(false);
            int withoutTest = findings.texts().size();
            if (hasTest) {
                addTest(texts);
            }
            files.forEach(each -> tree.require(each.path(), each.disk()));
            if (base.isPresent()) {
                obstacle = base.get().obstacle(files, included, previewed, hasTest);
            }
            List<String> warnings = findings.texts();
            var commit =
                    new SavePlan.CommitProposal(
                            base.map(each -> each.head().revision()),
                            obstacle,
                            texts.name(base.isPresent() ? git::hasBranch : _ -> false),
                            texts.message(
                                    fleets.stream().map(each -> each.fleet().name()).toList(),
                                    warnings),
                            texts.pullRequest(fleets, files, effects.rows(), warnings, notes));
            return new SavePlan(
                    changes.disk().revision(),
                    files,
                    commit,
                    effects.unconfirmed(),
                    new PageObject()
                            .with(
                                    "fleets",
                                    fleets.stream()
                                            .map(each ->
                                                    new PageObject()
                                                            .with("name", each.fleet().name())
                                                            .with("note", each.note())))
                            .with("effects", effects.rows().stream())
                            .with("drops", effects.dropRows())
                            .with("findings", warnings)
                            .with("testFindings", Value.of(warnings.size() - withoutTest))
                            .with("volume", texts.volume())
                            .with("notes", notes)
                            .with("testUnavailable", testObstacle().orElse(""))
                            .with("uncommitted", uncommitted));
        }

        /** Returns the repository without the edits of this save. */
        private Snapshot addEdits(Content head, List<String> included) {
            Map<String, byte[]> edited = new TreeMap<>();
            changes.files().forEach(each -> edited.put(each.path(), each.content()));
            List<PlannedFile> undone = new ArrayList<>();
            Stream.concat(edited.keySet().stream(), included.stream())
                    .distinct()
                    .forEach(path -> {
                        byte[] disk = CommitBase.bytes(changes.disk(), path);
                        byte[] old = included.contains(path) ? CommitBase.bytes(head, path) : disk;
                        PlannedFile.Kind kind =
                                edited.containsKey(path)
                                        ? PlannedFile.Kind.EDIT
                                        : PlannedFile.Kind.UNCOMMITTED;
                        files.add(
                                new PlannedFile(
                                        path, kind, old, disk, edited.getOrDefault(path, disk)));
                        undone.add(new PlannedFile(path, kind, disk, disk, old));
                    });
            return included.isEmpty()
                    ? onDisk.snapshot()
                    : CommitBase.snapshot(changes.disk(), undone)
                            .orElseThrow(() ->
                                    new EditRejectedException(
                                            "the repository is not valid without your uncommitted edits, so their effect is unknown; commit them first"));
        }

        private EffectPlan addEffects(Snapshot before, List<ChangedFleet> fleets) {
            var effects =
                    new EffectPlan(
                            previewed,
                            options.textMap("factors"),
                            Set.copyOf(options.texts("dropsAll")));
            runSamples(before, fleets, effects);
            fleets.forEach(effects::add);
            files.addAll(effects.files(team));
            notes.addAll(effects.notes());
            return effects;
        }

        /** Otherwise {@code myrctl test} would fail in the pull request. */
        private void addGoldenRenderings(Snapshot before) {
            for (SampleAgent sample : previewed.snapshot().samples()) {
                String path = SamplePaths.golden(SamplePaths.owner(sample), sample.name());
                if (!tree.exists(path) || CommitBase.bytes(changes.disk(), path).length > 0) {
                    continue;
                }
                String text =
                        SampleRendering.of(previewed.snapshot(), sample, Optional.empty()).text();
                if (text.equals(SampleRendering.of(before, sample, Optional.empty()).text())) {
                    continue;
                }
                if (team.contains(path)) {
                    byte[] old = tree.read(path);
                    files.add(
                            new PlannedFile(
                                    path,
                                    PlannedFile.Kind.GOLDEN,
                                    old,
                                    old,
                                    text.getBytes(StandardCharsets.UTF_8)));
                } else {
                    notes.add(
                            "%s is outside the fleet's boundary and is now outdated; \"myrctl test --update\" rewrites it"
                                    .formatted(path));
                }
            }
            if (!files.isEmpty()
                    && (tree.exists(SamplePaths.TESTS)
                            || tree.exists(team.prefix() + SamplePaths.TESTS))) {
                notes.add(
                        "the existing pipeline tests were not run; \"myrctl test --collector auto\" runs them");
            }
        }

        /** Uncommitted edits that the save includes count as part of the change. */
        private void runSamples(Snapshot before, List<ChangedFleet> fleets, EffectPlan effects) {
            Optional<Value> old = previewed.in(before).map(FleetRendering::config);
            SecretRedactor redactor = new OutputRedaction(before, previewed.snapshot()).redactor();
            List<String> gaps = new ArrayList<>();
            // One sample after the other, because the replays of all need not fit into memory.
            for (ReviewSamples.Sample sample : samples.all()) {
                String prefix = redactor.removeKnown(samples.prefix(sample));
                SampleRuns runs;
                try {
                    runs = sample.runs().get();
                } catch (PipelineException | CommandException _) {
                    // Its message can quote a record.
                    gaps.add(
                            "not covered: %s does not run with the change; its preview says why"
                                    .formatted(redactor.removeKnown(sample.label())));
                    continue;
                }
                old.filter(each -> !each.equals(previewed.config()))
                        .ifPresent(each -> effects.measure(each, runs, redactor));
                findings.addSample(prefix, runs.findings(old.orElse(Value.ofNull()), redactor));
                old.ifPresent(
                        each -> volume(runs, each).forEach(line -> volume.add(prefix + line)));
            }
            findings.addUncovered(old.orElse(Value.ofNull()), previewed.config());
            gaps.forEach(findings::add);
            String open = previewed.fleet().name();
            if (gaps.size() < samples.all().size()
                    && fleets.stream().anyMatch(each -> !each.fleet().name().equals(open))) {
                findings.add("not covered: the records ran only through the fleet " + open);
            }
        }

        /** A gain is only a note. */
        private void addMasking(List<ChangedFleet> fleets) {
            List<String> warnings = new ArrayList<>();
            ChangedFleet.masking(fleets)
                    .forEach((change, names) -> {
                        String where =
                                fleets.size() > 1 ? " (in " + String.join(", ", names) + ")" : "";
                        change.warning()
                                .ifPresentOrElse(
                                        text -> warnings.add(text + where),
                                        () -> notes.add(findings.hide(change.text() + where)));
                    });
            findings.addFirst(warnings);
        }

        private static List<String> volume(SampleRuns runs, Value before) {
            try {
                return runs.volume(before);
            } catch (PipelineException e) {
                return List.of("not measured, because the records do not run without the change");
            }
        }

        private ChangeDescription describe(List<String> included, EffectPlan effects) {
            SecretRedactor redactor = new OutputRedaction(previewed.snapshot()).redactor();
            UnaryOperator<List<String>> shown =
                    edits ->
                            edits.isEmpty() && included.isEmpty()
                                    ? List.of("Add a pipeline test")
                                    : Stream.concat(
                                                    edits.stream(),
                                                    included.stream().map(path -> "Edit " + path))
                                            .map(redactor::removeKnown)
                                            .map(findings::hide)
                                            .distinct()
                                            .toList();
            return new ChangeDescription(
                    previewed.fleet().name(),
                    shown.apply(changes.titles()),
                    shown.apply(changes.details()),
                    volume.stream().map(findings::hide).toList(),
                    Stream.concat(effects.drops().map(SampleDrops::text), changes.losses().stream())
                            .toList());
        }

        private Optional<String> testObstacle() {
            if (previewed.sample().isEmpty()) {
                return Optional.of(
                        "a test needs a sample agent of this fleet; add one in "
                                + team.prefix()
                                + SamplePaths.AGENTS);
            }
            return samples.shown().isEmpty()
                    ? Optional.of("a test needs records and a working preview")
                    : Optional.empty();
        }

        private void addTest(ChangeDescription texts) {
            if (testObstacle().isPresent()) {
                throw new EditRejectedException(testObstacle().orElseThrow());
            }
            String directory = team.prefix() + SamplePaths.TESTS;
            String name =
                    texts.name(each ->
                            Stream.of(
                                            each + ".yaml",
                                            each + ".yml",
                                            each + ".json",
                                            PipelineCaseFiles.goldenFile(each))
                                    .anyMatch(file -> tree.exists(directory + file)));
            files.addAll(
                    new PipelineCaseWriter(
                                    previewed, samples.shown().orElseThrow(), notes, findings)
                            .files(directory, name));
        }
    }
}
