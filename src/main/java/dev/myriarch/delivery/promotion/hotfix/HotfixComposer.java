package dev.myriarch.delivery.promotion.hotfix;

import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.PromotedRevision;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.parse.RepositoryParser;
import dev.myriarch.fleet.gitops.validate.SnapshotValidator;
import dev.myriarch.lib.base.BoundedCache;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.names.HotfixId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Composes and validates the files of a revision with hotfixes. It takes whole files and never
 * merges lines, so each file is as some commit has it. Thread-safe.
 */
public final class HotfixComposer {
    private static final Duration MAX_VALIDATION_TIME = Duration.ofSeconds(20);
    private static final Duration RETRY_DELAY = Duration.ofMinutes(2);
    private static final int MAX_CACHED = 4096;

    private static final PromotionOutcome NOT_KEPT =
            new PromotionOutcome.Refused(
                    "the server has not kept the files of the revision before it; promote it with the revisions before it");

    private final Function<String, Optional<List<RepositoryFile>>> kept;
    private final InstantSource clock;

    /** The files of a revision never change, and the leader asks again in every pass. */
    private final BoundedCache<HotfixSources, PromotionOutcome> outcomes =
            BoundedCache.clearedWhenFull(MAX_CACHED);

    /** So that a slow validation does not delay every pass of the leader. */
    private final Map<HotfixSources, Instant> timedOutUntil = new ConcurrentHashMap<>();

    /**
     * @param kept returns the files of a revision
     */
    public HotfixComposer(
            Function<String, Optional<List<RepositoryFile>>> kept, InstantSource clock) {
        this.kept = kept;
        this.clock = clock;
    }

    /**
     * @param paths of the last patch that was applied
     */
    private record Composition(
            FileTree base, FileTree result, List<String> paths, List<String> conflicts) {}

    /**
     * @throws MyriarchException when the validation times out
     */
    public PromotionOutcome check(HotfixSources sources) {
        PromotionOutcome known = outcomes.get(sources);
        if (known != null) {
            return known;
        }
        timedOutUntil.values().removeIf(clock.instant()::isAfter);
        if (timedOutUntil.containsKey(sources)) {
            throw timeout();
        }
        PromotionOutcome outcome =
                compose(sources).map(each -> validate(sources, each)).orElse(NOT_KEPT);
        outcomes.put(sources, outcome);
        return outcome;
    }

    /** Of sources that {@link #check} accepts. */
    public List<RepositoryFile> files(HotfixSources sources) {
        return compose(sources)
                .orElseThrow(() ->
                        new MyriarchException(
                                ErrorCode.CONFLICT,
                                "the revisions of the fleet have changed meanwhile; try again"))
                .result()
                .files();
    }

    /**
     * Whether a later revision has restored every file of the patch: to what it was before the
     * patch, or before all hotfixes.
     */
    public boolean isUndone(Hotfix.Patch patch, String base, String later) {
        List<FileTree> trees = read(patch.parent(), patch.revision(), base, later);
        if (trees.isEmpty()) {
            return false;
        }
        FileTree before = trees.get(0);
        FileTree after = trees.get(1);
        FileTree now = trees.get(3);
        return before.differences(after).stream()
                .allMatch(path ->
                        !now.hasSame(path, after)
                                && (now.hasSame(path, before) || now.hasSame(path, trees.get(2))));
    }

    /** Empty unless all are kept. */
    private List<FileTree> read(String... revisions) {
        List<FileTree> trees =
                Stream.of(revisions)
                        .map(kept)
                        .flatMap(Optional::stream)
                        .map(FileTree::new)
                        .toList();
        return trees.size() == revisions.length ? trees : List.of();
    }

    private Optional<Composition> compose(HotfixSources sources) {
        Optional<Composition> composition =
                kept.apply(sources.base().revision())
                        .map(FileTree::new)
                        .map(base -> new Composition(base, base, List.of(), List.of()));
        for (Hotfix.Patch patch : sources.patches()) {
            composition =
                    composition.flatMap(each ->
                            each.conflicts().isEmpty() ? apply(patch, each) : Optional.of(each));
        }
        return composition;
    }

    private Optional<Composition> apply(Hotfix.Patch patch, Composition onto) {
        return Optional.of(read(patch.parent(), patch.revision()))
                .filter(trees -> !trees.isEmpty())
                .map(trees -> {
                    List<String> paths = trees.getFirst().differences(trees.getLast());
                    return new Composition(
                            onto.base(),
                            onto.result().taking(paths, trees.getLast()),
                            paths,
                            paths.stream()
                                    .filter(path -> !onto.result().hasSame(path, trees.getFirst()))
                                    .toList());
                });
    }

    private PromotionOutcome validate(HotfixSources sources, Composition composition) {
        if (!composition.conflicts().isEmpty()) {
            return new PromotionOutcome.Conflict(composition.conflicts());
        }
        if (composition.paths().isEmpty()) {
            return new PromotionOutcome.Refused(
                    "it changes no file that the server reads; name the revision that brought the change");
        }
        String id = HotfixId.of(composition.result().hash(), sources.revisions()).text();
        Instant end = clock.instant().plus(MAX_VALIDATION_TIME);
        SnapshotValidator.Result result =
                SnapshotValidator.validate(
                        id,
                        composition.result().files(),
                        List.of(),
                        () -> clock.instant().isAfter(end));
        if (result.snapshot().isEmpty()) {
            if (clock.instant().isAfter(end)) {
                timedOutUntil.put(sources, clock.instant().plus(RETRY_DELAY));
                throw timeout();
            }
            return new PromotionOutcome.Invalid(result.issues().getFirst());
        }
        PromotedRevision base = sources.base();
        Optional<Fleet> before =
                RepositoryParser.parseStored(base.revision(), composition.base().files())
                        .flatMap(each -> each.fleet(base.declaredAs()));
        Optional<Fleet> after =
                Stream.concat(Stream.of(base.declaredAs()), sources.names().reversed().stream())
                        .flatMap(name -> result.snapshot().orElseThrow().fleet(name).stream())
                        .findFirst();
        return before.isPresent() && after.isPresent()
                ? new PromotionOutcome.Accepted(withVersions(id, base, before.get(), after.get()))
                : new PromotionOutcome.Refused(
                        "the result does not declare the fleet; promote it with the revisions before it");
    }

    /**
     * A promoted version can be newer than the promoted files, so only a changed one replaces it.
     */
    private static PromotedRevision withVersions(
            String id, PromotedRevision base, Fleet before, Fleet after) {
        return new PromotedRevision(
                id,
                after.name(),
                changed(before.collector(), after.collector(), base.collector()),
                new Fleet.Host(
                        changed(
                                before.host().supervisorVersion(),
                                after.host().supervisorVersion(),
                                base.host().supervisorVersion()),
                        changed(
                                before.host().updaterVersion(),
                                after.host().updaterVersion(),
                                base.host().updaterVersion())));
    }

    private static MyriarchException timeout() {
        return new MyriarchException(
                ErrorCode.UNAVAILABLE, "validating the hotfix timed out; try again in two minutes");
    }

    private static <T> T changed(T before, T after, T otherwise) {
        return before.equals(after) ? otherwise : after;
    }
}
