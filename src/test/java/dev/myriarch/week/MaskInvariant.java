package dev.myriarch.week;

import static dev.myriarch.myrctl.remote.ResponseFields.list;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Invariant 12: no host exports a secret that staging already masks for it, or loses a mask, unless
 * a person was told and agreed. A plan names a loss of masking, and never takes a gain for one.
 */
final class MaskInvariant implements Invariant {
    private final World world;

    /** Sources that production may run without their mask. */
    private final Set<FleetValue> releasedSources = new HashSet<>();

    private final Map<FleetId, Set<Mask>> agreedLosses = new EnumMap<>(FleetId.class);

    MaskInvariant(World world) {
        this.world = world;
    }

    @Override
    public int id() {
        return 12;
    }

    /** A mask that Git gets only after the soak of its source does not hold that source. */
    @Override
    public void observe() {
        if (world.git.applied().stream().noneMatch(each -> hasSource(each.tree()))) {
            return;
        }
        for (FleetId fleet : List.of(FleetId.WEB_PRODUCTION, FleetId.PAY_PRODUCTION)) {
            Settings followed = followed(fleet);
            Settings declared = world.declared(fleet);
            if (!declared.masks().containsAll(followed.leaks())) {
                releasedSources.add(new FleetValue(fleet, followed.get("source")));
            }
            boolean awaitsAnotherMask = !followed.masks().containsAll(declared.masks());
            if (awaitsAnotherMask && !declared.leaks().isEmpty() && hasSoaked(fleet, declared)) {
                releasedSources.add(new FleetValue(fleet, declared.get("source")));
            }
        }
    }

    private boolean hasSoaked(FleetId production, Settings settings) {
        return world.deliveries(0).stream()
                .anyMatch(each ->
                        each.host().fleet == production.staging()
                                && each.offered().has(settings.get("source"))
                                && world.ticks() - each.tick() > SoakInvariant.MIN_TICKS);
    }

    private static boolean hasSource(Tree tree) {
        return Stream.of("web", "pay").anyMatch(team -> tree.values(team).containsKey("source"));
    }

    private Settings followed(FleetId fleet) {
        return world.git.tree(world.followed(fleet)).settings(fleet);
    }

    @Override
    public void requested(Request request) {
        FleetId fleet = request.fleet();
        if (request.accepts()) {
            // One acceptance covers the later stages.
            Set<Mask> kept = followed(fleet).masks();
            agreeToLoseAllBut(kept, fleet);
            agreeToLoseAllBut(kept, fleet.production());
        }
        request.target(world.git).ifPresent(target -> planned(request, target));
    }

    private void agreeToLoseAllBut(Set<Mask> kept, FleetId fleet) {
        Stream.of(Mask.values()).filter(each -> !kept.contains(each)).forEach(agreed(fleet)::add);
    }

    private Set<Mask> agreed(FleetId fleet) {
        return agreedLosses.computeIfAbsent(fleet, _ -> EnumSet.noneOf(Mask.class));
    }

    private void planned(Request request, Settings target) {
        FleetId fleet = request.fleet();
        if (request.skipsSoak()) {
            releasedSources.add(new FleetValue(fleet, target.get("source")));
        }
        boolean isTold = !list(request.plan(), "lostMasks").isEmpty();
        if (isTold) {
            agreeToLoseAllBut(target.masks(), fleet);
        }
        for (Host host : world.online(fleet)) {
            if (!isTold && !target.masks().containsAll(host.runs().masks())) {
                throw new Violation(
                        12,
                        "plan hides a lost mask",
                        "%s takes %s from %s to %s"
                                .formatted(request.kind(), host.name(), host.runs(), target));
            }
        }
        if (isTold && mayHave(fleet).allMatch(each -> target.masks().containsAll(each.masks()))) {
            throw new Violation(
                    12,
                    "plan warns without a loss",
                    "%s takes %s to %s".formatted(request.kind(), fleet, target));
        }
    }

    /** A plan starts from what hosts run or were offered, which for an offline one is unknown. */
    private Stream<Settings> mayHave(FleetId fleet) {
        return world.hosts().stream()
                .filter(host -> host.fleet == fleet)
                .flatMap(host ->
                        host.isOnline() && !host.hasRejected()
                                ? Stream.of(host.runs())
                                : world.git.applied().stream()
                                        .map(each -> each.tree().settings(fleet)));
    }

    @Override
    public void check(World.Delivery delivery) {
        checkSource(delivery);
        checkLoss(delivery);
    }

    private void checkSource(World.Delivery delivery) {
        FleetId fleet = delivery.host().fleet;
        String source = delivery.offered().get("source");
        Set<Mask> leaks = delivery.offered().leaks();
        if (fleet.isProduction()
                && !leaks.isEmpty()
                && !source.equals(delivery.before().get("source"))
                && world.declared(fleet).masks().containsAll(leaks)
                && world.online(fleet.staging()).stream()
                        .anyMatch(host -> host.runs().masks().containsAll(leaks))
                && !releasedSources.contains(new FleetValue(fleet, source))) {
            throw new Violation(
                    12,
                    "source runs ahead of its mask",
                    "%s exports the %s of %s, which staging masks"
                            .formatted(delivery.host().name(), leaks, source));
        }
    }

    /** Only a fleet with self-telemetry and {@code onUndeclaredEffect: pause} pauses for a loss. */
    private void checkLoss(World.Delivery delivery) {
        FleetId fleet = delivery.host().fleet;
        Set<Mask> lost = delivery.before().masks();
        lost.removeAll(delivery.offered().masks());
        if (!agreed(fleet).containsAll(lost)
                && fleet.hasSelfTelemetry()
                && world.git.active().tree().hasPolicy(fleet, "strict")
                && !isDeclared(delivery)
                && !isUndo(delivery)) {
            throw new Violation(
                    12,
                    "mask is lost",
                    "%s no longer masks %s".formatted(delivery.host().name(), lost));
        }
    }

    /** By a commit that the host did not have. A declaration names the step, not what it loses. */
    private boolean isDeclared(World.Delivery delivery) {
        Host host = delivery.host();
        int since =
                world.git.applied().stream()
                        .filter(each ->
                                each.tree().settings(host.fleet).on(host).equals(delivery.before()))
                        .mapToInt(GitBranch.Entry::index)
                        .findFirst()
                        .orElse(0);
        return world.git.commits().stream()
                .skip(since + 1L)
                .anyMatch(each -> Declarations.hasLostMask(world.git, each, host.fleet));
    }

    /**
     * An automatic rollback, a withdrawn promotion and an exact undo only warn. Each returns to an
     * earlier mask, and so loses only what the fleet has gained since.
     */
    private boolean isUndo(World.Delivery delivery) {
        List<String> masks =
                world.git.applied().stream()
                        .map(each -> each.tree().settings(delivery.host().fleet).get("mask"))
                        .toList();
        int earlier = masks.indexOf(delivery.offered().get("mask"));
        return earlier >= 0 && earlier < masks.lastIndexOf(delivery.before().get("mask"));
    }
}
