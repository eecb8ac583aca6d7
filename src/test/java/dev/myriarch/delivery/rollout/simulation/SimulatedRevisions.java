package dev.myriarch.delivery.rollout.simulation;

import dev.myriarch.delivery.rollout.KeptRollout;
import dev.myriarch.delivery.rollout.RevisionVerdict;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.fleet.assignment.ChangeHoldStore;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.assignment.RevisionCache;
import dev.myriarch.fleet.assignment.RevisionStore;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A model of the tables {@code fleet_revisions}, {@code fleet_pins} and {@code kept_revisions}. One
 * run.
 */
final class SimulatedRevisions implements RevisionStore {
    private final World world;
    private final RevisionCache cache;
    private final Map<String, FleetRevisions> fleets = new TreeMap<>();
    private final Map<String, PinRow> pins = new TreeMap<>();
    private final Set<String> kept = new HashSet<>();

    /**
     * @param releasedBy empty while it holds
     */
    record PinRow(Pin pin, Instant since, Instant updatedAt, String releasedBy) {}

    SimulatedRevisions(World world) {
        this.world = world;
        cache = new RevisionCache(this, world::now);
    }

    RevisionCache cache() {
        return cache;
    }

    FleetRevisions of(String fleet) {
        return fleets.getOrDefault(fleet, FleetRevisions.none(fleet));
    }

    List<PinRow> rows() {
        return List.copyOf(pins.values());
    }

    Optional<PinRow> row(String fleet) {
        return Optional.ofNullable(pins.get(fleet));
    }

    Optional<Pin> holding(String fleet) {
        return row(fleet).map(PinRow::pin).filter(Pin::holds);
    }

    /** Whether the leader has yet to evaluate the fleet's agents after a revert or an unpin. */
    boolean isChanging(String fleet) {
        return row(fleet)
                .map(row -> row.pin().state())
                .filter(state -> state == Pin.State.REQUESTED || state == Pin.State.RELEASING)
                .isPresent();
    }

    /** What the transaction of a decision records. The request has recorded a revert. */
    void record(KeptRollout written) {
        Rollout rollout = written.rollout();
        if (rollout.purpose() != RolloutPurpose.CHANGE) {
            return;
        }
        String fleet = rollout.change().fleet();
        Instant createdAt = rollout.request().createdAt();
        put(
                of(fleet)
                        .decided(
                                rollout.id().uuid(),
                                rollout.change().to(),
                                createdAt,
                                RevisionVerdict.of(rollout),
                                () ->
                                        world.store().members(fleet).stream()
                                                .filter(AgentRow::isWaiting)
                                                .anyMatch(row ->
                                                        row.enrollment().at().isBefore(createdAt)
                                                                && !written.targets()
                                                                        .containsKey(row.id()))));
    }

    private void put(FleetRevisions next) {
        if (!next.equals(of(next.fleet()))) {
            world.tell(() -> Story.of(next));
            if (of(next.fleet()).isReverted() && next.good().isPresent() && !next.isReverted()) {
                world.revertRules().noteGoodRevision(FleetSpec.teamOf(next.fleet()));
            }
            world.promotions().noteRevisions(next);
            fleets.put(next.fleet(), next);
            fleets.values().removeIf(each -> each.entries().isEmpty());
            cache.invalidate();
        }
    }

    @Override
    public State read() {
        Map<String, FleetRevisions> all = new TreeMap<>(fleets);
        pins().forEach((fleet, pin) -> all.put(fleet, of(fleet).withPin(Optional.of(pin))));
        return new State(world.git().head().revision(), world.git().head().at(), all);
    }

    /** The model has no timeline, and thus no holds. The week simulation checks them. */
    @Override
    public ChangeHoldStore holds() {
        return (ChangeHoldStore)
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {ChangeHoldStore.class},
                        (_, method, _) ->
                                switch (method.getName()) {
                                    case "open", "all" -> List.of();
                                    default ->
                                            throw new UnsupportedOperationException(
                                                    "the simulation stores no hold");
                                });
    }

    @Override
    public List<Pin> pinsEndedByGit() {
        return List.of();
    }

    @Override
    public Map<String, Pin> pins() {
        Map<String, Pin> open = new TreeMap<>();
        pins.forEach((fleet, row) -> {
            boolean isSuspended =
                    row.releasedBy().equals("gitops")
                            && of(fleet).isReverted()
                            && world.mind().suspendsPins();
            if (row.pin().state() != Pin.State.RELEASED || isSuspended) {
                open.put(fleet, row.pin());
            }
        });
        return open;
    }

    @Override
    public boolean isRolledBack(UUID rollout) {
        return world.store()
                .find(new RolloutId(rollout))
                .filter(kept -> kept.rollout().state().status() == RolloutStatus.ROLLED_BACK)
                .isPresent();
    }

    @Override
    public boolean write(
            State read,
            List<FleetRevisions> changed,
            Consumer<ChangeHoldStore> holds,
            List<AuditEvent> records,
            Instant now) {
        if (!read.equals(read())) {
            return false;
        }
        for (FleetRevisions each : changed) {
            FleetRevisions next = world.mind().revisions(each, of(each.fleet()));
            Optional<Pin> before = read.of(each.fleet()).pin();
            put(next.withPin(Optional.empty()));
            next.pin()
                    .filter(_ -> !next.pin().equals(before))
                    .ifPresent(pin -> {
                        if (before.map(Pin::id).equals(Optional.of(pin.id()))) {
                            change(pin, records, now);
                        } else {
                            create(withSeededId(pin), now);
                        }
                    });
        }
        kept.add(read.revision());
        return true;
    }

    /**
     * An inherited or restored pin has a random ID, which would decide the waves of its rollout.
     */
    private Pin withSeededId(Pin pin) {
        if (pin.id().getMostSignificantBits() == world.seed()) {
            return pin;
        }
        world.note(
                pins.containsKey(pin.fleet())
                        ? Situation.PIN_HOLDS_AGAIN_AFTER_A_FIX
                        : Situation.PIN_FOLLOWS_A_RENAMED_FLEET);
        return new Pin(
                world.nextId().uuid(),
                pin.fleet(),
                pin.state(),
                pin.revision(),
                pin.declaredAs(),
                pin.reverted(),
                pin.request());
    }

    private void create(Pin pin, Instant now) {
        world.tell(pin::toString);
        pins.put(pin.fleet(), new PinRow(pin, pin.reverted().at(), now, ""));
    }

    private void change(Pin decided, List<AuditEvent> release, Instant now) {
        PinRow row = row(decided.fleet()).orElseThrow();
        Pin expected = row.pin();
        Pin next = world.mind().pin(decided, expected, world.git());
        String by = release.isEmpty() ? row.releasedBy() : release.getFirst().actor();
        world.tell(() -> next + " " + by);
        world.revertRules().checkPin(expected, next, by);
        pins.put(
                next.fleet(),
                new PinRow(next, row.since(), expected.isSuspended() ? row.updatedAt() : now, by));
    }

    @Override
    public List<AgentId> unverified(FleetRevisions fleet) {
        throw new UnsupportedOperationException("the simulated planner does not ask for these");
    }

    @Override
    public List<String> settled(List<FleetRevisions> asked) {
        return asked.stream().filter(this::isSettled).map(FleetRevisions::fleet).toList();
    }

    private boolean isSettled(FleetRevisions fleet) {
        List<AgentRow> members = world.store().members(fleet.fleet());
        if (members.stream().anyMatch(AgentRow::isWaiting)
                || world.store().rollouts(fleet.fleet()).stream()
                        .anyMatch(each -> !each.isRestart() && each.state().status().isLive())
                || (members.stream().noneMatch(AgentRow::isInSync)
                        && members.stream()
                                .anyMatch(row -> row.view().wanted().failed().isPresent()))) {
            return false;
        }
        return fleet.stopped()
                .filter(stop -> !stop.revision().isEmpty())
                .flatMap(FleetRevisions.Entry::rollout)
                .map(id ->
                        targets(id)
                                .anyMatch(target ->
                                        members.stream()
                                                .anyMatch(row ->
                                                        row.id().equals(target.agent())
                                                                && !row.isAssigned(
                                                                        target.refs().to()))))
                .orElse(true);
    }

    private Stream<RolloutTarget> targets(UUID rollout) {
        return world.store().find(new RolloutId(rollout)).stream()
                .flatMap(each -> each.targets().values().stream());
    }

    @Override
    public List<AgentId> members(String fleet) {
        return world.store().members(fleet).stream().map(AgentRow::id).toList();
    }

    @Override
    public Map<AgentId, Boolean> changedOutside(UUID rollout) {
        throw new UnsupportedOperationException("a simulated rollback has only its targets");
    }

    @Override
    public List<AgentId> offeredOutside(UUID rollout) {
        throw new UnsupportedOperationException("a simulated rollback has only its targets");
    }

    @Override
    public boolean hasMembers(String fleet) {
        return !members(fleet).isEmpty();
    }

    @Override
    public Map<AgentId, ConfigOrigin> configuredElsewhere(String fleet, Set<String> names) {
        Map<AgentId, ConfigOrigin> found = new HashMap<>();
        for (AgentRow row : world.store().members(fleet)) {
            if (row.isWaiting() && row.desired().isPresent()) {
                ConfigHash config = row.desired().get();
                Optional<String> other =
                        row.desiredFleet()
                                .filter(each -> !each.equals(fleet) && !names.contains(each));
                String origin = other.orElse(world.store().rendering(config).fleet());
                if (!names.contains(origin)) {
                    found.put(row.id(), new ConfigOrigin(config, origin, other.isEmpty()));
                }
            }
        }
        return found;
    }

    @Override
    public List<AgentId> formerMembers(String fleet) {
        return world.store().agents().values().stream()
                .filter(row ->
                        row.desiredFleet().equals(Optional.of(fleet))
                                && !row.desiredFleet().equals(row.view().fleet()))
                .map(AgentRow::id)
                .toList();
    }

    @Override
    public boolean isAssigned(UUID rollout) {
        throw new AssertionError("only the rollout of an earlier release has no files");
    }

    @Override
    public Set<String> keptRevisions() {
        return Collections.unmodifiableSet(kept);
    }

    @Override
    public Optional<List<RepositoryFile>> files(String revision) {
        return Optional.of(revision)
                .filter(kept::contains)
                .map(each -> world.git().find(each).files());
    }

    /**
     * The fallback for revisions without files is not simulated: such an agent waits for a rollout.
     */
    @Override
    public Map<ConfigHash, ConfigHash> replaced(UUID rollout) {
        return Map.of();
    }

    @Override
    public FleetRevisions read(String fleet) {
        return read().of(fleet).withPin(Optional.empty());
    }

    @Override
    public boolean isBehindHosts(String fleet, String revision) {
        return false;
    }
}
