package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.parse.ParsedFileCache;
import dev.myriarch.fleet.gitops.parse.RepositoryParser;
import dev.myriarch.lib.base.Coalesced;
import dev.myriarch.lib.base.CoalescedByKey;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.EventBus;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@link RevisionStore} in the memory of a replica, so that agents that enroll together share
 * one query and one parse. Members of a fleet need only the pins. Thread-safe: one caller fills the
 * cache for all.
 */
public final class RevisionCache {
    /** How long a lost event can leave the entries outdated. */
    private static final Duration MAX_AGE = Duration.ofSeconds(1);

    private static final int MAX_CACHED = 16;
    private static final int MAX_HELD = 64;

    private final RevisionStore store;
    private final InstantSource clock;
    private final AtomicLong changes = new AtomicLong();
    private final Coalesced<Map<String, Pin>> loadingPins = new Coalesced<>(this::loadPins);
    private final Function<String, Cached> loadingState = new CoalescedByKey<>(this::load);
    private final RecentValues<String, Optional<Snapshot>> parsed = new RecentValues<>(MAX_CACHED);
    private final ParsedFileCache parsedFiles = new ParsedFileCache();
    private final RecentValues<UUID, Map<ConfigHash, ConfigHash>> replaced =
            new RecentValues<>(MAX_CACHED);
    private volatile Optional<Map<String, Pin>> pins = Optional.empty();
    private volatile Optional<Cached> cached = Optional.empty();

    private volatile Set<String> held = Set.of();
    private volatile Optional<CachedFleet> lastFleet = Optional.empty();

    private record CachedFleet(
            FleetRevisions revisions, String askedFor, long changes, Instant at) {}

    private record Cached(RevisionStore.State state, String askedFor, long changes, Instant at) {}

    public RevisionCache(RevisionStore store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
    }

    /** Keeps the cache up to date; closing the subscription ends that. */
    public EventBus.Subscription follow(EventBus bus) {
        return bus.subscribe(
                "revisions",
                BusEvent::isRare,
                event -> {
                    boolean missed = event instanceof BusEvent.BusReconnected;
                    if (missed || event instanceof BusEvent.RolloutChanged) {
                        invalidate();
                    }
                    if (missed || event instanceof BusEvent.FleetVersionChanged) {
                        reloadPins();
                    }
                });
    }

    public void invalidate() {
        changes.incrementAndGet();
    }

    /**
     * Keeps the stopped revisions of the newest holds parsed. The rollout of any fleet asks each of
     * them whether it selects a host.
     */
    void keepParsed(List<ChangeHold> open) {
        held =
                open.reversed().stream()
                        .flatMap(hold -> hold.subject().stoppedRevision().stream())
                        .map(ChangeHold.Revision::id)
                        .distinct()
                        .limit(MAX_HELD)
                        .collect(Collectors.toUnmodifiableSet());
    }

    public RevisionStore store() {
        return store;
    }

    /** Outdated after a lost event; a caller that stores a result calls {@link #reloadPins}. */
    public Map<String, Pin> pins() {
        return pins.orElseGet(loadingPins);
    }

    /** The result is not older than the call. */
    public Map<String, Pin> reloadPins() {
        return loadingPins.get();
    }

    private Map<String, Pin> loadPins() {
        Map<String, Pin> read = store.pins();
        if (!pins.equals(Optional.of(read))) {
            invalidate();
            pins = Optional.of(read);
        }
        return read;
    }

    /** The history of the active revision. */
    public AssignmentHistory before(Snapshot active) {
        return history(active, () -> state(active.revision()), pins());
    }

    /**
     * As {@code before(active).of(fleet)}, for a caller that changes one fleet after the other:
     * each change invalidates the cache, and only the next fleet is read then.
     */
    public FleetRevisions of(Snapshot active, String fleet) {
        AssignmentHistory history = before(active);
        long known = changes.get();
        if (cached.filter(each -> each.changes() == known).isPresent()) {
            return history.of(fleet);
        }
        Instant now = clock.instant();
        CachedFleet read =
                lastFleet
                        .filter(each ->
                                each.revisions().fleet().equals(fleet)
                                        && each.askedFor().equals(active.revision()))
                        .filter(each ->
                                each.changes() == known && each.at().isAfter(now.minus(MAX_AGE)))
                        .orElseGet(() ->
                                new CachedFleet(store.read(fleet), active.revision(), known, now));
        lastFleet = Optional.of(read);
        return read.revisions().withPin(history.pin(fleet));
    }

    /** The history of a revision that is not applied: every agent enrolled before it. */
    AssignmentHistory beforePreview(Snapshot candidate, Map<String, Pin> pinsThen) {
        RevisionStore.State now = store.read();
        var then =
                new RevisionStore.State(
                        candidate.revision(), Instant.MAX, now.fleets(), now.paused(), now.held());
        return history(candidate, () -> then, pinsThen);
    }

    private AssignmentHistory history(
            Snapshot evaluated, Supplier<RevisionStore.State> state, Map<String, Pin> known) {
        Predicate<String> stays =
                revision -> held.contains(revision) || isInUse(revision, evaluated);
        return new AssignmentHistory(
                evaluated,
                known,
                state,
                revision -> parsed.get(revision, _ -> parse(revision, evaluated), stays),
                rollout -> replaced.get(rollout, store::replaced, _ -> false));
    }

    /** Revisions share their unchanged objects, so the heap does not hold a repository for each. */
    private Optional<Snapshot> parse(String revision, Snapshot evaluated) {
        Optional<Snapshot> stored =
                store.files(revision)
                        .flatMap(files ->
                                RepositoryParser.parseStored(revision, files, parsedFiles));
        parsedFiles.forgetInventories();
        return stored.map(earlier -> earlier.sharingInventoriesWith(evaluated));
    }

    private RevisionStore.State state(String revision) {
        return cached.filter(each -> each.changes() == changes.get())
                .filter(each -> each.at().isAfter(clock.instant().minus(MAX_AGE)))
                .filter(each ->
                        List.of(each.askedFor(), each.state().revision()).contains(revision))
                .orElseGet(() -> loadingState.apply(revision))
                .state();
    }

    private Cached load(String revision) {
        long known = changes.get();
        Instant at = clock.instant();
        Cached read = new Cached(store.read(), revision, known, at);
        // A revision whose files were missing may have been applied again.
        parsed.removeIf(Optional::isEmpty);
        cached = Optional.of(read);
        return read;
    }

    /** Every evaluation of a member needs the pinned or promoted revision of its fleet. */
    private boolean isInUse(String revision, Snapshot evaluated) {
        return Stream.concat(
                        evaluated.fleets().stream()
                                .map(fleet -> evaluated.revisionOf(fleet.name())),
                        pins().values().stream()
                                .flatMap(pin ->
                                        Stream.of(pin.revision(), pin.reverted().revision())))
                .anyMatch(revision::equals);
    }
}
