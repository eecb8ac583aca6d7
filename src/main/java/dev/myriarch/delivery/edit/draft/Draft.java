package dev.myriarch.delivery.edit.draft;

import dev.myriarch.delivery.catalogue.StepOrder;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.sync.RepositorySource.Fetch.Content;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The unsaved edits of one fleet: operations, applied to the files as they are on disk. When those
 * change, the operations are applied again, and one that no longer applies stays as a conflict. The
 * result is always a valid repository. Immutable.
 */
public final class Draft {
    static final int MAX_OPERATIONS = 100;

    private final DraftBase base;
    private final List<DraftOperation> operations;

    /** One for each operation; none while the files on disk cannot be edited. */
    private final List<Outcome> outcomes = new ArrayList<>();

    /**
     * @param operation with the values of its amendments
     * @param files after it; those before it if it is a conflict
     */
    record Outcome(
            DraftOperation operation,
            DraftFiles files,
            List<Issue> warnings,
            List<String> notes,
            Optional<EditRejectedException> conflict) {}

    /**
     * @param known outcomes on the same base and scope, which hold as far as the operations agree
     */
    private Draft(DraftBase base, List<DraftOperation> operations, List<Outcome> known) {
        this.base = base;
        this.operations = List.copyOf(operations);
        boolean isKnown = true;
        for (int index = 0; base.files().isPresent() && index < operations.size(); index++) {
            DraftOperation operation = amended(index);
            isKnown =
                    isKnown
                            && index < known.size()
                            && known.get(index).operation().equals(operation);
            outcomes.add(isKnown ? known.get(index) : run(operation));
        }
    }

    /**
     * @param sampleAgent empty for the fleet's first one
     */
    public static Draft open(Content disk, String fleet, Optional<String> sampleAgent) {
        return new Draft(DraftBase.of(disk, fleet, sampleAgent), List.of(), List.of());
    }

    /** The same operations on other files. */
    public Draft on(Content disk) {
        return disk.revision().equals(base.disk().revision())
                ? this
                : new Draft(
                        DraftBase.of(disk, base.fleet(), base.sampleAgent()),
                        operations,
                        List.of());
    }

    /**
     * @throws EditRejectedException if the operation does not apply, or keeps an earlier one from
     *     applying
     */
    public Draft apply(Value request, ShownFields fields) {
        DraftFiles present = requireFiles();
        if (operations.size() >= MAX_OPERATIONS) {
            throw new EditRejectedException(
                    "a draft holds at most %d edits; save it, and continue"
                            .formatted(MAX_OPERATIONS));
        }
        DraftOperation operation =
                new OperationReader(this, present.rendering(), fields)
                        .read(JsonObject.ofRequest(request));
        Draft next = with(Stream.concat(operations.stream(), Stream.of(operation)).toList());
        for (int index = 0; index <= outcomes.size(); index++) {
            Optional<EditRejectedException> conflict = next.outcomes.get(index).conflict();
            if (conflict.isPresent()
                    && (index == outcomes.size() || outcomes.get(index).conflict().isEmpty())) {
                throw conflict.get();
            }
        }
        return next.scope().equals(scope()) && next.requireFiles().changedSince(present).isEmpty()
                ? this
                : next;
    }

    public Draft undo() {
        return operations.isEmpty() ? this : discard(operations.size() - 1);
    }

    /** Without one operation and its amendments. */
    public Draft discard(int index) {
        if (index < 0 || index >= operations.size()) {
            throw new EditRejectedException("the draft has no such edit; reload the page");
        }
        List<Integer> amendments = amendments(index);
        return with(
                IntStream.range(0, operations.size())
                        .filter(each -> each != index && !amendments.contains(each))
                        .mapToObj(operations::get)
                        .toList());
    }

    private Draft with(List<DraftOperation> next) {
        return new Draft(
                base,
                next,
                chosenScope(next).equals(chosenScope(operations)) ? outcomes : List.of());
    }

    private List<Integer> amendments(int index) {
        if (!(operations.get(index) instanceof DraftOperation.Add add)) {
            return List.of();
        }
        return IntStream.range(index + 1, operations.size())
                .takeWhile(each ->
                        !(operations.get(each) instanceof DraftOperation.Add again
                                && again.name().equals(add.name())))
                .filter(each ->
                        operations.get(each) instanceof DraftOperation.Amend amend
                                && amend.name().equals(add.name()))
                .boxed()
                .toList();
    }

    private DraftOperation amended(int index) {
        List<Integer> amendments = amendments(index);
        return !amendments.isEmpty()
                        && operations.get(index) instanceof DraftOperation.Add add
                        && operations.get(amendments.getLast()) instanceof DraftOperation.Amend last
                ? new DraftOperation.Add(add.entry(), add.name(), last.values(), add.pipeline())
                : operations.get(index);
    }

    private Outcome run(DraftOperation operation) {
        DraftFiles before = requireFiles();
        List<String> notes = new ArrayList<>();
        try {
            if (operation instanceof DraftOperation.ChooseScope choice
                    && scopes().stream().noneMatch(each -> each.id().equals(choice.id()))) {
                throw new EditRejectedException(
                        "the fleets of the blueprint have changed; choose again");
            }
            DraftFiles after =
                    new OperationApplier(scope().orElseThrow(), notes).apply(before, operation);
            return new Outcome(
                    operation,
                    after,
                    after.changedSince(before).isEmpty() ? issues() : base.validate(after),
                    notes,
                    Optional.empty());
        } catch (EditRejectedException e) {
            return new Outcome(operation, before, issues(), List.of(), Optional.of(e));
        }
    }

    private static Optional<String> chosenScope(List<DraftOperation> operations) {
        return operations.reversed().stream()
                .filter(DraftOperation.ChooseScope.class::isInstance)
                .map(each -> ((DraftOperation.ChooseScope) each).id())
                .findFirst();
    }

    Optional<EditScope> scope() {
        return scopes().stream()
                .filter(each -> chosenScope(operations).equals(Optional.of(each.id())))
                .findFirst()
                .or(() -> scopes().stream().findFirst());
    }

    List<EditScope> scopes() {
        return base.scopes();
    }

    /** The source or destination that a component is part of, if the scope can rewrite it. */
    Optional<ReferenceForm> ownReference(String id) {
        DraftFiles files = requireFiles();
        return files.rendering()
                .reference(id)
                .filter(form -> ReferenceEdits.lock(files, scope().orElseThrow(), form).isEmpty());
    }

    /** The operation that added a component, if no later one has changed its settings. */
    Optional<DraftOperation.Add> additionOf(String id) {
        List<Value> settings = requireFiles().rendering().settings(id);
        for (int index = outcomes.size() - 1; index >= 0; index--) {
            List<Value> earlier =
                    (index == 0 ? base.files().orElseThrow() : outcomes.get(index - 1).files())
                            .rendering()
                            .settings(id);
            if (!earlier.equals(settings)) {
                return earlier.isEmpty()
                                && !StepOrder.marksSource(id)
                                && outcomes.get(index).operation() instanceof DraftOperation.Add add
                        ? Optional.of(add)
                        : Optional.empty();
            }
        }
        return Optional.empty();
    }

    Optional<DraftFiles> files() {
        return outcomes.isEmpty() ? base.files() : Optional.of(outcomes.getLast().files());
    }

    private DraftFiles requireFiles() {
        return files().orElseThrow(() -> new EditRejectedException(issues()));
    }

    /** The errors that prevent editing, or else the warnings that the draft adds. */
    List<Issue> issues() {
        if (base.files().isEmpty()) {
            return base.issues().stream().filter(Issue::isError).toList();
        }
        return outcomes.isEmpty() ? List.of() : outcomes.getLast().warnings();
    }

    /** On disk; empty while the files there are invalid. */
    public Optional<FleetRendering> before() {
        return base.files().map(DraftFiles::rendering);
    }

    /** With the operations; empty while the files on disk are invalid. */
    public Optional<FleetRendering> after() {
        return files().map(DraftFiles::rendering);
    }

    /**
     * What there is to save.
     *
     * @param titles of the edits, in the imperative
     * @param details the same with the values of steps
     */
    public record Changes(
            Content disk,
            List<RepositoryFile> files,
            List<String> titles,
            List<String> details,
            List<String> losses,
            List<String> notes) {}

    /**
     * @throws EditRejectedException while there is a conflict, or the files on disk are invalid
     */
    public Changes changes() {
        DraftFiles files = requireFiles();
        for (Outcome outcome : outcomes) {
            if (outcome.conflict().isPresent()) {
                throw new EditRejectedException(
                        "discard the edit \"%s\", which no longer applies: %s"
                                .formatted(
                                        outcome.operation().title(),
                                        outcome.conflict().get().getMessage()));
            }
        }
        List<RepositoryFile> changed = files.changedSince(base.files().orElseThrow());
        List<Outcome> lasting = new LastingEdits(before().orElseThrow(), outcomes).all();
        List<DraftOperation> edits =
                lasting.stream()
                        .map(Outcome::operation)
                        .filter(each ->
                                !(each instanceof DraftOperation.Amend
                                        || each instanceof DraftOperation.ChooseScope))
                        .toList();
        // A step that is gone again can leave a file behind, such as a new blueprint.
        List<String> paths = changed.stream().map(each -> "Edit " + each.path()).toList();
        return new Changes(
                base.disk(),
                changed,
                edits.isEmpty()
                        ? paths
                        : edits.stream().map(DraftOperation::title).distinct().toList(),
                edits.isEmpty()
                        ? paths
                        : edits.stream().map(DraftOperation::detail).distinct().toList(),
                edits.stream().flatMap(each -> each.losses().stream()).distinct().toList(),
                Stream.concat(
                                lasting.stream().flatMap(each -> each.notes().stream()),
                                issues().stream().map(Issue::message))
                        .distinct()
                        .toList());
    }

    public Value toValue() {
        Stream<PageObject> edits =
                IntStream.range(0, operations.size())
                        .mapToObj(index -> {
                            Optional<Outcome> outcome = outcomes.stream().skip(index).findFirst();
                            return new PageObject()
                                    .with("title", amended(index).title())
                                    .with(
                                            "conflict",
                                            outcome.flatMap(Outcome::conflict)
                                                    .map(EditRejectedException::getMessage)
                                                    .orElse(""))
                                    .with("notes", outcome.map(Outcome::notes).orElse(List.of()));
                        });
        return DraftView.of(this).with("fleet", base.fleet()).with("operations", edits).toValue();
    }
}
