package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Lazy;
import dev.myriarch.fleet.gitops.model.ObjectKind;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.fleet.gitops.model.PromotedRevision;
import dev.myriarch.fleet.gitops.model.RevisionImpact;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.FleetScope;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What an assignment depends on besides the revision that it evaluates. Read on demand.
 *
 * @param kept gives no revision whose files are missing or cannot be parsed
 * @param replaced as {@link RevisionStore#replaced}
 */
public record AssignmentHistory(
        Snapshot evaluated,
        Map<String, Pin> pins,
        Supplier<RevisionStore.State> state,
        Function<String, Optional<Snapshot>> kept,
        Function<UUID, Map<ConfigHash, ConfigHash>> replaced) {
    /**
     * Reads the state at most once, for a caller that asks about many fleets or agents. Every
     * change of any rollout invalidates the cache, so each question could read all fleets again.
     */
    public AssignmentHistory readingOnce() {
        return new AssignmentHistory(evaluated, pins, new Lazy<>(state), kept, replaced);
    }

    /** Empty when the fleet follows the evaluated revision. */
    public Optional<Pin> pin(String fleet) {
        return Optional.ofNullable(pins.get(fleet)).filter(Pin::holds);
    }

    /** By pinned fleet, the latest revision that its pin blocks. */
    public Map<String, String> heldRevisions(FleetScope scope) {
        return evaluated.fleets().stream()
                .map(Fleet::name)
                .filter(scope::sees)
                .flatMap(fleet -> pin(fleet).stream())
                .filter(this::holdsBackACommit)
                .collect(Collectors.toMap(Pin::fleet, pin -> pin.reverted().checked()));
    }

    /** Commits for other fleets do not count. */
    private boolean holdsBackACommit(Pin pin) {
        String key = ObjectMeta.key(ObjectKind.FLEET, pin.fleet());
        return !pin.reverted().checked().equals(pin.reverted().revision())
                && (!of(pin.fleet()).fixesOf(pin).isEmpty()
                        || revision(pin.reverted().revision())
                                .map(then -> RevisionImpact.between(then, evaluated).contains(key))
                                .orElse(true));
    }

    public FleetRevisions of(String fleet) {
        return state.get().of(fleet).withPin(pin(fleet));
    }

    Optional<Snapshot> revision(String revision) {
        return revision.equals(evaluated.revision())
                ? Optional.of(evaluated)
                : kept.apply(revision).map(each -> each.withPublicUrl(evaluated.publicUrl()));
    }

    /** A fleet as a revision declares it, under the first of these names that the revision has. */
    public Optional<FleetSource> source(String revision, String... names) {
        return revision(revision)
                .flatMap(then ->
                        Stream.concat(
                                        Stream.of(names),
                                        Stream.of(names).flatMap(this::earlierNames))
                                .flatMap(name -> then.fleet(name).stream())
                                .findFirst()
                                .map(fleet -> new FleetSource(then, fleet)));
    }

    /**
     * After a rename, a fleet with upstream fleets can still get revisions with its earlier name.
     */
    private Stream<String> earlierNames(String fleet) {
        return evaluated.promoted(fleet).stream()
                .flatMap(promoted ->
                        Stream.concat(
                                Stream.of(promoted.declaredAs()),
                                of(fleet).entries().reversed().stream()
                                        .map(FleetRevisions.Entry::declaredAs)));
    }

    Optional<FleetSource> source(FleetRevisions.Entry entry) {
        return source(entry.revision(), entry.declaredAs());
    }

    /**
     * What the fleet's agents are assigned; empty when that revision is unreadable, or none is
     * promoted.
     */
    public Optional<FleetSource> assigned(Fleet fleet) {
        return pin(fleet.name()).map(this::pinned).orElseGet(() -> followed(fleet));
    }

    /**
     * What the fleet is assigned without a pin: the evaluated revision, or the promoted one. A host
     * gets inventory values that are not promoted only if it would otherwise have no configuration.
     */
    public Optional<FleetSource> followed(Fleet fleet) {
        Optional<PromotedRevision> promoted =
                evaluated
                        .promoted(fleet.name())
                        .filter(each -> !each.revision().equals(evaluated.revision()));
        if (promoted.isEmpty()) {
            return Optional.of(new FleetSource(evaluated, fleet));
        }
        return promoted.filter(each -> !each.revision().isEmpty())
                .flatMap(each -> source(each.revision(), each.declaredAs()))
                .map(source -> source.pinned(evaluated, evaluated, Instant.MAX));
    }

    Optional<FleetSource> pinned(Pin pin) {
        return pinned(pin.reverted(), pin.revision(), pin.declaredAs(), pin.fleet());
    }

    /** As {@link #source}, with the inventory that a pin against this change gives the fleet. */
    public Optional<FleetSource> pinned(Pin.Reverted change, String revision, String... names) {
        Snapshot reverted = revision(change.revision()).orElse(evaluated);
        return source(revision, names).map(each -> each.pinned(evaluated, reverted, change.at()));
    }

    /**
     * Whether the evaluated revision restores a fleet that existed beside the pin's, in the pinned
     * or the reverted revision. That is no split: the pinned configuration was never that fleet's,
     * and may lack its masking. False if the pin's fleet is gone, which may be a rename.
     */
    boolean restoresBeside(Pin pin, String fleet) {
        return evaluated.fleet(pin.fleet()).isPresent()
                && revision(pin.reverted().checked()).flatMap(each -> each.fleet(fleet)).isEmpty()
                && Stream.concat(pinned(pin).stream(), reverted(pin).stream())
                        .filter(then -> !then.fleet().name().equals(fleet))
                        .anyMatch(then -> then.revision().fleet(fleet).isPresent());
    }

    /** The pin's fleet with its latest known selector. */
    Optional<FleetSource> lastDeclared(Pin pin) {
        return source(pin.reverted().checked(), pin.fleet()).or(() -> reverted(pin));
    }

    Optional<FleetSource> reverted(Pin pin) {
        Pin.Reverted change = pin.reverted();
        return pinned(change, change.revision(), change.declaredAs(), pin.fleet());
    }
}
